"""A bill leads to the receipts of its payments, and the clerk gets one by email without signing in."""

import re
from datetime import date

import pytest

from govern.extensions import db
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.payments import reverse_payment
from govern.finance.dues.queries.invoices import get_payment
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.mergers import merge_member
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.bookings import save, shown_values
from tests.support.dues import pdf_text
from tests.support.mailbox import Mailbox
from tests.support.pages import flashed, leads_to
from tests.support.payers import bill, monthly_scale, secretariat, two_hotels, without_printing

pytestmark = pytest.mark.ci


@pytest.fixture
def hotels(app, go_to):
    go_to(date(2026, 2, 20))
    hotels = two_hotels(**monthly_scale())
    bill()
    return hotels


def receipts_on(client, invoice_id):
    page = client.get(f"/dues/invoices/{invoice_id}")
    return [int(key) for key in re.findall(r'href="/dues/payments/(\d+)/receipt"', page.text)]


def mark(client, **fields):
    values = shown_values(client.get("/dues/")).to_dict() | fields
    return client.post("/dues/invoices/paid", data=values, follow_redirects=True)


@pytest.mark.reads_back("mail:payment-receipt")
def test_one_tick_mails_the_receipt_and_without_it_nothing_is_sent(hotels):
    aurora, _borealis = hotels
    office = secretariat()
    mark(office, invoice=2)
    mark(office, invoice=1, receipt="y")
    mail = Mailbox().one("payment-receipt")
    assert mail.to == aurora.email
    assert mail.facts == {"Amount": "EUR 80.00", "Received on": "Fri 20 Feb 2026", "Reference": "2026-0001"}
    paper = pdf_text(mail.files["receipt-2.pdf"])
    assert ("Hotel Aurora" in paper, "80.00" in paper) == (True, True)


def test_a_typed_payment_and_the_bills_page_send_it_too(hotels, monkeypatch):
    without_printing(monkeypatch)
    aurora, borealis = hotels
    borealis.pays(40_00)
    office = secretariat()
    save(office, office.get("/dues/payments/new?invoice=2026-0001"), receipt="y")
    assert leads_to(office.get("/dues/invoices/2"), "/dues/payments/1/receipt/send", "payments")
    for _twice in range(2):
        assert office.post("/dues/payments/1/receipt/send", data={"invoice": 2}).location == "/dues/invoices/2"
    sent = {mail.to: list(mail.files) for mail in Mailbox().take("payment-receipt")}
    assert sent == {aurora.email: ["receipt-2.pdf"], borealis.email: ["receipt-1.pdf"]}


@pytest.mark.parametrize(("payer", "towards"), [("2026-0001", "Invoice 2026-0001"), ("M001", "Member account M001")])
def test_a_receipt_without_a_reference_says_what_was_paid(hotels, payer, towards):
    office = secretariat()
    save(office, office.get("/dues/payments/new"), member=payer, amount="40")
    assert towards in office.get("/dues/payments/1/receipt/print").text


def test_no_receipt_leaves_for_a_reversed_payment(hotels):
    office = secretariat()
    mark(office, invoice=1, receipt="y")
    reverse_payment(SYSTEM, get_payment(1), on=today_here(), reason="Slip")
    db.session.commit()
    assert flashed(office.post("/dues/payments/1/receipt/send", follow_redirects=True), "warn")
    assert Mailbox().take("payment-receipt") == []


def test_a_member_without_an_address_is_named(hotels):
    inn = factories.member(factories.category("INN", "Inns"), "M003", "Quiet Inn", email="")
    fair = charge_costs(SYSTEM, inn, amount_minor=25_00, text="Fair", issued_on=today_here())
    assert "Quiet Inn" in flashed(mark(secretariat(), invoice=fair.id, receipt="y"), "warn")


def test_a_bill_links_to_the_payments_that_paid_it_whether_or_not_they_name_it(hotels, go_to):
    aurora, borealis = hotels
    charge_costs(SYSTEM, aurora.member, amount_minor=25_00, text="Fair", issued_on=today_here())
    go_to(date(2026, 2, 21))
    aurora.pays(40_00)
    go_to(date(2026, 2, 22))
    aurora.pays(10_00, "2026-0003")
    reverse_payment(SYSTEM, aurora.pays(40_00), on=today_here(), reason="Slip")
    borealis.pays(40_00)
    go_to(date(2026, 2, 23))
    aurora.pays(55_00, "2026-0003")
    for reader in (aurora.browser(), secretariat()):
        assert (receipts_on(reader, 1), receipts_on(reader, 3)) == ([1, 5], [2, 5])


def test_a_bill_that_credit_paid_links_to_the_payment_that_left_the_credit(hotels, go_to):
    aurora, _borealis = hotels
    aurora.pays(80_00)
    go_to(date(2026, 3, 1))
    aurora.pays(425_00, "2026-0001")
    go_to(date(2026, 3, 5))
    charge_costs(SYSTEM, aurora.member, amount_minor=25_00, text="Fair", issued_on=today_here())
    assert receipts_on(secretariat(), 3) == [2]


def test_a_successor_is_offered_only_its_own_receipts(hotels):
    aurora, borealis = hotels
    aurora.pays(40_00)
    merge_member(SYSTEM, aurora.member, borealis.member, on=today_here(), reason="One owner", document="Deed 7")
    borealis.pays(40_00, "2026-0001")
    assert (receipts_on(secretariat(), 1), receipts_on(borealis.browser(), 1)) == ([1, 2], [2])
