"""The mail server, chosen and tried in the browser; what the settings page and monitoring say of the installation."""

import socket
import warnings
from dataclasses import replace
from datetime import timedelta
from unittest.mock import Mock

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from sqlalchemy import select

from govern import config
from govern.areas import deliver
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.installation.actions import note_restored, note_round, raise_alarm
from govern.people.installation.rules.alarms import Event
from govern.services.audit.models import AuditEntry
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.models import Mail
from tests.support import edits, factories
from tests.support.edits import post_seen
from tests.support.pages import flashed, refusal

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

PASSWORD = "a/long#secret?"


class Inbox:
    """What a mail server took: (to, text)."""

    def __init__(self, port):
        self.port, self.got = port, []

    async def handle_DATA(self, _server, _session, envelope):
        self.got.append((envelope.rcpt_tos[0], envelope.content.decode()))
        return "250 OK"


def authenticate(_server, _session, _envelope, _how, data):
    """For the account of the office alone."""
    right = (data.login, data.password) == (b"office@example.org", PASSWORD.encode())
    return AuthResult(success=right, handled=False)


@pytest.fixture
def inbox():
    """A mail server on this machine that asks for a name and a password."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        found = Inbox(probe.getsockname()[1])
    how = {"authenticator": authenticate, "auth_required": True, "auth_require_tls": False}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", UserWarning)  # an account without TLS: it never leaves this machine
        controller = Controller(found, hostname="127.0.0.1", port=found.port, **how)
        controller.start()
        yield found
        controller.stop()


@pytest.fixture
def administrator(app):
    """The browser of the first administrator."""
    factories.cluster()
    person = factories.user(email="ada@example.org", name="Ada Keller")
    factories.appointment(person, Capacity.STAFF, Role.ADMIN)
    db.session.commit()
    return app.test_client().as_user(person, "staff")


def typed(inbox, **changed):
    given = {"host": "127.0.0.1", "port": inbox.port, "user": "office@example.org", "password": PASSWORD}
    return given | {"sender": "office@example.org"} | changed


def save(administrator, data):
    return post_seen(administrator, "/settings/mail", data)


def test_a_server_is_tried_with_a_mail_to_oneself_and_then_used_by_the_worker(administrator, inbox):
    assert save(administrator, typed(inbox)).location == "/", "setting up goes on"
    assert "ada@example.org" in flashed(administrator.get("/settings/mail"))
    queue_mail(key="one", to="rep@example.org", subject="Hello", text="Hello\n")
    db.session.commit()
    deliver(lambda: True)  # as the worker that runs already
    assert [to for to, _text in inbox.got] == ["ada@example.org", "rep@example.org"]
    assert all("office@example.org" in text.partition("\n\n")[0] for _to, text in inbox.got)
    assert administrator.post("/settings/mail/test").status_code == 303
    assert len(inbox.got) == 3


def test_the_password_is_written_into_one_private_file_and_shown_nowhere(app, administrator, inbox):
    save(administrator, typed(inbox))
    file = app.config["GOVERN"].instance / config.FILE
    assert file.stat().st_mode & 0o777 == 0o600
    assert "a%2Flong%23secret%3F" in file.read_text()
    entry = db.session.scalars(select(AuditEntry).where(AuditEntry.action == "mail.set")).one()
    shown = str(vars(entry)) + administrator.get("/settings/mail").text
    assert "office@example.org" in shown
    assert "secret" not in shown


def test_left_empty_the_password_stays_but_never_goes_to_another_server(administrator, inbox):
    save(administrator, typed(inbox))
    assert save(administrator, typed(inbox, password="", sender="govern@example.org")).status_code == 303
    for changed in ({"host": "localhost"}, {"user": "other@example.org"}, {"port": inbox.port + 1}):
        answer = save(administrator, typed(inbox, password="") | changed)
        assert answer.status_code == 422
        assert "Enter the password for" in answer.text
    assert len(inbox.got) == 2


@pytest.mark.parametrize(
    ("changed", "told"),
    [
        ({"password": "wrong"}, "has rejected this user name or password"),
        ({"port": "9"}, "is not responding"),
        ({"host": "mail example"}, "Enter only the server name"),
        ({"sender": "office"}, "Enter an email address like"),
    ],
)
def test_what_does_not_work_is_said_in_plain_words_and_changes_nothing(app, administrator, inbox, changed, told):
    answer = save(administrator, typed(inbox) | changed)
    assert answer.status_code == 422
    assert told in answer.text
    assert not (app.config["GOVERN"].instance / config.FILE).exists()


def test_what_is_tried_is_what_the_worker_will_use(app, administrator, inbox):
    """The certificates that the file of settings names, too."""
    config.store(app.config["GOVERN"].instance, {"GOVERN_MAIL_CA_FILE": "/nowhere/ca.pem"})
    assert save(administrator, typed(inbox)).status_code == 422
    assert inbox.got == []


def test_a_variable_goes_before_the_page(app, administrator, inbox, monkeypatch):
    given = {"GOVERN_INSTANCE": str(app.config["GOVERN"].instance), "GOVERN_MAIL_URL": "smtp://127.0.0.1:9"}
    monkeypatch.setitem(app.config, "GOVERN", config.load(given, mode="test"))
    assert "GOVERN_MAIL_URL" in administrator.get("/settings/mail").text
    assert administrator.post("/settings/mail", data=typed(inbox)).status_code == 409
    with app.app_context():
        assert config.current().mail_url == "smtp://127.0.0.1:9"


def test_the_demonstration_writes_to_nobody(app, administrator, inbox, monkeypatch):
    """Its people are made up, and their addresses may be somebody's."""
    monkeypatch.setitem(app.config, "GOVERN", replace(app.config["GOVERN"], mode="demo"))
    assert administrator.post("/settings/mail", data=typed(inbox)).status_code == 409
    assert inbox.got == []


def test_only_an_administrator_chooses_where_mails_go(app, administrator):
    """Whoever does can read the links by which others sign in."""
    petra = factories.staff()
    db.session.commit()
    client = app.test_client().as_user(petra, "staff")
    assert client.get("/settings/mail").status_code == 403
    assert "/settings/mail" not in client.get("/settings/").text
    assert "/settings/mail" in administrator.get("/settings/").text


def test_the_settings_page_says_what_is_missing_on_the_server(administrator):
    page = administrator.get("/settings/").text
    for told in ("No mail server has been set up", "The background service is not running", "There is no backup"):
        assert told in page


def test_monitoring_hears_whether_the_worker_runs(app):
    client = app.test_client()
    assert client.get("/health").status_code == 503
    note_round()
    db.session.commit()
    answer = client.get("/health")
    assert (answer.status_code, answer.text) == (200, "ok\n")
    with clock.frozen_at(clock.now() + timedelta(hours=1)):
        assert client.get("/health").status_code == 503


def test_a_restored_copy_sends_no_test_mail_until_it_is_confirmed(administrator, inbox):
    save(administrator, typed(inbox))
    note_restored()
    db.session.commit()
    assert administrator.post("/settings/mail/test").status_code == 422
    assert save(administrator, typed(inbox)).status_code == 422
    assert len(inbox.got) == 1
    administrator.post("/settings/alarms/restore", data={"used": "no"})
    assert administrator.post("/settings/mail/test").status_code == 303
    assert len(inbox.got) == 2


def test_without_an_administrator_the_secretariat_hears_of_an_alarm(app):
    factories.cluster()
    petra = factories.staff()
    raise_alarm(Event.BACKUP_FAILED, "disk 7 is away")
    db.session.commit()
    assert db.session.scalars(select(Mail.to)).all() == [petra.email]
    assert "disk 7 is away" in app.test_client().as_user(petra, "staff").get("/settings/").text


def test_a_second_writer_does_not_replace_the_sender_unseen(administrator, inbox):
    save(administrator, typed(inbox))
    first, second = (edits.opened(administrator, "/settings/mail") for _tab in range(2))
    assert edits.save(administrator, first, sender="board@example.org").status_code == 303
    refused = edits.save(administrator, second)
    assert (refused.status_code, edits.meanwhile(refused)) == (422, ["board@example.org"])


def test_a_plain_relay_on_the_host_of_a_container_takes_mail(administrator, inbox, monkeypatch):
    monkeypatch.setattr(socket, "gethostbyname", lambda _name: "127.0.0.1")
    assert save(administrator, typed(inbox, host="host.docker.internal")).status_code == 303
    assert len(inbox.got) == 1


@pytest.mark.parametrize(
    ("host", "reason"), [("localhost", "enter host.docker.internal"), ("host.docker.internal", "public address")]
)
def test_a_name_that_does_not_lead_to_the_host_of_the_container_is_explained(administrator, monkeypatch, host, reason):
    monkeypatch.setattr(socket, "gethostbyname", lambda _name: "1.2.3.4")
    monkeypatch.setattr("smtplib.SMTP", Mock(side_effect=ConnectionRefusedError))
    assert reason in refusal(save(administrator, {"host": host, "port": 25, "sender": "office@example.org"}))
