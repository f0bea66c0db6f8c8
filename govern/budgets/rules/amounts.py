"""Reading the rows of a sheet into amounts by payer. Pure."""

import re
from collections import Counter
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from fractions import Fraction

from govern.bankfiles.cells import GROUP, decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.budgets.rules import columns as roles
from govern.budgets.rules import marks
from govern.budgets.rules.columns import (
    NO_AMOUNTS,
    OWN,
    TOTAL,
    Cells,
    Column,
    Label,
    from_first_words,
    is_dash,
    is_figure,
    is_note,
    label_of,
    names_amounts,
)
from govern.budgets.rules.sheet_files import LONGEST_FIGURE, Rows, Setting
from govern.budgets.rules.sums import FINE, Item, to_minor
from govern.kernel.currency import Money, exponent
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.headings import UndecidedError


def make_reader(rows: Rows, columns: Sequence[Column], setting: Setting) -> RowReader:
    """Return a reader of these columns that knows how the sheet writes its amounts."""
    decimal, is_exact = _decimal_in(rows, columns, setting.currency)
    in_fractions = set()
    if any(column.role == TOTAL for column in columns):
        payers = [column for column in columns if column.role not in {*NO_AMOUNTS, TOTAL}]
        in_fractions = {column.place for column in payers if _holds_fractions(rows, column)}
    titles = Counter(cells[column.place] for _row, cells in rows for column in columns if column.role == roles.TITLE)
    return RowReader(
        columns=columns,
        setting=setting,
        decimal=decimal,
        is_exact=is_exact,
        in_fractions=in_fractions,
        repeated={title for title, uses in titles.items() if uses > 1},
    )


def _holds_fractions(rows: Rows, column: Column) -> bool:
    """Return whether no figure of a column is above 1. ODS and XLS files give a share of 50% as 0.5."""
    cells = [cells[column.place] for _row, cells in rows if is_figure(cells[column.place])]
    return all(re.fullmatch(r"0(?:[.,]\d+)?|1", cell) for cell in cells)


def in_row(row: int, fault: str) -> str:
    return _("Row %(row)s: %(fault)s", row=row, fault=fault)


def name_of_row(cells: Cells) -> str:
    """Return the first cell of a row that is text, or ""."""
    return next((cell for cell in cells if cell and not is_figure(cell) and not is_dash(cell)), "")


def _decimal_in(rows: Rows, columns: Sequence[Column], currency: str) -> tuple[str, bool]:
    """Return the decimal sign of most amounts, and whether three digits behind it can be decimals.

    They can in a currency with three, and in a sheet that shows the unrounded results of formulas.
    """
    places = [column.place for column in columns if column.role not in NO_AMOUNTS]
    marks = []
    guessed_marks = []
    is_exact = exponent(currency) >= GROUP
    for _row, cells in rows:
        for place in places:
            figure = figure_of(cells[place])
            if figure is None or figure.body.isdecimal():
                continue
            try:
                mark = decimal_of([figure.body], "", currency)
            except UndecidedError:
                # Where no other amount tells, the sign in "1,200" separates thousands.
                guessed_marks.append("." if "," in figure.body else ",")
                continue
            marks.append(mark)
            _whole, _mark, decimals = figure.body.partition(mark)
            if len(decimals) >= GROUP:
                is_exact = True
    votes = marks or guessed_marks
    return max(".,", key=votes.count), is_exact


@dataclass(frozen=True, slots=True)
class RowReader:
    """Reads rows by the roles of their columns.

    ``in_fractions``: the places of those that write a half as 0.5. ``repeated``: the titles that several rows have.
    """

    columns: Sequence[Column]
    setting: Setting
    decimal: str
    is_exact: bool
    in_fractions: Collection[int]
    repeated: Collection[str]

    def read(self, row: int, cells: Cells, mark: str = "") -> Item:
        """Return a row with its amounts by payer. Raise InputError for a figure that is no amount."""
        by_role = {column.role: cells[column.place] for column in self.columns}
        code = by_role.get(roles.CODE, "")
        title = by_role.get(roles.TITLE) or name_of_row(cells)
        label = label_of(title)
        item = Item(row=row, title=title, label=label, code=code, group=by_role.get(roles.GROUP, ""), mark=mark)
        filled = [column for column in self.columns if column.role not in NO_AMOUNTS and cells[column.place]]
        if mark == marks.HEADING or (is_note(cells) and mark not in marks.LINES):
            return item
        if not filled:
            return self._without_amount(item, cells)
        if all(cells[column.place] == column.heading for column in filled):
            return self.read_headings(row, cells)
        texts = [cells[column.place] for column in filled]
        if label in {Label.INCOME, Label.COSTS} and not any(map(is_figure, texts)):
            return item
        is_bare = not by_role.get(roles.TITLE) and not any(character.isdecimal() for character in "".join(cells))
        if is_bare or (mark not in marks.LINES and all(map(names_amounts, texts))):
            # The headings of the columns go on in a second row.
            return Item(row=row, title="", label=Label.LINE)
        if len(texts) == 1 and not is_dash(texts[0]) and not any(map(str.isdecimal, texts[0])):
            return replace(item, unread=texts[0][:LONGEST_FIGURE])
        if not title and not code and mark not in marks.LINES:
            label = Label.SUBTOTAL
        elif mark in marks.LINES or title in self.setting.titles:
            # A line of an earlier budget is a line, even if its title sounds like a sum.
            label = Label.LINE
        # Only a line is divided by its percentages. A sum is checked by its amounts alone.
        amounts = self._amounts(cells, filled, is_line=label is Label.LINE and mark != marks.SUM)
        is_outdented = bool(title) and any(
            column.role == roles.TITLE and not cells[column.place] and title in cells[: column.place]
            for column in self.columns
        )
        return replace(item, label=label, cost=by_role.get(roles.COST, ""), amounts=amounts, is_outdented=is_outdented)

    def _without_amount(self, item: Item, cells: Cells) -> Item:
        """Return a row that has nothing in the columns of amounts. With a figure elsewhere, it is no heading."""
        of_codes = {column.place for column in self.columns if column.role == roles.CODE}
        behind_words = from_first_words([cell for place, cell in enumerate(cells) if place not in of_codes])
        figures = [cell for cell in behind_words if is_figure(cell)]
        name = name_of_row(cells)
        # A second table may be narrower than the first, so that its amounts stand below the titles.
        if name and figures == [item.title]:
            label = Label.LINE if item.mark in marks.LINES else label_of(name)
            return Item(item.row, name, label, {TOTAL: self.read_amount(item.title)}, mark=item.mark)
        if item.mark in marks.LINES:
            raise InputError(
                _("No amount was found. If it is in another column, mark that column as “Part of the amount”.")
            )
        has_figure = bool(figures) or any(map(is_dash, behind_words))
        if has_figure and item.label not in {Label.INCOME, Label.COSTS}:
            return replace(item, amounts={TOTAL: 0})
        return item

    def read_headings(self, row: int, cells: Cells) -> Item:
        """Return a row that names the columns. It may say whether income or costs follow, or name a new group."""
        column = next((column for column in self.columns if column.role == roles.TITLE), self.columns[0])
        title = cells[column.place]
        label = label_of(title)
        names_the_column = title == column.heading or title in self.repeated
        if names_the_column and label not in {Label.INCOME, Label.COSTS}:
            return Item(row=row, title="", label=Label.LINE)
        return Item(row=row, title=title, label=label)

    def _amounts(self, cells: Cells, filled: Sequence[Column], *, is_line: bool) -> dict[str, int]:
        amounts: dict[str, int] = {}
        fractions = {}
        for column in filled:
            cell = cells[column.place]
            if is_dash(cell):
                continue
            if column.role == roles.PART:
                amounts[OWN] = amounts.get(OWN, 0) + self.read_amount(cell)
            elif column.place in self.in_fractions:
                fractions[column.role] = self._per_cent(cell) * 100
            elif column.role != TOTAL and "%" in cell + column.heading:
                fractions[column.role] = self._per_cent(cell)
            else:
                amounts[column.role] = amounts.get(column.role, 0) + self.read_amount(cell)
        if is_line:
            if any(fractions.values()) and TOTAL not in amounts:
                raise InputError(_("To use percentages, the sheet needs a column with the total for each budget line."))
            for role, fraction in fractions.items():
                amounts[role] = round(fraction * amounts.get(TOTAL, 0))
        amounts.setdefault(TOTAL, sum(amounts.values()))
        return amounts

    def _per_cent(self, cell: str) -> Fraction:
        figure = figure_of(cell.strip("%"))
        if figure and figure.sign >= 0 and len(cell) <= LONGEST_FIGURE:
            with suppress(ValueError):
                return Fraction(figure.body.replace(",", ".")) / 100
        raise InputError(_("%(text)s is not a percentage.", text=cell[:LONGEST_FIGURE]))

    def read_amount(self, cell: str) -> int:
        """Return the amount in a cell, in millionths of a minor unit."""
        figure = figure_of(cell)
        currency = self.setting.currency
        if figure is None or len(cell) > LONGEST_FIGURE or not same_currency(figure.currency, currency):
            raise InputError(
                _("%(text)s is not an amount in %(currency)s.", text=cell[:LONGEST_FIGURE], currency=currency)
            )
        try:
            mark = decimal_of([figure.body], "", currency)
        except UndecidedError:
            mark = self.decimal
            # "1.200" in a sheet with decimal points and cents is more likely a slip for 1200 than an amount of 1.2.
            if mark in figure.body and not self.is_exact:
                raise InputError(
                    _(
                        "%(text)s could be read as two different amounts. "
                        "Enter the amount without a thousands separator.",
                        text=cell,
                    )
                ) from None
        whole, _mark, decimals = figure.body.partition(mark)
        if decimals and not decimals.isdecimal():
            raise InputError(_("%(text)s is not an amount in %(currency)s.", text=cell, currency=currency))
        # The decimals are read apart, because ``minor_of`` refuses fractions of a minor unit.
        whole_minor = minor_of(replace(figure, body=whole), mark, currency, "")
        decimals_minor = Fraction(f"0.{decimals}0") * 10 ** exponent(currency)
        return round(Fraction(whole_minor + decimals_minor) * FINE * self.setting.unit) * (figure.sign or 1)

    def shared(self, item: Item) -> Item:
        """Return a line whose shares add up to its total, or refuse it."""
        shares = {role: fine for role, fine in item.amounts.items() if role != TOTAL}
        rest = item.total - sum(shares.values())
        has_own_column = any(column.role == OWN for column in self.columns)
        if rest > 0 and not has_own_column:
            # A sheet that lists only the other payers leaves the rest to the cluster.
            shares[OWN] = rest
        elif to_minor(rest):
            total = Money(to_minor(item.total), self.setting.currency)
            added = Money(to_minor(item.total - rest), self.setting.currency)
            raise InputError(_("The total is %(total)s, but the shares add up to %(sum)s.", total=total, sum=added))
        # A row without words can be given its name among the lines.
        return replace(item, title=item.title or item.code or str(item.row), amounts=shares | {TOTAL: item.total})
