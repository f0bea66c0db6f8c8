"""What packages above this one hear of it, and answer for it."""

from collections.abc import Collection

from govern.hooks import Signal

carried_votes: Signal[[int, Collection[int], int], frozenset[int]] = Signal()
"""Asks whose votes some people carry into a meeting (all by key), at most so many each."""
