"""What ``govern check`` verifies of dues: one assessment each, and that books and dues say the same."""

from collections import defaultdict

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.models import Assessment, Payment
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules import DUES, lines_of
from govern.finance.ledger.queries.balances import balances_by_member
from govern.finance.ledger.rules import PREPAYMENTS, RECEIVABLES
from govern.kernel.findings import Finding


def check_assessments() -> Finding:
    """One assessment per member and year whose lines sum to its amount, and at most one live invoice for it."""
    rows = db.session.execute(
        select(Assessment.member_id, Assessment.year, Assessment.amount_minor, Assessment.computation)
    ).all()
    seen: dict[tuple[int, int], int] = defaultdict(int)
    faults = []
    for member_id, year, amount, computation in rows:
        seen[member_id, year] += 1
        if sum(line.minor or 0 for line in lines_of(computation)) != amount:
            faults.append(
                f"The assessment of member {member_id} for {year} says {amount}, its lines sum to another amount."
            )
    faults += [f"Member {key[0]} has {count} assessments for {key[1]}." for key, count in seen.items() if count > 1]
    cancelled = select(Invoice.cancels_id).where(Invoice.cancels_id.is_not(None))
    twice = (
        select(Invoice.member_id, Invoice.fiscal_year, func.count())
        .where(Invoice.kind == DUES, Invoice.id.not_in(cancelled))
        .group_by(Invoice.member_id, Invoice.fiscal_year)
        .having(func.count() > 1)
        .order_by(Invoice.member_id, Invoice.fiscal_year)
    )
    faults += [f"Member {m} has {count} live invoices for {year}." for m, year, count in db.session.execute(twice)]
    return Finding("dues: one assessment per member and year", len(rows), tuple(faults))


def check_balances() -> Finding:
    """What the books say a member owes or has in credit is what its invoices and payments say."""
    owed: dict[int, int] = defaultdict(int)
    for member_id, total in db.session.execute(
        select(Invoice.member_id, func.sum(Invoice.amount_minor)).group_by(Invoice.member_id)
    ):
        owed[member_id] += int(total)
    for member_id, total in db.session.execute(
        select(Payment.member_id, func.sum(Payment.amount_minor))
        .where(Payment.reversed_on.is_(None))
        .group_by(Payment.member_id)
    ):
        owed[member_id] -= int(total)
    receivables, prepayments = balances_by_member(RECEIVABLES), balances_by_member(PREPAYMENTS)
    members = sorted({*owed, *receivables, *prepayments})
    faults = [
        f"Member {key}: invoices and payments leave {owed[key]} open, the books say {receivables.get(key, 0)} owed "
        f"and {-prepayments.get(key, 0)} in credit."
        for key in members
        if (receivables.get(key, 0), prepayments.get(key, 0)) != (max(owed[key], 0), min(owed[key], 0))
    ]
    return Finding("dues: balances of members as the books say", len(members), tuple(faults))


CHECKS = (check_assessments, check_balances)
"""What ``govern check`` verifies of dues."""
