"""Which numbers invoices have: those drawn here, those that they had in earlier books, and the accountant's."""

from collections import defaultdict
from collections.abc import Callable
from typing import Any

from sqlalchemy import CTE, ColumnElement, func, or_, select

from govern.extensions import db
from govern.finance.invoices.models import AccountantNumber, Invoice, Replacement
from govern.finance.invoices.rules.claims import OPENING
from govern.finance.invoices.rules.references import key_in_reference, key_of_number, place_in_series

SERIES = "invoice"
_NOTE = Invoice.__table__.alias("undoing")
NOT_UNDONE = Invoice.id.not_in(select(_NOTE.c.cancels_id).where(_NOTE.c.sequence < 0, _NOTE.c.cancels_id.is_not(None)))
"""Condition: the invoice did not come with an import that was undone. The number of one that did means nothing."""


def _select_accountant_numbers() -> CTE:
    entered = AccountantNumber.__table__
    replacement = Replacement.__table__
    numbers = select(entered.c.invoice_id, entered.c.number).cte(recursive=True)
    handed_on = (
        select(replacement.c.invoice_id, numbers.c.number)
        .join_from(numbers, replacement, replacement.c.replaced_id == numbers.c.invoice_id)
        .where(replacement.c.invoice_id.not_in(select(entered.c.invoice_id)))
    )
    return numbers.union_all(handed_on)


ACCOUNTANT_NUMBERS = _select_accountant_numbers()
"""Rows of ``invoice_id`` and ``number``. Until a replacement has its own, payers may quote the one before."""


def find_accountant_number(invoice: Invoice) -> str:
    """Return the number that was entered for this very bill. The invoice for a bill that it replaced may not fit it."""
    if not invoice.is_notice:
        return ""
    return db.session.scalar(select(AccountantNumber.number).filter_by(invoice_id=invoice.id)) or ""


def has_number(fits: Callable[[Any], ColumnElement[bool]], *, shortest: int = 1) -> ColumnElement[bool]:
    """Condition: the bill's own number ``fits``, or the accountant's does and has at least ``shortest`` characters."""
    numbers = ACCOUNTANT_NUMBERS.c
    fitting = select(numbers.invoice_id).where(func.length(numbers.number) >= shortest, fits(numbers.number))
    return or_(fits(Invoice.number), Invoice.id.in_(fitting.correlate_except(ACCOUNTANT_NUMBERS)))


def list_referenced(reference: str) -> list[str]:
    """Return the numbers of the bills that have this payment reference, however it is spaced."""
    key = key_in_reference(reference)
    if key is None:
        return []
    # An imported number can have any signs between its parts, so the database only narrows the search.
    candidates = select(Invoice.number).where(Invoice.number.ilike(f"%{'%'.join(key)}%"), NOT_UNDONE)
    return [number for number in db.session.scalars(candidates) if key_of_number(number) == key]


def list_number_keys() -> set[str]:
    """Return the ``key_of_number`` of every invoice."""
    return {key_of_number(number) for number in db.session.scalars(select(Invoice.number).where(NOT_UNDONE))}


def find_highest_in_use(year: int) -> int:
    """Return the highest place in the series of ``year`` that a drawn or an imported number has, or 0."""
    drawn = db.session.scalar(select(func.max(Invoice.sequence)).where(Invoice.year == year))
    highest = max(drawn or 0, 0)
    for number in db.session.scalars(select(Invoice.number).where(Invoice.sequence < 0, NOT_UNDONE)):
        place = place_in_series(number)
        if place is not None and place.year == year:
            highest = max(highest, place.sequence)
    return highest


def list_other_numbers() -> dict[str, str]:
    """Return, by its number here, the other number that a payer may quote for a bill.

    That is the accountant's, or the one in earlier books of an imported bill that could not keep it.
    """
    numbers = ACCOUNTANT_NUMBERS.c
    is_renumbered = (Invoice.kind == OPENING) & (Invoice.sequence > 0)
    statement = (
        select(Invoice, numbers.number, Replacement.replaced_id)
        .outerjoin(ACCOUNTANT_NUMBERS, numbers.invoice_id == Invoice.id)
        .outerjoin(Replacement, Replacement.invoice_id == Invoice.id)
        .where(is_renumbered | (numbers.number != ""), NOT_UNDONE)
    )
    rows = db.session.execute(statement).all()
    # A number that went on to a replacement means that bill alone.
    handed_on = {(replaced_id, number) for _invoice, number, replaced_id in rows}
    others = {}
    for invoice, number, _replaced_id in rows:
        other = number or invoice.old_number
        if other and (invoice.id, number) not in handed_on:
            others[invoice.number] = other
    return others


def list_members_by_number() -> dict[str, set[int]]:
    """Return the members that each number can mean: a bill's own, or its other one."""
    old_numbers = list_other_numbers()
    members: dict[str, set[int]] = defaultdict(set)
    for number, member_id in db.session.execute(select(Invoice.number, Invoice.member_id).where(NOT_UNDONE)):
        members[number].add(member_id)
        if number in old_numbers:
            members[old_numbers[number]].add(member_id)
    return members
