"""Who finishes the last meeting of a board after its seats have changed hands."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.attendance import give_duty
from govern.meetings.actions.minutes import circulate
from govern.meetings.queries.approval import awaits_signers
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.rules.lifecycle import Duty
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import agree, appoint
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.actions.versions import adopt_ordinary
from tests.support import factories as make
from tests.support.decided import confirm, offered, write
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, found, hold, minute
from tests.support.moving_in import stored
from tests.support.pages import has, to_do

pytestmark = pytest.mark.ci

AFTER = START + timedelta(days=2)
LATER = AFTER + timedelta(days=11)


class OldBoard:
    """Irene chaired, and Hana took the minutes. All three stay on as people of members."""

    def __init__(self, app):
        self.app, self.house = app, found()
        irene = get_user(self.house.people["irene"])
        make.appointment(irene, Capacity.MEMBER, Role.ALTERNATE, member_id=self.house.members["M03"])
        adopt_ordinary(self.house["staff"], self.house.board)
        meeting = hold(self.house)
        minute(self.house, meeting)
        lines = {line.name: line for line in list_attendance(meeting.id)}
        give_duty(self.house["staff"], lines["Irene"], Duty.CHAIR)
        give_duty(self.house["staff"], lines["Hana"], Duty.MINUTES)
        self.key, self.page = meeting.id, f"/meetings/{meeting.id}"
        self.item_id = list_items(meeting.id)[0].id

    def client(self, name, role=""):
        return self.app.test_client().as_user(self.house.people[name], role)

    def unseat(self, *names):
        leaving = {self.house.people[name] for name in names}
        for held in stored(Appointment):
            if held.seat_id and held.user_id in leaving:
                end_appointment(self.house["staff"], held)
        db.session.commit()

    def seat_nora(self, awaits=None):
        nora = make.user("Nora")
        self.house.people["nora"] = nora.id
        term = {"valid_from": today_here(), "seat_id": self.house.seats["chair"], "awaits": awaits}
        appointment_id = appoint(self.house["staff"], nora, Capacity.SEAT, Role.CHAIR, **term).id
        db.session.commit()
        return appointment_id

    def asked(self, page):
        """Whose Home leads to this page. It must open for them."""
        names = set()
        for name in self.house.people.keys() - {"petra"}:
            client = self.client(name)
            if links := [link for link in to_do(client.get("/")) if link.startswith(f"{self.page}/{page}")]:
                assert client.get(links[0]).status_code == 200
                names.add(name)
        return names

    def approve(self):
        assert self.client("petra").post(f"{self.page}/approve").status_code == 303


@pytest.fixture
def board(app, at_d):
    with clock.frozen_at(AFTER):
        made = OldBoard(app)
        db.session.commit()
        yield made


def asked_by_email(mailbox, subject):
    names = {user.email: user.name.lower() for user in stored(User)}
    return sorted(names[mail.to] for mail in mailbox.take() if mail.subject.startswith(subject))


def test_a_voter_who_came_and_still_sits_confirms_and_not_the_new_chair(board):
    write(board.client("petra"), board.item_id)
    assert board.asked("decisions") == {"irene"}
    mailbox = Mailbox()
    mailbox.take()

    board.unseat("irene", "hana")
    board.seat_nora()

    assert board.asked("decisions") == {"owen"}
    assert asked_by_email(mailbox, "Confirm the decisions") == ["owen"]
    assert board.client("irene").get(f"{board.page}/decisions").status_code == 403
    assert offered(board.client("nora"), board.key) == ""
    owen = board.client("owen", f"seat:{board.house.seats['owen_seat']}")
    assert confirm(owen, board.key).status_code == 303


def test_the_new_chair_of_a_wholly_new_board_confirms_once_she_has_accepted(board):
    write(board.client("petra"), board.item_id)
    board.unseat("irene", "hana", "owen")
    invitation_id = board.seat_nora(awaits=Awaits.PERSON)
    assert f"{board.page}/decisions" in to_do(board.client("petra").get("/"))
    mailbox = Mailbox()
    mailbox.take()

    nora = make.actor_of(get_user(board.house.people["nora"]))
    agree(nora, db.session.get_one(Appointment, invitation_id))
    db.session.commit()

    assert board.asked("decisions") == {"nora"}
    assert asked_by_email(mailbox, "Confirm the decisions") == ["nora"]
    assert f"{board.page}/decisions" not in to_do(board.client("petra").get("/"))
    assert confirm(board.client("nora"), board.key).status_code == 303


@pytest.mark.parametrize("leaves_before_approval", [True, False])
def test_the_new_chair_signs_and_nobody_who_left_is_asked(board, leaves_before_approval):
    circulate(board.house["staff"], get_meeting(board.key))
    db.session.commit()
    with clock.frozen_at(LATER):
        if not leaves_before_approval:
            board.approve()
            assert board.asked("minutes") == {"irene", "hana"}
        board.unseat("irene", "hana")
        board.seat_nora()
        if leaves_before_approval:
            mailbox = Mailbox()
            mailbox.take()
            board.approve()
            assert asked_by_email(mailbox, "Sign the minutes") == ["nora"]

        assert board.asked("minutes") == {"nora"}
        assert board.client("irene").get(f"{board.page}/minutes").status_code == 403
        assert board.client("irene").post(f"{board.page}/signature").status_code == 403
        assert has(board.client("nora").get(f"{board.page}/minutes"), "signs-instead")
        assert awaits_signers(get_meeting(board.key))
        assert board.client("nora").post(f"{board.page}/signature").status_code == 303
        assert get_meeting(board.key).signed_by == "Nora"
        assert board.asked("minutes") == set()
        assert not awaits_signers(get_meeting(board.key))


def test_a_former_chair_who_stays_in_another_seat_confirms_and_signs(board):
    write(board.client("petra"), board.item_id)
    board.unseat("irene")
    seat_id = make.seat(get_meeting(board.key).body, 4, "Past chair").id
    make.appointment(get_user(board.house.people["irene"]), Capacity.SEAT, Role.SEAT, seat_id=seat_id)
    board.seat_nora()
    assert board.asked("decisions") == {"irene"}
    in_seat = board.client("irene", f"seat:{seat_id}")
    assert confirm(in_seat, board.key).status_code == 303

    circulate(board.house["staff"], get_meeting(board.key))
    db.session.commit()
    with clock.frozen_at(LATER):
        board.approve()
        assert board.asked("minutes") == {"irene", "hana"}
        assert in_seat.post(f"{board.page}/signature").status_code == 303
