"""Where rolls come from that ballots alone do not tell: of secret votes, and of those in a meeting."""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from govern.counting.electors import Elector, Group
from govern.voting.votes.models import Vote


class Opened(NamedTuple):
    """``groups``: the roll of a motion added up with its answers; ``electors``: those of its count file, named nowhere.

    RuleBrokenError while the ballots are sealed.
    """

    groups: Callable[[Vote], list[Group]]
    electors: Callable[[Vote], Sequence[Elector]]


class Held(NamedTuple):
    """``groups``: the roll added up, with those who were in the room; the numbers are the blocks of the groups.

    ``electors``: those of the count file, from the named ones by their keys.
    """

    groups: Callable[[Vote, Sequence[Group], Sequence[int]], list[Group]]
    electors: Callable[[Vote, Mapping[int, Elector]], Sequence[Elector]]
