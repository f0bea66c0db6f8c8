"""The choices beside a sheet: what its rows and columns can be, and what the page sends back."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal
from itertools import groupby
from typing import NamedTuple

from flask_babel import gettext as _

from govern.budgets.forms.drafting import Drafting
from govern.budgets.forms.drafts import ANSWER, DraftForm
from govern.budgets.rules import columns, marks, sides
from govern.budgets.rules.amount_columns import AMOUNTS
from govern.budgets.rules.carrying import level_of
from govern.budgets.rules.columns import Column
from govern.budgets.rules.sheets import ACCEPT, GROUPS, Reading
from govern.budgets.rules.tables import Table
from govern.kernel.currency import exponent
from govern.kernel.messages import pgettext

NEW_PUBLIC = "new-public"
NEW_PRIVATE = "new-private"
"""Roles of a sheet's column that add a payer for it."""
MOST_NAMED = 12
"""More runs of rows than this are counted and not named. The sheet shows what each is read as."""
COLUMNS_IN_VIEW = 5
_UNROUNDED = re.compile(r"-?[1-9]\d{0,14}\.\d{4,}")


class Choice(NamedTuple):
    """A list to choose from. The value "" stands for no mark, so that what was only read is read anew each time."""

    key: str
    options: Mapping[str, str]
    value: str

    @property
    def name(self) -> str:
        return self.key if self.key.startswith(("row-", "column-")) else ANSWER + self.key


@dataclass(frozen=True, slots=True)
class Marking:
    """``rows``: for each row its choice in each table. ``carried``: marks for which the page has no control.

    ``sent_back``: all that the page sends if nobody changes it. ``guessed``, ``left_out`` and ``evened`` name rows.
    """

    amounts: Choice | None
    columns: Mapping[str, Choice]
    rows: Mapping[int, list[tuple[Choice, Table]]]
    carried: marks.Marks
    sent_back: marks.Marks
    guessed: str
    left_out: str
    evened: str
    order: list[Column]

    @staticmethod
    def show(cell: str, currency: str) -> str:
        """Return a cell as a spreadsheet shows it, with the result of a formula rounded."""
        if not _UNROUNDED.fullmatch(cell):
            return cell
        step = Decimal(10) ** -max(exponent(currency), 2)
        return str(Decimal(cell).quantize(step, ROUND_HALF_UP))


def offer_marks(reading: Reading, drafting: Drafting) -> Marking:
    roles = list_roles(drafting)
    of_columns = {}
    for column in reading.columns:
        # The amounts have a choice of their own, so that there cannot be two columns of them.
        hidden = {columns.UNDECIDED, columns.TOTAL} - {column.role}
        offered = {role: words for role, words in roles.items() if role not in hidden}
        of_columns[column.key] = _choose(column.key, offered, column.role, reading.marks)
    amounts = _offer_amounts(reading)
    rows = _offer_kinds(reading)
    choices = [amounts, *of_columns.values(), *(choice for row in rows.values() for choice, _table in row)]
    shown = {choice.key: choice.value for choice in choices if choice}
    shown |= {question.key: question.answer for question in reading.questions}
    is_accepted = reading.differences and reading.marks.get(ACCEPT) == reading.acceptance
    shown[ACCEPT] = reading.acceptance if is_accepted else ""
    if reading.groups:
        shown[GROUPS] = "yes" if reading.marks.get(GROUPS) == "yes" else ""
    carried = {key: value for key, value in reading.marks.items() if key not in shown and not key.startswith("column-")}
    return Marking(
        amounts=amounts,
        columns=of_columns,
        rows=rows,
        carried=carried,
        sent_back=carried | {key: value for key, value in shown.items() if value},
        guessed=_name_rows(reading.guessed, reading),
        left_out=_name_rows(reading.left_out, reading),
        evened=_name_rows(reading.evened, reading),
        order=_order_columns(reading),
    )


def _order_columns(reading: Reading) -> list[Column]:
    """Return the columns as they are shown. In a wide sheet those that are read come first, to be in view."""
    if len(reading.columns) <= COLUMNS_IN_VIEW or reading.beside:
        return list(reading.columns)
    naming_totals = {level_of(cells) for row, cells in reading.rows if row in reading.table.ours}
    return sorted(reading.columns, key=lambda each: each.role == columns.SKIP and each.place not in naming_totals)


def _choose(key: str, options: Mapping[str, str], as_read: str, chosen: marks.Marks) -> Choice:
    """Return a choice whose options keep their order, because an arrow key chooses the next one at once."""
    mark = chosen.get(key, "").partition(" ")[0]
    if mark and mark in options:
        return Choice(key, {**options, "": _("Detect automatically")}, mark)
    unmarked = {"" if value == as_read else value: words for value, words in options.items()}
    if "" not in unmarked:
        unmarked = {"": "\N{EN DASH}", **unmarked}
    return Choice(key, unmarked, "")


def _offer_amounts(reading: Reading) -> Choice | None:
    """Return the choice among the columns that have figures, or None where there is nothing to choose."""
    options = {}
    for column in reading.columns:
        has_figures = any(columns.is_figure(cells[column.place]) for _row, cells in reading.rows)
        if has_figures and column.key not in reading.marks:
            options[column.key] = column.name
    as_read = next((column.key for column in reading.columns if column.role == columns.TOTAL), columns.PART)
    if options.keys() <= {as_read}:
        return None
    if reading.is_column_guessed or as_read == columns.PART:
        options[columns.PART] = _("The sum of several columns")
    return _choose(AMOUNTS, options, as_read, reading.marks)


def _offer_kinds(reading: Reading) -> dict[int, list[tuple[Choice, Table]]]:
    words = _name_marks()
    income = [column.place for column in reading.columns if column.role == columns.INCOME]
    costs = [column.place for column in reading.columns if column.role not in columns.NO_AMOUNTS]
    has_levels = len({level_of(cells) for row, cells in reading.rows if row in reading.table.counted}) > 1
    rows = {}
    for row, cells in reading.rows:
        choices = []
        key = marks.key_of_row(row)
        beside = reading.beside
        if beside and row in beside.kinds and cells[income[0]]:
            options = {mark: words[mark] for mark in sides.MARKS}
            choices.append((_choose(marks.key_of_income(row), options, beside.kinds[row], reading.marks), beside))
        if not choices or key in reading.marks or any(cells[place] for place in costs):
            # A row that could not be read is not left out until somebody says so.
            kind = "" if row in reading.table.unread else reading.table.kinds.get(row, "")
            out = marks.COST_OUT if choices else marks.OUT
            offered = {marks.HEADING, out, *marks.FROM_HERE, reading.marks.get(key)}
            has_figures = any(map(columns.is_figure, cells))
            if has_figures:
                offered |= {*marks.SIDES, marks.LESS, marks.SUM}
            if has_figures and has_levels:
                offered.add(marks.LEVEL)
            if kind in {marks.HEADING, marks.SUM} or not has_figures or reading.marks.get(key) in marks.WITH_ROWS:
                offered.update(marks.WITH_ROWS)
            options = {mark: text for mark, text in words.items() if mark in offered}
            choice = _choose(key, options, out if kind == marks.OUT else kind, reading.marks)
            choices.append((choice, reading.table))
        rows[row] = choices if income < costs else choices[::-1]
    return rows


def _name_marks() -> dict[str, str]:
    sides_and_out = {marks.INCOME: _("Income"), marks.COST: _("Expense"), marks.OUT: _("Left out")}
    return {
        marks.LINE: _("Line"),
        marks.INCOME: _("Income"),
        marks.COST: _("Expense"),
        marks.LESS: _("Deduction"),
        marks.HEADING: pgettext("row of a sheet", "Heading"),
        marks.SUM: _("Total"),
        marks.OUT: _("Left out"),
        marks.COST_OUT: _("Left out"),
        **{
            mark: _("%(kind)s, including the rows under it", kind=sides_and_out[kind])
            for mark, kind in marks.WITH_ROWS.items()
        },
        **{
            mark: _("%(kind)s from this row onwards", kind=sides_and_out[kind])
            for mark, kind in marks.FROM_HERE.items()
        },
        marks.LEVEL: _("Only rows with the same indentation as this one"),
    }


def _name_rows(rows: Collection[int], reading: Reading) -> str:
    """Return the numbers of rows, with a dash for those that follow each other."""
    names = []
    for is_named, run in groupby((row for row, _cells in reading.rows), key=lambda row: row in rows):
        first, *others = run
        if is_named:
            names.append(f"{first}\N{EN DASH}{others[-1]}" if others else str(first))
    if len(names) > MOST_NAMED:
        return str(_("%(rows)s and others (%(number)s in all)", rows=", ".join(names[:MOST_NAMED]), number=len(rows)))
    return ", ".join(names)


def read_marks(drafting: Drafting, form: DraftForm) -> dict[str, str]:
    """Return the marks and answers that were chosen, those of rows and columns as far as they are on offer."""
    offered = list_roles(drafting)
    chosen = {}
    for key, role in form.chosen().items():
        if key.startswith("row-"):
            if role in marks.OF_ROWS:
                chosen[key] = role
        elif not key.startswith("column-"):
            chosen[key] = role
        elif role in {NEW_PUBLIC, NEW_PRIVATE}:
            # No two columns may have the same role, but each of several may be a new payer.
            chosen[key] = f"{role} {key}"
        elif role in offered:
            chosen[key] = role
    return chosen


def list_roles(drafting: Drafting) -> dict[str, str]:
    """Return what a column of a sheet can be, with the words for each."""
    return {
        columns.UNDECIDED: _("Choose"),
        columns.CODE: _("Code"),
        columns.TITLE: _("Title"),
        columns.GROUP: _("Group"),
        columns.COST: _("Type of expense"),
        columns.TOTAL: _("Amount"),
        columns.PART: _("Part of the amount"),
        columns.INCOME: _("Income"),
        **drafting.columns,
        columns.OWN: _("Cluster's contribution"),
        NEW_PUBLIC: _("New public funder"),
        NEW_PRIVATE: _("New private funder"),
        columns.SKIP: _("Left out"),
    }
