"""The register of presence: one list that quorum, votes and minutes count from."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.attendance import (
    add_attendee,
    mark_attendee,
    mark_rest,
    record_attendance,
    rename_attendee,
    take_minutes,
)
from govern.meetings.actions.minutes import write_minute
from govern.meetings.queries.attendance import list_attendance, select_member_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.presence import count_here
from govern.meetings.rules.approval import find_chair
from govern.meetings.rules.lifecycle import Duty, Mark, Presence
from govern.people.members.models import Member
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.models import Proxy
from tests.support import factories as make
from tests.support import meetings as material
from tests.support.meetings import START
from tests.support.pages import has

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app")]


@pytest.fixture
def house():
    return material.found()


def lines(meeting):
    return {line.name: line for line in list_attendance(meeting.id)}


def test_the_room_is_counted_from_one_register(house):
    """A board of three seats: two come, one leaves and comes back."""
    meeting = material.hold(house)
    people = lines(meeting)
    with clock.frozen_at(START):
        for name in ("Hana", "Owen"):
            mark_attendee(house["staff"], people[name], Mark.HERE)
    with clock.frozen_at(START + timedelta(minutes=40)):
        mark_attendee(house["staff"], people["Owen"], Mark.OUT)
        assert count_here(meeting).quorums[0][2:4] == (1, 3)
        mark_attendee(house["staff"], people["Owen"], Mark.ONLINE)
        assert count_here(meeting).quorums[0][2:4] == (2, 3)
    assert people["Owen"].presence is Presence.ONLINE


def test_the_register_opens_when_people_arrive(house):
    meeting = material.hold(house)
    hana = lines(meeting)["Hana"]
    with clock.frozen_at(START - timedelta(hours=2)), pytest.raises(RuleBrokenError, match="once the meeting"):
        mark_attendee(house["staff"], hana, Mark.HERE)
    with clock.frozen_at(START - timedelta(minutes=50)):
        mark_attendee(house["staff"], hana, Mark.HERE)
    assert hana.presence is Presence.PRESENT


def test_the_page_opens_with_the_register(house, app):
    """People arrive at half past one for a meeting at two: they are noted, and nothing is minuted yet."""
    meeting = material.hold(house).id
    staff, page = app.test_client().as_user(house.people["petra"]), f"/meetings/{meeting}/minutes/edit"
    with clock.frozen_at(START - timedelta(minutes=30)):
        assert "Attendance list" in staff.get(f"/meetings/{meeting}").text
        shown = staff.get(page).text
        assert "Hana: Here" in shown
        assert "<textarea" not in shown
    with clock.frozen_at(START - timedelta(hours=3)):
        assert staff.get(page).status_code == 409


def test_a_proxy_for_the_meeting_brings_a_vote_into_the_room(house):
    """Grace cannot come to the assembly and gives Hana her member's vote in writing.

    It counts for the quorum in sight only where ordinary decisions allow proxies; otherwise the vote would have none.
    """
    meeting = material.hold(house, body=house.assembly)
    rule = adopt_ordinary(house["staff"], house.assembly)
    paper = Proxy(
        member_id=house.members["M03"],
        holder_id=house.people["hana"],
        holder_name="Hana",
        meeting_id=meeting.id,
        document="Letter of 1 November, in the folder of the assembly",
        granted_at=START,
        granted_by="Grace",
        accepted_at=START,
    )
    db.session.add(paper)
    with clock.frozen_at(START):
        mark_attendee(house["staff"], lines(meeting)["Hana"], Mark.HERE)
        assert count_here(meeting).quorums[0].here == 1
        rule.terms = canonical_text(Terms(proxies=1).to_dict())
        assert count_here(meeting).quorums[0].here == 2
        paper.revoked_at = START
        assert count_here(meeting).quorums[0].here == 1


def test_what_is_put_right_on_the_list_counts_at_once(house, app):
    """Hana was noted by mistake, and whoever came for Clinic M01 with a misspelt name."""
    meeting = material.hold(house, body=house.assembly)
    with clock.frozen_at(START):
        mark_attendee(house["staff"], lines(meeting)["Hana"], Mark.HERE)
    with clock.frozen_at(START + timedelta(minutes=40)):
        mark_attendee(house["staff"], lines(meeting)["Hana"], Mark.OUT)
        record_attendance(house["staff"], meeting, {lines(meeting)["Hana"].id: Presence.ABSENT})
        guest = {"name": "Ada", "organisation": "Clinic MO1", "presence": Presence.PRESENT}
        ada = add_attendee(house["staff"], meeting, **guest)
        assert count_here(meeting).quorums[0].here == 0
        rename_attendee(house["staff"], ada, name="Ada", organisation="Clinic M01")
        assert count_here(meeting).quorums[0].here == 1
        shown = app.test_client().as_user(house.people["petra"]).get(f"/meetings/{meeting.id}/minutes").text
    assert "left at" not in shown


def test_whoever_was_put_on_the_list_by_hand_can_take_the_minutes(house):
    meeting, staff = material.hold(house), house["staff"]
    with clock.frozen_at(START):
        add_attendee(staff, meeting, name=staff.name, organisation=staff.label, presence=Presence.PRESENT)
        take_minutes(staff, meeting)
    assert lines(meeting)[staff.name].duty is Duty.MINUTES


def test_the_minutes_name_guests_apart(house, app):
    """Three seats: a reader who compares the list with the quorum finds the same number. A chair is no guest."""
    assembly, meeting = material.hold(house, body=house.assembly).id, material.hold(house)
    with clock.frozen_at(START):
        mark_rest(house["staff"], meeting, Presence.PRESENT)
        guest = {"name": "Ada", "organisation": "Bank", "presence": Presence.ONLINE}
        add_attendee(house["staff"], meeting, **guest)
        shown = app.test_client().as_user(house.people["petra"]).get(f"/meetings/{meeting.id}/minutes").text
        mark_rest(house["staff"], get_meeting(assembly), Presence.PRESENT)
        all_there = app.test_client().as_user(house.people["petra"]).get(f"/meetings/{assembly}/minutes").text
    assert ("Present (3):" in shown, "Guests (1):" in shown, "Online (" in shown) == (True, True, False)
    assert "Present (4):" in all_there


def test_the_end_is_noted_when_it_comes_and_can_be_taken_back(house, app):
    meeting = material.hold(house).id
    staff, page = app.test_client().as_user(house.people["petra"]), f"/meetings/{meeting}/minutes/edit"
    end, read = f"/meetings/{meeting}/end", f"/meetings/{meeting}/minutes"
    with clock.frozen_at(START - timedelta(minutes=5)):
        assert staff.post(end).status_code == 409
    with clock.frozen_at(START + timedelta(minutes=100)):
        assert "End the meeting" in staff.get(page).text
        staff.post(end)
        assert "to 15:40" in staff.get(read).text
        assert "Continue the meeting" in staff.get(page).text
        staff.post(end, data={"over": "no"})
        assert "/ballot?vote=new" in staff.get(page).text
    with clock.frozen_at(START + timedelta(days=1)):
        assert "End the meeting" not in staff.get(page).text
        assert staff.post(end).status_code == 409
        assert "to 16:00" in staff.get(read).text, "what was planned, as nobody noted anything else"


def test_circulating_shows_what_goes_out_and_what_does_not_fit(house, app):
    """The chair is noted as excused, and the text lets it speak; the vote was cast online by somebody in the room."""
    meeting = material.hold(house)
    with clock.frozen_at(START + timedelta(hours=3)):
        people = lines(meeting)
        mark_attendee(house["staff"], people["Irene"], Mark.EXCUSED)
        for name in ("Hana", "Owen"):
            mark_attendee(house["staff"], people[name], Mark.HERE)
        for item in list_items(meeting.id):
            write_minute(house["staff"], item, "Irene left the room for this item.")
        shown = app.test_client().as_user(house.people["petra"]).get(f"/meetings/{meeting.id}/circulate").text
    assert "Item 1 mentions Irene, who is recorded as absent." in shown
    assert "Irene left the room for this item." in shown.split("<article")[1]


def test_an_excuse_is_no_truancy(house):
    """Clinic M03 comes to one assembly of three, excuses itself from one, and stays away from one."""
    held = []
    for week, made in enumerate((Mark.HERE, Mark.EXCUSED, Mark.ABSENT)):
        start = START + timedelta(weeks=week)
        meeting = material.hold(house, body=house.assembly, start=start)
        with clock.frozen_at(start):
            mark_attendee(house["staff"], lines(meeting)["Grace"], made)
        held.append(start)
    with clock.frozen_at(held[-1] + timedelta(days=1)):
        row = db.session.execute(
            select_member_attendance(house.members["M03"], START, held[-1] + timedelta(days=1))
        ).one()
    assert tuple(row) == (1, 3, 1)


def test_the_chair_of_the_board_presides_over_the_assembly(house):
    """Invited though it has no vote there, and counted by no quorum; without a word noted it has presided."""
    meeting = material.hold(house, body=house.assembly)
    people = lines(meeting)
    assert list(people) == ["Irene", "Hana", "Owen", "Grace"]
    with clock.frozen_at(START):
        for name in ("Irene", "Hana"):
            mark_attendee(house["staff"], people[name], Mark.HERE)
    assert count_here(meeting).quorums[0][2:4] == (1, 3)
    assert find_chair(people.values()).name == "Irene"


def test_an_alternate_takes_the_place_of_a_delegate_at_the_door(house, app):
    """Grace does not come; Rita does, by one press, and brings the member's vote. A board has no alternates."""
    rita = make.delegate(db.session.get_one(Member, house.members["M03"]), "Rita", role=Role.ALTERNATE).id
    key, board = (material.hold(house, body=body).id for body in (house.assembly, house.board))
    staff = app.test_client().as_user(house.people["petra"])
    with clock.frozen_at(START):
        assert "Rita is present" in staff.get(f"/meetings/{key}/attendance/people").text
        assert "Rita" not in staff.get(f"/meetings/{board}/attendance/people").text
        assert staff.post(f"/meetings/{key}/attendance/alternates", data={"person": rita}).status_code == 303
        assert [line.member_id for line in list_attendance(key) if line.presence is Presence.PRESENT] == [
            house.members["M03"]
        ]
        assert count_here(get_meeting(key)).quorums[0].here == 1
        assert f'value="{rita}"' not in staff.get(f"/meetings/{key}/attendance/people").text


def test_a_text_that_is_refused_is_not_called_saved(house, app):
    item = list_items(material.hold(house).id)[0].id
    typed = {f"minute{item}-minute": "A word. " * 13_000}
    with clock.frozen_at(START + timedelta(hours=1)):
        staff = app.test_client().as_user(house.people["petra"])
        shown = staff.post(f"/meetings/items/{item}/typed", data=typed, headers={"HX-Request": "true"}).text
    assert has(shown, f"too-long-{item}")
    assert "Saved 15:00" not in shown
    assert 'data-saved="no"' in shown


def test_a_meeting_that_ended_early_counts_for_a_member_at_once(house):
    with clock.frozen_at(START + timedelta(minutes=30)):
        meeting = material.hold(house)
        material.minute(house, meeting)
        meeting.ended_at = START + timedelta(minutes=20)
        counted = select_member_attendance(house.members["M01"], START, START + timedelta(days=1))
        assert tuple(db.session.execute(counted).one()) == (1, 1, 0)
