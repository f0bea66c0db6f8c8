"""Movements that earlier versions stored with a wrong amount or year."""

from calendar import monthrange
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from operator import itemgetter

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.finance.banking.models import BankImport, BankLine, BankMovement
from govern.finance.banking.rules.identity import Fingerprint, Keys, words_of
from govern.kernel.currency import NOT_IN_HUNDREDTHS, Money, exponent
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.kernel.years import BUDDHIST_YEARS, common_year

IN_HUNDREDTHS = "its amounts are read with two decimals"
"""Part of the warning that earlier versions stored with the import of a file that names no currency."""


@dataclass(frozen=True, slots=True)
class Misread:
    """A movement as it is stored, and what its ``file`` ``meant``."""

    movement: BankMovement
    file: str
    meant: Fingerprint

    @property
    def warning(self) -> str:
        return _(
            "A transaction in %(file)s was read incorrectly. It should be %(meant)s on %(day)s, but was imported "
            "as %(stored)s on %(stored_day)s. Reverse its entry, undo that import, then import the file again.",
            meant=Money(self.meant.amount_minor, self.movement.currency),
            day=self.meant.day,
            file=self.file,
            stored=Money(self.movement.amount_minor, self.movement.currency),
            stored_day=self.movement.booked_on,
        )


def list_misread() -> list[Misread]:
    """Return the movements that were read in hundredths of a currency that has none, or with a Buddhist year."""
    scaled = and_(BankMovement.currency.in_(NOT_IN_HUNDREDTHS), BankImport.warnings.contains(IN_HUNDREDTHS))
    has_buddhist_year = BankMovement.booked_on >= date(BUDDHIST_YEARS.start, 1, 1)
    statement = (
        select(BankMovement, BankImport.file_name, scaled.label("scaled"), BankLine.counterparty, BankLine.reference)
        .join(BankImport, BankImport.id == BankMovement.import_id)
        .join(BankLine, BankLine.movement_id == BankMovement.id)
        .where(or_(scaled, has_buddhist_year))
        .order_by(BankMovement.id)
    )
    misread = []
    for movement, group in groupby(db.session.execute(statement), key=itemgetter(0)):
        lines = list(group)
        minor = movement.amount_minor
        if lines[0].scaled:
            minor = minor * 10 ** exponent(movement.currency) // 100
        texts = []
        for line in lines:
            texts += [line.counterparty, line.reference]
        meant = Fingerprint(
            keys=Keys("", "", ""),
            day=_in_common_era(movement.booked_on),
            amount_minor=minor,
            format="stored",
            accounts=frozenset(),
            words=words_of(texts),
        )
        misread.append(Misread(movement, lines[0].file_name, meant))
    return misread


def _in_common_era(stored: date) -> date:
    year = common_year(stored.year)
    # The two counts have their leap years in different years.
    _weekday, days_in_month = monthrange(year, stored.month)
    return date(year, stored.month, min(stored.day, days_in_month))


def check_misread() -> Finding:
    """List the misread movements as notes. They are no faults, because nobody has tampered with the record."""
    count = db.session.scalars(select(func.count(BankMovement.id))).one()
    notes = [str(misread.warning) for misread in list_misread()]
    return Finding("bank: transactions searched for what earlier versions misread", count, notes=notes)
