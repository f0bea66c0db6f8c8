"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import date
from typing import Any

from sqlalchemy import Select

from govern.finance.dues.rules.account import Span
from govern.finance.invoices.rules.einvoice import DirectDebit
from govern.hooks import Signal, Slot

dues_links: Signal[[], dict[str, str] | None] = Signal()
"""Asks for further pages about dues, each as label, href and icon."""
running_debits: Slot[Callable[[Collection[int]], Iterable[tuple[int, Span]]]] = Slot()
"""Says for these members what was under way by direct debit, and when."""
collecting_mandates: Slot[Callable[[Collection[int], date], Mapping[int, DirectDebit]]] = Slot()
"""Says by open invoice of these members with which mandate it is going to be collected, as things stand on a day."""
reminders_sent: Slot[Callable[[], Select[*tuple[Any, ...]]]] = Slot()
"""Selects for each instalment that a reminder names: member_id, instalment_id, and mailed_at and posted_on or NULL."""
vote_suspended: Signal[[int], None] = Signal()
"""Late dues have cost this member its vote, and whoever has an email address has been written to."""
held_back: Slot[Callable[[date], Collection[int]]] = Slot()
"""Lists the late members that cannot be reminded on a day, for example because they may have paid."""

vote_ahead: Slot[Callable[[], bool]] = Slot()
"""Says whether a vote is announced or open."""
