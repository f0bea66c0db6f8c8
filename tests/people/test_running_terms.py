"""Somebody who was elected before the cluster came to Govern keeps the term that began then."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment
from govern.people.bodies.rules import BodyKind
from tests.support import factories
from tests.support.pages import refusal

pytestmark = pytest.mark.ci


@pytest.fixture
def seat(app, at_d):
    factories.cluster()
    board = factories.body("BD", "Board", BodyKind.BOARD)
    board.term_months = 36
    return factories.seat(board, 1, "President")


def invite(app, seat, since, **others):
    typed = {"email": "ana@example.org", "name": "Ana Reis", "role": "seat", "target": f"seat:{seat.id}"}
    staff = app.test_client().as_user(factories.staff().id, "staff")
    return staff.post("/people/invite", data=typed | {"document": "Minutes", "since": since} | others)


def test_the_term_counts_from_the_real_first_day(app, seat):
    assert invite(app, seat, "2025-05-20").status_code == 303
    held = db.session.scalars(select(Appointment).where(Appointment.seat_id.is_not(None))).one()
    assert (held.valid_from, held.term_to or held.valid_to) == (date(2025, 5, 20), date(2028, 5, 19))


def test_a_term_that_is_over_is_not_entered_as_running(app, seat):
    seat.body.stays = False
    assert "19 May 2023" in refusal(invite(app, seat, "2020-05-20"))


def test_a_seat_is_not_given_for_days_on_which_somebody_else_held_it(app, seat):
    factories.appointment(factories.user("Ada"), Capacity.SEAT, Role.SEAT, seat_id=seat.id, valid_to=date(2025, 5, 20))
    assert "Ada holds this position" in refusal(invite(app, seat, "2025-05-20"))


@pytest.mark.parametrize(
    "others", [{"since": "2027-05-20"}, {"since": "2025-05-20", "role": "secretariat", "target": ""}]
)
def test_only_a_seat_that_is_held_already_has_an_earlier_first_day(app, seat, others):
    assert "Leave “In office since” empty" in refusal(invite(app, seat, **others))
