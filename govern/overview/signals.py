"""What the overview asks of the packages above it."""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from typing import Any

from govern.holdings import Holding
from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.overview.rules.costs import SpentOnLine
from govern.overview.rules.grants import GrantFigures, GrantSummary
from govern.overview.rules.hits import HitGroup, Search
from govern.voting.votes.models import Decision

budget_lines: Slot[Callable[[int, date], Sequence[Any]]] = Slot()
"""Returns the budget of a year as it was on a day: its lines, each with code, title, minor and number."""
budget_costs: Slot[Callable[[date], tuple[Mapping[str, int], Mapping[str, int]]]] = Slot()
"""Returns, by line of the budget of a day's year, the costs booked in that year up to the day, and those before it."""
budget_spending: Slot[Callable[[Collection[int], date], Sequence[SpentOnLine]]] = Slot()
"""Returns what the books hold for each line of the budgets of these years, as adopted by a day."""
grant_figures: Slot[Callable[[date], Sequence[GrantFigures]]] = Slot()
"""Returns what each payer has paid, was repaid and has used up to a day; payers with nothing are left out."""
grant_summary: Slot[Callable[[int, date], GrantSummary | None]] = Slot()
"""Returns the money of one payer (by key) up to a day, or None while nothing is decided, paid or used."""
promotion_spending: Slot[Callable[[Collection[int], date], Mapping[int, int]]] = Slot()
"""Returns the minor units spent on promotion, for those of these years in which the books have any."""
consequences: Signal[[Decision], str] = Signal()
"""Asks what a decision means for every member: a sentence for the email with its result, or ""."""
confidential_holdings: Signal[[Actor, int], Sequence[Holding]] = Signal()
"""Asks what else a leaving member (by key) holds that this reader may know of. It is shown, and never logged."""
searches: KeyedSlot[str, Callable[[Actor, Search], HitGroup]] = KeyedSlot()
"""What each higher package finds for a search, by the kind of its hits."""
