"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import CompoundSelect

from govern.finance.ledger.models import Entry
from govern.finance.ledger.rules.entries import LegDraft
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor


@dataclass(frozen=True, slots=True)
class Uses:
    """How the package that keeps budgets tells the books what costs are for.

    ``offer`` returns what a cost can be for, as (key, name). ``follow`` is told of each reversal and of each entry
    that names a use, with its legs as they were drafted. For the page of an entry, ``links`` returns (name, path) of
    its uses and ``warnings`` returns (sentence, path) of what is wrong with its costs.
    """

    offer: Callable[[], Sequence[tuple[str, str]]]
    follow: Callable[[Actor, Entry, Sequence[LegDraft]], None]
    links: Callable[[int], Sequence[tuple[str, str]]]
    warnings: Callable[[int], Sequence[tuple[str, str]]]


before_closing: Signal[[date], Sequence[ClosingPoint]] = Signal()
"""Asks for further points of the checklist before everything up to a day is closed."""
before_entering: Signal[[str, int, date], None] = Signal()
"""Somebody enters minor units on an account for a day. A receiver that has this money already raises."""
entry_reversed: Signal[[Actor, int], None] = Signal()
"""Somebody has reversed an entry (by key) that was written by hand."""
income_years: Slot[Callable[[], CompoundSelect[*tuple[Any, ...]]]] = Slot()
"""Selects (entry_id, year) of what is income of a certain year, such as dues."""
cost_uses: Slot[Uses] = Slot()
"""Knows what costs were for. The books also work where nobody fills it."""
entry_proof: Slot[Callable[[int], str | None]] = Slot()
"""Finds the address of what an entry (by key) was posted for."""
bank_accounts: Slot[Callable[[date], Sequence[str]]] = Slot()
"""Lists the codes of the accounts that open bank accounts book on, first the one that invoices of a day name."""
