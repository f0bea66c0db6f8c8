"""Read the lines of a budget out of a treasurer's sheet. Marks correct what is misread. Pure."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from govern.budgets.rules import marks
from govern.budgets.rules.amount_columns import settle_columns
from govern.budgets.rules.amounts import RowReader, in_row, make_reader, name_of_row
from govern.budgets.rules.columns import (
    COST,
    GROUP,
    INCOME,
    NO_AMOUNTS,
    OWN,
    PART,
    SKIP,
    TITLE,
    TOTAL,
    UNDECIDED,
    Cells,
    Column,
    Label,
    find_columns,
    find_headings,
    is_figure,
    is_note,
    known_headings,
    label_of,
)
from govern.budgets.rules.deductions import Netting, ask_which_line, name_of, with_sign
from govern.budgets.rules.groups import BETWEEN, join_title
from govern.budgets.rules.levels import propose_level, with_titles_of_level
from govern.budgets.rules.limits import kind_of
from govern.budgets.rules.lowered import Deduction
from govern.budgets.rules.marks import Marks, Question, ask
from govern.budgets.rules.paths import find_paths
from govern.budgets.rules.sheet_files import MOST_LINES, Rows, Setting, find_large_unit
from govern.budgets.rules.sides import read_income_side
from govern.budgets.rules.sums import FINE, Item, add_up, to_minor
from govern.budgets.rules.tables import Table, read_table
from govern.budgets.rules.totals import Totals, compare_totals
from govern.budgets.rules.unticked import Structure
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import action_named

GROUPS = "groups"
"""The key of the choice to take rows without figures as the headings of groups."""
UNIT = "unit"
ACCEPT = "accept"
"""The keys of the answers about thousands, and about totals that differ."""


@dataclass(frozen=True, slots=True)
class SheetLine:
    """A line as the sheet has it, with its group in ``title``. ``shares``: minor units by the role of the payer.

    ``deductions``: the negative rows that have lowered them, each with that role.
    """

    row: int
    code: str
    title: str
    cost: str
    shares: Mapping[str, int]
    is_evened: bool = False
    deductions: tuple[tuple[str, Deduction], ...] = ()


@dataclass(slots=True)
class Reading:
    """What a sheet says. Its lines must not be saved while it ``is_stopped``.

    ``marks``: what the treasurer chose. ``beside``: the table of income, where that has a column of its own.
    ``earned``: the rows of income. ``groups``: headings without a sum, which can be taken as groups.
    """

    rows: Rows = ()
    marks: Marks = field(default_factory=dict)
    columns: Sequence[Column] = ()
    is_column_guessed: bool = False
    table: Table = field(default_factory=Table)
    beside: Table | None = None
    totals: Totals = field(default_factory=Totals)
    lines: Sequence[SheetLine] = ()
    earned: Sequence[SheetLine] = ()
    groups: Sequence[str] = ()
    questions: list[Question] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)

    @property
    def tables(self) -> list[Table]:
        return [self.table, self.beside] if self.beside else [self.table]

    @property
    def total(self) -> int:
        return sum(sum(line.shares.values()) for line in self.lines)

    @property
    def stated(self) -> int | None:
        return self.totals.stated.get(marks.COST)

    @property
    def income(self) -> int | None:
        if not self.earned:
            return None
        return sum(sum(line.shares.values()) for line in self.earned)

    @property
    def guessed(self) -> set[int]:
        return {row for table in self.tables for row in table.guessed}

    @property
    def left_out(self) -> set[int]:
        """Return the rows with a figure among the amounts that is neither counted nor a total."""
        rows = set()
        for column in self.columns:
            if column.is_aside or column.role == TITLE:
                continue
            table = self.beside if self.beside and column.role == INCOME else self.table
            for row, cells in self.rows:
                cell = cells[column.place]
                has_figure = cell != column.heading and any(sign.isdecimal() and int(sign) for sign in cell)
                if has_figure and row not in table.counted and row not in table.ours:
                    rows.add(row)
        return rows

    @property
    def evened(self) -> set[int]:
        """Return the rows that are rounded the other way, so that the lines add up to the sheet's total."""
        return {line.row for line in (*self.lines, *self.earned) if line.is_evened}

    @property
    def differences(self) -> list[str]:
        """Return where the draft would not be what the sheet says."""
        return [*(text for table in self.tables for text in table.unread.values()), *self.totals.differences]

    @property
    def acceptance(self) -> str:
        """Return the answer that accepts just these differences, with just these totals."""
        compared = [[sorted(table.unread), sorted(map(list, table.ours.items()))] for table in self.tables]
        return digest([self.totals.ours, compared])

    @property
    def is_stopped(self) -> bool:
        is_unaccepted = bool(self.differences) and self.marks.get(ACCEPT) != self.acceptance
        return bool(self.faults) or is_unaccepted or not all(question.answer for question in self.questions)


def read_budget(rows: Rows, setting: Setting, chosen: Marks | None = None) -> Reading:
    """Read the lines, and check them against every sum of the sheet. ``chosen``: the treasurer's marks and answers."""
    chosen = marks.with_rows_left_out(chosen or {})
    known = known_headings(setting.payers)
    place = find_headings([cells for _row, cells in rows], known, setting.year)
    if place is None:
        _row, first_cells = rows[0]
        heading_row = 0
        headings: Cells = [""] * len(first_cells)
    else:
        heading_row, headings = rows[place]
    below = [(row, cells) for row, cells in rows if row > heading_row]
    named = find_columns(headings, [cells for _row, cells in below], known, setting.year, chosen)
    named = [_check_kinds(column, named, below, setting, chosen) for column in named]
    columns, questions, is_guess = settle_columns(named, below, setting, chosen)
    columns = _with_other_columns(columns, headings, rows, chosen)
    chosen = {**chosen, **propose_level(below, make_reader(below, columns, setting), chosen)}
    columns = with_titles_of_level(columns, below, chosen)
    reading = Reading(rows=rows, marks=chosen, columns=columns, questions=questions, is_column_guessed=is_guess)
    reading.faults += _column_faults(columns)
    if reading.faults:
        return reading
    setting = replace(setting, unit=_ask_about_unit(reading, heading_row))
    reader = make_reader(below, columns, setting)
    reading.beside = read_income_side(below, columns, setting, chosen)
    reading.table = read_table(rows, reader, heading_row, chosen, marks.COST if reading.beside else "")
    reading.totals = compare_totals(reading.tables, setting.currency)
    try:
        _take_lines(reading, reader, chosen)
    except InputError as refused:
        reading.faults += refused.faults
    return reading


def _with_other_columns(columns: Sequence[Column], headings: Cells, rows: Rows, chosen: Marks) -> list[Column]:
    """Add the columns that have nothing below their heading, so that the whole sheet is shown."""
    by_place = {column.place: column for column in columns}
    for place, heading in enumerate(headings):
        if place not in by_place and any(cells[place] not in {"", heading} for _row, cells in rows):
            column = Column(place, heading, SKIP)
            by_place[place] = replace(column, role=chosen.get(column.key, SKIP))
    return [by_place[place] for place in sorted(by_place)]


def _ask_about_unit(reading: Reading, heading_row: int) -> int:
    """Ask where a heading, a total or a note speaks of thousands. Return what the amounts are multiplied by."""
    no_lines = []
    for row, cells in reading.rows:
        if row <= heading_row or not any(map(is_figure, cells)) or label_of(name_of_row(cells)) is not Label.LINE:
            no_lines.append((row, cells))
    words = find_large_unit(no_lines)
    if not words:
        return 1
    text = _("The sheet says “%(words)s”. How are the amounts expressed?", words=words)
    options = {"1": _("In full"), "1000": _("In thousands"), "1000000": _("In millions")}
    question = ask(UNIT, text, options, reading.marks)
    reading.questions.append(question)
    return int(question.answer or 1)


def _check_kinds(column: Column, columns: Sequence[Column], rows: Rows, setting: Setting, chosen: Marks) -> Column:
    """Take a column for the kind of cost only where most of it is in the list. Any other may name the groups."""
    if column.role != COST or column.key in chosen:
        return column
    names = {cells[column.place] for _row, cells in rows if not is_note(cells)} - {"", column.heading}
    listed = [name for name in names if action_named(name) or kind_of(name, setting.kinds) in setting.kinds]
    # Such a column may be all that tells income from costs.
    if 2 * len(listed) >= len(names) or any(label_of(name) is Label.INCOME for name in names):
        return column
    is_before_title = any(other.role == TITLE and column.place < other.place for other in columns)
    has_groups = any(other.role == GROUP for other in columns)
    return replace(column, role=GROUP if is_before_title and not has_groups else SKIP)


def _column_faults(columns: Sequence[Column]) -> Iterator[str]:
    """Yield what keeps the columns from being read: one is undecided, missing or there twice."""
    names: dict[str, list[str]] = {}
    for column in columns:
        names.setdefault(column.role, []).append(column.name)
    if UNDECIDED in names:
        yield _("Specify what these columns contain: %(names)s.", names=names[UNDECIDED])
    elif TITLE not in names or all(role in NO_AMOUNTS for role in names):
        yield _("A budget needs a column of titles and a column of amounts.")
    for role, same in names.items():
        if len(same) > 1 and role not in {UNDECIDED, SKIP, PART}:
            yield _(
                "These columns are marked as containing the same information: %(same)s. Keep only one of them.",
                same=same,
            )


def _take_lines(reading: Reading, reader: RowReader, chosen: Marks) -> None:
    """Fill in the lines and the income of a reading. Raise InputError where they cannot be part of a budget."""
    currency = reader.setting.currency
    costs = _net_lines(reading, reading.table, marks.COST, reader.shared, currency)
    earned = []
    for table in reading.tables:
        earned += _net_lines(reading, table, marks.INCOME, _with_own_rest, currency)
    if not costs:
        raise InputError(_("No expense lines were found in the sheet."))
    if len(costs) + len(earned) > MOST_LINES:
        raise InputError(_("A budget can have up to %(most)s lines. Leave out the detail rows.", most=MOST_LINES))
    if reading.stated is None and (aside := _find_total_aside(costs, reading.rows, reader)):
        reading.totals.stated[marks.COST] = aside
    reading.lines = _group_lines(reading, costs, Structure(reading.table.items, reading.table.layout), chosen)
    if earned:
        reading.earned = list(_rounded(earned, {line.row: () for line in earned}))


def _net_lines(reading: Reading, table: Table, side: str, share: Callable[[Item], Item], currency: str) -> list[Item]:
    """Return the lines of a side with everybody's share, less the negative rows that a person has placed."""
    lines: list[Item] = []
    deductions: list[Item] = []
    faults = []
    for item in table.lines_of(side):
        try:
            shared = share(with_sign(item, 1))
        except InputError as refused:
            faults += [in_row(item.row, fault) for fault in refused.faults]
            continue
        if any(to_minor(fine) < 0 for fine in shared.amounts.values()):
            faults.append(in_row(item.row, _("A funder's share cannot be negative.")))
        elif item.total < 0:
            deductions.append(shared)
        else:
            lines.append(shared)
    if faults:
        raise InputError(faults)
    netting = Netting(lines)
    for deduction in deductions:
        _place_row(reading, table, netting, deduction, currency)
    return list(netting.lines.values())


def _place_row(reading: Reading, table: Table, netting: Netting, deduction: Item, currency: str) -> None:
    """Ask which line a negative row lowers, and subtract it there once that is answered."""
    ways = {"+".join(map(str, way)): way for way in netting.list_ways(deduction)}
    options = {value: netting.describe(way, currency) for value, way in ways.items()}
    if table is reading.beside:
        key = marks.key_of_income(deduction.row)
        out = marks.OUT
    else:
        key = marks.key_of_row(deduction.row)
        out = marks.COST_OUT if reading.beside else marks.OUT
    options[out] = _("None: leave the row out")
    question = ask_which_line(key, deduction, options, currency, reading.marks)
    reading.questions.append(question)
    if way := ways.get(question.answer):
        netting.subtract(deduction, way)
        table.bearers[deduction.row] = [name_of(netting.lines[row]) for row in way]


def _with_own_rest(income: Item) -> Item:
    """Return a row of income in which all that no payer's column holds is the cluster's own."""
    of_payers = sum(fine for role, fine in income.amounts.items() if role not in {TOTAL, OWN})
    return replace(income, amounts={**income.amounts, OWN: income.total - of_payers})


def _group_lines(reading: Reading, costs: Sequence[Item], structure: Structure, chosen: Marks) -> list[SheetLine]:
    """Return the lines in their groups, and offer the further groups that headings without a sum would give."""
    proved = list(_rounded(costs, find_paths(*structure)))
    headed = list(_rounded(costs, find_paths(*structure, by_headings=True)))
    pairs = zip(headed, proved, strict=True)
    names = [line.title.split(BETWEEN)[-2] for line, other in pairs if len(line.title) > len(other.title)]
    reading.groups = list(dict.fromkeys(names))
    return headed if chosen.get(GROUPS) == "yes" else proved


def _find_total_aside(costs: Sequence[Item], rows: Rows, reader: RowReader) -> int | None:
    """Return the sum of the costs if a total below them states it in another column, as a merged cell does."""
    minor = to_minor(add_up(costs)[TOTAL])
    for row, cells in rows:
        figures = [cell for cell in cells if is_figure(cell)]
        is_total = label_of(name_of_row(cells)) in {Label.TOTAL, Label.SUBTOTAL}
        is_aside = not any(cells[column.place] for column in reader.columns if column.role not in NO_AMOUNTS)
        if row > costs[-1].row and is_total and is_aside and len(figures) == 1:
            with suppress(InputError):
                if to_minor(reader.read_amount(figures[0])) == minor:
                    return minor
    return None


def _rounded(lines: Sequence[Item], paths: Mapping[int, Sequence[str]]) -> Iterator[SheetLine]:
    """Yield the lines in whole minor units, each under its groups. The name of a group may be a kind of cost."""
    # What all lines stand under is the title of the sheet, and no group.
    common = set.intersection(*(set(paths[line.row]) for line in lines))
    running_total = 0
    for line in lines:
        path = paths[line.row]
        kind_of_group = next(filter(None, map(action_named, reversed(path))), "")
        title = join_title(*(name for name in path if name not in common), line.title)
        # The running total is rounded, not each line, so that the lines add up to the total of the sheet.
        whole = to_minor(running_total + line.total) - to_minor(running_total)
        running_total += line.total
        shares = {role: fine // FINE for role, fine in line.amounts.items() if role != TOTAL and fine}
        # The odd cent is the cluster's if it pays anything, and otherwise the largest payer's.
        bearer = OWN
        if shares and not shares.get(OWN):
            bearer = max(shares, key=lambda role: shares[role])
        odd_cents = whole - sum(shares.values())
        shares[bearer] = shares.get(bearer, 0) + odd_cents
        yield SheetLine(
            row=line.row,
            code=line.code,
            title=title,
            cost=line.cost or kind_of_group,
            shares=shares,
            is_evened=whole != to_minor(line.total),
            deductions=line.deductions,
        )
