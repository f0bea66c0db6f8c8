"""Which periods are closed, and the checklist for closing the next one."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta

from sqlalchemy import case, func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Closing, Entry, Leg, Voucher
from govern.finance.ledger.queries.balances import balance_of, posted
from govern.finance.ledger.queries.corrections import find_late_reversal, is_standing
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.rules.chart import OPENING_BALANCES
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.kernel.canonical import digest
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import get_cluster


def closed_through() -> date | None:
    """Return the last closed day; None while no period is closed."""
    return db.session.scalar(select(func.max(Closing.last_on)).where(Closing.reopened_at.is_(None)))


def first_booked_on() -> date | None:
    return db.session.scalar(select(func.min(Entry.booked_on)))


def begin_of_open() -> date | None:
    """Return the first day that is not closed. Before any closing that is the day of the first entry, if any."""
    first_entry = select(func.min(Entry.booked_on)).scalar_subquery()
    statement = select(func.max(Closing.last_on), first_entry).where(Closing.reopened_at.is_(None))
    last_closed_day, first_day = db.session.execute(statement).one()
    return last_closed_day + timedelta(days=1) if last_closed_day else first_day


def newest_closing() -> Closing | None:
    """Return the closing that reaches furthest and was not reopened."""
    statement = select(Closing).where(Closing.reopened_at.is_(None)).order_by(Closing.last_on.desc())
    return db.session.scalars(statement.limit(1)).first()


def get_closing(closing_id: int) -> Closing:
    return fetch(Closing, closing_id)


def list_closings() -> Sequence[Closing]:
    """Return every closing, newest first, reopened ones too."""
    return db.session.scalars(select(Closing).order_by(Closing.id.desc())).all()


def digest_of(last_on: date) -> tuple[int, str]:
    """Return the number of entries up to ``last_on``, and a hash of all balances that they make.

    A closing stores both, so that a later change of the closed books is noticed.
    """
    keys = (Leg.account_code, Leg.fund_code, Leg.member_id, Leg.currency)
    rows = db.session.execute(select(*keys, func.sum(Leg.minor)).join(Entry, posted(last_on)).group_by(*keys))
    # 0 stands for no member, because None cannot be sorted.
    lines = sorted([code, fund, member or 0, currency, int(total)] for code, fund, member, currency, total in rows)
    count = db.session.scalars(select(func.count(Entry.id)).where(Entry.booked_on <= last_on)).one()
    return count, digest(lines)


def points_of_books(last_on: date) -> list[ClosingPoint]:
    """Return the points of the checklist for closing up to ``last_on`` that the books can answer by themselves."""
    # What members owed at the start says nothing about the money in the bank.
    of_members = select(Leg.entry_id).where(Leg.member_id.is_not(None)).correlate(None)
    is_opening_balance = (Leg.account_code == OPENING_BALANCES) & Leg.entry_id.not_in(of_members)
    counts = select(
        select(func.count()).where(Entry.posted.is_(False), Entry.booked_on <= last_on).scalar_subquery(),
        select(func.count()).where(Closing.reopened_at.is_(None)).scalar_subquery(),
        select(func.count()).where(Closing.reopened_at.is_not(None)).scalar_subquery(),
        func.coalesce(func.sum(Leg.minor), 0),
        func.count(case((is_opening_balance, Leg.id))),
    ).join(Entry, posted(last_on))
    unposted, closed_periods, reopened_periods, total, opening_legs = db.session.execute(counts).one()
    points = [
        ClosingPoint(_("Every entry has been posted."), holds=unposted == 0, blocking=True),
        ClosingPoint(_("Total debits equal total credits."), holds=total == 0, blocking=True),
    ]
    if reopened_periods:
        points += _point_out_late_bills(last_on)
    if closed_periods:
        # Opening balances cannot be booked any more, so asking for them would not help.
        return points
    if opening_legs:
        text = _("Opening balances have been recorded.")
    else:
        text = _("No opening balances have been recorded. This is correct only if every account started at zero.")
    return [*points, ClosingPoint(text, holds=opening_legs > 0, is_about_opening=True)]


def closing_points(last_on: date) -> list[ClosingPoint]:
    """Return the whole checklist for closing everything up to ``last_on``, with the points of other packages."""
    points = points_of_books(last_on) + _point_out_rests(last_on)
    for further_points in signals.before_closing.send(last_on):
        points += further_points
    return points


def _point_out_rests(last_on: date) -> list[ClosingPoint]:
    """Return a failed point for each partly paid bill. If its rest was booked as a cost, that counts twice."""
    points = []
    for debt in list_debts():
        if debt.is_partly_paid and debt.on <= last_on:
            text = pgettext(
                "tax invoice",
                "%(amount)s is still outstanding on entry %(number)s. If it has already been settled through "
                "withheld tax or a deposit, correct the entry for that tax or deposit and tick the invoice it "
                "belongs to.",
                amount=Money(abs(debt.minor), get_cluster().currency),
                number=str(debt.entry_id),
            )
            points.append(ClosingPoint(text, holds=False))
    return points


def _point_out_late_bills(last_on: date) -> list[ClosingPoint]:
    """Return a failed point for each bill of a reopened period that was booked after it while that was closed."""
    last_closed_day = select(func.coalesce(func.max(Closing.last_on), date.min)).where(Closing.reopened_at.is_(None))
    statement = (
        select(Entry, Voucher.dated_on)
        .join(Voucher, Voucher.entry_id == Entry.id)
        .where(Voucher.dated_on > last_closed_day.scalar_subquery(), Voucher.dated_on <= last_on)
        .where(Entry.booked_on > last_on, is_standing())
        .order_by(Entry.id)
    )
    points = []
    for entry, dated_on in db.session.execute(statement).all():
        if find_late_reversal(entry.id) is None:
            text = pgettext(
                "tax invoice",
                "Entry %(number)s is a supplier's invoice that is dated %(day)s but was posted later. "
                "To include it in this period, open the entry for correction and save it without making any changes.",
                number=str(entry.id),
                day=dated_on,
            )
            points.append(ClosingPoint(text, holds=False))
    return points


def first_bookable_day(day: date) -> date:
    """Return ``day``, or the first one after it on which the books are open."""
    last_closed_day = closed_through()
    if last_closed_day is None:
        return day
    return max(day, last_closed_day + timedelta(days=1))


def list_uncompared(points: Sequence[ClosingPoint]) -> Sequence[Account]:
    """Return the accounts of money in use whose real balance none of the points knows."""
    is_used = select(Leg.id).where(Leg.account_code == Account.code).exists()
    compared = [point.compared_account for point in points]
    statement = select(Account).where(Account.cash, Account.closed_on.is_(None), is_used, Account.code.not_in(compared))
    return db.session.scalars(statement.order_by(Account.code)).all()


def compare_balances(real: Mapping[Account, int], last_on: date, currency: str) -> list[ClosingPoint]:
    """Return a point of the checklist for each real balance that a person has given."""
    points = []
    for account, real_minor in real.items():
        books_minor = balance_of(account.code, until=last_on)
        text = _(
            "%(name)s: the actual balance is %(real)s and the accounts show %(books)s, a difference of %(amount)s.",
            name=account.name,
            real=Money(real_minor, currency),
            books=Money(books_minor, currency),
            amount=Money(abs(books_minor - real_minor), currency),
        )
        holds = real_minor == books_minor
        points.append(ClosingPoint(text, holds, compared_account=account.code, real_minor=real_minor))
    return points
