"""Declaring results: the decision, its number, and what other areas do then."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.applications import hand_on_application
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions import do_each
from govern.voting.bylaws.actions import hand_on_draft, settle_draft
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.bylaws.rules.schedule import last_moment
from govern.voting.votes import signals
from govern.voting.votes.actions.calls import plan_next_call
from govern.voting.votes.actions.certifying import certify, check_seen, record_tally
from govern.voting.votes.models import Ballot, BallotReason, Decision, Vote
from govern.voting.votes.queries.decisions import find_decision_of
from govern.voting.votes.queries.lists import list_undeclared
from govern.voting.votes.queries.records import get_motion, get_vote, lock_vote, subjects_of
from govern.voting.votes.queries.verdicts import verdict_of
from govern.voting.votes.rules.course import VoteState, check_declaring, decision_number, state_of

SERIES = "decision"
ADOPTED = "adopted"


def declare(actor: Actor, vote: Vote, *, seen: str = "") -> Decision:
    """Write the result of a closed vote as a numbered decision, dated with the closing, and certify it; once only.

    ``seen``: the hash of the verdict the officer read, refused when it is another one by now.
    A second call returns the first decision. RuleBrokenError before closing. The number belongs to the year of the
    closing in the cluster's zone.
    """
    vote = lock_vote(vote.id)
    state = state_of(vote, clock.now())
    existing = find_decision_of(vote.id) if state is VoteState.DECLARED else None
    if existing is not None:
        return existing
    check_declaring(state)
    if vote.room and vote.tallied_at is None:
        raise RuleBrokenError(_("This vote takes place in a meeting. Close it from its agenda item."))
    check_seen(vote, seen)
    decision = _number(actor, vote)
    vote.declared_at = decision.declared_at
    vote.tallied_at = vote.tallied_at or decision.declared_at
    db.session.flush()
    after = {"number": decision.number, "outcome": decision.outcome, "result_hash": decision.result_hash}
    record(actor, "decision.declared", "decision", decision.id, after=after | {"vote": vote.id})
    _forget_replaced_reasons(vote)
    certify(actor, decision)
    _settle_bylaw(decision, vote, plan_next_call(decision, vote))
    profile, subjects = get_profile(vote.profile_id), subjects_of(vote.motion_id)
    signals.declared.send(decision, vote, profile, subjects)
    return decision


def _settle_bylaw(decision: Decision, vote: Vote, further: Vote | None) -> None:
    """The version of a by-law that the motion carries: in force, dropped, or waiting for the further call.

    An application waits for it too. A vote that closes at 24:00 changes the by-law from the next day on.
    """
    if further is not None:
        hand_on_draft(vote.motion_id, further.motion_id)
        hand_on_application(vote.id, further.id)
        return
    closed = clock.local_day(vote.closes_at or decision.decided_at, get_cluster().zone)
    settle_draft(vote.motion_id, decision.number, adopted_on=closed if decision.outcome == ADOPTED else None)


def _forget_replaced_reasons(vote: Vote) -> None:
    """Reasons of ballots that were replaced since are deleted."""
    counted = db.select(Ballot.receipt).where(Ballot.vote_id == vote.id)
    stale = db.delete(BallotReason).where(BallotReason.vote_id == vote.id, BallotReason.receipt.not_in(counted))
    db.session.execute(stale)


def _number(actor: Actor, vote: Vote) -> Decision:
    if vote.closes_at is None:
        raise AssertionError("a closed vote has a closing time")
    counted = verdict_of(vote)
    result = canonical_text(counted.to_dict())
    zone = get_cluster().zone
    decided_at = last_moment(vote.closes_at, zone)
    year = clock.local_day(decided_at, zone).year
    sequence = draw_number(SERIES, year)
    decision = Decision(
        number=decision_number(year, sequence),
        year=year,
        sequence=sequence,
        vote_id=vote.id,
        title=get_motion(vote.motion_id).title,
        outcome=counted.outcome,
        result=result,
        result_hash=sha256_hex(result.encode()),
        decided_at=decided_at,
        declared_at=clock.now(),
        declared_by=actor.name,
    )
    db.session.add(decision)
    db.session.flush()
    return decision


def declare_due() -> int:
    """Declare every vote that has closed, in the order of closing, as the clock; returns how many were dealt with.

    Where the rule leaves declaring to an officer, the count alone is noted. For the worker: each in a transaction of
    its own, so that one that cannot be declared does not stop the others.
    """
    waiting = [key for key in list_undeclared() if not _awaits_officer(get_vote(key))]
    return do_each("vote to declare", waiting, _declare_or_tally)


def _awaits_officer(vote: Vote) -> bool:
    return vote.tallied_at is not None and terms_of(vote).declaring == "officer"


def _declare_or_tally(vote_id: int) -> None:
    vote = get_vote(vote_id)
    if terms_of(vote).declaring == "officer":
        record_tally(SYSTEM, vote)
    else:
        declare(SYSTEM, vote)
