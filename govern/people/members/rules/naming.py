"""Whom a text means that names a member. Pure."""

from collections import Counter
from collections.abc import Collection
from typing import Protocol

from govern.tables.headings import key_of


class Named(Protocol):
    """What a member is called by."""

    @property
    def id(self) -> int:
        """Its key."""

    @property
    def code(self) -> str:
        """Its code."""

    @property
    def name(self) -> str:
        """Its name."""


def by_text(members: Collection[Named]) -> dict[str, int]:
    """Key of each member by ``key_of`` its code and of its name, where it bears that alone."""
    names = Counter(key_of(member.name) for member in members)
    alone = {key_of(member.name): member.id for member in members if names[key_of(member.name)] == 1}
    return alone | {key_of(member.code): member.id for member in members}
