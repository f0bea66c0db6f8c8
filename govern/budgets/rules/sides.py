"""Sheets that have their income beside their costs, in a column or a table of its own. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import in_row, make_reader
from govern.budgets.rules.columns import INCOME, SKIP, TITLE, TOTAL, Column, Label, label_of
from govern.budgets.rules.marks import Marks, Question, ask
from govern.budgets.rules.sheet_files import Rows, Setting
from govern.budgets.rules.sums import Item, describe_difference, describe_doubt, lay_out
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


@dataclass(slots=True)
class IncomeSide:
    """What a column of income holds. It has questions of its own, because its rows hold costs as well."""

    lines: list[Item] = field(default_factory=list)
    sums: list[Item] = field(default_factory=list)
    questions: list[Question] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)


def read_income_side(rows: Rows, columns: Sequence[Column], setting: Setting, chosen: Marks) -> IncomeSide:
    """Read the column of income, if there is one, and check it against its sums."""
    side = IncomeSide()
    amounts = next((column for column in columns if column.role == INCOME), None)
    if amounts is None:
        return side
    titles = _find_titles(amounts, columns)
    reader = make_reader(rows, [replace(titles, role=TITLE), replace(amounts, role=TOTAL)], setting)
    items = []
    for row, cells in rows:
        own_cells = [cell if place in {titles.place, amounts.place} else "" for place, cell in enumerate(cells)]
        try:
            items.append(reader.read(row, own_cells))
        except InputError as refused:
            if not marks.is_unticked(row, chosen):
                side.faults += [in_row(row, fault) for fault in refused.faults]
    layout = lay_out([item for item in items if item.label is not Label.RESULT])
    for item in items:
        if item.unread and not layout.covers(item.row):
            fault = _("%(text)s is not an amount in %(currency)s.", text=item.unread, currency=setting.currency)
            options = {marks.OUT: _("Leave it out")}
            side.questions.append(ask(f"income-{item.row}", in_row(item.row, fault), options, chosen))
    unsure = [(span.sum, describe_difference(span, setting.currency)) for span in layout.misfits]
    unsure += [(span.sum, describe_doubt(span)) for span in layout.doubts]
    side.sums = [span.sum for span in (*layout.spans, *layout.misfits)]
    lines = list(layout.lines)
    for item, text in unsure:
        options = {marks.INCOME: _("Income"), marks.OUT: _("Leave it out")}
        question = ask(f"income-{item.row}", text, options, chosen)
        side.questions.append(question)
        if question.answer == marks.INCOME:
            lines.append(item)
    side.lines = [line for line in lines if not marks.is_unticked(line.row, chosen)]
    return side


def _find_titles(amounts: Column, columns: Sequence[Column]) -> Column:
    """Return the column that names the income: that of its own table, or else the one that names the costs too."""
    for column in reversed(columns):
        is_own = column.role == SKIP and column.has_words and label_of(column.heading) is Label.INCOME
        if column.place < amounts.place and (is_own or column.role == TITLE):
            return column
    return next((column for column in columns if column.has_words), columns[0])
