"""Rows that reduce another, such as "Less: discount". No line of a budget is negative, so they are netted. Pure."""

from collections.abc import Sequence
from dataclasses import replace

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import in_row
from govern.budgets.rules.columns import TOTAL, Label, speaks_of
from govern.budgets.rules.sums import Item, lay_out
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


def with_sign(item: Item, sign: int) -> Item:
    """Return a row whose total has the sign of this number."""
    if item.total * sign >= 0:
        return item
    return replace(item, amounts={role: -fine for role, fine in item.amounts.items()})


def sign_deductions(items: Sequence[Item]) -> list[Item]:
    """Give each row that is subtracted its minus. A name is enough for that only where the sums agree."""
    as_marked = _against_line_above(items)
    called_so = [replace(item, mark=marks.LESS) if _is_called_less(item) else item for item in items]
    as_called = _against_line_above(called_so)
    if as_called == as_marked or len(lay_out(as_called).misfits) > len(lay_out(as_marked).misfits):
        return as_marked
    return as_called


def _is_called_less(item: Item) -> bool:
    first_word = item.title.partition(" ")[0]
    return bool(item.total) and not item.mark and speaks_of("less", first_word)


def _against_line_above(items: Sequence[Item]) -> list[Item]:
    signed = []
    section_total = 0
    for item in items:
        if item.mark == marks.LESS:
            signed.append(with_sign(item, 1 if section_total < 0 else -1))
            continue
        signed.append(item)
        if item.is_heading:
            section_total = 0
        elif item.label is Label.LINE:
            section_total += item.total
    return signed


def subtract(lines: Sequence[Item], deductions: Sequence[Item]) -> tuple[list[Item], dict[int, list[str]]]:
    """Return the reduced lines, and by the row of each deduction the titles of those that bear it.

    That is the nearest line above that is large enough, or else several. All amounts come without a minus.
    """
    left = {line.row: dict(line.amounts) for line in lines}
    bearers = {}
    for deduction in deductions:
        nearest = sorted(lines, key=lambda line: (line.row > deduction.row, abs(line.row - deduction.row)))
        titles = {}
        for role in sorted(deduction.amounts.keys() - {TOTAL}):
            rest = deduction.amounts[role]
            large_enough = [line for line in nearest if left[line.row].get(role, 0) >= rest]
            for line in large_enough or nearest:
                if taken := min(rest, left[line.row].get(role, 0)):
                    left[line.row][role] -= taken
                    left[line.row][TOTAL] -= taken
                    rest -= taken
                    titles[line.row] = line.title
            if rest:
                raise InputError(in_row(deduction.row, _("There is not enough to subtract this from.")))
        bearers[deduction.row] = list(titles.values())
    return [replace(line, amounts=left[line.row]) for line in lines], bearers
