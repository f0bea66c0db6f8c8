"""While nobody could be the second person, Home says whom to invite. Whoever then accepts can finish the request."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

import lxml.html
import pytest
from flask import current_app
from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.signals import any_elected
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.queries.reviews import get_line
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import decided, factories, meetings, online
from tests.support.edits import seen
from tests.support.facts_page import Facts, upload, written_up
from tests.support.mailbox import Mailbox
from tests.support.pages import hidden, leads_to, text_in, to_do
from tests.support.reviews import decide, send_letters
from tests.support.second_person import KINDS, MadeRequest, Office, find_form, is_on_home
from tests.support.votes import simple

pytestmark = pytest.mark.slow

COLLEAGUE = {"role": "secretariat", "target": ""}
NOBODY = "Nobody can approve this yet"
AFTER_THE_MEETING = meetings.START + timedelta(days=1)


@dataclass
class Waiting:
    """``helper_ids``: all who could agree. ``invitation``: the fields with which the secretary finds another."""

    secretary: object
    asked: MadeRequest
    helper_ids: list[int]
    invitation: dict[str, str]
    answered_on: str = ""


def client_of(user_id, capacity_key=""):
    return current_app.test_client().as_user(user_id, capacity_key)


def of_kind(kind) -> Callable[[], Waiting]:
    def ask():
        office = Office(current_app, kind)
        invitation = {"role": "auditor", "target": ""} if kind == "findings" else COLLEAGUE
        return Waiting(office.asker, KINDS[kind](office), [office.second_id], invitation)

    return ask


def found_board():
    house = meetings.found()
    store_version(house["staff"], decided.rule_draft(house.board, "ordinary", simple()))
    board = [house.people[name] for name in ("irene", "hana", "owen")]
    return house, client_of(house.people["petra"]), board


def ask_minuted_decision():
    house, petra, board = found_board()
    chair = {"role": "chair", "target": f"seat:{house.seats['chair']}"}
    meeting = meetings.hold(house)
    meetings.minute(house, meeting)
    key = meeting.id
    decided.write(petra, list_items(key)[0].id)
    asked = MadeRequest(f"/meetings/{key}/decisions", "Confirm 1 decision", lambda: list_decided(key)[0].decision)
    return Waiting(petra, asked, board, chair)


def ask_corrected_minutes():
    house, petra, board = found_board()
    # Only somebody who came can confirm them, so the chair comes back.
    irene = db.session.get_one(User, house.people["irene"])
    chair = {"role": "chair", "target": f"seat:{house.seats['chair']}", "email": irene.email, "name": irene.name}
    with clock.frozen_at(AFTER_THE_MEETING - timedelta(days=4)):
        first = meetings.hold(house, start=meetings.START - timedelta(days=4)).id
        written_up(client_of(house.people["petra"]), first, "We met.").send()
    upload(petra, first, "We met briefly.")
    Facts(petra, first).send()
    written_up(petra, meetings.hold(house, body=get_meeting(first).body).id, "We met again.").send(approves=first)
    page = f"/meetings/{first}/minutes"
    asked = MadeRequest(page, "Confirm and seal the minutes", lambda: get_meeting(first).approved_at)
    return Waiting(petra, asked, board, chair)


def ask_appointment(awaits):
    """The secretary is to vote for a member. Its administrator, or a colleague of hers, has to confirm that."""
    factories.cluster()
    member = factories.member(factories.category())
    petra = factories.staff()
    if awaits is Awaits.MEMBER:
        helper = factories.delegate(member, role=Role.MEMBER_ADMIN)
        invitation, button = {"role": "member_admin", "target": f"member:{member.id}"}, "Confirm"
    else:
        helper = factories.staff("Olga Other")
        invitation, button = COLLEAGUE, "The document is in order"
    key = factories.appointment(petra, Capacity.MEMBER, Role.DELEGATE, member_id=member.id, awaits=awaits).id
    asked = MadeRequest("/people", button, lambda: db.session.get_one(Appointment, key).awaits is not awaits)
    return Waiting(client_of(petra.id, "staff"), asked, [helper.id], invitation, f"/appointments/{key}")


EVERY_KIND = {kind: of_kind(kind) for kind in KINDS} | {
    "minuted_decision": ask_minuted_decision,
    "corrected_minutes": ask_corrected_minutes,
    "own_appointment": lambda: ask_appointment(Awaits.SECRETARIAT),
    "appointment_for_member": lambda: ask_appointment(Awaits.MEMBER),
}


def advice(client):
    """What Home tells this person to do about the requests without a second person, by the address of each."""
    home = lxml.html.fromstring(client.get("/").text)
    links = home.xpath("//*[@id='needs']//li[contains(., $nobody)]//a[@class='t']", nobody=NOBODY)
    return {link.get("href").partition("?")[0]: " ".join(link.text_content().split()) for link in links}


@pytest.fixture
def after_the_meeting(app):
    with clock.frozen_at(AFTER_THE_MEETING):
        yield


@pytest.mark.parametrize("kind", EVERY_KIND)
def test_home_says_whom_to_invite_and_the_newcomer_finishes_it(app, after_the_meeting, kind):
    waiting = EVERY_KIND[kind]()
    secretary, asked = waiting.secretary, waiting.asked
    assert advice(secretary) == {}

    for appointment in db.session.scalars(select(Appointment).where(Appointment.user_id.in_(waiting.helper_ids))).all():
        if appointment.ended_at is None:
            end_appointment(SYSTEM, appointment)
    assert advice(secretary)[asked.page].startswith("Invite ")
    assert leads_to(secretary.get(asked.page), "/people/invite")

    invitation = {"email": "nora@example.org", "name": "Nora New"} | waiting.invitation
    assert secretary.post("/people/invite", data=invitation).status_code == 303
    assert advice(secretary) == {asked.page: f"Send the invitation again to {invitation['name']}"}

    factories.accept(app, invitation["email"])
    assert advice(secretary) == {}
    newcomer = client_of(db.session.scalar(select(User.id).filter_by(email=invitation["email"])))
    page = waiting.answered_on or asked.page
    assert is_on_home(newcomer, page)
    assert not asked.is_done()
    assert newcomer.post(**find_form(newcomer, page, asked.agree)).status_code == 303
    assert asked.is_done()


@pytest.fixture
def objected(small):
    """The address of a review whose objection the lone secretary has entered. Chair and auditor never accepted."""
    online.read_english()
    unaccepted = Appointment.id.in_([small.chair.appointment_id, small.auditor.appointment_id])
    db.session.execute(update(Appointment).where(unaccepted).values(awaits=Awaits.PERSON))
    line = SubjectDraft("budget_line", "L1", "Fairs", 100, {small.ministry_id: 30_000_00})
    [review] = start_reviews(*decide("2026-900"), [line])
    page = f"/reviews/{review.id}"
    send_letters()
    enter(small, page, "objects", text="Too dear.")
    return page


def enter(small, page, kind, **fields):
    address = f"{page}/letters/new"
    fields |= hidden(small.secretary.client().get(address), "letters_seen")
    online.press(small.secretary, address, kind=kind, dated_on=today_here().isoformat(), **fields)


def asks_about_objection(small):
    return any("respond to the objection" in line for line in to_do(small.secretary.client().get("/")).values())


@pytest.mark.parametrize("answer", ["Confirm the entry", "Refuse"])
def test_a_lone_secretary_enters_that_an_objection_was_lifted(app, small, objected, answer):
    secretary = small.secretary.client()
    resend = f"Send the invitation again to {small.auditor.name} and {small.chair.name}"
    assert resend in text_in(secretary.get(f"{objected}/letters/new"), "second-person")
    assert asks_about_objection(small)
    enter(small, objected, "agrees")
    assert (advice(secretary), asks_about_objection(small)) == ({objected: resend}, False)

    box = Mailbox()
    box.take()
    assert secretary.post(**find_form(secretary, objected, "Send the invitation again")).location == objected
    run_due()
    assert {mail.to for mail in box.take()} == {small.chair.email, small.auditor.email}, "no other invited person"

    factories.accept(app, small.chair.email)
    assert small.chair.name in text_in(secretary.get(f"{objected}/letters/new"), "second-person")
    chair = small.chair.client()
    [page] = [address for address in to_do(chair.get("/")) if address.startswith("/requests/")]
    assert chair.post(**find_form(chair, page, answer)).status_code == 303
    is_blocked = get_line(int(objected.rpartition("/")[2])).state == "objected"
    assert is_blocked is asks_about_objection(small) is (answer == "Refuse")


def test_the_advice_follows_who_is_there(small, objected):
    secretary = small.secretary.client()
    enter(small, objected, "agrees")
    end_appointment(SYSTEM, db.session.get_one(Appointment, small.auditor.appointment_id))
    db.session.get_one(Appointment, small.chair.appointment_id).awaits = Awaits.INVITATION
    assert advice(secretary) == {objected: f"Invite {small.chair.name}"}
    assert leads_to(secretary.get(objected), "/people/uninvited")
    end_appointment(SYSTEM, db.session.get_one(Appointment, small.chair.appointment_id))
    assert advice(secretary) == {objected: "Invite the board's chair, an auditor, or another person to the secretariat"}


def test_nobody_is_named_whom_the_request_is_about(small, objected):
    secretary = small.secretary.client()
    end_appointment(SYSTEM, db.session.get_one(Appointment, small.auditor.appointment_id))
    page = f"/people/terms/{small.chair.appointment_id}/request"
    any_elected.connect(current_app, lambda _ids: True)
    dates = f"/people/terms/{small.chair.appointment_id}/dates"
    fields = {"first_day": "2026-03-01", "last_day": "2027-12-31", "reason": "A slip.", **seen(secretary, dates)}
    assert secretary.post(dates, data=fields).status_code == 303
    assert advice(secretary) == {page: "Invite another person to the secretariat"}
