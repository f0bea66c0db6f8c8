"""Read the lines of a budget out of a treasurer's sheet. What the sheet does not prove is asked. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from govern.budgets.rules import marks
from govern.budgets.rules.amount_columns import settle_columns
from govern.budgets.rules.amounts import RowReader, make_reader, name_of_row
from govern.budgets.rules.columns import (
    COST,
    GROUP,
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
    known_headings,
    label_of,
)
from govern.budgets.rules.groups import join_title
from govern.budgets.rules.limits import kind_of
from govern.budgets.rules.marks import Marks, Question, ask, key_of_row
from govern.budgets.rules.sections import find_paths, find_sections, settle_sections
from govern.budgets.rules.sheet_files import Rows, Setting, find_large_unit
from govern.budgets.rules.sums import FINE, Balance, Item, Layout, add_up, describe_difference, to_minor
from govern.budgets.rules.unticked import Structure, find_structure, find_uncovered_sums
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import action_named

WITH_SHARES = "income-with-shares"
"""The key of the question whether the income of a sheet holds the shares of payers."""


@dataclass(frozen=True, slots=True)
class SheetLine:
    """A line as the sheet has it, with its group in ``title``. ``shares``: minor units by the role of the payer."""

    row: int
    code: str
    title: str
    cost: str
    shares: Mapping[str, int]


@dataclass(slots=True)
class Reading:
    """What a sheet says. With ``faults`` or an open question it has no lines.

    ``marks``: what the treasurer chose. ``kinds``: what each row was read as, where that is known. ``stated``: the
    sheet's own total of its costs, and ``income``: the cluster's own; in minor units, or None where it has none.
    ``waiting``: answers to questions that cannot be put while the reading is stopped.
    """

    rows: Rows = ()
    marks: Marks = field(default_factory=dict)
    columns: Sequence[Column] = ()
    waiting: Marks = field(default_factory=dict)
    kinds: dict[int, str] = field(default_factory=dict)
    lines: Sequence[SheetLine] = ()
    stated: int | None = None
    income: int | None = None
    questions: list[Question] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)

    @property
    def total(self) -> int:
        return sum(sum(line.shares.values()) for line in self.lines)

    @property
    def large_unit(self) -> str:
        """Return a heading or note by which the amounts may be thousands or millions, or ""."""
        return find_large_unit([(row, cells) for row, cells in self.rows if self.kinds.get(row) not in marks.LINES])

    @property
    def open_questions(self) -> list[Question]:
        return [question for question in self.questions if not question.answer]

    @property
    def is_stopped(self) -> bool:
        return bool(self.faults or self.open_questions)

    def mark_under(self, key: str) -> str:
        """Return what a row or a column is marked as, also while the row is unticked."""
        return self.marks.get(key + marks.KEPT) or self.marks.get(key, "")


def read_budget(rows: Rows, setting: Setting, chosen: Marks | None = None) -> Reading:
    """Read the lines, and check them against every sum of the sheet. ``chosen``: the treasurer's marks and answers."""
    chosen = chosen or {}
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
    columns, questions = settle_columns(named, below, setting, chosen)
    reading = Reading(rows=rows, columns=columns, questions=questions)
    if not reading.is_stopped:
        reading.faults += _column_faults(columns)
    if reading.is_stopped:
        return _with_marks(reading, chosen)
    reader = make_reader(below, columns, setting)
    items = list(_read_items(reading, reader, heading_row, chosen))
    if not reading.is_stopped:
        _take_lines(reading, items, reader, chosen)
    return _with_marks(reading, chosen)


def _check_kinds(column: Column, columns: Sequence[Column], rows: Rows, setting: Setting, chosen: Marks) -> Column:
    """Take a column for the kind of cost only where most of it is in the list. Any other may name the groups."""
    if column.role != COST or column.key in chosen:
        return column
    names = {cells[column.place] for _row, cells in rows} - {"", column.heading}
    listed = [name for name in names if action_named(name) or kind_of(name, setting.kinds) in setting.kinds]
    # Such a column may be all that tells income from costs.
    if 2 * len(listed) >= len(names) or any(label_of(name) is Label.INCOME for name in names):
        return column
    is_before_title = any(other.role == TITLE and column.place < other.place for other in columns)
    has_groups = any(other.role == GROUP for other in columns)
    return replace(column, role=GROUP if is_before_title and not has_groups else SKIP)


def _with_marks(reading: Reading, chosen: Marks) -> Reading:
    """Note the marks and answers that have a row, a column or a question to belong to."""
    keys = {key_of_row(row) + ending for row, _cells in reading.rows for ending in ("", marks.KEPT)}
    keys |= {column.key for column in reading.columns}
    answers = {question.key: question.answer for question in reading.questions if question.answer}
    if reading.is_stopped:
        shown = keys | {question.key for question in reading.questions}
        reading.waiting = {key: value for key, value in chosen.items() if key not in shown}
    reading.kinds |= {row: marks.OUT for row, _cells in reading.rows if marks.is_unticked(row, chosen)}
    return replace(reading, marks={key: value for key, value in chosen.items() if key in keys} | answers)


def _column_faults(columns: Sequence[Column]) -> Iterator[str]:
    """Yield what keeps the columns from being read: one is undecided, missing or there twice."""
    names: dict[str, list[str]] = {}
    for column in columns:
        names.setdefault(column.role, []).append(column.name)
    if UNDECIDED in names:
        yield _("Say what these columns are: %(names)s.", names=names[UNDECIDED])
    elif TITLE not in names or all(role in NO_AMOUNTS for role in names):
        yield _("A budget needs a column of titles and a column of amounts.")
    for role, same in names.items():
        if len(same) > 1 and role not in {UNDECIDED, SKIP, PART}:
            yield _("These columns mean the same thing: %(same)s. Keep one of them.", same=same)


def _read_items(reading: Reading, reader: RowReader, heading_row: int, chosen: Marks) -> Iterator[Item]:
    """Yield the rows that can be read, and note a fault for each other one that is ticked."""
    for row, cells in reading.rows:
        is_unticked = marks.is_unticked(row, chosen)
        if row == heading_row:
            yield reader.read_headings(row, cells)
            continue
        try:
            item = reader.read(row, cells, marks.mark_of(row, chosen))
        except InputError as refused:
            if is_unticked:
                continue
            if row > heading_row:
                reading.faults += [_in_row(row, fault) for fault in refused.faults]
            item = Item(row=row, title=name_of_row(cells), label=label_of(name_of_row(cells)))
        # Words above the table are its title, in whatever column they stand.
        unread = "" if row < heading_row else item.unread
        yield replace(item, unread=unread, is_unticked=is_unticked)


def _take_lines(reading: Reading, all_items: Sequence[Item], reader: RowReader, chosen: Marks) -> None:
    """Fill in the lines of a reading and what each row is, or else its questions and faults."""
    currency = reader.setting.currency
    results = [item for item in all_items if item.label is Label.RESULT and item.total and not item.mark]
    structure = find_structure([item for item in all_items if item not in results])
    items, layout = structure
    _settle_rows(reading, structure, chosen, currency)
    if reading.is_stopped:
        return
    ticked = [line for line in layout.lines if not line.is_unticked]
    costs = _without_minus(_of_kind(marks.COST, ticked, reading), reading)
    earned = _without_minus(_of_kind(marks.INCOME, ticked, reading), reading)
    shared = _share_lines(costs, reader, reading)
    if not costs:
        reading.faults.append(_("No cost lines were found in the sheet."))
    if reading.faults:
        return
    _compare_results(reading, results, layout.lines, currency)
    _ask_about_last_line(reading, layout, ticked[-1])
    if earned:
        _take_income(reading, earned, shared, chosen, currency)
    if not reading.open_questions:
        reading.stated = _find_stated_total(costs, layout)
        reading.lines = list(_rounded(shared, find_paths(items, layout)))


def _of_kind(kind: str, lines: Sequence[Item], reading: Reading) -> list[Item]:
    return [line for line in lines if reading.kinds[line.row] == kind]


def _list_balances(lines: Sequence[Item], reading: Reading) -> list[Balance]:
    """Return income and costs as the sheet has them, and then without the unticked lines."""
    balances = []
    for counted in (lines, [line for line in lines if not line.is_unticked]):
        income = add_up(_of_kind(marks.INCOME, counted, reading))[TOTAL]
        costs = add_up(_of_kind(marks.COST, counted, reading))[TOTAL]
        balances.append(Balance(abs(income), abs(costs)))
    return balances


def _settle_rows(reading: Reading, structure: Structure, chosen: Marks, currency: str) -> None:
    """Fill in what each row is, and the questions about those of which that is not known."""
    items, layout = structure
    reading.kinds = {item.row: marks.HEADING for item in items if item.is_heading}
    reading.kinds |= {span.sum.row: marks.SUM for span in layout.spans}
    reading.kinds |= {item.row: marks.OUT for item in items if item.amounts and not item.total}
    _ask_about_rows(reading, structure, currency)
    if layout.misfits:
        return
    # A doubt is most often a sum. Its section is asked about at once, so that one page has all questions.
    asked = [doubt for doubt in layout.doubts if not doubt.sum.is_unticked]
    likely = Layout(layout.lines, layout.spans + asked)
    kinds, questions = settle_sections(find_sections(items, likely), chosen, currency)
    reading.kinds |= kinds
    reading.questions += questions


def _find_stated_total(costs: Sequence[Item], layout: Layout) -> int | None:
    """Return the sheet's own sum of just these costs, or None. It may still count lines that were unticked."""
    rows = {line.row for line in costs}
    unticked = {line.row for line in layout.lines if line.is_unticked}
    for span in reversed(layout.spans):
        if span.rows - unticked == rows and not span.sum.is_unticked:
            return to_minor(abs(span.sum.total))
    return None


def _ask_about_rows(reading: Reading, structure: Structure, currency: str) -> None:
    """Ask about each sum that does not add up, each row that may be a sum, and each amount that is words."""
    items, layout = structure
    line_or_out = {marks.LINE: _("It is a line"), marks.OUT: _("Leave it out")}
    for misfit in layout.misfits:
        text = describe_difference(misfit, currency)
        if misfit.sum.mark == marks.SUM:
            reading.faults.append(text)
        else:
            reading.questions.append(Question(key_of_row(misfit.sum.row), text, line_or_out))
    for doubt in (*layout.doubts, *find_uncovered_sums(structure)):
        if doubt.sum.is_unticked:
            continue
        figures = {"row": doubt.sum.row, "name": doubt.sum.title, "first": min(doubt.rows), "last": max(doubt.rows)}
        text = _("Row %(row)s, “%(name)s”, equals the total of rows %(first)s to %(last)s. Is it their sum?", **figures)
        options = {marks.SUM: _("It is their sum"), marks.LINE: _("It is a line")}
        reading.questions.append(Question(key_of_row(doubt.sum.row), text, options))
    for item in items:
        if item.unread and (item.is_unticked or layout.covers(item.row)):
            # A sum around it shows that it counts for nothing.
            reading.kinds[item.row] = marks.OUT
        elif item.unread:
            fault = _("%(text)s is not an amount in %(currency)s.", text=item.unread, currency=currency)
            text = _in_row(item.row, fault)
            options = {marks.HEADING: _("It is a heading"), marks.OUT: _("Leave it out")}
            reading.questions.append(Question(key_of_row(item.row), text, options))


def _without_minus(lines: Sequence[Item], reading: Reading) -> list[Item]:
    """Return lines that are all written with a minus without it. Note a fault for any other negative amount."""
    if all(line.total < 0 for line in lines):
        lines = [replace(line, amounts={role: -fine for role, fine in line.amounts.items()}) for line in lines]
    for line in lines:
        if any(amount < 0 for amount in line.amounts.values()):
            fault = _("A line cannot be negative. Subtract the amount from the line it reduces.")
            reading.faults.append(_in_row(line.row, fault))
    return list(lines)


def _share_lines(costs: Sequence[Item], reader: RowReader, reading: Reading) -> list[Item]:
    """Return the lines with everybody's share, and note a fault for each whose shares do not add up."""
    if reading.faults:
        return []
    lines = []
    for item in costs:
        try:
            lines.append(reader.shared(item))
        except InputError as refused:
            reading.faults += [_in_row(item.row, fault) for fault in refused.faults]
    return lines


def _compare_results(reading: Reading, results: Sequence[Item], lines: Sequence[Item], currency: str) -> None:
    """Leave out each row that is called a result and is income less costs. Ask about any other."""
    balances = _list_balances(lines, reading)
    for result in results:
        if result.is_unticked or any(balance.is_stated_by(result) for balance in balances):
            reading.kinds[result.row] = marks.SUM
            continue
        text = _(
            "Row %(row)s says %(theirs)s, but income less costs is %(ours)s.",
            row=result.row,
            theirs=Money(to_minor(result.total), currency),
            ours=Money(to_minor(balances[-1].left), currency),
        )
        options = {marks.LINE: _("It is a line"), marks.OUT: _("Leave it out")}
        reading.questions.append(Question(key_of_row(result.row), text, options))


def _ask_about_last_line(reading: Reading, layout: Layout, last: Item) -> None:
    """Ask about a last line that no sum counts, if it is as much as the other income less the other costs."""
    if last.mark or layout.covers(last.row) or reading.kinds[last.row] == marks.OUT:
        return
    balances = _list_balances([line for line in layout.lines if line.row != last.row], reading)
    if any(balance.income and balance.costs and balance.is_stated_by(last) for balance in balances):
        text = _("Row %(row)s, “%(name)s”, equals income less costs.", row=last.row, name=last.title)
        options = {marks.LINE: _("It is a line"), marks.OUT: _("Leave it out")}
        reading.questions.append(Question(key_of_row(last.row), text, options))


def _take_income(reading: Reading, earned: Sequence[Item], costs: Sequence[Item], chosen: Marks, currency: str) -> None:
    """Fill in the cluster's own income. What payers give is counted in their shares, and must not count twice."""
    income = add_up(earned)
    spent = add_up(costs)
    whole = to_minor(income[TOTAL])
    in_payers_columns = to_minor(sum(fine for role, fine in income.items() if role not in {TOTAL, OWN}))
    shares = to_minor(spent[TOTAL] - spent[OWN])
    is_split = in_payers_columns or income[OWN]
    if is_split or not shares or whole < shares or whole == to_minor(spent[OWN]):
        reading.income = whole - in_payers_columns
        return
    figures = {"income": Money(whole, currency), "shares": Money(shares, currency)}
    text = _("Does the income of %(income)s include the %(shares)s that the payers contribute?", **figures)
    question = ask(WITH_SHARES, text, {"yes": _("Yes"), "no": _("No")}, chosen)
    reading.questions.append(question)
    reading.income = whole - shares if question.answer == "yes" else whole


def _in_row(row: int, fault: str) -> str:
    return _("Row %(row)s: %(fault)s", row=row, fault=fault)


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
        yield SheetLine(row=line.row, code=line.code, title=title, cost=line.cost or kind_of_group, shares=shares)
