"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING

from govern.hooks import Signal
from govern.voting.votes.models import Vote

if TYPE_CHECKING:
    from govern.voting.room_votes.queries import Carrier

carriers: Signal[[Vote, Collection[int]], Mapping[int, Carrier]] = Signal()
"""Asks for the members whose votes some people may cast in a vote (both by key), as its rule allows."""
