"""Declare the result of a closed vote as a numbered, certified decision."""

from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.audit.keys import signing_key
from govern.services.audit.queries.gaps import find_unconfirmed_restore
from govern.services.audit.rules.heads import public_bytes
from govern.services.cluster.actions import continue_numbering, draw_number
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions.periodic import do_each
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.bylaws.rules.days import last_moment
from govern.voting.votes import signals
from govern.voting.votes.actions.calls import plan_next_call
from govern.voting.votes.actions.matters import give_effect
from govern.voting.votes.models import Ballot, BallotReason, Certificate, Decision, Vote
from govern.voting.votes.queries.advice import is_advice
from govern.voting.votes.queries.certificates import certificate_document, hash_verdict
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.decisions import find_decision_of, find_highest_in_use, list_amendment_results
from govern.voting.votes.queries.lists import list_undeclared
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_vote
from govern.voting.votes.rules.decisions import SERIES
from govern.voting.votes.rules.lifecycle import VoteState, check_declaring, decision_number, state_of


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
    """Log the count of a closed vote that an officer must still certify. A second call does nothing."""
    vote = lock_vote(vote.id)
    if vote.tallied_at is not None or state_of(vote, clock.now()) is not VoteState.CLOSED:
        return
    vote.tallied_at = clock.now()
    db.session.flush()
    record(actor, "vote.tallied", "vote", vote.id, after={"result_hash": hash_verdict(verdict_of(vote))})


ADOPTED = "adopted"


def declare(actor: Actor, vote: Vote, *, seen: str | None = None) -> Decision:
    """Turn the result of a closed vote into a numbered decision and certify it; RuleBrokenError before closing.

    ``seen``: the hash of the verdict that the officer read; refused if the verdict is another one by now.
    """
    vote = lock_vote(vote.id)
    state = state_of(vote, clock.now())
    if state is VoteState.DECLARED and (existing := find_decision_of(vote.id)):
        # The worker and an officer may both declare. The second gets the first one's decision, and no new number.
        return existing
    check_declaring(state)
    if vote.room and vote.tallied_at is None:
        # Its time has run out, but the quorum needs to know who was in the room, which only closing it there records.
        raise RuleBrokenError(_("This vote is being held in a meeting. Close it from its agenda item."))
    if seen is not None and seen != hash_verdict(verdict_of(vote)):
        raise RuleBrokenError(_("The result has changed since you last saw it. Check it again before you certify it."))

    decision = _create_decision(actor, vote)
    vote.declared_at = decision.declared_at
    vote.tallied_at = vote.tallied_at or decision.declared_at
    db.session.flush()
    after = {
        "number": decision.number,
        "outcome": decision.outcome,
        "result_hash": decision.result_hash,
        "vote": vote.id,
    }
    if steps := list_amendment_results(vote):
        # So that no bundle of this decision can leave their counts out.
        after["amendments"] = [step.number for step in steps]
    record(actor, "decision.declared", "decision", decision.id, after=after)
    _forget_replaced_reasons(vote)
    if vote.amends_id is not None:
        signals.amendment_decided.send(decision, vote)
        return decision
    certify(actor, decision)

    if decision.outcome == NO_QUORUM:
        # A drafted by-law or an application moves on to the further call, so this one does not settle it.
        plan_next_call(vote)
    # The closing is the first instant that is too late, so a vote until 24:00 changes a by-law the next day.
    carry_out(decision, vote, clock.local_day(vote.closes_at or decision.decided_at, get_cluster().zone))
    return decision


def carry_out(decision: Decision, vote: Vote, day: date, *, is_earlier: bool = False) -> None:
    """Give a new decision, counted or minuted, its effect unless it is advice; then make it known.

    ``day``: the first on which a by-law that it adopts can be in force. ``is_earlier``: see ``give_effect``.
    """
    profile = get_profile(vote.profile_id)
    subjects = subjects_of(vote.motion_id)
    if decision.advisory:
        signals.advised.send(decision, vote, subjects)
    else:
        give_effect(decision, vote, day, is_earlier=is_earlier)
    signals.declared.send(decision, vote, profile, subjects)


def _forget_replaced_reasons(vote: Vote) -> None:
    """Delete the reasons given with ballots that were replaced later, which are never published."""
    counted = db.select(Ballot.receipt).where(Ballot.vote_id == vote.id)
    stale = db.delete(BallotReason).where(BallotReason.vote_id == vote.id, BallotReason.receipt.not_in(counted))
    db.session.execute(stale)


def _create_decision(actor: Actor, vote: Vote) -> Decision:
    """Count the vote and store the result under the next gapless number of its year."""
    if vote.closes_at is None:
        raise AssertionError("a closed vote has a closing time")
    verdict = verdict_of(vote)
    result = canonical_text(verdict.to_dict())
    zone = get_cluster().zone
    # The closing dates a decision, not the declaring: a vote until 31 December, 24:00 belongs to the old year.
    decided_at = last_moment(vote.closes_at, zone)
    if vote.amends_id is None:
        year = clock.local_day(decided_at, zone).year
        sequence = draw_number(SERIES, year)
        number = decision_number(year, sequence)
    else:
        # A step of its motion takes no place in the series.
        year = 0
        sequence = vote.id
        number = f"amendment-vote-{vote.id}"
    motion = get_motion(vote.motion_id)
    decision = Decision(
        number=number,
        year=year,
        sequence=sequence,
        vote_id=vote.id,
        title=motion.title,
        corrected_title=motion.corrected_title,
        title_corrected_on=motion.title_corrected_on,
        outcome=verdict.outcome,
        advisory=is_advice(vote),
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
    """Declare every vote that has closed, in the order of closing, and return how many. The worker calls it.

    Where the rule leaves declaring to an officer, the count alone is noted. For the worker: each in a transaction of
    its own, so that one that cannot be declared does not stop the others.
    """
    waiting = [key for key in list_undeclared() if not _awaits_officer(get_vote(key))]
    if waiting and find_unconfirmed_restore():  # the next number is not known yet
        return 0
    return do_each("vote to declare", waiting, _declare_or_tally)


def _awaits_officer(vote: Vote) -> bool:
    return vote.tallied_at is not None and terms_of(vote).declaring == "officer"


def _declare_or_tally(vote_id: int) -> None:
    """Declare a closed vote for the worker or, where its rule leaves that to an officer, only log its count."""
    vote = get_vote(vote_id)
    if terms_of(vote).declaring == "officer":
        record_tally(SYSTEM, vote)
    else:
        declare(SYSTEM, vote)


def continue_decisions(actor: Actor, year: int, last: int) -> None:
    """Let the next decision of ``year`` follow the number ``last``. Refuse one below a number that is in use."""
    continue_numbering(actor, SERIES, year, last, find_highest=lambda: find_highest_in_use(year))
