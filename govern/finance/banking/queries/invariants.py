"""What ``govern check`` verifies of the bank: lines make up their movement, bookings make up their line, once."""

from calendar import monthrange
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from operator import itemgetter

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.finance.banking.models import BankImport, BankLine, BankMovement, LineBooking
from govern.finance.banking.rules import BookingKind
from govern.finance.banking.rules.identity import Keys, Told, words_of
from govern.finance.dues.models import Payment
from govern.kernel.currency import NOT_IN_HUNDREDTHS, Money, exponent
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.tables.days import BUDDHIST_YEARS, common_year


def check_lines() -> Finding:
    """The lines of a movement sum to it, and what a line is booked as sums to the line."""
    movements = db.session.execute(
        select(BankMovement.id, BankMovement.amount_minor, func.sum(BankLine.amount_minor))
        .outerjoin(BankLine, BankLine.movement_id == BankMovement.id)
        .group_by(BankMovement.id, BankMovement.amount_minor)
        .order_by(BankMovement.id)
    ).all()
    faults = [
        f"Bank movement {key} is {amount}, its lines sum to {total or 0}."
        for key, amount, total in movements
        if amount != (total or 0)
    ]
    booked = db.session.execute(
        select(BankLine.id, BankLine.amount_minor, func.sum(LineBooking.amount_minor))
        .join(LineBooking, LineBooking.line_id == BankLine.id)
        .where(LineBooking.undone_at.is_(None))
        .group_by(BankLine.id, BankLine.amount_minor)
        .order_by(BankLine.id)
    )
    faults += [f"Bank line {key} is {amount}, booked are {total}." for key, amount, total in booked if amount != total]
    return Finding("bank: lines and bookings that sum to what the bank booked", len(movements), tuple(faults))


def check_payments() -> Finding:
    """No payment is the booking of two lines, and each is of the amount booked."""
    rows = db.session.execute(
        select(LineBooking.payment_id, func.count(), func.min(LineBooking.amount_minor), func.min(Payment.amount_minor))
        .join(Payment, Payment.id == LineBooking.payment_id)
        .where(LineBooking.undone_at.is_(None), LineBooking.kind.in_([BookingKind.PAYMENT, BookingKind.KNOWN]))
        .group_by(LineBooking.payment_id)
        .order_by(LineBooking.payment_id)
    ).all()
    faults = [
        f"Payment {key} is the booking of {count} bank lines." for key, count, _booked, _paid in rows if count > 1
    ]
    faults += [
        f"Payment {key} is {paid}, its bank line says {booked}." for key, _n, booked, paid in rows if booked != paid
    ]
    return Finding("bank: payments booked from one line each", len(rows), tuple(faults))


CHECKS = (check_lines, check_payments)


IN_HUNDREDTHS = "its amounts are read with two decimals"
"""Of the warning that was kept with every import of a file without a currency; none gets it any more."""


@dataclass(frozen=True, slots=True)
class Misread:
    """A movement as it is stored, and what its ``file`` ``meant``."""

    movement: BankMovement
    file: str
    meant: Told

    @property
    def warning(self) -> str:
        return _(
            "%(meant)s of %(day)s was imported from %(file)s as %(stored)s of %(stored_day)s. "
            "Undo its booking and that import, then import the file again.",
            meant=Money(self.meant.amount_minor, self.movement.currency),
            day=self.meant.day,
            file=self.file,
            stored=Money(self.movement.amount_minor, self.movement.currency),
            stored_day=self.movement.booked_on,
        )


def list_misread() -> list[Misread]:
    """All of them, in the order in which they came."""
    scaled = and_(BankMovement.currency.in_(NOT_IN_HUNDREDTHS), BankImport.warnings.contains(IN_HUNDREDTHS))
    statement = (
        select(BankMovement, BankImport.file_name, scaled.label("scaled"), BankLine.counterparty, BankLine.reference)
        .join(BankImport, BankImport.id == BankMovement.import_id)
        .join(BankLine, BankLine.movement_id == BankMovement.id)
        .where(or_(scaled, BankMovement.booked_on >= date(BUDDHIST_YEARS.start, 1, 1)))
        .order_by(BankMovement.id)
    )
    found = []
    for movement, group in groupby(db.session.execute(statement), key=itemgetter(0)):
        lines, stored = list(group), movement.booked_on
        year = common_year(stored.year)
        day = date(year, stored.month, min(stored.day, monthrange(year, stored.month)[1]))
        minor = movement.amount_minor * 10 ** exponent(movement.currency) // 100
        words = words_of(text for line in lines for text in (line.counterparty, line.reference))
        meant = Told(
            Keys("", "", ""), day, minor if lines[0].scaled else movement.amount_minor, "stored", frozenset(), words
        )
        found.append(Misread(movement, lines[0].file_name, meant))
    return found


def check_misread() -> Finding:
    """Name them. The record is whole, so they are no faults."""
    count = db.session.scalars(select(func.count(BankMovement.id))).one()
    notes = [str(one.warning) for one in list_misread()]
    return Finding("bank: transactions searched for what earlier versions misread", count, notes=notes)
