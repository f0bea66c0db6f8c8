"""A table of a bank with what only all of its rows together tell: the order of days, the decimal mark, directions."""

import re
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from govern.bankfiles.cells import Figure, decimal_of, figure_of
from govern.bankfiles.currencies import ALSO_WORDS, CURRENCIES, SHARED, currency_in, currency_of, same_currency
from govern.bankfiles.headings import CELLS, direction_of
from govern.bankfiles.table import Table
from govern.bankfiles.text import refuse
from govern.kernel.messages import gettext as _
from govern.tables.days import Day, day_in, order_of, resolve
from govern.tables.headings import key_of

_ABBREVIATED = frozenset({"cr", "crdt", "credit", "dr", "dbit", "debit"})
"""Words that say credit or debit even where they stand beside some amounts only."""

_THAI = re.compile("[\u0e01-\u0e5b]")

SHORT_BUDDHIST_YEARS = range(2050, 2080)
"""What the years 50 to 79 are read as. In a Thai table they are 2550 to 2579, which is 2007 to 2036."""


class Sheet:
    """A bank's table, with what was decided over all of its rows."""

    def __init__(self, table: Table, given: Mapping[str, Any]) -> None:
        """Decide what the map ``given`` does not say. Raise InputError when the rows contradict each other."""
        self.table = table
        self.warnings: list[str] = []
        self.rows = self._dated()
        days = []
        for _line, cells in self.rows:
            for name in ("date", "value_date"):
                if day := day_in(self.cell(cells, name)):
                    days.append(day)
        self.order = order_of(days, str(given.get("date_order", "")))
        figures = self.figures("amount", "debit", "credit", "balance")
        self.default_currency = self._currency(figures)
        # The account tells where the file names no currency, or only a sign such as "$" that several share.
        of_account = str(given.get("account_currency", ""))
        if of_account and same_currency(self.default_currency, of_account):
            self.default_currency = of_account
        self.currencies = {currency_of(self.cell(cells, "currency")) for _line, cells in self.rows} - {None}
        in_use = list(self.currencies) or [self.default_currency]
        only_currency = in_use[0] if len(in_use) == 1 else None
        self.decimal = decimal_of((figure.body for figure in figures), str(given.get("decimal", "")), only_currency)
        self.is_thai = self.default_currency == "THB" or bool(_THAI.search(self._sample()))
        self.mark = self._mark()
        self.marks = {_cell_at(cells, self.mark) for _line, cells in self.rows} - {""}
        self._warn_of_unknown_status()
        self.unsigned = self._unsigned()
        # A 0.00 in the column that a row does not use says nothing of how debits are written.
        self.debit_signs = {figure.sign for figure in self.figures("debit") if figure.body.strip("0.,")}

    def _sample(self) -> str:
        """Return the headings and the first day, which show the script that the bank writes in."""
        first_days = [self.cell(cells, "date") for _line, cells in self.rows[:1]]
        return " ".join([*self.table.headings, *first_days])

    def figures(self, *names: str) -> list[Figure]:
        """Return every amount in these columns, row by row."""
        figures = []
        for line, cells in self.rows:
            for name in names:
                if figure := self.figure(line, cells, name):
                    figures.append(figure)
        return figures

    def cell(self, cells: list[str], name: str) -> str:
        """Return the text of a field in a row, joined where it has several columns."""
        places = self.table.columns.get(name, ())
        return " ".join(cells[place] for place in places if cells[place])

    def figure(self, line: int, cells: list[str], name: str) -> Figure | None:
        """Return the amount in a column, or None. Refuse other text, except in columns that are only of help."""
        text = self.cell(cells, name)
        if text in {"", "-", "--"}:
            return None
        found = figure_of(text)
        if found is None and name not in {"balance", "fee", "gross"}:
            raise refuse(self._place(line, name), _("'%(value)s' is not an amount", value=text[:40]))
        return found

    def heading(self, name: str) -> str:
        return self.titled(self.table.columns[name][0])

    def _place(self, line: int, name: str) -> str:
        return _("line %(line)s, %(column)s", line=line, column=self.heading(name))

    def titled(self, place: int) -> str:
        """Return how a message names a column: by its heading, or by its number where it has none."""
        heading = self.table.headings[place]
        if heading == f"column {place + 1}":
            return heading
        return _("column '%(heading)s'", heading=heading)

    def _mark(self) -> int:
        """Return the place of the column that says credit or debit, or -1."""
        if "mark" in self.table.columns:
            return self.table.columns["mark"][0]
        signs = {figure.sign for figure in self.figures("amount")}
        if signs != {0}:
            return -1
        # No amount has a sign and no heading is known, so a column is looked for by its words.
        return self.find_words_column()

    def find_words_column(self) -> int:
        """Return the place of a column that holds nothing but words for credit and debit, or -1."""
        kind_columns = self.table.columns.get("kind", ())
        for place in range(len(self.table.headings)):
            texts = {_cell_at(cells, place) for _line, cells in self.rows}
            directions = {direction_of(text, "") for text in texts}
            # One word in every row could be anything, unless it is in the column for the kind of entry.
            if directions == {1, -1} or (place in kind_columns and directions in ({1}, {-1})):
                return place
            words = {key_of(text) for text in texts} - {""}
            if words and words <= _ABBREVIATED:
                return place
        return -1

    def sign(self, line: int, cells: list[str]) -> int:
        """Return the direction that a row with one amount seems to state: 1 for in, -1 for out, or else 0."""
        if mark := _cell_at(cells, self.mark):
            return direction_of(mark, self.table.headings[self.mark])
        figure = self.figure(line, cells, "amount")
        if figure is None or not figure.body.strip("0.,"):
            return 0
        return figure.sign

    def day(self, line: int, cells: list[str], name: str) -> date | None:
        """Return the day in a column, or None where the cell holds none."""
        written = day_in(self.cell(cells, name))
        if written is None:
            return None
        first, second, year = written.parts
        if self.is_thai and written.order != "ymd" and year in SHORT_BUDDHIST_YEARS:
            written = Day((first, second, year + 500), written.order)
        return resolve(written, self.order, self._place(line, "date"))

    def _warn_of_unknown_status(self) -> None:
        """Warn where the rows that count as booked differ in their status: one of the words may mean "pending"."""
        for place in self.table.columns.get("status", ()):
            texts = {_cell_at(cells, place) for _line, cells in self.rows} - {""}
            # Some payment services write "Credit" and "Debit" in this column.
            words = sorted(text[:30] for text in texts if not direction_of(text, ""))
            if len(words) > 1:
                self.warnings.append(
                    _(
                        "The %(column)s contains %(words)s. All these rows are treated as cleared transactions.",
                        column=self.titled(place),
                        words=", ".join(words[:5]),
                    )
                )

    def _unsigned(self) -> int:
        """Return the direction of the amounts that state none, or 0 where nobody can say."""
        signs = {self.sign(line, cells) for line, cells in self.rows} - {0}
        if self.mark >= 0 and len(signs) > 1:
            return 0
        if signs == {1}:
            # This bank marks only its credits, so what is not marked went out.
            return -1
        return 1

    def _dated(self) -> list[tuple[int, list[str]]]:
        """Return the rows that are movements. An amount without a date is refused, unless it is below all of them."""
        filled = [(line, cells) for line, cells in self.table.rows if any(cells)]
        dated = [index for index, (_line, cells) in enumerate(filled) if day_in(self.cell(cells, "date"))]
        if not dated:
            for line, cells in filled:
                # A footer has words here. A day that cannot be read must not make a statement without entries.
                text = self.cell(cells, "date")
                if re.search(r"\d", text):
                    raise refuse(self._place(line, "date"), _("'%(value)s' is not a date", value=text[:40]))
        movements = []
        for index, (line, cells) in enumerate(filled):
            if day_in(self.cell(cells, "date")):
                if self._is_movement(line, cells):
                    movements.append((line, cells))
            elif any(self.cell(cells, name) for name in ("amount", "debit", "credit")):
                self._undated(line, cells, last=not dated or index > dated[-1])
        return movements

    def _undated(self, line: int, cells: list[str], *, last: bool) -> None:
        """Leave out a row without a date if it is a footer or is not booked yet. Refuse any other."""
        text = self.cell(cells, "date")
        if not last and key_of(text) not in CELLS["pending"] and not self._unbooked(cells):
            raise refuse(self._place(line, "date"), _("'%(value)s' is not a date", value=text[:40]))
        self.warnings.append(_("line %(line)s: a row without a date is left out.", line=line))

    def _unbooked(self, cells: list[str]) -> str:
        """Return the word of a status column that says that the entry is not booked, or ""."""
        words = (key_of(cells[place]) for place in self.table.columns.get("status", ()) if place < len(cells))
        return next((word for word in words if word in CELLS["pending"] | CELLS["failed"]), "")

    def _is_movement(self, line: int, cells: list[str]) -> bool:
        """Return False, with a warning, for a row that is not booked or is a balance or a sum."""
        status = self._unbooked(cells)
        total = next((cell for cell in cells if key_of(cell) in CELLS["totals"]), "")
        if status:
            self.warnings.append(
                _("line %(line)s: an entry that has not cleared (%(status)s) is left out.", line=line, status=status)
            )
        elif total:
            self.warnings.append(
                _(
                    "line %(line)s: a balance or total given by the bank (%(total)s) is left out.",
                    line=line,
                    total=total,
                )
            )
        return not status and not total

    def _currency(self, figures: list[Figure]) -> str | None:
        """Return the currency of rows that name none: by the map, the headings, the amounts or the lines above."""
        if constant := self.table.constants.get("currency"):
            return constant
        candidates = []
        for name in ("amount", "credit", "debit", "balance"):
            for place in self.table.columns.get(name, ()):
                candidates.append(currency_in(_cell_at(self.table.headings, place)))
        candidates += [figure.currency for figure in figures]
        stated = next(filter(None, candidates), None)
        if stated is not None and stated not in SHARED:
            return stated
        # The table names none, or only a sign that several currencies share. A single code above it tells which.
        above: set[str] = set()
        for _line, cells in self.table.before:
            above.update(re.findall(r"\b[A-Z]{3}\b", " ".join(cells)))
        codes = list(above & CURRENCIES - ALSO_WORDS)
        if len(codes) == 1 and same_currency(stated, codes[0]):
            return codes[0]
        return stated

    def currency(self, line: int, cells: list[str]) -> str | None:
        """Return the currency of a row. Refuse a row whose amount is in another."""
        written = self.cell(cells, "currency")
        currency = currency_of(written) or self.default_currency
        if self.default_currency and same_currency(currency, self.default_currency):
            currency = self.default_currency
        if written and not currency_of(written) and self.currencies:
            raise refuse(self._place(line, "currency"), _("'%(value)s' is not a currency", value=written[:40]))
        for name in ("amount", "debit", "credit"):
            figure = self.figure(line, cells, name)
            if figure and currency and not same_currency(figure.currency, currency):
                raise refuse(
                    self._place(line, name),
                    _(
                        "'%(value)s' is in %(currency)s, but others are in %(currency2)s. Create a separate file "
                        "for each currency",
                        value=self.cell(cells, name)[:40],
                        currency=figure.currency,
                        currency2=currency,
                    ),
                )
        return currency


def _cell_at(cells: Sequence[str], place: int) -> str:
    return cells[place] if 0 <= place < len(cells) else ""
