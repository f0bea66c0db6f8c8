"""Change which invoice a recorded payment pays. The books stay as they are."""

from sqlalchemy import delete, exists, select

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts, name_invoice, store_open_items
from govern.finance.dues.actions.notices import Change, has_vote, tell_member
from govern.finance.dues.models import AccountMovement, Deduction, NamedInvoice, Payment
from govern.finance.dues.queries.naming import list_named, list_open_parts
from govern.finance.dues.rules.account import MovementKind
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def change_named_invoice(actor: Actor, payment: Payment, invoice: Invoice | None) -> None:
    """Let a payment pay this invoice first, or with None the oldest, and tell the member if that changes anything."""
    lock_accounts()
    db.session.refresh(payment)
    if payment.reversed_on is not None:
        raise RuleBrokenError(_("This payment has already been reversed."))
    today = today_here()
    had_vote = has_vote(payment.member_id, today)
    before = list_open_parts([payment.member_id])
    set_named_invoice(actor, payment, invoice)
    if list_open_parts([payment.member_id]) == before:
        return
    values = {"amount": Money(payment.amount_minor, payment.currency), "day": payment.received_on}
    if invoice:
        text = _("Your payment of %(amount)s dated %(day)s now pays bill %(number)s.", number=invoice.number, **values)
    else:
        text = _("Your payment of %(amount)s dated %(day)s now pays your oldest bill first.", **values)
    tell_member(Change("", payment.member_id, today, _("We have corrected your account"), text), had_vote=had_vote)


def set_named_invoice(actor: Actor, payment: Payment, invoice: Invoice | None) -> None:
    """Store the invoice for a payment and for what was deducted from it."""
    old = list_named([payment.entry_id]).get(payment.entry_id)
    entry_ids = [payment.entry_id, *_list_deducted(payment, old)]
    db.session.execute(delete(NamedInvoice).where(NamedInvoice.entry_id.in_(entry_ids)))
    for entry_id in entry_ids:
        name_invoice(entry_id, invoice.id if invoice else None)
    store_open_items([payment.member_id])
    if invoice != old:
        before = {"invoice": old.number if old else ""}
        after = {"invoice": invoice.number if invoice else ""}
        record(actor, "payment.assigned", "payment", payment.id, before=before, after=after)


def _list_deducted(payment: Payment, invoice: Invoice | None) -> list[int]:
    """Return the entries of a payment's fee or tax.

    Tax that was recorded apart from it counts if it came later and is for the same invoice, or for none on its day.
    """
    linked = select(AccountMovement.entry_id).join(Deduction).where(Deduction.payment_id == payment.id)
    if entry_id := db.session.scalar(linked):
        return [entry_id]
    apart = select(AccountMovement.entry_id).where(
        AccountMovement.member_id == payment.member_id,
        AccountMovement.kind == MovementKind.WITHHELD,
        AccountMovement.entry_id > payment.entry_id,
        ~exists().where(Deduction.movement_id == AccountMovement.id),
    )
    if invoice is None:
        apart = apart.where(AccountMovement.on == payment.received_on)
    entry_ids = [key for key in db.session.scalars(apart) if key]
    named = list_named(entry_ids)
    return [key for key in entry_ids if named.get(key) == invoice]
