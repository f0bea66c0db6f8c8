"""What the next agenda begins with, proposed items, and the papers of an item."""

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple

from flask_babel import gettext as _
from sqlalchemy import ColumnElement, Row, and_, func, or_, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem, Demand, ItemVote, Meeting, Proposal
from govern.meetings.queries.lists import readable_items
from govern.meetings.queries.meetings import SOURCE, get_item, guarded_tasks
from govern.meetings.queries.votes import day_of_meeting, list_votes, select_votes
from govern.meetings.rules.lifecycle import ItemKind, MeetingState, MinutesState, Outcome
from govern.meetings.rules.planning import ItemText, members_needed
from govern.people.bodies.models import Body
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import day_text
from govern.tasks.models import Task
from govern.tasks.queries import came_from, list_marked, list_readable
from govern.tasks.rules import TaskState
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.votes import is_to_repeat, lock_vote
from govern.voting.votes.rules.lifecycle import VoteState

# --- What the next agenda begins with: the last minutes, what was agreed earlier, what was not reached.

LATEST = 5
WAITING = (TaskState.OPEN, TaskState.ACCEPTED, TaskState.DECLINED)


def first_items(last: Meeting) -> list[ItemText]:
    """Items for the meeting after this one; the whole agenda again of one that was cancelled.

    In the cluster's language, whoever plans it: everybody invited reads them.
    """
    found = []
    with translated_for():
        if last.state is MeetingState.HELD and last.minutes_state is not MinutesState.APPROVED:
            asked = _("Do they say what was said and agreed?")
            found.append(ItemText(approval_title(last), asked, 5, ItemKind.DECISION))
        if last.state is not MeetingState.CANCELLED and task_lines(last.body_id):
            found.append(ItemText(tasks_title(), _tasks_purpose(), 10, ItemKind.INFORMATION))
    return found + [
        ItemText(item.title, item.purpose, item.minutes_planned, item.kind, confidential=is_confidential(item))
        for item in list_left(last)
    ]


def is_confidential(item: AgendaItem) -> bool:
    """Whether the item stays with the body, by itself or by one of its votes, even one that has moved on."""
    closed = select(ItemVote.vote_id).join(Vote, Vote.id == ItemVote.vote_id).where(Vote.confidential)
    return item.confidential or db.session.scalar(closed.where(ItemVote.item_id == item.id).limit(1)) is not None


def approval_title(meeting: Meeting) -> str:
    """The item under which a later meeting approves the minutes of this one, in the cluster's language."""
    with translated_for():
        return str(_("Approval of the minutes of %(day)s", day=day_of(meeting)))


def day_of(meeting: Meeting) -> str:
    return day_text(day_of_meeting(meeting))


def tasks_title() -> str:
    """The item under which open tasks are followed up, in the cluster's language."""
    with translated_for():
        return str(_("What became of the tasks"))


def _tasks_purpose() -> str:
    with translated_for():
        return str(_("Go through the open tasks of earlier meetings."))


def is_about_tasks(item: AgendaItem) -> bool:
    """Whether open tasks are followed up under this item: it has kept the title or the purpose that it was given."""
    return item.title == tasks_title() or item.purpose == _tasks_purpose()


def list_followed_up(actor: Actor, meeting: Meeting) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner)``: what earlier meetings of the body gave and is open, as far as the actor may open it."""
    return list_readable(actor, _waiting(Meeting.body_id == meeting.body_id, Meeting.starts_at < meeting.starts_at))


def task_lines(body_id: int) -> list[str]:
    """The open tasks that meetings of this body gave, as minutes may name them: all their readers read the same."""
    with translated_for():
        return [
            _("Task %(number)s", number=task.id)
            if guarded
            else _(
                "%(task)s (%(owner)s, %(day)s)",
                task=task.title,
                owner=owner or _("Secretariat"),
                day=day_text(task.due_on),
            )
            for task, owner, guarded in list_marked(_waiting(Meeting.body_id == body_id), guarded_tasks())
        ]


def _waiting(*meetings: ColumnElement[bool]) -> ColumnElement[bool]:
    items = select(AgendaItem.id).join(Meeting, Meeting.id == AgendaItem.meeting_id).where(*meetings)
    return and_(came_from({SOURCE: items}), Task.state.in_(WAITING))


def list_left(meeting: Meeting) -> Sequence[AgendaItem]:
    """Items that the meeting did not come to, or with a vote that decided nothing: all of one that was cancelled."""
    statement = select(AgendaItem).where(AgendaItem.meeting_id == meeting.id)
    if meeting.cancelled_at is None:
        left = select_votes().where(or_(in_state(VoteState.PREPARED), is_to_repeat())).order_by(None)
        undecided = AgendaItem.id.in_(left.with_only_columns(AgendaItem.id).correlate(None))
        statement = statement.where(or_(AgendaItem.outcome == Outcome.NOT_REACHED, undecided))
    return db.session.scalars(statement.order_by(AgendaItem.position)).all()


def list_latest(body_id: int) -> Sequence[Meeting]:
    """The last meetings of a body, the latest first, those to come among them."""
    statement = select(Meeting).where(Meeting.body_id == body_id, Meeting.cancelled_at.is_(None))
    return db.session.scalars(statement.order_by(Meeting.starts_at.desc(), Meeting.id.desc()).limit(LATEST)).all()


def list_proposals(*, user_id: int | None = None) -> Sequence[Proposal]:
    """What people propose, the oldest first: what waits; with ``user_id`` all of one person.

    Demands for an assembly that wait are among those of every person.
    """
    statement = select(Proposal)
    if user_id is None:
        statement = statement.where(Proposal.answered_at.is_(None))
    else:
        statement = statement.where(or_(Proposal.user_id == user_id, Proposal.demands & Proposal.answered_at.is_(None)))
    return db.session.scalars(statement.order_by(Proposal.id)).all()


def get_proposal(proposal_id: int) -> Proposal:
    """The proposal, or NotFoundError."""
    return fetch(Proposal, proposal_id)


class Demanded(NamedTuple):
    """The members (names by key) that demand an assembly for an item, and how many it takes."""

    members: dict[int, str]
    needed: int

    @property
    def binds(self) -> bool:
        """Whether the assembly must be called."""
        return len(self.members) >= self.needed


def list_demands(proposals: Collection[Proposal]) -> dict[int, Demanded]:
    """By proposal, of those that demand an assembly; members that have left count no more."""
    demands = {each.id: each for each in proposals if each.demands}
    if not demands:
        return {}
    belongs = on_the_roll(today_here())
    members = db.session.scalars(select(func.count(Member.id)).where(belongs)).one()
    shares = dict(db.session.execute(select(Body.id, Body.demand_percent)).all())
    found = {key: Demanded({}, members_needed(members, shares[each.body_id] or 100)) for key, each in demands.items()}
    signed = select(Demand.proposal_id, Member.id, Member.name).join(Member, Member.id == Demand.member_id)
    for key, member_id, name in db.session.execute(
        signed.where(Demand.proposal_id.in_(demands), belongs).order_by(Demand.at)
    ):
        found[key].members[member_id] = name
    return found


def count_proposals(body_id: int) -> int:
    """How many wait for an agenda of this body."""
    statement = select(func.count()).where(Proposal.body_id == body_id, Proposal.answered_at.is_(None))
    return db.session.scalars(statement).one()


# --- Papers of agenda items: who reads them, and until when they change.


def lock_item(item_id: int) -> AgendaItem:
    """Return the item while nobody else opens its vote or approves its minutes."""
    item = get_item(item_id)
    for vote in list_votes(item):
        lock_vote(vote.id)
    db.session.refresh(item.meeting, with_for_update=True)
    return item


def reads_papers(actor: Actor, item: AgendaItem) -> bool:
    """Whoever may read the item."""
    found = readable_items(actor, barred_for(actor)).where(AgendaItem.id == item.id)
    return db.session.scalar(found) is not None


def why_fixed(item: AgendaItem) -> str:
    """Why the papers of the item do not change any more, "" while they may."""
    if item.meeting.minutes_state is MinutesState.APPROVED:
        return str(_("The minutes are approved, and the papers belong to them."))
    if item.meeting.state is MeetingState.CANCELLED:
        return str(_("The meeting is cancelled."))
    if any(vote.opens_at is not None for vote in list_votes(item)):
        return str(_("The vote on this item is open, and the papers belong to it."))
    return ""
