"""One meeting with its agenda, attendance and minutes, and who may not read an item.

Whoever has a conflict of interest sees the title and the result. Of a confidential item others than the people of the
body see its number, and that of its decision.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from flask_babel import gettext as _
from sqlalchemy import ColumnElement, Row, Select, and_, func, or_, select
from sqlalchemy.orm import joinedload

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.meetings.models import ActionItem, AgendaItem, Attendance, Correction, ItemVote, Meeting, Objection
from govern.meetings.rules.lifecycle import MinutesState, Presence
from govern.people.accounts.queries.signed_in import has_left
from govern.services.attachments.queries import PaperVersions as PaperLine
from govern.services.attachments.queries import lines_of, with_papers
from govern.services.cluster.queries import get_cluster
from govern.tasks.queries import STATES, came_from, tasks_of
from govern.tasks.rules import TaskState
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import Barred, barred_for, guarded_votes
from govern.voting.votes.queries.electors import Notes
from govern.voting.votes.queries.lists import outside
from govern.voting.votes.queries.votes import VoteDetail, list_embedded
from govern.voting.votes.rules.lifecycle import VoteState

SOURCE = "agenda_item"
"""How tasks and papers name an agenda item."""


def closed_items(actor: Actor, barred: Barred) -> ColumnElement[bool]:
    """Condition on AgendaItem: it stays with a body to which the actor does not belong."""
    of_others = select(Meeting.id).where(outside(actor, Meeting.body_id)).correlate(None)
    return or_(and_(AgendaItem.confidential, AgendaItem.meeting_id.in_(of_others)), _voted_on(barred.closed))


def conflicted_items(barred: Barred) -> ColumnElement[bool]:
    """Condition on AgendaItem: the reader has a conflict of interest in it."""
    return _about(sorted(barred.grounds))


def hidden_items(actor: Actor, barred: Barred) -> ColumnElement[bool]:
    """Condition on AgendaItem: its purpose, papers, minutes and tasks are not for the actor."""
    return or_(closed_items(actor, barred), conflicted_items(barred))


def guarded_tasks() -> ColumnElement[bool]:
    """Condition on Task: it came from a matter that somebody may not read, so texts for all name it by number."""
    items = select(AgendaItem.id).where(or_(AgendaItem.confidential, _about(guarded_votes())))
    decisions = select(Decision.id).where(Decision.vote_id.in_(guarded_votes()))
    return came_from({SOURCE: items, "vote": guarded_votes(), "decision": decisions})


def _about(votes: Collection[int] | Select[int]) -> ColumnElement[bool]:
    opened = select(Vote.id).where(Vote.opens_at.is_not(None)).correlate(None)
    return or_(_voted_on(votes), and_(func.coalesce(AgendaItem.earlier_vote_id, 0).in_(votes), ~_voted_on(opened)))


def _voted_on(votes: Collection[int] | Select[int]) -> ColumnElement[bool]:
    return AgendaItem.id.in_(select(ItemVote.item_id).where(ItemVote.vote_id.in_(votes)).correlate(None))


# --- One meeting with its agenda, attendance and minutes.


@dataclass(frozen=True, slots=True)
class VoteLine:
    """A vote under an item. ``notes``: who was recused from it, and who voted by proxy.

    ``options``: who or what can be chosen; ``moved``: as in ItemVote; ``hidden``: the reader sees none of its words.
    """

    sheet: VoteDetail
    notes: Notes
    options: Sequence[str]
    moved: bool
    hidden: bool = False

    @property
    def vote(self) -> Vote:
        return self.sheet.vote

    @property
    def in_room(self) -> bool:
        """Whether it waits for the chair to close it."""
        running = self.sheet.state in {VoteState.OPEN, VoteState.CLOSED} and self.vote.tallied_at is None
        return self.vote.room is not None and running


@dataclass(frozen=True, slots=True)
class ItemLine:
    """An item as pages show it. ``hidden``: the reader sees none of its words; ``closed``: not its title either.

    ``tasks``: rows ``(Task, owner)`` as they stand today; ``agreed``: the same as they were minuted, of which those in
    ``cancelled`` (keys of tasks) need not be done any more.
    """

    item: AgendaItem
    votes: Sequence[VoteLine]
    hidden: bool
    tasks: Sequence[Row[Any]] = ()
    agreed: Sequence[ActionItem] = ()
    cancelled: frozenset[int] = frozenset()
    papers: Sequence[PaperLine] = ()
    closed: bool = False

    @property
    def title(self) -> str:
        return str(_("Closed item")) if self.closed else self.item.title

    @property
    def confidential(self) -> bool:
        """Whether it stays with the body, by itself or by one of its votes."""
        return self.item.confidential or any(each.vote.confidential for each in self.votes)

    @property
    def held(self) -> list[VoteLine]:
        """Its votes but those that a later agenda has taken up."""
        return [each for each in self.votes if not each.moved]

    @property
    def voted(self) -> bool:
        return any(each.sheet.opened for each in self.held)


@dataclass(frozen=True, slots=True)
class Minutes:
    """Everything minutes consist of, in order."""

    meeting: Meeting
    lines: Sequence[ItemLine]
    attendance: Sequence[Attendance]
    corrections: Sequence[Correction] = field(default=())
    objections: Mapping[int, Sequence[Objection]] = field(default_factory=dict)


def get_meeting(meeting_id: int) -> Meeting:
    """The meeting, or NotFoundError."""
    return fetch(Meeting, meeting_id)


def get_item(item_id: int) -> AgendaItem:
    return fetch(AgendaItem, item_id)


def get_correction(correction_id: int) -> Correction:
    return fetch(Correction, correction_id)


def get_agreed(agreed_id: int) -> ActionItem:
    return fetch(ActionItem, agreed_id)


def get_attendee(attendance_id: int) -> Attendance:
    """The line of the attendance list, or NotFoundError."""
    return fetch(Attendance, attendance_id)


def list_items(meeting_id: int) -> Sequence[AgendaItem]:
    statement = select(AgendaItem).where(AgendaItem.meeting_id == meeting_id).order_by(AgendaItem.position)
    return db.session.scalars(statement).all()


def list_item_lines(actor: Actor, meeting_id: int, *, with_tasks: bool = False) -> list[ItemLine]:
    """The agenda with its papers, its votes and what was agreed, as ``actor`` may see them."""
    return _read_lines(actor, AgendaItem.meeting_id == meeting_id, with_tasks=with_tasks)


def get_item_line(actor: Actor, item: AgendaItem) -> ItemLine:
    return _read_lines(actor, AgendaItem.id == item.id, with_tasks=False)[0]


def _read_lines(actor: Actor, which: ColumnElement[bool], *, with_tasks: bool) -> list[ItemLine]:
    barred = barred_for(actor)
    found = _read_items(actor, barred, which)
    votes = votes_by_item([item.id for item in found])
    tasks = tasks_by_item([item.id for item in found]) if with_tasks else {}
    return [
        _line(item, [_as_read(actor, barred, each) for each in votes.get(item.id, ())], tasks.get(item.id, ()), read)
        for item, read in found.items()
    ]


def votes_by_item(item_ids: Collection[int]) -> dict[int, list[VoteLine]]:
    """The votes under these items: as they were held, then as they are planned."""
    statement = select(ItemVote).join(Vote, Vote.id == ItemVote.vote_id).where(ItemVote.item_id.in_(item_ids))
    links = db.session.scalars(statement.order_by(Vote.opens_at.nulls_last(), ItemVote.position)).all()
    votes = list_embedded({link.vote_id for link in links})
    found: dict[int, list[VoteLine]] = {}
    for link in links:
        vote = votes[link.vote_id]
        found.setdefault(link.item_id, []).append(VoteLine(vote.sheet, vote.notes, vote.options, link.moved))
    return found


def _as_read(actor: Actor, barred: Barred, line: VoteLine) -> VoteLine:
    return replace(line, notes=line.notes.told_to(actor), hidden=barred.hides(line.vote.id))


class Read(NamedTuple):
    """What hangs on an item: what was agreed, with the state in which each task is today, and its papers."""

    agreed: dict[ActionItem, TaskState]
    papers: Sequence[PaperLine]
    hidden: bool
    closed: bool


def _read_items(actor: Actor, barred: Barred, which: ColumnElement[bool]) -> dict[AgendaItem, Read]:
    """Agenda items by position, from one statement in which each agreed line stands beside each paper."""
    statement = (
        select(AgendaItem, ActionItem, STATES.c.state, hidden_items(actor, barred), closed_items(actor, barred))
        .select_from(AgendaItem)
        .outerjoin(ActionItem, ActionItem.item_id == AgendaItem.id)
        .outerjoin(STATES, STATES.c.id == ActionItem.task_id)
        .where(which)
        .order_by(AgendaItem.position, ActionItem.id)
    )
    rows = db.session.execute(with_papers(statement, SOURCE, AgendaItem.id)).all()
    papers = lines_of(dict.fromkeys(paper for *_others, paper in rows))
    found: dict[AgendaItem, Read] = {}
    for item, agreed, state, hidden, closed, _paper in rows:
        read = found.setdefault(item, Read({}, papers.get(item.id, ()), bool(hidden), bool(closed)))
        if agreed is not None:
            read.agreed[agreed] = state
    return found


def _line(item: AgendaItem, votes: Sequence[VoteLine], tasks: Sequence[Row[Any]], read: Read) -> ItemLine:
    """Without its papers and tasks where it is hidden."""
    return ItemLine(
        item,
        votes,
        hidden=read.hidden,
        closed=read.closed,
        tasks=() if read.hidden else tasks,
        agreed=list(read.agreed),
        cancelled=frozenset(line.task_id for line, state in read.agreed.items() if state is TaskState.CANCELLED),
        papers=() if read.hidden else read.papers,
    )


def tasks_by_item(item_ids: Collection[int]) -> dict[int, list[Row[Any]]]:
    """Rows ``(Task, owner)`` that came out of these items."""
    found: dict[int, list[Row[Any]]] = {}
    for row in tasks_of(SOURCE, *item_ids) if item_ids else ():
        found.setdefault(row.Task.source_id, []).append(row)
    return found


def agreed_by_item(item_ids: Collection[int]) -> dict[int, list[ActionItem]]:
    """What was agreed under these items, in the order of minuting."""
    found: dict[int, list[ActionItem]] = {}
    if item_ids:
        for row in db.session.scalars(
            select(ActionItem).where(ActionItem.item_id.in_(item_ids)).order_by(ActionItem.id)
        ):
            found.setdefault(row.item_id, []).append(row)
    return found


def list_attendance(meeting_id: int) -> Sequence[Attendance]:
    """The attendance list in the order in which people were invited or added.

    Whoever was invited for a member that has left by the day of the meeting is not awaited any more.
    """
    return db.session.scalars(select(Attendance).where(*_listed(meeting_id)).order_by(Attendance.id)).all()


def list_with_movements(meeting_id: int, *which: ColumnElement[bool]) -> Sequence[Attendance]:
    """Return the same list, with who came and went when."""
    statement = select(Attendance).where(*_listed(meeting_id), *which).options(joinedload(Attendance.movements))
    return (
        db.session.scalars(statement.order_by(Attendance.id).execution_options(populate_existing=True)).unique().all()
    )


def get_with_movements(line: Attendance) -> Attendance:
    """One line of that list, or NotFoundError."""
    found = list_with_movements(line.meeting_id, Attendance.id == line.id)
    if not found:
        raise NotFoundError
    return found[0]


def _listed(meeting_id: int) -> tuple[ColumnElement[bool], ...]:
    meeting = db.session.get_one(Meeting, meeting_id)
    left = has_left(Attendance.member_id, clock.local_day(meeting.starts_at, get_cluster().zone))
    return Attendance.meeting_id == meeting_id, or_(Attendance.presence != Presence.INVITED, ~left)


def list_corrections(meeting_id: int) -> Sequence[Correction]:
    """Corrections asked for, oldest first."""
    statement = select(Correction).where(Correction.meeting_id == meeting_id).order_by(Correction.id)
    return db.session.scalars(statement).all()


def has_attendance_correction(meeting_id: int) -> bool:
    """Whether a correction to the attendance was accepted."""
    statement = select(Correction.id).where(
        Correction.meeting_id == meeting_id, Correction.item_id.is_(None), Correction.accepted.is_(True)
    )
    return db.session.scalar(statement.limit(1)) is not None


def get_minutes(actor: Actor, meeting: Meeting) -> Minutes:
    """The minutes of a meeting as ``actor`` may see them."""
    lines = list_item_lines(actor, meeting.id)
    attendance = list_with_movements(meeting.id)
    objections = objections_of([line.item.id for line in lines])
    corrections = () if meeting.minutes_state is MinutesState.DRAFT else list_corrections(meeting.id)
    return Minutes(meeting, lines, attendance, corrections, objections)


# --- Objections.


def get_objection(objection_id: int) -> Objection:
    """The objection, or NotFoundError."""
    return fetch(Objection, objection_id)


def objections_of(item_ids: Collection[int]) -> dict[int, list[Objection]]:
    """Who objected under these items, in the order of time."""
    found: dict[int, list[Objection]] = {}
    if item_ids:
        statement = select(Objection).where(Objection.item_id.in_(item_ids)).order_by(Objection.id)
        for row in db.session.scalars(statement):
            found.setdefault(row.item_id, []).append(row)
    return found
