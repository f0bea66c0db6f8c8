"""Recording, renaming and ending mandates."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import exists, func, or_, select

from govern.extensions import db
from govern.finance.direct_debits.models import Debit, Mandate
from govern.finance.direct_debits.queries.mandates import find_mandate, free_reference
from govern.finance.direct_debits.rules.countries import checked_debtor_bic, checked_debtor_iban
from govern.finance.direct_debits.rules.mandates import MANDATE, Scheme, check_collected_before, check_mandate
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules.claims import CHARGE, DUES, JOINING
from govern.finance.ledger.models import Entry
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def add_mandate(  # noqa: PLR0913 - the fields of a mandate
    actor: Actor,
    member: Member,
    *,
    scheme: Scheme,
    iban: str,
    holder: str,
    signed_on: date,
    reference: str = "",
    bic: str = "",
    one_off: bool = False,
    collected_before_on: date | None = None,
) -> Mandate:
    """Record a signed mandate; without ``reference`` it gets the member's code and a number.

    InputError for a wrong account number; RuleBrokenError while the member has another mandate in force.
    """
    today = today_here()
    if find_mandate(member.id, today) is not None:
        raise RuleBrokenError(
            _("%(name)s already has a mandate. End it before you record another one.", name=member.name)
        )
    chosen = reference.strip() or free_reference(member)
    check_mandate(chosen, signed_on, today)
    if collected_before_on is not None:
        check_collected_before(collected_before_on, signed_on, today, one_off=one_off)
    if db.session.scalar(select(Mandate.id).where(func.lower(Mandate.reference) == chosen.lower())) is not None:
        raise InputError(_("Mandate %(chosen)s already exists.", chosen=chosen))
    account = checked_debtor_iban(iban)
    mandate = Mandate(
        member_id=member.id,
        reference=chosen,
        scheme=scheme,
        one_off=one_off,
        holder=holder.strip() or member.name,
        iban=account,
        bic=checked_debtor_bic(bic, account),
        signed_on=signed_on,
        recorded_at=clock.now(),
        collected_before_on=collected_before_on,
    )
    db.session.add(mandate)
    db.session.flush()
    # The log is never erased, so it gets only the end of the account number.
    after = {"member": member.code, "reference": chosen, "scheme": scheme.value, "signed_on": signed_on}
    if collected_before_on is not None:
        after["collected_before_on"] = collected_before_on
    record(actor, "mandate.recorded", "mandate", mandate.id, after=after | {"account": mandate.iban[-4:]})
    return mandate


def note_last_collection(actor: Actor, mandate: Mandate, collected_on: date | None) -> None:
    """Record or correct when a mandate was last collected with before Govern; None for never."""
    if mandate.ended_on is not None:
        raise RuleBrokenError(_("This mandate has already been ended."))
    if collected_on == mandate.collected_before_on:
        return
    if collected_on is not None:
        check_collected_before(collected_on, mandate.signed_on, today_here(), one_off=mandate.one_off)
    before = {"collected_before_on": mandate.collected_before_on}
    mandate.collected_before_on = collected_on
    mandate.collected_before_noted_at = clock.now()
    db.session.flush()
    record(actor, "mandate.changed", "mandate", mandate.id, before=before, after={"collected_before_on": collected_on})


def add_bic(actor: Actor, mandate: Mandate, bic: str) -> None:
    """Give a mandate the BIC that banks require for its account, so that the member need not sign again."""
    if mandate.ended_on is not None:
        raise RuleBrokenError(_("This mandate has already been ended."))
    before = {"bic": mandate.bic}
    mandate.bic = checked_debtor_bic(bic, mandate.iban)
    db.session.flush()
    record(actor, "mandate.changed", "mandate", mandate.id, before=before, after={"bic": mandate.bic})


def renew_reference(actor: Actor, mandate: Mandate) -> None:
    """Give a mandate a reference that banks take; no bank knows the old one, and the notice before a debit names it."""
    if mandate.ended_on is not None or MANDATE.fullmatch(mandate.reference):
        raise RuleBrokenError(_("Banks accept this mandate reference. It does not need to change."))
    before = mandate.reference
    mandate.reference = free_reference(mandate.member)
    db.session.flush()
    after = {"reference": mandate.reference}
    record(actor, "mandate.renamed", "mandate", mandate.id, before={"reference": before}, after=after)


def end_mandate(actor: Actor, mandate: Mandate, *, on: date, reason: str) -> None:
    """End a mandate, so that nothing is collected with it from ``on``."""
    if mandate.ended_on is not None:
        raise RuleBrokenError(_("This mandate has already been ended."))
    if on < mandate.signed_on:
        raise RuleBrokenError(_("A mandate cannot end before it was signed."))
    mandate.ended_on = on
    mandate.end_reason = reason
    db.session.flush()
    record(actor, "mandate.ended", "mandate", mandate.id, after={"on": on, "reason": reason})


def remove_unused_mandates(actor: Actor, mandate_ids: Collection[int]) -> None:
    """Delete mandates that were imported by mistake; RuleBrokenError once a debit or an invoice rests on one."""
    mandates = db.session.scalars(select(Mandate).where(Mandate.id.in_(mandate_ids)).with_for_update()).all()
    has_debit = exists().where(Debit.mandate_id == Mandate.id)
    # An invoice tells the member that it need not pay, and names the mandate.
    has_invoice = exists().where(
        Invoice.member_id == Mandate.member_id,
        Invoice.kind.in_((DUES, JOINING, CHARGE)),
        Invoice.entry_id == Entry.id,
        Entry.recorded_at >= Mandate.recorded_at,
    )
    # If a revocation were deleted with its mandate, the same file would bring that mandate back.
    was_revoked = Mandate.end_reason != ""
    in_use = select(Mandate.reference).where(Mandate.id.in_(mandate_ids), or_(has_debit, has_invoice, was_revoked))
    if references := db.session.scalars(in_use.order_by(Mandate.id).limit(5)).all():
        raise RuleBrokenError(
            _(
                "You cannot undo this import, because the following records have since been used: %(what)s.",
                what=references,
            )
        )
    for mandate in mandates:
        record(actor, "mandate.removed", "mandate", mandate.id, before={"reference": mandate.reference})
        db.session.delete(mandate)
    db.session.flush()
