"""Ending one role of a person asks what becomes of each other, so that nobody keeps reading by oversight."""

import pytest

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from tests.support import factories as make
from tests.support.pages import text_in
from tests.support.seats import leave, press

pytestmark = pytest.mark.ci

SUCCESSOR = {"email": "nora@example.org", "name": "Nora New"}


@pytest.fixture
def tess(app, at_d):
    """The keys of a delegate who sits on the board and is treasurer, though not through her seat."""
    make.cluster()
    member = make.member(make.category(), "M01", "North Hospital")
    seat = make.seat(make.body("BOARD", "Board", BodyKind.BOARD), 1, "Treasurer")
    user = make.officer(Role.TREASURER, "Tess Teller")
    keys = {"user": user.id, "member": member.id, "seat_id": seat.id, "secretary": make.staff().id}
    keys["treasurer"] = db.session.scalar(db.select(Appointment.id).filter_by(user_id=user.id))
    keys["delegate"] = make.appointment(user, Capacity.MEMBER, Role.DELEGATE, member_id=member.id).id
    keys["seat"] = make.appointment(user, Capacity.SEAT, Role.SEAT, seat_id=seat.id).id
    db.session.commit()
    return keys


def roles_of(name):
    held = db.select(Appointment.role).join(Appointment.user).where(User.name == name)
    return set(db.session.scalars(held.where(Appointment.ended_at.is_(None))))


def test_a_role_does_not_end_until_each_other_has_an_answer(app, tess):
    secretary = app.test_client().as_user(tess["secretary"])
    answers = {f"role-{tess['seat']}": "stays"}
    assert leave(secretary, tess["user"], tess["delegate"], **answers, **SUCCESSOR).status_code == 422
    assert roles_of("Tess Teller") == {Role.DELEGATE, Role.SEAT, Role.TREASURER}

    answers[f"role-{tess['treasurer']}"] = "ends"
    assert leave(secretary, tess["user"], tess["delegate"], **answers, **SUCCESSOR).status_code == 303
    assert (roles_of("Tess Teller"), roles_of("Nora New")) == ({Role.SEAT}, {Role.DELEGATE})
    assert app.test_client().as_user(tess["user"]).get("/ledger/").status_code == 403


def test_inviting_somebody_to_a_held_seat_asks_too(app, tess):
    secretary = app.test_client().as_user(tess["secretary"])
    page = secretary.get(f"/people/invite?role=seat&target=seat:{tess['seat_id']}")
    page = press(secretary, page, "invite", document="Minutes", **SUCCESSOR)
    assert page.status_code == 422

    answers = {f"role-{tess['delegate']}": "stays", f"role-{tess['treasurer']}": "passes"}
    assert press(secretary, page, "invite", **answers).status_code == 303
    assert (roles_of("Tess Teller"), roles_of("Nora New")) == ({Role.DELEGATE}, {Role.SEAT, Role.TREASURER})


def test_the_list_of_people_leaves_out_the_roles_that_went_with_a_member(app, tess):
    secretary = app.test_client().as_user(tess["secretary"])
    assert "North Hospital" in text_in(secretary.get("/people"), "list")
    move_member(SYSTEM, get_member(tess["member"]), MemberStatus.RESIGNED, on=today_here(), reason="Sold")
    assert "North Hospital" not in text_in(secretary.get("/people"), "list")
