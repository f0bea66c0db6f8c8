"""How long the mailed links to a vote work. No date is copied into them, because a vote's end can move either way."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import exists, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.models import Appointment, SignInLink
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.accounts.queries.validity import stands_on
from govern.services.attachments.models import Attachment
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import today_here
from govern.voting.votes import signals
from govern.voting.votes.models import Elector, Proxy, Vote
from govern.voting.votes.queries.ballots import find_own_elector
from govern.voting.votes.queries.reminders import list_open_votes
from govern.voting.votes.rules.access import may_cast_ballot
from govern.voting.votes.rules.casting import check_caster, check_final

CASTINGS = (
    "ballot.cast",
    "ballot.replaced",
    "marks.cast",
    "marks.replaced",
    "sealed_ballot.cast",
    "sealed_ballot.replaced",
)


def list_open_vote_ids() -> Sequence[int]:
    return [vote.id for vote in list_open_votes()]


def offers_paper(vote_id: int, paper_id: int) -> bool:
    """Tell whether a ballot offers this paper: its motion's, the amended motion's, or one to compare with."""
    vote = db.session.get(Vote, vote_id)
    paper = db.session.get(Attachment, paper_id)
    if vote is None or paper is None:
        return False
    if paper.on_kind != "motion":
        return any(signals.compared_paper.send(vote, paper))
    amended = db.session.get(Vote, vote.amends_id) if vote.amends_id else None
    return paper.on_id == vote.motion_id or (amended is not None and paper.on_id == amended.motion_id)


def is_link_current(vote_id: int, link: SignInLink) -> bool:
    """Tell whether an unused link works: until the vote ends, its person votes, or they lose the role that votes."""
    vote = db.session.get(Vote, vote_id)
    is_in_time = clock.now() < link.expires_at
    if vote is None or vote.opens_at is None:
        return is_in_time
    accepts_invitation = link.appointment_id is not None
    if ended_at := _find_end(vote):
        # The mail about the end itself lets somebody who is only invited accept, and read what happened.
        return accepts_invitation and link.created_at >= ended_at and is_in_time
    if link.created_at < vote.opens_at and not is_in_time:
        return False
    if not accepts_invitation:
        actor = find_actor(link.user_id, link.hat_key)
        if actor is None or not may_cast_ballot(actor):
            return False
    return not _has_cast_since(link.user_id, vote_id, link.created_at)


def has_ended_since(vote_id: int, moment: datetime) -> bool:
    vote = db.session.get(Vote, vote_id)
    ended_at = _find_end(vote) if vote else None
    return ended_at is not None and moment < ended_at


def _find_end(vote: Vote) -> datetime | None:
    """Return when the vote closed or was withdrawn; None before that."""
    ends = [moment for moment in (vote.closes_at, vote.withdrawn_at) if moment and moment <= clock.now()]
    return min(ends, default=None)


def _has_cast_since(user_id: int, vote_id: int, moment: datetime) -> bool:
    # Unlike the ballots, the log still knows of one that somebody else has replaced. Reading it costs casting nothing,
    # and leaves no further trace of who took part in a secret vote.
    casting = exists().where(
        AuditEntry.object_kind == "vote",
        AuditEntry.object_id == str(vote_id),
        AuditEntry.action.in_(CASTINGS),
        AuditEntry.user_id == user_id,
        AuditEntry.at >= moment,
    )
    return bool(db.session.scalar(select(casting)))


def may_still_vote(actor: Actor, vote: Vote) -> bool:
    """Tell whether the actor has a ballot to cast or change in an open vote, or carries a proxy for it."""
    own = find_own_elector(actor, vote)
    if not own.has_vote or own.gates.elsewhere is not None:
        return False
    try:
        check_caster(actor, own.gates)
        check_final(own.gates.standing_rank, may_change=vote.may_change)
    except RuleBrokenError:
        return _carries_proxy(actor, vote)
    return True


def is_voter_now(user_id: int) -> bool:
    """Tell whether an open vote has the person's member or seat on its roll, or they hold a proxy for one."""
    open_ids = list_open_vote_ids()
    voting = (Appointment.user_id == user_id, Appointment.role.in_(VOTING_ROLES), stands_on(today_here()))
    is_theirs = or_(Elector.member_id == Appointment.member_id, Elector.seat_id == Appointment.seat_id)
    is_on_roll = exists().where(Elector.vote_id.in_(open_ids), is_theirs, *voting)
    has_proxy = exists().where(Proxy.vote_id.in_(open_ids), Proxy.holder_id == user_id, Proxy.revoked_at.is_(None))
    return bool(db.session.scalar(select(is_on_roll | has_proxy)))


def _carries_proxy(actor: Actor, vote: Vote) -> bool:
    held = exists().where(Proxy.vote_id == vote.id, Proxy.holder_id == actor.user_id)
    return bool(db.session.scalar(select(held.where(Proxy.accepted_at.is_not(None), Proxy.revoked_at.is_(None)))))
