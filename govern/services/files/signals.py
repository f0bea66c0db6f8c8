"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from govern.hooks import KeyedSlot

if TYPE_CHECKING:
    from govern.services.files.actions import Maker

makers: KeyedSlot[str, Maker] = KeyedSlot()
"""How the worker makes an export, by its kind."""
