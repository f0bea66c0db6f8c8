"""Who held which office and seat when, and what happens when a term of office ends."""

import re
from contextlib import contextmanager
from datetime import UTC, date, datetime

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.terms import list_terms
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.tasks.actions.tasks import assign_task
from tests.support import factories
from tests.support.edits import seen
from tests.support.pages import leads_to, refusal, text_in
from tests.support.seats import end_on_page, press, renew

pytestmark = pytest.mark.ci


@contextmanager
def on(year, month, day):
    """The clock stands at noon of this day."""
    with clock.frozen_at(datetime(year, month, day, 12, tzinfo=UTC)):
        yield


@pytest.fixture
def board(app):
    """A board of two since January 2027: Irene Sol presides, Ada Reis sits for Hotel Miramar."""
    with on(2027, 1, 10):
        factories.cluster()
        staff, body = factories.staff(), factories.body("BOARD", "Board", BodyKind.BOARD)
        hotel = factories.member(factories.category(), "M01", "Hotel Miramar")
        chair = factories.seat(body, 1, "Chair", is_chair=True)
        seat = factories.seat(body, 2, "Board: Hotel Miramar", member_id=hotel.id)
        first = {"valid_from": date(2027, 1, 10)}
        irene, ada = factories.user("Irene Sol"), factories.delegate(hotel, "Ada Reis", **first)
        for role in (Role.SEAT, Role.CHAIR):
            factories.appointment(irene, Capacity.SEAT, role, seat_id=chair.id, **first)
        factories.appointment(ada, Capacity.SEAT, Role.SEAT, seat_id=seat.id, **first)
        db.session.commit()
        return {
            "staff": staff.id,
            "body": body.id,
            "hotel": hotel.id,
            "seat": seat.id,
            "ada": ada.id,
            "irene": irene.id,
        }


def people_on(app, board, address, day=""):
    """Who holds what there on ``day``, or today."""
    text = app.test_client().as_user(board["staff"], "staff").get(f"{address}?on={day}").text
    return [name for name in ("Irene Sol", "Ada Reis", "Bo Lind") if f"<bdi>{name}</bdi>" in held_in(text)]


def held_in(text):
    """The part of a page that says who holds what, without earlier holders."""
    return re.split('id="(?:seats|people|terms)"', text)[1].partition('id="earlier"')[0]


def test_a_body_shows_who_sat_there_on_a_day(app, board):
    with on(2029, 3, 2):
        old = db.session.scalar(db.select(Appointment).filter_by(user_id=board["ada"], seat_id=board["seat"]))
        end_appointment(SYSTEM, old)
        factories.appointment(
            factories.user("Bo Lind"), Capacity.SEAT, Role.SEAT, seat_id=board["seat"], valid_from=date(2029, 3, 3)
        )
        db.session.commit()
        page = f"/bodies/{board['body']}"
        assert people_on(app, board, page) == ["Irene Sol"], "replaced today, and the new one begins tomorrow"
        assert "Ada Reis" in app.test_client().as_user(board["staff"], "staff").get(page).text, "an earlier holder"
        assert people_on(app, board, page, "2029-03-01") == ["Irene Sol", "Ada Reis"]
        assert people_on(app, board, page, "2029-03-03") == ["Irene Sol", "Bo Lind"]
        assert people_on(app, board, page, "2026-12-31") == []


def test_a_seat_and_an_office_end_on_the_day_a_member_leaves(app, board):
    """Nobody ended the appointments: that the member left did."""
    with on(2028, 6, 1):
        move_member(SYSTEM, get_member(board["hotel"]), MemberStatus.RESIGNED, on=date(2028, 7, 1), reason="Closed")
        db.session.commit()
    with on(2030, 1, 1):
        for page in (f"/bodies/{board['body']}", f"/members/{board['hotel']}/history"):
            assert "Ada Reis" in people_on(app, board, page, "2028-06-30")
            assert "Ada Reis" not in people_on(app, board, page, "2028-07-01")


def test_a_term_that_has_not_begun_is_named_when_a_member_leaves(app, board):
    with on(2028, 6, 1):
        seat = factories.seat(db.session.get(Seat, board["seat"]).body, 3, "Presidenta")
        ada = db.session.get(User, board["ada"])
        appointment = factories.appointment(ada, Capacity.SEAT, Role.SEAT, seat_id=seat.id, valid_from=date(2028, 8, 1))
        db.session.commit()
        key = appointment.id
        staff = app.test_client().as_user(board["staff"], "staff")
        leaving = f"/members/{board['hotel']}/leaving"
        assert "Presidenta" in staff.get(leaving).text
        assert leads_to(staff.get("/people"), f"/people/{board['ada']}/leaving?appointment={key}")
        assert end_on_page(staff, key).status_code == 303
        staff.get("/people")
        assert "Presidenta" not in staff.get(leaving).text


def test_a_term_is_not_held_for_a_member_that_left_before_it_began(board):
    with on(2028, 6, 1):
        hotel = db.session.get(Member, board["hotel"])
        name = hotel.name
        seat = factories.seat(db.session.get(Seat, board["seat"]).body, 3, "Presidenta")
        ada = db.session.get(User, board["ada"])
        factories.appointment(ada, Capacity.SEAT, Role.SEAT, seat_id=seat.id, valid_from=date(2028, 8, 1))
        assert list_terms(user_id=ada.id)[0].label == f"Presidenta ({name})"
        move_member(SYSTEM, hotel, MemberStatus.EXCLUDED, on=date(2028, 6, 1), reason="Decided", document="2028-004")
        assert list_terms(user_id=ada.id)[0].label == "Presidenta"


def test_a_person_shows_what_it_held(app, board):
    with on(2028, 6, 1):
        own = app.test_client().as_user(board["ada"])
        text = own.get(f"/people/{board['ada']}").text
        assert text.count("Hotel Miramar</bdi><small>") == 2
        assert own.get(f"/people/{board['irene']}").status_code == 403
        assert app.test_client().as_user(board["staff"], "staff").get(f"/people/{board['irene']}").status_code == 200


def sits(app, board, name):
    """Whether somebody sits in the body today."""
    return name in people_on(app, board, f"/bodies/{board['body']}")


def home_of(app, person, role=""):
    """What waits for somebody."""
    return app.test_client().as_user(person, role).get("/").text


@pytest.fixture
def two_years(app, board):
    """The by-laws give the board terms of two years; nobody leaves a seat because of that."""
    with on(2027, 2, 1):
        staff = app.test_client().as_user(board["staff"], "staff")
        rules = {"most": "0", "term_months": "24", "stays": "y"}
        page = f"/bodies/{board['body']}"
        assert staff.post(f"{page}/limit", data=rules | seen(staff, page)).status_code == 303
    return board


def test_a_term_of_two_years_ends_on_the_day_before_it_began(app, two_years):
    with on(2027, 3, 1):
        text = app.test_client().as_user(two_years["staff"], "staff").get(f"/bodies/{two_years['body']}").text
        assert held_in(text).count("until Tue 9 Jan 2029") == 2


@pytest.mark.slow
def test_holder_and_secretariat_are_reminded_before_a_term_ends(app, two_years):
    said, ada = "Term of office ends: Board", (two_years["ada"], f"seat:{two_years['seat']}")
    with on(2028, 11, 1):
        assert said not in home_of(app, two_years["staff"], "staff")
        assert said not in home_of(app, *ada)
    with on(2028, 12, 1):
        assert said in home_of(app, two_years["staff"], "staff")
        assert said in home_of(app, *ada)
    with on(2029, 2, 1):
        assert sits(app, two_years, "Ada Reis"), "stays until replaced"
        said = "Term of office has ended: Board"
        assert said in home_of(app, two_years["staff"], "staff")
        assert said not in home_of(app, *ada), "nothing is left that she could do"


def test_the_page_of_the_year_counts_terms_after_which_people_stay(app, two_years):
    with on(2028, 12, 1):
        staff = app.test_client().as_user(two_years["staff"], "staff")
        assert "0 of 2 seats" in text_in(staff.get("/year?year=2029"), "parts")
        renew(staff, two_years["body"], document="Decision 2028-011")
        assert "2 of 2 seats" in text_in(staff.get("/year?year=2029"), "parts")


def test_who_stayed_after_the_term_leaves_when_somebody_follows(app, two_years):
    with on(2029, 2, 1):
        staff = app.test_client().as_user(two_years["staff"], "staff")
        bo = {"email": "bo@example.org", "name": "Bo Lind", "role": "seat", "target": f"seat:{two_years['seat']}"}
        asked = staff.post("/people/invite", data=bo | {"document": "Election of 2029"})
        assert "Ada Reis currently holds this seat" in refusal(asked)
        other_roles = re.findall(r'name="(role-\d+)"', asked.text)
        assert press(staff, asked, "invite", **dict.fromkeys(other_roles, "stays")).status_code == 303
        assert not sits(app, two_years, "Ada Reis"), "the seat is the successor's before they accept"
        factories.accept(app, "bo@example.org")
        assert sits(app, two_years, "Bo Lind")
        assert not sits(app, two_years, "Ada Reis")
        assert "until Fri 31 Jan 2031" in staff.get(f"/bodies/{two_years['body']}").text


def test_the_same_people_are_given_another_term(app, two_years):
    with on(2028, 12, 1):
        staff, page = app.test_client().as_user(two_years["staff"], "staff"), f"/bodies/{two_years['body']}"
        assert leads_to(home_of(app, two_years["staff"], "staff"), page)
        assert "Enter the decision" in staff.post(f"{page}/terms", data={"document": ""}).text
        assert renew(staff, two_years["body"], document="Decision 2028-011").status_code == 303
        assert not leads_to(home_of(app, two_years["staff"], "staff"), page)
        assert "until Thu 9 Jan 2031" in staff.get(f"{page}?on=2029-01-10").text
        assert "No terms of office are due to end soon" in staff.post(f"{page}/terms", data={"document": "Again"}).text
    with on(2029, 1, 10):
        assert sits(app, two_years, "Ada Reis")
        assert sits(app, two_years, "Irene Sol")


def test_a_term_can_end_whether_or_not_somebody_follows(app, board):
    """A by-law may say that nobody stays: then the seat is vacant, and the secretariat is told."""
    with on(2027, 2, 1):
        staff, page = app.test_client().as_user(board["staff"], "staff"), f"/bodies/{board['body']}"
        staff.post(f"{page}/limit", data={"most": "0", "term_months": "12"} | seen(staff, page))
        end_appointment(SYSTEM, db.session.scalar(db.select(Appointment).filter_by(seat_id=board["seat"])))
        db.session.commit()
        assert "Vacant seat: Board: Hotel Miramar" in home_of(app, board["staff"], "staff")
        ada = {"email": db.session.get(User, board["ada"]).email, "name": "Ada Reis", "role": "seat"}
        staff.post("/people/invite", data=ada | {"target": f"seat:{board['seat']}", "document": "Letter"})
        factories.accept(app, ada["email"])
    with on(2028, 1, 31):
        assert sits(app, board, "Ada Reis")
    with on(2028, 2, 1):
        assert not sits(app, board, "Ada Reis")
        assert "Vacant seat: Board: Hotel Miramar" in home_of(app, board["staff"], "staff")


def test_a_successor_reads_what_is_open_and_who_was_there_before(app, board):
    """Nobody writes it: the task of the board, its next meeting and the last holder are on record."""
    with on(2029, 3, 2):
        seat, today = db.session.get(Seat, board["seat"]), date(2029, 3, 2)
        staff = factories.actor_of(db.session.get(User, board["staff"]), Capacity.STAFF, Role.SECRETARIAT)
        assign_task(staff, title="Compare the offers", body_id=board["body"], due_on=date(2029, 6, 1))
        former = db.session.scalar(db.select(Appointment).filter_by(seat_id=seat.id))
        end_appointment(SYSTEM, former)
        before = former.id
        bo = factories.user("Bo Lind")
        appointment = factories.appointment(bo, Capacity.SEAT, Role.SEAT, seat_id=seat.id, valid_from=today)
        key, successor = appointment.id, bo.id
        db.session.commit()
        own = app.test_client().as_user(successor)
        (address,) = re.findall(r'href="(/appointments/\d+/hand-over[^"]*)"', own.get(f"/people/{successor}").text)
        text = own.get(address).text
        assert all(said in text for said in ("Compare the offers", "Ada Reis", "Fri 2 Mar 2029"))
        assert '<a class="btn" href="/year"' in text
        assert f'href="/people/{successor}"' in own.get("/year").text
        ada = app.test_client().as_user(board["ada"])
        for office in (key, before):  # what waits there is no business of hers any more
            assert ada.get(f"/appointments/{office}/hand-over").status_code == 403
        assert f"/{before}/hand-over" not in ada.get(f"/people/{board['ada']}").text
