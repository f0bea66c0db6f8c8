"""Clusters outside the euro bill, read a bank file and close a year; tax is frozen, booked and taken back."""

from dataclasses import replace
from datetime import date
from html import unescape
from xml.etree import ElementTree as ET

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import parts_of, propose_bookings
from govern.finance.banking.rules.parts import WithheldPart
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import cancel_invoice, issue_invoices
from govern.finance.dues.actions.sending import send_invoice
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.tariffs import weights
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers.papers import e_invoice_file
from govern.finance.invoices.rules.references import reference_of
from govern.finance.invoices.rules.sender import Sender
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, DUES_INCOME, TAX_ON_DUES, TAX_WITHHELD
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import InputError
from govern.services.audit.signals import checks
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.banking import bring_in
from tests.support.dues import TODAY, browse

pytestmark = pytest.mark.ci

ACCOUNT = "HDFC Bank 50100012345678, IFSC HDFC0000123"
LINK = "https://pay.example.org/lotus?sum={amount}&cur={currency}&ref={reference}"
PLAIN = Sender("Lotus Cluster", "12 Beach Road", "IN", "No tax on dues.", registration="R-1", account=ACCOUNT)
GST = replace(PLAIN, tax_category="S", tax_name="GST", tax_rate=18_00, vat_id="29ABCDE1234F1Z5", payment_link=LINK)


def bill(currency, dues, sender):
    """One member whose dues lie just below the band of two votes."""
    factories.cluster().currency = currency
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="")
    terms = {"rules": [(clinics, "", dues, 0, 0)], "bands": [(dues + 1, 1), (None, 2)], "adopted_by": "2025-007"}
    adopt_tariff(SYSTEM, name="Tariff", from_year=2026, currency=currency, **terms)
    member = factories.member(clinics, "M001", "Lotus Clinic", country="IN")
    set_billing(SYSTEM, sender, from_day=date(2026, 1, 1))
    open_year(SYSTEM, 2026)
    return member, issue_invoices(SYSTEM, 2026, issued_on=date(2026, 1, 10))[0]


@pytest.mark.parametrize(
    ("currency", "dues", "sender", "written", "came", "withheld"),
    [
        ("KRW", 500_000, PLAIN, "500000", 500_000, 0),
        ("JOD", 750_125, PLAIN, "750.125", 750_125, 0),
        ("INR", 100_000_00, GST, '"1,08,000.00"', 108_000_00, 10_000_00),
    ],
)
def test_a_year_is_billed_paid_and_closed(app, go_to, currency, dues, sender, written, came, withheld):  # noqa: PLR0913, PLR0917
    member, invoice = bill(currency, dues, sender)
    add_account(SYSTEM, name="Main", number="50100012345678", currency=currency)
    bring_in(f"Date,Name,Description,Credit\n2026-02-03,Lotus,{invoice.number},{written}\n".encode(), "bank.csv")
    (row,) = list_open()
    tax = [WithheldPart(member.id, withheld)] if withheld else []
    book_line(SYSTEM, row.line, [*parts_of(propose_bookings([row])[row.line.id]), *tax])
    assert standing_of(member.id, TODAY).owed_minor == 0
    assert [balance_of(code) for code in (BANK, TAX_WITHHELD, DUES_INCOME)] == [came, withheld, -dues]
    go_to(date(2027, 1, 5))
    close_period(SYSTEM, name="2026", last_on=date(2026, 12, 31), today=date(2027, 1, 5))
    assert [fault for check in checks.receivers() if "finance" in check.__module__ for fault in check().faults] == []


def figures(invoice):
    root = ET.fromstring(e_invoice_file(invoice)[1])  # noqa: S314 - our own file
    names = ("TypeCode", "CategoryCode", "RateApplicablePercent", "TaxBasisTotalAmount", "TaxTotalAmount")
    return [root.findtext(f".//{{*}}{name}") for name in (*names, "GrandTotalAmount")]


def test_tax_is_added_frozen_booked_and_taken_back_by_a_credit_note(app, at_d):
    member, invoice = bill("INR", 100_000_00, GST)
    assert (invoice.amount_minor, balance_of(TAX_ON_DUES)) == (118_000_00, -18_000_00)
    assert weights(2026)[member.id] == 1, "votes go by dues without tax"
    set_billing(SYSTEM, replace(GST, tax_rate=12_00), from_day=date(2026, 1, 1))
    assert figures(invoice) == ["380", "S", "18", "100000.00", "18000.00", "118000.00"]
    part = cancel_invoice(SYSTEM, invoice, reason="Left in June", on=TODAY, amount_minor=59_000_00)
    assert figures(part) == ["381", "S", "18", "50000.00", "9000.00", "59000.00"]
    assert (balance_of(TAX_ON_DUES), balance_of(DUES_INCOME)) == (-9_000_00, -50_000_00)
    rest = cancel_invoice(SYSTEM, invoice, reason="Never a member", on=TODAY)
    assert (rest.amount_minor, balance_of(TAX_ON_DUES), balance_of(DUES_INCOME)) == (-59_000_00, 0, 0)


def test_account_and_link_stand_on_the_invoice_in_its_mail_and_under_how_to_pay(app, at_d):
    member, invoice = bill("INR", 100_000_00, GST)
    contact, key = factories.delegate(member, role=Role.DUES_CONTACT), invoice.id
    link = f"https://pay.example.org/lotus?sum=118000.00&cur=INR&ref={reference_of(invoice.number)}"
    send_invoice(SYSTEM, invoice, on=TODAY)
    mail = db.session.scalars(select(Mail)).one()
    assert (ACCOUNT in mail.text, link in mail.text) == (True, True)
    client = browse(app, contact.id, f"member:{member.id}")
    for address in ("/dues/mine", f"/dues/invoices/{key}/print"):
        page = unescape(client.get(address).text)
        assert (ACCOUNT in page, f'href="{link}"' in page, "Payment code" in page) == (True, True, True)


@pytest.mark.parametrize(
    "wrong", [{"payment_link": "javascript:pay()"}, {"payment_link": "https://a.org/{sum}"}, {"tax_rate": 0}]
)
def test_what_cannot_be_printed_on_an_invoice_is_refused(app, at_d, wrong):
    factories.cluster()
    with pytest.raises(InputError):
        set_billing(SYSTEM, replace(GST, **wrong), from_day=TODAY)


@pytest.mark.parametrize(("currency", "offered"), [("EUR", True), ("JOD", False)])
def test_what_cannot_work_is_not_offered(app, at_d, currency, offered):
    invoice_id = bill(currency, 750_125, PLAIN)[1].id
    client = browse(app, factories.staff().id)
    found = (
        "/dues/debits" in client.get("/dues/").text,
        'name="creditor_id"' in client.get("/dues/billing").text,
        "/e-invoice" in client.get(f"/dues/invoices/{invoice_id}").text,
    )
    assert found == (offered,) * 3


@pytest.mark.slow
def test_rows_say_what_was_credited_and_pages_name_the_tax_and_who_bills(app, at_d):
    member, invoice = bill("INR", 50_000_00, GST)
    cancel_invoice(SYSTEM, invoice, reason="Left", on=TODAY, amount_minor=11_800_00)
    contact, treasurer = factories.delegate(member, role=Role.DUES_CONTACT).id, factories.officer(Role.TREASURER).id
    staff, page, own = factories.staff().id, f"/dues/invoices/{invoice.id}", f"member:{member.id}"
    payer, reader, keeper = browse(app, contact, own), browse(app, treasurer, "office"), browse(app, staff)
    assert "Credited 11,800.00" in payer.get("/dues/mine").text
    assert reader.get("/dues/").text.count("Credited 11,800.00") == 1
    assert reader.get("/dues/export.csv").text.count(",11800.00,0.00") == 1
    assert ["GST 18 %" in payer.get(address).text for address in (page, "/dues/mine")] == [True, True]
    for address in ("/bank/", "/dues/years/2027"):
        assert ['id="who-keeps"' in client.get(address).text for client in (reader, keeper)] == [True, False]
