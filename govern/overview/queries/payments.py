"""What Home and the weekly summary ask a member to pay: the same as its invoices, emails and payment codes."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from govern.finance.dues.queries.asking import ask_account
from govern.kernel.actor import Actor
from govern.overview.queries.pending import PendingItem


def with_amounts_asked(items: Sequence[PendingItem], roles: Sequence[Actor], today: date) -> list[PendingItem]:
    """Return the items, each request to pay with its early discount, or as "collected" where a mandate covers it."""
    return [_as_asked(item, roles[item.role], today) for item in items]


def _as_asked(item: PendingItem, role: Actor, today: date) -> PendingItem:
    if item.kind != "invoice" or role.pays_for is None:
        return item
    if item.due_on is not None and item.due_on < today:
        # What is late is asked for in full, whatever the mandate.
        return item
    payment = ask_account(role.pays_for, today).payment
    if payment is None:
        return item
    if payment.debit is not None:
        return replace(item, kind="collected")
    if payment.offer is not None:
        return replace(item, title=str(payment.minor), due_on=payment.offer.until_on)
    return item
