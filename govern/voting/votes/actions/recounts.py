"""Counting decisions of an earlier count again, and confirming one that today's count would decide otherwise."""

from json import loads

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.voting.votes.models import Recount
from govern.voting.votes.queries.records import lock_vote
from govern.voting.votes.queries.recounts import Corrected, get_corrected, list_uncompared
from govern.voting.votes.queries.verdicts import verdict_of
from govern.voting.votes.rules.results import correction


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
