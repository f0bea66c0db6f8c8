"""Govern's totals beside the sheet's own. Pure."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field

from govern.budgets.rules import marks
from govern.budgets.rules.columns import Label
from govern.budgets.rules.sections import side_named_by
from govern.budgets.rules.sums import Item, Span, describe_difference, is_same, to_minor
from govern.budgets.rules.tables import Table
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _


@dataclass(slots=True)
class Totals:
    """By side and in minor units, what the lines add up to and what the sheet states, if it does."""

    ours: dict[str, int] = field(default_factory=dict)
    stated: dict[str, int] = field(default_factory=dict)
    differences: list[str] = field(default_factory=list)


def compare_totals(tables: Sequence[Table], currency: str) -> Totals:
    """Compare every sum and result with the lines as they count now, and note Govern's figure in its table."""
    totals = Totals()
    lines = {side: [line for table in tables for line in table.lines_of(side)] for side in marks.SIDES}
    whole = {side: sum(line.total for line in lines[side]) for side in marks.SIDES}
    totals.ours = {side: to_minor(fine) for side, fine in whole.items()}
    balance = whole[marks.INCOME] - whole[marks.COST]
    for table in tables:
        sums, results = _sort_sums(table, balance if all(whole.values()) else None)
        for side, spans in sums.items():
            main = _find_main_sum(spans, table.lines_of(side))
            if main:
                totals.stated[side] = totals.stated.get(side, 0) + to_minor(abs(main.sum.total))
            elif spans and any(line.row in table.guessed for line in table.lines_of(side)):
                # Income that was taken for costs would otherwise pass, because each part adds up.
                ours = Money(totals.ours[side], currency)
                totals.differences.append(
                    _("None of the totals in the sheet matches Govern's total of %(ours)s.", ours=ours)
                )
            for span in spans:
                rows = span.rows
                counted = [line for line in table.lines_of(side) if span is main or line.row in rows]
                table.ours[span.sum.row] = to_minor(sum(line.total for line in counted))
                if not span.sum.states(counted):
                    totals.differences.append(describe_difference(Span(span.sum, counted), currency))
        totals.differences += _compare_results(table, results, balance, currency)
        table.kinds |= dict.fromkeys(table.ours, marks.SUM)
    return totals


def _sort_sums(table: Table, balance: int | None) -> tuple[dict[str, list[Span]], list[Item]]:
    """Return the sums of each side, and the results. A sum of rows that are all left out goes with them."""
    sums: dict[str, list[Span]] = {side: [] for side in marks.SIDES}
    results = list(table.results)
    wrong = {span.sum.row for span in table.layout.misfits}
    for span in sorted((*table.layout.spans, *table.layout.misfits), key=lambda span: span.sum.row):
        sides = Counter(table.sides[line.row].kind for line in span.lines if line.row in table.counted)
        is_odd = span.sum.row in wrong or len(sides) > 1
        is_out = table.sides[span.sum.row].kind == marks.OUT
        if is_odd and balance is not None and is_same(span.sum.total, balance):
            results.append(span.sum)
        elif span.sum.is_unticked or (is_odd and is_out) or (span.lines and not sides):
            table.kinds[span.sum.row] = marks.OUT
        else:
            side = max(marks.SIDES, key=lambda side: (sides[side], side == marks.COST))
            sums[side].append(span)
    return sums, results


def _find_main_sum(spans: Sequence[Span], lines: Sequence[Item]) -> Span | None:
    """Return the sum that is meant for a whole side: it has all its lines, or it is the only one called a total."""
    rows = {line.row for line in lines}
    if of_all := [span for span in spans if rows <= span.rows]:
        return max(reversed(of_all), key=lambda span: span.sum.states(lines))
    called_so = [span for span in spans if span.sum.label is Label.TOTAL or side_named_by(span.sum)]
    return called_so[0] if len(called_so) == 1 else None


def _compare_results(table: Table, results: Sequence[Item], balance: int, currency: str) -> list[str]:
    """Describe each result that is not income less costs: of the sheet, down to its row, or since the last result."""
    differences: list[str] = []
    before = 0
    for result in sorted(results, key=lambda item: item.row):
        income = sum(line.total for line in table.lines_of(marks.INCOME) if line.row < result.row)
        costs = sum(line.total for line in table.lines_of(marks.COST) if line.row < result.row)
        meant = [fine for fine in (balance, income - costs, income - costs - before) if is_same(fine, result.total)]
        before = income - costs
        side = table.sides[result.row]
        # The first result below the totals is still the budget's own.
        is_in_notes = any(line.row < result.row and line.row not in table.counted for line in table.layout.lines)
        if side.kind == marks.OUT and (not side.is_guess or (is_in_notes and not meant)):
            continue
        table.ours[result.row] = to_minor(meant[0] if meant else balance)
        if not meant:
            text = _(
                "Row %(row)s shows %(theirs)s, but income minus expenses is %(ours)s.",
                row=result.row,
                theirs=Money(to_minor(result.total), currency),
                ours=Money(to_minor(balance), currency),
            )
            differences.append(text)
    return differences
