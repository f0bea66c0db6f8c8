"""The votes under agenda items, the rules by which a meeting decides, and what phones in a hall keep asking."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import Row, Select, bindparam, or_, select, true

from govern.compiled import Compiled
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold
from govern.meetings.models import AgendaItem, ItemVote, Meeting
from govern.meetings.rules.competition import check_released
from govern.meetings.rules.lifecycle import MeetingState, MinutesState, state_of
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, list_in_force, list_motion_rules, terms_of
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.roll import Opening, has_conflicts
from govern.voting.votes.queries.votes import VoteDetail, get_vote, is_to_repeat, list_votes_of_body
from govern.voting.votes.rules.lifecycle import Room, VoteState
from govern.voting.votes.rules.room import minutes_to_second_call

ORDINARY = "ordinary"


def select_votes() -> Select[Vote, AgendaItem]:
    """Every vote with the item that holds it, in the order of the agenda."""
    return (
        select(Vote, AgendaItem)
        .join(ItemVote, ItemVote.vote_id == Vote.id)
        .join(AgendaItem, AgendaItem.id == ItemVote.item_id)
        .where(~ItemVote.moved)
        .order_by(AgendaItem.position, ItemVote.position)
    )


def list_votes(item: AgendaItem) -> Sequence[Vote]:
    return db.session.scalars(select_votes().where(AgendaItem.id == item.id)).all()


def list_held(meeting_id: int) -> Sequence[Row[Vote, AgendaItem]]:
    """The votes that a meeting holds, in order, each with its item."""
    return db.session.execute(select_votes().where(AgendaItem.meeting_id == meeting_id)).all()


def list_prepared(meeting_id: int) -> Sequence[Row[Vote, AgendaItem, Motion]]:
    """Those of them that have not opened, with their motions."""
    statement = select_votes().add_columns(Motion).join(Motion, Motion.id == Vote.motion_id)
    return db.session.execute(statement.where(AgendaItem.meeting_id == meeting_id, in_state(VoteState.PREPARED))).all()


def words_to_vote(meeting_id: int) -> dict[int, list[str]]:
    """By item: titles and texts of its prepared votes."""
    found: dict[int, list[str]] = {}
    for _vote, item, motion in list_prepared(meeting_id):
        found.setdefault(item.id, []).extend((motion.title, motion.text))
    return found


OPEN_VOTE = select_votes().where(
    AgendaItem.meeting_id == bindparam("meeting_id"),
    Vote.room.is_not(None),
    Vote.opens_at.is_not(None),
    Vote.tallied_at.is_(None),
    Vote.withdrawn_at.is_(None),
)
"""The vote that waits for the chair of ``meeting_id`` to close it, with its item."""


def find_open_vote(meeting_id: int) -> Row[Vote, AgendaItem] | None:
    """The vote that waits for the chair to close it; a room has one at a time."""
    return db.session.execute(OPEN_VOTE, {"meeting_id": meeting_id}).first()


def find_link(vote_id: int) -> ItemVote | None:
    return db.session.scalar(select(ItemVote).where(ItemVote.vote_id == vote_id, ~ItemVote.moved))


def find_undecided(item: AgendaItem) -> Vote | None:
    """The vote whose conflicts of interest new words keep: the last one if it decided nothing, or an earlier one."""
    opened = sorted((vote for vote in list_votes(item) if vote.opens_at), key=lambda vote: (vote.opens_at, vote.id))
    if opened:
        return opened[-1] if opened[-1].withdrawn_at else None
    return get_vote(item.earlier_vote_id) if item.earlier_vote_id else None


def is_repeatable(vote: Vote) -> bool:
    """Whether it decided nothing, and nobody has asked again."""
    return db.session.scalar(select(Vote.id).where(Vote.id == vote.id, is_to_repeat())) is not None


def _taken() -> Select[int]:
    """Keys of the votes of other items, unless their meeting was cancelled or left them."""
    statement = select_votes().with_only_columns(Vote.id).join(Meeting, Meeting.id == AgendaItem.meeting_id)
    left = Vote.opens_at.is_(None) & (Meeting.ended_at.is_not(None) | Meeting.circulated_at.is_not(None))
    kept = ~or_(Meeting.cancelled_at.is_not(None), AgendaItem.outcome.is_not(None), left)
    return statement.where(kept).order_by(None).correlate(None)


def is_taken(vote_id: int) -> bool:
    return db.session.scalar(_taken().where(Vote.id == vote_id)) is not None


def list_free_votes(meeting: Meeting) -> list[tuple[int, str]]:
    """(key, title) of the votes that an item of this meeting may take."""
    since = min(meeting.starts_at, clock.now())
    return [(key, title) for key, title in list_votes_of_body(meeting.body_id, _taken(), since)]


def is_for_all(sheet: VoteDetail) -> bool:
    """Whether everybody invited may read the words of a prepared vote."""
    return not sheet.confidential and not has_conflicts(sheet)


def check_unheld(vote: Vote, planned: Opening) -> None:
    """No vote opens under an agenda item while its words or the item's wait for a release."""
    link = find_link(vote.id)
    if link is not None and link.item.meeting.cancelled_at is None:
        check_released(link.item, planned.motion.title, planned.motion.text)


# --- The rules of the body that meets.


def day_of_meeting(meeting: Meeting) -> date:
    return clock.local_day(meeting.starts_at, get_cluster().zone)


def rules_of(body_id: int) -> Sequence[RuleProfile]:
    """The rules by which the body can decide a motion today, the one for ordinary decisions first."""
    today = today_here()
    usual = find_profile_for(ORDINARY, today, body_id=body_id)
    first = usual.id if usual else None
    return sorted(list_motion_rules(body_id, today), key=lambda each: (each.id != first, fold(each.name)))


def list_rules(meeting: Meeting, day: date | None = None) -> list[RuleProfile]:
    """Those of its body that are in force on ``day``, or on its own."""
    return [rule for rule in list_in_force(day or day_of_meeting(meeting)) if rule.body_id == meeting.body_id]


def second_call_after(meeting: Meeting) -> int:
    """Minutes from the start until it may be opened on second call, 0 for never: as announced, or as the rules say."""
    if meeting.second_call_after is not None:
        return meeting.second_call_after
    return min(filter(None, (minutes_to_second_call(terms_of(rule)) for rule in list_rules(meeting))), default=0)


def most_proxies(meeting: Meeting, rules: Sequence[RuleProfile] | None = None) -> int:
    """How many proxies one person may carry by the body's most generous rule; each vote counts by its own."""
    return max((terms_of(rule).proxies for rule in (list_rules(meeting) if rules is None else rules)), default=0)


class OnPhones(NamedTuple):
    """What decides who may see the vote that is open in a meeting."""

    body_id: int
    body_kind: BodyKind
    confidential: bool
    state: VoteState = VoteState.OPEN
    opened: bool = True
    announced: bool = True


class Glance(NamedTuple):
    """As much of a meeting as its rules ask for. ``vote_id``: open on phones, under the item at ``position``."""

    id: int
    body_id: int
    called_at: datetime | None
    cancelled_at: datetime | None
    starts_at: datetime
    ends_at: datetime
    ended_at: datetime | None
    minutes_state: MinutesState
    body_kind: BodyKind
    vote_id: int | None
    position: int | None
    confidential: bool | None

    @property
    def state(self) -> MeetingState:
        return state_of(self, clock.now())

    @property
    def called(self) -> bool:
        return self.called_at is not None

    @property
    def vote(self) -> OnPhones | None:
        return OnPhones(self.body_id, self.body_kind, bool(self.confidential)) if self.vote_id else None


_VOTING = OPEN_VOTE.with_only_columns(Vote.id.label("vote_id"), AgendaItem.position, Vote.confidential)
_ON_PHONES = _VOTING.where(Vote.room == Room.PHONES).subquery()
_GLANCE = Compiled(
    select(*(Meeting.__table__.c[name] for name in Glance._fields[:-4]), Body.kind, *_ON_PHONES.c)
    .select_from(Meeting)
    .join(Body, Body.id == Meeting.body_id)
    .outerjoin(_ON_PHONES, true())
    .where(Meeting.id == bindparam("meeting_id"))
)


def get_glance(meeting_id: int) -> Glance:
    """The meeting at this instant, or NotFoundError."""
    found = _GLANCE.all_at_once({"meeting_id": meeting_id})
    if not found:
        raise NotFoundError
    return Glance(*found[0])
