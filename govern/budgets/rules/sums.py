"""Check the rows of a sheet against its own sums. Amounts are in millionths of the minor unit. Pure."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import accumulate, pairwise, takewhile

from govern.budgets.rules.columns import TOTAL, Label
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _

FINE = 1_000_000
MOST_BELOW = 2
"""Rows with an amount that may follow the only total, such as its value in another currency."""


def minor(fine: int) -> int:
    """Return whole minor units, half up."""
    return (fine + FINE // 2) // FINE


@dataclass(frozen=True, slots=True)
class Item:
    """A row of the sheet by its number. ``amounts``: by payer, and TOTAL; none where it is a heading."""

    row: int
    code: str
    title: str
    cost: str
    label: Label
    amounts: Mapping[str, int]

    @property
    def total(self) -> int:
        return self.amounts.get(TOTAL, 0)

    @property
    def is_sum(self) -> bool:
        return self.label in {Label.SUBTOTAL, Label.TOTAL, Label.COSTS} and bool(self.total)

    def heads(self, other: "Item") -> bool:
        """Return whether the code of the other one is a part of its own, as 1.2 is of 1."""
        return bool(self.code) and other.code.startswith(self.code.rstrip(".") + ".")

    def states(self, amounts: Mapping[str, int]) -> bool:
        """Return whether each of its amounts is the one in ``amounts``, to the minor unit."""
        return all(minor(fine) == minor(amounts.get(key, 0)) for key, fine in self.amounts.items())


@dataclass(slots=True)
class Checked:
    """The rows that are lines, the total that the sheet states for all of them, and where it does not add up.

    ``below``: the numbers of rows that follow that total and are no part of it.
    """

    lines: list[Item]
    stated: int | None = None
    faults: list[str] = field(default_factory=list)
    below: Sequence[int] = ()


def _added(items: Sequence[Item]) -> Counter[str]:
    found = Counter[str]()
    for item in items:
        found.update(item.amounts)
    return found


def check_sums(items: Sequence[Item], currency: str) -> Checked:
    """Tell lines from sums, and compare them.

    A sum that has neither such a name nor such a code is taken for one only where the sheet's total proves it.
    """
    parents = {item.row for item, below in pairwise(items) if item.total and item.heads(below)}
    plain = _check(items, parents, currency)
    if plain.stated is not None and not plain.faults:
        return plain
    guesses = [set(_unnamed_sums(order, parents, least)) for order in (items, items[::-1]) for least in (2, 1)]
    for rows in filter(None, guesses):
        other = _check(items, parents, currency, rows)
        if other.stated is not None and not other.faults:
            return other
    if plain.faults:
        return _until_total(items, parents, currency) or plain
    if doubtful := guesses[0] or guesses[2]:
        plain.faults.append(
            _(
                "Row %(row)s is as much as the rows next to it together. If it is their sum, write Subtotal before its "
                "name. If it is a line, add a last row with the total.",
                row=min(doubtful),
            )
        )
    return plain


def _until_total(items: Sequence[Item], parents: set[int], currency: str) -> Checked | None:
    """Check the rows down to the only total, where no more than a remark follows it."""
    totals = [item.row for item in items if item.is_sum and item.label is Label.TOTAL]
    below = [item for item in items if len(totals) == 1 and item.row > totals[0] and item.total]
    if not 0 < len(below) <= MOST_BELOW or any(item.is_sum for item in below):
        return None
    found = _check([item for item in items if item.row <= totals[0]], parents, currency)
    return replace(found, below=[item.row for item in below]) if found.stated is not None else None


def _unnamed_sums(items: Sequence[Item], parents: set[int], least: int) -> Iterator[int]:
    """Yield the rows that are as much as the ``least`` or more lines that follow them."""
    lines = [item for item in items if item.total and not item.is_sum and item.row not in parents]
    at = 0
    while at < len(lines):
        head, at = lines[at], at + 1
        for count, fine in enumerate(accumulate(line.total for line in lines[at:]), 1):
            if count >= least and minor(fine) == minor(head.total) and head.states(_added(lines[at : at + count])):
                yield head.row
                at += count
                break


def _check(items: Sequence[Item], parents: set[int], currency: str, unnamed: Collection[int] = ()) -> Checked:
    lines: list[Item] = []
    others: list[tuple[Item, int]] = []
    for item in items:
        if item.total and not item.is_sum and item.row not in parents and item.row not in unnamed:
            lines.append(item)
        else:
            others.append((item, len(lines)))
    breaks = sorted({0, len(lines), *(at for _item, at in others)})
    sums = [(item, at) for item, at in others if item.total]
    before = list(accumulate(lines, lambda so_far, line: so_far + Counter(line.amounts), initial=Counter[str]()))
    found = Checked(lines)
    for item, at in sums if lines else ():
        spans = [(start, at) for start in breaks[::-1] if start < at] + [(at, end) for end in breaks if end > at]
        if item.row in parents:
            spans = [(at, at + len(list(takewhile(item.heads, lines[at:]))))]
        fitting = [
            (start, end)
            for start, end in spans
            if minor(before[end][TOTAL] - before[start][TOTAL]) == minor(item.total)
            and item.states(before[end] - before[start])
        ]
        if (0, len(lines)) in fitting and item.row not in unnamed:
            found.stated = minor(item.total)
        elif not fitting:
            start, end = (0, len(lines)) if item is sums[-1][0] and item.label is Label.TOTAL else spans[0]
            found.faults.append(_differs(item, lines[start:end], currency))
    totals = [item for item, _at in sums if item.label is Label.TOTAL]
    if found.stated is None and not found.faults and len(totals) == 1:
        found.faults.append(_differs(totals[0], lines, currency))
    return found


def _differs(item: Item, lines: Sequence[Item], currency: str) -> str:
    ours = _added(lines)
    key = next((key for key in (TOTAL, *item.amounts) if minor(item.amounts[key]) != minor(ours[key])), TOTAL)
    rows = [line.row for line in lines] or [item.row]
    return _(
        "Row %(row)s says %(theirs)s, but the lines in rows %(first)s to %(last)s add up to %(ours)s.",
        row=item.row,
        theirs=Money(minor(item.amounts[key]), currency),
        first=rows[0],
        last=rows[-1],
        ours=Money(minor(ours[key]), currency),
    )
