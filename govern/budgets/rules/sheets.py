"""Read the lines of a budget out of a treasurer's sheet. What the sheet does not prove is asked. Pure."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import combinations, product, takewhile

from govern.budgets.rules import marks
from govern.budgets.rules.amount_columns import AMOUNTS, settle_columns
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
    speaks_of,
)
from govern.budgets.rules.groups import BETWEEN, join_title
from govern.budgets.rules.limits import kind_of
from govern.budgets.rules.marks import Marks, Question, key_of_row
from govern.budgets.rules.paths import find_paths
from govern.budgets.rules.sections import LONGEST_NAME, REST, SECTION, Section, find_sections, settle_sections
from govern.budgets.rules.sheet_files import Rows, Setting, find_large_unit
from govern.budgets.rules.sides import IncomeSide, read_income_side
from govern.budgets.rules.sums import FINE, Balance, Item, Layout, add_up, describe_difference, describe_doubt, to_minor
from govern.budgets.rules.unticked import Structure, find_structure, find_uncovered_sums, without_sums
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import action_named

GROUPS = "groups"
"""The key of the choice to take rows without figures as the headings of groups."""
MOST_OPEN = 8
"""Up to so many open sections, every way of answering them is tried."""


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
    sheet's own total of its costs in minor units, or None where it has none. ``earned``: its rows of income.
    ``waiting``: answers to questions that cannot be put while the reading is stopped.
    """

    rows: Rows = ()
    marks: Marks = field(default_factory=dict)
    columns: Sequence[Column] = ()
    waiting: Marks = field(default_factory=dict)
    kinds: dict[int, str] = field(default_factory=dict)
    lines: Sequence[SheetLine] = ()
    stated: int | None = None
    earned: Sequence[SheetLine] = ()
    questions: list[Question] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)

    @property
    def total(self) -> int:
        return sum(sum(line.shares.values()) for line in self.lines)

    @property
    def income(self) -> int | None:
        if not self.earned:
            return None
        return sum(sum(line.shares.values()) for line in self.earned)

    @property
    def open_sections(self) -> list[Question]:
        return [question for question in self.open_questions if question.key.startswith(SECTION)]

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
    is_guessed = any(question.key == AMOUNTS for question in reading.open_questions)
    reading.faults += _column_faults(columns)
    if not reading.faults:
        reader = make_reader(below, columns, setting)
        items = list(_read_items(reading, reader, heading_row, chosen))
        side = read_income_side(below, columns, setting, chosen)
        reading.faults += side.faults
        reading.questions += side.questions
        _take_lines(reading, items, side, reader, chosen)
    if is_guessed:
        # What is wrong in a column that nobody has chosen yet may never matter.
        reading.faults = []
        reading.columns = named
    return _with_marks(reading, chosen)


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


def _with_marks(reading: Reading, chosen: Marks) -> Reading:
    """Note the marks and answers that have a row, a column or a question to belong to."""
    keys = {key_of_row(row) + ending for row, _cells in reading.rows for ending in ("", marks.KEPT)}
    keys |= {column.key for column in reading.columns}
    answers = {question.key: question.answer for question in reading.questions if question.answer}
    if reading.is_stopped:
        shown = keys | {question.key for question in reading.questions}
        reading.waiting = {key: value for key, value in chosen.items() if key not in {*shown, REST}}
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
    of_amounts = [column.place for column in reading.columns if column.role not in NO_AMOUNTS]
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
            if row > heading_row or marks.mark_of(row, chosen):
                reading.faults += [in_row(row, fault) for fault in refused.faults]
            item = Item(row=row, title=name_of_row(cells), label=label_of(name_of_row(cells)))
        if row < heading_row and not item.mark and not any(cells[place] for place in of_amounts):
            item = replace(item, amounts={})
        # Words above the table are its title, in whatever column they stand.
        unread = "" if row < heading_row else item.unread
        yield replace(item, unread=unread, is_unticked=is_unticked)


def _take_lines(
    reading: Reading, all_items: Sequence[Item], side: IncomeSide, reader: RowReader, chosen: Marks
) -> None:
    """Fill in the lines of a reading and what each row is, or else all its questions and faults."""
    currency = reader.setting.currency
    all_items = _with_untitled_results(all_items)
    results = [item for item in all_items if item.label is Label.RESULT and item.total and not item.mark]
    # A result takes no part in the sums, but it ends the section above it.
    structure = find_structure([replace(item, amounts={}) if item in results else item for item in all_items])
    structure = _without_difference(structure, side)
    structure, sections = _settle_rows(reading, structure, chosen, currency)
    if reading.faults:
        return
    layout = structure.layout
    balances = _list_balances(sections, side.lines, reading)
    _compare_results(reading, results, balances, currency)
    ticked = [line for line in layout.lines if not line.is_unticked]
    if ticked:
        _ask_about_last_line(reading, layout, sections, ticked[-1])
    if reading.is_stopped:
        return
    costs = _without_minus(_of_kind(marks.COST, ticked, reading), reading)
    earned = _without_minus([*_of_kind(marks.INCOME, ticked, reading), *side.lines], reading)
    shared = _share_lines(costs, reader, reading)
    if not costs:
        reading.faults.append(_("No cost lines were found in the sheet."))
    if reading.faults:
        return
    reading.kinds |= {line.row: marks.INCOME for line in earned if reading.kinds.get(line.row) != marks.COST}
    reading.stated = _find_stated_total(costs, layout) or _find_total_aside(costs, reading.rows, reader)
    reading.lines = _group_lines(reading, shared, structure, chosen)
    if earned:
        reading.earned = list(_rounded([_with_own_rest(line) for line in earned], {line.row: () for line in earned}))


def _with_untitled_results(items: Sequence[Item]) -> Sequence[Item]:
    """Call the last rows a result where they have no title, and are the difference of two sums that hold all lines."""
    upwards = [item for item in reversed(items) if item.total]
    last = list(takewhile(lambda item: not (item.title or item.code) and item.total == upwards[0].total, upwards))
    if not last:
        return items
    layout = find_structure([item for item in items if item not in last]).layout
    for first, second in combinations(layout.spans, 2):
        balance = Balance(abs(first.sum.total), abs(second.sum.total))
        if balance.is_stated_by(last[0]) and [*first.lines, *second.lines] == layout.lines:
            return [replace(item, label=Label.RESULT) if item in last else item for item in items]
    return items


def _without_difference(structure: Structure, side: IncomeSide) -> Structure:
    """Leave out a last "Total" that adds nothing up, where it is the sheet's sum of income less another of its sums."""
    items, layout = structure
    if not layout.misfits or not layout.lines:
        return structure
    last = layout.misfits[-1].sum
    sums = [span.sum for span in layout.spans]
    incomes = [*side.sums, *(item for item in sums if item.label is Label.TOTAL_INCOME)]
    balances = [Balance(abs(income.total), abs(costs.total)) for income, costs in product(incomes, sums)]
    is_below_all = last.row > layout.lines[-1].row and not last.mark
    if is_below_all and any(balance.is_stated_by(last) for balance in balances):
        return without_sums(items, [last])
    return structure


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
    if not names:
        return proved
    shown = [name[:LONGEST_NAME] for name in dict.fromkeys(names)]
    text = _("These rows have no subtotal: %(names)s. Use them as groups?", names=shown)
    answer = "yes" if chosen.get(GROUPS) == "yes" else "no"
    reading.questions.append(Question(GROUPS, text, {"no": _("No"), "yes": _("Yes")}, answer))
    return headed if answer == "yes" else proved


def _of_kind(kind: str, lines: Sequence[Item], reading: Reading) -> list[Item]:
    return [line for line in lines if reading.kinds[line.row] == kind]


def _list_balances(sections: Sequence[Section], income_beside: Sequence[Item], reading: Reading) -> list[Balance]:
    """Return income and costs as the sheet has them and then without the unticked lines, for each way to answer."""
    lines = [line for section in sections for line in section.lines]
    unanswered = [section for section in sections if any(not reading.kinds[line.row] for line in section.lines)]
    unanswered = unanswered[:MOST_OPEN]
    balances = []
    for answers in product((marks.INCOME, marks.COST), repeat=len(unanswered)):
        tried = {line.row: kind for section, kind in zip(unanswered, answers, strict=True) for line in section.lines}
        for counted in (lines, [line for line in lines if not line.is_unticked]):
            sums = Counter({marks.INCOME: add_up(income_beside)[TOTAL]})
            for line in counted:
                sums[reading.kinds[line.row] or tried.get(line.row, marks.COST)] += line.total
            balances.append(Balance(abs(sums[marks.INCOME]), abs(sums[marks.COST])))
    return balances


def _settle_rows(
    reading: Reading, structure: Structure, chosen: Marks, currency: str
) -> tuple[Structure, list[Section]]:
    """Fill in what each row is, and the questions about those of which that is not known.

    So that one page has all questions, go on as if each wrong sum were left out and each doubt were a sum.
    """
    while structure.layout.misfits:
        # A row that could not be read is missing from the sums, which are not to blame for that.
        if not reading.faults:
            _ask_about_misfits(reading, structure.layout, currency)
        structure = without_sums(structure.items, [misfit.sum for misfit in structure.layout.misfits])
    items, layout = structure
    reading.kinds = {item.row: item.mark or marks.TEXT for item in items if item.is_heading}
    reading.kinds |= {span.sum.row: marks.SUM for span in layout.spans}
    reading.kinds |= {item.row: marks.OUT for item in items if item.amounts and not item.total}
    _ask_about_rows(reading, structure, currency)
    asked = [doubt for doubt in layout.doubts if not doubt.sum.is_unticked]
    sections = find_sections(items, Layout(layout.lines, layout.spans + asked))
    if len(sections) == 1 and any(column.role == INCOME for column in reading.columns):
        reading.kinds |= {line.row: marks.INCOME if line.mark == marks.INCOME else marks.COST for line in layout.lines}
        return structure, sections
    in_cost_column = bool(layout.lines) and _is_headed_cost(layout.lines[0], reading)
    kinds, questions = settle_sections(sections, items, chosen, currency, in_cost_column=in_cost_column)
    reading.kinds |= kinds
    reading.questions += questions
    return structure, sections


def _is_headed_cost(line: Item, reading: Reading) -> bool:
    """Return whether a line stands below the headings, and these call its amount a cost."""
    for column in reading.columns:
        if column.role == TOTAL and speaks_of("costs", column.heading):
            return any(row < line.row and cells[column.place] == column.heading for row, cells in reading.rows)
    return False


def _ask_about_misfits(reading: Reading, layout: Layout, currency: str) -> None:
    for misfit in layout.misfits:
        text = describe_difference(misfit, currency)
        if misfit.sum.mark == marks.SUM:
            reading.faults.append(text)
        else:
            _ask_if_line(reading, misfit.sum, text)


def _ask_if_line(reading: Reading, item: Item, text: str) -> None:
    options = {marks.LINE: _("It is a line"), marks.OUT: _("Leave it out")}
    reading.questions.append(Question(key_of_row(item.row), text, options))


def _find_stated_total(costs: Sequence[Item], layout: Layout) -> int | None:
    """Return the sheet's own sum of just these costs, or None. It may still count lines that were unticked."""
    rows = {line.row for line in costs}
    unticked = {line.row for line in layout.lines if line.is_unticked}
    for span in reversed(layout.spans):
        if span.rows - unticked == rows and not span.sum.is_unticked:
            return to_minor(abs(span.sum.total))
    return None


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


def _ask_about_rows(reading: Reading, structure: Structure, currency: str) -> None:
    """Ask about each row that may be a sum, and each amount that is words."""
    items, layout = structure
    for doubt in (*layout.doubts, *find_uncovered_sums(structure)):
        if doubt.sum.is_unticked:
            continue
        text = describe_doubt(doubt)
        options = {marks.SUM: _("It is their sum"), marks.LINE: _("It is a line")}
        reading.questions.append(Question(key_of_row(doubt.sum.row), text, options))
    for item in items:
        if item.unread and (item.is_unticked or layout.covers(item.row)):
            # A sum around it shows that it counts for nothing.
            reading.kinds[item.row] = marks.OUT
        elif item.unread:
            fault = _("%(text)s is not an amount in %(currency)s.", text=item.unread, currency=currency)
            text = in_row(item.row, fault)
            options = {marks.HEADING: _("It is the heading of a group"), marks.OUT: _("Leave it out")}
            reading.questions.append(Question(key_of_row(item.row), text, options))


def _without_minus(lines: Sequence[Item], reading: Reading) -> list[Item]:
    """Return lines that are all written with a minus without it. Note a fault for any other negative amount."""
    if all(line.total < 0 for line in lines):
        lines = [replace(line, amounts={role: -fine for role, fine in line.amounts.items()}) for line in lines]
    for line in lines:
        if any(amount < 0 for amount in line.amounts.values()):
            fault = _("A line cannot be negative. Subtract the amount from the line it reduces.")
            reading.faults.append(in_row(line.row, fault))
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
            reading.faults += [in_row(item.row, fault) for fault in refused.faults]
    return lines


def _compare_results(reading: Reading, results: Sequence[Item], balances: Sequence[Balance], currency: str) -> None:
    """Leave out each row that is called a result and is income less costs. Ask about any other."""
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
        if reading.open_sections:
            text = _("Row %(row)s, “%(name)s”, does not equal income less costs.", row=result.row, name=result.title)
        _ask_if_line(reading, result, text)


def _ask_about_last_line(reading: Reading, layout: Layout, sections: Sequence[Section], last: Item) -> None:
    """Ask about a last line that no sum counts, if it is as much as the other income less the other costs."""
    if last.mark or layout.covers(last.row) or reading.kinds[last.row] == marks.OUT:
        return
    if any(question.key == key_of_row(last.row) for question in reading.questions):
        return
    others = [replace(section, lines=[line for line in section.lines if line != last]) for section in sections]
    balances = _list_balances(others, (), reading)
    if any(balance.income and balance.costs and balance.is_stated_by(last) for balance in balances):
        text = _("Row %(row)s, “%(name)s”, equals income less costs.", row=last.row, name=last.title)
        # As a section of its own it has a question already, with the same way to leave it out.
        if not any(question.key == Section([last], names=()).key for question in reading.questions):
            _ask_if_line(reading, last, text)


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
