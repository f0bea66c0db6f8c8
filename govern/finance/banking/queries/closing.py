"""What the bank says before a period of the books is closed."""

from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.models import BankLine, BankMovement
from govern.finance.banking.queries.accounts import read_statements, rows_up_to
from govern.finance.banking.queries.agreement import find_agreement
from govern.finance.banking.queries.lines import is_open
from govern.finance.ledger.rules import ClosingPoint
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext


def closing_points(last_on: date) -> list[ClosingPoint]:
    """The statements reach to the end of the period, and every line of it is booked; neither stops a closing."""
    statements = read_statements()
    accounts = rows_up_to(statements, None)
    if not accounts:
        return []
    days = [row.last_day for row in accounts if row.last_day is not None]
    newest = min(days) if len(days) == len(accounts) else None
    waiting = db.session.scalars(
        select(func.count())
        .select_from(BankLine)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(is_open(), BankMovement.booked_on <= last_on)
    ).one()
    missing = [row.account.name for row in accounts if row.last_day is None]
    said = (
        _("Bank statements are missing: %(accounts)s.", accounts=missing)
        if missing
        else _("You have bank statements up to %(day)s.", day=newest)
    )
    lines = _("Every bank transaction is booked.")
    if waiting:
        lines = ngettext(
            "%(num)s bank transaction of this period is not booked.",
            "%(num)s bank transactions of this period are not booked.",
            waiting,
        )
    found = find_agreement(rows_up_to(statements, last_on))
    agree = []
    if found is not None:
        differ, aside = Money(abs(found.missing_minor), found.currency), Money(abs(found.aside_minor), found.currency)
        if found.missing_minor:
            told = _("Books and bank differ by %(amount)s on %(day)s.", amount=differ, day=found.on)
        elif found.aside_minor:
            told = _("Books and bank agree, apart from %(amount)s that are marked as not ours.", amount=aside)
        else:
            told = _("Books and bank agree.")
        agree = [ClosingPoint(told, not found.missing_minor)]
    return [
        *agree,
        ClosingPoint(said, newest is not None and newest >= last_on),
        ClosingPoint(lines, not waiting),
    ]
