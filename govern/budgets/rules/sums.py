"""Telling the lines of a sheet from its sums: a name suggests a sum, and arithmetic proves it. Pure."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import accumulate, pairwise

from govern.budgets.rules import marks
from govern.budgets.rules.columns import TOTAL, Label
from govern.budgets.rules.lowered import Deduction
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _

FINE = 1_000_000
"""Amounts are counted in millionths of a minor unit, because the formulas of a sheet give fractions of a cent."""
TELLING_DIGITS = 4
"""An amount with so many digits before its last zeros is not by chance as much as the rows above it."""
MOST_MISFITS = 12
"""Where more sums do not add up, no other reading will mend them all."""
MOST_TRIES = 20
"""How many rows that are named like a sum are tried as a line."""
NAMED_SUMS = frozenset({Label.SUBTOTAL, Label.TOTAL, Label.COSTS, Label.TOTAL_INCOME})


def to_minor(fine: int) -> int:
    """Return whole minor units, half up."""
    return (fine + FINE // 2) // FINE


def is_same(one: int, other: int) -> bool:
    """Return whether two amounts agree to the minor unit. A deficit or a sum of costs may have no minus."""
    return to_minor(abs(one)) == to_minor(abs(other))


@dataclass(frozen=True, slots=True)
class Item:
    """A row of the sheet by its number. ``amounts``: by payer, and TOTAL; none where it is a heading.

    ``mark``: what the treasurer says it is. ``unread``: words that stand in the place of its amount.
    ``is_unticked``: it is left out of the budget, whatever it is. ``is_outdented``: its name is left of the titles.
    ``deductions``: the negative rows that have been taken off it, each with the payer whose share it lowered.
    """

    row: int
    title: str
    label: Label
    amounts: Mapping[str, int] = field(default_factory=dict)
    code: str = ""
    cost: str = ""
    group: str = ""
    mark: str = ""
    unread: str = ""
    is_unticked: bool = False
    is_outdented: bool = False
    deductions: tuple[tuple[str, Deduction], ...] = ()

    @property
    def total(self) -> int:
        return self.amounts.get(TOTAL, 0)

    @property
    def is_heading(self) -> bool:
        return not self.amounts and not self.unread

    def heads(self, other: Item) -> bool:
        """Return whether the code of the other one is a part of its own, as 1.2 is of 1."""
        return bool(self.code) and other.code.startswith(self.code.rstrip(".") + ".")

    def states(self, lines: Sequence[Item]) -> bool:
        """Return whether each of its amounts is what the lines add up to, to the minor unit."""
        return _find_difference(self, lines) is None


@dataclass(frozen=True, slots=True)
class Span:
    """A sum, and the lines that add up to it."""

    sum: Item
    lines: Sequence[Item]

    @property
    def rows(self) -> set[int]:
        return {line.row for line in self.lines}

    @property
    def is_above(self) -> bool:
        return self.sum.row < self.lines[0].row

    @property
    def last_row(self) -> int:
        return max(self.sum.row, self.lines[-1].row)

    def reaches(self, row: int) -> bool:
        """Return whether a row stands between the sum and the farthest of its lines."""
        return min(self.sum.row, self.lines[0].row) <= row <= self.last_row


@dataclass(slots=True)
class Layout:
    """The lines of a sheet and its sums.

    ``misfits``: sums that do not add up, each with the lines that it is most likely meant for.
    ``doubts``: rows that add up as sums do, which may be chance. They are not among the lines.
    """

    lines: list[Item]
    spans: list[Span] = field(default_factory=list)
    misfits: list[Span] = field(default_factory=list)
    doubts: list[Span] = field(default_factory=list)

    @property
    def line_rows(self) -> set[int]:
        return {line.row for line in self.lines}

    def covers(self, row: int) -> bool:
        """Return whether a sum that adds up reaches over a row that is not itself."""
        return any(span.reaches(row) and span.sum.row != row for span in self.spans)


class Runs:
    """Lines with their running totals, by which those that add up to a row are looked up and not searched for."""

    def __init__(self, lines: Sequence[Item] = ()) -> None:
        self.lines: list[Item] = []
        self._totals = [0]
        self._places = {0: [0]}
        for line in lines:
            self.add(line)

    def add(self, line: Item) -> None:
        self.lines.append(line)
        self._totals.append(self._totals[-1] + line.total)
        self._places.setdefault(self._totals[-1] // FINE, []).append(len(self.lines))

    def ending_at(self, place: int, item: Item) -> list[Item]:
        """Return the fewest lines before a place that add up to a row, or none."""
        runs = (self.lines[start:place] for start in reversed(self._other_ends(place, item)) if start < place)
        return next(filter(item.states, runs), [])

    def starting_at(self, place: int, item: Item) -> list[Item]:
        runs = (self.lines[place:end] for end in self._other_ends(place, item) if end > place)
        return next(filter(item.states, runs), [])

    def _other_ends(self, place: int, item: Item) -> list[int]:
        here = self._totals[place]
        near = {(here + fine) // FINE + rounding for fine in (item.total, -item.total) for rounding in (-1, 0, 1)}
        return sorted(end for minor in near for end in self._places.get(minor, ()))


def lay_out(items: Sequence[Item]) -> Layout:
    """Tell the lines of a sheet from its sums."""
    named = _find_named_sums(items)
    as_named = _fit_sums(items, named)
    if not as_named.misfits:
        return _with_unnamed_sums(items, named, as_named)
    if len(as_named.misfits) > MOST_MISFITS:
        return as_named
    for sums in _other_readings(items, named, as_named):
        layout = _fit_sums(items, sums)
        proving = Layout(layout.lines, [span for span in layout.spans if span.sum.row in named])
        # A sum above its lines stands outside the total below them, so its first line answers for it.
        first_lines = {span.sum.row: span.lines[0].row for span in layout.spans}
        # A row is read against its name only where a named sum adds up because of that.
        if not layout.misfits and all(proving.covers(first_lines.get(row, row)) for row in sums ^ named):
            return _with_unnamed_sums(items, sums, layout)
    return as_named


def _find_named_sums(items: Sequence[Item]) -> set[int]:
    """Return the rows that a mark, a name, a code or the indentation calls a sum."""
    rows = {item.row for item in items if item.label in NAMED_SUMS or item.mark == marks.SUM}
    rows |= {item.row for item, below in pairwise(items) if item.heads(below)}
    rows |= set(_find_outdented_sums(items, rows))
    return {item.row for item in items if item.row in rows and item.total and item.mark not in marks.LINES}


def _find_outdented_sums(items: Sequence[Item], sums: Collection[int]) -> Iterator[int]:
    """Yield the rows that stand out to the left and are as much as indented lines below them, at any depth."""
    below = Runs()
    for item in reversed(items):
        if not item.total or item.row in sums:
            continue
        run = below.ending_at(len(below.lines), item) if item.is_outdented else []
        if run and not run[-1].is_outdented:
            yield item.row
        else:
            below.add(item)


def _other_readings(items: Sequence[Item], named: set[int], as_named: Layout) -> Iterator[set[int]]:
    """Yield other sets of rows that may be the sums: with some that have no such name, or without some that have."""
    for least in (2, 1):
        yield named | set(_find_unnamed_sums(items, named, least))
        yield named | set(_find_unnamed_sums(items[::-1], named, least))
    unmarked = named - {item.row for item in items if item.mark == marks.SUM}
    # A "Total" that adds up is no line, even if a careless formula below it counts it again.
    unmarked -= {span.sum.row for span in as_named.spans if span.sum.label is not Label.COSTS and len(span.lines) > 1}
    misfits = [span.sum.row for span in as_named.misfits if span.sum.row in unmarked]
    yield named - set(misfits[:-1])
    for row in [*misfits, *sorted(unmarked - set(misfits))][:MOST_TRIES]:
        yield named - {row}


def _find_unnamed_sums(items: Sequence[Item], sums: Collection[int], least: int) -> Iterator[int]:
    """Yield the rows that are as much as the ``least`` or more lines before them."""
    runs = Runs()
    lines = runs.lines
    # A place is a number of lines. A run of lines is broken by each heading and each sum.
    breaks = {0}
    for item in items:
        if item.is_heading or item.row in sums:
            breaks.add(len(lines))
        elif item.total and item.mark in marks.LINES:
            runs.add(item)
        elif item.total:
            run = runs.ending_at(len(lines), item)
            start = len(lines) - len(run)
            # A sum does not begin in the middle of an earlier group.
            is_whole = start in breaks or start > max(breaks)
            if len(run) == 1:
                # Two equal amounts in a row are common, so a single line must be all that its group has.
                is_whole = start == max(breaks)
            if len(run) >= least and is_whole:
                breaks.add(len(lines))
                yield item.row
            else:
                runs.add(item)


def _with_unnamed_sums(items: Sequence[Item], sums: set[int], layout: Layout) -> Layout:
    """Look for sums among the lines that no sum has proved to be lines. Each is proved, or becomes a doubt."""
    settled = sums | {line.row for line in layout.lines if layout.covers(line.row)}
    for ordered, least in ((items, 1), (items[::-1], 2)):
        # A grand total adds up settled lines too, so they take part in the search.
        suspects = set(_find_unnamed_sums(_pin_lines(ordered, settled - sums), sums, least))
        found = _fit_sums(items, sums | suspects)
        if not suspects or found.misfits:
            continue
        proved = [span for span in found.spans if span.sum.row in sums or _is_telling(span, items)]
        proving = Layout(found.lines, proved)
        found.doubts = [span for span in found.spans if span not in proved and not proving.covers(span.sum.row)]
        found.spans = [span for span in found.spans if span not in found.doubts]
        return found
    return layout


def _pin_lines(items: Sequence[Item], rows: Collection[int]) -> list[Item]:
    return [replace(item, mark=marks.LINE) if item.row in rows else item for item in items]


def _is_telling(span: Span, items: Sequence[Item]) -> bool:
    """Return whether a row cannot be as much as its lines by chance, nor as the income that balances them."""
    digits = str(abs(to_minor(span.sum.total))).rstrip("0")
    if span.is_above or len(span.lines) == 1 or len(digits) < TELLING_DIGITS:
        return False
    between = [item for item in items if span.lines[-1].row < item.row < span.sum.row]
    return not any(item.is_heading for item in between)


def _fit_sums(items: Sequence[Item], sums: Collection[int]) -> Layout:
    """Find for each of these rows the run of lines that it adds up, above it or below it."""
    layout = Layout([])
    places = []
    breaks = {0}
    for item in items:
        if item.row in sums:
            places.append((item, len(layout.lines)))
        if item.row in sums or item.is_heading:
            breaks.add(len(layout.lines))
        elif item.total:
            layout.lines.append(item)
    lines = layout.lines
    breaks.add(len(lines))
    runs = Runs(lines)
    for item, place in places:
        above = runs.ending_at(place, item)
        below = runs.starting_at(place, item)
        is_whole_above = bool(above) and place - len(above) in breaks
        is_whole_below = bool(below) and place + len(below) in breaks
        has_own_sum = any(span.is_above and span.lines == above for span in layout.spans)
        if is_whole_below and (has_own_sum or not is_whole_above or item.heads(below[0])):
            layout.spans.append(Span(item, below))
        elif above:
            layout.spans.append(Span(item, above))
        elif len(below) > 1:
            layout.spans.append(Span(item, below))
        else:
            layout.misfits.append(Span(item, _meant_lines(item, lines, place, breaks)))
    return layout


def _meant_lines(item: Item, lines: Sequence[Item], place: int, breaks: Collection[int]) -> Sequence[Item]:
    """Return the run of lines beside a sum that comes nearest to it."""
    children = [line for line in lines[place:] if item.heads(line)]
    if children:
        return children
    before = [0, *accumulate(line.total for line in lines)]
    ends = [start for start in sorted(breaks) if start < place] or [end for end in sorted(breaks) if end > place]
    nearest = min(ends, key=lambda end: abs(abs(before[end] - before[place]) - abs(item.total)), default=place)
    start, end = sorted((nearest, place))
    return lines[start:end]


def add_up(items: Sequence[Item]) -> Counter[str]:
    """Return the amounts of rows together, by payer and as TOTAL."""
    found = Counter[str]()
    for item in items:
        found.update(item.amounts)
    return found


def _find_difference(item: Item, lines: Sequence[Item]) -> str | None:
    """Return the first column in which a sum differs from its lines. Costs with a minus may have a sum without."""
    added = add_up(lines)
    roles = (TOTAL, *item.amounts)
    return next((role for role in roles if not is_same(item.amounts[role], added[role])), None)


def describe_difference(misfit: Span, currency: str) -> str:
    """Say how a sum differs from its lines: in the total or, if that agrees, in the first payer's column."""
    role = _find_difference(misfit.sum, misfit.lines) or TOTAL
    rows = sorted(misfit.rows)
    if not rows:
        return _("Row %(row)s is a total, but there are no budget lines in its column.", row=misfit.sum.row)
    return _(
        "Row %(row)s shows %(theirs)s, but the budget lines in rows %(first)s to %(last)s add up to %(ours)s.",
        row=misfit.sum.row,
        theirs=Money(to_minor(misfit.sum.amounts[role]), currency),
        first=rows[0],
        last=rows[-1],
        ours=Money(to_minor(add_up(misfit.lines)[role]), currency),
    )
