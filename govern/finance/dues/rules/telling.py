"""Which sums over many members may be told to those who compete with them: none that gives a single one away. Pure."""

from collections.abc import Mapping
from enum import IntFlag

FEWEST = 3
"""A sum over fewer members would tell what one of them owes: each of two knows its own part."""


class Part(IntFlag):
    """What became of the dues that were invoiced."""

    RECEIVED = 1
    DISCOUNTED = 2
    COMING = 4
    OVERDUE = 8


SUMS = {
    "open": Part.COMING | Part.OVERDUE,
    "received": Part.RECEIVED,
    "overdue": Part.OVERDUE,
}
"""The sums that are told beside what was invoiced, the most important first: name -> the parts it adds up."""


def tellable(members: Mapping[int, int], fewest: int = FEWEST) -> frozenset[str]:
    """Which of ``SUMS`` can be told: no sum, and no difference of two, is of too few members.

    ``members``: how many members have something in exactly these parts (``Part`` as a number).
    """
    told: tuple[str, ...] = ()
    for name in SUMS:
        if all(count == 0 or count >= fewest for count in _derivable((*told, name), members)):
            told = (*told, name)
    return frozenset(told)


def _derivable(told: tuple[str, ...], members: Mapping[int, int]) -> list[int]:
    """How many members make up each sum that follows: parts that stand in the same sums cannot be told apart."""
    groups: dict[tuple[bool, ...], int] = {}
    for part in Part:
        key = tuple(part in SUMS[name] for name in told)
        groups[key] = groups.get(key, 0) | part
    return [sum(count for parts, count in members.items() if parts & group) for group in groups.values()]
