"""Meetings that were held before Govern, or without it."""

import re
from datetime import date, timedelta
from io import BytesIO

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.approval import approve
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import day_of_meeting, get_meeting, list_items
from govern.meetings.queries.minutes import get_minutes
from govern.meetings.queries.next_agenda import approval_title
from govern.meetings.queries.seal import check_minutes
from govern.meetings.routes.documents import get_minutes_copy
from govern.meetings.rules.lifecycle import Duty, ItemKind, MinutesState, Presence
from govern.people.accounts.models import User
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.documents.handlers.rendering import print_html
from govern.services.documents.models import IssuedDocument
from govern.services.notifications.models import Mail
from govern.services.search.actions import index_pending
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.votes.models import Decision
from tests.support.decided import confirm, rule_draft
from tests.support.edits import post_seen
from tests.support.facts_page import Facts
from tests.support.meetings import found, plan
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import refusal, text_in, wrong_fields
from tests.support.votes import simple

pytestmark = pytest.mark.ci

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
    assert "Recorded after the meeting, on Fri 20 Nov 2026, by Petra Lund" in minutes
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


def circulate(staff, key):
    facts = Facts(staff, key)
    facts.press("absent")
    [chair, *_others] = [line.id for line in list_attendance(key) if line.presence is Presence.PRESENT]
    facts.send(chaired=chair)


def test_minutes_that_were_never_approved_take_the_usual_way(app, house):
    staff = app.test_client().as_user(house.people["petra"])
    page = staff.post("/meetings/record", data=FORM | {"body": house.board.id}).location
    key = int(page.split("/")[2])
    assert (get_meeting(key).minutes_state, get_meeting(key).has_document) == (MinutesState.DRAFT, True)
    neither = staff.post("/meetings/record", data=FORM | {"body": 1, "text": ""})
    assert "Paste the minutes or choose a file" in neither.text
    file = (BytesIO(b"Founded by all."), "minutes.txt")
    data = FORM | {"body": 1, "text": "", "approved": "y", "files": file}
    page = staff.post("/meetings/record", data=data, content_type="multipart/form-data").location
    assert "See the attached file for the minutes." in staff.get(page).text
    shown = staff.get(page.removesuffix("/minutes")).text
    file = re.search(r'href="(/papers/\d+)"', shown)[1]
    assert staff.get(file).data == b"Founded by all."
    circulate(staff, key)
    assert not get_meeting(key).was_approved_before


def test_no_file_of_sealed_minutes_is_left_out_unseen(app, house):
    staff = app.test_client().as_user(house.people["petra"])
    files = [(BytesIO(b"Founded by all."), "minutes.txt"), (BytesIO(b"%PDF-1.7 cut off"), "annex.pdf")]
    data = FORM | {"body": house.board.id, "approved": "y", "files": files}
    refused = staff.post("/meetings/record", data=data, content_type="multipart/form-data")
    assert (refused.status_code, "annex.pdf is damaged" in refused.text) == (422, True)
    assert db.session.scalars(select(Meeting)).all() == []


@pytest.fixture
def staff(app, house):
    return app.test_client().as_user(house.people["petra"])


def record(staff, house, **changes):
    db.session.add(house.board)
    page = staff.post("/meetings/record", data=FORM | {"body": house.board.id} | changes).location
    return int(page.split("/")[2])


def test_a_second_meeting_on_one_day_is_asked_about(house, staff):
    again = FORM | {"body": house.board.id}
    record(staff, house, approved="y")
    assert "already has a meeting" in refusal(staff.post("/meetings/record", data=again))
    assert record(staff, house, another="y") == 2


def test_minutes_that_were_recorded_as_approved_by_mistake_are_deleted(house, staff):
    key = record(staff, house, approved="y", files=(BytesIO(b"February."), "minutes.txt"))
    fingerprint = get_meeting(key).minutes_hash
    assert staff.post(f"/meetings/{key}/addenda", data={"item": 0, "text": "Wrong month."}).status_code == 303
    index_pending()
    db.session.commit()
    assert FORM["title"] in staff.get("/search?q=blue heron").text
    assert staff.get(f"/meetings/{key}/minutes.pdf").status_code == 200

    assert staff.post(f"/meetings/{key}/delete").status_code == 303
    assert (stored(Meeting), stored(IssuedDocument)) == ([], [])
    assert staff.get(f"/meetings/{key}/minutes.pdf").status_code == 404
    assert list(read_afterwards(["minutes.undone"])) == [(str(key), {"minutes_hash": fingerprint})]
    index_pending()
    db.session.commit()
    assert FORM["title"] not in staff.get("/search?q=blue heron").text
    assert record(staff, house, approved="y") != key
    assert faults_of_check() == []


def test_what_was_signed_or_circulated_in_govern_is_not_deleted(house, staff):
    signed = record(staff, house, approved="y")
    get_meeting(signed).signed_at = clock.now()
    circulated = record(staff, house, another="y")
    circulate(staff, circulated)
    for key, use in ((signed, "Signatures"), (circulated, "Minutes")):
        assert text_in(staff.get(f"/meetings/{key}/delete").text, "uses") == use
        assert staff.post(f"/meetings/{key}/delete").status_code == 422
    assert len(stored(Meeting)) == 2


def test_an_addendum_is_printed_with_its_headings(house, staff):
    key = record(staff, house, approved="y")
    staff.post(f"/meetings/{key}/addenda", data={"item": 0, "text": "## March\n\n- The right text."})
    assert "March The right text." in text_in(staff.get(f"/meetings/{key}/minutes").text, "addenda")
    printed = print_html(get_minutes_copy(get_minutes(house["staff"], get_meeting(key))))
    assert text_in(printed, "correction-1").endswith("March The right text.")


def test_the_day_is_corrected_with_the_times(house, staff):
    key = record(staff, house)
    db.session.add(house.board)
    later = plan(house).id
    add_item(house["staff"], get_meeting(later), title=approval_title(get_meeting(key)), kind=ItemKind.DECISION)
    address, times = f"/meetings/{key}/times", {"opened": "10:00", "ended": "12:30"}
    assert "in the future" in refusal(post_seen(staff, address, times | {"day": "2027-03-01"}))
    # Summer time begins between the two days.
    assert post_seen(staff, address, times | {"day": "2019-04-01"}).status_code == 303
    assert "Mon 1 Apr 2019, 10:00" in staff.get(f"/meetings/{key}/minutes").text
    assert "1 Apr 2019" in list_items(later)[-1].shown_title
    assert wrong_fields(post_seen(staff, address, times)) == ["day"]
    assert day_of_meeting(get_meeting(key)) == date(2019, 4, 1)
    assert faults_of_check() == []


def test_the_day_stays_once_a_decision_is_confirmed(app, house, staff):
    store_version(house["staff"], rule_draft(house.board, "ordinary", simple()))
    key = record(staff, house, day="2026-11-19", people="")
    facts = Facts(staff, key)
    facts.press("present")
    facts.mark("Decision", "Everybody signed", heading="Charter", outcome="unanimous")
    facts.send()
    confirm(app.test_client().as_user(house.people["irene"]), key)
    assert stored(Decision)[0].stated.warnings == ["Govern has no record of the notice."]
    refused = post_seen(staff, f"/meetings/{key}/times", {"day": "2026-11-18", "opened": "10:00"})
    assert "Undo the decision, correct the date" in refusal(refused)


def test_the_day_stays_once_other_minutes_name_it(house, staff):
    earlier, key = record(staff, house, day="2019-02-01"), record(staff, house)
    circulate(staff, earlier)
    approve(house["staff"], get_meeting(earlier), decided_in=get_meeting(key))
    refused = post_seen(staff, f"/meetings/{key}/times", {"opened": "10:00", "day": "2019-03-02"})
    assert "approved at this meeting" in refusal(refused)


def test_a_recorded_meeting_does_not_claim_to_have_been_held_in_person(house, staff):
    key = record(staff, house, day="2026-11-19", place="")
    assert "In person" in staff.get("/meetings/new").text
    for page in (f"/meetings/{key}", "/meetings/?view=past"):
        assert FORM["title"] in staff.get(page).text
        assert "In person" not in staff.get(page).text


@pytest.mark.parametrize("remark", [", for Rui", " (for Rui)", " - for Rui"])
def test_a_typed_name_is_recognised_before_a_remark_and_any_other_is_shown_as_a_guest(house, staff, remark):
    name = db.session.get(User, house.people["hana"]).name
    people = f"{name}{remark}\nJosé (Pepe) Sá-Lima"
    key = record(staff, house, day="2026-11-19", people=people)
    preview = staff.get(f"/meetings/{key}/minutes/preview")
    [line] = [line for line in list_attendance(key) if name in line.name]
    assert (line.user_id, line.organisation, line.presence) == (house.people["hana"], "for Rui", Presence.PRESENT)
    [guest] = [line for line in list_attendance(key) if line.user_id is None]
    assert text_in(preview, f"attendee-{guest.id}") == "José (Pepe) Sá-Lima Guest"
    assert "Guest" not in text_in(preview, f"attendee-{line.id}")


def test_whoever_chaired_is_offered_the_signature_that_the_email_asks_for(app, house, staff):
    page = staff.post("/meetings/record", data=FORM | {"body": house.assembly.id, "day": "2026-11-19"}).location
    key = int(page.split("/")[2])
    line = list_attendance(key)[0]
    line.user_id = house.people["hana"]
    line.member_id = house.members["M01"]
    line.duty = Duty.CHAIR
    db.session.commit()
    circulate(staff, key)
    with clock.frozen_at(clock.now() + timedelta(days=12)):
        approve(SYSTEM, get_meeting(key))
    db.session.commit()
    chair = app.test_client().as_user(house.people["hana"])
    assert f"/meetings/{key}/minutes" in chair.get("/").text
    [address] = html.fromstring(chair.get(f"/meetings/{key}/minutes").text).xpath("//*[@id='approved']//form/@action")
    assert chair.post(address).status_code == 303
    assert get_meeting(key).signed_at is not None
