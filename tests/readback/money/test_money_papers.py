"""Invoices, notes, reminders, statements and receipts as PDF say what the record says; issued ones never change."""

from dataclasses import replace
from datetime import date
from xml.etree import ElementTree as ET

import pytest
from facturx import get_xml_from_pdf, xml_check_xsd
from sqlalchemy import delete, select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.sending import send_invoice
from govern.finance.dues.models import EarlyDiscount
from govern.finance.dues.queries.statements import get_statement
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.issuing import name_order
from govern.finance.invoices.handlers.papers import invoices_zip
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import change_member
from govern.services.cluster.queries import get_cluster
from govern.services.documents.actions.fixing import fix_earlier_documents
from govern.services.documents.models import IssuedDocument
from govern.services.files.rules.exports import ExportProgress
from tests.support.dues import SENDER
from tests.support.mailbox import Mailbox
from tests.support.pages import leads_to
from tests.support.payers import ACCOUNT, ISSUED, again, bill, monthly_scale, scanned, secretariat, two_hotels
from tests.support.readback import pdf_text

pytestmark = pytest.mark.ci


@pytest.fixture(autouse=True)
def _on_the_day_of_issue(lite_app, go_to):
    go_to(ISSUED)


def says(content, *phrases):
    text = pdf_text(content)
    for phrase in phrases:
        assert phrase in text, text


def terms_of(xml, *names):
    assert xml_check_xsd(xml, flavor="factur-x", level="en16931")
    root = ET.fromstring(xml)  # noqa: S314 - our own file
    return [root.findtext(f".//{{*}}{name}") for name in names]


@pytest.mark.reads_back("pdf:invoices/paper.html")
def test_an_invoice_states_the_credit_of_its_day_and_asks_for_the_rest():
    aurora, borealis = two_hotels(early_payment={"until": "01-31", "percent": 5})
    aurora.pays(180_25)
    borealis.pays(1500_00)
    invoice, _paid = bill()
    aurora.pays(19_75)
    cancel_invoice(SYSTEM, again(invoice), reason="Fewer rooms", on=ISSUED, amount_minor=120_00)
    staff = secretariat()

    content = staff.get("/dues/invoices/1/pdf").data
    says(content, "Invoice 2026-0001", "Hotel Aurora Rua do Mar 7", "Sat 10 Jan 2026", ACCOUNT, "RF31 2026 0001")
    says(content, "Total EUR 1,000.00 Paid from your credit", "180.25 To pay EUR 819.75")
    says(content, "EUR 819.75 is due on Sat 28 Feb 2026", "by Sat 31 Jan 2026, you only need to pay EUR 769.75")
    assert scanned(content) == [("EUR769.75", "RF3120260001"), ("EUR819.75", "RF3120260001")]
    assert "https://pay.example.org/?sum=819.75&amp;" in staff.get("/dues/invoices/1/print").text
    sums = ("GrandTotalAmount", "TotalPrepaidAmount", "DuePayableAmount")
    assert terms_of(get_xml_from_pdf(content)[1], *sums) == ["1000.00", "180.25", "819.75"]

    content = staff.get("/dues/invoices/2/pdf").data
    says(content, "To pay EUR 0.00", "Your credit covers this invoice in full. You do not need to pay.")
    assert scanned(content) == []
    assert terms_of(get_xml_from_pdf(content)[1], *sums) == ["1000.00", "1000.00", "0.00"]

    content = staff.get("/dues/invoices/3/pdf").data
    says(content, "Credit note 2026-0003", "Hotel Aurora", "Credited EUR 120.00")
    says(content, "Invoice 2026-0001 dated Sat 10 Jan 2026 is partly cancelled: Fewer rooms")


def test_the_total_of_a_monthly_bill_names_the_first_instalment_and_nothing_asks_for_the_year():
    aurora, _borealis = two_hotels(**monthly_scale())
    aurora.pays(50_00)
    bill()
    staff = secretariat()
    content = staff.get("/dues/invoices/1/pdf").data
    says(content, "Payable in 11 instalments First instalment: EUR 30.00, due on Sun 15 Feb 2026")
    assert scanned(content) == []
    assert "https://pay.example.org/?sum=30.00&amp;" in staff.get("/dues/invoices/1/print").text


@pytest.mark.slow
def test_credit_pays_the_first_instalments():
    aurora, _borealis = two_hotels(instalments={"parts": [{"share": "1/2", "due": day} for day in ("03-31", "09-30")]})
    aurora.pays(600_00)
    bill()
    content = aurora.browser().get("/dues/invoices/1/pdf").data
    says(content, "1 of 2 Tue 31 Mar 2026 Paid", "2 of 2 Wed 30 Sep 2026 400.00")
    assert scanned(content) == [("EUR400", "RF3120260001")]
    assert terms_of(get_xml_from_pdf(content)[1], "DueDateDateTime/{*}DateTimeString") == ["20260930"]


@pytest.mark.slow
def test_an_issued_invoice_is_the_same_wherever_and_whenever_it_is_fetched(go_to):
    aurora, _borealis = two_hotels()
    invoice, _other = bill()
    staff = secretariat()
    first = {way: staff.get(f"/dues/invoices/1/{way}").data for way in ("pdf", "print", "e-invoice")}
    says(first["pdf"], f"Pay into account {ACCOUNT}")

    set_billing(SYSTEM, replace(SENDER, seller="Renamed", terms="Other terms."), from_day=date(2026, 1, 1))
    go_to(date(2026, 1, 12))
    aurora.signs_mandate(signed_on=date(2025, 12, 1))
    aurora.pays(100_00)
    change_member(SYSTEM, aurora.member, name="Hotel Nova", country="ES")
    get_cluster().locale = "pt_PT"
    own = aurora.browser()
    for way, content in first.items():
        assert own.get(f"/dues/invoices/1/{way}").data == content
    send_invoice(SYSTEM, again(invoice), on=date(2026, 1, 12))
    assert Mailbox().one("invoice-sending").files == {"invoice-2026-0001.pdf": first["pdf"]}
    in_zip = invoices_zip(ExportProgress({"year": 2026}, 0, 2, SYSTEM))[0]
    assert (in_zip.name, in_zip.content) == ("invoice-2026-0001.pdf", first["pdf"])

    name_order(SYSTEM, again(invoice), "PO 4711")
    go_to(date(2026, 1, 14))
    name_order(SYSTEM, again(invoice), "PO 4712")
    content = aurora.browser().get("/dues/invoices/1/pdf").data
    added = (
        "Added on Mon 12 Jan 2026: Purchase order PO 4711. Added on Wed 14 Jan 2026: Purchase order PO 4712 "
        "replaces PO 4711. "
    )
    says(content, added)
    assert pdf_text(content).replace(added, "") == pdf_text(first["pdf"])
    xml = get_xml_from_pdf(content)[1]
    assert terms_of(xml, "BuyerOrderReferencedDocument/{*}IssuerAssignedID") == ["PO 4712"]
    assert b"Added on 2026-01-12: Purchase order PO 4711." in xml
    assert aurora.browser().get("/dues/invoices/1/e-invoice").data == xml


def test_the_upgrade_fixes_an_invoice_without_what_came_after_it(go_to):
    aurora, borealis = two_hotels()
    borealis.signs_mandate()
    invoice, _other = bill()
    db.session.execute(delete(IssuedDocument))
    go_to(date(2026, 1, 12))
    aurora.signs_mandate(signed_on=date(2025, 12, 1))
    name_order(SYSTEM, again(invoice), "PO 4711")
    fix_earlier_documents()
    staff = secretariat()
    printed = staff.get("/dues/invoices/1/print").text
    assert ("You do not need to pay" in printed, "Pay into account PT50" in printed, printed.count("PO 4711")) == (
        False,
        True,
        1,
    )
    assert "under your mandate M002-1. You do not need to pay" in staff.get("/dues/invoices/2/print").text


@pytest.mark.reads_back(
    "pdf:dunning/documents/letter.html", "pdf:dues/documents/statement.html", "pdf:dues/documents/receipt.html"
)
def test_reminder_statement_and_receipt(go_to):
    aurora, borealis = two_hotels()
    invoice, _other = bill()
    borealis.pays(1000_00)
    go_to(date(2026, 3, 20))
    payment = aurora.pays(123_45, reference="Transfer 77").id
    cancel_invoice(SYSTEM, again(invoice), reason="Fewer rooms", on=date(2026, 3, 20), amount_minor=100_00)
    aurora.is_granted(ReliefKind.WRITE_OFF, amount_minor=76_55)
    aurora.is_granted(ReliefKind.WAIVER, date(2026, 9, 30), amount_minor=200_00)
    set_terms(SYSTEM, Terms((Level(15),), bank_days=None))
    send_in_worker({"run": ask_sending(SYSTEM).id})
    staff = secretariat()

    says(
        staff.get("/reminders/notices/1/letter").data,
        "Hotel Aurora Rua do Mar 7 8000-001 Faro Portugal",
        "Fri 20 Mar 2026",
        "Reminder: EUR 500.00 of your dues is overdue",
        "Dues 2026, invoice 2026-0001, due on Sat 28 Feb 2026: EUR 500.00",
        f"Account: {ACCOUNT} Reference: RF31 2026 0001",
    )
    says(
        staff.get(f"/dues/statements/{aurora.id}/pdf").data,
        "Hotel Aurora",
        "Thu 1 Jan 2026 Fri 20 Mar 2026 EUR 700.00",
        "Sat 10 Jan 2026 Invoice 2026-0001 Dues 2026 1,000.00 1,000.00",
        "Fri 20 Mar 2026 Payment Transfer 77 -123.45 876.55",
        "Fri 20 Mar 2026 Correction 2026-0003 -100.00 776.55",
        "Fri 20 Mar 2026 Write-off 2026-0001 -76.55 700.00",
        "Deferral EUR 200.00 until Wed 30 Sep 2026",
    )
    says(
        staff.get(f"/dues/payments/{payment}/receipt").data,
        "Hotel Aurora",
        "Fri 20 Mar 2026",
        "Transfer 77 123.45",
        "Received EUR 123.45",
    )


def test_a_discount_is_never_called_money_that_was_received():
    aurora, _borealis = two_hotels(early_payment={"until": "01-31", "percent": 5})
    bill()
    paid = aurora.pays(950_00).id
    discount = db.session.scalar(select(EarlyDiscount.payment_id))
    staff = secretariat()
    paper = pdf_text(staff.get(f"/dues/payments/{discount}/receipt").data)
    assert ("Credited EUR 50.00" in paper, "Received" in paper) == (True, False)
    page = staff.get(f"/members/{aurora.id}")
    assert [leads_to(page, f"/dues/payments/{key}/return") for key in (paid, discount)] == [True, False]


def test_a_statement_keeps_the_order_in_which_things_happened_on_one_day(go_to):
    aurora, _borealis = two_hotels()
    bill()
    go_to(date(2026, 6, 1))
    aurora.is_granted(ReliefKind.WRITE_OFF, amount_minor=1000_00)
    aurora.pays(400_00)
    statement = get_statement(aurora.member, date(2026, 6, 1), date(2026, 6, 1))
    assert statement.movements[0][0].minor == -1000_00
    assert statement.closing_minor == 0


@pytest.mark.parametrize(("paid", "to_pay"), [(1000_00, "30.00"), (1010_00, "20.00")])
def test_a_charge_that_falls_due_before_paid_dues_claims_only_the_credit_that_there_was(paid, to_pay):
    aurora, _borealis = two_hotels()
    bill()
    aurora.pays(paid)
    charge = charge_costs(SYSTEM, aurora.member, amount_minor=30_00, text="Costs", issued_on=date(2026, 1, 10)).id
    says(secretariat().get(f"/dues/invoices/{charge}/pdf").data, f"To pay EUR {to_pay}")
