"""Mark invoices as paid: one payment for each, of the amount that the list showed."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date

from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.queries.asking import ask_invoices
from govern.finance.dues.queries.naming import list_named, list_open_parts
from govern.finance.dues.rules.differences import sum_to_settle
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.signals import same_money
from govern.kernel.actor import Actor
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.submissions import find_made, note_made


@dataclass(slots=True)
class Marked:
    """The new payments, and the numbers of the invoices that were left, by the reason.

    ``stale``: it no longer asks for what was shown. ``discounted``: on the day of the payment, less than what was shown
    would have settled it. ``doubted``: its money may be recorded or collected already.
    """

    payments: list[Payment] = field(default_factory=list)
    stale: list[str] = field(default_factory=list)
    discounted: list[str] = field(default_factory=list)
    doubted: list[str] = field(default_factory=list)


def mark_as_paid(  # noqa: PLR0913 - the fields of the form
    actor: Actor,
    invoice_ids: Collection[int],
    *,
    shown: Mapping[int, str],
    received_on: date,
    into: str,
    key: str = "",
) -> Marked | None:
    """Record a payment for each invoice that is still open; None if the form with this ``key`` has done so before.

    ``shown`` holds by invoice the fingerprint of the amount in the list. If it is empty, as when a script posts, all
    that is unpaid is recorded, less any discount that the day earns.
    """
    lock_accounts()
    if find_made(key) is not None:
        return None
    today = today_here()
    payers = {item.invoice: item.member for item in list_open_items(today) if item.invoice_id in invoice_ids}
    requests = ask_invoices(list(payers), today)
    marked = Marked()
    for invoice, member in payers.items():
        expected = requests[invoice.id].expected
        settling_minor = sum_to_settle(list_open_parts([member.id])[member.id], invoice.id, received_on)
        if expected is None or not settling_minor:  # the discount of the one before has paid it
            continue
        minor = expected.minor if shown else settling_minor
        if shown and shown.get(invoice.id) != expected.fingerprint:
            marked.stale.append(invoice.number)
        elif minor > settling_minor:
            # Only the bank statement tells whether the member took the discount off.
            marked.discounted.append(invoice.number)
        elif expected.is_collected or _may_be_recorded(invoice, member.id, minor, received_on, into):
            marked.doubted.append(invoice.number)
        else:
            payment = record_payment(
                actor,
                member,
                received_on=received_on,
                amount_minor=minor,
                reference=invoice.number,
                invoice_id=invoice.id,
                into=into,
            )
            marked.payments.append(payment)
    if marked.payments:
        note_made(key, marked.payments[0].id)
    return marked


def _may_be_recorded(invoice: Invoice, member_id: int, minor: int, received_on: date, into: str) -> bool:
    """Return whether the books seem to have this money already, other than for another invoice."""
    known = same_money.get()(into, minor, received_on, member_id)
    if known is None:
        return False
    return list_named([known.Entry.id]).get(known.Entry.id, invoice) == invoice
