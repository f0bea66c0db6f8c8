"""The votes under agenda items."""

from collections.abc import Sequence
from json import loads

from sqlalchemy import Row, Select, bindparam, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, ItemVote, Meeting
from govern.meetings.queries.conflicts import check_objections_ruled
from govern.meetings.queries.decided import IS_DRAFT, IS_SETTLED, list_decided
from govern.meetings.rules.competition import check_released
from govern.services.audit.models import AuditEntry
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.votes.models import Motion, Vote, VoteCall
from govern.voting.votes.queries.calls import is_to_repeat
from govern.voting.votes.queries.embedded import list_votes_of_body
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.recusals import has_conflicts
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import VoteDetail, get_vote
from govern.voting.votes.rules.lifecycle import VoteState


def select_votes() -> Select[Vote, AgendaItem]:
    """Select every vote with the item that holds it now, in the order of the agenda."""
    return (
        select(Vote, AgendaItem)
        .join(ItemVote, ItemVote.vote_id == Vote.id)
        .join(AgendaItem, AgendaItem.id == ItemVote.item_id)
        .where(~ItemVote.moved)
        .order_by(AgendaItem.position, ItemVote.position)
    )


def list_votes(item: AgendaItem) -> Sequence[Vote]:
    return db.session.scalars(select_votes().where(AgendaItem.id == item.id)).all()


def list_meeting_votes(meeting_id: int) -> Sequence[Row[Vote, AgendaItem]]:
    """Return the votes of a meeting in the order of its agenda, each with its item."""
    return db.session.execute(select_votes().where(AgendaItem.meeting_id == meeting_id)).all()


def list_prepared(meeting_id: int) -> Sequence[Row[Vote, AgendaItem, Motion]]:
    """Return the votes of a meeting that have not opened, each with its item and motion."""
    statement = select_votes().add_columns(Motion).join(Motion, Motion.id == Vote.motion_id)
    return db.session.execute(statement.where(AgendaItem.meeting_id == meeting_id, in_state(VoteState.PREPARED))).all()


def words_to_vote(meeting_id: int) -> dict[int, list[str]]:
    """Return the words of the prepared votes and draft decisions under each item, for the competition guard."""
    found: dict[int, list[str]] = {}
    for _vote, item, motion in list_prepared(meeting_id):
        found.setdefault(item.id, []).extend((motion.title, motion.text))
    for decided in list_decided(meeting_id, IS_DRAFT):
        found.setdefault(decided.item_id, []).extend((decided.title, decided.text))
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
    """Return the vote that waits for the chair to close it, with its item. A room has one at a time."""
    return db.session.execute(OPEN_VOTE, {"meeting_id": meeting_id}).first()


def find_link(vote_id: int) -> ItemVote | None:
    """Return the link to the item that holds the vote now, or None if it is on no agenda."""
    return db.session.scalar(select(ItemVote).where(ItemVote.vote_id == vote_id, ~ItemVote.moved))


def find_undecided(item: AgendaItem) -> Vote | None:
    """Return the vote whose conflicts of interest a new motion under this item inherits, if any.

    That is the item's last vote if it was withdrawn: rewording a motion must not let a recused member back in.
    Before any vote of its own has opened, it is the vote on the same matter at an earlier meeting.
    """
    opened = [vote for vote in list_votes(item) if vote.opens_at]
    if opened:
        last = max(opened, key=lambda vote: (vote.opens_at, vote.id))
        return last if last.withdrawn_at else None
    if item.earlier_vote_id:
        return get_vote(item.earlier_vote_id)
    return None


def is_repeatable(vote: Vote) -> bool:
    """Return whether the vote decided nothing and has not been repeated yet."""
    return db.session.scalar(select(Vote.id).where(Vote.id == vote.id, is_to_repeat(), ~IS_SETTLED)) is not None


def select_taken() -> Select[int]:
    """Select the keys of the votes that belong to an item. A vote is free again if its meeting did not get to it."""
    meeting_is_over = Meeting.ended_at.is_not(None) | Meeting.circulated_at.is_not(None)
    never_opened = Vote.opens_at.is_(None) & meeting_is_over & ~IS_SETTLED
    cancelled = Meeting.cancelled_at.is_not(None)
    not_reached = AgendaItem.outcome.is_not(None)
    return (
        select_votes()
        .with_only_columns(Vote.id)
        .join(Meeting, Meeting.id == AgendaItem.meeting_id)
        .where(~or_(cancelled, not_reached, never_opened))
        .order_by(None)
        .correlate(None)
    )


def is_taken(vote_id: int) -> bool:
    return db.session.scalar(select_taken().where(Vote.id == vote_id)) is not None


def list_free_votes(meeting: Meeting) -> list[tuple[int, str]]:
    """Return (key, title) of the body's votes that no other item holds."""
    since = min(meeting.starts_at, clock.now())
    return [(key, title) for key, title in list_votes_of_body(meeting.body_id, select_taken(), since)]


def list_waiting_votes(meeting: Meeting) -> Sequence[Row[int, str, bool]]:
    """Return (id, title, confidential) of the body's prepared votes that are on no agenda and will not open alone."""
    statement = (
        select(Vote.id, Motion.shown_title.label("title"), Vote.confidential)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.body_id == meeting.body_id, in_state(VoteState.PREPARED), Vote.amends_id.is_(None))
        .where(Vote.id.not_in(select_taken()), Vote.id.not_in(select(VoteCall.vote_id)))
        .order_by(Vote.id)
    )
    return db.session.execute(statement).all()


def was_attached_afterwards(item: AgendaItem, vote_id: int) -> bool:
    """Return whether a vote came under this item only once the meeting had begun. The log keeps when it did."""
    statement = select(AuditEntry.payload).where(
        AuditEntry.action == "agenda_item.vote_attached",
        AuditEntry.object_kind == "agenda_item",
        AuditEntry.object_id == str(item.id),
        AuditEntry.at >= item.meeting.starts_at,
    )
    return any(loads(payload)["with"]["after"]["vote"] == vote_id for payload in db.session.scalars(statement))


def is_for_all(vote: VoteDetail) -> bool:
    """Return whether everybody invited may read the words of a prepared vote."""
    return not vote.confidential and not has_conflicts(vote)


def check_item_allows_vote(vote: Vote, planned: Opening) -> None:
    """Refuse to open a vote under an agenda item while words need a release, or an objection its ruling."""
    link = find_link(vote.id)
    if link is not None and link.item.meeting.cancelled_at is None:
        check_released(link.item, planned.motion.title, planned.motion.text)
        check_objections_ruled(AgendaItem.id == link.item_id)


def check_words_not_called(vote: Vote) -> None:
    """Refuse to change, without a vote, words that went out with a call and whose rule requires days of notice."""
    link = find_link(vote.id)
    if link is None or not link.item.meeting.called or link.item.meeting.is_over:
        return
    if terms_of(get_profile(vote.profile_id)).notice_days:
        raise RuleBrokenError(
            _(
                "This wording has already been sent out with the notice of a meeting. "
                "Put the amendment to the vote at that meeting."
            )
        )


def is_confidential(item: AgendaItem) -> bool:
    """Return whether the item stays within the body, by itself or through one of its votes, even one that moved on."""
    closed = select(ItemVote.vote_id).join(Vote, Vote.id == ItemVote.vote_id).where(Vote.confidential)
    return item.confidential or db.session.scalar(closed.where(ItemVote.item_id == item.id).limit(1)) is not None
