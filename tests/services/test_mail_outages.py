"""No mail is lost unseen, whatever words the mail server has for it. The server runs on this machine."""

from datetime import timedelta

import pytest
from aiosmtpd.controller import Controller
from sqlalchemy import select

from govern import config
from govern.cli.work import lock_as_only_worker
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.installation.actions import note_restored, note_round
from govern.services.notifications.actions.claiming import claim
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.sending import send_due
from govern.services.notifications.models import Mail
from govern.services.notifications.rules.delivery import MOST_TRIES, cause_in
from tests.support import factories
from tests.support.pages import flashed, has, leads_to, text_in
from tests.support.peers import free_port

pytestmark = pytest.mark.ci

OWN = "govern@cluster.example"
VOTERS = [f"voter{number}@clinic{number}.example" for number in range(8)]


class Server:
    """``refuse(step, address)`` returns its refusal at MAIL, RCPT or DATA, or None."""

    def __init__(self):
        self.got = []
        self.refuse = lambda _step, _address: None

    async def handle_MAIL(self, _server, _session, envelope, address, _options):
        envelope.mail_from = address
        return self.refuse("MAIL", address) or "250 OK"

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        envelope.rcpt_tos.append(address)
        return self.refuse("RCPT", address) or "250 OK"

    async def handle_DATA(self, _server, _session, envelope):
        [address] = envelope.rcpt_tos
        if refusal := self.refuse("DATA", address):
            return refusal
        self.got.append(address)
        return "250 OK"


@pytest.fixture
def ada(lite_app, monkeypatch):
    monkeypatch.delitem(lite_app.config, "MAIL_WARNING_ENABLED")
    factories.cluster()
    note_round()
    return lite_app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")


@pytest.fixture
def server(lite_app, ada):
    found, port = Server(), free_port()
    controller = Controller(found, "127.0.0.1", port)
    controller.start()
    settings = {"GOVERN_MAIL_URL": f"smtp://127.0.0.1:{port}", "GOVERN_MAIL_FROM": OWN}
    config.store(lite_app.config["GOVERN"].instance, settings)
    yield found
    controller.stop()


def send(*addresses, hours=0):
    with clock.frozen_at(clock.now() + timedelta(hours=hours)):
        for address in addresses:
            queue_mail(key=address, to=address, subject="Vote open", text="Hello")
        db.session.commit()
        return send_due(config.current())


def given_up():
    addresses = db.session.scalars(select(Mail.to).where(Mail.given_up_at.is_not(None)).order_by(Mail.id)).all()
    db.session.rollback()
    return addresses


def warnings(client):
    """Whether Home, a page that sends and the monitor say that no mail goes out."""
    pages = [has(client.get(page), "no-mail") for page in ("/", "/tasks/new")]
    return {*pages, "mail" in client.get("/health/all").text}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("step", "answer", "takes_own"),
    [
        ("DATA", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", False),
        ("RCPT", "550 Konto gesperrt, bitte Rechnung bezahlen", False),
        ("DATA", "451 4.3.0 Tente mais tarde", False),
        ("MAIL", "552 Compte suspendu", False),
        ("RCPT", "550 5.7.1 <{address}>: Doorsturen niet toegestaan", True),
        ("DATA", "550 5.7.708 Access denied, traffic not accepted from this IP [{address}]", True),
    ],
)
def test_a_fault_of_the_account_in_unknown_words_is_shown_and_loses_no_mail(ada, server, step, answer, takes_own):
    def refuse(at, address):
        if at != step or (takes_own and address == OWN):
            return None
        return answer.format(address=address)

    assert (cause_in(answer), warnings(ada)) == (None, {False})
    server.refuse = refuse
    # A temporary refusal is shown only once it has lasted.
    hours = -1 if answer.startswith("4") else 0
    assert (send(*VOTERS, hours=hours), given_up(), warnings(ada)) == (0, [], {True})
    assert " ".join(answer.split()[:2]) in ada.get("/undelivered").text
    assert (send(hours=100), given_up()) == (0, [])
    server.refuse = lambda _step, _address: None
    assert send(hours=200) == len(VOTERS)
    assert (sorted(set(server.got) - {OWN}), warnings(ada)) == (VOTERS, {False})


@pytest.mark.parametrize(
    ("step", "answer", "count"),
    [("RCPT", "550 5.1.1 nobody", 8), ("RCPT", "550 Gibt es nicht", 3), ("DATA", "554 Destinatario errado", 3)],
)
def test_mistyped_addresses_are_given_up_and_hold_up_nothing(ada, server, step, answer, count):
    mistyped = VOTERS[:count]
    server.refuse = lambda at, address: answer if at == step and address in mistyped else None
    assert (send(*mistyped, "no address", "right@example.org"), warnings(ada)) == (1, {False})
    assert given_up() == [*mistyped, "no address"]


def test_many_unclear_refusals_hold_up_nothing_either(server):
    server.refuse = lambda _step, address: "550 Gibt es nicht" if address in VOTERS else None
    assert send(*VOTERS, "right@example.org") == 1
    assert send("later@example.org") == 1


@pytest.mark.slow
def test_a_held_mail_is_listed_as_undelivered_after_days_in_which_others_went_out(ada, server):
    server.refuse = lambda _step, address: "550 Daily limit reached" if address == VOTERS[0] else None
    send(VOTERS[0])
    assert text_in(ada.get("/"), "no-mail").startswith("Some emails")
    for turn in range(1, MOST_TRIES - 1):
        send(hours=7 * turn)
    assert (send("right@example.org", hours=200), given_up()) == (1, [])
    send(hours=206)
    assert (given_up(), warnings(ada)) == ([VOTERS[0]], {False})


@pytest.mark.parametrize("own_answer", ["550 5.1.1 User unknown", "550 Gibt es nicht"])
def test_a_sender_without_a_mailbox_does_not_turn_a_mistyped_address_into_a_pause(server, own_answer):
    answers = {OWN: own_answer, VOTERS[0]: "550 Gibt es nicht"}
    server.refuse = lambda step, address: answers.get(address) if step == "RCPT" else None
    if "5.1.1" not in own_answer:
        send("first@example.org")  # then only an address that has worked can show that the account does
    assert (send(VOTERS[0], "right@example.org"), given_up()) == (1, [VOTERS[0]])


@pytest.mark.slow
def test_a_server_that_always_hangs_up_costs_no_mail(ada, server):
    server.refuse = lambda step, _address: "421 Bis bald" if step == "DATA" else None
    send(VOTERS[0])
    for turn in range(1, MOST_TRIES + 2):
        send(hours=7 * turn)
    assert (given_up(), warnings(ada)) == ([], {True})


def test_without_a_mail_server_no_page_claims_to_have_sent_anything(lite_app, ada):
    person = factories.delegate(factories.member(factories.category()))
    member_id, email, delegate = 1, person.email, lite_app.test_client().as_user(person)
    assert warnings(ada) == {True}
    assert text_in(ada.get("/"), "setup").count("Set up email") == 1
    assert leads_to(ada.get("/tasks/new"), "/settings/mail", "no-mail")
    assert "administrator" in text_in(ada.get("/"), "no-mail")
    assert "administrator" not in text_in(delegate.get("/"), "no-mail")

    task = {"title": "Count the beds", "owner": member_id, "due_on": "2026-12-20"}
    given = ada.post("/tasks/new", data=task, follow_redirects=True)
    assert (flashed(given), "No email has been sent yet" in flashed(given, "warn")) == ("", True)
    asked = lite_app.test_client().post("/sign-in/link", data={"email": email}, follow_redirects=True)
    assert has(asked, "no-link")


@pytest.mark.usefixtures("server")
def test_a_stopped_worker_and_a_restored_copy_are_shown_too(ada):
    with clock.frozen_at(clock.now() + timedelta(hours=1)):
        assert "background service" in text_in(ada.get("/"), "no-mail")
    note_restored()
    assert leads_to(ada.get("/"), "/settings/alarms/restore", "no-mail")


@pytest.mark.usefixtures("server")
def test_the_mail_of_a_killed_worker_goes_out_when_the_next_one_starts(lite_app):
    queue_mail(key="call", to=VOTERS[0], subject="Vote open", text="Hello")
    db.session.commit()
    assert claim() is not None
    assert send() == 0
    with lock_as_only_worker(lite_app):
        assert send() == 1
