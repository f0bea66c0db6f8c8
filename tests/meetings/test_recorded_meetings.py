"""Meetings that were held before Govern, or without it."""

import re
from io import BytesIO

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.seal import check_minutes
from govern.meetings.rules.lifecycle import MinutesState, Presence
from govern.services.notifications.models import Mail
from govern.services.search.actions import index_pending
from tests.support.meetings import found

FORM = {
    "title": "Founding meeting",
    "day": "2019-03-01",
    "starts": "10:00",
    "ends": "12:30",
    "place": "Town hall",
    "people": "Ana Brito, Clinic M01\nRui Costa\n\n",
    "text": "1. The cluster is founded.\n\nEverybody signed the charter with the blue heron.",
}


@pytest.fixture
def house(app, at_d):
    return found()


def test_a_meeting_that_was_held_is_recorded_and_found(app, house):
    staff, form = app.test_client().as_user(house.people["petra"]), FORM | {"body": house.assembly.id, "approved": "y"}
    assert "place, record it" in staff.get("/meetings/new").text
    assert staff.get("/meetings/record").status_code == 200
    coming = staff.post("/meetings/record", data=form | {"day": "2027-03-01"})
    assert coming.status_code == 422
    assert "Schedule it instead" in coming.text
    assert "the blue heron" in coming.text
    page = staff.post("/meetings/record", data=form).location
    minutes = staff.get(page).text
    assert "Recorded afterwards, on Fri 20 Nov 2026 by Petra Lund" in minutes
    assert "Fri 1 Mar 2019, 10:00" in minutes
    sheet = get_meeting(int(page.split("/")[2]))
    assert sheet.minutes_state is MinutesState.APPROVED
    assert sheet.was_approved_before
    people = [(line.name, line.organisation, line.presence) for line in list_attendance(sheet.id)]
    assert people == [("Ana Brito", "Clinic M01", Presence.PRESENT), ("Rui Costa", "", Presence.PRESENT)]
    assert check_minutes().faults == ()
    assert db.session.scalars(select(Mail)).all() == [], "nobody is told"
    index_pending()
    db.session.commit()
    hana = app.test_client().as_user(house.people["hana"])
    assert FORM["title"] in hana.get("/search?q=blue heron").text


def test_minutes_that_were_never_approved_take_the_usual_way(app, house):
    staff = app.test_client().as_user(house.people["petra"])
    page = staff.post("/meetings/record", data=FORM | {"body": house.board.id}).location
    key = int(page.split("/")[2])
    assert get_meeting(key).minutes_state is MinutesState.DRAFT
    assert staff.get(f"/meetings/{key}/minutes/edit").status_code == 200
    neither = staff.post("/meetings/record", data=FORM | {"body": 1, "text": ""})
    assert "Paste the minutes or choose a file" in neither.text
    file = (BytesIO(b"Founded by all."), "minutes.txt")
    data = FORM | {"body": 1, "text": "", "approved": "y", "files": file}
    page = staff.post("/meetings/record", data=data, content_type="multipart/form-data").location
    assert "The minutes are in the file." in staff.get(page).text
    shown = staff.get(page.removesuffix("/minutes")).text
    file = re.search(r'href="(/papers/\d+)"', shown)[1]
    assert staff.get(file).data == b"Founded by all."
    assert staff.post(f"/meetings/{key}/circulate").status_code == 303
    assert not get_meeting(key).was_approved_before


def test_no_file_of_sealed_minutes_is_left_out_unseen(app, house):
    staff = app.test_client().as_user(house.people["petra"])
    files = [(BytesIO(b"Founded by all."), "minutes.txt"), (BytesIO(b"%PDF-1.7 cut off"), "annex.pdf")]
    data = FORM | {"body": house.board.id, "approved": "y", "files": files}
    refused = staff.post("/meetings/record", data=data, content_type="multipart/form-data")
    assert (refused.status_code, "annex.pdf is damaged" in refused.text) == (422, True)
    assert db.session.scalars(select(Meeting)).all() == []
