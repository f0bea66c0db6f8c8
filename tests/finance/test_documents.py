"""Invoices on paper: PDF, payment code, e-invoice, who may have them."""

import io
import subprocess
import sys
from dataclasses import asdict, replace
from datetime import date
from pathlib import Path

import pypdf
import pypdfium2
import pytest
import zxingcpp
from facturx import get_xml_from_pdf, xml_check_xsd
from openpyxl import load_workbook

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.statements import get_statement
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.issuing import agree_plan
from govern.finance.invoices.handlers.papers import get_copy
from govern.finance.invoices.models import Invoice, InvoiceParty
from govern.finance.invoices.queries.papers import get_paper
from govern.finance.invoices.rules.einvoice import DirectDebit, Item, Party, write_xml
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.actions.register import change_member
from govern.services.documents.handlers.rendering import pdf_document
from govern.web import pdf
from tests.support import factories
from tests.support.dues import SENDER, billed, browse, pdf_text
from tests.support.edits import post_seen

pytestmark = pytest.mark.ci

EXEMPT = {"tax_category": "E", "vat_id": "PT503504564", "exemption": "Exempt under article 132 of the Directive."}


@pytest.fixture
def keys(lite_app, at_d):
    return billed(2, SENDER)


def paper(keys):
    return get_paper(db.session.get(Invoice, keys["invoice"]))


def document(keys):
    return pdf_document(get_copy(db.session.get(Invoice, keys["invoice"])))


def made(keys):
    return pdf.render(document(keys))


def test_the_pdf_says_what_is_owed_and_its_code_can_be_scanned(keys):
    page = pypdfium2.PdfDocument(made(keys))[0]
    text = page.get_textpage().get_text_range().replace("\xa0", " ")
    for said in ("Invoice 2026-0002", "1,560.00", "6 licensed rooms or chairs", "RF", "PT50 0002 0123"):
        assert said in text
    codes = zxingcpp.read_barcodes(page.render(scale=3).to_pil())
    lines = codes[0].text.splitlines()
    assert lines[:2] == ["BCD", "002"]
    assert lines[4:8] == ["CGDIPTPL", "Aurel Coast Health Cluster", "PT50000201231234567890154", "EUR1560"]
    assert paper(keys).reference in lines


@pytest.mark.slow
def test_the_same_record_gives_the_same_bytes(keys):
    first = made(keys)
    assert made(keys) == first
    assert b"/StructTreeRoot" in first or b"/ObjStm" in first
    set_billing(SYSTEM, replace(SENDER, seller="Renamed"), from_day=date(2026, 11, 20))
    agree_plan(
        SYSTEM,
        db.session.get(Invoice, keys["invoice"]),
        [(date(2027, 1, 5), 1560_00)],
        on=date(2026, 11, 20),
        document="Letter",
    )
    assert made(keys) == first, "what happens later does not change an invoice"


def test_the_pdf_is_tagged_archival_and_holds_the_e_invoice(keys):
    plain = document(keys)
    picture = (Path(__file__).parents[2] / "docs" / "pictures" / "home.png").as_uri()
    content = pdf.render(replace(plain, html=plain.html.replace("</main>", f'<img alt="x" src="{picture}"></main>')))
    reader = pypdf.PdfReader(io.BytesIO(content))
    (code,) = reader.pages[0]["/Resources"]["/XObject"].values()
    assert not code["/Interpolate"].value, "PDF/A forbids it"
    root = reader.trailer["/Root"]
    assert root["/MarkInfo"]["/Marked"]
    assert root["/Lang"] == "en"
    assert reader.metadata.title == "Invoice 2026-0002"
    metadata = root["/Metadata"].get_data().decode()
    assert 'part="3"' in metadata
    assert 'conformance="A"' in metadata
    assert "<fx:ConformanceLevel>EN 16931</fx:ConformanceLevel>" in metadata
    assert metadata.count("<rdf:RDF") == 1
    name, xml = get_xml_from_pdf(content, check_xsd=True)
    assert name == "factur-x.xml"
    assert xml == write_xml(paper(keys).e_invoice)


SCHEMATRON = Path(__file__).parents[1] / "support" / "schematron.py"


def verdict(xml, tmp_path):
    """Codes of the official rules that refuse the file; run beside this process, Saxon does not end with it."""
    file = tmp_path / "invoice.xml"
    file.write_bytes(xml)
    done = subprocess.run(
        [sys.executable, str(SCHEMATRON), str(file)], capture_output=True, text=True, timeout=300, check=True
    )
    return set(done.stdout.split())


def valid(xml):
    return xml_check_xsd(xml, flavor="factur-x", level="en16931")


@pytest.mark.parametrize(
    "how",
    [
        "transfer",
        "exempt",
        "debit",
        "instalments",
        "capped",
        "credit note",
        "taxed",
        "prepaid",
        "paid",
        "exempt member",
    ],
)
@pytest.mark.slow
def test_every_e_invoice_passes_the_official_rules(keys, how, tmp_path):
    xml = write_xml(VARIANTS[how](keys))
    assert valid(xml)
    assert verdict(xml, tmp_path) == set()


@pytest.mark.slow
def test_a_total_that_is_off_by_a_cent_is_refused(keys, tmp_path):
    xml = write_xml(paper(keys).e_invoice)
    wrong = xml.replace(b"<ram:GrandTotalAmount>1560.00", b"<ram:GrandTotalAmount>1560.01")
    assert wrong != xml
    assert "BR-CO-15" in verdict(wrong, tmp_path)


def _exempt(keys):
    set_billing(SYSTEM, replace(SENDER, **EXEMPT), from_day=date(2026, 1, 1))
    return paper(keys).e_invoice


def _taxed(keys):
    taxed = replace(SENDER, tax_category="S", tax_name="VAT", tax_rate=23_00, vat_id="PT501964843")
    set_billing(SYSTEM, taxed, from_day=date(2026, 1, 1))
    cancelled = db.session.get(Invoice, keys["invoice"])
    cancel_invoice(SYSTEM, cancelled, reason="Without tax", on=date(2026, 11, 20))
    return get_paper(correct_invoice(SYSTEM, cancelled, Basis.TARIFF, reason="Wrong", on=date(2026, 11, 20))).e_invoice


def _with_more_tax(invoice, minor):
    ((due_on, asked_minor),) = invoice.parts
    return replace(invoice, tax_minor=invoice.tax_minor + minor, parts=[(due_on, asked_minor + minor)])


def _exempt_member(keys):
    address = {"street": "Seestrasse 5", "postcode": "8002", "town": "Zürich", "country": "CH"}
    tax = {"tax_number": "CHE-123.456.788 MWST", "tax_exemption": "Supplied outside the Union"}
    change_member(SYSTEM, db.session.get(factories.Member, keys["late"]), **address, **tax)
    return _taxed(keys)


def _with(keys, **changes):
    return replace(paper(keys).e_invoice, **changes)


def _debit(keys):
    return _with(keys, debit=DirectDebit("M002-1", "DE89370400440532013000"))


def _capped(keys):
    return _with(keys, items=[Item("Fixed part", 2000_00), Item("Cap reached", -440_00)])


def _instalments(keys):
    return _with(keys, parts=[(date(2026, 3, 1), 800_00), (date(2026, 9, 1), 760_00)])


def _credit_note(keys):
    note = cancel_invoice(SYSTEM, db.session.get(Invoice, keys["invoice"]), reason="Wrong rooms", on=date(2026, 11, 20))
    return get_paper(note).e_invoice


VARIANTS = {
    # Twelve roundings can put the tax of dues by the month six cents above that of their sum.
    "taxed": lambda keys: _with_more_tax(_taxed(keys), 6),
    "exempt member": _exempt_member,
    "prepaid": lambda keys: _with(keys, prepaid_minor=560_00, parts=[(date(2026, 3, 1), 1000_00)]),
    "paid": lambda keys: _with(keys, prepaid_minor=1560_00, parts=[]),
    "transfer": lambda keys: paper(keys).e_invoice,
    "exempt": _exempt,
    "debit": _debit,
    "instalments": _instalments,
    "capped": _capped,
    "credit note": _credit_note,
}


@pytest.mark.parametrize(("written", "code"), [("Spain", "ES"), ("UK", "GB"), ("EL", "GR"), ("pt", "PT")])
def test_the_country_of_the_buyer_is_understood(keys, written, code):
    xml = write_xml(_with(keys, party=Party("M01", "Grand Hotel", "Quay 1", written))).decode()
    assert f"<ram:CountryID>{code}</ram:CountryID>" in xml[xml.index("BuyerTradeParty") :]


def test_without_a_country_there_is_no_e_invoice_and_the_member_is_named(keys, lite_app):
    party = db.session.get(InvoiceParty, keys["invoice"])
    member = db.session.get(factories.Member, keys["late"])
    party.country = member.country = "Calandria"
    with pytest.raises(RuleBrokenError, match=r"Clinic 002\. 'Calandria' is not in the list of countries"):
        write_xml(paper(keys).e_invoice)
    db.session.commit()
    client, path = browse(lite_app, keys["staff"]), f"/members/{keys['late']}/edit"
    assert '<option selected value="Calandria">Calandria</option>' in client.get(path).text
    typed = {"name": "Clinic 002", "code": "M002", "category": "CLI", "country": "ES"}
    assert post_seen(client, path, typed | {"country": "The moon"}).status_code == 422
    assert post_seen(client, path, typed).status_code == 303
    assert "<ram:CountryID>ES</ram:CountryID>" in write_xml(paper(keys).e_invoice).decode()


def test_purchase_order_and_buyer_reference_stand_on_the_invoice(keys, lite_app):
    change_member(SYSTEM, db.session.get(factories.Member, keys["late"]), buyer_reference="04011000-12345-03")
    invoice = correct_invoice(SYSTEM, _cancelled(keys), Basis.TARIFF, reason="Wrong", on=date(2026, 11, 20)).id
    db.session.commit()
    client, path = browse(lite_app, keys["staff"]), f"/dues/invoices/{invoice}"
    assert client.get(f"{path}/order").status_code == 200
    assert post_seen(client, f"{path}/order", {"purchase_order": "PO 4711"}).status_code == 303
    assert "PO 4711" in client.get(f"{path}/order").text
    printed = client.get(f"{path}/print").text
    xml = client.get(f"{path}/e-invoice").data
    assert valid(xml)
    for said, tag in (("04011000-12345-03", "BuyerReference"), ("PO 4711", "IssuerAssignedID")):
        assert said in printed
        assert f"<ram:{tag}>{said}</ram:{tag}>" in xml.decode()


def _cancelled(keys):
    invoice = db.session.get(Invoice, keys["invoice"])
    cancel_invoice(SYSTEM, invoice, reason="No reference", on=date(2026, 11, 20))
    return invoice


def test_a_name_with_control_characters_breaks_no_file(keys):
    stored = _with(keys, party=Party("M01", "Grand\x07 Promenade\x0bHotel", "Rua do Farol 12", "PT"))
    xml = write_xml(stored)
    assert valid(xml)
    assert "<ram:Name>Grand Promenade Hotel</ram:Name>" in xml.decode()


def test_a_credit_note_names_what_it_takes_back(keys):
    xml = write_xml(_credit_note(keys)).decode()
    assert "<ram:TypeCode>381</ram:TypeCode>" in xml
    assert "<ram:IssuerAssignedID>2026-0002</ram:IssuerAssignedID>" in xml
    assert "<ram:DuePayableAmount>1560.00</ram:DuePayableAmount>" in xml


def test_wrong_account_numbers_and_missing_particulars_are_named(keys):
    with pytest.raises(InputError, match="not a valid IBAN"):
        set_billing(SYSTEM, replace(SENDER, iban="PT50 0002 0123 1234 5678 9015 5"), from_day=date(2026, 1, 1))
    with pytest.raises(InputError, match="registration number"):
        set_billing(SYSTEM, replace(SENDER, registration=""), from_day=date(2026, 1, 1))


@pytest.mark.slow
def test_an_invoice_is_read_by_its_member_and_nobody_else(lite_app, keys):
    other = factories.delegate(db.session.get(factories.Member, keys["good"]), role=Role.DUES_CONTACT).id
    own = browse(lite_app, keys["contact"], f"member:{keys['late']}")
    strange = browse(lite_app, other, f"member:{keys['good']}")
    for door in ("print", "pdf", "e-invoice"):
        path = f"/dues/invoices/{keys['invoice']}/{door}"
        assert own.get(path).status_code == 200
        assert strange.get(path).status_code == 403
    xml = own.get(f"/dues/invoices/{keys['invoice']}/e-invoice")
    assert xml.headers["X-Content-Type-Options"] == "nosniff"
    assert xml.headers["Content-Disposition"].startswith("attachment")
    assert "no-store" in xml.headers["Cache-Control"]


@pytest.mark.slow
def test_a_late_document_is_given_up_and_the_next_one_is_made(monkeypatch):
    document = pdf.Document("<title>x</title>")
    monkeypatch.setattr(pdf, "LONGEST_SECONDS", 0)
    with pytest.raises(pdf.PdfFailedError, match="not ready after 0 seconds"):
        pdf.render(document)
    monkeypatch.undo()
    assert pdf.render(document) == pdf.render(document)


def test_who_waits_too_long_for_a_pdf_is_told_to_try_again(lite_app, keys, monkeypatch):
    monkeypatch.setattr(pdf, "LONGEST_SECONDS", 0)
    answer = browse(lite_app, keys["staff"]).get(f"/dues/invoices/{keys['invoice']}/pdf")
    assert (answer.status_code, answer.headers["Retry-After"]) == (503, "60")
    assert "Try again in a few minutes" in answer.text


def test_without_the_libraries_the_page_to_print_says_so(lite_app, keys, monkeypatch):
    monkeypatch.setattr(pdf.Printer, "_ask", lambda *_given: b"M")
    client = browse(lite_app, keys["staff"])
    answer = client.get(f"/dues/invoices/{keys['invoice']}/pdf")
    assert answer.status_code == 303
    page = client.get(answer.location).text
    assert "This server cannot create PDF files. Print this page instead." in page
    assert "1,560.00" in page


def test_billing_is_kept_from_a_day_on(lite_app, keys):
    client = browse(lite_app, keys["staff"])
    form = {**asdict(SENDER), "seller": "New name"}
    assert post_seen(client, "/dues/billing", {**form, "iban": "PT51"}).status_code == 422
    assert post_seen(client, "/dues/billing", form).status_code == 303
    assert 'value="New name"' in client.get("/dues/billing").text
    assert paper(keys).sender.seller == SENDER.seller


@pytest.mark.slow
def test_a_statement_adds_up_and_is_the_member_s_alone(lite_app, keys):
    note = cancel_invoice(SYSTEM, db.session.get(Invoice, keys["invoice"]), reason="Wrong", on=date(2026, 11, 20))
    found = get_statement(db.session.get(factories.Member, keys["late"]), date(2026, 2, 1), date(2026, 11, 20))
    assert (found.opening_minor, found.closing_minor) == (1560_00, 0)
    assert [(line.text, line.minor) for line, _balance in found.movements] == [(note.number, note.amount_minor)]
    paid = get_statement(db.session.get(factories.Member, keys["good"]), date(2026, 1, 1), date(2026, 11, 20))
    assert [balance for _line, balance in paid.movements] == [1560_00, 0]
    earlier = get_statement(db.session.get(factories.Member, keys["late"]), date(2026, 1, 1), date(2026, 11, 19))
    assert [item.open_minor for item in earlier.open_items] == [1560_00]
    own = browse(lite_app, keys["contact"], f"member:{keys['late']}")
    for door in ("", "/print", "/pdf"):
        assert own.get(f"/dues/statements/{keys['late']}{door}?first=2026-01-01").status_code == 200
        assert own.get(f"/dues/statements/{keys['good']}{door}").status_code == 403
    text = pdf_text(own.get(f"/dues/statements/{keys['late']}/pdf").data)
    assert "Correction 2026-0003" in text
    assert own.get("/dues/payments/1/receipt").status_code == 403


def test_a_receipt_names_the_payment(lite_app, keys):
    staff = browse(lite_app, keys["staff"])
    text = pdf_text(staff.get("/dues/payments/1/receipt").data)
    assert "EUR 1,560.00" in text
    assert "Clinic 001" in text
    assert "1,560.00" in staff.get("/dues/payments/1/receipt/print").text


def test_exports_hold_numbers_and_days_and_no_formula(lite_app, keys):
    member = db.session.get(factories.Member, keys["late"])
    member.name = "=HYPERLINK(1)"
    staff = browse(lite_app, keys["staff"])
    sheet = load_workbook(io.BytesIO(staff.get("/dues/open-items.xlsx").data)).active
    head, row = (list(cells) for cells in sheet.iter_rows(max_row=2))
    found = dict(zip([cell.value for cell in head], row, strict=True))
    assert found["name"].data_type == "s"
    assert found["name"].value == "=HYPERLINK(1)"
    assert (found["open"].value, found["due"].value.date()) == (1560, date(2026, 2, 28))
    assert "'=HYPERLINK(1)" in staff.get("/dues/open-items.csv").text
    assert load_workbook(io.BytesIO(staff.get("/dues/export.xlsx?year=2026").data)).active.max_row == 3
