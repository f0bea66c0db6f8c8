"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import CompoundSelect

from govern.finance.ledger.rules import ClosingPoint
from govern.hooks import Signal, Slot

if TYPE_CHECKING:
    from govern.finance.ledger.queries.balances import Uses

before_closing: Signal[[date], Sequence[ClosingPoint]] = Signal()
"""Asks for further points of the checklist before everything up to a day is closed."""
income_years: Slot[Callable[[], CompoundSelect[*tuple[Any, ...]]]] = Slot()
"""Selects (entry_id, year) of what is income of a certain year, such as dues."""
cost_uses: Slot[Uses] = Slot()
"""Knows what costs were for; the books do without."""
entry_proof: Slot[Callable[[int], str | None]] = Slot()
"""Finds the address of what an entry (by key) was posted for."""
