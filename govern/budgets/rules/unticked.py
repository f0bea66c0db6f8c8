"""The structure of a sheet of which the treasurer has unticked rows. Pure.

The sums of the sheet still count those rows. So they keep their place in it, and are only left out of the budget.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from govern.budgets.rules.sums import MOST_TRIES, Item, Layout, Span, lay_out


class Structure(NamedTuple):
    """The rows that take part in the arithmetic, and their layout."""

    items: Sequence[Item]
    layout: Layout


def find_structure(items: Sequence[Item]) -> Structure:
    """Lay a sheet out with its unticked rows, but for those that keep a sum from adding up."""
    best = Structure(items, lay_out(items))
    unticked = [item for item in items if item.is_unticked and item.total]
    if not unticked or not best.layout.misfits:
        return best
    wrong_sums = [span.sum for span in best.layout.misfits if span.sum.is_unticked]
    if wrong_sums:
        return without_sums(items, wrong_sums)
    # The fewest rows are tried first: any other may be a line that a sum without a name needs.
    trials = [[item] for item in unticked[:MOST_TRIES]]
    misfits = [span for span in best.layout.misfits if span.lines]
    trials += [[item for item in unticked if span.reaches(item.row)] for span in misfits[:MOST_TRIES]]
    for dropped in [*trials, unticked]:
        if not best.layout.misfits:
            break
        rest = [item for item in best.items if item not in dropped]
        layout = lay_out(rest)
        if len(layout.misfits) < len(best.layout.misfits):
            best = Structure(rest, layout)
    return best


def without_sums(items: Sequence[Item], wrong_sums: Sequence[Item]) -> Structure:
    """Lay a sheet out without the figures of these sums. Each still ends its section."""
    rows = {item.row for item in wrong_sums}
    return find_structure([replace(item, amounts={}) if item.row in rows else item for item in items])


def find_uncovered_sums(structure: Structure) -> list[Span]:
    """Return the lines that add up as sums do only once the unticked rows are gone. That may be chance."""
    items, layout = structure
    if layout.misfits or not any(line.is_unticked for line in layout.lines):
        return []
    ticked = lay_out([item for item in items if not (item.is_unticked and item in layout.lines)])
    spans = [span for span in (*ticked.spans, *ticked.doubts) if span.sum in layout.lines]
    return [span for span in spans if not layout.covers(span.sum.row)]
