"""Each bank account has its own ledger account, and typed money says which one it is on."""

from dataclasses import replace
from datetime import timedelta

import pytest

from govern.extensions import db
from govern.finance.banking.actions.accounts import close_account, delete_account, rename_account
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.past import record_past, undo_past, upload_past
from govern.finance.banking.models import BankAccount
from govern.finance.banking.queries.accounts import list_accounts
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.rules.parts import AccountPart
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.ledger.actions import chart
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.chart import get_account, list_money_accounts
from govern.finance.ledger.rules.chart import BANK, CASH_IN_HAND, AccountKind
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.register import change_member
from tests.support import factories
from tests.support.banking import SAVINGS, add_savings, billed, bring_statement, march
from tests.support.dues import SENDER, TODAY, browse
from tests.support.pages import leads_to

pytestmark = pytest.mark.ci


@pytest.fixture
def member(app, at_d):
    members, _invoices, _account = billed(1)
    return members[0]


@pytest.fixture
def staff(app, member):
    return browse(app, factories.staff())


def money():
    return {account.code: balance_of(account.code) for account in list_money_accounts()}


def test_a_new_bank_account_gets_a_new_ledger_account_or_a_free_one(staff):
    chart.add_account(SYSTEM, code="1001", name="Cards", kind=AccountKind.ASSET, cash=True)
    db.session.commit()
    for number, code, status in (("111", "", 303), ("222", "1001", 303), ("333", "1001", 422)):
        typed = {"name": "Other", "number": number, "ledger_account": code}
        assert staff.post("/bank/accounts/new", data=typed).status_code == status
    assert [account.ledger_account for account in list_accounts()] == [BANK, "1002", "1001"]


@pytest.mark.usefixtures("member")
def test_the_ledger_account_follows_its_bank_account():
    savings = add_savings()
    own = get_account("1001")
    with pytest.raises(RuleBrokenError):
        chart.close_account(SYSTEM, own, on=TODAY)
    close_account(SYSTEM, savings, on=TODAY)
    chart.close_account(SYSTEM, own, on=TODAY)
    assert add_savings().ledger_account == "1001"
    rename_account(SYSTEM, savings, name="Reserve")
    assert (own.name, own.closed_on) == ("Reserve", None)
    delete_account(SYSTEM, savings)
    assert list(money()) == [BANK, CASH_IN_HAND]


def test_typed_money_goes_to_the_chosen_account_or_else_to_the_one_on_the_invoices(staff, member):
    add_savings()
    set_billing(SYSTEM, replace(SENDER, iban=SAVINGS), from_day=TODAY)
    db.session.commit()
    refund = f"/dues/statements/{member.id}/refund"
    payment = {"member": member.code, "received_on": TODAY}
    staff.post("/dues/payments/new", data=payment | {"amount": "1560"})
    staff.post("/dues/payments/new", data=payment | {"amount": "50", "account": CASH_IN_HAND})
    assert staff.post("/dues/payments/new", data=payment | {"amount": "9", "account": "4000"}).status_code == 422
    staff.post(refund, data={"on": TODAY, "amount": "20", "reason": "Too much", "account": CASH_IN_HAND})
    assert money() == {BANK: 0, "1001": 1560_00, CASH_IN_HAND: 30_00}


def test_past_payments_leave_the_account_that_they_went_into(member):
    table = f"Member,Date,Amount\n{member.code},2026-03-01,40.00\n".encode()
    run = upload_past(SYSTEM, file_name="cash.csv", content=table)
    record_past(SYSTEM, run, today=TODAY, into=CASH_IN_HAND)
    assert money() == {BANK: 0, CASH_IN_HAND: 40_00}
    undo_past(SYSTEM, run)
    assert money() == {BANK: 0, CASH_IN_HAND: 0}


def test_a_batch_of_debits_goes_to_the_account_that_its_file_names(member, go_to):
    add_savings()
    # That account is outside the European Economic Area, so banks want the member's address.
    set_billing(SYSTEM, replace(SENDER, iban=SAVINGS), from_day=TODAY)
    change_member(SYSTEM, member, street="Rua do Mar 7", town="Faro", country="PT")
    add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=TODAY)
    day = TODAY + timedelta(days=20)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=day)
    send_batch(SYSTEM, batch, on=TODAY)
    go_to(day)
    set_billing(SYSTEM, SENDER, from_day=day)
    book_batch(SYSTEM, batch, on=day)
    assert balance_of("1001") == 1560_00


def test_accounts_that_share_a_ledger_account_are_compared_together_until_they_are_split(staff):
    savings = BankAccount(name="Savings", number=SAVINGS, currency="EUR", ledger_account=BANK)
    db.session.add(savings)
    bring_statement(march(5))
    gift, _open = bring_statement(march(9), (march(2), 500_00, "Gift"), (march(9), 1_00, "Interest"), iban=SAVINGS)
    book_line(SYSTEM, gift, [AccountPart("4900", 500_00)])
    db.session.commit()
    address = f"/bank/accounts/{savings.id}/split"

    def compare():
        assert not any(one.unexplained_minor or one.unconfirmed for one in list_comparisons())
        return [(one.name, one.on, one.books_minor, one.waiting_minor) for one in list_comparisons()]

    together = ("Main account + Savings", march(5), 500_00, 0)
    assert compare() == [together]
    assert leads_to(staff.get("/bank/"), address)
    assert 'value="501.00"' in staff.get(address).text
    for day, status in ((march(1), 422), (TODAY, 422), (march(9), 303), (march(9), 422)):
        assert staff.post(address, data={"on": day, "balance": "501.00"}).status_code == status
    apart = ("Savings", march(9), 501_00, 0)
    assert compare() == [together, apart]
    bring_statement(march(9))
    assert compare() == [("Main account", march(9), -1_00, 1_00), apart]
