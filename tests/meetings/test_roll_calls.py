"""The minutes say who was there at each moment, whatever happens later."""

import io
import re
import zipfile
from datetime import timedelta
from json import loads

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.attendance import give_duty
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.seal import check_minutes
from govern.meetings.rules.lifecycle import Duty, Mark
from govern.people.accounts.queries.people import get_user
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import get_cluster
from tests.support.assembly import NAMES, Assembly
from tests.support.edits import seen
from tests.support.meetings import START, mails

pytestmark = pytest.mark.ci


@pytest.fixture
def hall(app, at_d):
    made = Assembly(app)
    made.call()
    return made


def figures(hall, address="~/minutes"):
    """(present, of how many) for each moment in the head of the minutes."""
    head = lxml.html.fromstring(hall.get(address).text).get_element_by_id("quorum").text_content()
    return [(int(here), int(of)) for of, here in re.findall(r"Of the (\d+) entitled to vote, (\d+) were", head)]


def line_of(hall, name):
    return next(line for line in list_attendance(hall.key) if line.name.lower() == name)


def decide(hall, position):
    hall.adopt_by_hands(hall.press(hall.block(position), "Put to the vote"))


def seal(hall):
    hall.circulate()
    hall.approve()


@pytest.mark.slow
def test_late_comers_count_neither_for_the_opening_nor_for_the_second_call_nor_for_earlier_votes(hall):
    hall.mark(*NAMES[:3])
    hall.at(29)
    hall.mark(NAMES[3])
    hall.post("~/second-call")
    decide(hall, 2)
    hall.at(90)
    hall.post("~/attendance", rest="present")
    decide(hall, 3)
    seal(hall)
    extract = "~/minutes/extract?item=2&form=print"
    assert figures(hall) == figures(hall, extract) == [(3, 9), (4, 9)]
    assert re.findall(r"for this vote: (\d of the \d)", hall.get("~/minutes").text) == ["4 of the 9", "9 of the 9"]
    assert re.findall(r"for this vote: (\d of the \d)", hall.get(extract).text) == ["4 of the 9"]
    assert hall.get("~/minutes").text.count("arrived at") == 7, "six delegates and the chair"

    file = zipfile.ZipFile(io.BytesIO(hall.get("~/minutes/extract?item=2&form=file").data))
    parts = loads(file.read("extract.json"))["parts"]
    assert (parts["item 2"]["votes"][0]["present"], parts["item 2"]["votes"][0]["way"]) == (4, "hands")
    assert "votes" not in parts["head"], "an extract tells nothing of other items"
    assert check_minutes().faults == ()


def test_a_vote_gained_during_the_meeting_does_not_change_its_opening(hall):
    member = db.session.get_one(Member, hall.house.members["M09"])
    member.status = MemberStatus.SUSPENDED
    hall.mark(*NAMES[:5])
    hall.at(60)
    member.status = MemberStatus.ACTIVE
    hall.mark(NAMES[8])
    assert figures(hall) == [(5, 8)]


def hour(minutes):
    return f"{(START + timedelta(minutes=minutes)).astimezone(clock.zone_of(get_cluster().zone)):%H:%M}"


def test_a_meeting_that_starts_late_is_counted_when_it_is_opened(hall):
    hall.mark(*NAMES[:2])
    hall.at(15)
    hall.mark(*NAMES[2:6])
    assert figures(hall) == [(2, 9)]
    assert "4 voters were marked as present after the meeting opened" in hall.get("~/circulate").text
    hall.post("~/open")
    hall.at(1)
    hall.mark(NAMES[6])
    hall.post("~/open")
    assert figures(hall) == [(6, 9)], "a second press changes nothing"
    minutes = hall.get("~/minutes").text
    assert f"called for {hour(0)} and opened at {hour(16)}" in minutes
    assert minutes.count("arrived at") == 1
    assert "marked as present after the meeting opened" not in hall.get("~/circulate").text


@pytest.mark.slow
def test_the_time_of_opening_can_be_corrected_until_approval_and_counts_the_proxies_of_that_time(hall):
    staff = hall.house["staff"]
    hall.mark(*NAMES[:2])
    with hall.at(15):
        holder = get_user(hall.house.people["hana"])
        give_proxy(staff, hall.meeting, member_id=hall.house["jon"].member_id, holder=holder, paper="Letter")
    hall.mark(*NAMES[2:6])
    hall.at(5)
    decide(hall, 2)
    for impossible in (hour(23), hour(-90), hour(300), "soon"):
        assert hall.post("~/times", opened=impossible, **seen(hall, "~/times")).status_code == 422
    assert hall.post("~/times", opened=hour(14), ended=hour(16), **seen(hall, "~/times")).status_code == 422
    hall.post("~/times", opened=hour(14), from_start=line_of(hall, NAMES[2]).id, **seen(hall, "~/times"))
    assert figures(hall) == [(3, 9)]
    hall.circulate()
    hall.post("~/times", opened=hour(15), **seen(hall, "~/times"))
    hall.approve()
    assert hall.post("~/times", opened=hour(0), **seen(hall, "~/times")).status_code == 422
    assert figures(hall) == [(7, 9)]
    assert 'id="times-corrected"' in hall.get("~/minutes/extract?item=2&form=print").text
    assert check_minutes().faults == ()


def test_somebody_entered_days_later_was_there_from_the_start(hall):
    hall.mark(*NAMES[:4])
    hall.at(3 * 24 * 60)
    hall.mark(NAMES[4])
    assert figures(hall) == [(5, 9)]


def test_a_list_that_is_begun_late_says_so(hall):
    hall.mark(NAMES[8], made=Mark.EXCUSED)
    hall.at(40)
    hall.mark(*NAMES[:6])
    assert figures(hall) == [(6, 9)]
    assert "all or part of the meeting" in hall.get("~/minutes").text


def test_a_wrong_tick_and_a_forgotten_one_can_be_corrected(hall):
    hall.mark(*NAMES[:5])
    hall.at(60)
    hall.mark(NAMES[0], made=Mark.ABSENT)
    hall.mark(NAMES[5])
    assert figures(hall) == [(4, 9)]
    assert "arrived at" in hall.get("~/minutes").text
    hall.post(f"/meetings/attendance/{line_of(hall, NAMES[5]).id}/from-start")
    assert figures(hall) == [(5, 9)]
    assert "arrived at" not in hall.get("~/minutes").text


@pytest.mark.parametrize("hours", [3, 24])
def test_a_list_filled_in_afterwards_claims_no_moment(hall, hours):
    hall.at(hours * 60)
    hall.mark(*NAMES[:6])
    assert figures(hall) == [(6, 9)]
    assert "all or part of the meeting" in hall.get("~/minutes").text


def test_whoever_circulates_the_minutes_is_their_writer_and_signs_by_approving(hall):
    hall.mark(*NAMES)
    assert 'id="writer"' in hall.get("~/circulate").text
    seal(hall)
    page = lxml.html.fromstring(hall.get("~/minutes").text)
    assert "Petra" in page.get_element_by_id("written-by").text
    assert "Petra" in page.get_element_by_id("writers-signature").text


def test_a_delegate_who_wrote_the_minutes_is_asked_to_sign_them(hall):
    hall.mark(*NAMES)
    with clock.frozen_at(hall.now):
        give_duty(hall.house["staff"], line_of(hall, "dora"), Duty.MINUTES)
    seal(hall)
    [asked] = [mail for mail in mails("minutes-to-sign") if "that you wrote" in mail.text]
    assert asked.to == get_user(hall.house.people["dora"]).email
    assert hall.post("~/writers-signature").status_code == 403
    dora = hall.client("dora")
    assert "Sign the minutes: Annual assembly" in hall.get("/", dora).text
    assert hall.post("~/writers-signature", dora).status_code == 303
    assert "Dora, who wrote the minutes, signed them" in hall.get("~/minutes/print").text
    assert "Sign the minutes: Annual assembly" not in hall.get("/", dora).text
