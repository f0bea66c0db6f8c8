"""The secretariat learns whom the calls to vote do not seem to reach, and nothing about a secret vote."""

import re
from datetime import UTC, datetime, timedelta

import pytest

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.actions.login import forget_expired, open_session
from govern.people.accounts.models import Appointment, User
from govern.services.notifications.models import Mail
from govern.voting.bylaws.queries.profiles import find_newest_profile
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.queries.unreached import list_unreached
from govern.voting.votes.rules.ballots import MOTION, read_fields
from tests.support import meetings, secrecy
from tests.support import votes as story
from tests.support.pages import has, is_empty, leads_to, text_in
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci

EVERYBODY = {"M01", "M02", "M03"}


def on_day(number):
    return clock.frozen_at(datetime(2026, 11, 20, 9, tzinfo=UTC) + timedelta(days=number))


@pytest.fixture
def house(app, at_d):
    house = story.found(members=sorted(EVERYBODY), weights=False)
    story.adopt(house, story.simple())
    return house


def send():
    db.session.execute(db.update(Mail).where(Mail.sent_at.is_(None)).values(sent_at=clock.now()))
    db.session.commit()


def call(house, *days, is_sent=True):
    """Open a vote of two weeks on each of these days, and return the last."""
    for day in days:
        with on_day(day):
            vote = story.open_now(house, story.prepare(house, find_newest_profile("rule")))
            remind_due()
            if is_sent:
                send()
    return vote


def named(house, day, body_id=None):
    with on_day(day):
        found = {person.user.id for person in list_unreached(body_id)}
    return {code for code, user in house.delegates.items() if user.id in found}


def sign_in(user):
    open_session(user, method="password", address="", browser="")


def follow_link(app, house, code):
    user = house.delegates[code]
    held = list(db.session)
    text = db.session.scalar(db.select(Mail.text).where(Mail.user_id == user.id).order_by(Mail.id.desc()))
    assert app.test_client().post(re.search(r"/ballot-link/\S+", text)[0]).status_code == 303
    database.set_mode(database.WRITE)
    db.session.add_all(held)  # the request has ended the session


def test_people_are_named_to_their_own_body_once_the_third_vote_has_closed(house):
    vote = call(house, 0, 1, 2)
    assert named(house, 15) == set()
    assert named(house, 16, vote.body_id) == EVERYBODY
    assert named(house, 16, vote.body_id + 1) == set()


def test_a_refused_address_is_named_at_once_until_an_email_gets_through(app, house):
    call(house, 0, is_sent=False)
    user = house.delegates["M02"]
    db.session.execute(db.update(Mail).where(Mail.to == user.email).values(given_up_at=clock.now(), last_error="550"))
    assert named(house, 1) == {"M02"}
    call(house, 2, is_sent=False)
    with on_day(2):
        db.session.execute(db.update(Mail).where(Mail.given_up_at.is_(None)).values(sent_at=clock.now()))
    assert named(house, 3) == set()


def test_the_list_says_whose_email_was_refused_and_leads_to_the_person(app, house):
    call(house, 0, is_sent=False)
    user = house.delegates["M02"]
    address = f"/people/{user.id}"
    db.session.execute(db.update(Mail).where(Mail.to == user.email).values(given_up_at=clock.now(), last_error="550"))
    with on_day(1):
        page = app.test_client().as_user(house.staff.user_id).get("/votes/unreached")
    assert "Email not delivered" in page.text
    assert leads_to(page, address)


def test_the_votes_of_one_day_are_one_call_and_an_unsent_email_is_none(house):
    call(house, 0, 1, 1)
    call(house, 2, is_sent=False)
    assert named(house, 30) == set()


def test_a_followed_link_and_a_lasting_session_count_even_after_they_were_deleted(app, house):
    sign_in(house.delegates["M01"])
    call(house, 13, 14, 15)
    with on_day(16):
        follow_link(app, house, "M02")
    with on_day(90):
        forget_expired({})
    assert named(house, 90) == {"M03"}
    call(house, 91, 92)
    assert named(house, 120) == {"M01", "M03"}


def test_a_new_address_and_the_end_of_the_appointment_take_people_off_the_list(house):
    call(house, 0, 1, 2)
    house.delegates["M01"].email = "new@example.org"
    post = db.session.scalar(db.select(Appointment).filter_by(user_id=house.delegates["M02"].id))
    post.ended_at = clock.now()
    assert named(house, 30) == {"M03"}


@pytest.mark.slow
@pytest.mark.parametrize(("earlier", "expected"), [((0, 1, 2), EVERYBODY), ((0, 1), set())])
def test_those_who_took_part_in_a_secret_vote_look_like_those_who_did_not(app, house, monkeypatch, earlier, expected):
    secrecy.quick(monkeypatch)
    call(house, *earlier)
    with on_day(20):
        vote = secrecy.opened(house, code="secret")
        remind_due()
        send()
        follow_link(app, house, "M01")
        sign_in(house.delegates["M02"])
        for code in ("M01", "M02"):
            seal_ballot(house.delegate(code), vote.id, read_fields(MOTION, {"choice": ["yes"]}))
    assert named(house, 21) == expected
    beside = call(house, 22)
    assert named(house, 60) == expected
    with on_day(23):
        cast_ballot(house.delegate("M03"), beside, story.YES)
    assert named(house, 60) == expected - {"M03"}


@pytest.mark.slow
def test_each_page_before_a_notice_names_them_until_their_addresses_are_confirmed(app, house):
    call(house, 0, 1, 2)
    with on_day(20):
        vote = story.prepare(house, find_newest_profile("rule"))
        meeting = meetings.plan({"staff": house.staff}, house.assembly, start=clock.now() + timedelta(days=40))
        pages = (
            f"/votes/{vote.id}/notice",
            f"/votes/{vote.id}/opening?closes_on=2026-12-24",
            f"/meetings/{meeting.id}/call",
        )
        names = {user.id: user.name for user in house.delegates.values()}
        client = app.test_client().as_user(db.session.get(User, house.staff.user_id))
        for address in pages:
            page = client.get(address)
            assert all(name in text_in(page, "unreached-people") for name in names.values())
            assert leads_to(page, "/votes/unreached")
        page = client.get("/votes/unreached")
        for user_id in names:
            confirming = f"/votes/unreached/{user_id}/confirm"
            assert leads_to(page, confirming)
            client.post(confirming)
        assert is_empty(client.get("/votes/unreached"))
        assert not has(client.get(pages[0]), "unreached-people")
