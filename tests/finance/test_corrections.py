"""Whenever a booking is made or corrected, the books of each earlier day say what was true on that day."""

from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.models import BankLine
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.movements import record_withheld, refund, reverse_movement
from govern.finance.dues.actions.payments import record_payment, reverse_payments, take_back_by_hand
from govern.finance.dues.actions.tariffs import open_year
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules.claims import CHARGE
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.rules.chart import BANK, PREPAYMENTS, RECEIVABLES
from govern.kernel.actor import SYSTEM, Role
from govern.people.members.actions.register import report_units
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.mailbox import Mailbox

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
    line = f"/bank/lines/{db.session.scalars(select(BankLine.id)).one()}"
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert staff.post(f"{line}/book", data={"member": "M001"}).status_code == 303
    if is_closed:
        close_period(SYSTEM, name="First half", last_on=MIDYEAR, today=today_here())
    assert staff.post(f"{line}/take-back").status_code == 303
    assert books_on(today_here()) == [0, 1560_00, 0]
    assert staff.post(f"{line}/book", data={"member": "M001"}).status_code == 303
    for day in (PAID_ON, MIDYEAR, date(2026, 7, 1), today_here()):
        assert books_on(day) == [2000_00, 0, -440_00]
        assert standing_of(member_id, day).credit_minor == 440_00


@pytest.mark.parametrize(("returned", "in_the_bank"), [(False, 0), (True, 100_00)])
def test_returned_money_was_there_for_a_while_and_a_mistake_never(clinic, returned, in_the_bank):
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=100_00)
    take_back_by_hand(SYSTEM, payment, on=today_here(), reason="Gone", returned=returned)
    assert books_on(MIDYEAR) == [in_the_bank, 1560_00 - in_the_bank, 0]


@pytest.mark.parametrize("cause", ["mistake", "return", "import", "tax"])
def test_a_refund_is_asked_back_today_however_old_the_cause(clinic, cause):
    tax = record_withheld(SYSTEM, clinic, on=PAID_ON, amount_minor=60_00, reason="Certificate")
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    refund(SYSTEM, clinic, on=MIDYEAR, amount_minor=500_00, reason="Too much")
    if cause == "import":
        reverse_payments(SYSTEM, [payment], reason="Wrong file")
    else:
        take_back_by_hand(SYSTEM, payment, on=MIDYEAR, reason="Gone", returned=cause == "return")
    if cause == "tax":
        reverse_movement(SYSTEM, tax, on=PAID_ON, reason="No certificate")
    assert set(db.session.scalars(select(Invoice.issued_on).filter_by(kind=CHARGE))) == {today_here()}
    # The member has only just been asked for the refund, so only its dues are late.
    assert standing_of(clinic.id, today_here()).overdue_minor == 1560_00


def test_a_member_that_heard_of_a_mistake_hears_of_its_correction(clinic):
    factories.delegate(clinic, role=Role.DUES_CONTACT)
    mailbox = Mailbox()
    payment = record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=156_00)
    take_back_by_hand(SYSTEM, payment, on=today_here(), reason="A digit is missing", returned=False)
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
    report_units(SYSTEM, clinic, year=2027, units=6, reported_on=today_here())
    open_year(SYSTEM, 2027)
    issue_invoices(SYSTEM, 2027, issued_on=today_here())
    record_payment(SYSTEM, clinic, received_on=PAID_ON, amount_minor=2000_00)
    assert books_on(MIDYEAR) == [2000_00, 0, -440_00]
    assert books_on(today_here()) == [2000_00, 1120_00, 0]


@pytest.mark.parametrize("has_left", [False, True])
def test_only_a_member_is_promised_its_vote_back(app, clinic, has_left):
    if has_left:
        move_member(SYSTEM, clinic, MemberStatus.RESIGNED, on=today_here(), reason="Closed")
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert ("will be restored" in staff.get(f"/members/{clinic.id}").text) is not has_left
