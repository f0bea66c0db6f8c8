"""Which payments went to an invoice. Pure; minor units."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple


class Paid(NamedTuple):
    """A payment, and whether it names the invoice in question or another. It may name none."""

    id: int
    on: date
    minor: int
    names_it: bool
    names_another: bool


def find_paying(payments: Sequence[Paid], settled: Mapping[date, int], issued_on: date) -> set[int]:
    """Return the payments that name an invoice, or that lowered it when they came or when it was issued.

    ``payments`` are the payer's, the oldest first. ``settled``: by how much the invoice fell on each day.
    """
    found = {payment.id for payment in payments if payment.names_it}
    for day, minor in settled.items():
        of_day = [payment for payment in payments if payment.on == day]
        own = [payment for payment in of_day if not payment.names_another]
        # What those leave unexplained is the excess of a payment for another invoice.
        others = [payment for payment in of_day if payment.names_another]
        if day == issued_on:
            # Or it is credit, which comes from the latest payments.
            earlier = [payment for payment in reversed(payments) if payment.on < day]
            own += [payment for payment in earlier if payment.names_it]
            others += [payment for payment in earlier if not payment.names_it]
        found.update(payment.id for payment in own)
        left_minor = minor - sum(payment.minor for payment in own)
        for payment in others:
            if left_minor > 0:
                found.add(payment.id)
            left_minor -= payment.minor
    return found
