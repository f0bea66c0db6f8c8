"""By how much a new payment falls short, and why it may. Pure; minor units."""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum
from itertools import accumulate

from govern.finance.dues.rules.naming import OpenPart, find_named
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _


class Difference(StrEnum):
    FEE = "fee"
    TAX = "tax"
    OWED = "owed"


DIFFERENCES = {Difference.FEE: _("Bank fee"), Difference.TAX: _("Tax withheld"), Difference.OWED: _("Still owed")}


def ask_about_difference(minor: int, currency: str) -> str:
    return _(
        "The payment is %(amount)s short. Is the difference a bank fee, withheld tax or an amount still owed?",
        amount=Money(minor, currency),
    )


def find_shortfall(parts: Sequence[OpenPart], text: str, minor: int, on: date) -> int:
    """Return what a new payment leaves unpaid of the last instalment that it reaches, if that is worth a question.

    It is not if the amount is one that was asked for, or if half or more is missing: that is a part payment.
    """
    invoice_id = find_named(parts, text, minor, on)
    own = [part for part in parts if part.invoice_id == invoice_id]
    if not parts or (not own and any(minor == part.open_minor for part in parts)):
        return 0
    in_order = own + [part for part in parts if part not in own]
    expected = {*accumulate(part.to_pay_minor for part in in_order), *accumulate(part.open_minor for part in in_order)}
    first_id = in_order[0].invoice_id
    settling_minor = sum_to_settle(parts, first_id, on)
    if settling_minor <= minor <= sum(part.open_minor for part in parts if part.invoice_id == first_id):
        return 0
    expected.add(settling_minor)
    # One transfer may pay the earlier invoices and so earn the discount of the newest.
    newest = max(parts, key=lambda part: part.age)
    owed_minor = sum(part.open_minor for part in parts)
    expected |= {owed_minor - discount for last_day, discount in newest.offers if on <= last_day}
    reached = max((total for total in expected if total <= minor), default=0)
    missing = min((total for total in expected if total >= minor), default=minor) - minor
    return missing if missing < minor - reached else 0


def sum_to_settle(parts: Sequence[OpenPart], invoice_id: int, on: date) -> int:
    """Return what pays an invoice in full on a day. A discount is taken off only once all earlier invoices are paid."""
    own = [part for part in parts if part.invoice_id == invoice_id]
    open_minor = sum(part.open_minor for part in own)
    if not own or any(part.age < own[0].age for part in parts):
        return open_minor
    discount = next((minor for last_day, minor in own[0].offers if on <= last_day and minor < open_minor), 0)
    return open_minor - discount
