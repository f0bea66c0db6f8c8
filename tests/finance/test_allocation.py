"""Whatever is done to the books of dues, in whatever order: they balance, and what is owed follows from them."""

from datetime import date, timedelta

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.queries.accounts import list_standing, standing_of
from govern.finance.dues.queries.invariants import CHECKS
from govern.finance.invoices.queries.invariants import CHECKS as INVOICE_CHECKS
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.invariants import check_books
from govern.finance.ledger.rules.chart import PREPAYMENTS, RECEIVABLES
from govern.kernel.actor import SYSTEM
from tests.support.banking import billed
from tests.support.selection import examples

pytestmark = pytest.mark.ci

FIRST = date(2026, 2, 1)
LAST = date(2026, 11, 20)
paid = st.tuples(st.integers(0, 1), st.integers(1, 2000_00), st.integers(0, 200), st.booleans())
"""Which member, minor units, days after the first, whether the bank takes it back."""


@settings(max_examples=examples(15), suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(st.lists(paid, max_size=6), st.randoms(use_true_random=False), st.booleans())
@pytest.mark.slow
def test_any_order_of_payments_and_returns_gives_the_same_allocation(lite_app, at_d, drawn, chance, cancelled):
    outcomes = []
    for turn in range(2):
        db.session.rollback()
        members, invoices, _account = billed.__wrapped__(2)  # not committed, so that it can be rolled back
        order = list(drawn)
        if turn:
            chance.shuffle(order)
        for index, minor, days, returned in order:
            day = FIRST + timedelta(days=days)
            payment = record_payment(SYSTEM, members[index], received_on=day, amount_minor=minor)
            if returned:
                reverse_payment(SYSTEM, payment, on=day + timedelta(days=3), reason="No funds")
        if cancelled:
            cancel_invoice(SYSTEM, invoices[0], on=LAST, reason="Wrong")
        faults = [fault for check in (check_books, *INVOICE_CHECKS, *CHECKS) for fault in check().faults]
        assert not faults
        for member in members:
            left = balance_of(RECEIVABLES, member_id=member.id) + balance_of(PREPAYMENTS, member_id=member.id)
            assert standing_of(member.id, LAST).owed_minor == max(left, 0)
        days = [FIRST + timedelta(days=step) for step in range(0, 240, 40)] + [LAST]
        outcomes.append([[list_standing(day)[member.id] for member in members] for day in days])
    db.session.rollback()
    assert outcomes[0] == outcomes[1]
