"""What was recorded about the life of a vote: calls, extensions, mandates, certificates, annulments."""

from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import Row, Select, or_, select

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import bylaw_of, terms_of
from govern.voting.bylaws.rules.schedule import NO_QUORUM, EarlierCall
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.models import (
    Annulment,
    BallotMandate,
    Certificate,
    Decision,
    Elector,
    Motion,
    Vote,
    VoteCall,
    VoteExtension,
)
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.records import VoteDetail, votes_of
from govern.voting.votes.rules.course import VoteState


def sheet_terms(sheet: VoteDetail) -> Terms:
    """The frozen terms; before opening the profile's."""
    return terms_of(sheet.vote if sheet.opened else sheet.profile)


def bylaw_of_sheet(sheet: VoteDetail) -> Bylaw:
    """The by-law a vote is held under: what it froze, before opening what its profile says."""
    says = bylaw_of(sheet.profile, sheet.body_name, sheet.body_kind)
    return replace(says, rule=sheet.rule, terms=sheet_terms(sheet), counting=sheet.vote.counting)


def find_earlier_call(motion: Motion, code: str, *, before: int | None = None) -> EarlierCall | None:
    """The last declared vote on the same words under the same rule: on this motion or on one it follows.

    ``before``: a vote that is not looked at. One changed character makes other words.
    """
    motions = [motion.id]
    parent = motion.follows_id
    while parent is not None and parent not in motions:
        motions.append(parent)
        parent = db.session.scalars(select(Motion.follows_id).where(Motion.id == parent)).one()
    statement = (
        select(Vote.id, VoteCall.call, Decision.outcome, Vote.closes_at)
        .join(Decision, Decision.vote_id == Vote.id)
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
        .outerjoin(VoteCall, VoteCall.vote_id == Vote.id)
        .where(
            Vote.motion_id.in_(motions),
            Vote.text_hash == sha256_hex(motion.text.encode()),
            RuleProfile.code == code,
            Vote.id != (before or 0),
            Vote.annulled_at.is_(None),
        )
        .order_by(Vote.closes_at.desc(), Vote.id.desc())
        .limit(1)
    )
    row = db.session.execute(statement).one_or_none()
    return EarlierCall(row.id, row.call or 1, row.outcome, row.closes_at) if row else None


def find_call(vote_id: int) -> VoteCall | None:
    """The further call that this vote is, or None for a first call."""
    return db.session.get(VoteCall, vote_id)


def find_call_after(earlier_id: int) -> VoteCall | None:
    """The call that follows this vote, or None."""
    return db.session.scalar(select(VoteCall).where(VoteCall.earlier_id == earlier_id))


def votes_to_repeat() -> Select[int]:
    """Keys of votes that decided nothing until somebody asks again: withdrawn, expired, or without quorum."""
    followed = select(VoteCall.vote_id).where(VoteCall.earlier_id == Decision.vote_id)
    too_few = select(Decision.vote_id).where(Decision.outcome == NO_QUORUM, ~followed.exists())
    return select(Vote.id).where(or_(in_state(VoteState.WITHDRAWN), Vote.id.in_(too_few)))


def list_waiting_calls() -> Sequence[VoteCall]:
    """Further calls that the clock opens and has not opened yet, by their time."""
    statement = (
        select(VoteCall)
        .join(Vote, Vote.id == VoteCall.vote_id)
        .where(in_state(VoteState.PREPARED), Vote.room.is_(None))
        .order_by(VoteCall.opens_at)
    )
    return db.session.scalars(statement).all()


def list_extensions(vote_id: int) -> Sequence[VoteExtension]:
    """The extensions of a vote, oldest first."""
    statement = select(VoteExtension).where(VoteExtension.vote_id == vote_id).order_by(VoteExtension.id)
    return db.session.scalars(statement).all()


def list_recused(vote_id: int) -> dict[str, str]:
    """Elector code to ground of the recused."""
    statement = select(Elector.code, Elector.recusal_ground).where(
        Elector.vote_id == vote_id, Elector.recused.is_(True)
    )
    return {row.code: row.recusal_ground for row in db.session.execute(statement)}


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
    """Code to the number of the resolution given in an earlier vote on the same words."""
    same = sha256_hex(motion.text.encode())
    motions = [motion.id, *([motion.follows_id] if motion.follows_id else [])]
    votes = [vote.id for each in motions for vote in votes_of(each) if vote.text_hash == same]
    rows = [row for vote_id in votes for row in list_mandates(vote_id)]
    return {code: number for code, _label, number in rows if number}


def find_certificate(decision_id: int) -> Certificate | None:
    """What was certified about a decision; None for one that is older than certificates."""
    return db.session.get(Certificate, decision_id)


def find_annulment(decision_id: int) -> Annulment | None:
    """The annulment of a decision, or None."""
    return db.session.get(Annulment, decision_id)


def list_appeal_bodies() -> set[int]:
    """Keys of the bodies that hear appeals."""
    return set(db.session.scalars(select(Body.id).where(Body.kind == BodyKind.APPEAL)))
