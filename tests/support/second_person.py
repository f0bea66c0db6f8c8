"""Make each kind of request for a second person through its pages. An ``office`` has the clients of both."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from urllib.parse import urlsplit

import lxml.html
from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.tariffs import adopt_document, save_draft
from govern.finance.dues.models import Relief
from govern.finance.dues.queries.small_amount import find_small_amount
from govern.finance.dues.queries.tariffs import find_tariff
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.periods import closed_through
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.findings import Finding, RowFault
from govern.people.accounts.keys import new_totp_secret
from govern.people.accounts.models import Appointment, Erasure, Rescue, User
from govern.people.accounts.signals import any_elected
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import BodyKind
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.models import Review
from govern.services.cluster.queries import get_cluster, today_here
from govern.system.actions.findings import store_check
from govern.system.models import LastCheck
from govern.system.queries.findings import list_proposals
from govern.voting.bylaws.models import PaperVote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import cases, factories, paper
from tests.support import votes as story
from tests.support.dues import STAFF
from tests.support.edits import seen
from tests.support.mailbox import Mailbox
from tests.support.pages import to_do
from tests.support.reviews import decide, send_letters
from tests.support.seats import correct_seat

REASON = {"reason": "As the letter says."}


@dataclass
class MadeRequest:
    """A request that was made: its page, the button that agrees, and whether what it asks for has happened."""

    page: str
    agree: str
    is_done: Callable[[], object]


def ask_erasure(office):
    page = f"/people/{factories.user('Marc Olin').id}/privacy"
    office.send(page)
    return MadeRequest(page, "Erase the data", lambda: db.session.scalar(select(Erasure.done_at)))


def ask_rescue(office):
    user = factories.user("Marc Olin")
    user.totp_secret = new_totp_secret()
    page = f"/people/{user.id}/second-step"
    office.send(page)
    return MadeRequest(page, "Confirm", lambda: db.session.scalar(select(Rescue.due_at)))


def ask_reopening(office):
    closing = close_period(SYSTEM, name="2025", last_on=date(2025, 12, 31), today=today_here())
    office.send(f"/ledger/closings/{closing.id}/ask")
    return MadeRequest("/ledger/closings", "Reopen the period", lambda: closed_through() is None)


def ask_entered_letter(office):
    ministry = factories.department("works", "Department of Works")
    [line] = start_reviews(*decide("2026-900"), [SubjectDraft("budget_line", "L1", "Fairs", 100, {ministry.id: 100})])
    send_letters()
    page = f"/reviews/{line.id}"
    office.send(f"{page}/letters/new", kind="agrees", dated_on=today_here().isoformat())
    return MadeRequest(page, "Confirm the entry", lambda: db.session.scalar(select(Review.answer)))


def ask_relief(office):
    office.send("/dues/reliefs", member="M01", kind="hold", valid_from="2026-11-20", valid_to="2026-12-31")
    return MadeRequest("/dues/reliefs", "Approve", lambda: db.session.scalar(select(Relief.approved_at)))


def ask_small_amount(office):
    office.send("/dues/small-amount", amount="20")
    return MadeRequest("/dues/small-amount", "Approve", lambda: find_small_amount(today_here()))


def ask_tariff_correction(office):
    currency = get_cluster().currency

    def scale(fee):
        return json.dumps(
            {"format": "govern-tariff/1", "name": "Dues", "currency": currency, "rules": [{"components": [fee]}]}
        )

    adopt_document(STAFF, scale(45), from_year=2030, adopted_by="Assembly")
    open_year(STAFF, 2030)
    page = f"/dues/tariffs/drafts/{save_draft(STAFF, scale(450), from_year=2030).id}"
    office.send(f"{page}/correction", adopted_by="Assembly")
    return MadeRequest(page, "Correct the fee scale", lambda: find_tariff(2030).version == 2)


def ask_paper_vote(office):
    page = paper.enter(office.asker, decided_on="2026-11-20", minutes=b"It was adopted.").location
    return MadeRequest(page, "Confirm", lambda: db.session.scalar(select(PaperVote.confirmed)))


def ask_paper_undo(office):
    page = paper.enter(office.asker).location
    answered_on = urlsplit(office.box.one("second-person-asked").button).path
    office.second.post(**find_form(office.second, answered_on, "Confirm"))
    office.box.one("second-person-agreed")
    office.send(f"{page}/undo-request")
    return MadeRequest(page, "Agree to undo", lambda: db.session.scalar(select(PaperVote.undone_at)))


def ask_findings(office):
    fault = RowFault("An invoice does not add up.", "1", None)
    store_check([Finding("invoices", 1, [fault])], clock.now())
    db.session.get_one(LastCheck, 1).log_holds = True
    office.send("/settings/system/findings", findings=[fault.id])
    return MadeRequest("/settings/system", "Accept errors in the records", lambda: list_proposals()[1])


def ask_term_dates(office):
    holder = factories.seat_holder(factories.seat(factories.body("X", "Board", BodyKind.BOARD), 1, "Seat 1"))
    key = db.session.scalar(select(Appointment.id).filter_by(user_id=holder.id))
    any_elected.connect(current_app, lambda _ids: True)
    address = f"/people/terms/{key}/dates"
    office.send(address, first_day="2025-01-01", last_day="2027-12-31", **seen(office.asker, address))
    return MadeRequest(
        f"/people/terms/{key}/request", "Correct the dates", lambda: db.session.get(Appointment, key).valid_to
    )


def ask_seat_facts(office):
    key = factories.seat(factories.body("X", "Board", BodyKind.BOARD), 1, "Seat 1").id
    assert correct_seat(office.asker, key, kind="office", first_day="2026-11-01").status_code == 303
    return MadeRequest(f"/bodies/seats/{key}/request", "Correct the seat", lambda: db.session.get(Seat, key).is_office)


def ask_case(office):
    case = office.cluster.complain().admit()
    office.box.take()
    case.do("office", "new_link", text="She has lost it.")
    return MadeRequest(f"/cases/{case.id}", "Confirm", lambda: case.row.token != case.token)


class Office:
    """A cluster in which exactly one person could answer the ``asker``."""

    def __init__(self, app, kind):
        if kind == "case":
            self.cluster = cases.Cluster(app, delivers=False)
            asker = db.session.get_one(User, self.cluster.people["office"])
        else:
            house = story.found(members=["M01", "M02"], weights=False)
            story.adopt(house, story.simple(), code="ordinary")
            asker = house.staff_user
        factories.appointment(asker, Capacity.STAFF, Role.ADMIN)
        second = factories.officer(Role.AUDITOR, "Olga Other") if kind == "findings" else factories.staff("Olga Other")
        self.asker_email = asker.email
        self.second_email = second.email
        self.second_id = second.id
        self.asker = app.test_client().as_user(asker.id)
        self.second = app.test_client().as_user(self.second_id)
        self.box = Mailbox()

    def send(self, address, **data):
        assert self.asker.post(address, data=REASON | data).status_code == 303


KINDS = {
    "erasure": ask_erasure,
    "rescue": ask_rescue,
    "reopening": ask_reopening,
    "relief": ask_relief,
    "small_amount": ask_small_amount,
    "tariff_correction": ask_tariff_correction,
    "paper_vote": ask_paper_vote,
    "paper_undo": ask_paper_undo,
    "findings": ask_findings,
    "term_dates": ask_term_dates,
    "seat_facts": ask_seat_facts,
    "entered_letter": ask_entered_letter,
    "case": ask_case,
}


def find_form(client, page, label):
    """The address and fields behind a button, or None. In a case, a link leads to the button."""
    tree = lxml.html.fromstring(client.get(page).text)
    for href in tree.xpath("//main//a[normalize-space()=$label]/@href", label=f"{label} the request"):
        return find_form(client, href, f"{label} the request")
    for form in tree.xpath("//main//form[.//button[normalize-space()=$label]]", label=label):
        return {"path": form.action, "data": dict(form.form_values())}
    return None


def is_on_home(client, page):
    return page in {address.partition("?")[0] for address in to_do(client.get("/"))}
