"""The sections of a sheet: which of them are costs and which income. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby, takewhile

from govern.budgets.rules import marks
from govern.budgets.rules.columns import Label, label_of, sounds_like_income, speaks_of
from govern.budgets.rules.marks import Marks, Question, ask
from govern.budgets.rules.sums import Item, Layout, Span, to_minor
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _

OF_INCOME = frozenset({Label.INCOME, Label.TOTAL_INCOME})
ENDING = frozenset({Label.TOTAL, Label.TOTAL_INCOME, Label.RESULT})
CLOSING = ENDING | {Label.SUBTOTAL}
SECTION = "section-"
REST = "rest"
"""The key of the one answer for all sections that have none of their own."""
LONGEST_SOURCE = 8
"""A title of more words describes a cost, even if a grant is among them."""
_KEY = re.compile(r"section-(\d{1,7})-(\d{1,7})")
LONGEST_NAME = 60
"""Of a section in a question."""


@dataclass(frozen=True, slots=True)
class Section:
    """Lines that are all costs or all income. ``names``: its headings; ``sum``: the row that adds up just these."""

    lines: Sequence[Item]
    names: Sequence[Item]
    sum: Item | None = None

    @property
    def key(self) -> str:
        return f"{SECTION}{self.lines[0].row}-{self.lines[-1].row}"

    @property
    def labels(self) -> set[Label]:
        return {item.label for item in (*self.names, self.sum) if item}

    @property
    def is_called_income(self) -> bool:
        return bool(self.labels & OF_INCOME) and not self.is_called_costs

    @property
    def is_called_costs(self) -> bool:
        """Return whether it has a total, and that or its heading says "costs" and nothing else."""
        if self.sum is None:
            return False
        is_total_of_costs = self.sum.label is Label.TOTAL and speaks_of("costs", self.sum.title)
        return is_total_of_costs or Label.COSTS in self.labels


def find_sections(items: Sequence[Item], layout: Layout) -> list[Section]:
    """Return the lines under each widest sum, and those without a sum from heading to heading."""
    spans = [span for span in layout.spans if not _has_both(span, items)]
    runs: dict[tuple[int, bool, bool], list[Item]] = {}
    sums = {}
    start = 0
    for item in items:
        if item not in layout.lines:
            if item.is_heading or item.total:
                start = item.row
            continue
        around = [span for span in spans if item.row in span.rows]
        widest = max(around, key=lambda span: (len(span.lines), span.sum.label is Label.TOTAL), default=None)
        # The sign, or a column for the kind of cost, may be all that tells income from costs.
        key = (-widest.sum.row if widest else start, item.total > 0, label_of(item.cost) is Label.INCOME)
        runs.setdefault(key, []).append(item)
        sums[key] = widest
    sections = []
    for key, lines in runs.items():
        span = sums[key]
        own_sum = span.sum if span and len(span.lines) == len(lines) else None
        first_row = min(lines[0].row, own_sum.row) if own_sum else lines[0].row
        sections.append(Section(lines, headings_over(first_row, items), own_sum))
    return sections


def _has_both(span: Span, items: Sequence[Item]) -> bool:
    """Return whether a sum reaches over a heading or a sum that says "income", though its own name does not."""
    if span.sum.label in OF_INCOME:
        return False
    inside = [item for item in items if span.reaches(item.row) and item.row not in span.rows]
    return any(item.label in OF_INCOME for item in inside)


def headings_over(row: int, items: Sequence[Item]) -> list[Item]:
    """Return the headings between a row and the last amount or sum above it, the nearest first."""
    upwards = [item for item in reversed(items) if item.row < row]
    without_amount = takewhile(lambda item: not item.total and item.label not in CLOSING, upwards)
    return [item for item in without_amount if item.is_heading and item.title]


def settle_sections(
    sections: Sequence[Section], items: Sequence[Item], chosen: Marks, currency: str, *, in_cost_column: bool
) -> tuple[dict[int, str], list[Question]]:
    """Return what each line is by its row, "" while that is open, and the questions about sections.

    ``in_cost_column``: the amounts are headed "Cost". That speaks for the first section; others may be anything.
    """
    headed = _find_headed_kinds(sections, items)
    if in_cost_column and sections and _is_plainly_first(sections):
        headed.setdefault(sections[0].key, marks.COST)
    kinds = {}
    questions = []
    for section in sections:
        unmarked = [line for line in section.lines if line.mark in {"", marks.LINE}]
        kind = _find_stated_kind(section, sections) or headed.get(section.key, "")
        if unmarked and not kind:
            answers = {**chosen, section.key: _find_answer(section, sections, chosen)}
            question = _ask_kind(section, unmarked, answers, currency)
            # Unticked lines need no answer, but keep the one that they have.
            if question.answer or not all(line.is_unticked for line in unmarked):
                questions.append(question)
            kind = question.answer
        for line in section.lines:
            kinds[line.row] = kind if line in unmarked else line.mark
        if kind not in {marks.COST, ""} or len(sections) > 1:
            continue
        for line in _list_doubtful(section, unmarked):
            question = _ask_kind(Section([line], names=()), [line], chosen, currency)
            questions.append(question)
            kinds[line.row] = question.answer
    return kinds, questions


def _is_plainly_first(sections: Sequence[Section]) -> bool:
    """Return whether all amounts have one sign, and nothing in the first section sounds like income."""
    first = sections[0]
    words = [text for item in (*first.names, *first.lines, first.sum) if item for text in (item.title, item.cost)]
    signs = {section.lines[0].total > 0 for section in sections}
    return len(signs) == 1 and not any(map(sounds_like_income, words))


def _list_doubtful(section: Section, lines: Sequence[Item]) -> list[Item]:
    """Return the lines that sound like income, where nothing calls them costs. A total may well add up both."""
    if section.is_called_costs or Label.COSTS in section.labels or len(section.lines) == 1:
        return []
    short = [line for line in lines if len(line.title.split()) <= LONGEST_SOURCE]
    return [line for line in short if not line.is_unticked and sounds_like_income(line.title)]


def _find_stated_kind(section: Section, sections: Sequence[Section]) -> str:
    """Return what a section is by its own heading and sum, or "". A total of all lines makes them costs."""
    if section.is_called_income:
        # Without a sum of its own, it may run on into costs that have no heading.
        has_end = section.sum is not None or any(other.is_called_costs for other in sections)
        return marks.INCOME if has_end and len(sections) > 1 else ""
    if section.labels & OF_INCOME or section.sum is None:
        return ""
    # A second total of costs may be that of another year, or of a summary.
    is_only_total = [other for other in sections if other.is_called_costs] == [section]
    rest = [other for other in sections if not (other.is_called_income and other.sum)]
    is_all_else = rest == [section] and (len(sections) == 1 or section.sum.label is Label.TOTAL)
    return marks.COST if is_only_total or is_all_else else ""


def _find_headed_kinds(sections: Sequence[Section], items: Sequence[Item]) -> dict[str, str]:
    """Return by its key what each section is in a sheet of two parts, headed "Income" and "Costs"."""
    headings = [item for item in items if item.is_heading and item.label in {Label.INCOME, Label.COSTS}]
    starts = [next(same) for _label, same in groupby(headings, key=lambda item: item.label)]
    if [start.label for start in starts] not in ([Label.INCOME, Label.COSTS], [Label.COSTS, Label.INCOME]):
        return {}
    kinds: dict[str, str] = {}
    for start in starts:
        kind = marks.INCOME if start.label is Label.INCOME else marks.COST
        ends = [item.row for item in items if item.row > start.row and (item in starts or item.label in ENDING)]
        end = min(ends, default=items[-1].row + 1)
        inside = [section for section in sections if start.row < section.lines[0].row <= section.lines[-1].row < end]
        if not ends:
            # Reserves or a bank balance may follow the last part under any heading.
            inside = inside[:1]
        if len(inside) > 1 and inside[-1].sum is not None and inside[-1].sum.row == end:
            # The total leaves out some of the lines.
            continue
        if len({section.lines[0].total > 0 for section in inside}) == 1:
            kinds |= {section.key: kind for section in inside}
    return kinds


def _find_answer(section: Section, sections: Sequence[Section], chosen: Marks) -> str:
    """Return the answer about a section. It still holds after the first or the last of its rows was unticked."""
    if section.key in chosen:
        return chosen[section.key]
    for key, answer in chosen.items():
        if rows := _KEY.fullmatch(key):
            earlier = range(int(rows[1]), int(rows[2]) + 1)
            inside = [other for other in sections if any(line.row in earlier for line in other.lines)]
            if inside == [section] and all(line.row in earlier for line in section.lines):
                return answer
    return ""


def _ask_kind(section: Section, lines: Sequence[Item], chosen: Marks, currency: str) -> Question:
    named = [*section.names[:1], section.sum, lines[0]]
    name = next((item.title for item in named if item and item.title), "")
    figures = {
        "first": lines[0].row,
        "last": lines[-1].row,
        "name": name[:LONGEST_NAME],
        "amount": Money(to_minor(sum(line.total for line in lines)), currency),
    }
    if len(lines) == 1:
        text = _("Row %(first)s, “%(name)s”, %(amount)s: income or cost?", **figures)
    else:
        text = _("Rows %(first)s to %(last)s, “%(name)s”, totalling %(amount)s: income or cost?", **figures)
    options = {marks.INCOME: _("Income"), marks.COST: _("Cost"), marks.OUT: _("Leave it out")}
    answer = chosen.get(section.key) or chosen.get(REST, "")
    return ask(section.key, text, options, {section.key: answer})
