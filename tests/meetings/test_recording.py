"""A meeting that was scheduled in Govern, called in some other way, and held."""

from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import list_items
from tests.support.facts_page import written_up
from tests.support.meetings import AGENDA, START, found, mails, plan
from tests.support.moving_in import stored
from tests.support.pages import leads_to

pytestmark = pytest.mark.ci


def test_once_it_is_over_one_press_opens_the_way_to_its_minutes(app, at_d):
    house = found()
    plan(house)
    app.test_client().as_user(house.people["petra"]).post("/meetings/1/held")
    assert stored(Meeting)[0].state == "prepared"
    with clock.frozen_at(START + timedelta(days=3)):
        petra = app.test_client().as_user(house.people["petra"])
        assert leads_to(petra.get("/meetings/1"), "/meetings/1/held")
        petra.post("/meetings/1/held")
        assert mails("meeting") == []
        assert petra.get("/meetings/1/minutes/edit").status_code == 200
        written_up(petra, 1, "We met.").send()
    [meeting] = stored(Meeting)
    assert (meeting.recorded, meeting.minutes_state, len(list_attendance(1))) == (True, "circulated", 3)


def test_recording_it_anew_gives_the_document_to_the_scheduled_meeting(app, at_d):
    house = found()
    plan(house)
    form = {"body": house.board.id, "title": "Board", "day": START.date(), "starts": "9:00", "ends": "10:00"}
    with clock.frozen_at(START + timedelta(days=3)):
        petra = app.test_client().as_user(house.people["petra"])
        petra.post("/meetings/record", data=form | {"text": "We met."})
    [meeting] = stored(Meeting)
    assert (meeting.has_document, meeting.place, len(list_items(1))) == (True, "Rua do Cais 4", len(AGENDA))
