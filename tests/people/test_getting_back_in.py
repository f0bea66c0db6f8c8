"""A forgotten password and a lost mailbox. Neither gives an account to anybody else."""

from datetime import timedelta
from types import SimpleNamespace
from urllib.parse import urlsplit

import pyotp
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts import keys
from govern.people.accounts.actions.auth_methods import change_password
from govern.people.accounts.models import Appointment, Rescue, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.sign_in import RESCUE_WAIT
from govern.people.members.models import Member
from govern.services.jobs.actions.queue import run_due
from govern.voting.secret_ballots.models import BallotBox, KeyHolder
from tests.support import factories
from tests.support import votes as story
from tests.support.accounts import HASHED, PASSWORD, hash_cheaply, is_in, sign_in
from tests.support.bills import submit
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored
from tests.support.pages import hidden, leads_to, refusal, text_in

pytestmark = pytest.mark.ci

OLD, NEW = "ana@old.example", "ana@new.example"


@pytest.fixture
def house(app, at_d, monkeypatch):
    """Ana votes for M01, which has her address among its own. Two people are in the secretariat."""
    hash_cheaply(monkeypatch)
    house = story.found(members=["M01", "M02"], weights=False)
    house.rule = story.adopt(house, story.simple())
    ana = house.delegates["M01"]
    ana.email = OLD
    ana.password_hash = HASHED
    house.members["M01"].email = f"accounts@old.example, {OLD}"
    house.members["M02"].email = OLD
    house.ana = ana.id
    house.asker = app.test_client().as_user(house.staff.user_id, "staff")
    house.second = app.test_client().as_user(factories.staff("Samir Okoye").id, "staff")
    return house


def path_of(mail):
    return urlsplit(mail.button).path


def address_of(house):
    db.session.expire_all()
    return get_user(house.ana).email


def ask(house, email=NEW):
    return house.asker.post(f"/people/{house.ana}/lost-mailbox", data={"email": email, "reason": "I called her"})


def confirm(client):
    return client.post(f"/people/second-step/{stored(Rescue)[-1].id}/confirm")


def agree_to_rescue(house):
    """Return the links that the old and the new address get."""
    assert ask(house).status_code == 303
    assert confirm(house.second).status_code == 303
    box = Mailbox()
    box.one("rescue-asked", to=OLD).says(NEW)
    new = box.one("address", to=NEW)
    new.says("Sat 21 Nov 2026, 03:00 (Chicago)")
    return SimpleNamespace(stop=path_of(box.one("rescue-due", to=OLD)), new=path_of(new))


def a_day_later():
    return clock.frozen_at(clock.now() + RESCUE_WAIT)


@pytest.mark.parametrize("has_second_step", [False, True])
def test_a_forgotten_password_ends_with_a_new_one(app, house, has_second_step):
    secret = keys.new_totp_secret()
    get_user(house.ana).totp_secret = secret if has_second_step else None
    ana = app.test_client()
    assert leads_to(ana.get("/sign-in"), "/sign-in/forgotten")
    submit(ana, "/sign-in/forgotten", "forgotten", email=OLD)
    run_due()
    mail = Mailbox().one("sign-in-link", to=OLD)
    mail.says("Choose a password")
    page = ana.post(path_of(mail)).location
    if has_second_step:
        assert not is_in(ana)
        page = ana.post(page, data={"code": pyotp.TOTP(secret).at(clock.now())}).location
    submit(ana, page, "password-form", password="nine loud lighthouses")
    assert sign_in(app.test_client(), OLD, "nine loud lighthouses").status_code == 303


def test_with_her_password_she_needs_only_the_new_mailbox_and_her_member_follows(app, house):
    ana = app.test_client().as_user(house.ana)
    assert "incorrect" in refusal(ana.post("/account/address", data={"email": NEW, "password": "a wrong guess"}))
    ana.post("/account/address", data={"email": NEW, "password": PASSWORD})
    box = Mailbox()
    link = path_of(box.one("address", to=NEW))
    assert address_of(house) == OLD
    app.test_client().post(link)
    assert address_of(house) == NEW
    box.one("account", to=OLD).says(NEW)
    assert [member.email for member in stored(Member)] == [f"accounts@old.example, {NEW}", OLD]


def test_a_mailbox_that_a_colleague_still_uses_stays_the_members(app, house):
    factories.delegate(house.members["M01"], role=Role.ALTERNATE).email = OLD
    app.test_client().as_user(house.ana).post("/account/address", data={"email": NEW, "password": PASSWORD})
    app.test_client().post(path_of(Mailbox().one("address", to=NEW)))
    assert (address_of(house), stored(Member)[0].email) == (NEW, f"accounts@old.example, {OLD}")


def test_a_password_that_a_session_has_just_chosen_does_not_stand_in_for_the_old_mailbox(app, house):
    change_password(factories.actor_of(get_user(house.ana)), get_user(house.ana), HASHED, keep=0)
    app.test_client().as_user(house.ana).post("/account/address", data={"email": NEW, "password": PASSWORD})
    box = Mailbox()
    app.test_client().post(path_of(box.one("address", to=NEW)))
    assert address_of(house) == OLD
    box.one("address", to=OLD)


def test_a_new_password_ends_the_link_that_the_old_one_asked_for(app, house):
    app.test_client().as_user(house.ana).post("/account/address", data={"email": NEW, "password": PASSWORD})
    link = path_of(Mailbox().one("address", to=NEW))
    get_user(house.ana).password_hash = keys.hash_password("nine loud lighthouses")
    assert app.test_client().post(link).status_code == 404


def test_two_people_and_a_day_replace_the_address_and_leave_the_second_step(app, house):
    get_user(house.ana).totp_secret = keys.new_totp_secret()
    people = len(stored(User))
    old_session = app.test_client().as_user(house.ana)
    assert leads_to(house.asker.get(f"/members/people/{house.ana}/edit"), f"/people/{house.ana}/lost-mailbox")
    links = agree_to_rescue(house)
    assert NEW in house.second.get(f"/people/{house.ana}/lost-mailbox").text
    assert "can be confirmed from" in refusal(app.test_client().post(links.new))
    with a_day_later():
        assert sign_in(app.test_client(), OLD).location == "/sign-in/second-step"
        assert app.test_client().post(links.new).status_code == 303
        assert not is_in(old_session)
        assert app.test_client().post(links.new).status_code == 404
    ana = get_user(house.ana)
    assert (ana.email, ana.password_hash, ana.totp_secret is None) == (NEW, None, False)
    assert (len(stored(User)), stored(Member)[0].email) == (people, f"accounts@old.example, {NEW}")


def test_the_old_address_stops_it(app, house):
    links = agree_to_rescue(house)
    assert NEW in app.test_client().get(links.stop).text
    app.test_client().post(links.stop)
    with a_day_later():
        assert app.test_client().post(links.new).status_code == 404
    assert address_of(house) == OLD


def test_the_secretariat_neither_takes_the_address_nor_agrees_with_itself(house):
    assert "belongs to the secretariat" in refusal(ask(house, get_user(house.staff.user_id).email))
    ask(house)
    assert confirm(house.asker).status_code == 422
    assert Mailbox().take(to=NEW) == []


def test_nobody_asks_while_she_can_vote(house):
    story.open_now(house, story.prepare(house, house.rule))
    assert "open vote" in text_in(house.asker.get(f"/people/{house.ana}/lost-mailbox"), "not-now")
    assert "open vote" in refusal(ask(house))


def test_a_vote_that_opens_during_the_wait_holds_the_change_back_until_it_is_over(app, house):
    vote = story.prepare(house, house.rule)
    staff = house.staff
    vote_id = vote.id
    links = agree_to_rescue(house)
    story.open_now(SimpleNamespace(staff=staff), db.session.get_one(type(vote), vote_id), days=10)
    with a_day_later():
        assert "open vote" in refusal(app.test_client().post(links.new))
    with clock.frozen_at(clock.now() + timedelta(days=12)):
        assert app.test_client().post(links.new).status_code == 303


def test_nobody_asks_while_she_holds_a_key(house):
    vote = story.prepare(house, house.rule)
    factories.add(BallotBox(vote_id=vote.id))
    factories.add(KeyHolder(vote_id=vote.id, user_id=house.ana))
    assert "key holder" in refusal(ask(house))


def test_an_auditor_who_stands_in_reads_the_new_address(app, house):
    colleague = next(each for each in stored(Appointment) if each.user.name == "Samir Okoye")
    colleague.ended_at = clock.now()
    auditor = app.test_client().as_user(factories.officer(Role.AUDITOR).id)
    ask(house)
    page = f"/requests/rescue-{stored(Rescue)[-1].id}"
    shown = auditor.get(page)
    assert NEW in shown.text
    assert auditor.post(page, data={"answer": "agree"} | hidden(shown, "seen")).status_code == 303
    Mailbox().one("address", to=NEW)
