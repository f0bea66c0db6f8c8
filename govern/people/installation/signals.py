"""What packages above this one hear of it, and answer for it."""

from collections.abc import Iterable

from govern.hooks import Signal
from govern.people.installation.rules.signs import Sign

watched_signs: Signal[[], Iterable[Sign]] = Signal()
"""Asks for further signs that a monitor must see."""

unwatched_signs: Signal[[], Sign] = Signal()
"""Asks for a further sign for the pages and ``govern doctor``: a chore, for which no monitor wakes anybody."""
