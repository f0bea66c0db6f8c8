"""An instalment of dues by the month stores its month, falls due in it, and is named by it."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.receipts import send_receipts
from govern.finance.dues.handlers.receipts import receipt_document
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import standing_of
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from tests.support import by_the_month as dues
from tests.support.bills import open_parts
from tests.support.bookings import shown_values
from tests.support.mailbox import Mailbox
from tests.support.online import work
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


def bill_a_clinic(go_to, day, **terms):
    go_to(day)
    dues.add_member(dues.found(**terms)["CLI"], "Borealis")
    dues.bill()


def pay(euros):
    payment = record_payment(SYSTEM, get_member(1), received_on=today_here(), amount_minor=euros * 100)
    db.session.commit()
    return payment


def test_months_that_are_billed_late_fall_due_together_and_keep_their_names(app, go_to):
    bill_a_clinic(go_to, date(2027, 3, 10))
    assert open_parts(1)[:4] == [(date(2027, 3, 24), 80_00)] * 3 + [(date(2027, 4, 15), 80_00)]
    assert list(dues.charged(1)) == [(2027, month) for month in range(1, 13)]
    client = dues.secretary()
    assert "January \N{EN DASH} March 2027" in text_in(client.get("/dues/"), "list")
    assert "February 2027 Wed 24 Mar 2027" in text_in(client.get("/dues/invoices/1"), "parts")
    assert "February 2027" in client.get("/dues/invoices/1/print").text


def test_a_quarter_is_named_by_its_months(app, go_to):
    bill_a_clinic(go_to, date(2026, 12, 15), period="quarter")
    assert "April \N{EN DASH} June 2027 Thu 15 Apr 2027" in text_in(dues.secretary().get("/dues/invoices/1"), "parts")


def test_a_reminder_names_the_month_and_the_last_day_of_the_vote(app, go_to):
    bill_a_clinic(go_to, date(2026, 12, 15))
    pay(160)
    go_to(date(2027, 4, 10))
    assert str(standing_of(1, today_here()).reason).startswith("The March 2027 instalment of")
    mailbox = Mailbox()
    dues.post_form("/reminders/")
    work()
    reminder = mailbox.one("dunning")
    assert any("Dues for March 2027" in item for item in reminder.items)
    # The first reminder is enough for the vote to be lost, 90 days after 15 March.
    reminder.says("After Sun 13 Jun 2027, you will not be able to vote")


def test_a_receipt_names_the_months_that_its_payment_paid(app, go_to):
    bill_a_clinic(go_to, date(2026, 12, 15))
    first_id, second_id = pay(80).id, pay(160).id
    first, second = (db.session.get(Payment, key) for key in (first_id, second_id))
    assert "<dd>January 2027</dd>" in receipt_document(first).html
    mailbox = Mailbox()
    send_receipts(SYSTEM, [second])
    db.session.commit()
    assert " ".join(mailbox.one("payment-receipt").facts["Period"].split()) == "February \N{EN DASH} March 2027"


def test_select_all_leaves_next_january_alone(app, go_to):
    bill_a_clinic(go_to, date(2026, 12, 15))
    pay(11 * 80)
    go_to(date(2027, 12, 15))
    dues.bill(2028)
    go_to(date(2027, 12, 29))
    client = dues.secretary()
    page = client.get("/dues/?show=open&select=all")
    assert "December 2027" in text_in(page, "list")
    assert "January 2028" in text_in(page, "list")
    client.post("/dues/invoices/paid", data=shown_values(page))
    assert list(db.session.scalars(select(Payment.amount_minor).order_by(Payment.id))) == [880_00, 80_00]
    assert open_parts(1)[0] == (date(2028, 1, 15), 80_00)


@pytest.mark.parametrize(("euros", "says"), [(160, "payments up to date"), (200, "part paid")])
def test_only_an_instalment_that_is_paid_in_part_is_called_so(app, go_to, euros, says):
    bill_a_clinic(go_to, date(2026, 12, 15))
    pay(euros)
    go_to(date(2027, 3, 5))
    assert says in text_in(dues.secretary().get("/dues/"), "list")
