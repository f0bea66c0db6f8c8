"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.tasks.models import Task

if TYPE_CHECKING:
    from govern.tasks.queries import Sources

missed_goals_changed: Signal[[Actor], object] = Signal()
"""A goal was missed, or one that was missed is closed."""
given_by_mistake: Signal[[Actor, Task], None] = Signal()
"""A task is cancelled because nobody ever had to do it."""
readable_sources: Slot[Callable[[Actor], Sources]] = Slot()
"""Selects the objects that an actor may open."""
source_links: KeyedSlot[str, Callable[[int], str]] = KeyedSlot()
"""Where the page of a task's source is, by its kind, for what is not addressed by its key."""
