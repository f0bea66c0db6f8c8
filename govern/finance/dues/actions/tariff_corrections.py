"""Correct a tariff by which dues were billed: one person asks, and a second agrees."""

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.tariffs import check_adoptable, check_not_voted, put_in_force
from govern.finance.dues.models import TariffCorrection, TariffDraft
from govern.finance.dues.queries.tariff_corrections import find_waiting_correction
from govern.finance.dues.second_person import describe_correction
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.second_person import NOTHING_WAITS, check_second_person
from govern.services.audit.actions import record


def ask_correction(actor: Actor, draft: TariffDraft, *, adopted_by: str, reason: str) -> TariffCorrection:
    """Ask a second person to put the draft in force, or return the request that waits already."""
    lock_accounts()
    db.session.refresh(draft)
    if waiting := find_waiting_correction(draft.id):
        return waiting
    if draft.proposed_at is not None:
        raise RuleBrokenError(_("This draft has been put to a vote. It can only be adopted by a vote."))
    check_not_voted(draft.from_year)
    check_adoptable(draft)
    correction = TariffCorrection(
        draft=draft, adopted_by=adopted_by, reason=reason, asked_by_id=actor.user_id, asked_by=actor.name
    )
    db.session.add(correction)
    db.session.flush()
    record(actor, "tariff.correction_asked", "tariff_draft", draft.id, after={"reason": reason})
    ask_second_person(describe_correction(correction))
    return correction


def agree_to_correction(actor: Actor, correction: TariffCorrection) -> None:
    check_second_person(actor.user_id or 0, correction.asked_by_id)
    _close(correction)
    correction.agreed_by = actor.name
    put_in_force(actor, correction.draft, adopted_by=correction.adopted_by, is_agreed=True)
    tell_asker_of_agreement(actor, describe_correction(correction))


def refuse_correction(actor: Actor, correction: TariffCorrection) -> None:
    """End the request, and leave its draft open. Whoever asked withdraws it the same way."""
    _close(correction)
    record(actor, "tariff.correction_refused", "tariff_draft", correction.draft_id)
    tell_asker_of_refusal(actor, describe_correction(correction))


def _close(correction: TariffCorrection) -> None:
    lock_accounts()
    db.session.refresh(correction)  # it may have been answered before the lock was ours
    if correction.closed_at is not None:
        raise RuleBrokenError(NOTHING_WAITS)
    correction.closed_at = clock.now()
