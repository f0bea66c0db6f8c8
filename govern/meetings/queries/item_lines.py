"""Agenda items with their votes, papers and tasks, as one reader may see them."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from flask_babel import gettext as _
from sqlalchemy import ColumnElement, Row, Select, bindparam, exists, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.models import ActionItem, AgendaItem, ItemConflict, ItemDecision, ItemVote
from govern.meetings.queries.conflicts import conflicts_of_meeting
from govern.meetings.queries.decided import IS_SETTLED, decided_by_item
from govern.meetings.queries.hidden_items import SOURCE, closed_items, hidden_items
from govern.services.attachments.queries import PaperVersions as PaperLine
from govern.services.attachments.queries import group_versions, with_papers
from govern.tasks.models import Task
from govern.tasks.queries.access import came_from
from govern.tasks.queries.lists import list_rows
from govern.tasks.queries.tasks import STATES
from govern.tasks.rules import TaskState
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import Barred, barred_for
from govern.voting.votes.queries.embedded import list_embedded
from govern.voting.votes.queries.notes import Notes
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.lifecycle import VoteState

_OF_MEETING = AgendaItem.meeting_id == bindparam("key")
_ONE_ITEM = AgendaItem.id == bindparam("key")


@dataclass(frozen=True, slots=True)
class VoteLine:
    """A vote under an item. ``notes`` says who was recused from it and who voted by proxy.

    ``options`` are the candidates or choices. A vote has ``moved`` when a later agenda took it up. It is ``hidden``
    if the reader may not see its words.
    """

    detail: VoteDetail
    notes: Notes
    options: Sequence[str]
    moved: bool
    hidden: bool = False

    @property
    def vote(self) -> Vote:
        return self.detail.vote

    @property
    def in_room(self) -> bool:
        """Whether the vote was opened in the room and waits for the chair to close it."""
        running = self.detail.state in {VoteState.OPEN, VoteState.CLOSED} and self.vote.tallied_at is None
        return self.vote.room is not None and running


@dataclass(frozen=True, slots=True)
class ItemLine:
    """An item as pages show it. If ``hidden``, the reader sees only its title; if ``closed``, not even that.

    ``agreed`` are its tasks as they were minuted, and ``cancelled`` the keys of those that need no longer be done.
    """

    item: AgendaItem
    votes: Sequence[VoteLine]
    hidden: bool
    agreed: Sequence[ActionItem] = ()
    cancelled: frozenset[int] = frozenset()
    papers: Sequence[PaperLine] = ()
    closed: bool = False
    decided: Sequence[ItemDecision] = ()
    conflicts: Sequence[ItemConflict] = ()

    @property
    def title(self) -> str:
        return str(_("Confidential item")) if self.closed else self.item.title

    @property
    def confidential(self) -> bool:
        """Whether it stays with the body, by itself or by one of its votes."""
        return self.item.confidential or any(each.vote.confidential for each in self.votes)

    @property
    def held(self) -> list[VoteLine]:
        """The votes of the item, except those that a later agenda has taken up."""
        return [each for each in self.votes if not each.moved]

    @property
    def papers_changed_since_call(self) -> list[str]:
        """The titles of the papers that were added, replaced or removed after the notice went out."""
        meeting = self.item.meeting
        if meeting.called_at is None or meeting.recorded or self.hidden:
            return []
        titles = []
        for line in self.papers:
            changed_at = line.paper.taken_at or line.paper.at
            if changed_at > meeting.called_at:
                titles.append(line.paper.title)
        return titles

    @property
    def has_draft_decision(self) -> bool:
        return any(decided.decision is None for decided in self.decided)

    @property
    def undone(self) -> list[ItemDecision]:
        """The decisions that were undone, if none has been written under the item since."""
        undone = []
        for decided in self.decided:
            if decided.annulled_at and all(other.written_at <= decided.annulled_at for other in self.decided):
                undone.append(decided)
        return undone

    @property
    def has_facts(self) -> bool:
        """Whether Govern knows more of the item than its title. Only such items are listed beside a document."""
        has_result = self.votes or self.decided or self.agreed or self.item.outcome
        return bool(has_result or self.item.minute or self.papers or self.confidential or self.conflicts)

    @property
    def voted(self) -> bool:
        return bool(self.decided) or any(each.detail.opened for each in self.held)


def list_item_lines(actor: Actor, meeting_id: int) -> list[ItemLine]:
    """Return the agenda with its papers, votes and agreed tasks, as the actor may see them."""
    return _read_lines(actor, _OF_MEETING, meeting_id)


def get_item_line(actor: Actor, item: AgendaItem) -> ItemLine:
    return _read_lines(actor, _ONE_ITEM, item.id)[0]


def _read_lines(actor: Actor, which: ColumnElement[bool], key: int) -> list[ItemLine]:
    """Load the items that fulfil the condition, with a number of statements that does not grow with the agenda."""
    barred = barred_for(actor)
    details_of = _read_items(actor, barred, which, key)
    item_ids = [item.id for item in details_of]
    votes = votes_by_item(item_ids)
    deciding = next((item for item, details in details_of.items() if details.has_decided), None)
    decided = decided_by_item(deciding.meeting_id) if deciding else {}
    conflicted = next((item for item, details in details_of.items() if details.has_conflict), None)
    conflicts = conflicts_of_meeting(conflicted.meeting_id) if conflicted else {}
    lines = []
    for item, details in details_of.items():
        own_votes = [_for_reader(actor, barred, vote) for vote in votes.get(item.id, ())]
        line = _build_line(item, own_votes, details)
        lines.append(replace(line, decided=decided.get(item.id, ()), conflicts=conflicts.get(item.id, ())))
    return lines


def votes_by_item(item_ids: Collection[int]) -> dict[int, list[VoteLine]]:
    """Return the votes under each item: those that have opened in the order of time, then the others as planned."""
    links = db.session.scalars(_select_item_votes(), {"item_ids": list(item_ids)}).all()
    votes = list_embedded({link.vote_id for link in links})
    found: dict[int, list[VoteLine]] = {}
    for link in links:
        vote = votes[link.vote_id]
        found.setdefault(link.item_id, []).append(VoteLine(vote.detail, vote.notes, vote.options, link.moved))
    return found


@build_once
def _select_item_votes() -> Select[ItemVote]:
    return (
        select(ItemVote)
        .join(Vote, Vote.id == ItemVote.vote_id)
        .where(ItemVote.item_id.in_(bindparam("item_ids", expanding=True)))
        # Its written decision stands for such a vote.
        .where(~(IS_SETTLED & (Vote.recorded | Vote.opens_at.is_(None))) | ItemVote.moved)
        .order_by(Vote.opens_at.nulls_last(), ItemVote.position)
    )


def _for_reader(actor: Actor, barred: Barred, line: VoteLine) -> VoteLine:
    return replace(line, notes=line.notes.told_to(actor), hidden=barred.hides(line.vote.id))


class ItemDetails(NamedTuple):
    """What belongs to an item besides its votes: agreed tasks with their present state, and papers."""

    agreed: dict[ActionItem, TaskState]
    papers: Sequence[PaperLine]
    hidden: bool
    closed: bool
    has_decided: bool
    has_conflict: bool


def _read_items(actor: Actor, barred: Barred, which: ColumnElement[bool], key: int) -> dict[AgendaItem, ItemDetails]:
    """Return the agenda items by position, each with its details.

    One statement joins both the agreed tasks and the papers, so each of them comes back in several rows.

    ``barred`` are the votes that are kept from the actor. They decide whether an item is ``hidden`` (only its title
    shows) or ``closed`` (not even that).
    """
    # Who the reader is does not matter beyond this, so the delegates in a hall share one statement.
    any_such_reader = Actor(user_id=0, name="", capacity=actor.capacity, roles=actor.roles, body_id=actor.body_id)
    statement = _select_items(which, any_such_reader, frozenset(barred.grounds), barred.closed, barred.items)
    rows = db.session.execute(statement, {"key": key}).all()
    papers = group_versions(dict.fromkeys(paper for *_others, paper in rows))
    found: dict[AgendaItem, ItemDetails] = {}
    for item, agreed, state, hidden, closed, has_decided, has_conflict, _paper in rows:
        if item not in found:
            found[item] = ItemDetails(
                agreed={},
                papers=papers.get(item.id, ()),
                hidden=bool(hidden),
                closed=bool(closed),
                has_decided=has_decided,
                has_conflict=has_conflict,
            )
        if agreed is not None:
            found[item].agreed[agreed] = state
    return found


@build_once
def _select_items(
    which: ColumnElement[bool], reader: Actor, conflicts: frozenset[int], closed: frozenset[int], items: frozenset[int]
) -> Select[*tuple[Any, ...]]:
    barred = Barred(dict.fromkeys(conflicts, ""), closed, items)
    statement = (
        select(AgendaItem, ActionItem, STATES.c.state, hidden_items(reader, barred), closed_items(reader, barred))
        .add_columns(exists().where(ItemDecision.item_id == AgendaItem.id))
        .add_columns(exists().where(ItemConflict.item_id == AgendaItem.id))
        .select_from(AgendaItem)
        .outerjoin(ActionItem, ActionItem.item_id == AgendaItem.id)
        .outerjoin(STATES, STATES.c.id == ActionItem.task_id)
        .where(which, AgendaItem.is_listed)
        .order_by(AgendaItem.position, ActionItem.id)
    )
    return with_papers(statement, SOURCE, AgendaItem.id)


def _build_line(item: AgendaItem, votes: Sequence[VoteLine], read: ItemDetails) -> ItemLine:
    """Put an item together for its reader, leaving out its papers if it is hidden from them."""
    return ItemLine(
        item,
        votes,
        hidden=read.hidden,
        closed=read.closed,
        agreed=list(read.agreed),
        cancelled=frozenset(line.task_id for line, state in read.agreed.items() if state is TaskState.CANCELLED),
        papers=() if read.hidden else read.papers,
    )


def list_given_tasks(meeting_id: int, lines: Sequence[ItemLine]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the rows of the tasks that the meeting gave, except under an item that is hidden in ``lines``."""
    hidden_ids = [line.item.id for line in lines if line.hidden]
    items = select(AgendaItem.id).where(AgendaItem.meeting_id == meeting_id, AgendaItem.id.not_in(hidden_ids))
    return list_rows(came_from({SOURCE: items}), Task.parent_id.is_(None))


def agreed_by_item(item_ids: Collection[int]) -> dict[int, list[ActionItem]]:
    """Return the tasks agreed under each item, in the order in which they were minuted."""
    found: dict[int, list[ActionItem]] = {}
    if item_ids:
        for row in db.session.scalars(
            select(ActionItem).where(ActionItem.item_id.in_(item_ids)).order_by(ActionItem.id)
        ):
            found.setdefault(row.item_id, []).append(row)
    return found
