"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import CompoundSelect, Row, Select

from govern.finance.ledger.models import Closing, Entry
from govern.finance.ledger.rules.bills import Words
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.finance.ledger.rules.grants import SharedGrant
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor


class Transaction(NamedTuple):
    """A line of a bank statement that confirms an entry. ``is_source``: the entry was made from it."""

    number: int
    is_source: bool


class NamedUse(NamedTuple):
    use: Use
    name: str


@dataclass(frozen=True, slots=True)
class Uses:
    """How the package that keeps budgets tells the books what costs are for.

    ``offer`` returns what a cost can be for, as (key, name). ``follow`` is told of each reversal and of each entry
    that names a use, with its legs as they were drafted. For the page of an entry, ``links`` returns (name, path) of
    its uses and ``warnings`` returns (sentence, path) of what is wrong with its costs. ``of_legs`` returns
    the use of each leg of an entry, in their order.
    """

    offer: Callable[[Collection[int] | None], Sequence[tuple[str, str]]]
    follow: Callable[[Actor, Entry, Sequence[LegDraft]], None]
    links: Callable[[int], Sequence[tuple[str, str]]]
    warnings: Callable[[int], Sequence[tuple[str, str]]]
    of_legs: Callable[[int], Sequence[Use | None]]
    repeat: Callable[[Mapping[int, tuple[int, int | None]]], dict[int, NamedUse | None]]
    """See ``queries.costs.repeat_uses``."""
    bills: Callable[[], Select[*tuple[Any, ...]]]
    """See ``queries.costs.select_bills``."""
    account: Callable[[str], str]
    """See ``queries.costs.account_for``."""
    assign: Callable[[Actor, int, Use], object]
    """Says what a leg that is booked already is for."""


before_closing: Signal[[date], Sequence[ClosingPoint]] = Signal()
"""Asks for further points of the checklist before everything up to a day is closed."""
same_money: Slot[Callable[[str, int, date, int | None], Row[Entry, int] | None]] = Slot()
"""Finds (Entry, minor) that may be the money somebody types: on an account, so much, on a day, for a member."""
bank_words: Slot[Callable[[Collection[int]], dict[int, Words]]] = Slot()
"""Finds what the bank wrote about entries (by key) that its transactions have made or confirmed."""
entries_reversed: Signal[[Actor, int], None] = Signal()
"""The entries after this key reverse others, and perhaps replace them. The bank's lines have to follow."""
payment_typed: Signal[[Actor, Entry, Sequence[LegDraft]], None] = Signal()
"""Somebody has typed an entry that pays or owes money, with these legs. A receiver can still refuse it."""
entry_replaced: Signal[[Actor, int, int], None] = Signal()
"""The second entry (by key) takes the place of the first. What proves its costs has to follow."""
shared_grants: Slot[Callable[[Sequence[date]], Sequence[SharedGrant]]] = Slot()
"""Lists, for one of these days after the other, each payer whose money is for shares in budget lines."""
period_closed: Signal[[Closing, Sequence[ClosingPoint]], None] = Signal()
"""A period has just been closed, with this checklist."""
income_years: Slot[Callable[[], CompoundSelect[*tuple[Any, ...]]]] = Slot()
"""Selects (entry_id, year) of what belongs to a certain year, such as dues and their write-offs."""
cost_uses: Slot[Uses] = Slot()
"""Knows what costs were for. The books also work where nobody fills it."""
entry_proof: Slot[Callable[[int], str | None]] = Slot()
"""Finds the address of what an entry (by key) was posted for."""
bank_accounts: Slot[Callable[[date], Sequence[str]]] = Slot()
"""Lists the codes of the accounts that open bank accounts book on, first the one that invoices of a day name."""
entry_transactions: Slot[Callable[[int], Sequence[Transaction]]] = Slot()
"""Lists the bank's lines behind an entry (by key)."""
