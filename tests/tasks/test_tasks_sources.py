"""Tasks tell no more than the meetings they came from, on every page that lists them."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.queries.meetings import list_items
from govern.tasks.actions.tasks import assign_task, decline_task
from tests.support import meetings as story
from tests.support.meetings import vote_on

pytestmark = pytest.mark.ci

WHY = "We have no guests after surgery this season"
READERS = {
    # A delegate may not open the board's meetings; its own tasks it reads; a recusal hides the item in every capacity.
    "grace": set(),
    "hana": set(),
    "hana_seat": {"Print the calendar"},
    "owen": {"Compare the offers", "Print the calendar"},
    "owen_seat": {"Compare the offers", "Print the calendar"},
    "chair": {"Compare the offers", "Print the calendar"},
    "staff": {"Compare the offers", "Print the calendar"},
}


@pytest.fixture
def house(app, at_d):
    """A board meeting with a task from each of its items, both of Owen's clinic, which declined them."""
    house = story.found()
    with clock.frozen_at(story.START + timedelta(minutes=5)):
        meeting = story.hold(house)
        vote = vote_on(house, recusals={f"S{house.seats['hana_seat']}": "competitor"})
        offers, calendar = list_items(meeting.id)
        attach_vote(house["staff"], offers, vote.id)
        house.tasks = {}
        for item, title in ((offers, "Compare the offers"), (calendar, "Print the calendar")):
            came = {"source_kind": SOURCE, "source_id": item.id, "source_label": f"Board meeting: {item.title}"}
            task = assign_task(
                house["staff"], title=title, due_on=clock.now().date(), member_id=house.members["M02"], **came
            )
            decline_task(house["owen"], task, reason=WHY)
            house.tasks[title] = task.id
        db.session.commit()
        yield house


@pytest.mark.parametrize("name", READERS)
def test_lists_search_counts_and_log_hide_what_the_meeting_hides(app, house, name):
    capacity = house[name]
    key = {"seat": f"seat:{capacity.seat_id}", "member": f"member:{capacity.member_id}"}.get(capacity.capacity, "staff")
    client, open_to = app.test_client().as_user(capacity.user_id, key).in_one_role(), READERS[name]
    pages = {"list": "/tasks/?owner=all&show=all", "search": "/search?q=the"}
    for where, address in pages.items():
        text = client.get(address).text
        assert {title for title in house.tasks if title in text} == open_to, where
    for title, task in house.tasks.items():
        shown = client.get(f"/tasks/{task}")
        assert shown.status_code == (200 if title in open_to else 403)
        assert (WHY in shown.text) is (name in {"owen", "owen_seat", "staff"}), (
            "the reason is its writer's and the secretariat's"
        )
        if capacity.capacity == "seat":
            assert (f'href="/tasks/{task}"' in client.get("/audit/?action=task").text) is (title in open_to)
