"""The groups that the lines of a sheet stand in. A group needs a sum, a code, a column or a mark. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import takewhile

from govern.budgets.rules import marks
from govern.budgets.rules.columns import Label, means_sum
from govern.budgets.rules.sections import headings_over
from govern.budgets.rules.sums import Item, Layout, Span
from govern.tables.headings import key_of


def find_paths(items: Sequence[Item], layout: Layout, *, by_headings: bool = False) -> dict[int, list[str]]:
    """Return by its row the names of the groups that each line stands in, the widest first.

    ``by_headings``: the treasurer has said that each row without figures heads a group.
    """
    widest_first = sorted(layout.spans, key=lambda span: -len(span.lines))
    wide_headings = _find_wide_headings(items, layout)
    items = [replace(item, title="") if item in wide_headings.values() else item for item in items]
    named_spans = []
    for span in widest_first:
        wide_heading = wide_headings.get(span.sum.row)
        name = _name_group(wide_heading) if wide_heading else _name_span(span, items, layout)
        named_spans.append((span.rows, name))
    coded = [item for item in items if item.code and not item.total]
    line_rows = layout.line_rows
    paths = {}
    heading = ""
    of_column = ""
    for item in items:
        # A column of groups may name each only in its first row.
        of_column = item.group or of_column
        if item.is_heading and (by_headings or item.mark == marks.HEADING):
            heading = _name_group(item) or heading
        elif item.row in line_rows:
            names = [name for rows, name in named_spans if item.row in rows]
            by_code = [_name_group(other) for other in coded if other.row < item.row and other.heads(item)]
            path = [of_column] if of_column else [*by_code, *names, heading]
            paths[item.row] = [name for name in dict.fromkeys(path) if name]
        elif item.total:
            heading = ""
            of_column = ""
        if item.is_heading and item.label is not Label.LINE:
            heading = ""
            of_column = ""
    return paths


def _name_group(item: Item) -> str:
    """Return the name that a row gives to a group. One that says only "costs" or "total" gives none."""
    if item.is_unticked or item.label not in {Label.LINE, Label.SUBTOTAL}:
        return ""
    words = [word for word in item.title.split() if not means_sum(key_of(word))]
    name = " ".join(words).strip(":- ")
    if item.is_heading or item.label is Label.LINE:
        name = item.title.rstrip(": ")
    return name[:1].upper() + name[1:]


def _name_span(span: Span, items: Sequence[Item], layout: Layout) -> str:
    """Return the name of the group that a sum adds up: its heading, or else what the sum calls it."""
    own_name = _name_by_sum(span, layout)
    if span.is_above:
        return own_name
    if len(span.lines) == len(layout.lines) or span.sum.label is Label.COSTS:
        return ""
    # The title of the sheet stands above the names of the columns, or above "Costs".
    upwards = [item for item in reversed(items) if item.row < span.lines[0].row]
    over = takewhile(lambda item: not item.total and item.label is Label.LINE, upwards)
    headings = [item for item in over if item.is_heading]
    if headings and headings[0].title:
        headings = list(takewhile(lambda item: item.title, headings))
    headings = [item for item in headings if _name_group(item)]
    for heading in headings:
        if own_name and key_of(own_name) in key_of(heading.title):
            return _name_group(heading)
    parts = [part for part in layout.spans if part.rows < span.rows]
    if any(part.lines[0] == span.lines[0] for part in parts):
        # The nearest heading is that of the first of several smaller groups.
        headings = headings[1:]
    # Any of these rows may be a line without an amount, so one must stand out or stand alone.
    marked = [item for item in headings if item.mark == marks.HEADING]
    stressed = [item for item in headings if item.title.isupper() or item.title.endswith(":")]
    if marked:
        return _name_group(marked[0])
    candidates = stressed or headings
    if own_name or len(candidates) != 1:
        return own_name
    return _name_group(candidates[0])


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
        headings = headings_over(span.lines[0].row, items)
        has_inner_heading = any(item.is_heading and item.title and span.reaches(item.row) for item in items)
        # Where the later groups are named by their sums alone, so is the first.
        are_named_by_sums = len(parts) > 1 and not has_inner_heading and bool(_name_by_sum(parts[0], layout))
        for heading in headings:
            name = key_of(heading.title)
            is_only_one = are_named_by_sums and len(headings) == 1
            if name not in key_of(parts[0].sum.title) and (is_only_one or name in key_of(span.sum.title)):
                found[span.sum.row] = heading
    return found
