"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import TYPE_CHECKING

from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor

if TYPE_CHECKING:
    from govern.people.members.actions.applications import AdmissionMotion
    from govern.people.members.actions.register import Alert
    from govern.people.members.handlers import DuesReader
    from govern.people.members.models import Restriction, StatusChange

admission_proposer: Slot[Callable[[Actor, AdmissionMotion], int]] = Slot()
"""Makes motion and vote out of a proposal, and returns the key of the vote."""
shortfall: Signal[[Actor, Alert], object] = Signal()
"""The composition has fallen below a minimum."""
standing_changed: Signal[[int], None] = Signal()
"""The status or a licence of a member (by key) has changed."""
sanctioned: Signal[[StatusChange | Restriction], None] = Signal()
"""A member is suspended or excluded, or its vote is restricted."""
merger_changed: Signal[[Actor, int, int, date], None] = Signal()
"""A merger of a member into its successor on a day was recorded, or taken back."""
dues_reader: Slot[DuesReader] = Slot()
"""Reads dues for the pages of members."""
