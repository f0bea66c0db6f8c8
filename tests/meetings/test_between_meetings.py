"""The next agenda takes note of decisions that were taken online."""

from datetime import timedelta

import pytest
from lxml import html

from govern.kernel import clock
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.queries.meetings import list_items
from govern.voting.votes.actions.declaring import declare
from tests.support.meetings import START, found, hold, plan, pressed, vote_on

pytestmark = pytest.mark.ci

NOTED = ["Decision taken online: 2026-001"]


@pytest.mark.parametrize(("days", "has_item", "titles"), [(3, False, NOTED), (-3, False, NOTED), (-3, True, [])])
def test_a_closed_decision_is_proposed_once_and_by_its_number_alone(app, at_d, days, has_item, titles):
    house = found()
    key = hold(house).id
    with clock.frozen_at(START + timedelta(days=days)):
        vote = vote_on(house)
        vote.confidential = True
        if has_item:
            attach_vote(house["staff"], list_items(key)[0], vote.id)
    with clock.frozen_at(vote.closes_at):
        declare(house["staff"], vote)
    with clock.frozen_at(START + timedelta(days=5)):
        staff = app.test_client().as_user(house.people["petra"])
        form = staff.get(f"/meetings/new?after={key}").text
        assert "Admit X" not in form
        pressed(staff, form, "Plan a meeting")
        assert [item.title for item in list_items(key + 1)[1:]] == titles
        assert "2026-001" not in staff.get(f"/meetings/new?after={key + 1}").text


@pytest.mark.parametrize(("advisory", "title"), [(False, NOTED[0]), (True, "Advisory votes held online: 2026-001")])
def test_a_first_meeting_is_offered_what_its_agenda_lacks(app, at_d, advisory, title):
    house = found()
    key = plan(house).id
    vote = vote_on(house)
    with clock.frozen_at(vote.closes_at):
        declare(house["staff"], vote).advisory = advisory
    staff = app.test_client().as_user(house.people["petra"])
    [form] = html.fromstring(staff.get(f"/meetings/{key}").text).xpath("//*[@id='online-1']//form")
    staff.post(form.action, data=dict(form.form_values()))
    assert list_items(key)[-1].title == title
    assert "online-1" not in staff.get(f"/meetings/{key}").text
