"""A closing time is shown before it is set: what is far away, and what clocks skip or show twice."""

from datetime import UTC, date, datetime

import pytest
from lxml import html

from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.models import BankImport, BankStatement
from govern.finance.dues.actions.invoicing import charge_costs
from govern.kernel.actor import SYSTEM
from govern.voting.votes.queries.votes import get_vote
from tests.support import factories
from tests.support import votes as story
from tests.support.pages import notices
from tests.support.reminders import remind_debtors

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
FAR = "The vote would stay open for "


@pytest.fixture
def office(lite_app, at_d):
    """The secretariat at its browser, a prepared and an open vote; the rule's usual time is 14 days."""
    house = story.found(members=["M01", "M02"], weights=False)
    profile = story.adopt(house, story.simple())
    prepared, running = story.prepare(house, profile), story.open_now(house, story.prepare(house, profile))
    found = prepared.id, running.id
    return lite_app.test_client().as_user(house.staff_user.id, "staff"), *found


def test_an_extension_is_looked_at_before_anybody_is_told(office):
    staff, _prepared, vote_id = office
    address, before = f"/votes/{vote_id}/extension", get_vote(vote_id).closes_at
    slip = {"closes_on": "2027-03-15", "closes_at": "16:00", "reason": "The network was down."}
    shown = staff.post(f"{address}/check", data=slip)
    assert (shown.status_code, f"{FAR}another 115 days" in shown.text) == (200, True)
    assert get_vote(vote_id).closes_at == before
    again = staff.post(f"{address}/check", data=slip | {"again": "1"}).text
    assert ('value="2027-03-15"' in again, 'value="16:00"' in again, "The network was down.<" in again) == (True,) * 3
    near = slip | {"closes_on": "2026-12-04", "closes_at": "23:00"}
    assert FAR not in staff.post(f"{address}/check", data=near).text
    assert staff.post(f"{address}/check", data=near | {"reason": ""}).status_code == 422
    assert staff.post(f"{address}/check", data=near | {"closes_on": "2026-11-21"}).status_code == 422
    assert staff.post(address, data=near).status_code == 303
    assert get_vote(vote_id).closes_at == datetime(2026, 12, 5, 5, tzinfo=UTC)  # 23:00 in Chicago


@pytest.mark.parametrize(("day", "warned"), [("2026-12-04", False), ("2026-12-05", True), ("2062-12-04", True)])
def test_an_opening_warns_beyond_the_usual_days_of_the_rule(office, day, warned):
    staff, vote_id, _running = office
    assert (FAR in staff.post(f"/votes/{vote_id}/check", data={"closes_on": day}).text) == warned


@pytest.mark.parametrize(("needs_mandate", "proposed"), [(False, "2026-12-04"), (True, "2026-12-20")])
def test_a_member_that_must_ask_its_own_organ_first_gets_the_days_for_it(lite_app, at_d, needs_mandate, proposed):
    house = story.found(members=["M20"], weights=False)
    house.members["M20"].needs_mandate = needs_mandate
    vote = story.prepare(house, story.adopt(house, story.simple(), mandate_days=30))
    page = lite_app.test_client().as_user(house.staff_user.id, "staff").get(f"/votes/{vote.id}/opening").text
    assert f'value="{proposed}"' in page


def test_a_time_that_clocks_skip_is_refused_and_one_they_show_twice_is_told(office):
    """In Chicago the clocks go from 02:00 to 03:00 on 14 March 2027, and from 02:00 back to 01:00 on 7 November."""
    staff, prepared, running = office
    spring = {"closes_on": "2027-03-14", "closes_at": "02:30", "reason": "x"}
    autumn = {"closes_on": "2027-11-07", "closes_at": "01:30", "reason": "x"}
    for address in (f"/votes/{prepared}/check", f"/votes/{running}/extension/check"):
        refused = staff.post(address, data=spring)
        assert (refused.status_code, "02:30 does not exist" in refused.text) == (422, True)
        assert "This time occurs twice" in staff.post(address, data=autumn).text
        assert "occurs twice" not in staff.post(address, data=autumn | {"closes_at": "02:00"}).text
    assert staff.post(f"/votes/{running}/extension", data=autumn).status_code == 303
    assert get_vote(running).closes_at == datetime(2027, 11, 7, 6, 30, tzinfo=UTC)


def test_the_check_says_who_has_no_vote_for_arrears_and_how_far_the_bank_is_read(lite_app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    charge_costs(house.staff, house.members["M02"], amount_minor=225_00, text="Costs", issued_on=date(2026, 1, 10))
    remind_debtors()
    vote = story.prepare(house, story.adopt(house, story.simple())).id
    staff = lite_app.test_client().as_user(house.staff_user.id, "staff")
    shown = [staff.post(f"/votes/{vote}/check", data={"closes_on": "2026-12-04"}).text]
    account = add_account(SYSTEM, name="Main", number="PT50000201231234567890154", currency="EUR")
    file = factories.add(BankImport(file_name="a.sta", file_hash="0", at=at_d, user_id=1, imported_at=at_d))
    factories.add(BankStatement(import_id=file.id, account_id=account.id, last_day=date(2026, 3, 3)))
    shown.append(staff.post(f"/votes/{vote}/check", data={"closes_on": "2026-12-04"}).text)
    assert all("1 member cannot vote: dues are overdue" in text for text in shown)
    assert "The member can take part only if its payment is recorded" in shown[0]
    assert "No bank statement has been imported" in shown[0]
    assert "Tue 3 Mar 2026" in notices(shown[1], "warn")


def test_the_way_back_from_the_check_keeps_what_was_typed(office):
    staff, vote_id, _running = office
    typed = {"closes_on": "2026-12-20", "closes_at": "16:00", "recusals": "M01: supplier"}
    check = html.fromstring(staff.post(f"/votes/{vote_id}/check", data=typed).text)
    [back] = check.xpath("//form[@id=//button/@form]")
    page = html.fromstring(staff.post(back.action, data=dict(back.form_values())).text)
    [form] = page.xpath("//form[.//textarea]")
    assert {name: form.fields[name].strip() for name in typed} == typed
