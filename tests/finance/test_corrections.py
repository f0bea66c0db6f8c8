"""Whenever a booking is made or corrected, the books of each earlier day say what was true on that day."""

import re
from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.actions.corrections import record_return
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.agreement import closing_points
from govern.finance.banking.queries.lines import count_open
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.movements import record_withheld, refund, reverse_movement
from govern.finance.dues.actions.payments import record_payment, reverse_payments
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.dues.queries.totals import year_figures
from govern.finance.invoices.models import AppliedCredit, Invoice
from govern.finance.invoices.queries.invoices import is_cancelled
from govern.finance.invoices.rules.claims import CHARGE
from govern.finance.ledger.actions.manual_entries import book_by_hand, reverse_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, CHARGES_PASSED_ON, PREPAYMENTS, RECEIVABLES
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import RuleBrokenError
from govern.overview.queries.accounts import work_out_figures
from govern.people.members.actions.register import report_units
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.signals import checks
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import (
    book_on_page,
    book_refund,
    confirm_entry,
    reopen,
    reopen_on_page,
    reverse_mistake,
    save,
    shown_values,
    take_back,
)
from tests.support.dues import on_day
from tests.support.mailbox import Mailbox
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

PAID_ON = date(2026, 3, 1)
MIDYEAR = date(2026, 6, 30)


@pytest.fixture
def clinic(app, at_d):
    """It was billed 1,560.00 in January, and it is November."""
    (member,), _invoices, _account = billed(1)
    return member


def books_on(day):
    """Bank, receivables and prepayments at the end of a day."""
    total = select(func.sum(Leg.minor)).join(Entry, Entry.id == Leg.entry_id).where(Entry.booked_on <= day)
    return [db.session.scalar(total.where(Leg.account_code == code)) or 0 for code in (BANK, RECEIVABLES, PREPAYMENTS)]


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_bank_line_that_is_booked_again_counts_once(app, clinic, is_closed):
    member_id = clinic.id
    bring_in(camt(transaction("2000.00")))
    line_id = db.session.scalars(select(BankLine.id)).one()
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert book_on_page(staff, line_id, {"member": "M001"}).status_code == 303
    if is_closed:
        close_period(SYSTEM, name="First half", last_on=MIDYEAR, today=today_here())
    assert reopen_on_page(staff, line_id).status_code == 303
    assert books_on(today_here()) == [0, 1560_00, 0]
    assert book_on_page(staff, line_id, {"member": "M001"}).status_code == 303
    for day in (PAID_ON, MIDYEAR, date(2026, 7, 1), today_here()):
        assert books_on(day) == [2000_00, 0, -440_00]
        assert standing_of(member_id, day).credit_minor == 440_00


@pytest.mark.parametrize(("returned", "in_the_bank"), [(False, 0), (True, 100_00)])
def test_returned_money_was_there_for_a_while_and_a_mistake_never(clinic, returned, in_the_bank):
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=100_00)
    take_back(payment, on=today_here(), returned=returned)
    assert books_on(MIDYEAR) == [in_the_bank, 1560_00 - in_the_bank, 0]


@pytest.mark.parametrize("cause", ["mistake", "return", "import", "tax"])
def test_a_refund_is_asked_back_today_however_old_the_cause(clinic, cause):
    tax = record_withheld(SYSTEM, clinic, on=PAID_ON, amount_minor=60_00, reason="Certificate")
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=500_00, reason="Too much")
    if cause == "import":
        reverse_payments(SYSTEM, [payment], reason="Wrong file")
    else:
        take_back(payment, on=MIDYEAR, returned=cause == "return")
    if cause == "tax":
        reverse_movement(SYSTEM, tax, on=PAID_ON, reason="No certificate")
    assert set(db.session.scalars(select(Invoice.issued_on).filter_by(kind=CHARGE))) == {today_here()}
    # The member has only just been asked for the refund, so only its dues are late.
    assert standing_of(clinic.id, today_here()).overdue_minor == 1560_00


@pytest.mark.parametrize(
    ("then", "owed", "stands"), [("booked", 0, False), ("reversed", 1560_00, False), ("paid", 0, True)]
)
def test_a_refund_is_not_asked_back_once_the_mistake_is_corrected(clinic, then, owed, stands):
    factories.delegate(clinic, role=Role.DUES_CONTACT)
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    made = refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=440_00, reason="Too much")
    reverse_mistake(payment)
    invoice = db.session.scalars(select(Invoice).filter_by(kind=CHARGE)).one()
    january = date(2027, 1, 10)
    with on_day(january):
        if then == "reversed":
            reverse_movement(SYSTEM, made, on=january, reason="Never sent")
        else:
            record_payment(SYSTEM, clinic, received_on=PAID_ON if then == "booked" else january, amount_minor=2000_00)
        assert is_cancelled(invoice) is not stands
        assert standing_of(clinic.id, january).balance_minor == owed
        assert books_on(january)[1:] == [owed, 0]
        assert year_figures(2026, january).invoiced_minor == (2000_00 if stands else 1560_00)
        assert balance_of(CHARGES_PASSED_ON, until=date(2026, 12, 31)) == balance_of(CHARGES_PASSED_ON) == 0
        assert [
            fault for check in checks.receivers() if "finance" in check.__module__ for fault in check().faults
        ] == []


def bill_next_year(clinic, issued_on):
    report_units(SYSTEM, clinic, year=2027, units=6, reported_on=issued_on)
    open_year(SYSTEM, 2027)
    return issue_invoices(SYSTEM, 2027, issued_on=issued_on)


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize("issued_on", [MIDYEAR, date(2026, 3, 15)])
def test_a_refund_on_the_banks_statement_is_booked_although_an_invoice_has_used_the_credit(
    clinic, is_closed, issued_on
):
    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    bill_next_year(clinic, issued_on)
    with pytest.raises(RuleBrokenError, match="bank statement"):
        refund(SYSTEM, clinic, on=date(2026, 4, 20), amount_minor=440_00, reason="Too much")
    bring_in(camt(transaction("-440.00", day="2026-04-20"), transaction("-440.00", day="2026-04-01")))
    line, other = db.session.scalars(select(BankLine).order_by(BankLine.id))
    book_refund(line, clinic)
    if is_closed:
        close_period(SYSTEM, name="First half", last_on=MIDYEAR, today=today_here())
    reopen(line)
    book_refund(line, clinic)
    assert books_on(MIDYEAR) == books_on(today_here()) == [1560_00, 1560_00, 0]
    with pytest.raises(RuleBrokenError, match="cannot refund more"):
        book_refund(other, clinic)


@pytest.mark.parametrize(("since", "credit"), [("nothing", 440_00), ("refunded", 40_00), ("returned", 0)])
def test_an_invoice_that_is_dated_back_counts_only_credit_that_is_still_there(clinic, since, credit):
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    if since == "refunded":
        refund(SYSTEM, clinic, on=today_here(), amount_minor=400_00, reason="Too much")
    if since == "returned":
        record_return(SYSTEM, payment, on=today_here(), reason="No cover")
    bill_next_year(clinic, MIDYEAR)
    assert sum(db.session.scalars(select(AppliedCredit.minor))) == credit


def test_a_mistyped_refund_is_corrected_after_the_next_invoice(clinic):
    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    made = refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=44_00, reason="Too much")
    bill_next_year(clinic, today_here())
    reverse_movement(SYSTEM, made, on=MIDYEAR, reason="A digit is missing")
    refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=440_00, reason="Too much")
    assert books_on(today_here()) == [1560_00, 1560_00, 0]


def test_an_invoice_that_is_dated_back_to_before_its_payment_is_still_sent(clinic):
    record_payment(SYSTEM, clinic, received_on=today_here(), amount_minor=3120_00)
    invoices = bill_next_year(clinic, MIDYEAR)
    assert list_unsent(2027, today_here()) == invoices
    assert list_unsent(2026, today_here()) == []


def test_reversing_an_entry_reopens_the_line_that_was_matched_to_it(clinic):
    entry = pay_rent()
    bring_in(camt(transaction("-120.00")))
    confirm_entry(db.session.scalars(select(BankLine)).one(), entry.id)
    assert count_open() == 0
    reverse_by_hand(SYSTEM, entry, booked_on=PAID_ON, reason="Wrong account")
    assert (count_open(), balance_of(BANK)) == (1, 0)


def pay_rent():
    legs = [LegDraft("6900", 120_00), LegDraft(BANK, -120_00)]
    return book_by_hand(SYSTEM, booked_on=PAID_ON, text="Hall", document="Bill 4", legs=legs)


def test_the_annual_accounts_count_only_money_that_came_in_or_went_out(clinic):
    mistake = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=200_00)
    reverse_mistake(mistake)
    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    bounced = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=7_00)
    record_return(SYSTEM, bounced, on=MIDYEAR, reason="No cover")
    made = refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=440_00, reason="Too much")
    reverse_movement(SYSTEM, made, on=MIDYEAR, reason="Never sent")
    pay_rent()
    reverse_by_hand(SYSTEM, pay_rent(), booked_on=PAID_ON, reason="Twice")
    (bank,) = work_out_figures(today_here(), typed={}).cash
    assert (bank.debit, bank.credit, bank.balance) == (2007_00, 127_00, 1880_00)


@pytest.mark.parametrize("is_same", [True, False])
def test_a_cost_that_was_entered_by_hand_is_not_booked_again_unasked(app, clinic, is_same):
    entry_id = pay_rent().id
    bring_in(camt(transaction("-120.00", "Hall"), transaction("-120.00", "Balls")))
    first, second = db.session.scalars(select(BankLine.id).order_by(BankLine.id))
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert f'value="{PAID_ON}"' in staff.get(f"/ledger/entries/{entry_id}/reverse").text
    pages = [staff.get(f"/bank/lines/{line_id}") for line_id in (first, second)]
    assert f'value="entry-{entry_id}"' in pages[0].text
    assert not shown_values(pages[0]).get("rows-0-account")
    if is_same:
        assert [save(staff, page, known=f"entry-{entry_id}").status_code for page in pages] == [303, 422]
    else:
        assert save(staff, pages[0], {"account": "6900"}, known=[]).status_code == 303
    assert balance_of("6900") == (120_00 if is_same else 240_00)
    assert reopen_on_page(staff, first).status_code == 303
    assert balance_of("6900") == 120_00


def balances(opening, closing, day):
    text = '<Bal><Tp><CdOrPrtry><Cd>{}</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">{}</Amt><CdtDbtInd>CRDT</CdtDbtInd>'
    text += f"<Dt><Dt>{day}</Dt></Dt></Bal>"
    return text.format("OPBD", opening) + text.format("CLBD", closing)


@pytest.mark.parametrize("names_balance", [True, False])
def test_books_and_bank_are_compared_on_the_closing_day_although_the_statement_runs_past_it(clinic, names_balance):
    bring_in(camt(balances(0, 500, "2026-02-01"), transaction("500.00", day="2026-02-01")))
    ends = balances(500, 580, "2026-07-05") if names_balance else ""
    bring_in(camt(ends, transaction("30.00"), transaction("50.00", day="2026-07-05")))
    assert closing_points(MIDYEAR)[0].text.startswith(
        "Main account: the accounts agree with the bank as of Tue 30 Jun 2026, apart from an explained difference "
        "of EUR\N{NO-BREAK SPACE}530.00"
    )
    pay_rent()
    point = closing_points(MIDYEAR)[0]
    assert not point.holds
    assert re.findall(r"-?\d+\.00", point.text) == ["-120.00"]
    assert not closing_points(date(2026, 1, 15))[0].compared_account


@pytest.mark.slow
def test_a_member_that_heard_of_a_mistake_hears_of_its_correction(clinic):
    factories.delegate(clinic, role=Role.DUES_CONTACT)
    mailbox = Mailbox()
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=156_00)
    reverse_mistake(payment)
    (removed,) = mailbox.take("account-notice")
    removed.says("You owe EUR 1,560.00 in total.")

    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=1560_00)
    (corrected,) = mailbox.take("account-notice")
    assert "EUR 1,560.00" in corrected.subject
    corrected.says("Nothing is owed.")

    record_payment(SYSTEM, clinic, received_on=MIDYEAR, amount_minor=10_00)
    assert mailbox.take("account-notice") == []


def test_the_reversal_of_a_refund_is_proposed_for_its_own_day(app, clinic):
    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    made = refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=440_00, reason="Too much")
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert f'value="{MIDYEAR}"' in staff.get(f"/dues/movements/{made.id}/reverse").text


def test_an_overpayment_is_a_prepayment_until_the_next_invoice_even_if_it_is_recorded_later(clinic):
    bill_next_year(clinic, today_here())
    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    assert books_on(MIDYEAR) == [2000_00, 0, -440_00]
    assert books_on(today_here()) == [2000_00, 1120_00, 0]


@pytest.mark.parametrize("has_left", [False, True])
def test_only_a_member_is_promised_its_vote_back(app, clinic, has_left):
    remind_debtors()
    factories.delegate(clinic)
    if has_left:
        move_member(SYSTEM, clinic, MemberStatus.RESIGNED, on=today_here(), reason="Closed")
    staff = app.test_client().as_user(factories.staff().id, "staff")
    page = staff.get(f"/members/{clinic.id}").text
    assert ("will be restored" in page) is not has_left
    assert ('id="former"' in page) is has_left
