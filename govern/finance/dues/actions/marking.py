"""Mark invoices as paid: one payment for each, of all that is unpaid."""

from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.queries.naming import list_named, list_open_parts
from govern.finance.dues.rules.differences import sum_to_settle
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.signals import same_money
from govern.kernel.actor import Actor
from govern.services.cluster.queries import today_here


class Marked(NamedTuple):
    """``doubted``: the numbers of invoices that were left, as their money may be recorded or collected already."""

    payments: list[Payment]
    doubted: list[str]


def mark_as_paid(actor: Actor, invoice_ids: Collection[int], *, received_on: date, into: str) -> Marked:
    """Record the payments, less any discount that the day earns. An invoice that is paid already is passed over."""
    lock_accounts()
    items = [item for item in list_open_items(today_here()) if item.invoice_id in invoice_ids]
    collected = {item.invoice_id for item in items if item.collect_on}
    payers = {item.invoice: item.member for item in items}
    marked = Marked(payments=[], doubted=[])
    for invoice, member in payers.items():
        minor = sum_to_settle(list_open_parts([member.id])[member.id], invoice.id, received_on)
        if not minor:  # the discount of the one before has paid it
            continue
        known = same_money.get()(into, minor, received_on, member.id)
        if invoice.id in collected or (known and not _is_for_another(known.Entry.id, invoice)):
            marked.doubted.append(invoice.number)
            continue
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
    return marked


def _is_for_another(entry_id: int, invoice: Invoice) -> bool:
    return list_named([entry_id]).get(entry_id, invoice) != invoice
