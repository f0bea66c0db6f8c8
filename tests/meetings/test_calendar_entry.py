"""The calendar entry that goes with a notice. Outlook deletes the email once that is accepted."""

import pytest
from icalendar import Calendar

from govern.meetings.actions.calling import call_meeting
from tests.support import meetings
from tests.support.mailbox import Mailbox

pytestmark = pytest.mark.ci


@pytest.mark.usefixtures("lite_app", "at_d")
def test_it_says_where_to_reply():
    house = meetings.found()
    meeting = meetings.plan(house)
    call_meeting(house["staff"], meeting)
    [event] = Calendar.from_ical(Mailbox().take()[-1].files[f"meeting-{meeting.id}.ics"]).events
    assert event["description"].endswith(f"Reply here:\nhttp://127.0.0.1:8000/meetings/{meeting.id}")
