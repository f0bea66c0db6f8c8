"""A table that was imported into the wrong bank account."""

import pytest

from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.actions.imports import confirm_import, upload_statement
from govern.finance.banking.queries.invariants import CHECKS
from govern.finance.banking.queries.lines import list_open, load_row
from govern.finance.banking.queries.previews import preview_of
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.rules.parts import AccountPart, EntryPart, MemberPart
from govern.finance.dues.actions.payments import record_payment
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.kernel.actor import SYSTEM
from tests.support.banking import add_savings, billed, march
from tests.support.mailbox import Mailbox
from tests.support.pages import leads_to, refusal, text_in
from tests.support.payers import secretariat

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

TABLE = b"""Date,Description,Debit/Credit,Balance
2026-03-02,Dues Aurora,1550.00,1550.00
2026-03-03,Dues Borealis,1560.00,3110.00
2026-03-04,To the other account,-100.00,3010.00
2026-03-05,Rent,-400.00,2610.00
"""


def bring_into(account_id):
    run = upload_statement(SYSTEM, file_name="march.csv", content=TABLE, given={"account_id": account_id})
    confirm_import(SYSTEM, run)


@pytest.fixture
def savings(app, at_d):
    """The ledger account of Savings, which has the table of the main account with all but the rent booked."""
    (aurora, borealis), _invoices, _main = billed(2)
    typed = record_payment(SYSTEM, borealis, received_on=march(3), amount_minor=1560_00, reference="")
    account = add_savings()
    bring_into(account.id)
    short, known, transfer, _rent = (row.line for row in list_open())
    book_line(SYSTEM, short, [MemberPart(aurora.id, 1560_00), AccountPart(BANK_CHARGES, -10_00)])
    book_line(SYSTEM, known, [EntryPart(typed.entry_id, 1560_00)])
    book_line(SYSTEM, transfer, [AccountPart(BANK, -100_00)])
    return account.ledger_account


def test_it_moves_with_its_bookings_and_members_hear_nothing(savings):
    staff = secretariat()
    Mailbox().take()
    page = staff.get("/bank/imports/1")
    assert "Savings" in text_in(page, "about")
    assert leads_to(page, "/bank/imports/1/move")
    assert staff.get("/bank/imports/1/move").status_code == 200
    assert staff.post("/bank/imports/1/move", data={"account": 1}).status_code == 303

    assert staff.get("/bank/lines/1").status_code == 200
    assert Mailbox().take() == []
    assert (balance_of(BANK), balance_of(savings)) == (3110_00, 0)
    assert [row.line.amount_minor for row in list_open()] == [-100_00, -400_00]
    assert list_unconfirmed() == []
    assert not any(check().faults for check in CHECKS)
    assert preview_of(TABLE, {"account_id": 1}).known == 4
    correct_line(SYSTEM, load_row(1).line, [MemberPart(1, 1550_00)])
    assert (balance_of(BANK), balance_of(savings), balance_of(BANK_CHARGES)) == (3110_00, 0, 0)


def test_the_same_table_in_a_second_account_is_warned_of_and_never_doubled(savings):
    [warning] = preview_of(TABLE, {"account_id": 1}).warnings
    assert "Savings" in warning
    bring_into(1)
    assert "already been imported into" in refusal(secretariat().post("/bank/imports/1/move", data={"account": 1}))
    assert balance_of(savings) == 3010_00
