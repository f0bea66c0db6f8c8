"""The page that refuses to delete a meeting."""

import pytest

from govern.kernel import clock
from tests.support import meetings
from tests.support.pages import leads_to, text_in

pytestmark = pytest.mark.ci


def test_the_way_to_the_minutes_does_not_read_like_a_second_obstacle(app, at_d):
    house = meetings.found()
    meeting = meetings.plan(house)
    meeting.recorded = True
    meeting.circulated_at = clock.now()
    address = f"/meetings/{meeting.id}"
    refused = app.test_client().as_user(house.people["petra"]).get(f"{address}/delete")
    assert text_in(refused, "in-use").count("Minutes") == 1
    assert leads_to(refused, f"{address}/minutes", "ways-on")
