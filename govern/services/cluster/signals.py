"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Sequence
from typing import Any

from govern.config import Settings
from govern.hooks import Slot

server_signs: Slot[Callable[[Settings], Sequence[Any]]] = Slot()
"""Looks at the server: each sign has a ``level`` (ok, warn, bad) and a ``text``."""
