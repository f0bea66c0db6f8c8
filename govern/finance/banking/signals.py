"""What the bank asks of a feature that collects money itself, such as direct debit."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Select, false, select

from govern.finance.banking.models import AccountMemory
from govern.finance.banking.rules.matching import ProposedBooking, Received
from govern.finance.dues.models import Payment
from govern.finance.invoices.models import Invoice
from govern.hooks import Signal, Slot


def _no_accounts() -> Select[str, int]:
    return select(AccountMemory.account, AccountMemory.member_id).where(false())


@dataclass(frozen=True, slots=True)
class Collector:
    """The functions through which the bank reaches such a feature. With the defaults nothing is ever collected."""

    accounts: Callable[[], Select[str, int]] = _no_accounts
    """Select (account, member id) of the accounts that are known to be a member's."""

    propose: Callable[[Sequence[tuple[Received, date]], Mapping[int, ProposedBooking]], dict[int, ProposedBooking]] = (
        lambda _lines, _others: {}
    )
    """Return which lines are collected money, given each with its booking day, and the other proposals for them."""

    named: Callable[[str, str], Select[Any] | None] = lambda _text, _account: None
    """Select the payment whose collection a text names, or return None."""

    waiting: Callable[[str], tuple[int, str] | None] = lambda _text: None
    """Return the id and the name of the batch that a text names, while it waits for its money."""

    credit: Callable[..., list[Payment]] = lambda *_debits, **_how: []
    """``(actor, debits, on=, into=)``: book debits that the bank has credited, and return their payments."""

    uncredit: Callable[..., None] = lambda *_payment, **_how: None
    """``(actor, payment, on=, reason=)``: let the debit of a reversed payment wait for the bank again."""

    give_back: Callable[..., bool] = lambda *_payment, **_how: False
    """``(actor, payment, on=, reason=, charges_minor=)``: book a return. Return False if it has no debit."""

    undo_return: Callable[..., None] = lambda *_payment, **_how: None
    """``(actor, payment, reason=)``: undo what that did to the debit, if the payment has one."""

    payments: Callable[[], Select[*tuple[Any, ...]]] = lambda: select(Payment.id.label("payment_id")).where(false())
    """Select (payment_id, debit_id, charges_minor, end_reason) of the debits that were credited."""
    charge_entries: Callable[[], Select[Any, int]] = lambda: select(Payment.id, Payment.entry_id).where(false())
    """Select the payments that came back with charges, each with the entry of its charges."""


debit_collector: Slot[Collector] = Slot()
"""Filled by the feature that collects money, if one is installed."""
needless_fees: Signal[[Collection[int]], Sequence[Invoice]] = Signal()
"""Asks, after a correction, for the fees that these members were charged only because of the mistake."""
