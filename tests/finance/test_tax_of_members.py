"""A member's address, tax number and exemption on its invoices, and in the tables for the accountant."""

import csv
import io
from dataclasses import replace
from xml.etree import ElementTree as ET

import pytest
from facturx import xml_check_xsd

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import cancel_invoice, issue_invoices
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers.papers import e_invoice_file, get_copy
from govern.finance.invoices.queries.papers import get_paper
from govern.finance.invoices.rules.einvoice import write_xml
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import TAX_ON_DUES
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import change_member
from govern.people.members.models import Member
from govern.services.documents.handlers.rendering import pdf_document
from tests.support.dues import SENDER, TODAY, billed, browse
from tests.support.pages import text_in

pytestmark = pytest.mark.ci

TAXED = replace(SENDER, tax_category="S", tax_name="VAT", tax_rate=23_00, vat_id="PT501964843")
REASON = "Supplied outside the Union, article 6 CIVA"
SWISS = {"street": "Seestrasse 5", "postcode": "8002", "town": "Zürich", "country": "CH"}


@pytest.fixture
def keys(app, at_d):
    """Two members that were billed without tax. From today dues bear it, but not those of the second member."""
    found = billed(2, SENDER)
    set_billing(SYSTEM, TAXED, from_day=TODAY)
    change_member(SYSTEM, swiss(found), **SWISS, tax_number="CHE-123.456.788", tax_exemption=REASON)
    return found


def swiss(keys):
    return db.session.get(Member, keys["late"])


def bill_next_year():
    open_year(SYSTEM, 2027)
    return issue_invoices(SYSTEM, 2027, issued_on=TODAY)


def printed(invoice):
    return pdf_document(get_copy(invoice)).html


def texts(xml, path):
    root = ET.fromstring(xml)  # noqa: S314 - written by the test
    return [found.text for found in root.findall(".//" + "/".join("{*}" + tag for tag in path.split("/")))]


def test_an_exempt_member_is_billed_without_tax_as_the_page_foretold(app, keys):
    db.session.commit()
    foretold = text_in(browse(app, keys["staff"]).get("/dues/years/2027"), "exempt")
    assert ["Clinic 001" in foretold, "Clinic 002" in foretold] == [False, True]

    taxed, exempt = bill_next_year()
    assert (taxed.amount_minor, taxed.tax_minor) == (1918_80, 358_80)
    assert (exempt.amount_minor, exempt.tax_minor, exempt.tax_rate) == (1560_00, 0, 0)
    assert balance_of(TAX_ON_DUES) == -358_80
    for said in (REASON, "CHE-123.456.788", "Seestrasse 5", "8002 Zürich"):
        assert said in printed(exempt)
    _name, xml = e_invoice_file(exempt)
    expected = {
        "CategoryCode": ["E", "E", "E"],
        "ExemptionReason": [REASON],
        "BuyerTradeParty/PostalTradeAddress/*": ["8002", "Seestrasse 5", "Zürich", "CH"],
        "BuyerTradeParty/SpecifiedTaxRegistration/ID": ["CHE123456788"],
    }
    assert {path: texts(xml, path) for path in expected} == expected


def test_issued_invoices_and_their_notes_keep_the_tax_of_their_day(keys):
    taxed, exempt = bill_next_year()
    issued = [(printed(invoice), e_invoice_file(invoice)) for invoice in (taxed, exempt)]
    change_member(SYSTEM, swiss(keys), town="Basel", tax_number="CHE-9", tax_exemption="")
    change_member(SYSTEM, db.session.get(Member, keys["good"]), tax_exemption="A public body")
    assert [(printed(invoice), e_invoice_file(invoice)) for invoice in (taxed, exempt)] == issued

    _name, of_exempt = e_invoice_file(cancel_invoice(SYSTEM, exempt, reason="Left", on=TODAY))
    assert texts(of_exempt, "ExemptionReason") == [REASON]
    _name, of_taxed = e_invoice_file(cancel_invoice(SYSTEM, taxed, reason="Left", on=TODAY))
    assert (texts(of_taxed, "ExemptionReason"), texts(of_taxed, "TaxTotalAmount")) == ([], ["358.80"])


def test_where_nobody_pays_tax_the_clusters_reason_stands_and_no_vat_number(keys):
    set_billing(SYSTEM, SENDER, from_day=TODAY)
    _name, xml = e_invoice_file(bill_next_year()[1])
    assert xml_check_xsd(xml, flavor="factur-x", level="en16931")
    assert texts(xml, "ExemptionReason") == [SENDER.exemption]
    assert texts(xml, "SpecifiedTaxRegistration") == []
    assert texts(xml, "BuyerTradeParty/SpecifiedLegalOrganization/ID") == ["CHE-123.456.788"]


def test_only_a_number_with_the_code_of_its_country_is_a_vat_number(keys):
    e_invoice = get_paper(bill_next_year()[0]).e_invoice
    numbers = {("PT", "PT 501 964 843"): 1, ("GR", "EL094259216"): 1, ("PT", "501964843"): 0, ("MX", "DEM010101AAA"): 0}
    for (country, number), count in numbers.items():
        xml = write_xml(replace(e_invoice, party=replace(e_invoice.party, country=country, tax_number=number)))
        assert len(texts(xml, "BuyerTradeParty/SpecifiedTaxRegistration")) == count, number
        assert len(texts(xml, "BuyerTradeParty/SpecifiedLegalOrganization")) == 1 - count, number


def test_the_accountant_gets_net_tax_and_rate_and_the_codes_of_members(app, keys):
    taxed, _exempt = bill_next_year()
    cancel_invoice(SYSTEM, taxed, reason="Fewer rooms", on=TODAY, amount_minor=123_00)
    db.session.commit()
    client = browse(app, keys["staff"])

    def table(path, *names):
        rows = csv.DictReader(io.StringIO(client.get(path).data.decode("utf-8-sig")))
        return sorted({tuple(row[name] for name in names) for row in rows})

    assert table("/dues/export.csv?year=2027", "member", "amount", "net", "tax", "tax rate") == [
        ("M001", "-123.00", "-100.00", "-23.00", "23"),
        ("M001", "1918.80", "1560.00", "358.80", "23"),
        ("M002", "1560.00", "1560.00", "0.00", "0"),
    ]
    members = table("/ledger/exports/journal", "member", "member code")
    assert members == [("", ""), ("Clinic 001", "M001"), ("Clinic 002", "M002")]
