"""Phone and recovery codes are lost: two people of the secretariat, a mail to the owner, and a day's wait."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select, update

from govern import database
from govern.cli.unlocking import unlock
from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts import keys
from govern.people.accounts.actions.auth_methods import stop_second_step
from govern.people.accounts.models import Appointment, Rescue, User
from govern.people.accounts.rules.sign_in import RESCUE_WAIT
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.accounts import found_house, hash_cheaply, is_in, post, sign_in
from tests.support.commands import invoke
from tests.support.pages import flashed

pytestmark = pytest.mark.ci

LINK = re.compile(r"http://127\.0\.0\.1:8000(/\S+)")


@pytest.fixture
def house(app, monkeypatch):
    """(delegate with a second step, first of the secretariat, second of the secretariat)."""
    hash_cheaply(monkeypatch)
    app.config["WTF_CSRF_ENABLED"] = True
    _member, delegate, first = found_house()
    second = factories.staff("Samir Okoye").id
    db.session.get_one(User, delegate.id).totp_secret = keys.new_totp_secret()
    db.session.commit()
    return delegate, first.id, second


def staff(app, person):
    return app.test_client().as_user(person, "staff")


def ask(app, person, user_id, reason="Called her at the number of the clinic"):
    at = f"/people/{user_id}/second-step"
    return post(staff(app, person), at, {"reason": reason}, page=at)


def confirm(app, person, user_id, deed="confirm"):
    key = db.session.scalar(select(Rescue.id).order_by(Rescue.id.desc()))
    return post(staff(app, person), f"/people/second-step/{key}/{deed}", page=f"/people/{user_id}/second-step")


def newest_mail(to):
    return db.session.scalars(select(Mail).where(Mail.to == to).order_by(Mail.id.desc()).limit(1)).one()


def test_two_people_and_a_day_take_the_second_step_away(app, house):
    delegate, first, second = house
    start = clock.now()
    with clock.frozen_at(start):
        assert ask(app, first, delegate.id).status_code == 303
        assert "will be removed" in newest_mail(delegate.email).subject, "the owner is told at once"
        assert confirm(app, first, delegate.id).status_code == 422, "whoever asked is no second person"
        assert confirm(app, second, delegate.id).status_code == 303
        assert sign_in(app.test_client(), delegate.email).location == "/sign-in/second-step"
    with clock.frozen_at(start + RESCUE_WAIT - timedelta(seconds=1)):
        assert sign_in(app.test_client(), delegate.email).location == "/sign-in/second-step"
    with clock.frozen_at(start + RESCUE_WAIT):
        client = app.test_client()
        assert sign_in(client, delegate.email).location == "/"
        assert is_in(client)
        assert "no longer need a code" in newest_mail(delegate.email).text
    told = db.session.scalars(select(AuditEntry.action).where(AuditEntry.action.like("second_step.%")))
    assert list(told) == ["second_step.rescue_asked", "second_step.rescue_confirmed", "second_step.stopped"]


def test_the_owner_stops_it_without_signing_in(app, house):
    delegate, first, second = house
    ask(app, first, delegate.id)
    confirm(app, second, delegate.id)
    path = LINK.search(newest_mail(delegate.email).text)[1]
    client = app.test_client()
    assert "Cancel the request" in client.get(path).text
    assert post(client, path, page=path).status_code == 303
    assert client.get(path).status_code == 410
    assert client.get(path + "x").status_code == 404
    with clock.frozen_at(clock.now() + RESCUE_WAIT * 2):
        assert sign_in(app.test_client(), delegate.email).location == "/sign-in/second-step"


def test_nobody_of_the_secretariat_is_one_of_the_two_for_the_own_account(app, house):
    _delegate, first, second = house
    third = factories.staff("Petra Lund").id
    db.session.get_one(User, first).totp_secret = keys.new_totp_secret()
    db.session.commit()
    assert "your own account" in staff(app, first).get(f"/people/{first}/second-step").text
    assert ask(app, second, first).status_code == 303
    assert confirm(app, first, first).status_code == 422
    assert confirm(app, third, first).status_code == 303


def test_whoever_stands_at_the_second_step_tells_the_secretariat(app, house):
    delegate, first, _second = house
    client = app.test_client()
    sign_in(client, delegate.email)
    said = post(client, "/sign-in/second-step/lost", page="/sign-in/second-step", follow_redirects=True)
    assert flashed(said)
    assert client.get("/sign-in/second-step").location == "/sign-in", "to say it again, prove the first step again"
    told = newest_mail(db.session.get_one(User, first).email)
    assert f"/people/{delegate.id}/second-step" in told.text
    assert "reported your phone and recovery codes as lost" in newest_mail(delegate.email).text
    stranger = app.test_client()
    assert post(stranger, "/sign-in/second-step/lost").location == "/sign-in"
    assert sign_in(app.test_client(), delegate.email).location == "/sign-in/second-step", "nothing has changed yet"


def test_what_was_agreed_for_an_old_authenticator_leaves_a_new_one_alone(app, house):
    delegate, first, second = house
    ask(app, first, delegate.id)
    confirm(app, second, delegate.id)
    user = db.session.get_one(User, delegate.id)
    stop_second_step(factories.actor_of(user), user)
    user.totp_secret = keys.new_totp_secret()
    db.session.commit()
    with clock.frozen_at(clock.now() + RESCUE_WAIT * 2):
        assert sign_in(app.test_client(), delegate.email).location == "/sign-in/second-step"


def test_a_secretariat_of_one_is_told_the_command_and_the_command_works(app, house, monkeypatch):
    delegate, first, second = house
    db.session.execute(update(Appointment).where(Appointment.user_id == second).values(ended_at=clock.now()))
    db.session.commit()
    assert f"govern unlock {delegate.email}" in staff(app, first).get(f"/people/{delegate.id}/second-step").text
    monkeypatch.setattr("govern.cli.unlocking.make_app", lambda: app)
    done = invoke(unlock, [delegate.email])
    database.set_mode(database.WRITE)
    assert done.exit_code == 0, done.output
    assert sign_in(app.test_client(), delegate.email).location == "/"
    again = invoke(unlock, [delegate.email])
    database.set_mode(database.WRITE)
    assert again.exit_code == 1
