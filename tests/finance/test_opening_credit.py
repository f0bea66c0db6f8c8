"""A credit from earlier books in the balances with which the year begins."""

from datetime import date

import pytest

from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.rules.opening import OpenItem
from govern.finance.ledger.queries.periods import points_of_books
from govern.finance.ledger.queries.reports import year_balance
from govern.kernel.actor import SYSTEM
from tests.support.banking import billed

pytestmark = pytest.mark.ci


def test_it_does_not_lower_what_another_member_owed(app, at_d):
    (debtor, creditor), _invoices, _account = billed(2)
    day = date(2026, 1, 1)
    items = [OpenItem(1, debtor.id, day, 1000_00, "2514"), OpenItem(2, creditor.id, day, -100_00, "")]
    book_open_items(SYSTEM, items, on=day)
    brought = {row.code: row.brought for row in year_balance(day) if row.brought}
    assert brought == {"1100": 1000_00, "2100": -100_00, "3000": -900_00}


def test_the_debts_of_members_are_not_the_opening_balance_of_the_bank(app, at_d):
    (debtor,), _invoices, _account = billed(1)
    day = date(2026, 1, 1)
    book_open_items(SYSTEM, [OpenItem(1, debtor.id, day, 1000_00, "2514")], on=day)
    (missing,) = [point for point in points_of_books(day) if not point.holds]
    assert "opening balances" in missing.text
