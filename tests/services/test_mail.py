"""Mail really travels: a server with TLS and accounts, good and bad certificates, crashes and refusals."""

import socket
import warnings
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from email import message_from_bytes, policy
from html import unescape

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from cryptography import x509
from sqlalchemy import select, update

from govern import config
from govern.config import SettingsError
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.services.jobs.rules import wait_before_next
from govern.services.notifications.actions.claiming import claim, mark_failed
from govern.services.notifications.actions.composing import compose
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.sending import send_due
from govern.services.notifications.actions.server_url import read_server
from govern.services.notifications.models import Mail
from govern.services.notifications.rules.delivery import LEASE, MOST_TRIES
from govern.services.notifications.rules.mail import WIPED, Letterhead
from tests.support import factories
from tests.support.edits import opened, save
from tests.support.tls import make_certificate

USER, PASSWORD = "govern", "p@ss/word"
ENCODED = "p%40ss%2Fword"


@pytest.fixture(scope="module")
def certificate(tmp_path_factory):
    return make_certificate(tmp_path_factory.mktemp("tls"))


class Inbox:
    """What the server took."""

    def __init__(self):
        self.got, self.refuse = [], set()

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if address in self.refuse:
            return "550 no such person"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = message_from_bytes(envelope.content, policy=policy.default)
        encrypted = session.ssl is not None or server.transport.get_extra_info("sslcontext") is not None
        self.got.append((encrypted, session.authenticated, envelope.rcpt_tos, message))
        return "250 OK"


@pytest.fixture(params=["smtp+starttls", "smtps"])
def server(request, certificate):
    """A running server: (inbox, address for GOVERN_MAIL_URL without the account)."""
    yield from serve(request.param, certificate)


def serve(scheme, certificate):
    inbox = Inbox()
    context = certificate.server_context()
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]

    def authenticate(_server, _session, _envelope, _mechanism, data):
        right = data.login == USER.encode() and data.password == PASSWORD.encode()
        return AuthResult(success=right, handled=False)

    common = {"hostname": "127.0.0.1", "port": port, "authenticator": authenticate, "auth_required": True}
    with warnings.catch_warnings():
        # The test server warns about accounts without STARTTLS, also where the whole connection is encrypted.
        warnings.simplefilter("ignore", UserWarning)
        if scheme == "smtps":
            controller = Controller(inbox, ssl_context=context, auth_require_tls=False, **common)
        else:
            controller = Controller(inbox, tls_context=context, **common)
        controller.start()
        try:
            yield inbox, f"{scheme}://{USER}:{{}}@localhost:{port}"
        finally:
            controller.stop()


def settings(app, address, certificate=None, password=ENCODED, **given):
    trusted = str(certificate.authority) if certificate else ""
    values = {"mail_url": address.format(password), "mail_ca_file": trusted, "mail_from": "Govern <govern@example.org>"}
    return replace(app.config["GOVERN"], **values, **given)


def queue(key="vote:1:opened", to="rep@example.org", **given):
    queue_mail(key=key, to=to, subject="Vote opens: Ärzte\r\nBcc: x@example.org", text="Grüße\n", **given)
    db.session.commit()


def plain(message):
    return message.get_body(("plain",)).get_content().strip()


def rows():
    """All mails; no transaction is left open, as the worker would find it."""
    found = db.session.execute(select(*Mail.__table__.columns).order_by(Mail.id)).all()
    db.session.rollback()
    return found


def test_a_mail_travels_encrypted_and_signed_in(app, server, certificate):
    inbox, address = server
    queue()
    assert send_due(settings(app, address, certificate)) == 1
    ((encrypted, authenticated, to, message),) = inbox.got
    assert (encrypted, authenticated, to) == (True, True, ["rep@example.org"])
    assert message["From"] == "Govern <govern@example.org>"
    assert message["Subject"] == "Vote opens: Ärzte Bcc: x@example.org"
    assert message["Bcc"] is None
    assert message["Auto-Submitted"] == "auto-generated"
    assert message["Message-ID"].endswith("@example.org>")
    assert message["Date"]
    assert plain(message) == "Grüße"
    assert rows()[0].sent_at is not None
    assert send_due(settings(app, address, certificate)) == 0
    assert len(inbox.got) == 1


def test_a_line_that_begins_with_from_arrives_as_it_was_written(app, server, certificate):
    inbox, address = server
    queue_mail(key="vote:1:opened", to="rep@example.org", subject="Your role", text="From today you vote.")
    db.session.commit()
    send_due(settings(app, address, certificate))
    assert plain(inbox.got[0][-1]) == "From today you vote."


def test_a_certificate_nobody_vouches_for_is_refused(app, server):
    inbox, address = server
    queue()
    assert send_due(settings(app, address)) == 0
    assert inbox.got == []
    (mail,) = rows()
    assert "CERTIFICATE_VERIFY_FAILED" in mail.last_error
    assert (mail.sent_at, mail.leased_until, mail.tries) == (None, None, 0)


@pytest.mark.parametrize(
    ("name", "is_trusted", "advice"),
    [
        ("mail.example.org", True, "The mail server's certificate does not match the server name you entered."),
        ("localhost", False, "cannot be trusted: unable to get local issuer certificate."),
    ],
)
def test_the_mail_form_says_what_is_wrong_with_a_certificate(app, tmp_path, name, is_trusted, advice):
    certificate = make_certificate(tmp_path, [x509.DNSName(name)])
    factories.cluster()
    admin = app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")
    if is_trusted:
        config.store(app.config["GOVERN"].instance, {"GOVERN_MAIL_CA_FILE": str(certificate.authority)})
    with contextmanager(serve)("smtp+starttls", certificate) as (inbox, address):
        typed = {"host": "localhost", "port": address.rpartition(":")[2], "user": USER, "sender": "govern@example.org"}
        refused = save(admin, opened(admin, "/settings/mail"), **typed, password=PASSWORD)
    assert refused.status_code == 422
    assert advice in unescape(refused.text)
    assert inbox.got == []


def test_a_wrong_password_is_not_written_anywhere(app, server, certificate):
    inbox, address = server
    queue()
    assert send_due(settings(app, address, certificate, password="Wr0ngSecret")) == 0
    assert inbox.got == []
    assert "535" in rows()[0].last_error
    assert "Wr0ngSecret" not in rows()[0].last_error
    assert "Wr0ngSecret" not in repr(read_server(address.format("Wr0ngSecret")))


def test_one_refused_recipient_does_not_stop_the_others(app, server, certificate):
    inbox, address = server
    inbox.refuse.add("gone@example.org")
    queue("1", "gone@example.org")
    queue("2", "no address at all")
    queue("3", "rep@example.org")
    assert send_due(settings(app, address, certificate)) == 1
    assert [got[2] for got in inbox.got] == [["rep@example.org"]]
    refused, broken, sent = rows()
    assert "550" in refused.last_error
    assert broken.last_error
    assert broken.sent_at is None
    assert sent.sent_at is not None


def test_an_address_with_other_letters_before_the_at_does_not_stop_the_others(app, server, certificate):
    inbox, address = server
    queue("1", "jörg@example.org")
    queue("2", "rep@example.org")
    queue("3", "rep@jörg.example")
    assert send_due(settings(app, address, certificate)) == 2
    assert [got[2] for got in inbox.got] == [["rep@example.org"], ["rep@xn--jrg-sna.example"]]
    refused, *_sent = rows()
    assert refused.last_error.startswith("jörg@example.org is not an email address.")
    assert refused.given_up_at is not None


def test_no_mail_loses_a_try_while_the_server_is_away(app, certificate):
    queue("1")
    queue("2")
    start = clock.now()
    nobody = settings(app, "smtps://localhost:9", certificate)
    for minute in range(3):
        with clock.frozen_at(start + timedelta(minutes=minute)):
            assert send_due(nobody) == 0
            assert send_due(nobody) == 0, "not before its time"
            assert {(mail.tries, mail.not_before - clock.now()) for mail in rows()} == {(0, timedelta(minutes=1))}


def test_a_mail_that_fails_is_tried_again_later_and_later_with_the_same_number(app):
    queue()
    at, waits, numbers = clock.now(), [], set()
    for _try in range(4):
        with clock.frozen_at(at):
            due = claim()
            numbers.add(compose(due, "govern@example.org", Letterhead())["Message-ID"])
            mark_failed(due, "451 try again later")
            (mail,) = rows()
            waits.append(mail.not_before - at)
            at = mail.not_before
    assert len(numbers) == 1
    assert waits == sorted(waits)
    assert waits[0] == timedelta(minutes=1)
    assert sum((wait_before_next(n) for n in range(1, MOST_TRIES)), timedelta()) > timedelta(days=2)


def test_the_last_try_is_the_last(app):
    queue()
    db.session.execute(update(Mail).values(tries=MOST_TRIES - 1))
    db.session.commit()
    mark_failed(claim(), "451 try again later")
    with clock.frozen_at(clock.now() + timedelta(days=9)):
        assert claim() is None
    assert rows()[0].given_up_at is not None


def test_the_mail_of_a_worker_that_died_comes_back_after_its_lease(app):
    queue()
    start = clock.now()
    with clock.frozen_at(start):
        assert claim() is not None
        assert claim() is None
    with clock.frozen_at(start + LEASE + timedelta(seconds=1)):
        assert claim() is not None


def test_a_key_is_queued_once_and_with_its_transaction(app):
    queue()
    queue()
    assert len(rows()) == 1
    queue_mail(key="2", to="a@example.org", subject="s", text="t")
    db.session.rollback()
    assert len(rows()) == 1


def test_a_way_in_is_wiped_once_it_is_out(app, server, certificate):
    inbox, address = server
    queue(secret=True)
    send_due(settings(app, address, certificate))
    assert plain(inbox.got[0][3]) == "Grüße"
    assert rows()[0].text == WIPED


def test_without_a_server_production_waits_and_the_demo_writes_files(app, tmp_path):
    queue()
    assert send_due(replace(app.config["GOVERN"], mail_url="")) == 0
    assert rows()[0].tries == 0
    demo = replace(app.config["GOVERN"], mail_url="", mode="demo", instance=tmp_path)
    assert send_due(demo) == 1
    (file,) = (tmp_path / "mail").glob("*.eml")
    assert file.stat().st_mode & 0o777 == 0o600
    assert message_from_bytes(file.read_bytes(), policy=policy.default)["To"] == "rep@example.org"


@pytest.mark.parametrize(
    "address",
    [
        "smtp://mail.example.org",
        "http://mail.example.org",
        "smtps://",
        "smtps://mail.example.org:99999",
        "mail.example.org",
        "smtps://ada:Wr0ng/Secret@mail.example.org",
    ],
)
def test_an_address_that_cannot_be_trusted_is_refused(address):
    with pytest.raises(SettingsError, match="GOVERN_MAIL_URL") as refused:
        read_server(address)
    assert "Wr0ng" not in str(refused.value), "the secretariat reads why mails wait"


def test_a_relay_on_this_machine_may_be_plain():
    assert (read_server("smtp://localhost").port, read_server("smtps://m.example.org").port) == (25, 465)
    assert read_server(f"smtp+starttls://{USER}:{ENCODED}@m.example.org").password == PASSWORD


def test_the_mail_form_finds_that_a_server_on_this_machine_wants_starttls(app, certificate):
    factories.cluster()
    ada = factories.user(email="ada@example.org")
    factories.appointment(ada, Capacity.STAFF, Role.ADMIN)
    db.session.commit()
    browser, instance = app.test_client().as_user(ada, "staff"), app.config["GOVERN"].instance
    config.store(instance, {"GOVERN_MAIL_CA_FILE": str(certificate.authority)})
    with contextmanager(serve)("smtp+starttls", certificate) as (inbox, address):
        typed = {"host": "localhost", "port": address.rpartition(":")[2], "user": USER, "sender": "govern@example.org"}
        assert save(browser, opened(browser, "/settings/mail"), **typed, password=PASSWORD).status_code == 303
        assert save(browser, opened(browser, "/settings/mail"), **typed).status_code == 303  # the password is kept
    assert [(encrypted, to) for encrypted, _signed_in, to, _message in inbox.got] == [(True, ["ada@example.org"])] * 2
    assert config.read_file(instance / config.FILE)["GOVERN_MAIL_URL"].startswith("smtp+starttls://")


def test_a_server_without_starttls_gets_nothing(app, certificate):
    inbox = Inbox()
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    controller = Controller(inbox, hostname="127.0.0.1", port=port)
    controller.start()
    try:
        queue()
        assert send_due(settings(app, f"smtp+starttls://localhost:{port}", certificate)) == 0
    finally:
        controller.stop()
    assert inbox.got == []
    assert "STARTTLS" in rows()[0].last_error
