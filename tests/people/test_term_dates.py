"""The dates of a term are corrected with a reason, and added days are checked like an appointment."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_appointment, get_user, list_holders
from govern.people.accounts.queries.term_dates import find_term_request
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.people.accounts.signals import any_elected
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.audit.queries.payloads import find_last_payload
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.edits import post_seen
from tests.support.mailbox import Mailbox
from tests.support.moving_in import mails_after_work
from tests.support.pages import flashed, leads_to, refusal

pytestmark = pytest.mark.ci

FIRST = date(2025, 1, 1)


class Board:
    """Clara holds the chair's seat by two appointments, until the end of 2026."""

    def __init__(self, app):
        factories.cluster()
        body = factories.body("B", "Board", BodyKind.BOARD)
        self.seats = [factories.seat(body, place, f"Seat {place}", is_chair=place == 1).id for place in (1, 2)]
        clara = factories.user("Clara Stein", "clara@example.org")
        self.clara_id = clara.id
        self.seat(clara, valid_to=date(2026, 12, 31))
        self.term = self.seat(clara, role=Role.CHAIR, valid_to=date(2026, 12, 31))
        self.staff_id = factories.staff().id
        self.staff = app.test_client().as_user(self.staff_id, "staff")

    def seat(self, user, place=0, role=Role.SEAT, **given):
        return factories.appointment(
            user, Capacity.SEAT, role, seat_id=self.seats[place], **{"valid_from": FIRST} | given
        ).id

    def correct(self, last, first=FIRST, term=None, reason="See the minutes."):
        data = {"first_day": first, "last_day": last, "reason": reason}
        return post_seen(self.staff, f"/people/terms/{term or self.term}/dates", data)

    def last_days(self):
        return set(db.session.scalars(select(Appointment.valid_to).filter_by(user_id=self.clara_id, kind="seat")))

    def has_chair(self):
        return bool(list_holders({Role.CHAIR}, today_here()))


@pytest.fixture
def board(app, at_d):
    return Board(app)


@pytest.mark.reads_back("mail:term-corrected")
def test_a_correction_is_logged_and_announced(board):
    colleague = factories.staff("Samir Okoye").email
    for page in ("/bodies/1", f"/people/{board.clara_id}"):
        assert leads_to(board.staff.get(page), f"/people/terms/{board.term}/dates")
    assert board.correct("2027-06-30").status_code == 303
    assert board.last_days() == {date(2027, 6, 30)}
    logged = find_last_payload("appointment.corrected")["with"]
    assert logged["before"]["last_day"] == "2026-12-31"
    assert logged["after"]["last_day"] == "2027-06-30"
    box = Mailbox()
    for reader in ("clara@example.org", colleague):
        box.one("term-corrected", to=reader).says("Seat 1, Board", "31 Dec 2026", "30 Jun 2027", "See the minutes.")


def test_bad_input_changes_nothing(board):
    for last in ("2024-12-31", "2026-12-31", "9999-12-31", "soon"):
        assert refusal(board.correct(last))
    assert refusal(board.correct("2027-06-30", reason=" "))
    assert board.last_days() == {date(2026, 12, 31)}


def test_rights_follow_the_last_day(board):
    board.correct("2026-11-19")
    assert not board.has_chair()
    board.correct("2026-11-20")
    assert board.has_chair()


def test_only_a_later_last_day_revives_an_ended_term_and_not_without_an_address(board):
    end_appointment(SYSTEM, get_appointment(board.term))
    assert board.correct("2026-11-20", first="2025-02-01").status_code == 303
    assert not board.has_chair()
    get_user(board.clara_id).email = NO_ADDRESS
    assert "does not have an account" in refusal(board.correct("2026-12-31"))
    get_user(board.clara_id).email = "clara@example.org"
    board.correct("2026-12-31")
    assert board.has_chair()


def test_a_term_cannot_reach_into_another(board):
    board.seat(factories.user("Next Holder"), valid_from=date(2027, 2, 1))
    board.seat(factories.user("Last Holder"), valid_from=date(2020, 1, 1), valid_to=date(2024, 6, 30))
    assert "Next Holder" in refusal(board.correct("2027-02-01"))
    assert "Last Holder" in refusal(board.correct("2026-12-31", first="2024-06-30"))
    assert board.correct("2027-01-31", first="2024-07-01").status_code == 303


def test_the_limit_of_seats_holds_on_every_added_day(board):
    member = factories.member(factories.category(), name="Sorriso")
    db.session.get_one(Body, 1).most_seats = 1
    factories.appointment(get_user(board.clara_id), Capacity.MEMBER, Role.ALTERNATE, member_id=member.id)
    board.seat(factories.delegate(member), place=1, valid_from=date(2028, 1, 1))
    assert "Sorriso" in refusal(board.correct("2028-01-01"))


def test_nobody_lengthens_their_own_term(board):
    own = board.seat(get_user(board.staff_id), place=1, valid_to=date(2026, 12, 31))
    assert "your own" in refusal(board.correct("", term=own))


def test_a_holder_who_stays_until_followed_still_does(board):
    term = board.seat(factories.user(), place=1, term_to=date(2026, 12, 31))
    board.correct("2027-03-31", term=term)
    assert get_appointment(term).term_to == date(2027, 3, 31)
    assert get_appointment(term).valid_to is None


def test_the_first_day_is_announced_on_the_corrected_day_only(board):
    board.correct("2026-12-31", first="2026-12-01")
    board.correct("2026-12-31", first="2026-12-05")
    for day, is_told in ((1, False), (5, True)):
        with clock.frozen_at(datetime(2026, 12, day, 18, tzinfo=UTC)):
            assert (f"begins:{board.term}" in mails_after_work()) is is_told


def test_the_second_person_is_not_the_holder_and_agrees_to_what_they_saw(app, board):
    def agree(user_id, dates="2025-01-01/2027-06-30"):
        client = app.test_client().as_user(user_id)
        page = client.post(f"/people/terms/{board.term}/agree", data={"dates": dates}, follow_redirects=True)
        return flashed(page, "warn")

    any_elected.connect(app, lambda _ids: True)
    colleague = factories.staff("Samir Okoye").id
    board.correct("2027-06-30")
    assert "your own" in agree(board.clara_id)
    assert "request has changed" in agree(colleague, "2025-01-01/2027-01-31")
    end_appointment(SYSTEM, get_appointment(board.term))
    assert "term of office has changed" in agree(colleague)
    assert board.last_days() == {date(2026, 12, 31)}


@pytest.mark.parametrize("first", [date(2024, 12, 1), date(2025, 2, 1)])
def test_only_the_first_day_of_a_term_without_an_end_is_corrected(board, first):
    term = board.seat(factories.user("Dora Lenz"), place=1)
    assert board.correct("", first=first, term=term).status_code == 303
    assert (get_appointment(term).valid_from, get_appointment(term).valid_to) == (first, None)


def test_the_second_person_can_refuse_and_the_dates_stay(app, board):
    any_elected.connect(app, lambda _ids: True)
    colleague = app.test_client().as_user(factories.staff("Samir Okoye").id)
    board.correct("2027-06-30")
    assert find_term_request(get_appointment(board.term))
    colleague.post(f"/people/terms/{board.term}/keep", data={"dates": "2025-01-01/2027-06-30"})
    assert find_term_request(get_appointment(board.term)) is None
    assert board.last_days() == {date(2026, 12, 31)}
