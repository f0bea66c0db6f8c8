"""A board whose terms were entered with their last day, in a body that has no usual length of term."""

from datetime import date, time

import pytest
from sqlalchemy import update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.actions.appointment_days import tell_first_day
from govern.people.accounts.actions.term_dates import correct_term
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.rules.term_dates import TermDates
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_ending
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored
from tests.support.online import read_english, work
from tests.support.pages import flashed, has, to_do, wrong_fields
from tests.support.seats import can_chair, holders_shown, leave, press
from tests.support.small_cluster import ZONE

pytestmark = pytest.mark.ci

LAST_DAY = date(2028, 3, 11)


@pytest.fixture
def small(small_cluster):
    db.session.execute(update(Appointment).where(Appointment.seat_id.is_not(None)).values(valid_to=LAST_DAY))
    read_english()
    return small_cluster


def on(day):
    return clock.frozen_at(clock.at_local(date.fromisoformat(day), time(20), ZONE))


def renew(small, **typed):
    office = small.secretary.client()
    return press(office, office.get(f"/bodies/{small.board_id}"), "renewal", document="Assembly", **typed)


@pytest.mark.parametrize("day", ["2028-02-20", "2028-03-20"])
def test_a_renewal_asks_who_and_until_when_even_after_the_last_day(small, day):
    with on(day):
        assert wrong_fields(renew(small, people=small.chair.id)) == ["last_day"]
        assert renew(small, people=[], last_day="2030-03-11").status_code == 422
        assert renew(small, people=small.chair.id, last_day=LAST_DAY).status_code == 422
        assert renew(small, people=small.chair.id, last_day="2030-03-11").status_code == 303
        office = small.secretary.client()
        assert holders_shown(office, small.board_id, "2030-03-11") == {"Presidenta": small.chair.name}
        assert holders_shown(office, small.board_id, "2030-03-12") == {}
        assert can_chair(small.chair.client())


def test_a_post_that_says_neither_who_nor_until_when_renews_nobody(small):
    with on("2028-02-20"):
        refused = small.secretary.client().post(f"/bodies/{small.board_id}/terms", data={"document": "Assembly"})
        assert refused.status_code == 422
        assert {term.last for term in list_terms(body_id=small.board_id)} == {LAST_DAY}


def test_home_keeps_a_lapsed_board_for_a_year_and_its_vacant_chair_for_good(small):
    board = f"/bodies/{small.board_id}"
    with on("2028-03-12"):
        assert to_do(small.secretary.client().get("/"))[board] == "Term of office has ended: Consejo Directivo"
    with on("2029-06-01"):
        assert "Vacant seat: Presidenta" in to_do(small.secretary.client().get("/")).values()
        assert not has(small.secretary.client().get(board), "renewal")


def warnings_on(day):
    with on(day):
        work()
        return Mailbox().take("term-end")


@pytest.mark.slow
@pytest.mark.reads_back("mail:term-end")
def test_one_email_comes_before_terms_end_and_one_after(small):
    assert warnings_on("2028-01-14") == []
    before = warnings_on("2028-01-15")
    assert {mail.to for mail in before} == {small.secretary.email, small.chair.email}
    before[0].says("Sat 11 Mar 2028", "Presidenta: Patricia Núñez")
    assert warnings_on("2028-03-11") == []
    [after] = warnings_on("2028-03-12")
    assert after.to == small.secretary.email
    after.says("These seats are now vacant.")
    assert warnings_on("2028-03-13") == []


@pytest.mark.parametrize("resigns_on", ["2026-11-10", "2026-11-20", "2026-11-30"])
def test_a_substitute_who_is_invited_to_a_vacant_seat_moves_up_for_the_rest_of_its_term(small, resigns_on):
    office = small.secretary.client()
    sara = small.substitute
    assert leave(office, small.treasurer.id, small.treasurer.appointment_id, last_day=resigns_on).status_code == 303
    with on("2027-03-20"):
        office = small.secretary.client()
        page = office.get(f"/people/invite?role=seat&target=seat:{small.treasurer.seat_id}")
        answer = press(office, page, "invite", email=sara.email, name=sara.name, document="Minutes")
        [term] = [term for term in list_terms(user_id=sara.id, day=date(2027, 3, 20)) if term.is_held]
        assert (term.label, term.last, term.appointment.awaits) == ("Tesorero", LAST_DAY, None)
        assert "11 Mar 2028" in flashed(office.get(answer.location), "warn")


def test_moving_up_names_the_renewal_that_it_cancels_and_the_new_seat_lapses_like_any_other(small):
    sara = small.substitute
    with on("2028-02-20"):
        office = small.secretary.client()
        renew(small, people=sara.id, last_day="2030-03-11")
        leave(office, small.treasurer.id, small.treasurer.appointment_id, last_day="2028-02-20")
        page = office.get(f"/people/invite?role=seat&target=seat:{small.treasurer.seat_id}")
        answer = press(office, page, "invite", email=sara.email, name=sara.name, document="Minutes")
        assert "was due to begin on Sun 12 Mar 2028" in flashed(office.get(answer.location), "warn")
    with on("2028-03-20"):
        lapsed = {term.seat_id: user.id for term, user, _last_day in list_ending(small.board_id, date(2028, 3, 20))}
        assert lapsed[small.treasurer.seat_id] == sara.id


def invite_substitute(small, seat_id, **typed):
    office = small.secretary.client()
    page = office.get(f"/people/invite?role=seat&target=seat:{seat_id}")
    sara = small.substitute
    return press(office, page, "invite", email=sara.email, name=sara.name, document="Minutes", **typed)


def seats_of(person, day):
    return [(term.label, term.last) for term in list_terms(user_id=person.id, day=day) if term.is_held]


def test_a_substitute_moves_to_a_seat_that_nobody_ever_held(small):
    office = small.secretary.client()
    press(office, office.get(f"/bodies/{small.board_id}/seats/new"), "main", label="Tercer vocal")
    seat_id = stored(Seat)[-1].id
    assert invite_substitute(small, seat_id, last_day="2026-11-19").status_code == 422
    assert invite_substitute(small, seat_id).status_code == 303
    assert seats_of(small.substitute, date(2026, 11, 21)) == [("Tercer vocal", LAST_DAY)]
    assert stored(Appointment)[-1].awaits is None
    Mailbox().take(to=small.substitute.email)[-1].says("Tercer vocal")


def test_a_substitute_who_moves_to_a_lapsed_seat_keeps_her_own_last_day(small):
    db.session.get(Appointment, small.substitute.appointment_id).valid_to = date(2029, 1, 31)
    db.session.get(Appointment, small.substitute.appointment_id).valid_from = date(2026, 6, 1)
    with on("2028-04-03"):
        invite_substitute(small, small.treasurer.seat_id)
        assert seats_of(small.substitute, date(2028, 4, 4)) == [("Tesorero", date(2029, 1, 31))]


@pytest.mark.parametrize(
    ("own", "expected", "warning"),
    [(date(2029, 1, 31), date(2029, 1, 31), "31 Jan 2029"), (LAST_DAY, None, "no end date")],
)
def test_a_substitute_who_follows_a_finished_term_keeps_what_is_left_of_her_own(small, own, expected, warning):
    sara, tomas = small.substitute, small.treasurer
    db.session.get(Appointment, sara.appointment_id).valid_to = own
    with on("2028-02-20"):
        office = small.secretary.client()
        answer = leave(office, tomas.id, tomas.appointment_id, last_day=LAST_DAY, email=sara.email, name=sara.name)
        assert warning in flashed(office.get(answer.location), "warn")
        assert seats_of(sara, date(2028, 3, 12)) == [("Tesorero", expected)]


def test_a_planned_resignation_leaves_a_vacancy_with_its_own_last_day_and_nothing_to_renew(small):
    tomas = small.treasurer
    db.session.get(Appointment, tomas.appointment_id).valid_to = date(2029, 1, 31)
    leave(small.secretary.client(), tomas.id, tomas.appointment_id, last_day="2026-11-30")
    assert list_ending(small.board_id, date(2026, 11, 30)) == []
    with on("2026-12-01"):
        assert list_ending(small.board_id, date(2026, 12, 1)) == []
        assert "Vacant seat: Tesorero" in to_do(small.secretary.client().get("/")).values()
        invite_substitute(small, tomas.seat_id)
        assert seats_of(small.substitute, date(2026, 12, 2)) == [("Tesorero", date(2029, 1, 31))]


def test_a_successor_who_is_named_before_the_resignation_takes_effect_completes_the_term(small):
    tomas = small.treasurer
    leave(small.secretary.client(), tomas.id, tomas.appointment_id, last_day="2026-11-30")
    invite_substitute(small, tomas.seat_id, holder_last_day="2026-11-30")
    assert seats_of(small.substitute, date(2026, 12, 1)) == [("Tesorero", LAST_DAY)]


def test_a_withdrawn_resignation_can_be_renewed_again(small):
    tomas = small.treasurer
    leave(small.secretary.client(), tomas.id, tomas.appointment_id, last_day="2026-11-30")
    term = db.session.get(Appointment, tomas.appointment_id)
    correct_term(SYSTEM, term, TermDates(term.valid_from, LAST_DAY), reason="He stays")
    assert term in [row.Appointment for row in list_ending(small.board_id, LAST_DAY)]


def test_home_does_not_call_a_lapsed_term_due(small):
    with on("2028-03-14"):
        assert "last day: Sat 11 Mar" in " ".join(small.secretary.client().get("/").text.split())


def test_a_late_email_on_the_first_day_names_that_day_and_none_follows_the_last(small):
    term = db.session.get(Appointment, small.treasurer.appointment_id)
    job = {"appointment": term.id, "day": term.valid_from.isoformat()}
    with on("2028-03-12"):
        tell_first_day(job)
        assert Mailbox().take("begins") == []
    tell_first_day(job)
    [mail] = Mailbox().take("begins")
    mail.says("Your role began on Thu 12 Mar 2026")
