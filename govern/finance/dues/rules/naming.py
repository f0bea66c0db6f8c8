"""Which open invoice a new payment is for. Pure; minor units."""

from collections import Counter
from collections.abc import Sequence
from datetime import date
from itertools import accumulate
from typing import NamedTuple

from govern.finance.dues.rules.references import keys_in


class OpenPart(NamedTuple):
    """An open instalment. ``keys``: of every number that means its invoice. ``order``: of its purchase order."""

    invoice_id: int
    number: str
    due_on: date
    open_minor: int
    to_pay_minor: int
    keys: frozenset[str]
    order: str
    age: tuple[date, int]
    """The day of issue and the key of its invoice, or of the first one whose place that has taken."""
    offers: Sequence[tuple[date, int]] = ()
    """The last day and the amount of each discount for paying its invoice early, the earliest first."""


def find_named(parts: Sequence[OpenPart], text: str, minor: int, on: date) -> int | None:
    """Return the invoice that a payment pays first: the only open one that ``text`` names.

    ``parts`` are all that the payer owes, the oldest first.
    """
    keys = keys_in(text, {key for part in parts for key in part.keys})
    named = {part.invoice_id for part in parts if not part.keys.isdisjoint(keys)}
    if not named:
        named = _find_ordered(parts, text, minor)
    if len(named) != 1:
        return None
    invoice_id = named.pop()
    if _is_for_several(parts, invoice_id, minor, on):
        return None
    return invoice_id


def _find_ordered(parts: Sequence[OpenPart], text: str, minor: int) -> set[int]:
    """Return the invoices whose purchase order is quoted. One order may serve for years, so the amount must fit."""
    orders = keys_in(text, {part.order for part in parts})
    so_far = Counter[int]()
    fitting = set()
    for part in parts:
        if part.order not in orders:
            continue
        # It may pay the first instalments only, or take off a discount.
        so_far[part.invoice_id] += part.open_minor
        if so_far[part.invoice_id] - minor in {0, *(discount for _day, discount in part.offers)}:
            fitting.add(part.invoice_id)
    return fitting


def _is_for_several(parts: Sequence[OpenPart], invoice_id: int, minor: int, on: date) -> bool:
    """Return whether this is the one transfer that we ask for several invoices, under the reference of the oldest.

    That invoice's later instalments must not take the money that was asked for the others.
    """
    to_pay = [part for part in parts if part.to_pay_minor]
    if not to_pay or to_pay[0].invoice_id != invoice_id:
        return False
    due = [part for part in to_pay if part.due_on <= max(on, to_pay[0].due_on)]
    sums = list(accumulate(part.to_pay_minor for part in due))
    if minor not in sums:
        return False
    count = sums.index(minor) + 1
    pays_others = any(part.invoice_id != invoice_id for part in to_pay[:count])
    return pays_others and any(part.invoice_id == invoice_id for part in to_pay[count:])
