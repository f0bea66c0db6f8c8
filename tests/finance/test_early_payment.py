"""Discounts for early payment in the books: credited when earned, taken back when not, never an edited invoice."""

import json
from datetime import date

import pytest
from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.returns import list_returnable
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import cancel_invoice, issue_invoices
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.handlers.receipts import RECEIPT, receipt_paper
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import list_payments
from govern.finance.dues.queries.statements import get_statement
from govern.finance.dues.queries.totals import year_figures
from govern.finance.invoices.handlers.papers import get_copy
from govern.finance.invoices.queries.papers import get_paper
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.booking_texts import read_text
from govern.finance.ledger.rules.chart import EARLY_DISCOUNTS
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import Message
from govern.services.audit.signals import checks
from govern.services.documents.handlers.rendering import print_html
from govern.web.pdf import render_print
from tests.support import factories
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.pages import text_in

pytestmark = pytest.mark.ci

STAFF = Actor(
    user_id=1, name="Petra Lund", capacity=Capacity.STAFF, capacity_key="staff", roles=frozenset({Role.SECRETARIAT})
)
TARIFF = {
    "format": "govern-tariff/1",
    "currency": "EUR",
    "rules": [{"components": [1000]}],
    "due": "02-28",
    "early_payment": {"until": "01-31", "percent": 5},
}
ON = date(2026, 11, 20)


@pytest.fixture
def billed(app, at_d):
    """One member that owes 1,000.00 for 2026, or 950.00 until 31 January."""
    factories.cluster()
    member = factories.member(factories.category(), "M001", "Clinic Aurora")
    adopt_document(SYSTEM, json.dumps(TARIFF), from_year=2026, adopted_by="2025-007")
    open_year(SYSTEM, 2026)
    (invoice,) = issue_invoices(SYSTEM, 2026, issued_on=date(2026, 1, 10))
    return member, invoice


def owed(member):
    return standing_of(member.id, ON).owed_minor, -balance_of(EARLY_DISCOUNTS)


def pay(member, day, minor):
    return record_payment(SYSTEM, member, received_on=date.fromisoformat(day), amount_minor=minor)


@pytest.mark.slow
def test_it_is_credited_when_all_is_paid_in_time_and_taken_back_with_the_payment(billed):
    member, invoice = billed
    first = pay(member, "2026-01-31", 600_00)
    assert owed(member) == (400_00, 0)
    pay(member, "2026-01-20", 350_00)
    assert owed(member) == (0, -50_00)
    assert invoice.amount_minor == 1000_00
    figures = year_figures(2026, ON)
    assert (figures.paid_minor, figures.discounted_minor, figures.open_minor) == (950_00, 50_00, 0)
    statement = get_statement(member, date(2026, 1, 1), ON)
    assert [(line.minor, line.heading == "paid") for line, _balance in statement.movements] == [
        (1000_00, False),
        (-350_00, True),
        (-600_00, True),
        (-50_00, False),
    ]
    credit = next(one for one in list_payments(STAFF, member.id) if one.amount_minor == 50_00)
    assert "Early payment discount" in render_print(RECEIPT, **receipt_paper(credit))
    with pytest.raises(RuleBrokenError, match="the payment it relates to"):
        reverse_payment(SYSTEM, credit, on=ON, reason="x")
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    bring_in(camt(transaction("-50.00")))
    assert list_returnable(list_open()[0], []) == [], "no bank can return a discount"
    reverse_payment(SYSTEM, first, on=date(2026, 2, 5), reason="Returned by the bank")
    assert owed(member) == (650_00, 0)
    assert not [fault for check in checks.receivers() for fault in check().faults if "dues" in check().name]
    written = [read_text(*row) for row in db.session.execute(select(Entry.text, Entry.text_wording))]
    assert [text for text in written if not isinstance(text, Message)] == [], "the journal is in one language"


def test_it_lapses_by_its_day_and_goes_with_its_invoice(billed):
    member, invoice = billed
    late = pay(member, "2026-02-01", 950_00)
    assert owed(member) == (50_00, 0)
    reverse_payment(SYSTEM, late, on=date(2026, 2, 2), reason="Booked on the wrong day")
    pay(member, "2026-01-31", 1000_00)
    assert (standing_of(member.id, ON).credit_minor, owed(member)[1]) == (50_00, -50_00)
    cancel_invoice(SYSTEM, invoice, reason="Left", on=date(2026, 3, 1))
    assert (standing_of(member.id, ON).credit_minor, owed(member)[1]) == (1000_00, 0)


def test_invoice_and_pages_say_both_amounts(billed):
    member, invoice = billed
    paper = get_paper(invoice)
    assert "need to pay EUR 950.00" in print_html(get_copy(invoice)).replace("\xa0", " ")
    assert paper.e_invoice.early == [(date(2026, 1, 31), 950_00)]
    contact = factories.delegate(member, role=Role.DUES_CONTACT)
    db.session.commit()
    own = current_app.test_client().as_user(contact, f"member:{member.id}")
    assert "Early payment discount" in text_in(own.get(f"/dues/invoices/{invoice.id}"), "facts")
    assert own.get("/dues/mine").status_code == 200


def test_a_payment_is_taken_back_on_the_day_it_came_in_at_the_earliest(billed):
    member, _invoice = billed
    payment = pay(member, "2026-03-10", 400_00)
    with pytest.raises(RuleBrokenError, match="before the date it was received"):
        reverse_payment(SYSTEM, payment, on=date(2026, 3, 9), reason="Returned by the bank")
    assert owed(member) == (600_00, 0)
    reverse_payment(SYSTEM, payment, on=date(2026, 3, 10), reason="Returned by the bank")
    assert owed(member) == (1000_00, 0)
