"""A table of a bank with what only all of its rows together tell: the order of days, the decimal mark, directions."""

import re
from collections.abc import Mapping
from typing import Any

from govern.bankfiles.cells import Figure, decimal_of, figure_of, sign_of
from govern.bankfiles.currencies import CURRENCIES, SHARED, currency_in, currency_of, same_currency
from govern.bankfiles.headings import CELLS
from govern.bankfiles.table import Table
from govern.bankfiles.text import refuse
from govern.kernel.messages import gettext as _
from govern.tables.days import day_in, order_of
from govern.tables.headings import key_of

_ABBREVIATED = frozenset({"cr", "crdt", "credit", "dr", "dbit", "debit"})
"""Words that say credit or debit even where they stand beside some amounts only."""


class Sheet:
    """A table with what was decided over all of it."""

    def __init__(self, table: Table, given: Mapping[str, Any]) -> None:
        """Decide it, with what a map says; InputError when the rows contradict each other."""
        self.table = table
        self.warnings: list[str] = []
        self.rows = self._dated()
        days = [
            day
            for _line, cells in self.rows
            for name in ("date", "value_date")
            if (day := day_in(self.cell(cells, name)))
        ]
        self.order = order_of(days, str(given.get("date_order", "")))
        figures = [
            f
            for line, cells in self.rows
            for n in ("amount", "debit", "credit", "balance")
            if (f := self.figure(line, cells, n))
        ]
        stated, of_account = self._currency(figures), str(given.get("account_currency", ""))
        self.default_currency = of_account if of_account and same_currency(stated, of_account) else stated
        self.currencies = {currency_of(self.cell(cells, "currency")) for _line, cells in self.rows} - {None}
        meant = self.currencies or {self.default_currency}
        only = next(iter(meant)) if len(meant) == 1 else None
        self.decimal = decimal_of((figure.body for figure in figures), str(given.get("decimal", "")), only)
        self.mark = self._mark()
        self.unsigned = self._unsigned()
        self.debit_signs = {
            f.sign for line, cells in self.rows if (f := self.figure(line, cells, "debit")) and f.body.strip("0.,")
        }

    def cell(self, cells: list[str], name: str) -> str:
        """The text of a field in a row; joined where it has several columns."""
        places = self.table.columns.get(name, ())
        return " ".join(cells[place] for place in places if cells[place])

    def figure(self, line: int, cells: list[str], name: str) -> Figure | None:
        """The amount in a column, None when the cell is empty."""
        text = self.cell(cells, name)
        if text in {"", "-", "--"}:
            return None
        found = figure_of(text)
        if found is None and name not in {"balance", "fee", "gross"}:
            raise refuse(self._place(line, name), _("'%(value)s' is no amount", value=text[:40]))
        return found

    def heading(self, name: str) -> str:
        return self.titled(self.table.columns[name][0])

    def _place(self, line: int, name: str) -> str:
        return _("line %(line)s, %(column)s", line=line, column=self.heading(name))

    def titled(self, place: int) -> str:
        """The heading of a column, or its number."""
        heading = self.table.headings[place]
        return heading if heading == f"column {place + 1}" else _("column '%(heading)s'", heading=heading)

    def _mark(self) -> int:
        """The column that says credit or debit, or -1.

        Its own, or where amounts have no sign the kind of entry, or any other that says both and nothing else, or one
        with nothing but CR or DR in it.
        """
        if "mark" in self.table.columns:
            return self.table.columns["mark"][0]
        signs = {figure.sign for line, cells in self.rows if (figure := self.figure(line, cells, "amount"))}
        if signs != {0}:
            return -1
        kinds = self.table.columns.get("kind", ())
        for place in range(max(len(cells) for _line, cells in self.rows)):
            words = {key_of("".join(cells[place : place + 1])) for _line, cells in self.rows}
            both = words & CELLS["credit"] and words & CELLS["debit"]
            if words <= CELLS["credit"] | CELLS["debit"] and (place in kinds or both):
                return place
            if {""} < words | {""} <= _ABBREVIATED | {""}:
                return place
        return -1

    def sign(self, line: int, cells: list[str]) -> int:
        """The direction that a row of one amount states: 1 in, -1 out, 0 where it says nothing."""
        mark = "".join(cells[self.mark : self.mark + 1]) if self.mark >= 0 else ""
        if mark:
            return sign_of(mark, _("line %(line)s, %(column)s", line=line, column=self.titled(self.mark)))
        figure = self.figure(line, cells, "amount")
        return figure.sign if figure and figure.body.strip("0.,") else 0

    def _unsigned(self) -> int:
        """The direction of amounts that state none: in, unless others are marked as credits and none as a debit.

        0 where a column marks others as either: then nobody can say.
        """
        signs = {self.sign(line, cells) for line, cells in self.rows} - {0}
        if self.mark >= 0 and len(signs) > 1:
            return 0
        return -1 if signs == {1} else 1

    def _dated(self) -> list[tuple[int, list[str]]]:
        """Rows with a date. Others before or after them are told; one among them refuses the file."""
        filled = [(line, cells) for line, cells in self.table.rows if any(cells)]
        dated = [index for index, (_line, cells) in enumerate(filled) if day_in(self.cell(cells, "date"))]
        for line, cells in () if dated else filled:
            # A footer has words here. A day that cannot be read must not make a statement without entries.
            if re.search(r"\d", text := self.cell(cells, "date")):
                raise refuse(self._place(line, "date"), _("'%(value)s' is no date", value=text[:40]))
        kept = []
        for index, (line, cells) in enumerate(filled):
            if day_in(self.cell(cells, "date")):
                if self._is_movement(line, cells):
                    kept.append((line, cells))
            elif any(self.cell(cells, name) for name in ("amount", "debit", "credit")):
                self._undated(line, cells, last=not dated or index > dated[-1])
        return kept

    def _undated(self, line: int, cells: list[str], *, last: bool) -> None:
        text = self.cell(cells, "date")
        if not last and key_of(text) not in CELLS["pending"] and not self._unbooked(cells):
            raise refuse(self._place(line, "date"), _("'%(value)s' is no date", value=text[:40]))
        self.warnings.append(_("line %(line)s: a row without a date is left out.", line=line))

    def _unbooked(self, cells: list[str]) -> str:
        """The word of a status column that says the entry is not booked, or ""."""
        words = (key_of(cells[place]) for place in self.table.columns.get("status", ()) if place < len(cells))
        return next((word for word in words if word in CELLS["pending"] | CELLS["failed"]), "")

    def _is_movement(self, line: int, cells: list[str]) -> bool:
        status = self._unbooked(cells)
        total = next((cell for cell in cells if key_of(cell) in CELLS["totals"]), "")
        if status:
            self.warnings.append(
                _("line %(line)s: an entry that is not booked (%(status)s) is left out.", line=line, status=status)
            )
        elif total:
            self.warnings.append(
                _("line %(line)s: a balance or sum of the bank (%(total)s) is left out.", line=line, total=total)
            )
        return not status and not total

    def _currency(self, figures: list[Figure]) -> str | None:
        """The currency of rows that name none: what the headings say, the amounts, or the lines above the table."""
        constant = self.table.constants.get("currency")
        if constant:
            return constant
        places = [
            place for name in ("amount", "credit", "debit", "balance") for place in self.table.columns.get(name, ())
        ]
        headings = [currency_in(heading) for place in places for heading in self.table.headings[place : place + 1]]
        stated = next((code for code in (*headings, *(figure.currency for figure in figures)) if code), None)
        if stated not in {None, *SHARED}:
            return stated
        text = " ".join(cell for _line, cells in self.table.before for cell in cells)
        named = {word for word in re.findall(r"\b[A-Z]{3}\b", text) if word in CURRENCIES}
        return named.pop() if len(named) == 1 and same_currency(stated, min(named)) else stated

    def currency(self, line: int, cells: list[str]) -> str | None:
        """The currency of a row; InputError when its amount is in another."""
        said = self.cell(cells, "currency")
        currency = currency_of(said) or self.default_currency
        if self.default_currency and same_currency(currency, self.default_currency):
            currency = self.default_currency
        if said and not currency_of(said) and self.currencies:
            raise refuse(self._place(line, "currency"), _("'%(value)s' is no currency", value=said[:40]))
        for name in ("amount", "debit", "credit"):
            figure = self.figure(line, cells, name)
            if figure and currency and not same_currency(figure.currency, currency):
                raise refuse(
                    self._place(line, name),
                    _(
                        "'%(value)s' is in %(currency)s, others are in %(currency2)s. Make a file of each currency",
                        value=self.cell(cells, name)[:40],
                        currency=figure.currency,
                        currency2=currency,
                    ),
                )
        return currency
