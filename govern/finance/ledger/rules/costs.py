"""A cost as somebody types it, and what the books may already have of it. Pure; amounts in minor units."""

from collections.abc import Container, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from govern.finance.ledger.rules.bills import A_FEW_DAYS, TIME_TO_PAY, Words, are_other_numbers, name_bill
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.entries import Use

SOURCE = compose_text("from_cost")
"""The source of an entry that was typed as a cost. Its text is the supplier, and its document the invoice number."""
MOST_OFFERED = 8


def read_number(source: str, text: str, document: str | None) -> str:
    """Return the invoice number with which an entry was typed as a cost, or ""."""
    if source != SOURCE or document == text:
        return ""
    return document or ""


@dataclass(frozen=True, slots=True)
class TypedCost:
    """A cost, or below 0 a refund. ``paid_from``: the account that the money left or reached, "" while it is owed.

    ``deposit_minor``: so much of ``minor`` is a cost of an earlier year already.
    """

    on: date
    supplier: str
    minor: int
    paid_from: str
    invoice: str = ""
    line: str = ""
    account: str = ""
    deposit_minor: int = 0

    @property
    def booked_minor(self) -> int:
        return self.minor - self.deposit_minor

    @property
    def use(self) -> Use | None:
        return Use(self.line, self.supplier, self.invoice) if self.line else None

    @property
    def document(self) -> str:
        return self.invoice or self.supplier


@dataclass(frozen=True, slots=True)
class Booked:
    """The costs of an entry, or with ``is_settlement`` what it paid of earlier ones.

    ``lacks_bill``: only the bank has told of it. ``is_plain``: one cost, and paid at once.
    """

    entry_id: int
    on: date
    text: str
    minor: int
    words: Words
    invoice: str
    is_settlement: bool
    is_plain: bool
    lacks_bill: bool

    @property
    def name(self) -> str:
        return name_bill(self.text, self.words.payee, self.invoice)


class Same(NamedTuple):
    booked: Booked
    is_likely: bool


def find_same(cost: TypedCost, entries: Sequence[Booked]) -> list[Same]:
    """Return the entries that may be a cost or its payments: the likely ones, its supplier's, then the nearest."""
    fitting = [booked for booked in entries if _may_be(cost, booked)]
    fitting.sort(
        key=lambda booked: (not _is_of_supplier(cost, booked), booked.minor != cost.minor, abs(booked.on - cost.on))
    )
    is_regular = sum(_is_alike(cost, booked) for booked in entries) > 1
    likely = _choose_named(cost, fitting) or _choose_alike(cost, fitting, is_regular=is_regular)
    found = [Same(booked, is_likely=True) for booked in likely]
    others = [Same(booked, is_likely=False) for booked in fitting if booked not in likely]
    offered = found + others[:MOST_OFFERED]

    # What the supplier was not paid may have gone to somebody else, such as withheld tax.
    parts = [booked for booked in fitting if _is_of_supplier(cost, booked) and abs(booked.minor) < abs(cost.minor)]
    rests = {cost.minor - part.minor for part in parts}
    of_rests = [booked for booked in list_without_bill(entries, rests, cost.on) if booked not in fitting]
    return offered + [Same(booked, is_likely=False) for booked in of_rests]


def list_without_bill(entries: Sequence[Booked], amounts: Container[int], bill_on: date) -> list[Booked]:
    """Return the first payments since the day of a bill that have one of these amounts, and no bill yet."""
    found = [booked for booked in entries if booked.lacks_bill and booked.is_plain and booked.minor in amounts]
    found = [booked for booked in found if booked.on >= bill_on - A_FEW_DAYS]
    return sorted(found, key=lambda booked: booked.on)[:MOST_OFFERED]


def list_earlier_deposits(cost: TypedCost, ticked: Sequence[Booked]) -> list[Booked]:
    """Return what was paid in an earlier year. More than the bill is no deposit: its rest waits for another bill."""
    earlier = [booked for booked in ticked if booked.on.year < cost.on.year]
    if abs(sum(booked.minor for booked in earlier)) > abs(cost.minor):
        return []
    return earlier


def may_be_payment(cost: TypedCost, booked: Booked) -> bool:
    """Return whether an entry can become a payment of a bill. A larger one that has a bill of its own cannot."""
    return booked.is_plain and (booked.lacks_bill or abs(booked.minor) <= abs(cost.minor))


def _is_named(cost: TypedCost, booked: Booked) -> bool:
    """Return whether an entry has the bill's number. That alone may be another supplier's."""
    if not booked.words.names_number(cost.invoice):
        return False
    return booked.minor == cost.minor or booked.words.names_supplier(cost.supplier)


def _is_of_supplier(cost: TypedCost, booked: Booked) -> bool:
    return booked.words.names_supplier(cost.supplier)


def _is_alike(cost: TypedCost, booked: Booked) -> bool:
    return booked.minor == cost.minor and not booked.is_settlement and _is_of_supplier(cost, booked)


def _may_be(cost: TypedCost, booked: Booked) -> bool:
    is_equal = booked.minor == cost.minor
    is_near = abs(booked.on - cost.on) <= A_FEW_DAYS
    if booked.minor * cost.minor <= 0:
        return False
    if booked.is_plain and _is_of_supplier(cost, booked):
        # A payment without a bill may be for any bill, or for several. A deposit may have a receipt of its own.
        may_be_deposit = abs(booked.minor) < abs(cost.minor) and booked.on - cost.on <= A_FEW_DAYS
        if booked.lacks_bill or may_be_deposit:
            return True
    if are_other_numbers(cost.invoice, booked.invoice):
        return False
    if booked.is_settlement:
        return bool(cost.paid_from) and is_equal and is_near
    if booked.lacks_bill and booked.is_plain:
        return is_equal and (_follows(cost, booked) or _is_named(cost, booked))
    may_have_number = bool(cost.invoice and booked.invoice) and _is_of_supplier(cost, booked)
    may_be_mistyped = booked.on == cost.on and _is_of_supplier(cost, booked)
    return _is_named(cost, booked) or may_be_mistyped or (is_equal and (is_near or may_have_number))


def _follows(cost: TypedCost, booked: Booked) -> bool:
    """Return whether a payment was made when that of a bill is to be expected."""
    return -A_FEW_DAYS <= booked.on - cost.on <= TIME_TO_PAY


def _choose_named(cost: TypedCost, fitting: Sequence[Booked]) -> list[Booked]:
    """Return as many entries with the bill's number as its amount needs."""
    named: list[Booked] = []
    for booked in fitting:
        is_covered = sum(abs(each.minor) for each in named) >= abs(cost.minor)
        if _is_named(cost, booked) and not is_covered:
            named.append(booked)
    return named


def _choose_alike(cost: TypedCost, fitting: Sequence[Booked], *, is_regular: bool) -> list[Booked]:
    """Return the entry with the bill's supplier and amount. A regular payment may be for the month before."""
    for booked in fitting:
        is_paid_later = booked.lacks_bill and not is_regular and cost.on < booked.on <= cost.on + TIME_TO_PAY
        is_on_its_day = is_paid_later or booked.on == cost.on
        has_same_money = booked.minor == cost.minor and _is_of_supplier(cost, booked)
        if is_on_its_day and has_same_money and not booked.words.names_other_number(cost.invoice):
            return [booked]
    return []
