"""Whether enough of a body are in the room, as its rule counts them."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from json import dumps, loads
from typing import Literal, NamedTuple

from govern.counting.motion import count_motion_groups
from govern.counting.rule import Rule
from govern.voting.bylaws.rules.roll import RollLine, groups


class Needed(NamedTuple):
    """One quorum: ``here`` of ``entitled`` are in the room, ``least`` are needed.

    ``unit``: heads (members or seats) or weight (their votes); ``within``: a college, "" for all.
    """

    unit: Literal["heads", "weight"]
    within: str
    here: int
    entitled: int
    least: int

    @property
    def holds(self) -> bool:
        """Whether enough are there."""
        return self.here >= self.least


def quorum_of(rule: Rule | None, roll: Iterable[RollLine], here: Collection[int]) -> list[Needed]:
    """Each quorum of the rule with who is ``here`` (keys of members or seats); the first is always that of all heads.

    Whoever has no vote today is awaited by no quorum. A rule without a quorum over all heads needs nobody there.
    """
    entitled = [line for line in roll if line.entitled]
    present = [(line.seat_id or line.member_id) in here for line in entitled]
    # Whoever is there stands in as an abstention: it counts for every quorum and says nothing.
    counted = [
        group._replace(vote="abstain") if is_here else group
        for group, is_here in zip(groups(entitled), present, strict=True)
    ]
    found = [
        Needed(each.count, each.within or "", int(each.took_part), int(each.entitled), each.least)
        for each in (count_motion_groups(replace(rule, category_cap=None), counted).quorum if rule is not None else ())
    ]
    if not any((each.unit, each.within) == ("heads", "") for each in found):
        found.insert(0, Needed("heads", "", sum(present), len(entitled), 0))
    return sorted(found, key=lambda each: (each.unit, each.within) != ("heads", ""))


def store(found: Sequence[Needed]) -> str:
    """As a meeting keeps them."""
    return dumps([list(each) for each in found])


def stored(text: str) -> list[Needed]:
    """What a meeting keeps."""
    return [Needed(*each) for each in loads(text)]
