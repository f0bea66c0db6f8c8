"""What the columns and the rows of a treasurer's sheet are, as far as their words tell. Pure."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from govern.bankfiles.cells import figure_of
from govern.bankfiles.currencies import CURRENCIES
from govern.kernel.texts import plain_words
from govern.tables.headings import key_of, words_of
from govern.tables.sheet import SUMS, TITLES

CODE, TITLE, COST, TOTAL, SKIP, OWN = "code", "title", "cost", "total", "skip", "own"
UNDECIDED = ""
NO_AMOUNTS = (CODE, TITLE, COST, SKIP, UNDECIDED)
"""Roles of columns; each other one but TOTAL is a payer."""
WIDE = 10
_YEAR = re.compile(r"\b20\d\d\b")
_DASH = re.compile(r"(?:[A-Z]{3}|[$\u20ac\u00a3])?\s*[-\u2013\u2014]+\s*(?:[A-Z]{3}|[$\u20ac\u00a3])?")
Cells = Sequence[str]


@dataclass(frozen=True, slots=True)
class Column:
    """A column that holds something, by its place from 0. ``key`` names it in a form."""

    place: int
    heading: str
    role: str

    @property
    def key(self) -> str:
        return "-".join(["column", str(self.place), *plain_words(self.heading)[:3]])


def is_dash(cell: str) -> bool:
    """Return whether the cell says "nothing", as ``- €`` does."""
    return _DASH.fullmatch(cell) is not None


def is_figure(cell: str) -> bool:
    return figure_of(cell.removesuffix("%")) is not None


def known_headings(payers: Mapping[str, Collection[str]]) -> dict[str, str]:
    """Return heading -> role; ``payers``: the names of each by its role."""
    named = {**words_of("budget"), **{role: {*words_of("budget").get(role, ()), *payers[role]} for role in payers}}
    return {key_of(word): role for role, words in named.items() for word in words}


def role_of(heading: str, known: Mapping[str, str], year: int) -> str:
    """Return what a heading says; a year, a currency and what stands in brackets are no part of its name."""
    if key_of(heading) in known:
        return known[key_of(heading)]
    years = {int(each) for each in _YEAR.findall(heading)}
    words = re.sub(r"\([^()]*\)", "", _YEAR.sub("", heading)).split()
    name = key_of(" ".join(word for word in words if word not in CURRENCIES))
    if years and year not in years:
        return SKIP
    return known.get(name, TOTAL if years and not name else UNDECIDED)


def find_headings(rows: Sequence[Cells], known: Mapping[str, str], year: int) -> int | None:
    """Return the place of the row of headings: the first that names two columns, else the last above all figures.

    A sum may stand at the far end of a wide row of headings.
    """
    found = None
    for at, cells in enumerate(rows[:TITLES]):
        said = [cell for cell in cells if cell]
        named = sum(role_of(cell, known, year) != UNDECIDED for cell in said)
        figures = sum(is_figure(cell) and not _YEAR.fullmatch(cell) for cell in said)
        if named > 1 and figures <= len(said) // WIDE:
            return at
    for at, cells in enumerate(rows[:TITLES]):
        if any(is_figure(cell) and (cells[0] or cell != str(year)) for cell in cells):
            break
        found = at if any(cells[1:]) and not all(map(is_dash, filter(None, cells))) else found
    return found


def find_columns(
    headings: Cells, rows: Sequence[Cells], known: Mapping[str, str], year: int, chosen: Mapping[str, str]
) -> list[Column]:
    """Return the columns with their roles: as ``chosen`` by key, as their headings say, or as what they hold suggests.

    One with figures that could be a payer, a second total or something else stays UNDECIDED.
    """
    filled = {at: said for at in range(len(headings)) if (said := [row[at] for row in rows if row[at]])}
    figures = {at for at, said in filled.items() if 2 * sum(is_figure(c) or is_dash(c) for c in said) > len(said)}
    roles = {at: role_of(headings[at], known, year) for at in filled}
    texts = [at for at in filled if at not in figures]
    titles = [at for role in (TITLE, UNDECIDED, TOTAL, CODE, COST) for at in texts if roles[at] == role]
    if titles:
        roles |= {at: SKIP for at in texts if roles[at] in {TITLE, UNDECIDED}} | {titles[0]: TITLE}
        roles |= {at: CODE for at in figures if at == 0 < titles[0] and roles[at] == UNDECIDED}
    undecided = [at for at, role in roles.items() if role == UNDECIDED]
    if len(undecided) == 1 and all(role in NO_AMOUNTS for role in roles.values()):
        roles[undecided[0]] = TOTAL
    found = [Column(at, headings[at], role) for at, role in roles.items()]
    return [Column(each.place, each.heading, chosen.get(each.key) or each.role) for each in found]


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
    """Return what a row is. Only such words alone count: "Income tax" and "General expenses" are lines."""
    vocabulary = words_of("budget_rows")
    words = [word for word in plain_words(name) if not word.isdecimal()]
    rest = [word for word in words if word not in vocabulary["filler"]]
    said = {kind for kind in ("income", "costs", "result") if vocabulary[kind].intersection(rest)}
    is_sum = bool(rest) and not SUMS.isdisjoint({rest[0], rest[-1], " ".join(rest[:2])})
    if any(word not in SUMS and all(word not in vocabulary[kind] for kind in said) for word in rest):
        return Label.SUBTOTAL if is_sum else Label.LINE
    if "result" in said or said == {"income", "costs"}:
        return Label.RESULT
    if "income" in said:
        return Label.TOTAL_INCOME if is_sum else Label.INCOME
    if is_sum:
        return Label.SUBTOTAL if any(word.startswith(("sub", "zwischen")) for word in rest) else Label.TOTAL
    return Label.COSTS if said and len(rest) == sum(len(word) > 1 for word in words) else Label.LINE


def speaks_of_costs(name: str) -> bool:
    return not words_of("budget_rows")["costs"].isdisjoint(plain_words(name))
