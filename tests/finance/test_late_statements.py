"""A statement comes after its period was closed: the books take it on the first open day, the member keeps its day."""

from datetime import date

import pytest

from govern.finance.banking.queries.agreement import closing_points
from govern.finance.banking.queries.invariants import check_clearings, check_lines
from govern.finance.banking.queries.lines import list_open
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invariants import check_balances
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, DUES_FUND
from govern.kernel.actor import SYSTEM
from tests.support.banking import IBAN, billed, bring_in
from tests.support.bookings import book_account, book_members, book_return, reopen
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

CLOSED = date(2026, 6, 30)
STATEMENT = f"""Account;{IBAN};;

Date;Description;Amount;Balance
2026-06-29;Dues Clinic Aurora;1560.00;1560.00
2026-06-30;Fee;-5.00;1555.00
2026-06-30;Grant;100.00;1655.00
"""


@pytest.fixture
def aurora(app, at_d):
    [member], _invoices, _account = billed(1)
    close_period(SYSTEM, name="First half", last_on=CLOSED, today=date(2026, 11, 20))
    bring_in(STATEMENT.encode(), "june.csv")
    return member


def test_every_line_is_booked_on_the_first_open_day(aurora):
    dues, fee, grant = [row.line for row in list_open()]
    [payment] = book_members(dues, [(aurora.id, 1560_00)])
    book_account(fee)
    book_account(grant, account="4200", fund=DUES_FUND)
    assert (balance_of(BANK, until=CLOSED), balance_of(BANK, until=date(2026, 7, 1))) == (0, 1655_00)
    assert payment.received_on == date(2026, 6, 29)
    assert standing_of(aurora.id, CLOSED).good
    assert closing_points(CLOSED)[0].holds
    assert [*check_lines().faults, *check_clearings().faults, *check_balances().faults] == []


def test_such_a_booking_can_be_undone_and_its_payment_can_come_back(aurora):
    remind_debtors()
    dues = list_open()[0].line
    book_members(dues, [(aurora.id, 1560_00)])
    reopen(dues)
    assert (balance_of(BANK, until=CLOSED), balance_of(BANK)) == (0, 0)
    assert not standing_of(aurora.id, date(2026, 11, 20)).good
    [payment] = book_members(dues, [(aurora.id, 1560_00)])
    bring_in(f"Account;{IBAN};\n\nDate;Description;Amount\n2026-06-30;Returned;-1560.00".encode(), "more.csv")
    book_return(list_open()[-1].line, payment)
    assert (balance_of(BANK, until=CLOSED), balance_of(BANK)) == (0, 0)
    assert list(check_balances().faults) == []
