"""What a member sees of its dues: what to pay next, with its reference and code, and nothing when nothing is open."""

from datetime import date

import pytest
from flask import current_app

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.invoices.rules.references import reference_of
from govern.finance.invoices.rules.sender import Sender
from govern.kernel.texts import in_fours
from govern.people.members.models import Member
from tests.support import factories
from tests.support.dues import OTHER, STAFF
from tests.support.pages import has
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

SENDER = Sender(
    seller="Aurel Coast",
    address="Quay 1\n1000 Aurel",
    country="PT",
    registration="X-1",
    tax_category="O",
    exemption="Outside the scope of VAT",
    iban="DE89370400440532013000",
)


@pytest.mark.slow
def test_our_dues_show_the_reference_and_the_code_until_it_is_paid(at_d, cluster):
    set_billing(STAFF, SENDER, from_day=date(2026, 1, 1))
    open_year(STAFF, 2026)
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 10))
    member = cluster[0]["M02"]
    key = member.id
    number = find_live_invoice(member.id, 2026).number
    contact = current_app.test_client().as_user(factories.delegate(member), f"member:{member.id}")
    db.session.commit()
    text = contact.get("/dues/mine").text
    assert in_fours(reference_of(number)) in text
    assert 'href="/dues/restore"' in text
    assert "<figure" in text
    member = db.session.get_one(Member, key)
    record_payment(STAFF, member, received_on=date(2026, 11, 19), amount_minor=4160_00)
    db.session.commit()
    assert 'id="pay"' not in contact.get("/dues/mine").text


def ours(member):
    """What its delegate reads."""
    member = db.session.merge(member)
    contact = current_app.test_client().as_user(factories.delegate(member), f"member:{member.id}")
    db.session.commit()
    return contact.get("/dues/mine").text.replace("\u00a0", " ")


@pytest.mark.slow
def test_what_is_asked_for_next_is_one_instalment_and_not_the_whole_invoice(at_d, cluster):
    open_year(STAFF, 2027)
    member = cluster[0]["M02"]
    parts = {member.id: [(date(2027, 2, 28), 1000_00), (date(2027, 8, 31), 3160_00)]}
    issue_invoices(STAFF, 2027, issued_on=date(2026, 11, 20), instalments=parts)
    card = ours(member).partition('id="pay"')[2].partition("</section>")[0]
    assert "EUR 1,000.00" in card
    assert "EUR 4,160.00" not in card


@pytest.mark.slow
def test_a_relief_is_heeded_wherever_the_page_says_what_is_late(at_d, cluster):
    open_year(STAFF, 2026)
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 10))
    remind_debtors()
    days = {"valid_from": date(2026, 11, 1), "valid_to": date(2026, 12, 31), "reason": "Flood"}
    held, spared = cluster[0]["M02"], cluster[0]["M03"]
    approve_relief(OTHER, propose_relief(STAFF, held, kind=ReliefKind.HOLD, **days))
    approve_relief(OTHER, propose_relief(STAFF, spared, kind=ReliefKind.WAIVER, percent=100, **days))
    assert "voting rights suspended" in ours(cluster[0]["M01"])
    page = ours(held)
    assert "In good standing" in page
    assert "voting rights suspended" not in page
    assert (has(ours(cluster[0]["M01"]), "locked"), has(page, "locked")) == (True, False)
    assert 'id="pay"' not in ours(spared), "nothing is asked for while the relief lasts"
