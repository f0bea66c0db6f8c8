"""Mail as providers take it: tokens of Microsoft 365, any letter in a password, and limits that blame no recipient.

The token service and the mail server run on this machine.
"""

import json
import socket
import threading
from base64 import b64decode, b64encode
from datetime import timedelta
from email import message_from_bytes, policy
from http.server import BaseHTTPRequestHandler, HTTPServer
from smtplib import SMTPAuthenticationError
from urllib.parse import parse_qsl

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from sqlalchemy import select

from govern import config
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.installation.rules.mail_server import explain
from govern.people.members.models import Category
from govern.services.audit.models import AuditEntry
from govern.services.jobs.signals import daily_jobs
from govern.services.notifications.actions import sending, smtp_login
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.sending import send_due
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import find_pause
from govern.voting.votes.actions.reminders import remind_due
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import seen
from tests.support.mailbox import Mailbox
from tests.support.pages import figures, has, refusal, to_do

pytestmark = pytest.mark.ci

OFFICE, PASSWORD, SECRET = "office@example.org", "coração§ [1]", "Xy8Q~se.cr+et&"
APPLICATION = {"tenant": "our-tenant", "client": "govern-1", "secret": SECRET, "mailbox": OFFICE}


class Provider:
    """A mail server that insists on a date; ``refusals``: what it answers to MAIL, RCPT or DATA instead of OK."""

    def __init__(self):
        self.got, self.refusals, self.sign_ins = [], {}, 0
        self.password, self.secret, self.tokens, self.takes_tokens = PASSWORD, SECRET, [], True
        self.limit = None
        """The step at which it refuses more than 30 mails a minute, and its answer."""
        self.now, self.taken_at = None, []

    def keep_limit(self, server):
        step, answer = self.limit
        recent = [at for at in self.taken_at if at > self.now - timedelta(minutes=1)]
        self.refusals = {step: answer} if len(recent) >= 30 else {}
        if self.refusals and answer.startswith("421"):
            server.loop.call_soon(server.transport.close)

    def authenticate(self, _server, _session, _envelope, _how, data):
        self.sign_ins += 1
        right = (data.login.decode(), data.password.decode()) == (OFFICE, self.password)
        return AuthResult(success=right, handled=False)

    async def auth_XOAUTH2(self, server, arguments):
        proofs = [f"user={OFFICE}\x01auth=Bearer {token}\x01\x01".encode() for token in self.tokens]
        if self.takes_tokens and b64decode(arguments[1]) in proofs:
            return AuthResult(success=True)
        assert await server.challenge_auth(b64encode(b'{"status":"401"}'), encode_to_b64=False) == b""
        return AuthResult(success=False, handled=False, message="535 5.7.3 Authentication unsuccessful")

    async def handle_MAIL(self, server, _session, envelope, address, _options):
        if self.limit:
            self.keep_limit(server)
        if "MAIL" not in self.refusals:
            envelope.mail_from = address
        return self.refusals.get("MAIL", "250 OK")

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        envelope.rcpt_tos.append(address)
        return self.refusals.get(address) or self.refusals.get("RCPT", "250 OK")

    async def handle_DATA(self, _server, _session, envelope):
        message = message_from_bytes(envelope.content, policy=policy.default)
        if not (message["Date"] and message["Message-ID"]):
            return "550 5.7.1 not RFC 5322 compliant"
        if "DATA" not in self.refusals:
            self.got.append(message)
            if self.limit:
                self.taken_at.append(self.now)
        return self.refusals.get("DATA", "250 OK")


class Tokens(BaseHTTPRequestHandler):
    """The token service of the provider."""

    def do_POST(self):
        provider = self.server.provider
        asked = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        right = self.path == "/our-tenant/token" and asked == {
            "grant_type": "client_credentials",
            "client_id": "govern-1",
            "client_secret": provider.secret,
            "scope": "https://outlook.office365.com/.default",
        }
        answer = {"error_description": "AADSTS7000222: The client secret has expired. Trace ID: 1"}
        if right:
            provider.tokens.append(f"token-{len(provider.tokens)}")
            answer = {"access_token": provider.tokens[-1], "expires_in": 3599}
        self.send_response(200 if right else 401)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())


@pytest.fixture
def provider(request, monkeypatch):
    """It stands in the place of Microsoft too. The parameter: ways to sign in that it does not offer."""
    found = Provider()
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        found.port = probe.getsockname()[1]
    how = {"authenticator": found.authenticate, "auth_require_tls": False}
    mails = Controller(found, "127.0.0.1", found.port, auth_exclude_mechanism=getattr(request, "param", []), **how)
    with HTTPServer(("127.0.0.1", 0), Tokens) as tokens:
        tokens.provider = found
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        monkeypatch.setattr(smtp_login, "MICROSOFT_SERVER", f"127.0.0.1:{found.port}")
        monkeypatch.setattr(smtp_login, "TOKEN_URL", f"http://127.0.0.1:{tokens.server_port}/{{tenant}}/token")
        threading.Thread(target=tokens.serve_forever, args=[0.01]).start()
        mails.start()
        yield found
        mails.stop()
        tokens.shutdown()


@pytest.fixture
def administrator(lite_app):
    return _administrator(lite_app)


def _administrator(app):
    factories.cluster()
    person = factories.user(email="ada@example.org")
    factories.appointment(person, Capacity.STAFF, Role.ADMIN)
    db.session.commit()
    return app.test_client().as_user(person, "staff")


def save(administrator, provider, **changed):
    given = {"host": "127.0.0.1", "port": provider.port, "user": OFFICE, "password": PASSWORD, "sender": OFFICE}
    return administrator.post("/settings/mail", data=given | changed | seen(administrator, "/settings/mail"))


def use_microsoft(administrator, **changed):
    address = "/settings/mail/microsoft"
    return administrator.post(address, data=APPLICATION | changed | seen(administrator, address))


def send(*names, after=timedelta(), **given):
    """Queue a mail to each, and let the worker send what is due ``after`` some time; how many were taken."""
    with clock.frozen_at(clock.now() + after):
        for name in names:
            queue_mail(key=name, to=f"{name}@example.org", subject="Hello", text="Hello\n", **given)
        db.session.commit()
        return send_due(config.current())


def assert_paused(client, told):
    """Home and the settings say why, and no mail or recipient is held against."""
    home = client.get("/").text
    assert ("Emails are not being sent" in home, "not work" in home) == (True, False)
    for page in ("/undelivered", "/settings/", "/settings/mail"):
        assert told in client.get(page).text
    assert "Send again" not in client.get("/undelivered").text
    assert set(db.session.execute(select(Mail.tries, Mail.given_up_at).where(Mail.sent_at.is_(None)))) == {(0, None)}
    db.session.rollback()


def test_microsoft_gets_a_token_that_is_kept_until_it_ends(administrator, provider):
    assert use_microsoft(administrator).status_code == 303
    assert (send("a"), len(provider.tokens)) == (1, 1)
    assert (send("b", after=timedelta(hours=1)), len(provider.tokens)) == (1, 2)
    shown = administrator.get("/settings/mail/microsoft").text + administrator.get("/settings/mail").text
    shown += str([vars(entry) for entry in db.session.scalars(select(AuditEntry))])
    assert ("our-tenant" in shown, "Xy8Q" in shown) == (True, False)
    assert use_microsoft(administrator, secret="").status_code == 303
    other = use_microsoft(administrator, secret="", tenant="theirs")
    assert "Enter the client secret" in other.text
    assert "Enter the password for" in save(administrator, provider, password="").text, "a secret is no password"


def test_microsoft_without_passwords_is_told_from_a_wrong_password():
    answer = "550 5.7.30 Basic authentication is not supported for Client Submission."
    assert "Use Microsoft 365" in explain(SMTPAuthenticationError(550, answer), answer)


def test_both_forms_warn_that_providers_keep_sent_mails(administrator):
    assert all(has(administrator.get(page), "kept-mail") for page in ("/settings/mail", "/settings/mail/microsoft"))


def test_what_microsoft_refuses_is_explained_and_not_kept(administrator, provider):
    wrong = use_microsoft(administrator, secret="other")
    assert "AADSTS7000222" in refusal(wrong)
    provider.takes_tokens = False
    assert "does not allow this application to use the mailbox" in use_microsoft(administrator).text
    assert config.current().mail_url == ""
    provider.takes_tokens = True
    assert use_microsoft(administrator).status_code == 303
    assert len(provider.tokens) == 2, "rights that were given meanwhile are in a new token"


@pytest.mark.slow
def test_an_expired_secret_pauses_the_queue_until_a_new_one_is_saved(app, provider):
    administrator = _administrator(app)
    use_microsoft(administrator)
    provider.secret = "renewed"
    assert send("a", "b", after=timedelta(hours=1)) == 0
    assert_paused(administrator, "The client secret has expired")
    use_microsoft(administrator, secret="renewed")
    assert "/undelivered" not in to_do(administrator.get("/"))
    assert send() == 2


@pytest.mark.parametrize("provider", [["LOGIN"], ["PLAIN"]], indirect=True)
def test_a_password_may_have_any_letter(administrator, provider):
    assert "535" in figures(refusal(save(administrator, provider, password="coração")))
    assert save(administrator, provider).status_code == 303
    assert send("a") == 1
    tried, real = provider.got
    assert (tried.keys(), tried["From"]) == (real.keys(), real["From"])
    assert [part.get_content_type() for part in tried.walk()] == [part.get_content_type() for part in real.walk()]


def test_a_refused_password_is_not_tried_again_for_every_new_mail(administrator, provider):
    save(administrator, provider)
    provider.password, provider.sign_ins = "changed", 0
    assert (send("a"), send("b", after=timedelta(minutes=5)), provider.sign_ins) == (0, 0, 1)
    assert_paused(administrator, "cannot sign in to the mail account")
    assert all("2 emails are waiting" in administrator.get(page).text for page in ("/", "/undelivered"))
    provider.password = PASSWORD
    assert send("link", after=timedelta(minutes=6), urgent=True) == 1, "who waits to sign in gets a try"
    assert send(after=timedelta(minutes=16)) == 2


def test_a_sender_that_cannot_work_is_refused_and_blames_nobody(lite_app, administrator, provider):
    assert "secretaría@example.org" in refusal(save(administrator, provider, sender="secretaría@example.org"))
    assert save(administrator, provider, sender="office@müller.example").status_code == 303
    assert provider.got[0]["Message-ID"].endswith("@xn--mller-kva.example>")
    config.store(lite_app.config["GOVERN"].instance, {"GOVERN_MAIL_FROM": "secretaría@example.org"})
    assert send("a") == 0
    assert_paused(administrator, "cannot be sent from this address")


@pytest.mark.parametrize(
    ("step", "answer", "told"),
    [
        ("DATA", "550 5.4.5 Daily user sending limit exceeded.", "provider&#39;s limit"),
        ("RCPT", "454 Throttling failure: Daily message quota exceeded", "provider&#39;s limit"),
        ("DATA", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "provider&#39;s limit"),
        ("RCPT", "553 5.7.1 Sender address rejected: not owned by user", "from this address"),
        ("MAIL", "550 not from you", "from this address"),
    ],
)
@pytest.mark.slow
def test_a_refusal_of_the_account_pauses_the_queue_and_loses_no_mail(administrator, provider, step, answer, told):
    save(administrator, provider)
    provider.refusals = {step: answer}
    assert send("a", "b", "c") + send(after=timedelta(hours=1)) == 0
    assert_paused(administrator, told)
    provider.refusals = {}
    assert send(after=timedelta(hours=2)) == 3
    assert "/undelivered" not in to_do(administrator.get("/"))


def test_what_is_about_one_recipient_holds_up_nobody_else(administrator, provider):
    """Also where the words sound like a limit of ours."""
    save(administrator, provider)
    provider.refusals = {"full@example.org": "552 5.2.2 Quota exceeded", "odd@example.org": "550 Daily limit reached"}
    assert send("full", "a") == 1
    assert "1 email address" in to_do(administrator.get("/"))["/undelivered"]
    assert send("odd", "b", "c") == 2


def work_until_sent(provider, count, *, minutes):
    """Let the worker come round every few seconds, and find no alarm meanwhile."""
    provider.got.clear()
    start = clock.now()
    for second in range(0, minutes * 60, 7):
        provider.now = start + timedelta(seconds=second)
        with clock.frozen_at(provider.now):
            send()
            assert find_pause() is None
        if len(provider.got) >= count:
            break
    db.session.rollback()
    return sorted(message["To"] for message in provider.got)


@pytest.mark.usefixtures("at_d")
@pytest.mark.sweep
def test_a_call_to_240_members_is_out_in_12_minutes_at_30_a_minute(lite_app, provider):
    house = story.found(members=["M01"], weights=False)
    category = db.session.get(Category, house.members["M01"].category_id)
    people = [house.delegates["M01"], *(factories.delegate(factories.member(category)) for _ in range(239))]
    addresses = sorted(person.email for person in people)
    story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    remind_due()
    account = {"GOVERN_MAIL_URL": f"smtp://127.0.0.1:{provider.port}", "GOVERN_MAIL_FROM": OFFICE}
    config.store(lite_app.config["GOVERN"].instance, account)
    provider.limit = ("MAIL", "421 4.4.2 submission rate too high")
    assert work_until_sent(provider, 240, minutes=12) == addresses
    assert provider.now - clock.now() > timedelta(minutes=7)
    assert [message["Date"].datetime for message in provider.got] == provider.taken_at


@pytest.mark.slow
@pytest.mark.parametrize("step", ["MAIL", "RCPT", "DATA"])
def test_an_old_queue_moves_without_alarm_whatever_the_words_of_the_limit(administrator, provider, step):
    save(administrator, provider)
    addresses = sorted(f"{number}@example.org" for number in range(36))
    with clock.frozen_at(clock.now() - timedelta(days=1)):
        for address in addresses:
            queue_mail(key=address, to=address, subject="Hello", text="Hello")
    provider.limit = (step, "451 4.7.0 Not now")
    assert work_until_sent(provider, 36, minutes=2) == addresses


@pytest.mark.usefixtures("at_d")
def test_a_temporary_refusal_that_lasts_is_tried_less_often_and_shown(administrator, provider):
    save(administrator, provider)
    provider.refusals = {"MAIL": "451 4.7.1 Rate limit exceeded"}
    tried, shown = [], []
    for minute in range(30):
        provider.sign_ins = 0
        with clock.frozen_at(clock.now() + timedelta(minutes=minute, seconds=minute / 1000)):
            send("a")
            if provider.sign_ins:
                tried.append(minute)
            if find_pause():
                shown.append(minute)
    assert tried[:2] == [0, 1]
    assert len(tried) <= 7
    assert shown == list(range(10, 30))


@pytest.mark.usefixtures("at_d")
def test_a_link_that_meets_the_limit_goes_first_and_delays_nobody(administrator, provider):
    save(administrator, provider)
    provider.refusals = {"MAIL": "421 4.4.2 submission rate too high"}
    assert send("a") + send("link", after=timedelta(seconds=50), urgent=True) == 0
    provider.refusals = {}
    assert send(after=timedelta(seconds=61)) == 2
    assert provider.got[1]["To"] == "link@example.org"


def test_the_test_goes_to_the_address_that_is_typed(administrator, provider):
    save(administrator, provider)
    for typed, status in (("a@example.net, b@example.net", 422), (" far@example.net ", 303), ("", 303)):
        assert administrator.post("/settings/mail/test", data={"to": typed}).status_code == status
    assert [message["To"] for message in provider.got[1:]] == ["far@example.net", "ada@example.org"]


def test_a_port_that_swallows_connections_is_named(administrator, provider, monkeypatch):
    monkeypatch.setattr(sending, "CONNECT_SECONDS", 0.1)
    # With its backlog full, a socket drops what comes, as a firewall does.
    with socket.create_server(("127.0.0.1", 0), backlog=0) as wall, socket.create_connection(wall.getsockname()):
        port = wall.getsockname()[1]
        assert f"port {port}, which seems to be blocked" in refusal(save(administrator, provider, port=port))


def test_who_uses_microsoft_365_is_not_told_to_choose_it(administrator, provider):
    provider.refusals = {"MAIL": "535 5.7.139 SMTP sign-in is switched off for this tenant"}
    assert "Use Microsoft 365" in refusal(save(administrator, provider))
    assert "security defaults" in refusal(use_microsoft(administrator))


@pytest.mark.usefixtures("at_d")
@pytest.mark.reads_back("mail:secret-expires")
def test_a_secret_that_runs_out_is_announced_in_time(administrator, provider):
    use_microsoft(administrator, expires_on="2026-12-21")
    assert "Renew the Microsoft 365 client secret" not in administrator.get("/").text
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        assert "Renew the Microsoft 365 client secret" in to_do(administrator.get("/"))["/settings/mail"]
        assert "expiry date" in administrator.get("/settings/").text
    warned = []
    for days_left in (31, 30, 29, 8, 7, 2, 1, 0):
        with clock.frozen_at(clock.now() + timedelta(days=31 - days_left)):
            daily_jobs.get("installation.warn_of_expiry")({})
            for mail in Mailbox().take("secret-expires"):
                mail.says("21 Dec 2026")
                warned.append(days_left)
    assert warned == [30, 7, 1]
    use_microsoft(administrator, secret="", expires_on="2028-01-31")
    assert 'value="2028-01-31"' in administrator.get("/settings/mail/microsoft").text
