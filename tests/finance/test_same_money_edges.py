"""How near in day and amount typed money has to be, for it to seem the same as money in the books."""

import pytest

from govern.finance.banking.queries.candidates import find_same_money, list_candidates, list_unconfirmed_for
from govern.finance.ledger.rules.chart import BANK, CASH_IN_HAND
from tests.support.banking import add_savings
from tests.support.march import arrives, comes_back, on, paid, paid_at_bank, spent

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("clinics")]


def same(minor, day=10, member_id=None, account=BANK):
    found = find_same_money(account, minor, on(day), member_id)
    return found.Entry.id if found else None


def test_the_nearest_entry_within_a_week_is_named_and_of_two_the_first():
    first = spent(50_00, day=10)
    second = spent(50_00, day=14)
    arrives(1_00, day=30)
    assert [same(-50_00, day) for day in (2, 3, 12, 13, 21, 22)] == [None, first, first, second, second, None]
    assert [same(50_00), same(-50_01), same(-50_00, account=CASH_IN_HAND)] == [None] * 3


def test_a_payment_is_found_for_its_own_member_on_any_account_until_it_is_returned():
    payment = paid(1, 50_00)
    assert same(50_00) == same(50_00, member_id=1, account=CASH_IN_HAND) == payment.entry_id
    assert [same(50_00, member_id=2), same(50_01, member_id=1)] == [None, None]
    comes_back(payment)
    assert same(50_00, member_id=1) is None


def test_the_same_amount_goes_before_the_nearer_day():
    far = paid_at_bank(1, 50_00, day=2).entry_id
    near = paid_at_bank(1, 1, day=20).entry_id
    assert [same(minor, 20, 1) for minor in (50_00, 60_00, 1, -50_00)] == [far, near, near, None]


def test_a_booked_line_is_suspected_for_90_days_while_no_other_line_can_be_the_money():
    entry_id = paid_at_bank(1, 50_00, day=100).entry_id
    assert [same(60_00, day, 1) for day in (9, 10, 100, 101)] == [None, entry_id, entry_id, None]
    assert same(60_00, 100, 1, add_savings().ledger_account) is None
    arrives(60_00, day=200)
    assert same(60_00, 100, 1) is None
    assert [same(50_00, day) for day in (190, 191)] == [entry_id, None]


def test_cash_is_a_candidate_for_90_days_before_the_earliest_line():
    paid(1, 50_00, day=9, into=CASH_IN_HAND)
    entry_id = paid(1, 50_00, day=10, into=CASH_IN_HAND).entry_id
    rows = [arrives(50_00, day=day) for day in (100, 101)]
    assert [entry.entry_id for entry in list_unconfirmed_for(rows)] == [entry_id]
    assert [len(list_candidates(row)) for row in rows] == [1, 0]
