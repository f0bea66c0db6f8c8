"""The address on a letter is aligned by its own direction."""

import pypdfium2
import pytest

from govern.extensions import db
from govern.people.members.models import Member
from tests.support import dues

pytestmark = pytest.mark.ci

MIDDLE = (22 + 85 / 2) * 72 / 25.4
"""Of the address window, in points from the left edge."""


def start_of(pdf, words):
    """Return how far from the left edge of the first page these words begin."""
    with pypdfium2.PdfDocument(pdf) as document:
        text = document[0].get_textpage()
        position, _length = text.search(words).get_next()
        return text.get_charbox(position)[0]


def test_an_arabic_address_stands_on_the_right_and_an_issued_invoice_stays_as_it_was(app, at_d):
    made = dues.billed(1)
    staff = dues.browse(app, made["staff"])
    invoice = f"/dues/invoices/{made['invoice']}/pdf"
    statement = f"/dues/statements/{made['good']}/pdf"
    issued = staff.get(invoice).data
    assert start_of(staff.get(statement).data, "Portugal") < MIDDLE

    member = db.session.get_one(Member, made["good"])
    member.name = "مستشفى النور"
    member.address = "12 شارع الملك فهد\nالرياض"  # noqa: RUF001 - Arabic
    db.session.commit()
    assert start_of(staff.get(statement).data, "Portugal") > MIDDLE
    assert staff.get(invoice).data == issued
