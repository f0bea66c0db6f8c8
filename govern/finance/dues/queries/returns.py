"""Whether a return that somebody records by hand is in the books already."""

from datetime import date

from govern.finance.dues.models import Payment
from govern.finance.ledger.queries.same_money import check_not_entered
from govern.services.cluster.queries import today_here


def check_return_not_entered(payment: Payment, on: date, charges_minor: int = 0) -> None:
    """Refuse a return if an entry has its amount, its charges or their sum: banks list them in either way."""
    # Whatever day was typed, the bank can only have returned it between its arrival and today.
    on = max(payment.received_on, min(on, today_here()))
    check_not_entered(-payment.amount_minor, on)
    if charges_minor:
        check_not_entered(-charges_minor, on)
        check_not_entered(-payment.amount_minor - charges_minor, on)
