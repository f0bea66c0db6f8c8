"""Rows that reduce another, such as "Less: discount". Pure.

No line of a budget is negative, so such a row lowers a line. A person says which, for its place proves nothing.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import in_row
from govern.budgets.rules.columns import TOTAL, Label, speaks_of
from govern.budgets.rules.lowered import Deduction
from govern.budgets.rules.marks import Marks, Question, ask
from govern.budgets.rules.sums import Item, lay_out, to_minor
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

Way = dict[int, dict[str, int]]
"""How a row can be subtracted: by the row of each line that it lowers, how much of each payer's share it takes."""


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


class Netting:
    """The lines of one side of a sheet, from which rows are subtracted one by one. Amounts come without a minus."""

    def __init__(self, lines: Sequence[Item]) -> None:
        self.lines = {line.row: line for line in lines}

    def list_ways(self, deduction: Item) -> list[Way]:
        """Return a way for each line that is large enough, the nearest above first; or else one over several lines."""
        nearest = sorted(self.lines, key=lambda row: (row > deduction.row, abs(row - deduction.row)))
        single = [way for row in nearest if (way := self._spread(deduction, [row]))]
        if single:
            return single
        if several := self._spread(deduction, nearest):
            return [several]
        raise InputError(in_row(deduction.row, _("This deduction is larger than the amount it would be taken from.")))

    def _spread(self, deduction: Item, rows: Sequence[int]) -> Way | None:
        """Take each payer's part off these lines in turn. Return None if they cannot bear it."""
        way: Way = {}
        for role in sorted(deduction.amounts.keys() - {TOTAL}):
            rest = deduction.amounts[role]
            for row in rows:
                if taken := min(rest, self.lines[row].amounts.get(role, 0)):
                    way.setdefault(row, {})[role] = taken
                    rest -= taken
            if rest:
                return None
        return way

    def describe(self, way: Way, currency: str) -> str:
        """Return what a way does to each of its lines."""
        changes = []
        for row, parts in way.items():
            line = self.lines[row]
            change = _(
                "%(line)s: from %(before)s to %(after)s",
                line=name_of(line),
                before=Money(to_minor(line.total), currency),
                after=Money(to_minor(line.total - sum(parts.values())), currency),
            )
            changes.append(str(change))
        return "; ".join(changes)

    def subtract(self, deduction: Item, way: Way) -> None:
        """Lower the lines of a way, and let each remember by what."""
        for row, parts in way.items():
            line = self.lines[row]
            amounts = dict(line.amounts)
            borne = list(line.deductions)
            for role, taken in parts.items():
                amounts[role] -= taken
                amounts[TOTAL] -= taken
                borne.append((role, Deduction(name_of(deduction), to_minor(taken), to_minor(deduction.total))))
            self.lines[row] = replace(line, amounts=amounts, deductions=tuple(borne))


def name_of(item: Item) -> str:
    """Return what a row is called, on one line; its number if it has no name."""
    return " ".join((item.title or item.code).split()) or str(item.row)


def ask_which_line(key: str, deduction: Item, options: Mapping[str, str], currency: str, chosen: Marks) -> Question:
    """Return the question about a negative row. ``key`` is that of the row's own mark."""
    text = _(
        "Row %(number)s, “%(row)s”, subtracts %(amount)s. Which line should it be deducted from?",
        number=str(deduction.row),
        row=name_of(deduction),
        amount=Money(to_minor(deduction.total), currency),
    )
    return ask(marks.LOWERS + key, text, options, chosen)
