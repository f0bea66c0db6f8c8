"""What real mail servers do: answer late, refuse for good or for now, hang up in the middle, take ASCII alone."""

import asyncio
import socket
import threading
import time
from dataclasses import replace
from datetime import timedelta
from email import message_from_bytes, policy

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP
from sqlalchemy import select, update

from govern.cli import work
from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.actions.login import mail_sign_in_link
from govern.people.accounts.models import User
from govern.people.installation.queries import list_signs
from govern.services.notifications.actions import sending
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.sending import send_due
from govern.services.notifications.models import Mail
from govern.services.notifications.rules.delivery import LEASE, LONGEST_ANSWER
from tests.support import factories
from tests.support.pages import is_empty, to_do

pytestmark = pytest.mark.ci

SOON = timedelta(seconds=30)


class Inbox:
    """What the server took, and how it behaves: ``late`` seconds over each mail, answers by address or by turn."""

    def __init__(self):
        self.got, self.late, self.answers, self.asked, self.hangs_up = [], 0, {}, [], False
        self.taken = threading.Event()
        self.may_answer = threading.Event()
        self.may_answer.set()

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        self.asked.append(address)
        if address in self.answers:
            return self.answers[address]
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, session, envelope):
        self.greeted_as = session.host_name
        self.got.append((envelope.rcpt_tos[0], envelope.content))
        self.taken.set()
        await asyncio.to_thread(self.may_answer.wait, 120)
        await asyncio.sleep(self.late)
        return "250 OK"


class Curt(SMTP):
    """It may end the connection after each mail, without a word."""

    async def smtp_DATA(self, arg):
        await super().smtp_DATA(arg)
        if self.event_handler.hangs_up:
            self.transport.close()


class Plain(Controller):
    """A server that offers neither 8BITMIME nor SMTPUTF8."""

    def factory(self):
        return Curt(self.handler, enable_SMTPUTF8=False, decode_data=False)


@pytest.fixture
def inbox():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    found = Inbox()
    controller = Plain(found, hostname="127.0.0.1", port=port)
    controller.start()
    found.address = f"smtp://127.0.0.1:{port}"
    yield found
    controller.stop()


@pytest.fixture
def post(app, inbox):
    return replace(app.config["GOVERN"], mail_url=inbox.address, mail_from="Govern <govern@example.org>")


def mail_signs(app):
    """What the settings page and the doctor say of mails that did not arrive."""
    return [sign for sign in list_signs(app.config["GOVERN"])[2:] if sign.about == "mail"]


def queue(*addresses, text="Hello\n", **given):
    for address in addresses:
        queue_mail(key=address, to=address, subject=f"To {address}", text=text, **given)
    db.session.commit()


def rows():
    found = {row.to: row for row in db.session.execute(select(*Mail.__table__.columns))}
    db.session.rollback()
    return found


@pytest.mark.slow
def test_a_server_that_takes_a_mail_and_answers_late_gets_it_once(app, inbox, post, monkeypatch):
    monkeypatch.setattr(sending, "CONNECT_SECONDS", 2)
    inbox.late = 2.5
    queue("rep@example.org")
    second = []

    def other_worker():
        with app.app_context():
            inbox.taken.wait(20)
            second.append(send_due(post))

    beside = threading.Thread(target=other_worker)
    beside.start()
    assert send_due(post, answer=SOON) == 1
    beside.join()
    assert second == [0]
    assert len(inbox.got) == 1
    assert rows()["rep@example.org"].sent_at is not None
    assert timedelta(minutes=10) <= LONGEST_ANSWER < LEASE, "RFC 5321, 4.5.3.2.6"


@pytest.mark.slow
def test_work_goes_on_while_a_mail_server_thinks(app, inbox, post, monkeypatch):
    monkeypatch.setitem(app.config, "GOVERN", post)
    monkeypatch.setattr(work, "PAUSE_SECONDS", 0.05)
    inbox.may_answer.clear()
    inbox.late = 0.5  # so that the worker is told to stop before the answer comes
    rounds = []
    monkeypatch.setattr(work, "PERIODIC", (lambda: rounds.append(len(inbox.got)),))
    queue("rep@example.org")
    worker = work.start_worker_thread(app)
    assert inbox.taken.wait(20)
    before, until = len(rounds), time.monotonic() + 60
    while len(rounds) < before + 5 and time.monotonic() < until:
        time.sleep(0.05)
    unsent = rows()["rep@example.org"].sent_at is None
    inbox.may_answer.set()
    worker.stop()
    assert len(rounds) >= before + 5
    assert unsent, "the server had not answered yet"
    assert rows()["rep@example.org"].sent_at is not None, "a mail on its way is not cut off"


def test_a_final_refusal_is_not_repeated_and_a_temporary_one_is(inbox, post):
    inbox.answers = {"gone@example.org": "550 no such user", "full@example.org": "452 mailbox full"}
    queue("gone@example.org", "full@example.org", "rep@example.org")
    assert send_due(post) == 1
    gone, full = (rows()[name] for name in ("gone@example.org", "full@example.org"))
    assert (gone.last_error, gone.given_up_at is None) == ("550 no such user", False)
    assert (full.last_error, full.given_up_at) == ("452 mailbox full", None)
    inbox.asked.clear()
    inbox.answers.clear()
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        assert send_due(post) == 1
    assert inbox.asked == ["full@example.org"]


def test_after_a_421_the_mails_never_offered_lose_no_try(inbox, post):
    inbox.answers = {"b@example.org": "421 too many mails for now"}
    queue("a@example.org", "b@example.org", "c@example.org", "d@example.org")
    assert send_due(post) == 1
    assert {to[0]: mail.tries for to, mail in rows().items()} == {"a": 1, "b": 1, "c": 0, "d": 0}
    inbox.answers.clear()
    with clock.frozen_at(clock.now() + timedelta(minutes=2)):
        assert send_due(post) == 3


def test_a_server_that_hangs_up_after_each_mail_gets_them_all_at_once(inbox, post):
    inbox.hangs_up = True
    queue("a@example.org", "b@example.org", "c@example.org")
    assert send_due(post) == 3
    assert {mail.tries for mail in rows().values()} == {1}


def test_text_and_domains_travel_in_ascii(inbox, post):
    queue("info@müller-klinik.example", "post@straße.example", text="Grüße aus Évora, " + "ü" * 200 + "\n")
    assert send_due(post) == 2
    assert [to for to, _content in inbox.got] == ["info@xn--mller-klinik-dlb.example", "post@xn--strae-oqa.example"]
    for _to, content in inbox.got:
        assert content.isascii()
        assert max(map(len, content.splitlines())) <= 998
        message = message_from_bytes(content, policy=policy.default)
        assert message.get_body(("plain",)).get_content().startswith("Grüße aus Évora, üüü")


@pytest.mark.slow
def test_who_waits_to_sign_in_is_not_behind_hundreds_of_notices(app, inbox, post):
    factories.cluster()
    person = factories.user(email="ada@example.org")
    queue(*(f"n{number}@example.org" for number in range(30)))
    mail_sign_in_link({"email": person.email, "next": "", "address": "https://govern.example/links/"})
    db.session.commit()
    assert send_due(post) == 31
    assert inbox.got[0][0] == "ada@example.org"


def test_the_secretariat_sees_which_address_does_not_work_and_sends_again(app, inbox, post):
    factories.cluster()
    staff, delegate = factories.staff().id, factories.delegate(factories.member(factories.category())).id
    inbox.answers = {"gone@example.org": "550 no such user", "old@example.org": "551 moved away"}
    queue("gone@example.org", "old@example.org", "rep@example.org")
    client = app.test_client().as_user(staff, "staff")
    assert "does not work" not in client.get("/").text
    assert mail_signs(app) == []
    db.session.rollback()
    send_due(post)
    assert "2 email addresses" in to_do(client.get("/"))["/undelivered"]
    page = client.get("/undelivered").text
    assert "550 no such user" in page
    assert "To old@example.org" in page
    assert "rep@example.org" not in page
    (sign,) = mail_signs(app)
    db.session.rollback()
    assert "gone@example.org and old@example.org" in sign.text
    assert app.test_client().as_user(delegate).get("/undelivered").status_code == 403
    db.session.execute(update(User).where(User.id == delegate).values(email="gone@example.org"))
    db.session.commit()
    assert "Email not delivered" in client.get("/people").text
    client.post("/undelivered", data={"to": "old@example.org", "deed": "settle"})
    client.post("/undelivered", data={"to": "gone@example.org", "deed": "send"})
    inbox.answers.clear()
    assert send_due(post) == 1
    assert is_empty(client.get("/undelivered"))
    assert [to for to, _content in inbox.got] == ["rep@example.org", "gone@example.org"]


def test_a_mail_server_that_takes_nothing_for_hours_is_shown(app, post, inbox):
    factories.cluster()
    staff = factories.staff().id
    queue("rep@example.org")
    client, start = app.test_client().as_user(staff, "staff"), clock.now()
    away = replace(post, mail_url="smtp://127.0.0.1:9")
    send_due(away)
    assert mail_signs(app) == []
    db.session.rollback()
    with clock.frozen_at(start + timedelta(hours=5)):
        assert "1 email is waiting" in to_do(client.get("/"))["/undelivered"]
        page = client.get("/undelivered").text
        assert ("is not responding" in page, "rep@example.org" in page) == (True, False)
        (sign,) = mail_signs(app)
        assert "ConnectionRefusedError" in sign.text
        db.session.rollback()
        assert send_due(post) == 1
        assert mail_signs(app) == []


@pytest.mark.parametrize(
    ("origin", "name"),
    [("https://saúde.example.org:8443", "xn--sade-rra.example.org"), ("http://127.0.0.1:8000", "machine.example")],
)
def test_the_server_is_greeted_with_the_domain_of_govern_if_it_has_one(inbox, post, monkeypatch, origin, name):
    monkeypatch.setattr(socket, "getfqdn", lambda: "machine.example")
    queue("rep@example.org")
    assert send_due(replace(post, origin=origin)) == 1
    assert inbox.greeted_as == name
