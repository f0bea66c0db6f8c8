"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from govern.hooks import Signal
from govern.kernel.actor import Actor

if TYPE_CHECKING:
    from govern.finance.dunning.actions import Exclusion

exclusions_proposed: Signal[[Actor, Sequence[Exclusion]], None] = Signal()
"""A round has found members whose exclusion somebody has to decide."""
