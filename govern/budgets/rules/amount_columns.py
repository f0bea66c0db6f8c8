"""Choosing among the columns of figures: which holds the amounts, and whether others are shares of them. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from math import isclose, prod
from typing import NamedTuple

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import make_reader
from govern.budgets.rules.columns import (
    MOST_OF_THEM,
    NO_AMOUNTS,
    PART,
    SKIP,
    TITLE,
    TOTAL,
    UNDECIDED,
    Column,
    Label,
    is_figure,
    label_of,
    mentions,
    speaks_of,
)
from govern.budgets.rules.marks import Marks, Question, ask
from govern.budgets.rules.sheet_files import Rows, Setting
from govern.budgets.rules.sums import FINE, lay_out
from govern.kernel.currency import exponent
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

AMOUNTS = "amounts"
SHARES = "shares"
"""The keys of the choice of the amounts, and of the question about shares."""
PAYERS = "payers"
NEAR = 3
"""How many columns a count may stand from its price."""
ROUNDING = 0.011
"""By how much the result of a formula may differ from what the figures beside it give."""


@dataclass(frozen=True, slots=True)
class Figures:
    """A column with its figures by row, in major units. ``sums``: the rows in which it adds up several lines.

    ``has_only_sums``: each of its rows is named as a sum or a result.
    """

    column: Column
    values: Mapping[int, float]
    sums: frozenset[int]
    has_only_sums: bool

    def is_sum_of(self, parts: Sequence[Figures]) -> bool:
        """Return whether each of its figures is what these columns give together in that row."""
        return all(
            isclose(value, sum(part.values.get(row, 0) for part in parts), abs_tol=ROUNDING)
            for row, value in self.values.items()
        )

    def is_product_of(self, factors: Sequence[Figures]) -> bool:
        """Return whether most of its lines are the product of these columns, as of a count and a price."""
        rows = [row for row in self.values if row not in self.sums and all(row in other.values for other in factors)]
        products = {row: prod(factor.values[row] for factor in factors) for row in rows}
        matching = [row for row in rows if isclose(products[row], self.values[row], abs_tol=ROUNDING)]
        return 2 * len(matching) > len(rows)

    def could_be_share_of(self, whole: Figures) -> bool:
        """Return whether it is nowhere more than the whole. A column of per cent has no values, and always could."""
        shared_rows = self.values.keys() & whole.values.keys()
        return all(abs(self.values[row]) <= abs(whole.values[row]) + ROUNDING for row in shared_rows)


class Settled(NamedTuple):
    """``is_guess``: several columns could hold the amounts. ``questions``: whether others are the shares of payers."""

    columns: list[Column]
    questions: list[Question]
    is_guess: bool


def settle_columns(columns: Sequence[Column], rows: Rows, setting: Setting, chosen: Marks) -> Settled:
    """Return the columns with one for the amounts, as chosen or else the likeliest, and the others left out."""
    key = chosen.get(AMOUNTS, "")
    if key not in chosen and any(column.key == key for column in columns):
        columns = [replace(column, role=TOTAL) if column.key == key else column for column in columns]
        chosen = {**chosen, key: TOTAL}
    settled = _settle_by_rows(columns, rows, setting, chosen)
    ticked = [(row, cells) for row, cells in rows if not marks.is_unticked(row, chosen)]
    if len(ticked) == len(rows) or not settled.is_guess:
        return settled
    # A row that is left out may be what keeps the columns from adding up.
    by_ticked = _settle_by_rows(columns, ticked, setting, chosen)
    return settled if by_ticked.is_guess else by_ticked


def _settle_by_rows(columns: Sequence[Column], rows: Rows, setting: Setting, chosen: Marks) -> Settled:
    kept_rows = [(row, cells) for row, cells in rows if marks.mark_of(row, chosen) != marks.HEADING]
    with_amounts = [column for column in columns if column.role == UNDECIDED or column.role not in NO_AMOUNTS]
    measured = [_measure(column, columns, kept_rows, setting, chosen) for column in with_amounts]
    unsettled = [each for each in measured if each.column.role in {TOTAL, UNDECIDED}]
    payers = [each for each in measured if each not in unsettled]
    whole = _find_whole(unsettled, payers, chosen)
    if whole is None and not payers:
        left_out = [column for column in columns if column.role == SKIP and not column.has_words]
        whole = _find_product(unsettled, (_measure(column, columns, kept_rows, setting, chosen) for column in left_out))
        totals = [column for column in left_out if label_of(column.heading) is Label.TOTAL and column.key not in chosen]
        unsettled += _find_totals_across(
            unsettled, (_measure(each, columns, kept_rows, setting, chosen) for each in totals), chosen
        )
    roles: dict[int, str] = {}
    questions = []
    is_guess = False
    if not payers and _are_indented(unsettled, chosen):
        whole = None
        roles = {each.column.place: PART for each in unsettled}
    elif whole is None and unsettled and not payers:
        strays = _find_strays(unsettled)
        unsettled = [each for each in unsettled if each not in strays]
        columns = [
            replace(column, role=SKIP) if column in [each.column for each in strays] else column for column in columns
        ]
        if chosen.get(AMOUNTS) == PART:
            roles = {each.column.place: PART for each in unsettled}
        else:
            whole = max(unsettled, key=_rank)
            is_guess = len(unsettled) > 1
    elif any(each.column.role == PART for each in payers) and whole and _are_apart([whole, *payers]):
        roles = {each.column.place: SKIP for each in unsettled} | {whole.column.place: PART}
        whole = None
    if whole is not None:
        others = [each for each in unsettled if each is not whole]
        if whole.column.key not in chosen and any(len(each.values) > 2 * len(whole.values) for each in others):
            is_guess = True
        roles = {each.column.place: SKIP for each in others} | {whole.column.place: TOTAL}
        if shares := _find_possible_shares(whole, others, payers, setting):
            question = _ask_shares(shares, chosen)
            questions.append(question)
            if question.answer == PAYERS:
                roles |= {each.column.place: UNDECIDED for each in shares}
    settled = []
    for column in columns:
        role = chosen.get(column.key) or roles.get(column.place, column.role)
        settled.append(replace(column, role=role))
    if whole is not None:
        settled = _with_titles_of(whole.column, settled, rows, chosen)
    return Settled(settled, questions, is_guess)


def _with_titles_of(amounts: Column, columns: Sequence[Column], rows: Rows, chosen: Marks) -> list[Column]:
    """Give amounts in a second table, to the right of the first, the titles of their own table."""
    before = [column for column in columns if column.place < amounts.place]
    first = next((column for column in before if column.role == TITLE), None)
    own = next((column for column in reversed(before) if column.has_words), None)
    if first is None or own is None or own.role != SKIP or first.key in chosen or own.key in chosen:
        return list(columns)
    has_figures_between = any(first.place < column.place < own.place and not column.has_words for column in before)
    lines = [cells for _row, cells in rows if is_figure(cells[amounts.place])]
    names = [cells[own.place] for cells in lines if cells[own.place]]
    # Remarks may stand there too, but they do not repeat titles of the first table, such as its "Total".
    repeats_title = any(cells[first.place] in names for _row, cells in rows)
    if not has_figures_between or not repeats_title or len(set(names)) < len(lines) * MOST_OF_THEM:
        return list(columns)
    of_first = [column for column in before if column.place < own.place and column.is_aside]
    roles = {column.place: chosen.get(column.key, SKIP) for column in (first, *of_first)} | {own.place: TITLE}
    return [replace(column, role=roles.get(column.place, column.role)) for column in columns]


def _measure(column: Column, columns: Sequence[Column], rows: Rows, setting: Setting, chosen: Marks) -> Figures:
    """Read the sheet as if this column alone held amounts."""
    titled = _with_titles_of(column, columns, rows, chosen)
    of_words = [other for other in titled if other.role in NO_AMOUNTS and other.place != column.place]
    reader = make_reader(rows, [*of_words, replace(column, role=TOTAL)], setting)
    items = []
    for row, cells in rows:
        with suppress(InputError):
            items.append(reader.read(row, cells, marks.mark_of(row, chosen)))
    filled = {row for row, cells in rows if cells[column.place]}
    items = [item for item in items if item.row in filled or not item.total]
    unit = FINE * 10 ** exponent(setting.currency)
    values = {item.row: item.total / unit for item in items if item.total}
    if "%" in column.heading:
        values = {}
    layout = lay_out(items)
    sums = [span.sum.row for span in layout.spans if len(span.lines) > 1]
    sums += [span.sum.row for span in layout.doubts if len(span.lines) == len(layout.lines) > 1]
    has_only_sums = bool(values) and all(item.label is not Label.LINE for item in items if item.total)
    return Figures(column, values, frozenset(sums), has_only_sums)


def _are_indented(columns: Sequence[Figures], chosen: Marks) -> bool:
    """Return whether the lines stand in one column and their sums in others, as accountants write them."""
    with_lines = [each for each in columns if not each.has_only_sums]
    is_marked = any(each.column.key in chosen for each in columns)
    return len(columns) > 1 and len(with_lines) == 1 and _are_apart(columns) and not is_marked


def _find_strays(columns: Sequence[Figures]) -> list[Figures]:
    """Return the columns without a heading that hold fewer figures than one that is called the amount."""
    most = max((len(each.values) for each in columns if each.column.role == TOTAL), default=0)
    return [each for each in columns if not each.column.heading and len(each.values) < most]


def _are_apart(columns: Sequence[Figures]) -> bool:
    """Return whether no row has a figure in two of these columns."""
    rows = [row for each in columns for row in each.values]
    return len(rows) == len(set(rows))


def _find_whole(unsettled: Sequence[Figures], payers: Sequence[Figures], chosen: Marks) -> Figures | None:
    """Return the column that holds the whole amount of each line, or None where the sheet does not show that."""
    said = [each for each in unsettled if chosen.get(each.column.key) == TOTAL]
    if said:
        return said[0]
    named = [each for each in unsettled if each.column.role == TOTAL]
    for each in unsettled:
        others = [other for other in (*unsettled, *payers) if other is not each]
        if len(others) > 1 and each.values and each.is_sum_of(others):
            return each
    if payers:
        return named[0] if len(named) == 1 else None
    # A count and a price are no amounts, even where the sheet adds them up.
    candidates = [each for each in unsettled if not any(_is_factor(each, whole, unsettled) for whole in unsettled)]
    sum_rows = frozenset[int]().union(*(each.sums for each in candidates))
    # A column with a figure in the row of a total is meant to add up. If it does not, that is no reason to drop it.
    rivals = [each for each in candidates if each in named or not sum_rows or sum_rows & each.values.keys()]
    if len(rivals) == 1:
        return rivals[0]
    named = [each for each in named if each in rivals]
    if len(named) == 1 and all(each.could_be_share_of(named[0]) for each in rivals):
        return named[0]
    return None


def _find_product(unsettled: Sequence[Figures], counts: Iterable[Figures]) -> Figures | None:
    """Return the second of two columns if it is the first times a count, which is left out by its heading."""
    match unsettled:
        case [price, whole] if any(_is_factor(price, whole, [count]) for count in counts):
            return whole
    return None


def _find_totals_across(unsettled: Sequence[Figures], totals: Iterable[Figures], chosen: Marks) -> list[Figures]:
    """Return the totals that name another year, but in most rows add up the columns that would be read instead."""
    if chosen.get(AMOUNTS) == PART or any(each.column.role == TOTAL for each in unsettled):
        return []
    found = []
    for whole in totals:
        parts = [each for each in unsettled if each.column.place < whole.column.place]
        added = {row: sum(part.values.get(row, 0) for part in parts) for row in whole.values}
        matching = [row for row, value in whole.values.items() if isclose(value, added[row], abs_tol=ROUNDING)]
        if len(parts) > 1 and len(matching) > len(added) * MOST_OF_THEM:
            found.append(replace(whole, column=replace(whole.column, role=TOTAL)))
    return found


def _is_factor(figures: Figures, whole: Figures, columns: Sequence[Figures]) -> bool:
    """Return whether a column is multiplied, with another or with all others, to give the whole."""
    others = [each for each in columns if each is not whole and each is not figures]
    # Where every count is 1, the price and the whole are the same. The whole then stands to the right.
    if figures.column.place >= whole.column.place or not others:
        return False
    # A column that is more than the product may be the cost, of which a rate gives somebody's share.
    if not figures.could_be_share_of(whole):
        return False
    beside = [each for each in others if abs(each.column.place - figures.column.place) <= NEAR]
    return whole.is_product_of([figures, *others]) or any(whole.is_product_of([figures, other]) for other in beside)


def _find_possible_shares(
    whole: Figures, others: Sequence[Figures], payers: Sequence[Figures], setting: Setting
) -> list[Figures]:
    """Return the columns that may be what somebody pays: they add up to the whole, or a heading names a payer."""
    if payers and whole.is_sum_of(payers):
        return []
    unnamed = [each for each in others if each.column.role == UNDECIDED]
    possible = [each for each in unnamed if each.could_be_share_of(whole) and not _is_factor(each, whole, others)]
    named = [each for each in possible if _names_payer(each.column.heading, setting)]
    possible = [each for each in possible if each in named or not speaks_of("periods", each.column.heading)]
    if payers or (len(possible) > 1 and whole.is_sum_of(possible)):
        return possible
    return named


def _names_payer(heading: str, setting: Setting) -> bool:
    if speaks_of("payers", heading) or speaks_of("grants", heading):
        return True
    names = [name for names in setting.payers.values() for name in names]
    return any(mentions(heading, name) or mentions(name, heading) for name in names)


def _rank(figures: Figures) -> tuple[int, ...]:
    """Return how likely a column holds the amounts: by its heading, then by its sums and different figures."""
    column = figures.column
    is_budget = speaks_of("budget", column.heading)
    return column.role == TOTAL, is_budget, bool(figures.sums), len(set(figures.values.values())), column.place


def _ask_shares(shares: Sequence[Figures], chosen: Marks) -> Question:
    names = [each.column.name for each in shares]
    text = _("Do these columns show funders' shares: %(names)s?", names=names)
    options = {SKIP: _("No, leave them out"), PAYERS: _("Yes, I will choose the funders")}
    return ask(SHARES, text, options, chosen)
