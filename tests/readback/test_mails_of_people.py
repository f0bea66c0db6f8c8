"""The mails about accounts, appointments and members, read as they leave, say what the record says."""

from contextlib import contextmanager
from dataclasses import replace
from datetime import date, time, timedelta
from urllib.parse import urlsplit

import pytest

from govern import config
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts import keys
from govern.people.accounts.actions import closing
from govern.people.accounts.actions.ending import dismiss
from govern.people.accounts.actions.erasure import fetch_data
from govern.people.accounts.actions.identity import ask_address
from govern.people.accounts.actions.mailboxes import send_password_link
from govern.people.accounts.actions.people import agree, invite, refuse
from govern.people.accounts.actions.rescue import ask_rescue, confirm_rescue, report_lost
from govern.people.bodies.rules import BodyKind
from govern.people.installation.actions import raise_alarm, try_server
from govern.people.installation.rules.alarms import Event
from govern.people.members.actions import admitting, applications
from govern.people.members.actions.composition import add_minimum
from govern.people.members.actions.licence_warnings import warn_of_licences
from govern.people.members.actions.licences import add_licence
from govern.people.members.actions.staff_votes import tell_of_staff_votes
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.people.witnesses import actions as witnesses
from govern.people.witnesses.models import Witness
from govern.people.witnesses.rules import Fault
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.actions import sending
from tests.conftest import D
from tests.support import factories
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.factories import ZONE
from tests.support.mailbox import Mailbox, Received

pytestmark = pytest.mark.ci

TODAY = D.date()
NIA = "nia@clinic.example"


@pytest.fixture
def house(lite_app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    house.member = house.members["M01"]
    house.marta = house.delegates["M01"]
    return house


def appoint(house, role, *, by=None, **given):
    usual = {"email": NIA, "name": "Nia Brook", "day": TODAY, "document": "Letter 7/26"}
    return invite(by or house.staff, role=role, target=house.member.id, target_name="", **usual | given)


def after(days):
    return clock.frozen_at(clock.at_local(TODAY + timedelta(days=days), time(9), ZONE))


def work():
    db.session.commit()
    run_due(limit=99)


@pytest.mark.reads_back("mail:invitation", "mail:posts", "mail:accept", "mail:ended")
def test_an_appointment_from_its_beginning_to_its_end(house):
    box = Mailbox()
    appointment = appoint(house, Role.DUES_CONTACT, last_day=date(2027, 3, 31))
    days = "from Fri 20 Nov 2026 to Wed 31 Mar 2027"
    box.one("invitation", to=NIA).says("Petra Lund", "dues contact", "Member M01", days)
    mail = box.one("posts", to=house.marta.email)
    assert mail.items == [
        (
            f"- Nia Brook has been appointed to the following role: Member M01 (dues contact), {days}. "
            "Document: Letter 7/26"
        )
    ]
    agree(factories.actor_of(appointment.user), appointment)
    assert box.take(to=NIA) == []
    dismiss(house.staff, appointment)
    box.one("ended", to=NIA).says("Petra Lund", "Member M01 (dues contact)")

    known = house.delegates["M02"]
    known.password_hash = "set"
    asked = appoint(house, Role.MEMBER_ADMIN, email=known.email, name=known.name)
    mail = box.one("accept", to=known.email)
    mail.says("Petra Lund", "member administrator (Member M01)")
    assert mail.button.endswith(f"/appointments/{asked.id}")


@pytest.mark.reads_back("mail:seen", "mail:refused", "mail:confirm", "mail:appointed", "mail:staff-votes")
def test_an_appointment_that_somebody_else_has_to_agree_to(house):
    box = Mailbox()
    clerk = factories.delegate(house.member, "Ines Faro", Role.MEMBER_ADMIN)
    by = factories.actor_of(clerk, Capacity.MEMBER, Role.MEMBER_ADMIN, member_id=house.member.id)
    appointment = appoint(house, Role.ALTERNATE, by=by)
    box.one("seen", to=house.staff_user.email).says("Ines Faro", "Nia Brook as deputy of Member M01", "Letter 7/26")
    refuse(house.staff, appointment, "The letter is not signed")
    box.one("refused", to=clerk.email).says("Nia Brook as deputy of Member M01", "The letter is not signed")

    samir = factories.staff("Samir Okoye")
    asked = appoint(house, Role.ALTERNATE, email=samir.email, name=samir.name, last_day=date(2027, 3, 31))
    box.one("confirm", to=house.marta.email).says("Petra Lund", "Samir Okoye", "deputy of Member M01", "Letter 7/26")
    agree(factories.actor_of(house.marta), asked)
    box.one("appointed", to=samir.email).says("Member M01 (deputy)", "Wed 31 Mar 2027")

    factories.appointment(house.staff_user, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M02"].id)
    tell_of_staff_votes({})
    box.one("staff-votes", to=house.delegates["M02"].email).says("Petra Lund", "Member M02")


@pytest.mark.reads_back("mail:begins", "mail:unanswered", "mail:back")
def test_the_days_of_a_deputy(house):
    box = Mailbox()
    marta = house.marta.email
    story.open_now(house, story.prepare(house, story.adopt(house, story.simple()), title="Budget 2027"), days=20)
    appointment = appoint(house, Role.ALTERNATE, day=TODAY + timedelta(days=2), last_day=TODAY + timedelta(days=4))
    agree(factories.actor_of(appointment.user), appointment)
    later = {"day": TODAY + timedelta(days=8), "last_day": TODAY + timedelta(days=9)}
    appoint(house, Role.ALTERNATE, email="rui@clinic.example", name="Rui Costa", **later)
    with after(2):
        work()
        mail = box.one("begins", to=NIA)
    mail.says("Member M01 (deputy)", "Tue 24 Nov 2026", "Thu 10 Dec 2026, 03:00 (Chicago)")
    assert mail.items == ["- Budget 2027"]
    with after(5):
        work()
        mail = box.one("back", to=marta)
    mail.says("Member M01", "Nia Brook")
    assert mail.items == ["- Budget 2027"]
    with after(8):
        work()
        box.one("unanswered", to=marta).says("Rui Costa", "Member M01")


@pytest.mark.reads_back("mail:sign-in-link", "mail:password-link", "mail:address", "mail:data", "mail:account")
def test_an_account(lite_app, house):
    box = Mailbox()
    marta = house.marta.email
    send_password_link(house.staff, house.marta)
    box.one("password-link", to=marta).says("Petra Lund", "Delegate M01", "14 days")
    ask_address(house.marta, "new@clinic.example")
    box.one("address", to="new@clinic.example").says("Delegate M01", f"new@clinic.example instead of {marta}")
    fetch_data(house.staff, house.marta)
    box.one("data", to=marta).says("Petra Lund", "has downloaded a file")
    closing.sign_out_everywhere(house.staff, house.marta)
    box.one("account", to=marta).says("signed out on all devices by Petra Lund")

    browser = lite_app.test_client()
    browser.post("/sign-in/link", data={"email": marta})
    work()
    mail = box.one("sign-in-link", to=marta)
    mail.says("Delegate M01", "15 minutes")
    with clock.frozen_at(D + timedelta(minutes=14)):
        assert browser.post(urlsplit(mail.button).path).status_code == 303


@pytest.mark.reads_back("mail:lost", "mail:rescue-asked", "mail:rescue-due")
def test_a_lost_authenticator(house):
    box = Mailbox()
    samir = factories.staff("Samir Okoye")
    house.marta.totp_secret = keys.new_totp_secret()
    report_lost(house.marta)
    mail = box.one("lost", to=samir.email)
    mail.says("Delegate M01")
    assert mail.button.endswith(f"/people/{house.marta.id}/second-step")
    request = ask_rescue(house.staff, house.marta, reason="I called her")
    box.one("second-person-asked", to=samir.email).says("Petra Lund", "Delegate M01", "I called her")
    box.one("rescue-asked", to=house.marta.email).says("Petra Lund")
    confirm_rescue(factories.actor_of(samir, Capacity.STAFF, Role.SECRETARIAT), request)
    assert request.due_at == D + timedelta(days=1)
    box.one("rescue-due", to=house.marta.email).says("Sat 21 Nov 2026, 03:00 (Chicago)")


@pytest.mark.reads_back(
    "mail:application-received", "mail:application-again", "mail:application-answered", "mail:application-appeal"
)
def test_an_application(house):
    def apply(name, email):
        given = {"category": house.member.category, "contact": "Noor", "sent": email}
        link = lambda number: config.address(f"/{number}")  # noqa: E731
        return applications.submit_application(SYSTEM, name=name, email=email, link=link, **given)

    def decide(application, outcome, *, appeal=False):
        admitting.conclude(SYSTEM, application, outcome=outcome, decision="2026-001", on=TODAY, appeal=appeal)

    box = Mailbox()
    application = apply("Bright Arch", NIA)
    facts = {"Application": "A-2026-001", "Organisation": "Bright Arch"}
    assert box.one("application-received", to=NIA).facts == facts | {"Answer due by": "Sat 20 Feb 2027"}
    apply("Bright Arch", "rival@example.org")
    box.one("application-again", to=NIA).says("Bright Arch", "A-2026-001")

    decide(application, "rejected")
    applications.tell_applicant(house.staff, application, reasons="No licence was shown.", link="")
    mail = box.one("application-answered", to=NIA)
    assert mail.outcomes == ["The application from Bright Arch has been refused."]
    assert application.appeal_on == date(2026, 12, 20)
    mail.says("No licence was shown.", "until Sun 20 Dec 2026")
    decide(application, "rejected", appeal=True)
    mail = box.one("application-appeal", to=NIA)
    assert (mail.outcomes, mail.facts) == (["The assembly has upheld the refusal. This is final."], facts)


@pytest.mark.reads_back("mail:licence", "mail:leaving", "mail:staying", "mail:composition")
def test_a_member(house):
    box = Mailbox()
    marta = house.marta.email
    add_licence(SYSTEM, house.member, number="CL-9", valid_to=date(2026, 12, 10))
    warn_of_licences()
    box.one("licence", to=marta).says("CL-9", "Member M01", "Thu 10 Dec 2026")

    leaves_on = date(2027, 1, 1)
    move_member(house.staff, house.member, MemberStatus.EXCLUDED, on=leaves_on, reason="Fraud", document="2026-004")
    mail = box.one("leaving", to=marta)
    mail.says("Member M01", "Fri 1 Jan 2027")
    assert mail.items == ["- Member M01 (voting representative)"]
    move_member(house.staff, house.member, MemberStatus.ACTIVE, on=leaves_on, reason="An error", document="2026-005")
    box.one("staying", to=marta).says("Member M01 is not leaving")

    holder = factories.seat_holder(factories.seat(factories.body("BOARD", "Board", BodyKind.BOARD), 1, "Seat"))
    add_minimum(SYSTEM, label="Hospitals", category=house.member.category, least=2)
    move_member(house.staff, house.members["M02"], MemberStatus.EXCLUDED, on=TODAY, reason="Debts", document="7")
    box.one("composition", to=holder.email).says("Hospitals", "1", "2", "Member M02")


@pytest.mark.reads_back("mail:witness", "mail:witness-removed", "mail:alarm", "mail:try_server")
def test_the_installation(house, monkeypatch):
    box = Mailbox()
    admin = factories.staff("Ada Keller", Role.ADMIN).email
    raise_alarm(Event.BACKUP_FAILED, "No space left on device")
    box.one("alarm", to=admin).says("The last backup failed", "No space left on device")

    witness = factories.add(Witness(name="notary.example", address="https://notary.example", key="k", not_before=D))
    db.session.commit()
    seal_all()
    monkeypatch.setattr(witnesses, "_ask", lambda *_arguments: Fault.OTHER_PAST)
    witnesses.send_heads()
    box.one("witness", to=admin).says("notary.example is refusing to sign", "a different version of the log")
    witnesses.remove_witness(house.staff, witness)
    box.one("witness-removed", to=admin).says("notary.example has been removed", "Petra Lund")

    @contextmanager
    def server(*_arguments):
        yield arrived.append, None

    arrived = []
    monkeypatch.setattr(sending, "_deliverer", server)
    try_server(replace(config.current(), mail_from="govern@example.org"), admin, language="en")
    mail = Received("", bytes(*arrived))
    mail.kind = "try_server"
    assert (mail.to, mail.subject) == (admin, "Test email")
    mail.says("Emails from Govern are reaching you.")
