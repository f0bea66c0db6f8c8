"""Which rows of a sheet are income and which costs, as far as its words, sums and signs tell. Pure."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from govern.budgets.rules.columns import Label, label_of, sounds_like_income, speaks_of
from govern.budgets.rules.marks import COST, INCOME, LESS, OUT
from govern.budgets.rules.sums import Item, Layout

ENDING = frozenset({Label.TOTAL, Label.TOTAL_INCOME, Label.RESULT})
CLOSING = ENDING | {Label.SUBTOTAL}
LONGEST_SOURCE = 8
"""A title of more words describes a cost, even if a grant is among them."""


class Side(NamedTuple):
    """INCOME, COST or OUT. ``is_guess``: neither the sheet nor the treasurer says so."""

    kind: str
    is_guess: bool = False


def find_sides(items: Sequence[Item], layout: Layout) -> dict[int, Side]:
    """Return the side of every row. A sum that names a side counts most, then a heading, then a guess."""
    named = _name_by_parts(items, layout)
    for span in sorted(layout.spans, key=lambda span: -len(span.lines)):
        if kind := side_named_by(span.sum):
            named |= dict.fromkeys(span.rows, Side(kind))
    unnamed = [line for line in layout.lines if line.row not in named]
    return {item.row: Side(COST) for item in items} | _guess_sides(unnamed, items, layout) | named


def side_named_by(item: Item) -> str:
    """Return the side of which a heading or a sum says that it has all, or ""."""
    if item.label in {Label.INCOME, Label.TOTAL_INCOME}:
        return INCOME
    if item.label is Label.COSTS or (item.label is Label.TOTAL and speaks_of("costs", item.title)):
        return COST
    return ""


def _split_parts(items: Sequence[Item], layout: Layout) -> Iterator[list[Item]]:
    """Yield runs of rows. Each begins where a side is named, and ends with its total or a result."""
    line_rows = layout.line_rows
    above = {span.sum.row for span in layout.spans if span.is_above}
    part: list[Item] = []
    for item in items:
        names_side = item.row not in line_rows and bool(side_named_by(item))
        is_opening = names_side and (item.row in above or (item.is_heading and item.label not in ENDING))
        if is_opening and part:
            yield part
            part = []
        part.append(item)
        if not is_opening and (names_side or item.label is Label.RESULT):
            yield part
            part = []
    if part:
        yield part


def _name_by_parts(items: Sequence[Item], layout: Layout) -> dict[int, Side]:
    line_rows = layout.line_rows
    names = {item.row: side_named_by(item) for item in items if item.row not in line_rows}
    sides: dict[int, Side] = {}
    seen: set[str] = set()
    for part in _split_parts(items, layout):
        closing = names.get(part[-1].row, "")
        kind = names.get(part[0].row) or closing
        if not kind:
            if seen == {INCOME, COST}:
                # Reserves, a bank balance or notes follow the budget.
                sides |= {item.row: Side(OUT, is_guess=True) for item in part}
            continue
        lines = [item for item in part if item.row in line_rows]
        if not lines:
            continue
        seen |= {kind, closing or kind}
        end = _find_proven_end(part, lines[0], layout)
        is_followed = any(name and row > part[-1].row for row, name in names.items())
        totals = [item for item in part if item.label is Label.TOTAL]
        is_complete = seen == {INCOME, COST} and len(totals) == 1
        for item in part:
            if item.row <= end:
                sides[item.row] = Side(kind, is_guess=closing not in {"", kind})
            elif is_complete and item.row > totals[0].row:
                sides[item.row] = Side(OUT, is_guess=True)
            elif closing or is_followed or COST in seen:
                sides[item.row] = Side(closing or kind, is_guess=True)
    if seen == {INCOME, COST}:
        # A year or an opening balance stands above both.
        above = takewhile(lambda item: item.row not in sides, items)
        sides |= {item.row: Side(OUT, is_guess=True) for item in above if item.row in line_rows}
    return sides


def _find_proven_end(part: Sequence[Item], first: Item, layout: Layout) -> int:
    """Return the last row to which the name of a part surely reaches: its widest sum, or else the next heading."""
    ends = [span.last_row for span in layout.spans if span.lines[0].row == first.row]
    inside = [row for row in ends if row <= part[-1].row]
    breaks = [item.row for item in part if item.row > first.row and item.is_heading]
    return max(inside, default=min(breaks, default=part[-1].row))


def _guess_sides(lines: Sequence[Item], items: Sequence[Item], layout: Layout) -> dict[int, Side]:
    """Return the likeliest side of lines that nothing calls income or costs."""
    rows = {line.row for line in lines}
    plus = sum(line.total for line in lines if line.total > 0)
    minus = -sum(line.total for line in lines if line.total < 0 and line.mark != LESS)
    # A little with a minus is a refund. Much of it is the costs.
    if plus and 2 * minus >= plus:
        return {line.row: Side(INCOME if line.total > 0 else COST, is_guess=True) for line in lines}
    has_total = any(span.rows == rows for span in layout.spans)
    hints = _find_hints(items, layout)
    is_plain_list = len(lines) == len(layout.lines) and not any(hints.values())
    sides = {}
    for line in lines:
        is_source = len(line.title.split()) <= LONGEST_SOURCE and sounds_like_income(line.title)
        is_in_column = Label.INCOME in {label_of(line.cost), label_of(line.group)}
        # Lines that one of several sums adds up belong together.
        is_alone = is_source and is_plain_list and (has_total or not layout.covers(line.row))
        if is_in_column or is_alone or hints[line.row] == INCOME:
            sides[line.row] = Side(INCOME, is_guess=True)
        else:
            sides[line.row] = Side(COST, is_guess=not has_total)
    return sides


def _find_hints(items: Sequence[Item], layout: Layout) -> dict[int, str]:
    """Return for each row the side that its heading or its sum mentions, as "Support and revenue" does."""
    hints = {}
    hint = ""
    for item in items:
        if item.is_heading or item.label in CLOSING:
            hint = "" if item.label in CLOSING else _side_mentioned(item.title)
        hints[item.row] = hint
    for span in sorted(layout.spans, key=lambda span: len(span.lines)):
        if hint := _side_mentioned(span.sum.title):
            hints |= dict.fromkeys(span.rows, hint)
    return hints


def _side_mentioned(name: str) -> str:
    is_income = speaks_of("income", name)
    if is_income == speaks_of("costs", name):
        return ""
    return INCOME if is_income else COST


def headings_over(row: int, items: Sequence[Item]) -> list[Item]:
    """Return the headings between a row and the last amount or sum above it, the nearest first."""
    upwards = [item for item in reversed(items) if item.row < row]
    without_amount = takewhile(lambda item: not item.total and item.label not in CLOSING, upwards)
    return [item for item in without_amount if item.is_heading and item.title]
