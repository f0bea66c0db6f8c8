"""A new member's first bill is shown, then issued and sent; Home lists any bill that was not."""

from datetime import date

import pytest

from govern.extensions import db
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.differences import list_differences
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.bills import APRIL, MAY, bill_year, open_parts, submit
from tests.support.dues import on_day
from tests.support.mailbox import Mailbox
from tests.support.pages import leads_to, text_in, to_do
from tests.support.payers import without_printing


@pytest.fixture
def clerk(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    bill_year(small_cluster, proration="months")
    with on_day(APRIL):
        yield small_cluster.secretary.client()


def admit(clerk, email):
    member = factories.member(get_member(1).category, "M13", status=MemberStatus.ADMITTED, joined_on=None, email=email)
    assert member.id == 13
    db.session.commit()
    submit(clerk, "/dues/joiners/13", **{"figure-13-turnover": "9000000"})


def test_the_first_bill_is_shown_and_sent_and_paying_late_does_not_lower_it(clerk):
    admit(clerk, "pagos@example.org")
    preview = text_in(clerk.get("/dues/joiners/13"), "confirm")
    assert "3,375.00" in preview
    assert "joining fee" not in preview.lower()
    submit(clerk, "/dues/joiners/13")
    assert open_parts(13) == [(MAY, 3375_00)]
    assert "375" in Mailbox().one("invoice-sending", to="pagos@example.org").subject
    with on_day(date(2027, 7, 9)):
        record_payment(SYSTEM, get_member(13), received_on=date(2027, 7, 9), amount_minor=3375_00)
        assert list_differences(2027) == []


def test_home_lists_a_bill_until_it_has_gone_by_email_or_by_post(clerk):
    admit(clerk, "")
    submit(clerk, "/dues/joiners/13")
    assert to_do(clerk.get("/"))["/dues/unsent"] == "13 bills have not been sent"
    submit(clerk, "/dues/unsent", "unsent")
    assert len(Mailbox().take("invoice-sending")) == 12
    assert to_do(clerk.get("/"))["/dues/unsent"].startswith("1 ")
    submit(clerk, "/dues/unsent", "unsent", do="posted")
    assert "/dues/unsent" not in to_do(clerk.get("/"))


def test_the_year_does_not_bill_a_latecomer_without_a_date_in_full_unasked(clerk):
    factories.member(get_member(1).category, "M13", joined_on=None)
    db.session.commit()
    assert leads_to(clerk.get("/dues/years/2027"), "/dues/joiners/13", within="newcomers")
