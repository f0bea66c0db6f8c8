"""A form that is sent twice books once: the second answer is the first one's result, never an error."""

import re
import threading
from contextvars import copy_context
from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.models import Entry
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.members.models import Member
from govern.services.jobs.actions.queue import forget_done
from govern.services.jobs.models import Submission
from govern.services.jobs.rules import submission_key
from tests.support import factories
from tests.support.bookings import shown_values

pytestmark = [pytest.mark.ci, pytest.mark.postgresql]

DAY = date(2026, 1, 15)
SOON = 60


@pytest.fixture
def petra(app, cluster):
    open_year(SYSTEM, 2026)
    issue_invoices(SYSTEM, 2026, issued_on=DAY)
    person = factories.staff()
    db.session.commit()
    return app.test_client().as_user(person)


def fields_of(client, url, **given):
    """What a browser would send from the form at ``url``."""
    page = client.get(url).text
    once = re.search(r'name="once" type="hidden" value="([0-9a-f]{32})"', page)
    assert once, page
    return {"once": once.group(1)} | given


def count(kind, *where):
    return db.session.scalar(select(func.count()).select_from(kind).where(*where))


def payment_fields(client, **given):
    values = {"member": "M01", "amount": "10.00", "received_on": "2026-02-01", "reference": "bank"}
    return fields_of(client, "/dues/payments/new", **values | given)


@pytest.mark.slow
def test_a_payment_sent_twice_is_one(petra):
    fields = payment_fields(petra)
    first = petra.post("/dues/payments/new", data=fields)
    second = petra.post("/dues/payments/new", data=fields)
    assert (first.status_code, second.status_code) == (303, 303)
    assert first.location == second.location
    assert count(Payment) == 1


@pytest.mark.slow
@pytest.mark.repeats("engine_name")
def test_what_was_changed_in_the_same_form_is_another_payment(petra):
    fields = payment_fields(petra)
    petra.post("/dues/payments/new", data=fields)
    petra.post("/dues/payments/new", data=fields | {"amount": "11.00"})
    again = payment_fields(petra)
    assert petra.post("/dues/payments/new", data=again).status_code == 422, "it may be the same money"
    petra.post("/dues/payments/new", data=again | {"another": "y"})
    assert count(Payment) == 3


@pytest.mark.slow
@pytest.mark.repeats("engine_name")
def test_a_form_that_was_refused_keeps_its_key(petra):
    fields = payment_fields(petra, amount="nothing")
    refused = petra.post("/dues/payments/new", data=fields)
    assert refused.status_code == 422
    assert f'value="{fields["once"]}"' in refused.text


@pytest.mark.slow
@pytest.mark.repeats("engine_name")
def test_a_credit_note_and_the_invoice_after_it_are_made_once(petra):
    bills = select(Invoice.id, Invoice.member_id, Invoice.amount_minor).order_by(Invoice.id)
    invoice, member_id, minor = db.session.execute(bills).first()
    url = f"/dues/statements/{member_id}/reduce?invoice={invoice}"
    fields = fields_of(petra, url, cause="credit", amount=minor // 100, reason="160 rooms billed, the licence says 150")
    before = count(Invoice)
    answers = [petra.post(url, data=fields) for _ in range(2)]
    assert [answer.status_code for answer in answers] == [303, 303]
    assert count(Invoice) == before + 1
    url = f"/dues/invoices/{invoice}/correct"
    fields = shown_values(petra.get(url))
    answers = [petra.post(url, data=fields) for _ in range(2)]
    assert [answer.status_code for answer in answers] == [303, 303]
    assert answers[0].location == answers[1].location
    assert count(Invoice) == before + 2


@pytest.mark.repeats("engine_name")
def test_a_payment_is_taken_back_once(petra):
    petra.post("/dues/payments/new", data=payment_fields(petra))
    payment = db.session.scalars(select(Payment.id)).one()
    url = f"/dues/payments/{payment}/return"
    fields = fields_of(petra, url, on="2026-02-03", reason="Returned by the bank")
    entries = count(Entry)
    assert [petra.post(url, data=fields).status_code for _ in range(2)] == [303, 303]
    assert count(Entry) - entries <= 2


@pytest.mark.slow
def test_two_at_once_book_one_payment(petra, app):
    key = submission_key("once", "payment", 1, {})
    member = db.session.scalars(select(Member.id).order_by(Member.id)).first()
    owed = standing_of(member, date(2026, 12, 1)).owed_minor
    db.session.rollback()
    start, made = threading.Barrier(2), []

    def pay():
        with app.app_context():
            start.wait(SOON)
            payer = db.session.get_one(Member, member)
            payment = record_payment(SYSTEM, payer, received_on=DAY, amount_minor=100, key=key)
            made.append(payment.id)
            db.session.commit()
            db.session.remove()

    threads = [threading.Thread(target=copy_context().run, args=(pay,)) for _ in range(2)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(SOON)
    assert len(made) == 2
    assert made[0] == made[1]
    assert count(Payment) == 1
    assert standing_of(member, date(2026, 12, 1)).owed_minor == owed - 100


@pytest.mark.slow
@pytest.mark.repeats("engine_name")
def test_keys_are_forgotten_after_a_month(petra):
    petra.post("/dues/payments/new", data=payment_fields(petra))
    forget_done({})
    assert count(Submission) == 1
    with clock.frozen_at(clock.now().replace(year=clock.now().year + 1)):
        forget_done({})
    assert count(Submission) == 0
