"""What packages above this one hear of it, and answer for it."""

from govern.hooks import KeyedSlot
from govern.web.shell import NavEntry

nav_entries: KeyedSlot[str, NavEntry] = KeyedSlot()
"""What features add to the navigation, by their names."""
