"""A member has one joining day, and its leaving day can be corrected in both directions."""

from datetime import date

import pytest

from govern.extensions import db
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.differences import list_differences
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.membership import list_statuses
from govern.people.members.queries.register import get_member, list_roll
from govern.people.members.rules.status import MemberStatus
from tests.support import by_the_month as dues
from tests.support import factories
from tests.support.bills import send_bills
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check
from tests.support.pages import leads_to, refusal, text_in, to_do
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

TODAY = date(2027, 6, 10)
JULY = date(2027, 7, 1)
OCTOBER = date(2027, 10, 1)


@pytest.fixture
def categories(app, go_to, monkeypatch):
    """Aurora pays 200 a month, and Borealis 80. Nothing is billed yet."""
    without_printing(monkeypatch)
    go_to(date(2026, 12, 15))
    found = dues.found(joining_fee={"amount": 500})
    dues.add_member(found["HOS"], "Aurora", 140)
    dues.add_member(found["CLI"], "Borealis")
    return found


def leave(on, **fields):
    answer = dues.post_form("/members/1/leaving", on=on, reason="Letter", document="L-1", **fields)
    assert answer.status_code == 303, answer.text


def is_on_roll(day):
    return 1 in [member.id for member in list_roll(day)]


@pytest.mark.parametrize(
    ("wrong", "right"),
    [(date(2027, 12, 31), JULY), (JULY, OCTOBER), (date(2027, 3, 1), OCTOBER), (OCTOBER, date(2027, 3, 1))],
)
@pytest.mark.parametrize("way", [{}, {"how": "merged", "into": 2}], ids=["resigned", "merged"])
def test_the_leaving_day_is_corrected_on_the_page_that_recorded_it(categories, go_to, wrong, right, way):
    dues.bill()
    go_to(TODAY)
    leave(wrong, **way)
    assert leads_to(dues.secretary().get("/members/1/history"), "/members/1/leaving")
    mailbox = Mailbox()
    mailbox.take()
    # The form comes back as it was saved, so only the day is typed.
    assert dues.post_form("/members/1/leaving", on=right).status_code == 303
    assert get_member(1).left_on == right
    assert [is_on_roll(day) for day in (TODAY, date(2028, 6, 1))] == [right > TODAY, False]
    assert get_member(1).status is (MemberStatus.ACTIVE if right > TODAY else MemberStatus.RESIGNED)
    assert dues.post_form("/members/1/leaving").status_code == 422
    assert len(mailbox.take("leaving")) == 1
    dues.correct_invoices()
    assert dues.prices(1) == [200] * (right.month - 1)
    taken_over = 200_00 * (right.month - 1) if way and right < TODAY else 0
    assert standing_of(2, TODAY).owed_minor == 960_00 + taken_over
    assert faults_of_check() == []


def test_the_leaving_day_of_a_member_that_was_imported_as_a_former_one_can_be_corrected(categories):
    member = get_member(1)
    member.status, member.left_on = MemberStatus.RESIGNED, date(2025, 1, 1)
    leave(date(2026, 7, 1))
    assert [is_on_roll(date(2026, month, 1)) for month in (6, 7)] == [True, False]


@pytest.mark.parametrize("status", [MemberStatus.RESIGNED, MemberStatus.SUSPENDED])
def test_a_resignation_that_was_undone_is_in_the_way_of_nothing(categories, go_to, status):
    go_to(TODAY)
    next_year = date(2028, 5, 1)
    leave(next_year)
    dues.post_form("/members/1/status", status="active", reason="Wrong year")
    assert dues.post_form("/members/1/status", status=status.value, on=JULY, reason="Letter").status_code == 303
    assert [list_statuses([1], day)[1] for day in (JULY, next_year)] == [status, status]


def test_the_successor_is_not_asked_for_the_months_after_a_merger(categories, go_to):
    dues.bill()
    go_to(TODAY)
    record_payment(SYSTEM, get_member(1), received_on=TODAY, amount_minor=1200_00)
    mailbox = Mailbox()
    mailbox.take()
    leave(JULY, how="merged", into=2)
    mail = mailbox.one("account-notice")
    mail.says("Aurora merges into your organisation")
    mail.never_says("EUR")


def test_a_resignation_cannot_take_effect_before_its_notice(categories, go_to):
    go_to(TODAY)
    answer = dues.post_form("/members/1/leaving", on=date(2027, 1, 1), notice_on=TODAY, reason="Letter")
    assert "cannot take effect before Thu 10 Jun 2027" in refusal(answer)


def test_the_successor_owes_the_months_of_a_member_that_merged_before_the_year_was_billed(categories, go_to):
    go_to(date(2027, 10, 5))
    leave(OCTOBER, how="merged", into=2)
    mailbox = Mailbox()
    mailbox.take()
    assert "Borealis" in text_in(dues.secretary().get("/dues/years/2027"), "not-billed")
    send_bills(dues.secretary())
    assert standing_of(2, date(2027, 10, 5)).owed_minor == 1800_00 + 960_00
    assert len({mail.to for mail in mailbox.take()}) == 1
    assert faults_of_check() == []


def test_a_new_member_joins_on_the_day_it_is_charged_from_and_everybody_hears_when_it_has_paid(categories, go_to):
    member = factories.member(categories["CLI"], name="Cascadia", status=MemberStatus.APPLICANT, joined_on=None)
    member.email = "office@cascadia.example.org"
    send_bills(dues.secretary())
    go_to(date(2027, 3, 26))
    dues.post_form("/members/3/status", status="admitted", reason="Board")
    assert "2 invoices, EUR 1,300.00" in text_in(dues.secretary().get("/dues/years/2027"), "send")
    send_bills(dues.secretary())
    go_to(date(2027, 4, 6))
    mailbox = Mailbox()
    mailbox.take()
    record_payment(SYSTEM, get_member(3), received_on=date(2027, 4, 6), amount_minor=580_00)
    db.session.commit()
    assert (get_member(3).status, get_member(3).joined_on) == (MemberStatus.ACTIVE, date(2027, 3, 26))
    assert [len(list_roll(date(2027, 4, day))) for day in (5, 6)] == [2, 3]
    assert list_differences(2027) == []
    mailbox.one("account-notice", to="office@cascadia.example.org").says("now active", "who will represent you")
    assert "/members/3" in to_do(dues.secretary().get("/"))
    factories.delegate(get_member(3))
    assert "/members/3" not in to_do(dues.secretary().get("/"))
