"""Further calls of a vote without quorum, and the members' resolutions that carry over to them."""

from collections.abc import Sequence

from sqlalchemy import ColumnElement, Row, and_, exists, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.calls import NO_QUORUM, EarlierCall
from govern.voting.bylaws.rules.outside import footing_of
from govern.voting.votes.models import BallotMandate, Decision, Elector, Motion, Vote, VoteCall
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.votes import votes_of
from govern.voting.votes.rules.lifecycle import VoteState


def find_earlier_call(motion: Motion, code: str, footing: str, *, before: int | None = None) -> EarlierCall | None:
    """Find the last counted vote on the same words under the rule ``code``, on this motion or on one that it follows.

    ``before``: a vote to leave out. One changed character makes other words, and so a first call.
    Only a vote on the same ``footing`` counts: advice, or a stricter vote online, lowers no meeting's quorum.
    """
    motion_ids = [motion.id]
    parent_id = motion.follows_id
    while parent_id is not None and parent_id not in motion_ids:
        motion_ids.append(parent_id)
        parent_id = db.session.scalars(select(Motion.follows_id).where(Motion.id == parent_id)).one()
    # A vote closed in a meeting without quorum has no decision: it is tallied and then withdrawn.
    inquorate_in_meeting = and_(Vote.withdrawn_at.is_not(None), Vote.tallied_at.is_not(None))
    statement = (
        select(Vote, VoteCall.call, Decision.outcome)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
        .outerjoin(VoteCall, VoteCall.vote_id == Vote.id)
        .where(
            Vote.motion_id.in_(motion_ids),
            Vote.text_hash == sha256_hex(motion.text.encode()),
            RuleProfile.code == code,
            # No vote has the key 0, so without ``before`` none is left out.
            Vote.id != (before or 0),
            Vote.annulled_at.is_(None),
            or_(Decision.id.is_not(None), inquorate_in_meeting),
        )
        .order_by(Vote.closes_at.desc(), Vote.id.desc())
    )
    for vote, call, outcome in db.session.execute(statement).all():
        if vote.closes_at and footing_of(terms_of(vote), in_meeting=vote.room is not None) == footing:
            # A vote without a stored call was a first call, and one without a decision lacked its quorum.
            return EarlierCall(vote.id, call or 1, outcome or NO_QUORUM, vote.closes_at)
    return None


def find_call(vote_id: int) -> VoteCall | None:
    """The further call that this vote is, or None for a first call."""
    return db.session.get(VoteCall, vote_id)


def find_call_after(earlier_id: int) -> VoteCall | None:
    return db.session.scalar(select(VoteCall).where(VoteCall.earlier_id == earlier_id))


def is_to_repeat() -> ColumnElement[bool]:
    """Condition on Vote: it was withdrawn, expired or had no quorum, and nobody has asked again."""
    again = aliased(Vote)
    its_motion = aliased(Motion)
    asked_again = exists().where(its_motion.follows_id == Vote.motion_id, again.motion_id == its_motion.id)
    too_few = exists().where(Decision.vote_id == Vote.id, Decision.outcome == NO_QUORUM).correlate(Vote)
    # An amendment that decided nothing waits under its motion again.
    return and_(or_(in_state(VoteState.WITHDRAWN), too_few), ~asked_again, Vote.amends_id.is_(None))


def list_waiting_calls() -> Sequence[VoteCall]:
    """Further calls that the clock opens and has not opened yet, by their time."""
    statement = (
        select(VoteCall)
        .join(Vote, Vote.id == VoteCall.vote_id)
        .where(in_state(VoteState.PREPARED), Vote.room.is_(None))
        .order_by(VoteCall.opens_at)
    )
    return db.session.scalars(statement).all()


def list_mandates(vote_id: int) -> Sequence[Row[str, str, str]]:
    """(code, label, number) of the electors that name a resolution, by code."""
    statement = (
        select(Elector.code, Elector.label, BallotMandate.number)
        .join(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(BallotMandate.vote_id == vote_id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def known_mandates(motion: Motion) -> dict[str, str]:
    """Return, by elector's code, the number of the resolution given in an earlier vote on the same words."""
    votes = list(votes_of(motion.id))
    if motion.follows_id:
        votes += votes_of(motion.follows_id)
    text_hash = sha256_hex(motion.text.encode())
    numbers = {}
    for vote in votes:
        if vote.text_hash == text_hash:
            numbers.update({code: number for code, _label, number in list_mandates(vote.id) if number})
    return numbers
