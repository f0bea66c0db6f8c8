"""What the bank asks of an area that collects money itself."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Select, false, select

from govern.finance.banking import signals
from govern.finance.banking.models import AccountMemory
from govern.finance.banking.rules.matching import Proposal, Received
from govern.finance.dues.models import Payment


def _no_accounts() -> Select[str, int]:
    return select(AccountMemory.account, AccountMemory.member_id).where(false())


@dataclass(frozen=True, slots=True)
class Collector:
    """The answers; as they are here, nothing is ever collected.

    ``accounts()``: select of (account, member id) known to be a member's.
    ``propose(lines, others)``: which lines, each with its booking day, are collected money; ``others``: what they are
    otherwise. ``named(text)``: select of the payment whose collection a text names, or None.
    ``credit(actor, debits, on=, into=)``: the bank has credited these debits of a proposal; returns their payments.
    ``uncredit(actor, payment, on=, reason=)``: the money was something else after all.
    ``give_back(actor, payment, on=, reason=, charges_minor=)``: the bank took it back. Both return False, and do
    nothing, for a payment that was not collected.
    ``returned()``: select of the payments whose debit came back, each with the charges that were booked for it.
    """

    accounts: Callable[[], Select[str, int]] = _no_accounts
    propose: Callable[[Sequence[tuple[Received, date]], Mapping[int, Proposal]], dict[int, Proposal]] = (
        lambda _lines, _others: {}
    )
    named: Callable[[str], Select[Any] | None] = lambda _text: None
    credit: Callable[..., list[Payment]] = lambda *_debits, **_how: []
    uncredit: Callable[..., bool] = lambda *_payment, **_how: False
    give_back: Callable[..., bool] = lambda *_payment, **_how: False
    returned: Callable[[], Select[Any, int]] = lambda: select(Payment.id, Payment.amount_minor).where(false())


def collector() -> Collector:
    """Who answers."""
    return signals.debit_collector.find() or Collector()
