"""Whose votes are heard in the room: of those who are there, one for each person."""

import re
from datetime import timedelta
from json import loads

import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.attendance import mark_rest
from govern.meetings.models import Meeting
from govern.meetings.rules.lifecycle import Mark, Presence
from govern.people.accounts.models import Appointment, User
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.votes.queries.reminders import list_closings
from tests.support import factories as make
from tests.support.meetings import found
from tests.support.room import SWAP, Room

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]


@pytest.fixture
def house(app, at_d):
    house = found()
    for body in (house.board, house.assembly):
        adopt_ordinary(house["staff"], body)
    db.session.commit()
    return house


@pytest.fixture
def room(app, house):
    return Room(app, house)


def test_one_person_raises_one_hand(app, house):
    """Hana stands for two clinics; as on her phone, she votes for one of them."""
    for post in db.session.scalars(db.select(Appointment).where(Appointment.user_id == house.people["grace"])):
        db.session.delete(post)
    make.appointment(
        db.session.get(User, house.people["hana"]), Capacity.MEMBER, Role.DELEGATE, member_id=house.members["M03"]
    )
    room = Room(app, house, body=house.assembly, title="Assembly")
    with room.at():
        mark_rest(house["staff"], db.session.get(Meeting, room.meeting), Presence.PRESENT)
        db.session.commit()
    hands = room.opened()
    assert "Hana is already voting on behalf of Clinic M01. Somebody else must cast this vote" in hands
    [poll] = re.findall(r'hx-get="([^"]+/count)"', hands)
    with room.at():
        assert "Hana is already" in app.test_client().as_user(house.people["petra"]).get(poll, headers=SWAP).text
    room.post("/close", hands)
    result = loads(room.decision().result)
    assert (result["criteria"][0]["yes"], result["quorum"][0]["took_part"]) == ("2", "3")


def test_only_who_is_here_gets_the_ballot_and_it_stays_when_its_voter_leaves(room):
    page, address = room.opened("phones"), f"/votes/{room.vote().id}"
    irene = room.app.test_client().as_user(room.house.people["irene"], f"seat:{room.house.seats['chair']}")

    def offered():
        with room.at():
            shown = address in irene.get("/").text, 'name="choice"' in irene.get(address).text
            return *shown, irene.post(f"{address}/ballots", data={"choice": "no"}).status_code

    assert offered() == (False, False, 409)
    room.mark("Irene", Mark.ONLINE)
    assert offered() == (True, True, 303)
    room.mark("Irene", Mark.OUT)
    room.post("/close", room.post("/close", page).text)
    assert loads(room.decision().result)["quorum"][0]["took_part"] == "3"


def test_a_vote_left_open_is_closed_after_the_meeting(room):
    hands = room.opened()
    room.now += timedelta(days=1)
    with room.at():
        assert "Continue the vote" in room.staff.get(f"/meetings/{room.meeting}/minutes/edit").text
    room.post("/close", hands)
    assert room.decision().outcome == "adopted"


def test_a_vote_in_the_room_stands_in_no_calendar(room):
    """Its closing is whenever the chair says so."""
    room.opened()
    with room.at():
        assert list_closings([], [room.house.seats["hana_seat"]]) == []
