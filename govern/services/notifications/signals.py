"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from sqlalchemy import ScalarSelect

from govern.hooks import KeyedSlot, Slot

if TYPE_CHECKING:
    from govern.services.notifications.actions.queue import Due
    from govern.services.notifications.actions.sending import Enclosure, Letterhead

html_writer: Slot[Callable[[Due, Letterhead], str]] = Slot()
"""Writes the HTML of every mail."""
reader_name: Slot[Callable[[], ScalarSelect[str]]] = Slot()
"""Selects, beside a ``Mail``, the name of the person it is for, where others have the same mailbox."""
enclosures: KeyedSlot[str, Callable[[int, str], Enclosure]] = KeyedSlot()
"""``make(key, to)`` writes the file of a mail whose enclosure is "kind:key", by that kind.

It is made when the mail goes out, so nothing is kept twice. A GovernError from it: the mail goes without the file.
"""
