"""Two hotels that are billed 1,000.00 a year, and what they read of it."""

import json
from dataclasses import dataclass, replace
from datetime import date

import pypdfium2
import zxingcpp
from flask import current_app
from sqlalchemy import inspect

from govern.extensions import db
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.invoices.actions.billing import set_billing
from govern.kernel.actor import SYSTEM, Role
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.web import pdf
from tests.support import factories
from tests.support.dues import OTHER, SENDER, STAFF

ISSUED = date(2026, 1, 10)
LINK = "https://pay.example.org/?sum={amount}&ref={reference}"
ACCOUNT = "PT50 0002 0123 1234 5678 9015 4"


@dataclass
class Payer:
    id: int
    contact_id: int
    email: str

    @property
    def member(self):
        return db.session.get(Member, self.id)

    def browser(self):
        db.session.commit()
        return current_app.test_client().as_user(self.contact_id, f"member:{self.id}")

    def pays(self, minor, reference=""):
        return record_payment(SYSTEM, self.member, received_on=today_here(), amount_minor=minor, reference=reference)

    def signs_mandate(self, signed_on=date(2025, 12, 1)):
        iban = "DE89370400440532013000"
        return add_mandate(SYSTEM, self.member, scheme=Scheme.CORE, iban=iban, holder="", signed_on=signed_on)

    def is_proposed(self, kind, until=None, **size):
        today = today_here()
        last = until or today
        return propose_relief(STAFF, self.member, kind=kind, valid_from=today, valid_to=last, reason="Flood", **size)

    def is_granted(self, kind, until=None, **size):
        return approve_relief(OTHER, self.is_proposed(kind, until, **size))


def two_hotels(**terms):
    """Aurora and Borealis, each with a dues contact. Dues are due on 28 February unless ``terms`` say otherwise."""
    factories.cluster()
    set_billing(SYSTEM, replace(SENDER, payment_link=LINK), from_day=date(2026, 1, 1))
    tariff = {"format": "govern-tariff/1", "currency": "EUR", "rules": [{"components": [1000]}], "due": "02-28"}
    category = factories.category("HOT", "Hotels", factories.college())
    payers = []
    for code, name in (("M001", "Hotel Aurora"), ("M002", "Hotel Borealis")):
        member = factories.member(category, code, name, country="PT", address="Rua do Mar 7\n8000-001 Faro")
        contact = factories.delegate(member, role=Role.DUES_CONTACT)
        payers.append(Payer(member.id, contact.id, contact.email))
    adopt_document(SYSTEM, json.dumps(tariff | terms), from_year=2026, adopted_by="2025-007")
    open_year(SYSTEM, 2026)
    return payers


def monthly_scale(**terms):
    """The terms of 480.00 a year, of which 40.00 is due on the 15th of each month."""
    parts = [{"share": "1/12", "due": f"{month:02}-15"} for month in range(1, 13)]
    return {"rules": [{"components": [480]}], "instalments": {"parts": parts}} | terms


def bill():
    """Issue 2026-0001 to Aurora and 2026-0002 to Borealis."""
    return issue_invoices(SYSTEM, 2026, issued_on=ISSUED)


def again(row):
    """The same row in the present session: a request ends the one before."""
    return db.session.get(type(row), inspect(row).identity)


def secretariat():
    person = factories.staff("Samir Haddad")
    db.session.commit()
    return current_app.test_client().as_user(person, "staff")


def without_printing(monkeypatch):
    """Enclose the HTML of a PDF in its place, for tests that send many and read none."""
    monkeypatch.setattr(pdf, "render", lambda document: document.html.encode())


def scanned(content):
    """The amount and the reference of each payment code on the first page of a PDF."""
    picture = pypdfium2.PdfDocument(content)[0].render(scale=3).to_pil()
    found = []
    for code in zxingcpp.read_barcodes(picture):
        lines = code.text.splitlines()
        found.append((lines[7], lines[9]))
    return sorted(found)
