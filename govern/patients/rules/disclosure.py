"""Which sums may be shown. The rules are those of statistical offices (FCSM Statistical Policy Working Paper 22).

A sum needs a minimum count of contributors, and must pass the p % rule. What is shown of a round always divides its
total into parts that each pass. Every difference of shown figures is then a union of such parts, and such a union
passes too.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction

from govern.patients.rules.figures import Figures

FEWEST_MEMBERS = 5
CLOSEST_ESTIMATE = Fraction(20, 100)

Cell = Counter[int]
"""What each member or group contributes to one sum, by the id that stands for it."""


@dataclass(frozen=True, slots=True)
class Sums:
    """What may be shown of a round. None is hidden, for whatever reason."""

    patients: int | None
    markets: Mapping[str, int]
    other: int | None
    """Patients from no market that is shown, or whose member did not say where they live."""
    nights: int | None


def is_safe(contributions: Iterable[int]) -> bool:
    """Tell whether the sum of these gives nobody away."""
    largest_first = sorted((number for number in contributions if number > 0), reverse=True)
    if len(largest_first) < FEWEST_MEMBERS:
        return False
    # The second largest takes its own figure off the sum. Its estimate of the largest is then off by all the others.
    largest, _second, *others = largest_first
    return sum(others) > CLOSEST_ESTIMATE * largest


def find_owners(groups: Iterable[Collection[int]], heirs: Mapping[int, int]) -> dict[int, int]:
    """Map members that any chain of ownership and mergers connects to the lowest id among them."""
    group_of: dict[int, set[int]] = {}
    for tied in (*groups, *heirs.items()):
        joined = set(tied)
        for member_id in tied:
            joined |= group_of.get(member_id, set())
        group_of |= dict.fromkeys(joined, joined)
    return {member_id: min(group) for member_id, group in group_of.items()}


def count_as_one(member_ids: Iterable[int], owners: Mapping[int, int]) -> int:
    return len({owners.get(member_id, member_id) for member_id in member_ids})


def add_up(answers: Mapping[int, Figures], markets: Sequence[str], owners: Mapping[int, int]) -> Sums:
    """Return the sums that may be shown. Members that ``owners`` maps to the same id count as one."""
    total: Cell = Counter()
    nights: Cell = Counter()
    by_market: dict[str, Cell] = {market: Counter() for market in markets}
    for member_id, figures in answers.items():
        owner = owners.get(member_id, member_id)
        total[owner] += figures.patients or 0
        nights[owner] += figures.nights or 0
        for market, number in figures.markets.items():
            by_market[market][owner] += number

    shown_nights = nights.total() if is_safe(nights.values()) else None
    if not is_safe(total.values()):
        return Sums(patients=None, markets={}, other=None, nights=shown_nights)

    shown_markets = _break_down(total, by_market)
    other = None
    if shown_markets:
        other = total.total() - sum(shown_markets.values())
    return Sums(total.total(), shown_markets, other, shown_nights)


def _break_down(total: Cell, by_market: Mapping[str, Cell]) -> dict[str, int]:
    """Return the markets that may be shown, the largest first. All others become part of "other"."""
    shown = [market for market, cell in by_market.items() if is_safe(cell.values())]
    shown.sort(key=lambda market: by_market[market].total(), reverse=True)

    other = total.copy()
    for market in shown:
        other.subtract(by_market[market])
    # Anybody can work out "other" from the total, so hiding it would not help. It grows until it is safe.
    while shown and not is_safe(other.values()):
        smallest = shown.pop()
        other.update(by_market[smallest])
    return {market: by_market[market].total() for market in shown}
