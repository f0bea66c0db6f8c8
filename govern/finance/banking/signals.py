"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from govern.hooks import Slot

if TYPE_CHECKING:
    from govern.finance.banking.queries.lines import Collector

debit_collector: Slot[Collector] = Slot()
"""Answers for a feature that collects money itself."""
