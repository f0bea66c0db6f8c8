"""What each row of one table is: Govern's best reading, with the treasurer's corrections laid over it. Pure."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import RowReader, in_row, name_of_row
from govern.budgets.rules.carrying import correct_sides, find_dropped
from govern.budgets.rules.columns import NO_AMOUNTS, TOTAL, Label, label_of
from govern.budgets.rules.deductions import sign_deductions, with_sign
from govern.budgets.rules.marks import Marks
from govern.budgets.rules.sections import Side, find_sides
from govern.budgets.rules.sheet_files import Rows
from govern.budgets.rules.sums import Item, Layout, Span, is_same
from govern.budgets.rules.unticked import Structure, find_structure, find_uncovered_sums, without_sums
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


@dataclass(slots=True)
class Table:
    """A column of amounts with its titles. A sheet has a second one where its income stands beside its costs.

    ``counted``: the lines by row, with a minus only where they are subtracted. ``guessed``: rows for a person to check.
    ``unread``: why the amount of a row could not be read. ``ours``: Govern's figure for each total, in minor units.
    ``bearers``: the titles of the lines from which a row is subtracted.
    """

    items: Sequence[Item] = ()
    layout: Layout = field(default_factory=lambda: Layout([]))
    results: list[Item] = field(default_factory=list)
    sides: dict[int, Side] = field(default_factory=dict)
    kinds: dict[int, str] = field(default_factory=dict)
    counted: dict[int, Item] = field(default_factory=dict)
    guessed: set[int] = field(default_factory=set)
    unread: dict[int, str] = field(default_factory=dict)
    ours: dict[int, int] = field(default_factory=dict)
    bearers: dict[int, list[str]] = field(default_factory=dict)

    def lines_of(self, side: str) -> list[Item]:
        return [line for row, line in self.counted.items() if self.sides[row].kind == side]


def read_table(rows: Rows, reader: RowReader, heading_row: int, chosen: Marks, side: str = "") -> Table:
    """Give each row a kind. ``side``: what the whole table is, where its column says so."""
    table = Table(kinds={row: marks.OUT for row, _cells in rows})
    dropped = find_dropped(rows, chosen)
    kept = [(row, cells) for row, cells in rows if row not in dropped]
    _lay_out(table, sign_deductions(list(_read_items(table, kept, reader, heading_row, chosen))))
    if side:
        sides = {item.row: Side(side) for item in table.items}
    else:
        sides = find_sides(table.items, table.layout)
    for line in table.layout.lines:
        if line.row < heading_row and sides[line.row].is_guess and not table.layout.covers(line.row):
            # A rate or a number of members stands above the table.
            sides[line.row] = Side(marks.OUT, is_guess=True)
        if marks.mark_of(line.row, chosen) and sides[line.row].kind == marks.OUT:
            sides[line.row] = Side(marks.COST, is_guess=True)
    table.sides = correct_sides(sides, table.items, table.layout, chosen)
    _follow_lines_above(table)
    _find_nameless_results(table)
    _count_lines(table)
    for item in table.items:
        if table.sides[item.row].kind == marks.OUT or (item.unread and table.layout.covers(item.row)):
            # A sum around words, such as "free", shows that they count for nothing.
            table.unread.pop(item.row, None)
        elif item.is_heading:
            table.kinds[item.row] = marks.HEADING
        if item.mark == marks.LESS and not marks.mark_of(item.row, chosen) and not table.layout.covers(item.row):
            table.guessed.add(item.row)
    return table


def _read_items(table: Table, rows: Rows, reader: RowReader, heading_row: int, chosen: Marks) -> Iterator[Item]:
    """Yield the rows with their amounts, and note those whose amount cannot be read."""
    of_amounts = [column.place for column in reader.columns if column.role not in NO_AMOUNTS]
    currency = reader.setting.currency
    for row, cells in rows:
        mark = marks.mark_of(row, chosen)
        if row == heading_row and mark not in marks.LINES:
            yield reader.read_headings(row, cells)
            continue
        # Words above the table are its title, in whatever column they stand.
        is_title = row < heading_row and not mark
        try:
            item = reader.read(row, cells, mark)
        except InputError as refused:
            item = Item(row=row, title=name_of_row(cells), label=label_of(name_of_row(cells)))
            if not is_title and item.label not in {Label.INCOME, Label.COSTS}:
                table.unread[row] = in_row(row, refused.faults[0])
                item = replace(item, amounts={TOTAL: 0})
        if is_title and (item.unread or not any(cells[place] for place in of_amounts)):
            item = replace(item, amounts={}, unread="")
        if item.unread:
            fault = _("%(text)s is not an amount in %(currency)s.", text=item.unread, currency=currency)
            table.unread[row] = in_row(row, fault)
        yield replace(item, is_unticked=marks.is_unticked(row, chosen))


def _lay_out(table: Table, items: Sequence[Item]) -> None:
    """Tell lines, sums and results apart. A sum that does not add up stays a sum, but proves nothing."""
    table.results = [item for item in items if item.label is Label.RESULT and item.total]
    # A result takes no part in the sums, but it ends the section above it.
    structure = without_sums(items, table.results)
    misfits = []
    while True:
        doubts = [*structure.layout.doubts, *find_uncovered_sums(structure)]
        if structure.layout.misfits:
            misfits += structure.layout.misfits
            structure = without_sums(structure.items, [span.sum for span in structure.layout.misfits])
        elif settled := {span.sum.row: _settle_doubt(span, doubts, structure) for span in doubts if not span.sum.mark}:
            table.guessed.update(settled)
            marked = [replace(item, mark=settled.get(item.row, item.mark)) for item in structure.items]
            structure = find_structure(marked)
        else:
            break
    table.items = structure.items
    table.layout = replace(structure.layout, misfits=misfits)


def _settle_doubt(doubt: Span, doubts: Sequence[Span], structure: Structure) -> str:
    """Return what a row that may add up by chance more likely is: a sum where a group ends with it."""
    if len(doubt.lines) == 1:
        return marks.LINE
    following = next((item for item in structure.items if item.row > doubt.last_row), None)
    ends_group = following is None or following.row not in structure.layout.line_rows
    has_company = len(doubts) > 1 or bool(structure.layout.spans)
    if doubt.is_above:
        return marks.SUM if ends_group and has_company else marks.LINE
    return marks.SUM if ends_group or has_company else marks.LINE


def _follow_lines_above(table: Table) -> None:
    """Put a row that is subtracted on the side of the line above it, unless the sheet names its side."""
    for above, line in pairwise(table.layout.lines):
        side_above = table.sides[above.row]
        if line.mark == marks.LESS and table.sides[line.row].is_guess and side_above.kind != marks.OUT:
            table.sides[line.row] = side_above


def _find_nameless_results(table: Table) -> None:
    """Take a row for a result if it follows a sum, no sum counts it, and it is income less costs or has no name."""
    line_rows = table.layout.line_rows
    # A result that is written twice looks like a line with its sum.
    summed = {row for span in table.layout.spans if len(span.lines) > 1 or span.sum.title for row in span.rows}
    sums = Counter[str]()
    follows_sum = False
    sum_rows = {span.sum.row for span in (*table.layout.spans, *table.layout.misfits)}
    for item in table.items:
        if item.row not in line_rows:
            follows_sum = follows_sum or item.row in sum_rows
            continue
        income, costs = abs(sums[marks.INCOME]), abs(sums[marks.COST])
        is_free = not item.mark and not item.is_unticked
        is_like_result = is_same(item.total, income - costs) or not (item.title or item.code)
        if is_free and income and costs and is_like_result and item.row not in summed:
            table.guessed.add(item.row)
            if follows_sum:
                table.results.append(item)
                continue
        sums[table.sides[item.row].kind] += item.total
        follows_sum = False


def _count_lines(table: Table) -> None:
    """Count each line on its side. A sheet may write all costs with a minus; the other sign is then subtracted."""
    result_rows = {item.row for item in table.results}
    lines = [line for line in table.layout.lines if line.row not in result_rows]
    usual = Counter[str]()
    for line in lines:
        if line.mark != marks.LESS:
            usual[table.sides[line.row].kind] += line.total
    for line in lines:
        side = table.sides[line.row]
        if side.is_guess:
            table.guessed.add(line.row)
        if side.kind == marks.OUT:
            continue
        is_against = line.total * (usual[side.kind] or 1) < 0 and line.mark not in marks.SIDES
        is_less = line.mark == marks.LESS or is_against
        table.kinds[line.row] = marks.LESS if is_less else side.kind
        table.counted[line.row] = with_sign(line, -1 if is_less else 1)
