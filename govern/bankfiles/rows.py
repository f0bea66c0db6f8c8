"""The rows of a bank's table as amounts, each with the way in which it says "in" or "out"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from govern.bankfiles.cells import Figure, minor_of
from govern.bankfiles.headings import direction_of, is_plain_direction, meaning
from govern.bankfiles.sheet import Sheet
from govern.bankfiles.text import refuse
from govern.kernel.messages import gettext as _

MOST_HINTS = 6
"""A column with more values than these is not taken for one that may tell the direction."""
_HINT = re.compile(r"\D{0,20}|\d")
"""What such a column holds: a word, a letter, a sign or a code of one digit."""


@dataclass(frozen=True, slots=True)
class Way:
    """How some rows say their direction: by a sign, a word or the column of their amount.

    ``label`` is what the rows have in common, "" where that is nothing but an amount without a sign.
    ``guess`` is 1 for money in, -1 for money out, and 0 where not even a guess can be made.
    """

    label: str
    guess: int
    is_proved: bool


@dataclass(frozen=True, slots=True)
class Row:
    """A movement whose direction is still open: its amount is ``minor`` times the direction of its ``way``."""

    line: int
    cells: list[str]
    account: str
    currency: str | None
    day: date
    minor: int
    way: Way
    balance: int | None


class Ways:
    """Reads the amount of each row of a table, and how the row says its direction."""

    def __init__(self, sheet: Sheet) -> None:
        self.sheet = sheet
        figures = sheet.figures("amount")
        # Where debits have a minus or "DR", a plain number is a credit. A single letter proves no such thing.
        self.is_signed = any(figure.sign < 0 and self._is_clear(figure) for figure in figures)
        self.words_column = sheet.find_words_column()
        self.hints = self._find_hints()

    def read(self, line: int, cells: list[str], currency: str | None) -> tuple[int, Way] | None:
        """Return the amount of a row without its direction, and its way; None where the row has no amount."""
        sheet = self.sheet
        where = _("line %(line)s", line=line)
        figure = sheet.figure(line, cells, "amount")
        if figure is None:
            return self._read_two_columns(line, cells, currency)
        minor = minor_of(figure, sheet.decimal, currency, f"{where}, {sheet.heading('amount')}")
        if sheet.mark >= 0 and cells[sheet.mark]:
            return minor, self._way_by_mark(figure, cells[sheet.mark])
        if figure.sign or (self.is_signed and sheet.unsigned == 1):
            return minor, self._way_by_sign(figure, cells)
        hints = [cells[place] for place in self.hints if cells[place]]
        return minor, Way(" / ".join(hints), sheet.unsigned, is_proved=self._is_credit_by_omission())

    def _is_credit_by_omission(self) -> bool:
        """Return whether the bank marks its debits, and only those, with a word that means nothing else."""
        sheet = self.sheet
        if sheet.mark < 0 or sheet.unsigned != 1:
            return False
        return sheet.marks != set() and all(is_plain_direction(mark, self._mark_heading()) for mark in sheet.marks)

    def _mark_heading(self) -> str:
        return self.sheet.table.headings[self.sheet.mark]

    def _way_by_mark(self, figure: Figure, mark: str) -> Way:
        """Return the way of a row that has a word or a letter in the column for credit or debit."""
        stated = direction_of(mark, self._mark_heading())
        written = figure.sign
        if self.is_signed and not written:
            written = 1
        if not written:
            return Way(mark, stated, is_proved=is_plain_direction(mark, self._mark_heading()))
        label = f"{mark} {figure.mark}".strip()
        if not stated:
            return Way(label, written, is_proved=self.is_signed)
        # A credit with a minus may be a reversal, or a sign that is only repeated. The file does not say which.
        return Way(label, stated, is_proved=stated == written)

    def _way_by_sign(self, figure: Figure, cells: list[str]) -> Way:
        """Return the way of a row whose amount has a sign, or lacks one among amounts that have a minus."""
        sign = figure.sign or 1
        if self.words_column >= 0 and direction_of(cells[self.words_column], "") == -sign:
            # Statements of cards write what was spent without a minus, beside the word "Debit".
            return Way(f"{cells[self.words_column]} {figure.mark}".strip(), sign, is_proved=False)
        return Way(figure.mark, sign, is_proved=self._is_clear(figure))

    def _is_clear(self, figure: Figure) -> bool:
        """Return False for a letter behind an amount whose heading does not tell the language."""
        if not figure.mark.isalpha():
            return True
        heading = self.sheet.table.headings[self.sheet.table.columns["amount"][0]]
        return is_plain_direction(figure.mark, heading)

    def _read_two_columns(self, line: int, cells: list[str], currency: str | None) -> tuple[int, Way] | None:
        """Return amount and way of a row in a table with one column for debits and one for credits."""
        sheet = self.sheet
        where = _("line %(line)s", line=line)
        debit = sheet.figure(line, cells, "debit")
        credit = sheet.figure(line, cells, "credit")
        if debit is None and credit is None:
            return None
        went_out = 0
        if debit:
            # Banks write debits with a minus or without. Both mean money out, as long as a file keeps to one way.
            went_out = minor_of(debit, sheet.decimal, currency, where)
        came_in = 0
        if credit:
            came_in = minor_of(credit, sheet.decimal, currency, where) * (credit.sign or 1)
        if went_out and came_in:
            raise refuse(where, _("the row has both a debit and a credit"))
        if -1 in sheet.debit_signs and len(sheet.debit_signs) > 1:
            why = _(
                "the debit column has amounts with and without a minus sign, so it is unclear which are "
                "money in and which are money out"
            )
            raise refuse(where, why)
        if went_out or credit is None:
            return went_out, Way(self._heading_of("debit"), -1, is_proved=True)
        return came_in, Way(self._heading_of("credit"), 1, is_proved=True)

    def _heading_of(self, name: str) -> str:
        table = self.sheet.table
        return table.headings[table.columns[name][0]]

    def _find_hints(self) -> list[int]:
        """Return the columns that may say "in" and "out" in words that are not known here.

        Rows that differ in one of them are asked about separately. A column with a single value counts too: next
        month's file may have the other one, which must not inherit the answer.
        """
        if self.is_signed or self.sheet.mark >= 0:
            return []
        rows = [cells for _line, cells in self.sheet.rows]
        hints: list[int] = []
        for place in self._unexplained_columns():
            combinations = {tuple(cells[hint] for hint in (*hints, place)) for cells in rows}
            if len(combinations) <= MOST_HINTS and all(_HINT.fullmatch(cells[place]) for cells in rows):
                hints.append(place)
        return hints

    def _unexplained_columns(self) -> Iterator[int]:
        """Yield the columns for the kind of entry, and those whose meaning is not known; fewest values first."""
        table = self.sheet.table
        explained = set()
        for name, places in table.columns.items():
            for place in places:
                # Columns of words under an unknown heading are only kept as the reference so that nothing is lost.
                is_only_kept = name == "reference" and meaning(table.headings[place]) is None
                if name != "kind" and not is_only_kept:
                    explained.add(place)
        others = [place for place in range(len(table.headings)) if place not in explained]
        yield from sorted(others, key=lambda place: len({cells[place] for _line, cells in self.sheet.rows}))
