"""What an invoice must say, and what its payment codes and its e-invoice hold."""

from dataclasses import replace
from datetime import date
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from govern.finance.invoices.rules import claims, einvoice, payment_codes, references, sender, tax
from govern.finance.invoices.rules.claims import Line
from govern.finance.invoices.rules.einvoice import DirectDebit, EInvoice, Item, Party
from govern.finance.invoices.rules.sender import Sender
from govern.kernel.currency import Money
from govern.kernel.messages import gettext, shown
from tests.rules.finance.refusals import refusal, says

IBAN = "DE89370400440532013000"
MAY = date(2026, 5, 1)
JUNE = date(2026, 6, 1)
SENDER = Sender("Cluster", "Rua 1,\n\nLisboa", "PT", "No VAT", registration="R1", iban=IBAN, bic="COBADEFF")
TAXED = {"tax_category": "S", "vat_id": "PT1", "tax_name": "IVA", "tax_rate": 23_00, "exemption": ""}
LINK = "https://pay.example/{amount}/{cents}/{currency}/{reference}"


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"payment_link": LINK, "creditor_id": "DE98ZZZ09999999999"}, ""),
        ({"country": "Portugal"}, "two-letter code"),
        ({"vat_id": "PT1"}, "do not need a VAT number"),
        ({"registration": ""}, "registration number"),
        ({"exemption": ""}, "Enter the reason for not charging VAT"),
        ({"tax_category": "E"}, "the tax number"),
        (TAXED | {"registration": "", "tax_rate": 1}, ""),
        *[(TAXED | wrong, "its rate") for wrong in ({"tax_name": ""}, {"tax_rate": 0}, {"tax_rate": 100_00})],
        ({"payment_link": "http://pay.example"}, "must begin with https"),
        ({"payment_link": "https://pay.example/{sum}"}, "must begin with https"),
        ({"creditor_id": "DE97ZZZ09999999999"}, "DE97ZZZ09999999999 is not"),
    ],
)
def test_what_an_invoice_says_of_its_sender(changes, words):
    assert says(refusal(sender.check_sender, replace(SENDER, **changes)), words)


@pytest.mark.parametrize(
    ("check", "arguments", "words"),
    [
        (sender.check_payable, (SENDER,), ""),
        (sender.check_payable, (replace(SENDER, address=""),), "billing details"),
        (sender.check_payable, (replace(SENDER, iban=""),), "billing details"),
        (sender.check_payable, (replace(SENDER, iban="", terms="Cash"),), ""),
        (sender.check_payable, (replace(SENDER, iban="", payment_link=LINK),), ""),
        (sender.split_account, ("DE88370400440532013000",), "DE88370400440532013000 is not a valid IBAN"),
        (sender.checked_bic, ("COBA",), "COBA is not a valid BIC"),
        (claims.check_instalments, ([(MAY, 1), (MAY, 2)], 3, "EUR", MAY), ""),
        (claims.check_instalments, ([], 0, "EUR", MAY), "more than 0"),
        (claims.check_instalments, ([(MAY, 0)], 0, "EUR", MAY), "more than 0"),
        (claims.check_instalments, ([(JUNE, 1), (MAY, 2)], 3, "EUR", MAY), "starting with the earliest"),
        (claims.check_instalments, ([(MAY, 1), (JUNE, 2)], 3, "EUR", JUNE), f"agreement, {shown(JUNE)}"),
        (
            claims.check_instalments,
            ([(MAY, 1)], 3, "EUR", MAY),
            f"to {shown(Money(1, 'EUR'))}, but the invoice is for {shown(Money(3, 'EUR'))}",
        ),
    ],
)
def test_refusals(check, arguments, words):
    assert says(refusal(check, *arguments), words)


@pytest.mark.parametrize(
    ("rule", "arguments", "expected"),
    [
        (tax.tax_on, (50, 23_00), 12),
        (tax.tax_in, (50, 100, 23), 12),
        (tax.rate_text, (10_00,), "10"),
        (tax.rate_text, (7_70,), "7.7"),
        (tax.rate_text, (1_05,), "1.05"),
        (sender.split_account, ("de89 3704-0044.0532 0130 00",), (IBAN, "")),
        (sender.split_account, (" 12  345 ",), ("", "12 345")),
        (sender.checked_bic, ("coba deff",), "COBADEFF"),
        (sender.checked_bic, ("",), ""),
        (claims.name_of, ("credit_note", "7"), "Credit note 7"),
        (claims.name_of, ("debit_note", "7"), "Debit note 7"),
        (claims.name_of, ("dues", "7"), "Invoice 7"),
        (claims.parts_left, ([(MAY, 5), (JUNE, 5)], 6), [(MAY, 0), (JUNE, 4)]),
        (references.reference_of, ("2026-0001",), "RF3120260001"),
        (references.number_of, ("rf31 2026 0001",), "2026-0001"),
        (references.number_of, ("RF4920260001",), None),
        (references.number_of, ("Dues",), None),
        *[(payment_codes.may_have_qr, ("EUR", minor, IBAN), True) for minor in (1, 999_999_999_99)],
        *[(payment_codes.may_have_qr, ("EUR", minor, IBAN), False) for minor in (0, 1_000_000_000_00)],
        (payment_codes.payment_address, (replace(SENDER, payment_link="{amount}"), "RF1", 1050, "JPY"), "1050"),
        (payment_codes.may_have_qr, ("CHF", 1, IBAN), False),
        (payment_codes.may_have_qr, ("EUR", 1, IBAN[:-1]), False),
        (
            payment_codes.payment_address,
            (replace(SENDER, payment_link=LINK), "RF1", 10_50, "EUR"),
            "https://pay.example/10.50/1050/EUR/RF1",
        ),
        (
            payment_codes.transfer_text,
            (SENDER, "RF1", 10_00),
            f"BCD\n002\n1\nSCT\nCOBADEFF\nCluster\n{IBAN}\nEUR10\n\nRF1",
        ),
    ],
)
def test_rules(rule, arguments, expected):
    assert rule(*arguments) == expected


def test_lines_are_read_back_without_those_that_change_nothing():
    lines = [Line(gettext("Dues %(year)s", year=2026), 5), Line("Typed", None), Line("No rounding needed", 0)]
    found = claims.lines_of(claims.lines_text([Line("No rounding needed", None), *lines]))
    assert found == lines
    assert found[0].text.values == {"year": 2026}


PARTY = Party("M1", "Clinic", "A\nB\nC\nD", "PT")
PLAIN = EInvoice(
    number="2026-0001",
    issued_on=MAY,
    currency="EUR",
    sender=SENDER,
    party=PARTY,
    items=[Item("Beds", 100_00), Item("Cap", -1), Item("Nothing", 0)],
    notes=["Dues 2026"],
    reference="RF3120260001",
    parts=[(JUNE, 99_99)],
    period=(date(2026, 1, 1), date(2026, 12, 31)),
)
E_INVOICES = {
    "plain": PLAIN,
    "taxed debit in parts": replace(
        PLAIN,
        sender=replace(SENDER, **TAXED, creditor_id="DE98ZZZ09999999999", terms="No cash"),
        party=replace(PARTY, reference="Ward 3", order="PO-1"),
        items=[Item("Beds", 100_00)],
        parts=[(MAY, 50_00), (JUNE, 70_00)],
        early=[(MAY, 115_00)],
        debit=DirectDebit("MANDATE-1", IBAN),
        tax_minor=23_00,
        prepaid_minor=3_00,
    ),
    "credit note without IBAN": replace(
        PLAIN,
        sender=replace(SENDER, tax_category="E", vat_id="PT1", country="Portugal", iban="", bic="", account="12 345"),
        items=[Item("Beds", 100_00)],
        parts=[],
        answers=("2025-0009", date(2025, 5, 1)),
        kind="credit_note",
    ),
}


def outline(element, depth=0):
    """Return an element and all within it, one a line."""
    attributes = [f"{name}={value}" for name, value in element.attrib.items()]
    words = [element.tag.partition("}")[2], *attributes, element.text or ""]
    return " " * depth + " ".join(words).strip() + "\n" + "".join(outline(child, depth + 1) for child in element)


def outline_of_examples():
    files = {name: einvoice.write_xml(invoice) for name, invoice in E_INVOICES.items()}
    files["order named later"] = einvoice.with_order(files["taxed debit in parts"], "PO-2", ["Added later"])
    assert all(xml.startswith(b"<?xml version='1.0' encoding='UTF-8'?>\n<rsm:") for xml in files.values())
    outlines = [f"# {name}\n{outline(ET.fromstring(xml))}" for name, xml in files.items()]  # noqa: S314 - made here
    return "\n".join([*outlines, einvoice.facturx_metadata().replace("><", ">\n<")]) + "\n"


def test_e_invoices_keep_the_elements_and_the_order_that_payers_programs_read():
    assert outline_of_examples() == Path(__file__).with_name("e_invoices.txt").read_text()


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"sender": replace(SENDER, country="")}, "billing details"),
        ({"currency": "KWD"}, "KWD has more"),
        ({"party": replace(PARTY, country="")}, "for Clinic. No country is recorded"),
        ({"party": replace(PARTY, country="Atlantis")}, "'Atlantis' is not in the list of countries"),
        ({"party": replace(PARTY, country="Atlantis", country_now="PT")}, ""),
    ],
)
def test_what_an_e_invoice_needs(changes, words):
    assert says(refusal(einvoice.write_xml, replace(PLAIN, **changes)), words)
