"""Who held a seat, or was a delegate, on a day that has passed."""

from datetime import date, timedelta
from urllib.parse import urlsplit

import pytest
from flask import current_app

from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.meetings.queries.attendance import list_alternates, list_attendance
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.participants import list_left_out, list_participants
from govern.meetings.queries.presence import get_electorate
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.rules.appointments import Ending
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.voting.votes.models import Proxy
from tests.support import factories
from tests.support.mailbox import Mailbox
from tests.support.pages import refusal
from tests.support.seats import count_voters, holders_shown, leave, listed, press, write_up

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
LAST_WEEK = date(2026, 11, 13)

NORA = {"name": "Nora Quill", "email": "nora@example.org"}


def test_who_has_resigned_since_is_on_the_list_and_in_the_quorum(small):
    secretary = small.secretary.client()
    before = holders_shown(secretary, small.board_id)
    for person in (small.treasurer, small.unaccepted_director):
        leave(secretary, person.id)
    for day, hour in ((LAST_WEEK, 18), (TODAY, 1)):
        meeting_id = write_up(small.board_id, day, hour).id
        assert listed(meeting_id) == list(before.values())
        assert count_voters(meeting_id) == 5
    assert holders_shown(secretary, small.board_id, LAST_WEEK) == before
    assert len(holders_shown(secretary, small.board_id)) == 5


def test_an_earlier_assembly_has_the_delegate_and_the_chair_of_that_day(small):
    secretary = small.secretary.client()
    leave(secretary, small.delegates[1].id, **NORA)
    leave(secretary, small.chair.id)
    for day, hour in ((LAST_WEEK, 18), (TODAY, 1)):
        names = listed(write_up(small.assembly_id, day, hour).id)
        assert names == [person.name for person in (small.chair, *small.delegates)]


def test_an_earlier_assembly_keeps_the_proxies_and_deputies_of_people_who_have_left(small):
    giver, holder = small.delegates[1:3]
    deputy_id = factories.delegate(get_member(holder.member_id), role=Role.ALTERNATE).id
    meeting = write_up(small.assembly_id, LAST_WEEK)
    meeting_id = meeting.id
    times = {"granted_at": meeting.starts_at, "accepted_at": meeting.starts_at}
    people = {"member_id": giver.member_id, "holder_id": holder.id, "holder_name": holder.name}
    factories.add(Proxy(meeting_id=meeting_id, document="Letter", granted_by=giver.name, **people, **times))
    for user_id in (holder.id, deputy_id):
        leave(small.secretary.client(), user_id)
    meeting = get_meeting(meeting_id)
    assert [proxy.holder_id for proxy in get_electorate(meeting).proxies] == [holder.id]
    assert [person.user_id for person in list_alternates(meeting)] == [deputy_id]


def test_on_the_day_of_a_handover_a_meeting_has_one_of_the_two(small, at_d):
    leave(small.secretary.client(), small.chair.id, **NORA)
    with clock.frozen_at(at_d + timedelta(days=2)):
        for hour, chair in ((1, small.chair.name), (18, "Nora Quill")):
            meeting_id = write_up(small.board_id, TODAY, hour).id
            assert listed(meeting_id)[:2] == [chair, small.vice_chair.name]
            assert count_voters(meeting_id) == 5


def test_a_handover_entered_late_corrects_the_list_of_draft_minutes(small):
    meeting_id = write_up(small.board_id, LAST_WEEK).id
    leave(small.secretary.client(), small.treasurer.id, last_day="2026-11-12", **NORA)
    assert small.treasurer.name not in listed(meeting_id)
    assert "Nora Quill" in listed(meeting_id)


@pytest.mark.parametrize("ending", [Ending.MISTAKE, Ending.DECLINED])
def test_a_mistake_or_a_refusal_has_no_past_until_that_is_corrected(small, ending):
    person = small.unaccepted_director
    secretary = small.secretary.client()
    meeting_id = write_up(small.board_id, LAST_WEEK).id
    if ending is Ending.MISTAKE:
        leave(secretary, person.id, mistake="y")
    else:
        person.client().post(f"/appointments/{person.appointment_id}", data={"answer": "no"})
    assert get_appointment(person.appointment_id).ending is ending
    assert person.name not in listed(meeting_id)
    assert count_voters(meeting_id) == 4

    press(secretary, secretary.get(f"/people/terms/{person.appointment_id}/ending"), "form-card", ending="served")
    assert person.name in listed(meeting_id)
    assert count_voters(meeting_id) == 5


def test_an_accepted_term_cannot_be_erased_as_a_mistake(small):
    assert "has already been accepted" in refusal(leave(small.secretary.client(), small.chair.id, mistake="y"))


@pytest.mark.parametrize("who", ["unaccepted_director", "treasurer"])
def test_ending_the_wrong_person_is_put_right_by_the_dates(small, who):
    person = getattr(small, who)
    secretary = small.secretary.client()
    leave(secretary, person.id)
    press(secretary, secretary.get(f"/people/terms/{person.appointment_id}/dates"), "dates", last_day="", reason="Slip")
    assert person.name in holders_shown(secretary, small.board_id).values()
    browser = current_app.test_client()
    press(browser, browser.get(urlsplit(Mailbox().one("invitation", to=person.email).button).path), "main")
    assert browser.get(f"/bodies/{small.board_id}").status_code == 200


def test_a_delegates_dates_are_corrected_but_not_into_a_successors(small):
    delegate = small.delegates[1]
    secretary = small.secretary.client()
    leave(secretary, delegate.id, last_day="2026-11-01", **NORA)
    page = secretary.get(f"/people/terms/{delegate.appointment_id}/dates")
    assert "Nora Quill holds" in refusal(press(secretary, page, "dates", last_day="2026-11-03", reason="Slip"))
    press(secretary, page, "dates", first_day="2020-02-03", reason="Slip")
    assert get_appointment(delegate.appointment_id).valid_from == date(2020, 2, 3)


def test_a_seat_lost_with_a_member_does_not_return_when_its_delegate_is_ended(small):
    person = small.delegates[0]
    move_member(SYSTEM, get_member(person.member_id), MemberStatus.EXCLUDED, on=LAST_WEEK, reason="Dues", document="7")
    Mailbox().one("leaving", to=small.chair.email).says(person.name)
    secretary = small.secretary.client()
    leave(secretary, person.id, ends=[person.appointment_id])
    assert person.name not in holders_shown(secretary, small.board_id).values()
    assert person.name not in holders_shown(secretary, small.board_id, LAST_WEEK).values()
    assert person.name in holders_shown(secretary, small.board_id, LAST_WEEK - timedelta(days=1)).values()


def test_the_same_person_is_not_entered_twice_for_the_same_days(small):
    person = small.treasurer
    secretary = small.secretary.client()
    leave(secretary, person.id)
    page = secretary.get(f"/people/invite?role=seat&target=seat:{person.seat_id}")
    answer = press(secretary, page, "invite", name=person.name, email=person.email, since=LAST_WEEK, document="1")
    assert "correct that term first" in refusal(answer)


def test_the_secretary_hears_who_came_and_gets_no_minutes(small):
    leave(small.secretary.client(), small.treasurer.id)
    meeting = write_up(small.board_id, LAST_WEEK)
    for line in list_attendance(meeting.id):
        line.presence = Presence.PRESENT
    assert (
        list_left_out(meeting, list_attendance(meeting.id), list_participants(meeting.body, TODAY))[-1]
        == "Tomás Gil, Tesorero"
    )
