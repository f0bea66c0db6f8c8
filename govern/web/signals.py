"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable

from govern.hooks import KeyedSlot, Slot
from govern.web.navigation import NavEntry

nav_entries: KeyedSlot[str, NavEntry] = KeyedSlot()
"""What features add to the navigation, by their names."""
nav_parents: KeyedSlot[str, str] = KeyedSlot()
"""For a feature's blueprint without an entry of its own, the blueprint whose entry is current on its pages."""
coming_roles: Slot[Callable[[int], str]] = Slot()
"""Says when the roles begin that a person (by key) has accepted for a later day; "" if there are none."""
waiting_invitation: Slot[Callable[[int, str], str]] = Slot()
"""Returns where this person accepts an invitation and then goes on to this path; "" if they have none."""
