"""The year's page issues a new member's first bills; Home lists any bill that was not sent."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.differences import list_differences
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.bills import APRIL, MAY, bill_year, fill, open_parts, send_bills, submit
from tests.support.dues import bill_joiner, on_day, record_figure
from tests.support.mailbox import Mailbox
from tests.support.online import work
from tests.support.pages import figures_in, has, leads_to, refusal, to_do
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

YEAR = "/dues/years/2027"
FIRST_BILLS = [("dues", 3375_00), ("joining", 500_00)]


@pytest.fixture
def clerk(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    bill_year(small_cluster, proration="months", joining_fee={"amount": 500})
    with on_day(APRIL):
        yield small_cluster.secretary.client()


def declare(member_id):
    record_figure(
        SYSTEM, get_member(member_id), year=2027, unit="turnover", value="9000000", evidence="Books", on=APRIL
    )
    db.session.commit()


def add(code="M13", **given):
    member = factories.member(
        get_member(1).category, code, **{"joined_on": APRIL, "email": "pagos@example.org"} | given
    )
    declare(member.id)
    return member


def admit(**given):
    return add(status=MemberStatus.ADMITTED, joined_on=None, **given)


def billed(member_id=13):
    db.session.rollback()
    invoices = db.session.scalars(select(Invoice).filter_by(member_id=member_id).order_by(Invoice.id))
    return [(invoice.kind, invoice.amount_minor) for invoice in invoices]


def ticked(clerk):
    return fill(clerk.get(YEAR), "bill")[1].getlist("joining")


@pytest.mark.parametrize("join", [add, admit])
def test_following_home_issues_the_dues_and_the_joining_fee(clerk, join):
    join()
    assert YEAR in to_do(clerk.get("/"))
    assert "500.00" in figures_in(clerk.get(YEAR), "joining-fees")
    send_bills(clerk)
    assert billed() == FIRST_BILLS
    assert len([mail for mail in Mailbox().take("invoice-sending") if mail.to == "pagos@example.org"]) == 2
    assert YEAR not in to_do(clerk.get("/"))
    assert not has(clerk.get(YEAR), "joining-fees")
    assert "Charge first dues" not in clerk.get("/members/13").text


def test_a_post_that_was_offered_no_joining_fee_is_refused(clerk):
    admit()
    assert refusal(clerk.post(f"{YEAR}/bill", data={"issued_on": APRIL.isoformat()}))
    work()
    assert billed() == []


def test_an_admitted_member_gives_its_figure_there_and_paying_late_does_not_lower_its_bill(clerk):
    factories.member(get_member(1).category, "M13", status=MemberStatus.ADMITTED, joined_on=None)
    db.session.commit()
    assert leads_to(clerk.get("/members/13"), YEAR)
    submit(clerk, YEAR, "figures", **{"figure-13-turnover": "9000000"})
    send_bills(clerk)
    assert open_parts(13) == [(MAY, 3375_00), (MAY, 500_00)]
    with on_day(date(2027, 7, 9)):
        record_payment(SYSTEM, get_member(13), received_on=date(2027, 7, 9), amount_minor=3875_00)
        assert get_member(13).status is MemberStatus.ACTIVE
        assert list_differences(2027) == []


def test_a_fee_that_was_not_ticked_is_not_charged_and_can_be_later(clerk):
    add()
    send_bills(clerk, joining="")
    assert billed() == FIRST_BILLS[:1]
    assert ticked(clerk) == []
    send_bills(clerk, joining="13")
    assert billed() == FIRST_BILLS


def test_a_member_from_a_list_is_charged_no_fee_unasked(clerk):
    listed = b"code,name,category,joined\nM13,Mudada,Socios,2027-04-01\n"
    apply_import(
        SYSTEM, upload_import(SYSTEM, file_name="socios.csv", content=listed, given={}, today=APRIL), today=APRIL
    )
    declare(13)
    assert has(clerk.get(YEAR), "joining-fees")
    send_bills(clerk)
    assert billed() == FIRST_BILLS[:1]


@pytest.mark.parametrize(("set_up_on", "expected"), [(APRIL, ["13"]), (date(2027, 4, 2), [])])
def test_nor_is_one_that_joined_before_govern_was_set_up(clerk, monkeypatch, set_up_on, expected):
    monkeypatch.setattr("govern.finance.dues.queries.joiners.day_here", lambda _moment: set_up_on)
    add()
    assert ticked(clerk) == expected


def test_who_joined_in_december_and_was_never_billed_pays_its_fee_with_the_next_year(clerk):
    add(joined_on=date(2026, 12, 20))
    send_bills(clerk)
    assert billed() == [("dues", 4500_00), ("joining", 500_00)]


def test_a_page_that_is_older_than_a_new_member_is_refused(clerk):
    add()
    action, data = fill(clerk.get(YEAR), "bill")
    add("M14")
    assert clerk.post(action, data=data).status_code == 422
    work()
    assert billed(13) == billed(14) == []


def test_an_admitted_member_with_nothing_to_pay_becomes_active(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    bill_year(small_cluster, high=0)
    with on_day(APRIL):
        admit()
        clerk = small_cluster.secretary.client()
        assert has(clerk.get(YEAR), "free-13")
        send_bills(clerk)
        assert (billed(), get_member(13).status) == ([], MemberStatus.ACTIVE)


def test_home_lists_a_bill_until_it_has_gone_by_email_or_by_post(clerk):
    admit(email="")
    bill_joiner(get_member(13), APRIL)
    db.session.commit()
    assert to_do(clerk.get("/"))["/dues/unsent"] == "14 invoices have not been sent"
    submit(clerk, "/dues/unsent", "unsent")
    assert len(Mailbox().take("invoice-sending")) == 12
    assert to_do(clerk.get("/"))["/dues/unsent"].startswith("2 ")
    submit(clerk, "/dues/unsent", "unsent", do="posted")
    assert "/dues/unsent" not in to_do(clerk.get("/"))


def test_the_year_lists_both_bills_of_a_new_member_without_an_address(clerk):
    admit(email="")
    send_bills(clerk)
    assert figures_in(clerk.get(YEAR), "post") == ["2027-0013", "2027-0014"]


def test_the_year_asks_for_the_date_of_a_latecomer_before_it_bills_it_in_full(clerk):
    add(joined_on=None)
    assert leads_to(clerk.get(YEAR), "/members/13/edit", within="newcomers")
