"""What a search asks for, and the shape in which every package hands in what it finds. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Hit:
    """A hit as the template shows it."""

    title: str
    href: str
    sub: str
    icon: str


@dataclass(frozen=True, slots=True)
class HitGroup:
    """The hits of one kind. ``more`` is the address that shows all of them, or "" if these are all."""

    kind: str
    name: str
    hits: Sequence[Hit]
    total: int
    more: str


SHORTEST_SEARCH = 2
HITS_PER_KIND = 10
"""How many hits of each kind a search over everything shows."""

HITS_OF_ONE_KIND = 200
"""How many a search for one kind shows."""


@dataclass(frozen=True, slots=True)
class Search:
    """What somebody looks for: ``words``, in one ``year`` or all, of one ``kind`` or all."""

    words: str
    year: int | None = None
    kind: str = ""

    @property
    def most_hits(self) -> int:
        """How many hits of a kind are shown."""
        return HITS_OF_ONE_KIND if self.kind else HITS_PER_KIND
