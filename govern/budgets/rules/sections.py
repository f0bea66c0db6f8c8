"""The sections of a sheet: which of them are costs and which income, and the groups of their lines. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import takewhile

from govern.budgets.rules import marks
from govern.budgets.rules.columns import Label, label_of, sounds_like_income, speaks_of_costs
from govern.budgets.rules.marks import Marks, Question, ask
from govern.budgets.rules.sums import Item, Layout, Span, to_minor
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.tables.headings import key_of
from govern.tables.sheet import SUMS

OF_INCOME = frozenset({Label.INCOME, Label.TOTAL_INCOME})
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
        return f"section-{self.lines[0].row}-{self.lines[-1].row}"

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
        is_total_of_costs = self.sum.label is Label.TOTAL and speaks_of_costs(self.sum.title)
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
        sections.append(Section(lines, _headings_over(first_row, items), own_sum))
    return sections


def _has_both(span: Span, items: Sequence[Item]) -> bool:
    """Return whether a sum reaches over a heading or a sum that says "income", though its own name does not."""
    if span.sum.label in OF_INCOME:
        return False
    inside = [item for item in items if span.reaches(item.row) and item.row not in span.rows]
    return any(item.label in OF_INCOME for item in inside)


def _headings_over(row: int, items: Sequence[Item]) -> list[Item]:
    """Return the headings between a row and the last amount above it, the nearest first."""
    upwards = [item for item in reversed(items) if item.row < row]
    without_amount = takewhile(lambda item: not item.total, upwards)
    return [item for item in without_amount if item.is_heading and item.title]


def settle_sections(sections: Sequence[Section], chosen: Marks, currency: str) -> tuple[dict[int, str], list[Question]]:
    """Return what each line is by its row, "" while that is open, and the questions about sections."""
    is_proved = _is_proved(sections)
    kinds = {}
    questions = []
    for section in sections:
        unmarked = [line for line in section.lines if line.mark in {"", marks.LINE}]
        kind = ""
        if is_proved:
            kind = marks.INCOME if section.is_called_income else marks.COST
        elif unmarked:
            answers = {section.key: _find_answer(section, sections, chosen)}
            question = _ask_kind(section, unmarked, answers, currency)
            # Unticked lines need no answer, but keep the one that they have.
            if question.answer or not all(line.is_unticked for line in unmarked):
                questions.append(question)
            kind = question.answer
        for line in section.lines:
            kinds[line.row] = kind if line in unmarked else line.mark
        if kind != marks.COST or len(sections) > 1:
            continue
        for line in _list_doubtful(section, unmarked):
            question = _ask_kind(Section([line], names=()), [line], chosen, currency)
            questions.append(question)
            kinds[line.row] = question.answer
    return kinds, questions


def _list_doubtful(section: Section, lines: Sequence[Item]) -> list[Item]:
    """Return the lines that sound like income, where nothing calls them costs. A total may well add up both."""
    if section.is_called_costs or Label.COSTS in section.labels or len(section.lines) == 1:
        return []
    return [line for line in lines if not line.is_unticked and sounds_like_income(line.title)]


def _is_proved(sections: Sequence[Section]) -> bool:
    """Return whether the sheet itself says what its costs are.

    It does where one total adds up all lines, or where its total of costs adds up and all else is called income.
    """
    rest = [section for section in sections if not section.is_called_income]
    if len(rest) != 1:
        return False
    [costs] = rest
    if costs.labels & OF_INCOME:
        return False
    if len(sections) == 1:
        return costs.sum is not None
    return costs.is_called_costs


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
    return ask(section.key, text, options, chosen)


def find_paths(items: Sequence[Item], layout: Layout) -> dict[int, list[str]]:
    """Return by its row the names of the groups that each line stands in, the widest first."""
    widest_first = sorted(layout.spans, key=lambda span: -len(span.lines))
    wide_headings = _find_wide_headings(items, layout)
    items = [replace(item, title="") if item in wide_headings.values() else item for item in items]
    named_spans = []
    for span in widest_first:
        wide_heading = wide_headings.get(span.sum.row)
        name = _name_group(wide_heading) if wide_heading else _name_span(span, items, layout)
        named_spans.append((span.rows, name))
    paths = {}
    heading = ""
    of_column = ""
    for item in items:
        # A column of groups may name each only in its first row.
        of_column = item.group or of_column
        if item.is_heading:
            heading = _name_group(item) or heading
        elif item in layout.lines:
            names = [name for rows, name in named_spans if item.row in rows]
            path = [of_column] if of_column else [*names, heading]
            paths[item.row] = [name for name in dict.fromkeys(path) if name]
        elif item.total:
            heading = ""
            of_column = ""
        if item.is_heading and item.label is not Label.LINE:
            heading = ""
    return paths


def _name_group(item: Item) -> str:
    """Return the name that a row gives to a group. One that says only "costs" or "total" gives none."""
    if item.is_unticked or item.label not in {Label.LINE, Label.SUBTOTAL}:
        return ""
    words = [word for word in item.title.split() if key_of(word) not in SUMS]
    name = " ".join(words).strip(":- ")
    if item.is_heading or item.label is Label.LINE:
        name = item.title.rstrip(": ")
    return name[:1].upper() + name[1:]


def _name_span(span: Span, items: Sequence[Item], layout: Layout) -> str:
    """Return the name of the group that a sum adds up: its heading, or else what the sum calls it."""
    own_name = _name_by_sum(span, layout)
    if span.is_above:
        return own_name
    if len(span.lines) == len(layout.lines):
        return ""
    headings = [name for item in _headings_over(span.lines[0].row, items) if (name := _name_group(item))]
    repeated = [name for name in headings if own_name and key_of(own_name) in key_of(name)]
    inside = [item for item in items if span.reaches(item.row) and item.row not in span.rows and item != span.sum]
    if any(item.total or (item.is_heading and item.title) for item in inside):
        # The nearest heading is that of the first of several smaller groups.
        headings = headings[1:]
    return next(iter([*repeated, *headings]), own_name)


def _name_by_sum(span: Span, layout: Layout) -> str:
    """Return what a sum calls its group. The word that all sums begin or end with means "total" in any language."""
    if span.is_above or span.sum.label is not Label.LINE:
        return _name_group(span.sum)
    titles = [other.sum.title.split() for other in layout.spans if other.sum.title and not other.is_above]
    words = span.sum.title.split()
    if titles.count(words) > 1:
        # What several sums are called tells no group from another.
        return ""
    if len(titles) > 1 and len({key_of(title[0]) for title in titles}) == 1:
        words = words[1:]
    elif len(titles) > 1 and len({key_of(title[-1]) for title in titles}) == 1:
        words = words[:-1]
    return _name_group(replace(span.sum, title=" ".join(words)))


def _find_wide_headings(items: Sequence[Item], layout: Layout) -> dict[int, Item]:
    """Return the headings that stand over several groups and not just the first, by the row of the sum of them all."""
    found = {}
    below = [span for span in layout.spans if not span.is_above]
    for span in below:
        parts = [part for part in below if part.rows < span.rows]
        if not parts or parts[0].lines[0] != span.lines[0]:
            continue
        headings = _headings_over(span.lines[0].row, items)
        has_inner_heading = any(item.is_heading and item.title and span.reaches(item.row) for item in items)
        # Where the later groups are named by their sums alone, so is the first.
        are_named_by_sums = len(parts) > 1 and not has_inner_heading and bool(_name_by_sum(parts[0], layout))
        for heading in headings:
            name = key_of(heading.title)
            is_only_one = are_named_by_sums and len(headings) == 1
            if name not in key_of(parts[0].sum.title) and (is_only_one or name in key_of(span.sum.title)):
                found[span.sum.row] = heading
    return found
