"""Count old decisions again, and confirm one that today's count would decide otherwise."""

from json import loads

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.voting.votes.models import Recount
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.recounts import Corrected, get_corrected, list_uncompared
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.results import correction


def compare_counts(_arguments: object = None) -> int:
    """Count each decision of an older counting engine again, once, and return how many. It runs as a daily job."""
    waiting = list_uncompared()
    for decision, vote in waiting:
        recounted = verdict_of(vote).to_dict()
        # An empty result records that today's count decides the same, so the decision is not counted a third time.
        differing_result = ""
        if correction(loads(decision.result), recounted):
            differing_result = canonical_text(recounted)
        db.session.add(Recount(decision_id=decision.id, result=differing_result, counted_at=clock.now()))
    db.session.flush()
    return len(waiting)


def confirm_result(actor: Actor, corrected: Corrected, *, reason: str) -> None:
    """Let a declared result stand although today's count decides otherwise; ``reason`` says who decided that."""
    decision = corrected.decision
    lock_vote(decision.vote_id)
    # Asked again behind the lock: somebody may have annulled or confirmed it since the page was loaded.
    if not get_corrected(decision.id).waits:
        raise RuleBrokenError(_("This result has already been confirmed, annulled or replaced."))
    if not reason.strip():
        raise InputError(_("Say who confirmed the result, when and why."))
    recount = corrected.recount
    recount.confirmed_at = clock.now()
    recount.confirmed_by = actor.signature
    recount.reason = reason.strip()
    db.session.flush()
    after = {"number": decision.number, "reason": recount.reason}
    record(actor, "decision.result_confirmed", "decision", decision.id, after=after)
