"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement

from govern.config import Settings
from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.services.cluster.models import Department
from govern.services.cluster.rules.settings import Extra

server_signs: Slot[Callable[[Settings], Sequence[Any]]] = Slot()
"""Looks at the server: each sign has a ``level`` (ok, warn, bad) and a ``text``."""
has_amounts: Slot[Callable[[], bool]] = Slot()
"""Tells whether a tariff or the books hold amounts, so that the currency is fixed."""
liaison_appointments: Slot[Callable[[date], Sequence[Any]]] = Slot()
"""Lists the appointments of liaisons on a day, each with its ``user``, by name."""
extra_data: KeyedSlot[Extra, ColumnElement[bool]] = KeyedSlot()
"""For each extra of this installation the condition that it has data."""
setting_in_use: KeyedSlot[str, Callable[[], bool]] = KeyedSlot()
"""For each setting that is folded away until it is used, tells whether it is."""
next_setup_page: Slot[Callable[[str], str | None]] = Slot()
"""Returns where to go on after saving this step of setting up, or None for somebody who is not setting up."""
renamed: Signal[[Actor], object] = Signal()
"""The cluster has a new name, and the log says so."""
zone_changed: Signal[[Actor, str], None] = Signal()
"""The cluster has another time zone than this one."""
founded: Signal[[Actor], object] = Signal()
"""The cluster has its profile, and the log says so."""
silence_changed: Signal[[Actor, Department], None] = Signal()
"""The silence of a department has another meaning from now on."""
public_pages_on: Slot[Callable[[], bool]] = Slot()
"""Tells whether the secretariat has switched the public pages on."""
