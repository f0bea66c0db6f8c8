"""What members owed when the books began here: a file of open items, understood row by row. Pure."""

from collections import Counter
from collections.abc import Container, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date

from govern.bankfiles.cells import decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.finance.invoices.rules.references import is_a_number, key_of_number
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
    """Something a member still owes: minor units of the cluster's currency; ``reference`` of the old books.

    An amount below 0 is a credit. ``later_parts``: further instalments of the same invoice, beyond ``amount_minor``.
    """

    row: int
    member_id: int
    due_on: date
    amount_minor: int
    reference: str
    keeps_number: bool = False
    dated_on: date | None = None
    later_parts: tuple[tuple[date, int], ...] = ()

    @property
    def parts(self) -> list[tuple[date, int]]:
        return sorted([(self.due_on, self.amount_minor), *self.later_parts])

    @property
    def total_minor(self) -> int:
        return sum(minor for _due_on, minor in self.parts)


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
        return sum(item.total_minor for item in self.items)


@dataclass(frozen=True, slots=True)
class _Notation:
    """How a file writes its values: the currency, the decimal mark ("" if unclear), and the order of day and month."""

    currency: str
    decimal: str
    order: str


def plan_opening(
    sheet: Sheet, members: Mapping[str, int], currency: str, given: Mapping[str, str] | None = None
) -> OpeningPlan:
    """Read a spreadsheet of open items into what would be booked, and the faults of its rows.

    ``members`` maps the ``key_of`` a code or name to the member. ``given`` is what a person has said about columns and
    notation. Raises InputError when a needed column is missing.
    """
    given = given or {}
    columns = _find_columns(sheet.headers, given)
    # One cell such as 1.250 or 03/04 is ambiguous, so the notation is judged from the whole column.
    amounts = [str(cells[columns["amount"]]) for _row, cells in sheet.rows]
    days = [cells[columns["due_on"]] for _row, cells in sheet.rows]
    notation = _Notation(
        currency=currency,
        decimal=given.get("decimal") or _find_decimal_mark(amounts),
        order=given.get("date_order") or order_in(days),
    )

    items = []
    faults = []
    seen: set[tuple[int, date, int, str]] = set()
    for row, cells in sheet.rows:
        values = {name: cells[place] for name, place in columns.items()}
        item, row_faults = _read_item(row, values, members, notation)
        faults += row_faults
        if item is None:
            continue
        identity = (item.member_id, item.due_on, item.amount_minor, item.reference)
        if identity in seen:
            faults.append(Fault(row, "reference", _("the same item is in an earlier row; give each its reference")))
            continue
        seen.add(identity)
        items.append(item)
    return OpeningPlan(tuple(items), tuple(faults), sheet.left_out)


def with_kept_numbers(plan: OpeningPlan, taken: Container[str]) -> OpeningPlan:
    """Return the plan with each item marked that keeps its reference as its number.

    A number belongs to one invoice, so it must be in the file once and not among the keys ``taken`` here.
    """
    counts = Counter(key_of_number(item.reference) for item in plan.items)
    items = []
    for item in plan.items:
        key = key_of_number(item.reference)
        keeps_number = is_a_number(item.reference) and counts[key] == 1 and key not in taken
        items.append(replace(item, keeps_number=keeps_number))
    return replace(plan, items=tuple(items))


def _find_decimal_mark(amounts: Sequence[str]) -> str:
    """Return the decimal mark that these amounts use; "" where they do not show it, or contradict each other."""
    figures = [figure_of(text) for text in amounts]
    with suppress(InputError):
        return decimal_of([figure.body for figure in figures if figure is not None], "")
    return ""


def _find_columns(headers: Sequence[str], given: Mapping[str, str]) -> dict[str, int]:
    """Return the place of each field's column; InputError if a needed one is missing."""
    columns = {name: place for place, name in columns_by(headers, HEADINGS, given).items()}
    missing = [name.replace("_on", "") for name in NEEDED if name not in columns]
    if missing:
        raise InputError(_("No column contains %(missing)s.", missing=", ".join(missing)))
    return columns


def _read_item(
    row: int, values: Mapping[str, Cell], members: Mapping[str, int], notation: _Notation
) -> tuple[OpenItem | None, list[Fault]]:
    """Return the item of a row, or None and all its faults, so that a person can mend them in one go."""
    faults = []
    member_text = str(values["member"])
    member_id = members.get(key_of(member_text))
    if member_id is None:
        faults.append(Fault(row, "member", _("%(name)s is not in the register", name=repr(member_text))))

    due_cell = values["due_on"]
    due_on: date | None = None
    if isinstance(due_cell, date):
        due_on = due_cell
    else:
        try:
            due_on = read_day(due_cell, notation.order)
        except InputError as error:
            faults.append(Fault(row, "due", str(error)))

    amount_text = str(values["amount"])
    amount_minor = _read_amount(amount_text, notation)
    if amount_minor is None:
        why = _("%(text)s is not an amount above 0, such as 1250.00", text=repr(amount_text))
        faults.append(Fault(row, "amount", why))

    if member_id is None or due_on is None or amount_minor is None:
        return None, faults
    reference = str(values.get("reference", ""))[:LONGEST]
    return OpenItem(row=row, member_id=member_id, due_on=due_on, amount_minor=amount_minor, reference=reference), faults


def _read_amount(text: str, notation: _Notation) -> int | None:
    """Return an amount in minor units, or None unless it is above 0 and in the cluster's currency."""
    figure = figure_of(text)
    if figure is None or figure.sign < 0 or not same_currency(figure.currency, notation.currency):
        return None
    try:
        decimal_mark = notation.decimal or decimal_of([figure.body], "", notation.currency)
        minor = minor_of(figure, decimal_mark, notation.currency, "")
    except InputError:
        return None
    return minor or None
