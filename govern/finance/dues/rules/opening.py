"""What members owed when the books began here: a file of open items, understood row by row. Pure."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date

from govern.bankfiles.cells import decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import order_in, read_day
from govern.tables.headings import columns_by, key_of, understood_by, words_of
from govern.tables.sheet import Cell, LeftOut, Sheet

HEADINGS = words_of("opening")
understood = understood_by(HEADINGS)
NEEDED = ("member", "due_on", "amount")
LONGEST = 120


@dataclass(frozen=True, slots=True)
class OpenItem:
    """Something a member still owes: minor units of the cluster's currency; ``reference`` of the old books."""

    row: int
    member_id: int
    due_on: date
    amount_minor: int
    reference: str


@dataclass(frozen=True, slots=True)
class Fault:
    """A row that cannot be taken: which field, and why."""

    row: int
    field: str
    why: str


@dataclass(frozen=True, slots=True)
class OpeningPlan:
    """What a file would book; nothing is written while there is a fault. ``left_out``: rows that are no items."""

    items: tuple[OpenItem, ...]
    faults: tuple[Fault, ...]
    left_out: tuple[LeftOut, ...] = ()

    @property
    def total_minor(self) -> int:
        return sum(item.amount_minor for item in self.items)


@dataclass(frozen=True, slots=True)
class _Written:
    """How the file writes: the currency of its amounts, their decimal mark ("" where they do not tell), its days."""

    currency: str
    decimal: str
    order: str


def plan_opening(
    sheet: Sheet, members: Mapping[str, int], currency: str, given: Mapping[str, str] | None = None
) -> OpeningPlan:
    """Read every row; ``members``: code or name (``key_of``) -> member. Amounts are of ``currency``; ``given``: a map.

    InputError when a needed column is missing, or its amounts contradict each other.
    """
    given = given or {}
    columns = _columns(sheet.headers, given)
    figures = [figure_of(str(cells[columns["amount"]])) for _row, cells in sheet.rows]
    written = _Written(
        currency,
        given.get("decimal") or _decimal([figure.body for figure in figures if figure is not None]),
        given.get("date_order") or order_in(cells[columns["due_on"]] for _row, cells in sheet.rows),
    )
    items, faults, seen = [], [], set[tuple[int, date, int, str]]()
    for row, cells in sheet.rows:
        said = {name: cells[place] for name, place in columns.items()}
        found, wrong = _item(row, said, members, written)
        faults += wrong
        if found is None:
            continue
        same = (found.member_id, found.due_on, found.amount_minor, found.reference)
        if same in seen:
            faults.append(Fault(row, "reference", _("the same item is in an earlier row; give each its reference")))
            continue
        seen.add(same)
        items.append(found)
    return OpeningPlan(tuple(items), tuple(faults), sheet.left_out)


def _decimal(bodies: Sequence[str]) -> str:
    with suppress(InputError):
        return decimal_of(bodies, "")
    return ""


def _columns(headers: Sequence[str], given: Mapping[str, str]) -> dict[str, int]:
    found = {name: place for place, name in columns_by(headers, HEADINGS, given).items()}
    missing = [name.replace("_on", "") for name in NEEDED if name not in found]
    if missing:
        raise InputError(_("No column holds %(missing)s.", missing=", ".join(missing)))
    return found


def _item(
    row: int, said: Mapping[str, Cell], members: Mapping[str, int], written: _Written
) -> tuple[OpenItem | None, list[Fault]]:
    faults = []
    member = members.get(key_of(str(said["member"])))
    if member is None:
        faults.append(Fault(row, "member", _("%(name)s is not in the register", name=repr(str(said["member"])))))
    due: date | None = None
    try:
        due = said["due_on"] if isinstance(said["due_on"], date) else read_day(said["due_on"], written.order)
    except InputError as fault:
        faults.append(Fault(row, "due", str(fault)))
    amount = _amount(str(said["amount"]), written)
    if amount is None:
        faults.append(
            Fault(
                row, "amount", _("%(text)s is not an amount above 0, such as 1250.00", text=repr(str(said["amount"])))
            )
        )
    if member is None or due is None or amount is None:
        return None, faults
    return OpenItem(row, member, due, amount, str(said.get("reference", ""))[:LONGEST]), faults


def _amount(text: str, written: _Written) -> int | None:
    """Minor units, or None for what is no amount above 0 of the currency."""
    figure = figure_of(text)
    if figure is None or figure.sign < 0 or not same_currency(figure.currency, written.currency):
        return None
    try:
        return (
            minor_of(figure, written.decimal or decimal_of([figure.body], "", written.currency), written.currency, "")
            or None
        )
    except InputError:
        return None
