"""Read the lines of a budget out of a treasurer's sheet: its total is the sheet's own, or the row is named. Pure."""

import csv
import io
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from fractions import Fraction
from itertools import accumulate, pairwise, takewhile

from govern.bankfiles.cells import GROUP, decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.budgets.rules.columns import (
    CODE,
    COST,
    NO_AMOUNTS,
    OWN,
    SKIP,
    TITLE,
    TOTAL,
    UNDECIDED,
    Cells,
    Column,
    Label,
    find_columns,
    find_headings,
    is_dash,
    is_figure,
    known_headings,
    label_of,
    role_of,
    speaks_of_costs,
)
from govern.kernel.currency import Money, exponent
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import action_named
from govern.tables.headings import UndecidedError, Understood
from govern.tables.sheet import ZIP, LeftOut, Row, Written, read_rows, read_workbook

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


MOST_ROWS, MOST_COLUMNS, LONGEST_FIGURE = 300, 30, 40
MOST_SHEETS, LONGEST_WORKBOOK = 50, 100_000
"""How many sheets of a workbook are kept to choose from, and how many bytes of them together."""
Rows = Sequence[tuple[int, Cells]]


@dataclass(frozen=True, slots=True)
class Setting:
    """What a sheet is read for. ``payers``: the names of each by its role; ``titles``: what is known to be a line."""

    year: int
    currency: str
    payers: Mapping[str, Collection[str]]
    titles: Collection[str] = ()


@dataclass(frozen=True, slots=True)
class SheetLine:
    """A line as the sheet has it; ``shares`` in minor units by the role of the payer."""

    code: str
    title: str
    cost: str
    shares: Mapping[str, int]


@dataclass(slots=True)
class Reading:
    """What a sheet says. With ``faults`` it has no lines. ``stated``: its own total in minor units, if it has one."""

    columns: Sequence[Column] = ()
    lines: Sequence[SheetLine] = ()
    stated: int | None = None
    left_out: list[LeftOut] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)

    @property
    def total(self) -> int:
        return sum(sum(line.shares.values()) for line in self.lines)


def find_rows(content: bytes, setting: Setting) -> Rows:
    """Return the rows of pasted cells, a CSV or an XLSX file, all of one width; InputError for what is none."""
    written = Written(delimiter="\t" if b"\t" in content and not content.startswith(ZIP) else "", percents=True)
    return fit_rows(read_rows(content, _understood(setting), written, careless=True))


def find_sheets(content: bytes, setting: Setting) -> tuple[Sequence[Row], dict[str, str]]:
    """Return the sheet of a workbook that looks most like a budget, and where it has several, all of them by name.

    Those are pasted cells; "" for one that is too large.
    """
    best, sheets = read_workbook(content, _understood(setting), Written(percents=True))
    if not sheets:
        raise InputError(_("The file is empty."))
    if len(sheets) == 1:
        return sheets[best], {}
    texts, room = dict.fromkeys(sheets, ""), LONGEST_WORKBOOK
    for name in sorted(sheets, key=lambda name: name != best)[:MOST_SHEETS]:
        with suppress(InputError):
            text = as_text(fit_rows(sheets[name]))
            if (size := len(text.encode())) <= room:
                texts[name], room = text, room - size
    return sheets[best], texts


def _understood(setting: Setting) -> Understood:
    known = known_headings(setting.payers)
    return lambda cells: len({role_of(cell, known, setting.year) for cell in cells if cell} - {UNDECIDED})


def fit_rows(found: Sequence[Row]) -> Rows:
    """Return the rows as texts, all of one width; InputError where they are too many for a budget."""
    width = max(at for _row, cells in found for at, cell in enumerate(cells, 1) if cell)
    if len(found) > MOST_ROWS or width > MOST_COLUMNS:
        told = {"rows": MOST_ROWS, "columns": MOST_COLUMNS}
        raise InputError(_("A budget can have %(rows)s rows and %(columns)s columns. Copy only its table.", **told))
    return [(row, [_plain(str(cell)) for cell in (*cells, *[""] * width)[:width]]) for row, cells in found]


def _plain(cell: str) -> str:
    """Without the stars of bold text, and the apostrophe that keeps a text from being a formula."""
    return (cell[1:] if cell.startswith(("'=", "'+", "'-", "'@")) else cell).strip("* ")


def as_text(rows: Rows) -> str:
    """Return the rows as pasted cells, each under its own number."""
    out, last = io.StringIO(), 0
    writer = csv.writer(out, delimiter="\t", lineterminator="\n")
    for number, cells in rows:
        out.write("\t\n" * min(number - last - 1, MOST_ROWS))
        writer.writerow(cells)
        last = number
    return out.getvalue()


def read_budget(rows: Rows, setting: Setting, chosen: Mapping[str, str] | None = None) -> Reading:
    """Read the lines, and check them against every sum of the sheet. ``chosen``: roles of columns by their keys."""
    known = known_headings(setting.payers)
    at = find_headings([cells for _row, cells in rows], known, setting.year)
    headings = [""] * len(rows[0][1]) if at is None else rows[at][1]
    above, below = ([], rows) if at is None else (rows[: at + 1], rows[at + 1 :])
    columns = find_columns(headings, [cells for _row, cells in below], known, setting.year, chosen or {})
    found = Reading(columns, faults=list(_column_faults(columns)))
    if found.faults:
        return found
    reader = _RowReader(columns, setting, *_decimal_in(below, columns, setting.currency))
    items = [Item(row, "", _name(cells), "", label_of(_name(cells)), {}) for row, cells in above]
    for row, cells in below:
        try:
            items.append(reader.read(row, cells))
        except InputError as refused:
            found.faults += [_in_row(row, fault) for fault in refused.faults]
    if not found.faults:
        _take_lines(found, items, reader)
    if not found.faults:
        shown = {row: " · ".join(filter(None, cells)) for row, cells in rows if not above or row != above[-1][0]}
        found.left_out = [each._replace(text=shown[each.row]) for each in found.left_out if each.row in shown]
    return found


def _name(cells: Cells) -> str:
    return next((cell for cell in cells if cell and not is_figure(cell) and not is_dash(cell)), "")


def _column_faults(columns: Sequence[Column]) -> Iterator[str]:
    names: dict[str, list[str]] = {}
    for column in columns:
        names.setdefault(column.role, []).append(column.heading or str(column.place + 1))
    if UNDECIDED in names:
        yield _("Say what these columns are: %(names)s.", names=", ".join(names[UNDECIDED]))
    elif TITLE not in names or all(role in NO_AMOUNTS for role in names):
        yield _("A budget needs a column of titles and a column of amounts.")
    for role, same in names.items():
        if len(same) > 1 and role not in {UNDECIDED, SKIP}:
            yield _("These columns mean the same: %(same)s. Keep one of them.", same=", ".join(same))


def _decimal_in(rows: Rows, columns: Sequence[Column], currency: str) -> tuple[str, bool]:
    """The decimal sign of most amounts, and whether any has as many decimals as only the result of a formula has.

    Where no amount tells, three digits behind a sign are thousands.
    """
    places = [column.place for column in columns if column.role not in NO_AMOUNTS]
    bodies = [figure.body for _row, cells in rows for at in places if (figure := figure_of(cells[at]))]
    marks, unclear, is_exact = [], [], exponent(currency) >= GROUP
    for body in (body for body in bodies if not body.isdecimal()):
        try:
            marks.append(decimal_of([body], "", currency))
            is_exact |= len(body.partition(marks[-1])[2]) >= GROUP
        except UndecidedError:
            unclear.append("." if "," in body else ",")
    return max(".,", key=(marks or unclear).count), is_exact


@dataclass(frozen=True, slots=True)
class _RowReader:
    columns: Sequence[Column]
    setting: Setting
    decimal: str
    is_exact: bool

    def read(self, row: int, cells: Cells) -> Item:
        said = {column.role: cells[column.place] for column in self.columns}
        figures = [column for column in self.columns if column.role not in NO_AMOUNTS and cells[column.place]]
        if all(cells[column.place] == column.heading for column in figures):  # the headings once more, or none
            return Item(row, said.get(CODE, ""), _name(cells), "", label_of(said[TITLE] or _name(cells)), {})
        title, cost = said[TITLE], said.get(COST, "")
        label = Label.LINE if title in self.setting.titles else label_of(title or _name(cells))
        if not title and not said.get(CODE) and not _name(cells):
            label = Label.SUBTOTAL
        amounts, parts = {}, {}
        for column in figures:
            cell = cells[column.place]
            if column.role != TOTAL and "%" in cell + column.heading and not is_dash(cell):
                parts[column.role] = self._per_cent(cell)
            elif not is_dash(cell):
                amounts[column.role] = self._amount(cell)
        if label is Label.LINE:
            if parts and any(parts.values()) and TOTAL not in amounts:
                raise InputError(_("Shares in per cent need a column with the total of the line."))
            amounts |= {role: round(part * amounts.get(TOTAL, 0)) for role, part in parts.items()}
        amounts.setdefault(TOTAL, sum(amounts.values()))
        return Item(row, said.get(CODE, ""), title, cost, label, amounts)

    def _per_cent(self, cell: str) -> Fraction:
        figure = figure_of(cell.removesuffix("%"))
        if figure and figure.sign >= 0 and len(cell) <= LONGEST_FIGURE:
            with suppress(ValueError):
                return Fraction(figure.body.replace(",", ".")) / 100
        raise InputError(_("%(text)s is no share in per cent.", text=cell[:LONGEST_FIGURE]))

    def _amount(self, cell: str) -> int:
        figure, currency = figure_of(cell), self.setting.currency
        if figure is None or len(cell) > LONGEST_FIGURE or not same_currency(figure.currency, currency):
            raise InputError(
                _("%(text)s is not an amount in %(currency)s.", text=cell[:LONGEST_FIGURE], currency=currency)
            )
        try:
            mark = decimal_of([figure.body], "", currency)
        except UndecidedError:
            mark = self.decimal
            if mark in figure.body and not self.is_exact:
                raise InputError(
                    _("%(text)s can mean two amounts. Write thousands without a separator.", text=cell)
                ) from None
        whole, _mark, rest = figure.body.partition(mark)
        if rest and not rest.isdecimal():
            raise InputError(_("%(text)s is not an amount in %(currency)s.", text=cell, currency=currency))
        exact = minor_of(replace(figure, body=whole), mark, currency, "") + Fraction(f"0.{rest}0") * 10 ** exponent(
            currency
        )
        return round(Fraction(exact) * FINE) * (figure.sign or 1)

    def shared(self, item: Item) -> Item:
        """Return a line whose payers bear its total; without a column of its own the cluster pays the rest."""
        shares = {role: fine for role, fine in item.amounts.items() if role != TOTAL}
        rest = item.total - sum(shares.values())
        if OWN not in shares and rest > 0 and all(column.role != OWN for column in self.columns):
            shares, rest = shares | {OWN: rest}, 0
        if minor(rest):
            currency = self.setting.currency
            told = {"total": Money(minor(item.total), currency), "sum": Money(minor(item.total - rest), currency)}
            raise InputError(_("Its total is %(total)s, but its shares add up to %(sum)s.", **told))
        if not item.title:
            raise InputError(_("Give a title."))
        return replace(item, amounts=shares | {TOTAL: item.total})


def _take_lines(found: Reading, items: Sequence[Item], reader: _RowReader) -> None:
    costs, income = _costs_in(items)
    negative = _("A line cannot be negative. Take it off the line that it lowers.")
    found.faults = [_in_row(item.row, negative) for item in costs if min(item.amounts.values(), default=0) < 0]
    if found.faults:
        return
    checked, lines = check_sums(costs, reader.setting.currency), list[Item]()
    for item in checked.lines:
        try:
            lines.append(reader.shared(item))
        except InputError as refused:
            found.faults += [_in_row(item.row, fault) for fault in refused.faults]
    found.faults += checked.faults if checked.lines else [_("No line of costs was found in the sheet.")]
    if not found.faults and checked.stated is None:
        found.faults += _result_faults(items, income, lines, reader.setting.currency)
    if not found.faults:
        found.stated, found.lines = checked.stated, list(_rounded(lines, costs))
        taken = {line.row for line in lines}
        found.left_out = [
            LeftOut(item.row, "", _why(item, income, checked.below)) for item in items if item.row not in taken
        ]


def _in_row(row: int, fault: str) -> str:
    return _("Row %(row)s: %(fault)s", row=row, fault=fault)


def _costs_in(items: Sequence[Item]) -> tuple[list[Item], set[int]]:
    """The rows that are neither income nor a result, and the numbers of those that are income.

    Where most costs are written with a minus, and no heading says what is income, the sign does.
    """
    income = _income_in(items)
    costs = [item for item in items if item.row not in income and item.label is not Label.RESULT]
    if sum(item.total < 0 for item in costs) <= sum(item.total > 0 for item in costs):
        return costs, income
    income = income or {item.row for item in costs if item.total > 0 and item.label is Label.LINE}
    return [
        item if item.is_sum and item.total > 0 else _turned(item) for item in costs if item.row not in income
    ], income


def _turned(item: Item) -> Item:
    return replace(item, amounts={role: -fine for role, fine in item.amounts.items()})


def _income_in(items: Sequence[Item]) -> set[int]:
    """The rows from a heading of income to its total or a heading of costs; without a heading those above its total."""
    found, since, inside = set[int](), list[int](), False
    for item in items:
        heads = not item.amounts
        if item.label is Label.COSTS or (heads and speaks_of_costs(item.title)):
            inside, since = False, []
        elif item.label is Label.INCOME and (heads or item.total):
            inside, since = True, []
        elif item.label is Label.TOTAL_INCOME:
            found.update([item.row, *since])
            inside, since = not since and item.row - 1 not in found and not inside, []
        elif item.label is Label.TOTAL and speaks_of_costs(item.title):
            inside, since = False, []
        elif not inside:
            since.append(item.row)
        if inside or (item.cost and label_of(item.cost) is Label.INCOME):
            found.add(item.row)
    return found


def _result_faults(items: Sequence[Item], income: set[int], lines: Sequence[Item], currency: str) -> Iterator[str]:
    """Compare with what is left of the income, where the sheet has no total of its costs."""
    results = [item for item in items if item.label is Label.RESULT and item.total]
    earned = [item for item in items if item.row in income and item.total]
    if len(results) != 1 or not earned:
        return
    result, totals = results[0], [item.total for item in earned if item.label is not Label.LINE]
    ours = minor((totals[-1] if totals else sum(item.total for item in earned)) - sum(line.total for line in lines))
    if abs(ours) != minor(abs(result.total)):
        told = {"row": result.row, "theirs": Money(minor(result.total), currency), "ours": Money(ours, currency)}
        yield _("Row %(row)s says %(theirs)s, but income less costs is %(ours)s.", **told)


def _rounded(lines: Sequence[Item], items: Sequence[Item]) -> Iterator[SheetLine]:
    """Yield whole minor units that add up to the exact total. The odd cent is the cluster's, if it pays any."""
    taken, so_far, group = {line.row: line for line in lines}, 0, ""
    for each in items:
        if (item := taken.get(each.row)) is None:
            group = action_named(each.title) or ""
            continue
        whole = minor(so_far + item.total) - minor(so_far)
        so_far += item.total
        shares = {role: fine // FINE for role, fine in item.amounts.items() if role != TOTAL and fine}
        last = OWN if shares.get(OWN) else max(shares, key=shares.__getitem__, default=OWN)
        shares[last] = shares.get(last, 0) + whole - sum(shares.values())
        yield SheetLine(item.code, item.title, item.cost or group, shares)


def _why(item: Item, income: Collection[int], below: Collection[int]) -> str:
    if item.row in below:
        return _("it stands below the total")
    if item.row in income:
        return _("it is income")
    return _("it is a sum") if item.total else _("it has no amount")
