"""Declare the result of a closed vote as a numbered, certified decision."""

from json import loads

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.audit.keys import signing_key
from govern.services.audit.rules.heads import public_bytes
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions import do_each
from govern.voting.bylaws.actions import settle_draft
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.bylaws.rules.roll import NO_QUORUM, last_moment
from govern.voting.votes import signals
from govern.voting.votes.actions.lifecycle import plan_next_call
from govern.voting.votes.models import Ballot, BallotReason, Certificate, Decision, Recount, Vote
from govern.voting.votes.queries.counting import Corrected, get_corrected, list_uncompared, verdict_of
from govern.voting.votes.queries.decisions import certificate_document, find_decision_of, hash_of
from govern.voting.votes.queries.lists import list_undeclared
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_vote, subjects_of
from govern.voting.votes.rules.decisions import correction
from govern.voting.votes.rules.lifecycle import VoteState, check_declaring, decision_number, state_of

# --- The declaring officer's certificate: what was computed, in words and hashes, signed with the key of the log.


def certify(actor: Actor, decision: Decision) -> None:
    """Write and sign the certificate of a decision that is being declared."""
    document = canonical_text(certificate_document(decision, declared_as=actor.label))
    key = signing_key()
    certificate = Certificate(
        decision_id=decision.id,
        certified_by=actor.signature,
        certified_at=decision.declared_at,
        document=document,
        document_hash=sha256_hex(document.encode()),
        public_key=public_bytes(key).hex(),
        signature=key.sign(document.encode()).hex(),
    )
    db.session.add(certificate)
    db.session.flush()
    after = {"number": decision.number, "certificate_hash": certificate.document_hash}
    record(actor, "decision.certified", "decision", decision.id, after=after)


def record_tally(actor: Actor, vote: Vote) -> None:
    """Note in the log that the count of a closed vote was made, for an officer to certify; once only."""
    vote = lock_vote(vote.id)
    if vote.tallied_at is not None or state_of(vote, clock.now()) is not VoteState.CLOSED:
        return
    vote.tallied_at = clock.now()
    db.session.flush()
    record(actor, "vote.tallied", "vote", vote.id, after={"result_hash": hash_of(verdict_of(vote))})


# --- Declaring results: the decision, its number, and what other areas do then.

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
    if state is VoteState.DECLARED and (existing := find_decision_of(vote.id)):
        return existing
    check_declaring(state)
    if vote.room and vote.tallied_at is None:
        raise RuleBrokenError(_("This vote takes place in a meeting. Close it from its agenda item."))
    if seen and seen != hash_of(verdict_of(vote)):
        raise RuleBrokenError(_("The result has changed since you saw it. Read it again, then certify it."))
    decision = _number(actor, vote)
    vote.declared_at = decision.declared_at
    vote.tallied_at = vote.tallied_at or decision.declared_at
    db.session.flush()
    after = {"number": decision.number, "outcome": decision.outcome, "result_hash": decision.result_hash}
    record(actor, "decision.declared", "decision", decision.id, after=after | {"vote": vote.id})
    _forget_replaced_reasons(vote)
    certify(actor, decision)
    if decision.outcome != NO_QUORUM or plan_next_call(vote) is None:
        _settle_bylaw(decision, vote)
    profile, subjects = get_profile(vote.profile_id), subjects_of(vote.motion_id)
    signals.declared.send(decision, vote, profile, subjects)
    return decision


def _settle_bylaw(decision: Decision, vote: Vote) -> None:
    """The version of a by-law that the motion carries is in force, or dropped.

    A vote that closes at 24:00 changes the by-law from the next day on.
    """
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


# --- Counting decisions of an earlier count again, and confirming one that today's count would decide otherwise.


def compare_counts(_arguments: object = None) -> int:
    """Daily job: count each decision of an earlier count again, once; returns how many."""
    waiting = list_uncompared()
    for decision, vote in waiting:
        again = verdict_of(vote).to_dict()
        otherwise = canonical_text(again) if correction(loads(decision.result), again) else ""
        db.session.add(Recount(decision_id=decision.id, result=otherwise, counted_at=clock.now()))
    db.session.flush()
    return len(waiting)


def confirm_result(actor: Actor, corrected: Corrected, *, reason: str) -> None:
    """The declared result stands although today's count decides otherwise; ``reason`` says who decided that."""
    lock_vote(corrected.decision.vote_id)
    if not get_corrected(corrected.decision.id).waits:
        raise RuleBrokenError(_("This result has already been confirmed, annulled or replaced."))
    if not reason.strip():
        raise InputError(_("Enter who confirmed the result, when and why."))
    corrected.recount.confirmed_at, corrected.recount.confirmed_by = clock.now(), actor.signature
    corrected.recount.reason = reason.strip()
    db.session.flush()
    after = {"number": corrected.decision.number, "reason": corrected.recount.reason}
    record(actor, "decision.result_confirmed", "decision", corrected.decision.id, after=after)
