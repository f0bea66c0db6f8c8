"""Meetings as somebody meets them who has never held one here: what is pressed twice, misread or missed."""

import re
from datetime import timedelta

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions import attendance
from govern.meetings.actions.approval import approve
from govern.meetings.actions.calling import call_meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.lifecycle import ItemKind, Mark
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import Mail
from govern.voting.bylaws.actions.versions import adopt_ordinary
from tests.support import factories as make
from tests.support.meetings import START, circulated, found, hold, plan
from tests.support.pages import has, leads_to, text_in
from tests.support.room import Room

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    return found()


@pytest.fixture
def staff(app, house):
    return app.test_client().as_user(house.people["petra"])


def test_a_second_press_at_the_same_place_never_meets_somebody_else(house, staff):
    with clock.frozen_at(START + timedelta(minutes=5)):
        meeting = f"/meetings/{hold(house).id}"
        lines = re.compile(r'href="/meetings/attendance/(\d+)"')
        people = lines.findall(staff.get(f"{meeting}/minutes/edit").text)
        assert len(people) > 2
        for mark in ("here", "out"):
            assert staff.post(f"{meeting}/attendance", data={"mark": f"{people[0]} {mark}"}).status_code == 303
            assert lines.findall(staff.get(f"{meeting}/minutes/edit").text) == people


def test_what_hinders_a_call_is_said_before_the_press(house, staff):
    agenda = [("Prices", ItemKind.INFORMATION, ""), ("Budget", ItemKind.DECISION, "Adopt it.")]
    asked = staff.get(f"/meetings/{plan(house, agenda=agenda).id}/call").text
    assert "Item 1 needs competition law clearance." in asked
    assert "Item 2 needs" not in asked
    assert "/bodies/" not in asked.partition('id="faults"')[2].partition("</section>")[0], "it has people to invite"
    empty = make.body("AFTER", "Aftercare", BodyKind.COMMITTEE)
    seats, call = f"/bodies/{empty.id}", f"/meetings/{plan(house, body=empty).id}/call"
    assert leads_to(staff.get(call), seats, "faults")


def test_only_one_of_two_buttons_says_cancel(house, staff):
    shown = staff.get(f"/meetings/{plan(house).id}/cancel").text
    form = shown[shown.index("The meeting will not take place") :]
    assert "Go back" in form
    assert re.findall(r">\s*(Cancel[^<]*?)\s*<", form) == ["Cancel the meeting"]


def test_a_purpose_of_several_lines_stays_below_its_item_in_the_mail(house):
    meeting = plan(house, agenda=[("Hotline", ItemKind.INFORMATION, "- costs\n- opening hours")])
    call_meeting(house["staff"], meeting)
    text = db.session.scalars(select(Mail.text).where(Mail.key.startswith("meeting-called:"))).first()
    assert "1. Hotline\n   - costs\n   - opening hours\n" in text


def test_a_vote_in_the_room_waits_now_and_not_until_the_night(app, house):
    adopt_ordinary(house["staff"], house.board)
    db.session.commit()
    room = Room(app, house)
    room.opened("phones")
    hana = app.test_client().as_user(house.people["hana"], f"seat:{house.seats['hana_seat']}")
    with room.at():
        home = hana.get("/").text
    assert "Vote: Room for the secretariat" in home
    entry = home.partition("Vote: Room for the secretariat")[2].partition("</li>")[0]
    assert "now, at the meeting" in entry
    assert "1 Dec" not in entry


def test_a_wrong_press_that_was_put_right_at_once_is_not_minuted(house, staff):
    meeting = None
    for minutes, mark in ((1, Mark.HERE), (20, Mark.OUT), (20, Mark.HERE), (30, Mark.OUT), (45, Mark.HERE)):
        with clock.frozen_at(START + timedelta(minutes=minutes)):
            meeting = meeting or hold(house).id
            attendance.mark_attendee(house["staff"], list_attendance(meeting)[0], mark)
            db.session.commit()
            text = staff.get(f"/meetings/{meeting}/minutes").text
    assert "left at 14:30, back at 14:45" in text
    assert "14:20" not in text


def test_the_register_of_circulated_minutes_offers_no_press_that_is_refused(house, staff):
    with clock.frozen_at(START + timedelta(hours=3)):
        meeting = circulated(house).id
        db.session.commit()
        shown = staff.get(f"/meetings/{meeting}/minutes/edit").text
        assert has(shown, "list-fixed")
        assert 'name="mark"' not in shown
        assert "Add somebody" not in shown


def test_the_secretary_corrects_her_own_slip_in_a_circulated_list(app, house, staff):
    with clock.frozen_at(START + timedelta(hours=3)):
        meeting = circulated(house).id
        line = list_attendance(meeting)[0]
        db.session.expunge(line)
        address = f"/meetings/{meeting}/attendance/correction"
        shown = staff.get(f"/meetings/attendance/{line.id}").text
        assert f"{address}?person={line.id}" in shown
        assert 'name="mark"' not in shown
        assert staff.post(address, data={"person": line.id, "presence": line.presence.value}).status_code == 422
        assert staff.post(address, data={"person": line.id, "presence": "excused"}).status_code == 303
        assert list_attendance(meeting)[0].presence == "excused"
        reader = app.test_client().as_user(house.people["hana"])
        listed = text_in(reader.get(f"/meetings/{meeting}/minutes").text, "corrections")
        assert listed.count("Accepted") == 1
        assert line.name in listed


@pytest.mark.slow
def test_what_too_few_decided_comes_again_and_an_ended_meeting_is_over(app, house, staff):
    adopt_ordinary(house["staff"], house.board)
    db.session.commit()
    room = Room(app, house)
    room.mark("Owen", Mark.OUT)
    room.post("/close", room.opened())
    assert (room.vote().inquorate, room.decision()) == (True, None)
    first = room.vote().id
    with room.at():
        assert "Board meeting" in staff.get("/meetings/?view=coming").text
        assert staff.post(f"/meetings/{room.meeting}/end", data={"over": "yes"}).status_code == 303
    with room.at():
        assert "Board meeting" not in staff.get("/meetings/?view=coming").text
        page = lxml.html.fromstring(staff.get(f"/meetings/new?after={room.meeting}").text)
        form = next(form for form in page.forms if "agenda" in form.fields)
        assert "Room for the secretariat" in form.fields["agenda"]
        new = staff.post("/meetings/new", data={key: value for key, value in form.fields.items() if value is not None})
        items = list_items(int(new.location.rsplit("/", 1)[1]))
    again = next(item for item in items if item.title == "Room for the secretariat")
    assert [(vote.follows_id, vote.opens_at) for vote in list_votes(again)] == [(first, None)]


def test_minutes_are_approved_once_the_meeting_has_begun(house, staff):
    with clock.frozen_at(START - timedelta(days=7)):
        circulated(house, start=START - timedelta(days=7, hours=3), title="Earlier meeting")
    meeting = hold(house).id
    db.session.commit()
    for moment, offered in ((-timedelta(minutes=20), False), (timedelta(minutes=1), True)):
        with clock.frozen_at(START + moment):
            assert has(staff.get(f"/meetings/{meeting}/minutes/edit"), "to-approve") is offered


def test_who_presided_is_asked_to_sign_also_where_nobody_noted_it(app, house, staff):
    with clock.frozen_at(START + timedelta(hours=3)):
        meeting = circulated(house)
        assert all(line.duty is None for line in list_attendance(meeting.id))
        db.session.commit()
    with clock.frozen_at(START + timedelta(days=12)):
        approve(house["staff"], get_meeting(meeting.id))
        db.session.commit()
        chair, other = (app.test_client().as_user(house.people[name]) for name in ("irene", "owen"))
        assert "Sign the minutes: Board meeting" in chair.get("/").text
        assert "Sign the minutes: Board meeting" not in other.get("/").text


def test_home_says_when_a_meeting_begins(app, house):
    with clock.frozen_at(START - timedelta(days=8)):
        call_meeting(house["staff"], plan(house))
        db.session.commit()
        home = app.test_client().as_user(house.people["irene"]).get("/").text
    assert "begins Mon 30 Nov 2026, 14:00" in home


def test_who_came_back_unnoted_is_put_right_on_the_next_day(house, staff):
    meeting = hold(house).id
    line = list_attendance(meeting)[0]
    for minutes, mark in ((5, Mark.HERE), (20, Mark.OUT)):
        with clock.frozen_at(START + timedelta(minutes=minutes)):
            attendance.mark_attendee(house["staff"], line, mark)
    key, page, press = line.id, f"/meetings/{meeting}/minutes/edit", f"/meetings/{meeting}/attendance"
    db.session.commit()
    with clock.frozen_at(START + timedelta(days=1)):
        assert "left at 14:20" in staff.get(f"/meetings/{meeting}/minutes").text
        assert "Back in the meeting" in staff.get(page).text
        assert staff.post(press, data={"mark": f"{key} here"}).status_code == 303
        assert "left at" not in staff.get(f"/meetings/{meeting}/minutes").text
        assert "Leaving now" not in staff.get(page).text, "also where nobody noted the end"
        assert staff.post(press, data={"mark": f"{key} out"}).status_code == 409


def test_who_goes_home_after_the_end_was_there(house, staff):
    with clock.frozen_at(START + timedelta(minutes=5)):
        meeting = hold(house).id
        line = list_attendance(meeting)[0].id
        staff.post(f"/meetings/{meeting}/attendance", data={"mark": f"{line} here"})
        assert "Leaving now" in staff.get(f"/meetings/{meeting}/minutes/edit").text
        assert staff.post(f"/meetings/{meeting}/end", data={"over": "yes"}).status_code == 303
        assert "Leaving now" not in staff.get(f"/meetings/{meeting}/minutes/edit").text
        assert staff.post(f"/meetings/{meeting}/attendance", data={"mark": f"{line} out"}).status_code == 409
        assert "Present (1)" in re.sub("<.*?>", "", staff.get(f"/meetings/{meeting}/minutes").text)
