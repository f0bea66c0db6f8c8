"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor
from govern.voting.votes.models import Decision

if TYPE_CHECKING:
    from govern.reviews.queries.reviews import Correspondence

changed: Signal[[Correspondence], None] = Signal()
"""A department has answered, or its silence is recorded as consent."""
objections_changed: Signal[[Actor, Correspondence], None] = Signal()
"""A department has blocked a line, reworded its objection or lifted it."""
share_limits: Signal[[Correspondence], Sequence[tuple[str, str]]] = Signal()
"""Asks for the rules that a department's shares have to keep, as (tone, sentence)."""
replacements: Signal[[Correspondence], Mapping[str, str]] = Signal()
"""Asks which of its subjects were decided again later: by their code, the number of that decision."""


@dataclass(frozen=True, slots=True)
class DecidedShare:
    """What a decision gave a department to pay of a line, and the share that this ``replaced``; in minor units.

    One decision on a line ``stands``. The last one ``is_held`` while it is under review or objected to, and ``held``
    is what it would add.
    """

    decision: Decision
    code: str
    title: str
    minor: int
    replaced: int
    stands: int = 0
    held: int = 0
    spent: int = 0
    is_held: bool = False


@dataclass(frozen=True, slots=True)
class BudgetYear:
    """A department's shares of one year's budget, in the order in which they were decided."""

    year: int
    department_id: int
    shares: Sequence[DecidedShare]
    shows_spending: bool = False


budget_years: Slot[Callable[[Actor, int, int], Sequence[BudgetYear]]] = Slot()
"""Asks, for a reader, a department's id and a year, for the budgets of that year or decided on in it."""
years_with_shares: Slot[Callable[[date], Sequence[tuple[int, int]]]] = Slot()
"""Asks for each (year, id of a payer) that has such a budget on a day. One recorded from paper may have no review."""
