"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Mapping

from sqlalchemy import Select

from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor
from govern.kernel.findings import Finding

readable_objects: Slot[Callable[[Actor], Mapping[str, Select[int]]]] = Slot()
"""Selects the keys of the objects that an actor may open, by kind. Of other kinds only hashes are shown."""
checks: Signal[[], Finding] = Signal()
"""What ``govern check`` verifies."""
