"""A worker that is starting raises no alarm, and one that never gets going does."""

from datetime import timedelta

import pytest

from govern import config
from govern.cli.work import Worker
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.installation.actions import note_round, note_start
from tests.support import factories
from tests.support.pages import has

pytestmark = pytest.mark.ci


@pytest.fixture
def ada(app, at_d, monkeypatch):
    monkeypatch.delitem(app.config, "MAIL_WARNING_ENABLED")
    settings = {"GOVERN_MAIL_URL": "smtp://127.0.0.1", "GOVERN_MAIL_FROM": "govern@example.org"}
    config.store(app.config["GOVERN"].instance, settings)
    factories.cluster()
    return app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")


def alarms(client):
    """Whether a page and the two monitors miss the worker."""
    monitors = ["worker" in client.get(address).text for address in ("/health", "/health/all")]
    return {has(client.get("/tasks/new"), "no-mail"), *monitors}


def later(**time):
    return clock.frozen_at(clock.now() + timedelta(**time))


def test_a_worker_has_two_minutes_for_its_first_round_however_often_it_is_started(app, ada):
    assert alarms(ada) == {True}
    db.session.commit()
    worker = Worker(app)
    worker.stopping.set()
    worker.run()
    with later(minutes=2):
        assert alarms(ada) == {False}
    with later(minutes=2, seconds=1):
        note_start()
        assert alarms(ada) == {True}


def test_a_worker_that_has_worked_gets_that_time_again(ada):
    note_round()
    note_start()
    note_round()
    with later(hours=1):
        assert alarms(ada) == {True}
        note_start()
        assert alarms(ada) == {False}
