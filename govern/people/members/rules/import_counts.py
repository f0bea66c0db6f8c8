"""The columns of counts in a member file, such as beds and rooms, and which of them each category counts."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.members.rules.import_cells import COUNTS, understand
from govern.people.members.rules.import_columns import COUNTED, Columns, label_in
from govern.people.members.rules.import_turnover import Amounts, decimal_in, has_millions
from govern.people.members.rules.units import is_count, most_of
from govern.tables.headings import key_of
from govern.tables.sheet import Cell, Sheet
from govern.tariffs import key_of_label, names_of_label
from govern.tariffs.reading import is_money


@dataclass(frozen=True, slots=True)
class Figure:
    """A number in the file, and the ``label`` of what it counts: "" where the file does not say."""

    label: str
    value: Any
    is_among_millions: bool

    def fits(self, counted: str) -> bool:
        """Tell whether it can be a figure of what is ``counted``. Money is never taken for things, nor the reverse."""
        is_money_for_count = is_money(self.label) and not is_money(counted)
        is_count_for_money = is_known_thing(self.label) and is_money(counted)
        is_amount_for_count = self.is_among_millions and not is_count(self.label) and is_count(counted)
        is_too_large = round(self.value) > most_of(counted)
        return not (is_money_for_count or is_count_for_money or is_amount_for_count or is_too_large)


@dataclass(frozen=True, slots=True)
class NewFigure:
    """A figure to be recorded. ``is_own``: it is what the member's category counts."""

    year: int
    label: str
    value: int
    is_own: bool

    @property
    def names(self) -> Collection[str]:
        """The keys under which the same count may have been declared."""
        return names_of_label(self.label) if self.is_own else names_of(self.label)

    def is_among(self, units: Mapping[int, int], declared: Mapping[tuple[int, str], str]) -> bool:
        """Tell whether a member's dues rest on it already. What it has ``declared`` wins over the register."""
        values = {declared.get((self.year, name)) for name in self.names} - {None}
        if self.is_own:
            return units.get(self.year) == self.value and values <= {str(self.value)}
        return values == {str(self.value)}


@dataclass(frozen=True, slots=True)
class CountColumn:
    """A column of figures. With ``amounts`` its cells are read as money."""

    place: int
    label: str
    has_millions: bool
    amounts: Amounts | None
    decimal: str

    def read(self, cell: Cell) -> Figure | None:
        """Return the figure in a cell, or None if it is unknown. InputError says why it cannot be read."""
        values, faults = understand({"units": cell}, "", self.decimal, self.amounts)
        if faults:
            raise InputError([why for _field, why in faults])
        if "units" not in values:
            return None
        # What the cell says ("80 rooms") goes before the heading, unless both mean the same.
        said = values.get(COUNTS, "")
        label = said if said and not is_same_count(said, self.label) else self.label
        return Figure(label, values["units"], self.has_millions)


def list_count_columns(
    sheet: Sheet, columns: Columns, decimal: str, currency: str, category_units: Collection[str]
) -> list[CountColumn]:
    """Describe the file's columns of counts. Raise InputError if two of them count the same."""
    found: list[CountColumn] = []
    for place in columns.counts:
        label = label_in(sheet.headers[place])
        for earlier in found:
            if is_same_count(earlier.label, label):
                both = {"first": sheet.headers[earlier.place], "second": sheet.headers[place]}
                raise InputError(_('The columns "%(first)s" and "%(second)s" count the same. Choose one.', **both))
        cells = [cells[place] for _row, cells in sheet.rows]
        millions = has_millions(cells, currency)
        # A column that stands alone may hold whatever the categories count.
        units = [label, *category_units] if len(columns.counts) == 1 else [label]
        is_large = millions and not is_known_thing(label) and not all(map(is_count, units))
        amounts = None
        if is_large or any(map(is_money, units)):
            amounts = Amounts(decimal or decimal_in(cells, currency), currency)
        found.append(CountColumn(place, label, millions, amounts, decimal))
    return found


def read_figures(cells: Sequence[Cell], counts: Sequence[CountColumn]) -> tuple[list[Figure], list[tuple[str, str]]]:
    """Return the figures of a row, and (field, reason) for each that cannot be read."""
    figures: list[Figure] = []
    faults = []
    for column in counts:
        try:
            figure = column.read(cells[column.place])
        except InputError as unclear:
            faults.append(("units", f"{column.label}: {unclear}" if len(counts) > 1 else str(unclear)))
            continue
        if figure is None:
            continue
        rivals = [earlier for earlier in figures if is_same_count(earlier.label, figure.label)]
        if rivals:
            faults.append(("units", _("there are two figures for %(what)s", what=figure.label)))
            figures.remove(rivals[0])  # either could be the right one
        else:
            figures.append(figure)
    return figures, faults


def is_known_thing(label: str) -> bool:
    """Tell whether the label is one of the usual headings for beds, rooms or employees."""
    key = key_of(label)
    return any(key == thing or key in headings for thing, headings in COUNTED.items())


@lru_cache(maxsize=256)
def names_of(label: str) -> frozenset[str]:
    """Return the names that only this count has in a tariff."""
    if not label:
        return frozenset({key_of_label(label)})
    return frozenset(names_of_label(label) - {"units"})


def is_same_count(label: str, other: str) -> bool:
    """Tell whether two labels mean one count, as "Camas", "Beds" and "licensed bed" do."""
    if not label or not other:
        return label == other
    return not (names_of(label) | names_of(f"{label}s")).isdisjoint(names_of(other) | names_of(f"{other}s"))


def is_other_count(label: str, counted: str, category_units: Iterable[str]) -> bool:
    """Tell whether a figure is known not to be what its category has ``counted``, though nothing stands beside it."""
    if not label or not counted or is_same_count(label, counted):
        return False
    things, counted_things = _things_in(label), _things_in(counted)
    if things and counted_things:
        return things.isdisjoint(counted_things)
    return any(is_same_count(label, unit) for unit in category_units)


def _things_in(label: str) -> set[str]:
    """Return the known things that a label mentions: "room" for "licensed room or chair"."""
    words = {key_of(label), *key_of(label).split()}
    return {thing for thing, headings in COUNTED.items() if thing != "units" and words & {thing, *headings}}


def commonest_label(figures: Collection[Figure], *, stand_alone: bool) -> str:
    """Return the label that most of a category's figures have; of equals, the first."""
    labels = [figure.label for figure in figures]
    # Under one vague heading, such as "Size", the cells that name their unit speak for the others.
    named = [label for label in labels if is_known_thing(label)]
    if stand_alone and named:
        labels = named
    return Counter(labels).most_common(1)[0][0] if labels else ""
