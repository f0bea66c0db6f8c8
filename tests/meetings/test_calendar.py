"""One person's calendar: meetings, closings of votes, tasks; at the address that was given for votes alone."""

from datetime import date, timedelta

import pytest
from icalendar import Calendar

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.calling import call_meeting, cancel_meeting
from govern.meetings.queries.meetings import get_meeting
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.calendar_feed import feed_address, renew_feed
from govern.tasks.actions.tasks import assign_task
from tests.support import meetings as story

pytestmark = pytest.mark.ci


def entries(app, person):
    path = "/calendar/" + feed_address(person).rpartition("/")[2]
    return {
        str(event["SUMMARY"]): event for event in Calendar.from_ical(app.test_client().get(path).data).walk("VEVENT")
    }


def test_meetings_and_tasks_stand_in_the_calendar_of_those_concerned(app, at_d):
    house = story.found()
    with clock.frozen_at(story.START - timedelta(days=10)):
        meeting = story.plan(house)
        call_meeting(house["staff"], meeting)
        assign_task(SYSTEM, title="Book the room", due_on=date(2026, 11, 25), member_id=house.members["M01"])
        assign_task(SYSTEM, title="No date", due_on=None, member_id=house.members["M01"], source_kind="agenda_item")
        hana, grace = house.people["hana"], house.people["grace"]
        renew_feed(hana)
        renew_feed(grace)
        key = meeting.id
        db.session.commit()
        found = entries(app, hana)
        assert set(found) == {"Board meeting", "Task due: Book the room"}
        assert found["Board meeting"].decoded("DTSTART") == story.START
        assert found["Task due: Book the room"].decoded("DTSTART") == date(2026, 11, 25)
        assert entries(app, grace) == {}, "neither invited nor charged"
        cancel_meeting(house["staff"], get_meeting(key), reason="A storm")
        db.session.commit()
        assert entries(app, hana)["Board meeting"]["STATUS"] == "CANCELLED"


def test_the_assembly_leaves_the_calendar_with_the_member_and_returns_with_it(app, at_d):
    house = story.found()
    call_meeting(house["staff"], story.plan(house, house.assembly, start=clock.now() + timedelta(days=40)))
    hana, grace = house.people["hana"], house.people["grace"]
    renew_feed(hana)
    renew_feed(grace)
    for status, count in ((MemberStatus.RESIGNED, 0), (MemberStatus.ACTIVE, 1)):
        move_member(SYSTEM, get_member(house.members["M01"]), status, on=today_here(), reason="A letter")
        db.session.commit()
        assert (len(entries(app, hana)), len(entries(app, grace))) == (count, 1)
