"""What ``govern check`` verifies of the bank: lines make up their movement, bookings and clearings their line."""

from collections import Counter, defaultdict

from sqlalchemy import exists, func, select

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement, Clearing, EarlierBooks, LineBooking
from govern.finance.banking.queries.agreement import describe_doubt
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.unconfirmed import select_cleared, select_moved
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import is_within
from govern.kernel.findings import Finding, of_certified_rows


def check_lines() -> Finding:
    """Verify that the lines of each movement add up to it, and the bookings of each line to the line."""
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
    return Finding(
        "bank: lines and bookings that sum to what the bank booked", len(movements), tuple(of_certified_rows(faults))
    )


def check_clearings() -> Finding:
    """Verify that each booked line confirms just its own amount, and that no money is confirmed twice.

    Unconfirmed entries are ordinary life, so the comparison of books and bank only gives notes.
    """
    count = db.session.scalars(select(func.count(Clearing.id))).one()
    faults = of_certified_rows([*_list_line_faults(), *_list_entry_faults()])
    doubts = [str(describe_doubt(comparison)) for comparison in list_comparisons()]
    return Finding("bank: entries that lines confirm, each once", count, tuple(faults), tuple(filter(None, doubts)))


def _list_line_faults() -> list[str]:
    stands = LineBooking.undone_at.is_(None)
    cleared: dict[int, Counter[str]] = defaultdict(Counter)
    clearings = select(LineBooking.line_id, Clearing.account_code, Clearing.amount_minor).join_from(
        LineBooking, Clearing
    )
    for line_id, code, minor in db.session.execute(clearings.where(stands)):
        cleared[line_id][code] += minor

    booking = (LineBooking.line_id == BankLine.id, stands, LineBooking.kind != BookingKind.NOT_OURS)
    # A line that the upgrade could not link is brought forward.
    is_earlier = exists().where(*booking, LineBooking.at <= EarlierBooks.last_booked_at)
    lines = (
        select(BankLine.id, BankLine.amount_minor, BankMovement.booked_on, BankAccount, is_earlier)
        .join_from(BankLine, BankMovement)
        .join(BankAccount)
        .where(exists().where(*booking))
        .order_by(BankLine.id)
    )
    faults = []
    for line_id, minor, day, account, may_lack in db.session.execute(lines):
        if may_lack and line_id not in cleared:
            continue
        expected = Counter({account.ledger_account_on(day): minor})
        found = cleared[line_id]
        for code in sorted({*expected, *found}):
            if found[code] != expected[code]:
                faults.append(f"Bank line {line_id} confirms {found[code]} on account {code}, not {expected[code]}.")
    return faults


def _list_entry_faults() -> list[str]:
    moved = {(entry_id, code): int(minor) for entry_id, code, minor in db.session.execute(select_moved())}
    faults = []
    for entry_id, code, minor in sorted(db.session.execute(select_cleared())):
        # An entry that was reversed has moved nothing.
        whole = moved.get((entry_id, code), 0)
        if not is_within(minor, whole):
            faults.append(f"Entry {entry_id} moves {whole} on account {code}, bank lines confirm {minor}.")
    return faults


CHECKS = (check_lines, check_clearings)
