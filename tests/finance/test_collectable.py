"""What a batch may collect: from which accounts, for which months, and on which day."""

from dataclasses import replace
from datetime import date

import pytest
from lxml import html
from sqlalchemy import update

from govern.extensions import db
from govern.finance.direct_debits.actions.batches import prepare_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.models import Mandate
from govern.finance.direct_debits.queries.batches import list_changed, list_collectable
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.queries.asking import ask_account
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.models import Instalment
from govern.finance.invoices.queries.papers import get_paper
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.register import change_member
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Cluster
from govern.services.files.queries import content_of, get_file
from tests.support.bills import JANUARY, bill_year
from tests.support.dues import SENDER, on_day
from tests.support.edits import post_seen
from tests.support.pages import refusal

GERMAN = "DE89370400440532013000"
SWISS = "CH9300762011623852957"
TURKISH = "TR330006100519786457841326"
MARCH = date(2027, 3, 28)


@pytest.fixture
def member(small_cluster):
    """A member whose monthly dues fall due on the 28th."""
    db.session.execute(update(Cluster).values(currency="EUR", extras="direct_debits"))
    bill_year(small_cluster, currency="EUR", period="month", due="01-28")
    with on_day(JANUARY):
        yield get_member(small_cluster.delegates[2].member_id)


def sign(member, **stored):
    """Record a mandate, and give it the values that an earlier version would have taken."""
    add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=GERMAN, holder="", signed_on=JANUARY)
    if stored:
        db.session.execute(update(Mandate).values(stored))
    db.session.commit()


def prepare():
    return prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=MARCH)


def give_address(member):
    change_member(SYSTEM, member, street="Seeweg 1", postcode="8001", town="Zürich", country="CH")


@pytest.mark.parametrize(
    ("iban", "bic", "reason"),
    [
        (TURKISH, "TCZBTR2A", "outside the SEPA area"),
        ("AE070331234567890123456", "", "outside the SEPA area"),
        (SWISS, "", "banks require its BIC"),
    ],
)
def test_a_mandate_that_no_bank_would_take_is_refused(small_cluster, member, iban, bic, reason):
    typed = {"member": member.code, "scheme": "CORE", "iban": iban, "bic": bic, "signed_on": "2027-01-05"}
    assert reason in refusal(small_cluster.secretary.client().post("/dues/mandates/new", data=typed))


def test_a_stored_account_outside_sepa_is_left_out_and_its_member_asked_to_transfer(small_cluster, member):
    sign(member, iban=TURKISH)
    client = small_cluster.secretary.client()
    for address in ("/dues/mandates", "/dues/debits/new"):
        assert "outside the SEPA area" in client.get(address).text
    assert ask_account(get_member(small_cluster.delegates[2].member_id).id, JANUARY).payment.debit is None
    with pytest.raises(RuleBrokenError, match="outside the SEPA area"):
        prepare()


@pytest.mark.parametrize(("iban", "is_collected"), [(GERMAN, True), (TURKISH, False)])
def test_a_new_invoice_announces_no_debit_from_an_account_outside_sepa(member, iban, is_collected):
    sign(member, iban=iban)
    invoice = charge_costs(SYSTEM, member, amount_minor=5_00, text="Postage", issued_on=JANUARY)
    assert (get_paper(invoice).debit is not None) == is_collected


def test_a_stored_mandate_gets_its_missing_bic(small_cluster, member):
    give_address(member)
    sign(member, iban=SWISS)
    with pytest.raises(RuleBrokenError, match="banks require its BIC"):
        prepare()
    db.session.rollback()
    client = small_cluster.secretary.client()
    assert 'href="/dues/mandates/1/bic"' in client.get("/dues/debits/new").text
    assert post_seen(client, "/dues/mandates/1/bic", {"bic": "pofichbexxx"}).status_code == 303
    assert b"<BICFI>POFICHBEXXX</BICFI>" in content_of(get_file(prepare().file_id))


def test_a_swiss_cluster_needs_its_bic_and_every_address(member):
    sign(member)
    set_billing(SYSTEM, replace(SENDER, iban=SWISS, bic=""), from_day=JANUARY)
    with pytest.raises(RuleBrokenError, match="banks require its BIC"):
        prepare()
    set_billing(SYSTEM, replace(SENDER, iban=SWISS, bic="POFICHBEXXX"), from_day=JANUARY)
    with pytest.raises(RuleBrokenError, match="street, town and country"):
        prepare()
    give_address(member)
    assert b"<AdrLine>Seeweg 1</AdrLine>" in content_of(get_file(prepare().file_id))


@pytest.mark.parametrize("has_periods", [True, False])
def test_nothing_is_collected_for_the_months_after_leaving(member, has_periods):
    sign(member)
    if not has_periods:
        db.session.execute(update(Instalment).values(period_start=None, period_end=None))
    move_member(SYSTEM, member, MemberStatus.RESIGNED, on=date(2027, 3, 1), reason="Letter")
    assert [item.due_on.month for item in list_collectable(Scheme.CORE, MARCH, JANUARY)] == [1, 2]


def test_leaving_outdates_a_batch_that_is_not_sent(member):
    sign(member)
    batch = prepare()
    assert list_changed(batch, JANUARY) == []
    move_member(SYSTEM, member, MemberStatus.RESIGNED, on=date(2027, 3, 1), reason="Letter")
    assert list_changed(batch, JANUARY) == [member.name]


@pytest.mark.parametrize(
    ("today", "proposed"),
    [(JANUARY, "2027-01-28"), (date(2027, 1, 15), "2027-01-30"), (date(2027, 2, 1), "2027-02-28")],
)
def test_a_new_batch_proposes_the_due_day_unless_that_is_too_near(small_cluster, member, today, proposed):
    sign(member)
    with on_day(today):
        page = html.fromstring(small_cluster.secretary.client().get("/dues/debits/new").text)
    assert page.get_element_by_id("collect_on").value == proposed
