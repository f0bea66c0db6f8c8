"""With a secretariat of one, the board's chair or an auditor is the second person."""

from urllib.parse import urlsplit

import lxml.html
import pytest
from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.models import Relief
from govern.finance.dues.rules.declarations import ReliefKind
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions.login import open_session
from govern.people.accounts.actions.rescue import rescue
from govern.people.accounts.keys import new_totp_secret
from govern.people.accounts.models import Appointment, Rescue, User
from govern.people.accounts.routes.session import HALF_WAY
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.sign_in import RESCUE_WAIT
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.models import PaperDecision
from tests.support import factories
from tests.support import second_person as requests
from tests.support.mailbox import Mailbox
from tests.support.pages import flashed
from tests.support.seats import correct_seat
from tests.support.second_person import REASON, find_form, is_on_home

pytestmark = pytest.mark.slow
OF_SECRETARIAT = ["erasure", "rescue", "reopening", "relief", "small_amount", "tariff_correction", "entered_letter"]
OF_CHAIRS_TOO = ["paper_vote", "paper_undo", "term_dates", "seat_facts"]


class Office:
    def __init__(self, small, second):
        self.asker = small.secretary.client()
        self.second = second.client()
        self.box = Mailbox()

    def send(self, address, **data):
        assert self.asker.post(address, data=REASON | data).status_code == 303

    def page_mailed_to(self, person):
        return urlsplit(self.box.one("second-person-asked", to=person.email).button).path


def unaccept(person):
    db.session.get_one(Appointment, person.appointment_id).awaits = Awaits.PERSON


def appoint(person, capacity, role, **given):
    factories.appointment(db.session.get_one(User, person.id), capacity, role, **given)


def tie_to_first_member(small, person):
    appoint(person, Capacity.MEMBER, Role.DUES_CONTACT, member_id=small.delegates[0].member_id)


def assert_shut_out(client, page):
    assert not is_on_home(client, page)
    assert client.get(page).status_code == 403
    for answer in ("agree", "refuse"):
        assert client.post(page, data={"answer": answer}).status_code == 403


@pytest.mark.parametrize("agrees", [True, False])
@pytest.mark.parametrize("kind", OF_SECRETARIAT + OF_CHAIRS_TOO)
def test_a_stand_in_answers_and_the_asker_hears(small, kind, agrees):
    second = small.chair
    if kind in OF_CHAIRS_TOO:
        unaccept(small.chair)
        second = small.auditor
    office = Office(small, second)
    asked = getattr(requests, f"ask_{kind}")(office)
    page = office.page_mailed_to(second)
    assert is_on_home(office.second, page)
    assert second.name in office.asker.get(asked.page).text
    assert office.second.post(find_form(office.asker, asked.page, "Withdraw")["path"]).status_code == 403
    assert_shut_out(small.vice_chair.client(), page)

    agreement = find_form(office.second, page, asked.agree)
    answer = agreement if agrees else find_form(office.second, page, "Refuse")
    assert office.second.post(**answer).status_code == 303
    assert "There is no pending request" in office.second.post(**agreement).text
    assert bool(asked.is_done()) is agrees
    assert not is_on_home(office.second, page)
    told = "second-person-agreed" if agrees else "second-person-refused"
    office.box.one(told, to=small.secretary.email).says(second.name)


@pytest.mark.parametrize("why", ["treasurer", "committee", "unaccepted", "own member", "member's seat"])
def test_a_page_left_open_is_of_no_use_to_a_chair_who_may_no_longer_stand_in(small, why):
    office = Office(small, small.chair)
    asked = requests.ask_relief(office)
    page = office.page_mailed_to(small.chair)
    agreement = find_form(office.second, page, "Approve")
    if why == "treasurer":
        appoint(small.treasurer, Capacity.OFFICE, Role.TREASURER)
    elif why == "committee":
        db.session.get_one(Body, small.board_id).kind = BodyKind.COMMITTEE
    elif why == "unaccepted":
        unaccept(small.chair)
    elif why == "own member":
        tie_to_first_member(small, small.chair)
    else:
        db.session.get_one(Seat, small.chair.seat_id).member_id = small.delegates[0].member_id
    chair = small.chair.client(f"seat:{small.chair.seat_id}")
    assert_shut_out(chair, page)
    chair.post(**agreement)
    assert not asked.is_done()
    assert is_on_home(small.auditor.client(), page) is (why != "treasurer")


@pytest.mark.parametrize("about", ["themselves", "colleague", "former colleague"])
def test_nobody_stands_in_for_themselves_or_the_people_of_their_member(small, about):
    subject = small.auditor
    if about != "themselves":
        subject = small.delegates[1]
        appoint(small.auditor, Capacity.MEMBER, Role.DUES_CONTACT, member_id=subject.member_id)
    if about == "former colleague":
        db.session.get_one(Appointment, subject.appointment_id).ended_at = clock.now()
    office = Office(small, small.chair)
    office.send(f"/people/{subject.id}/privacy")
    assert_shut_out(small.auditor.client("office"), office.page_mailed_to(small.chair))
    assert not office.box.take(to=small.auditor.email)
    assert office.second.get(f"/people/{subject.id}/privacy").status_code == 403


def test_the_asker_does_not_stand_in_as_auditor(small):
    appoint(small.secretary, Capacity.OFFICE, Role.AUDITOR)
    office = Office(small, small.chair)
    office.asker = small.secretary.client("staff")
    requests.ask_reopening(office)
    assert_shut_out(small.secretary.client("office"), office.page_mailed_to(small.chair))


def test_the_auditor_answers_about_the_chairs_seat_unless_they_share_a_member(small):
    office = Office(small, small.auditor)
    correct_seat(office.asker, small.chair.seat_id, kind="office", first_day="2026-11-01")
    page = office.page_mailed_to(small.auditor)
    assert_shut_out(small.chair.client(), page)
    for person in (small.chair, small.auditor):
        tie_to_first_member(small, person)
    assert_shut_out(small.auditor.client("office"), page)


def test_a_write_off_goes_to_a_stand_in_before_a_treasurer_who_acts_for_the_member(small):
    appoint(small.delegates[0], Capacity.OFFICE, Role.TREASURER)
    office = Office(small, small.chair)
    asked = requests.ask_relief(office)
    relief = db.session.get_one(Relief, 1)
    relief.kind = ReliefKind.WRITE_OFF
    relief.amount_minor = 123_45
    refused = small.delegates[0].client("office").post("/dues/reliefs/1/approve", follow_redirects=True)
    assert "You act for this member" in flashed(refused, "warn")
    assert not asked.is_done()
    assert "123.45" in office.second.get("/requests/relief-1").text


def test_an_auditor_reads_waiting_minutes_only_as_a_stand_in(small):
    unaccept(small.chair)
    office = Office(small, small.auditor)
    requests.ask_paper_vote(office)
    page = office.page_mailed_to(small.auditor)
    [minutes] = lxml.html.fromstring(office.second.get(page).text).xpath("//ul[@class='papers']//a/@href")
    with office.second.get(minutes) as download:
        assert download.status_code == 200
    db.session.get_one(PaperDecision, 1).outcome = "elected"
    tie_to_first_member(small, small.auditor)
    auditor = small.auditor.client("office")
    assert_shut_out(auditor, page)
    assert auditor.get(minutes).status_code in {403, 404}


def test_an_answer_does_not_count_for_a_request_that_has_changed(small):
    office = Office(small, small.auditor)
    asked = requests.ask_reopening(office)
    agreement = find_form(office.second, office.page_mailed_to(small.auditor), asked.agree)
    office.send("/ledger/closings/1/keep")
    office.send("/ledger/closings/1/ask", reason="Another reason")
    assert "The request has changed" in office.second.post(**agreement).text
    assert not asked.is_done()


def report_loss(person):
    """Return the page that the person reads next."""
    db.session.get_one(User, person.id).totp_secret = new_totp_secret()
    db.session.commit()
    client = current_app.test_client()
    with client.session_transaction() as session:
        session[HALF_WAY] = {"user": person.id, "until": clock.now().timestamp() + 60}
    return client.post("/sign-in/second-step/lost", follow_redirects=True).text


@pytest.mark.parametrize("whose", ["delegate", "only secretary", "one of two secretaries"])
def test_one_person_asks_about_a_lost_phone_and_the_auditor_confirms(small, whose):
    owner = small.secretary
    asker = small.chair
    if whose == "delegate":
        owner = small.delegates[1]
        asker = small.secretary
    elif whose == "one of two secretaries":
        asker = small.substitute
        appoint(asker, Capacity.STAFF, Role.SECRETARIAT)
    office = Office(small, small.auditor)
    office.asker = asker.client("staff")
    page = f"/people/{owner.id}/second-step"
    assert_shut_out(office.second, page)
    assert "will call you" in report_loss(owner)
    office.box.one("lost", to=asker.email)
    assert is_on_home(office.asker, page)
    assert bool(office.box.take("lost", to=small.auditor.email)) is (whose == "only secretary")
    assert is_on_home(office.second, page) is (whose == "only secretary")
    assert find_form(office.asker, page, "Request removal")

    office.send(page)
    assert not is_on_home(office.asker, page)
    second_page = office.page_mailed_to(small.auditor)
    assert_shut_out(office.asker, second_page)
    office.second.post(**find_form(office.second, second_page, "Confirm"))
    office.box.one("second-person-agreed", to=asker.email)
    user = db.session.get_one(User, owner.id)
    assert not rescue(user)
    with clock.frozen_at(clock.now() + RESCUE_WAIT):
        assert rescue(user)


@pytest.mark.parametrize("stopped_by", ["owner", "asker"])
def test_a_request_of_the_auditor_can_be_stopped(small, stopped_by):
    box = Mailbox()
    report_loss(small.secretary)
    page = f"/people/{small.secretary.id}/second-step"
    auditor = small.auditor.client()
    auditor.post(page, data=REASON)
    assert small.chair.client().get(page).location == "/requests/rescue-1"
    if stopped_by == "owner":
        current_app.test_client().post(urlsplit(box.one("rescue-asked").button).path)
        box.one("second-person-refused", to=small.auditor.email)
    else:
        assert auditor.post(**find_form(auditor, page, "Withdraw")).location == "/"
    assert db.session.scalar(select(Rescue.refused_at))
    assert_shut_out(auditor, page)


def test_the_command_is_named_only_where_too_few_could_agree(small):
    assert "govern unlock" not in report_loss(small.secretary)
    unaccept(small.auditor)
    assert "govern unlock" in report_loss(small.secretary)
    assert "govern unlock" in small.chair.client().get(f"/people/{small.secretary.id}/second-step").text


def test_signing_in_with_a_code_ends_the_report(small):
    report_loss(small.secretary)
    open_session(db.session.get_one(User, small.secretary.id), method="password+code", address="", browser="")
    assert_shut_out(small.chair.client(), f"/people/{small.secretary.id}/second-step")
