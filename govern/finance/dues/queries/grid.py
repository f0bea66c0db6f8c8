"""The cells of the grid in which the secretariat types the members' figures."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from sqlalchemy import literal, select, union_all

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.queries.declarations import list_drafts
from govern.finance.dues.queries.figures import with_separators
from govern.finance.dues.queries.tariffs import engine_of, find_running, is_by_periods, read_document
from govern.finance.dues.rules.assessment import is_spared
from govern.finance.dues.rules.declarations import DeclarationState, GrantedRelief
from govern.finance.dues.rules.figures import Asking, label_of, once_each
from govern.people.members.queries.categories import list_categories
from govern.people.members.queries.payers import select_units
from govern.tariffs.reading import unit_of


@dataclass(frozen=True, slots=True)
class Cell:
    """A figure or lasting fact that ``document`` reads of a member.

    ``last`` is the one that it had in ``last_year``, "" where it never had one. ``fault`` says that it is missing.
    If ``last_year`` is the grid's own, the member has declared that figure and nobody has approved it yet.
    """

    document: engine.Tariff
    payer: engine.Payer
    key: str
    label: str
    is_fact: bool
    last: str = ""
    last_year: int = 0
    fault: str = ""

    @property
    def field(self) -> str:
        return f"figure-{self.payer.member_id}-{self.key}"

    @property
    def present(self) -> str:
        return "" if self.fault else self.payer.facts.get(self.key, "")

    @property
    def earlier(self) -> list[tuple[date, str]]:
        """Return (last day, value) of each value that it had before it changed during the year."""
        values: list[tuple[date, str]] = []
        following = self.present
        for earlier in reversed(self.payer.earlier):
            value = earlier.facts.get(self.key, self.present)
            if value and value != following:
                values.insert(0, (earlier.until_on - timedelta(days=1), value))
                following = value
        return values

    def shown(self, value: str) -> str:
        """Return a stored value as it is shown. A whole number that is no amount may be a code, so it stays."""
        is_amount = not self.is_fact and unit_of(self.document, self.key).is_amount
        has_decimals = not self.is_fact and "." in value
        return with_separators(value) if is_amount or has_decimals else value


def asks_from_when(year: int, today: date) -> bool:
    """Return whether a changed figure of ``year`` needs a day, because periods with the old one have begun."""
    return year <= today.year and is_by_periods(year)


def list_missing(
    document: engine.Tariff, members: Sequence[engine.Payer], year: int, granted: Mapping[int, Sequence[GrantedRelief]]
) -> list[Cell]:
    """Return the figures that the dues of ``year`` need and nobody has declared, each with its last known value."""
    paying = [member for member in members if not is_spared(granted.get(member.member_id, ()))]
    faults: dict[int, dict[str, str]] = {}
    for gap in engine.gaps_of(document, paying, year):
        faults.setdefault(gap.payer.member_id, {})[gap.key] = gap.fault
    if not faults:
        return []
    last = _last_figures(year)
    units = _units_by_category()
    facts = engine.facts_read(document)
    cells = []
    for payer in paying:
        unit = units[payer.category[0]]
        own_faults = faults.get(payer.member_id, {})
        for key in once_each(own_faults, unit):
            before = last.get((payer.member_id, key), ("", 0))
            label = label_of(key, unit, document)
            cells.append(Cell(document, payer, key, label, key in facts, *before, fault=own_faults[key]))
    return cells


def list_cells(members: Sequence[engine.Payer], year: int) -> list[Cell]:
    """Return all that these members are billed by in ``year``, under its tariff or under a draft for that year."""
    tariff, text = find_running(year)
    documents = [engine_of(tariff, text)] if tariff else []
    documents += [read_document(draft.document) for draft in list_drafts() if draft.from_year == year]
    askings = [Asking(document, year) for document in documents]
    last = _last_figures(year)
    units = _units_by_category()
    cells = []
    for payer in members:
        unit = units[payer.category[0]]
        asked_by: dict[str, Asking] = {}
        for asking in askings:
            # An earlier category may be billed by other figures.
            for as_then in (payer, *(payer.as_on(day - timedelta(days=1)) for day in payer.changed_on)):
                for key in asking.keys_of(as_then, units[as_then.category[0]]):
                    asked_by.setdefault(key, asking)
        for key in once_each(asked_by, unit):
            asking = asked_by[key]
            before = last.get((payer.member_id, key), ("", 0))
            label = label_of(key, unit, asking.document)
            cells.append(Cell(asking.document, payer, key, label, key in asking.facts, *before))
    return cells


def _units_by_category() -> dict[str, str]:
    return {category.code: category.unit for category in list_categories()}


def _last_figures(year: int) -> dict[tuple[int, str], tuple[str, int]]:
    """Return by (member id, name) the figure to propose for ``year``, and the year that it is of.

    That is one which the member has declared for ``year`` and which waits for approval, or else the newest approved.
    """
    is_earlier = (UnitDeclaration.state == DeclarationState.APPROVED) & (UnitDeclaration.year < year)
    is_waiting = (UnitDeclaration.state == DeclarationState.DECLARED) & (UnitDeclaration.year == year)
    declared = select(
        UnitDeclaration.member_id, UnitDeclaration.unit, UnitDeclaration.value, UnitDeclaration.year, UnitDeclaration.id
    ).where(is_earlier | is_waiting)
    # Figures come from the register's counts and from declarations. Later rows win, and within a year a declaration.
    counted = select_units(year).add_columns(literal(0).label("declaration_id"))
    rows = union_all(counted, declared).subquery()
    found: dict[tuple[int, str], tuple[str, int]] = {}
    for row in db.session.execute(select(rows).order_by(rows.c.year, rows.c.declaration_id)):
        # A tariff may read a category's count under several names, such as "beds" or "units".
        names = {row.unit} if row.declaration_id else engine.names_of_label(row.unit)
        found |= {(row.member_id, name): (row.value, row.year) for name in names}
    return found
