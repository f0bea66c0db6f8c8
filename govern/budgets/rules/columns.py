"""What the columns and the rows of a treasurer's sheet are, as far as their words tell. Pure."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import pairwise
from string import ascii_uppercase

from govern.bankfiles.cells import figure_of
from govern.bankfiles.currencies import CURRENCIES
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.tables.headings import key_of, words_of
from govern.tables.sheet import SUMS, TITLES

CODE = "code"
TITLE = "title"
GROUP = "group"
COST = "cost"
TOTAL = "total"
PART = "part"
INCOME = "income"
SKIP = "skip"
OWN = "own"
UNDECIDED = ""
NO_AMOUNTS = (CODE, TITLE, GROUP, COST, INCOME, SKIP, UNDECIDED)
"""Roles of columns that hold no costs; each other one is a payer, but TOTAL and the PARTs that are added up."""
WIDE = 10
MOST_OF_THEM = 0.75
_YEAR = re.compile(r"\b20\d\d\b")
_SPLIT_YEAR = re.compile(r"\b(20\d\d) ?[/\u2013-] ?(\d\d)\b")
_FISCAL_YEAR = re.compile(r"\bFY ?(?:20)?(\d\d)\b", re.IGNORECASE)
_EXPONENT = re.compile(r"-?[\d.,]+[eE][-+]?\d+")
_CODE = re.compile(r"[A-Z]{1,3}[\d.-]*|\d[\d.-]*")
_DASH = re.compile(r"(?:[A-Z]{3}|[$\u20ac\u00a3])?\s*[-\u2013\u2014]+\s*(?:[A-Z]{3}|[$\u20ac\u00a3])?")
Cells = Sequence[str]


@dataclass(frozen=True, slots=True)
class Column:
    """A column that holds something, by its place from 0. ``key`` names it in a form."""

    place: int
    heading: str
    role: str
    has_words: bool = False

    @property
    def key(self) -> str:
        return "-".join(["column", str(self.place), *plain_words(self.heading)[:3]])

    @property
    def is_aside(self) -> bool:
        """Return whether it holds neither the titles nor what may be amounts."""
        return self.role in {CODE, GROUP, COST, SKIP}

    @property
    def letter(self) -> str:
        """Return what a spreadsheet calls it: A to Z, and then AA."""
        rounds, last = divmod(self.place, len(ascii_uppercase))
        first = ascii_uppercase[rounds - 1] if rounds else ""
        return first + ascii_uppercase[last]

    @property
    def name(self) -> str:
        if self.heading:
            return f"{self.heading} ({self.letter})"
        return _("Column %(number)s", number=self.letter)


def is_dash(cell: str) -> bool:
    """Return whether the cell says "nothing", as ``- €`` does."""
    return _DASH.fullmatch(cell) is not None


def is_figure(cell: str) -> bool:
    return figure_of(cell.strip("%")) is not None


def is_note(cells: Cells) -> bool:
    """Return whether a row is one cell of words and nothing else."""
    filled = [cell for cell in cells if cell]
    return len(filled) == 1 and not is_figure(filled[0]) and not is_dash(filled[0])


def known_headings(payers: Mapping[str, Collection[str]]) -> dict[str, str]:
    """Return the role of each heading that is known. ``payers`` has the names of each payer by its role."""
    words_by_role = {role: set(words) for role, words in words_of("budget").items()}
    for role, names in payers.items():
        words_by_role.setdefault(role, set()).update(names)
    known = {}
    for role, words in words_by_role.items():
        for word in words:
            known[key_of(word)] = role
    return known


def role_of(heading: str, known: Mapping[str, str], year: int) -> str:
    """Return the role that a heading gives its column. A year, a currency and brackets are no part of its name."""
    if key_of(heading) in known:
        return known[key_of(heading)]
    heading = _FISCAL_YEAR.sub(r"20\1", heading)
    # "2027/28" is a budget of both years.
    heading = _SPLIT_YEAR.sub(r"\1 20\2", heading)
    years = {int(digits) for digits in _YEAR.findall(heading)}
    if years and year not in years:
        # The figures of another year are there for comparison.
        return SKIP
    words = re.sub(r"\([^()]*\)", "", _YEAR.sub("", heading)).split()
    words = [word for word in words if word not in CURRENCIES and not speaks_of("planned", word)]
    name = key_of(" ".join(words))
    if name in known:
        return known[name]
    if speaks_of("past", heading) and not speaks_of("budget", heading):
        return SKIP
    if years and not name:
        # A column that is headed just "2027" holds the budget of that year.
        return TOTAL
    return UNDECIDED


def find_headings(rows: Sequence[Cells], known: Mapping[str, str], year: int) -> int | None:
    """Return the place of the row of headings: the first that names two columns, or else the last above all figures."""
    for place, cells in enumerate(rows[:TITLES]):
        filled = [cell for cell in cells if cell]
        named = [cell for cell in filled if role_of(cell, known, year) != UNDECIDED]
        figures = [cell for cell in filled if is_figure(cell) and not _YEAR.fullmatch(cell)]
        has_both_sides = {Label.INCOME, Label.COSTS} <= set(map(label_of, filled))
        # A wide row of headings may have a sum at its far end.
        if (len(named) > 1 or has_both_sides) and len(figures) <= len(filled) // WIDE:
            return place
    # A figure before all words may number a title. Only where no figure follows words is it an amount.
    has_amounts_behind = any(_figures_in(from_first_words(cells), year) for cells in rows)
    last_above = None
    for place, cells in enumerate(rows[:TITLES]):
        if _figures_in(from_first_words(cells) if has_amounts_behind else cells, year):
            break
        # A row with its first cell alone is the title of the sheet or of a group.
        words = [cell for cell in cells[1:] if cell and not is_dash(cell)]
        if words and not is_figure(cells[0]):
            last_above = place
    return last_above


def from_first_words(cells: Cells) -> Cells:
    """Return a row without the figures before its first words. A row without words stays whole."""
    first = next((place for place, cell in enumerate(cells) if cell and not is_figure(cell)), 0)
    return cells[first:]


def _figures_in(cells: Cells, year: int) -> list[str]:
    """Return the figures of a row. In one without a title, the year of the budget is a heading and no amount."""
    return [cell for cell in cells if is_figure(cell) and (cells[0] or cell != str(year))]


def find_columns(
    headings: Cells, rows: Sequence[Cells], known: Mapping[str, str], year: int, chosen: Mapping[str, str]
) -> list[Column]:
    """Return the columns with their roles: as ``chosen`` by key, as their headings say, or as their cells suggest.

    One with figures that could be a payer, a second total or something else stays UNDECIDED.
    """
    roles = {}
    with_figures = []
    texts = {}
    for place, heading in enumerate(headings):
        # A sheet may repeat its headings above each group.
        cells = [row[place] for row in rows if row[place] not in {"", heading}]
        if not cells:
            continue
        roles[place] = role_of(heading, known, year)
        amounts = [cell for cell in cells if is_figure(cell) or is_dash(cell) or _EXPONENT.fullmatch(cell)]
        notes = [row for row in rows if row[place] and is_note(row)]
        if amounts and 2 * len(amounts) > len(cells) - len(notes):
            with_figures.append(place)
        else:
            texts[place] = cells
    lines = [row for row in rows if any(is_figure(row[place]) for place in with_figures)]
    title_place = _choose_title(roles, {place: [row[place] for row in lines] for place in texts})
    if title_place is not None:
        for place, cells in texts.items():
            roles[place] = _role_of_text(roles[place], cells, is_before_title=place < title_place)
        roles[title_place] = TITLE
        # Figures before the titles number the lines, unless no others follow that could be the amounts.
        before = [place for place in with_figures if place < title_place and roles[place] == UNDECIDED]
        if before and with_figures[-1] > title_place and CODE not in roles.values():
            first_figures = [row[before[0]] for row in rows if is_figure(row[before[0]])]
            if _counts_up(first_figures):
                roles[before[0]] = CODE
    for place in with_figures[:-1]:
        figures = [row[place] for row in rows if is_figure(row[place])]
        if roles[place] == UNDECIDED and _are_accounts(figures, is_before_title=place < (title_place or 0)):
            roles[place] = SKIP
    if all(roles[place] in {SKIP, CODE} for place in with_figures):
        # The headings have ruled out every column, so they were misunderstood.
        roles |= {place: UNDECIDED for place in with_figures if roles[place] == SKIP}
    for single_role in (CODE, GROUP):
        # Of several such columns the one next to the titles is taken.
        places = [place for place, role in roles.items() if role == single_role]
        roles |= dict.fromkeys(places[:-1], SKIP)
    guessed = [Column(place, headings[place], role, has_words=place in texts) for place, role in roles.items()]
    return _as_chosen(_with_income_side(guessed), chosen)


def _as_chosen(columns: Sequence[Column], chosen: Mapping[str, str]) -> list[Column]:
    """Return the columns with their chosen roles. Choosing one takes the role from the column that was read so."""
    taken = {chosen.get(column.key) for column in columns} & {CODE, TITLE, GROUP, COST, INCOME}
    freed = [replace(column, role=SKIP) if column.role in taken else column for column in columns]
    return [replace(column, role=chosen.get(column.key) or column.role) for column in freed]


def _with_income_side(columns: Sequence[Column]) -> Sequence[Column]:
    """Tell income from costs where both are headings: of two columns of figures, or of the titles of two tables."""
    in_use = [column for column in columns if column.has_words or column.role != SKIP]
    of_income = [column for column in in_use if label_of(column.heading) is Label.INCOME]
    of_costs = [column for column in in_use if label_of(column.heading) is Label.COSTS]
    if len(of_income) != 1 or len(of_costs) != 1 or of_income[0].has_words != of_costs[0].has_words:
        return columns
    [income], [costs] = of_income, of_costs
    if income.has_words:
        roles = {column.place: SKIP for column in columns if column.role == TITLE}
        end = costs.place if costs.place > income.place else columns[-1].place + 1
        for column in in_use:
            if income.place <= column.place < end:
                roles[column.place] = INCOME if column.role in {TOTAL, UNDECIDED} and not column.has_words else SKIP
        roles[costs.place] = TITLE
    else:
        # A total beside both is their difference.
        roles = {column.place: SKIP for column in columns if column.role == TOTAL}
        roles |= {income.place: INCOME, costs.place: TOTAL}
    return [replace(column, role=roles.get(column.place, column.role)) for column in columns]


def _choose_title(roles: Mapping[int, str], texts: Mapping[int, Cells]) -> int | None:
    """Return the column of text that most likely holds the titles. ``texts``: its cells in the rows with figures."""

    def count_names(place: int) -> int:
        return len({cell for cell in texts[place] if cell and not _CODE.fullmatch(cell)})

    for role in (TITLE, UNDECIDED, TOTAL, CODE, COST, GROUP, SKIP):
        places = [place for place in texts if roles[place] == role]
        most = max(map(count_names, places), default=0)
        # Codes and the names of groups may stand before the titles, and remarks behind them.
        for place in places:
            if count_names(place) >= most * MOST_OF_THEM:
                return place
    return None


def _role_of_text(role: str, cells: Cells, *, is_before_title: bool) -> str:
    """Return the role of a column of text that does not hold the titles."""
    if role not in {TITLE, UNDECIDED}:
        return role
    if not is_before_title:
        return SKIP
    are_codes = all(_CODE.fullmatch(cell) for cell in cells) and len(set(cells)) == len(cells)
    return CODE if are_codes else SKIP


def _are_accounts(figures: Cells, *, is_before_title: bool) -> bool:
    """Return whether figures number accounts: padded with zeros, or before the titles, of one length and rising."""
    most = len(figures) * MOST_OF_THEM
    numbers = [cell for cell in figures if cell.isdecimal() and len(cell) > 1]
    if sum(cell.startswith("0") for cell in numbers) > most:
        return True
    rising = sum(len(first) == len(second) and first <= second for first, second in pairwise(numbers))
    return is_before_title and rising > most


def _counts_up(cells: Cells) -> bool:
    """Return whether figures follow each other as codes do: 1, 1.1, 1.2, 2."""
    numbers = [[int(part) for part in re.findall(r"\d{1,9}", cell)] for cell in cells]
    return all(first < second for first, second in pairwise(numbers))


class Label(Enum):
    """What the name of a row says that it is."""

    LINE = auto()
    SUBTOTAL = auto()
    TOTAL = auto()
    INCOME = auto()
    TOTAL_INCOME = auto()
    COSTS = auto()
    RESULT = auto()


def label_of(name: str) -> Label:
    """Return what the name of a row says that it is."""
    vocabulary = words_of("budget_rows")
    words = [word for word in plain_words(name) if not word.isdecimal() and word not in vocabulary["planned"]]
    telling = [word for word in words if word not in vocabulary["filler"]]
    if not telling:
        return Label.LINE
    kinds = {kind for kind in ("income", "costs", "result") if vocabulary[kind].intersection(telling)}
    is_sum = any(map(means_sum, (telling[0], telling[-1], " ".join(telling[:2]))))
    for word in telling:
        if not means_sum(word) and not any(word in vocabulary[kind] for kind in kinds):
            # Any other word names a subject: "Income tax" is a line, and "Total marketing" the sum of a group.
            return Label.SUBTOTAL if is_sum else Label.LINE
    if "result" in kinds or kinds == {"income", "costs"}:
        return Label.RESULT
    if "income" in kinds:
        return Label.TOTAL_INCOME if is_sum else Label.INCOME
    if is_sum:
        is_partial = any(word.startswith(tuple(vocabulary["partial"])) for word in telling)
        return Label.SUBTOTAL if is_partial else Label.TOTAL
    # "B. Expenses" heads the costs, but with a filler, as in "General expenses", it is a line.
    longer_words = [word for word in words if len(word) > 1]
    if kinds and len(telling) == len(longer_words):
        return Label.COSTS
    return Label.LINE


def names_amounts(cell: str) -> bool:
    """Return whether a cell says no more than the heading of amounts does, as "Total" or "Budget 2027/28"."""
    words = plain_words(_YEAR.sub("", _SPLIT_YEAR.sub("", cell)))
    subjects = ("budget", "income", "costs")
    return bool(words) and all(means_sum(word) or any(speaks_of(each, word) for each in subjects) for word in words)


def means_sum(word: str) -> bool:
    return word in SUMS or word in words_of("budget_rows")["sums"]


def sounds_like_income(name: str) -> bool:
    return speaks_of("income", name) or speaks_of("sources", name)


def speaks_of(subject: str, name: str) -> bool:
    """Return whether a name has one of the words that ``govern.words`` lists for a subject."""
    return not words_of("budget_rows")[subject].isdisjoint(plain_words(name))


def mentions(text: str, name: str) -> bool:
    """Return whether a text has all words of a name in their order."""
    wanted = " ".join(plain_words(name))
    return bool(wanted) and f" {wanted} " in f" {' '.join(plain_words(text))} "
