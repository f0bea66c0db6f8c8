"""Nobody locks another person out, no assembly hall locks itself out, and guessing stays bounded."""

import threading
from contextvars import copy_context
from datetime import timedelta

import pytest
from sqlalchemy import func, select

from govern.cli.work import run_round
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import TooManyError
from govern.people.accounts.actions.proofs import Visitor, check_password
from govern.people.accounts.models import SignInLink, User
from govern.people.accounts.routes.session import let_in
from govern.people.accounts.rules.limits import PASSWORD_BY_ACCOUNT, PASSWORD_BY_ACCOUNT_DAY
from govern.people.accounts.rules.sign_in import LINKS_AT_ONCE, LINKS_WINDOW
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.accounts import HASHED, LINK, PASSWORD, found_house, hash_cheaply, is_in, post, sign_in

pytestmark = [pytest.mark.ci, pytest.mark.postgresql]

HALL = 200
"""24 members with their delegates and alternates, guests and the secretariat, behind one Wi-Fi."""


@pytest.fixture
def house(app, monkeypatch):
    hash_cheaply(monkeypatch)
    app.config["WTF_CSRF_ENABLED"] = True
    return found_house()[1]


def from_elsewhere(app, address="198.51.100.9"):
    client = app.test_client()
    client.environ_base["REMOTE_ADDR"] = address
    return client


def guess(app, email, times):
    """A stranger types wrong passwords; returns the answers."""
    return [sign_in(from_elsewhere(app), email, f"wrong password {nth}").status_code for nth in range(times)]


def ask(client, email):
    return post(client, "/sign-in/link", {"email": email})


def test_a_device_the_person_knows_keeps_its_way_in(app, house):
    own = app.test_client()
    sign_in(own, house.email)
    post(own, "/sign-out", page="/account")
    assert guess(app, house.email, 12)[-2:] == [429, 429]
    locked = sign_in(app.test_client(), house.email)
    assert locked.status_code == 429, "a device nobody has seen is a stranger's"
    assert "ask for a sign-in link by email" in locked.text
    assert "/sign-in/link" in locked.text, "with the button for it"
    assert sign_in(own, house.email).status_code == 303
    assert is_in(own)


def test_the_known_device_has_a_limit_of_its_own(app, house):
    own = app.test_client()
    sign_in(own, house.email)
    post(own, "/sign-out", page="/account")
    tries = [sign_in(own, house.email, "mistyped").status_code for _try in range(PASSWORD_BY_ACCOUNT.hits + 1)]
    assert tries == [422] * PASSWORD_BY_ACCOUNT.hits + [429]
    assert sign_in(app.test_client(), house.email).status_code == 303, "and locks nothing else"


def test_the_mark_of_a_device_proves_nothing_and_serves_its_own_people_alone(app, house):
    other = factories.user("Ines Prado", "ines@example.org")
    other.password_hash = HASHED
    db.session.commit()
    thief = from_elsewhere(app)
    sign_in(thief, "ines@example.org")
    post(thief, "/sign-out", page="/account")
    mark = thief.get_cookie("govern-device")
    assert mark.http_only
    assert not is_in(thief), "it opens nothing"
    tries = [sign_in(thief, house.email, "guess").status_code for _try in range(PASSWORD_BY_ACCOUNT.hits + 1)]
    assert tries[-1] == 429
    assert guess(app, house.email, 1) == [429], "counted with the strangers'"
    forged = app.test_client()
    forged.set_cookie("govern-device", mark.value[:-2] + "xx")
    assert sign_in(forged, house.email).status_code == 429


def test_a_ballot_link_makes_no_known_device(app, house):
    with app.test_request_context():
        answer = let_in(db.session.get(User, house.id), method="ballot", next_url="/votes/1")
    cookies = answer.headers.getlist("Set-Cookie")
    assert not any(cookie.startswith("govern-device=") for cookie in cookies)


@pytest.mark.slow
@pytest.mark.repeats("engine_name")
def test_what_a_stranger_may_guess_in_a_day_does_not_grow_with_the_owners_sign_ins(app, house):
    start, wrong = clock.now(), 0
    for quarter in range(7):
        with clock.frozen_at(start + timedelta(minutes=16 * quarter)):
            wrong += guess(app, house.email, PASSWORD_BY_ACCOUNT.hits - 1).count(422)
            sign_in(app.test_client(), house.email)
    assert wrong <= PASSWORD_BY_ACCOUNT_DAY.hits


def test_guesses_sent_at_once_cannot_pass_together(app, house):
    passed = []
    db.session.remove()  # what this test holds would keep the others waiting

    def work(nth):
        with app.app_context():
            try:
                check_password(house.email, f"wrong password {nth}", visitor=Visitor("198.51.100.9"))
                passed.append(nth)
            except TooManyError:
                pass
            finally:
                db.session.remove()

    threads = [threading.Thread(target=copy_context().run, args=(work, nth)) for nth in range(24)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert len(passed) == PASSWORD_BY_ACCOUNT.hits


@pytest.mark.repeats("engine_name")
def test_a_link_asked_for_again_sends_a_few_and_answers_the_same(app, house):
    start = clock.now()
    with clock.frozen_at(start):
        answers = [ask(from_elsewhere(app), house.email) for _time in range(12)]
        assert {(answer.status_code, answer.location) for answer in answers} == {(303, "/sign-in/link-sent")}
        assert run_round(app) == []
        assert db.session.scalar(select(func.count()).select_from(SignInLink)) == LINKS_AT_ONCE
    # Whoever is sent nothing new has a link that works; afterwards new ones come.
    with clock.frozen_at(start + LINKS_WINDOW - timedelta(seconds=1)):
        ask(app.test_client(), house.email)
        assert run_round(app) == []
        mail = db.session.scalars(select(Mail).order_by(Mail.id.desc()).limit(1)).one()
        path, client = LINK.search(mail.text)[1], app.test_client()
        assert post(client, path, page=path).status_code == 303
        assert is_in(client)
    with clock.frozen_at(start + LINKS_WINDOW + timedelta(seconds=1)):
        ask(app.test_client(), house.email)
        assert run_round(app) == []
    assert db.session.scalar(select(func.count()).select_from(SignInLink)) == LINKS_AT_ONCE + 1


@pytest.mark.slow
@pytest.mark.repeats("engine_name")
def test_a_whole_assembly_signs_in_behind_one_address(app, house):
    app.config["WTF_CSRF_ENABLED"] = False
    for nth in range(HALL):
        factories.user(f"Delegate {nth}", f"delegate{nth}@example.org").password_hash = HASHED
    db.session.commit()
    with clock.frozen_at(clock.now()):
        for nth in range(HALL):
            client, email = app.test_client(), f"delegate{nth}@example.org"
            assert client.post("/sign-in/link", data={"email": email}).status_code == 303
            if nth % 8 == 0:
                assert client.post("/sign-in", data={"email": email, "password": "mistyped"}).status_code == 422
            assert client.post("/sign-in", data={"email": email, "password": PASSWORD}).status_code == 303
