"""A vote that was withdrawn or annulled is held again, corrected, without typing it again."""

import re

import pytest

from govern.kernel import clock
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import contests, factories
from tests.support import votes as story

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]


@pytest.fixture
def house(lite_app, at_d):
    return story.found(members=["M13", "M16", "M17"], weights=False, board=True)


def browser(app, person, capacity):
    return app.test_client().as_user(person.id, capacity)


def way_back(page):
    """Where "Copy as a new vote" leads, or None where it is not offered."""
    if "Copy as a new vote" not in page:
        return None
    return re.search(r'<a [^>]*href="(/votes/[^"]+follows=\d+)"', page)[1]


def test_a_withdrawn_motion_says_why_and_fills_in_the_form(lite_app, house):
    line = SubjectDraft("budget_line", "L3", "Fairs", 12_345_00, {factories.department().id: 54_321_00})
    motion = story.prepare(house, story.adopt(house, story.simple()), text="The second hall.", subjects=[line])
    staff = browser(lite_app, house.staff_user, "staff")
    member = browser(lite_app, house.delegates["M13"], f"member:{house.members['M13'].id}")
    address = f"/votes/{story.open_now(house, motion).id}"
    assert way_back(staff.get(address).text) is None
    assert staff.post(f"{address}/withdraw", data={"reason": "A figure is wrong."}).status_code == 303
    page = member.get(address).text
    assert "A figure is wrong." in page
    assert "Withdrawn <b><time" in page
    assert "Closed <b>" not in page
    assert way_back(page) is None
    form = staff.get(way_back(staff.get(address).text)).text
    for kept in ("A motion", "The second hall.", "L3", "Fairs", "12,345.00", "54,321.00"):
        assert kept in form


@pytest.mark.parametrize("ending", ["withdrawn", "annulled"])
def test_an_election_comes_back_with_its_options_method_and_seats(lite_app, house, ending):
    vote = contests.opened(house, contests.board_election(house), terms=Terms(annulling="chair"))
    address, staff = f"/votes/{vote.id}", browser(lite_app, house.staff_user, "staff")
    chair = browser(lite_app, house.holders["chair"], f"seat:{house.seats['chair'].id}")
    contests.mark(house, vote, "M13", "Elena Marsh", "Ruta Vale")
    if ending == "withdrawn":
        assert staff.post(f"{address}/withdraw", data={"reason": "A name is wrong."}).status_code == 303
        form = staff.get(way_back(staff.get(address).text)).text
    else:
        with clock.frozen_at(vote.closes_at):
            declare(house.staff, vote)
            assert way_back(staff.get(address).text) is None
            assert chair.post(f"{address}/annulment", data={"reason": "A name is wrong."}).status_code == 303
            form = staff.get(way_back(staff.get(address).text)).text
    for kept in (*contests.CANDIDATES, "Two board seats", "The college elects."):
        assert kept in form
    assert re.search(r'<option selected value="approval">', form)
    assert re.search(r'name="seats"[^>]*value="2"', form)
