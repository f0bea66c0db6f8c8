"""The message about a meeting that the secretariat pastes into a chat group."""

import pytest

from govern.meetings.actions.calling import call_meeting
from tests.support import meetings
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


@pytest.mark.usefixtures("at_d")
@pytest.mark.parametrize("body", ["assembly", "board"])
def test_it_has_the_address_and_only_a_title_that_everybody_may_read(lite_app, body):
    house = meetings.found()
    meeting = meetings.plan(house, getattr(house, body), title="On the merger")
    call_meeting(house["staff"], meeting)
    page = f"/meetings/{meeting.id}"
    message = text_in(lite_app.test_client().as_user(house["staff"].user_id, "staff").get(page), "chat-message")
    assert message.endswith(f"http://127.0.0.1:8000{page}")
    assert ("On the merger" in message) is (body == "assembly")
