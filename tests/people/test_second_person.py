"""Every kind of request for a second person is emailed, is on Home, and can be agreed, refused or withdrawn."""

import re
from datetime import date
from urllib.parse import urlsplit

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger.actions.periods import close_period
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.rules import BodyKind
from govern.second_person import request_kinds
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from tests.support import factories, paper
from tests.support.pages import flashed
from tests.support.second_person import KINDS, REASON, Office, ask_erasure, ask_reopening, find_form, is_on_home

pytestmark = pytest.mark.slow


def test_every_kind_is_tried(lite_app):
    assert KINDS.keys() == {*request_kinds.all(), "case"}


@pytest.mark.parametrize("answer", ["agree", "refuse", "withdraw"])
@pytest.mark.parametrize("kind", KINDS)
def test_a_request_reaches_the_second_person_and_ends(app, at_d, kind, answer):
    office = Office(app, kind)
    asked = KINDS[kind](office)
    [mail] = office.box.take(to=office.second_email)
    assert urlsplit(mail.button).path == asked.page
    assert is_on_home(office.second, asked.page)

    agreement = find_form(office.second, asked.page, asked.agree)
    assert find_form(office.asker, asked.page, asked.agree) is None
    office.asker.post(**agreement)
    assert not asked.is_done()

    office.box.take()
    if answer == "refuse":
        assert office.second.post(**find_form(office.second, asked.page, "Refuse")).status_code == 303
    elif answer == "withdraw":
        page = office.asker.post(**find_form(office.asker, asked.page, "Withdraw"), follow_redirects=True)
        assert flashed(page) == "Request withdrawn"
    # After the other two answers, this comes from a page that was left open.
    office.second.post(**agreement)
    assert bool(asked.is_done()) is (answer == "agree")
    assert bool(office.box.take(to=office.asker_email)) is (answer != "withdraw")
    assert not is_on_home(office.second, asked.page)


@pytest.mark.parametrize("kind", KINDS)
def test_the_page_says_who_can_agree_or_whom_to_appoint(app, at_d, kind):
    office = Office(app, kind)
    asked = KINDS[kind](office)
    assert "from a second person: Olga Other." in office.asker.get(asked.page).text
    end_appointment(SYSTEM, db.session.scalars(select(Appointment).filter_by(user_id=office.second_id)).one())
    assert re.search(r"Nobody is available to approve.* Invite ", office.asker.get(asked.page).text)


@pytest.mark.reads_back("mail:second-person-asked", "mail:second-person-refused", "mail:second-person-agreed")
def test_the_emails_name_the_request_and_a_refused_one_can_be_made_again(app, at_d):
    office = Office(app, "reopening")
    ask_reopening(office)
    office.box.one("second-person-asked").says("Petra Lund", "Reopen the accounts for 2025", REASON["reason"])
    with pytest.raises(RuleBrokenError, match="is waiting"):
        close_period(SYSTEM, name="Q1", last_on=date(2026, 3, 31), today=today_here())
    office.second.post("/ledger/closings/1/keep")
    office.box.one("second-person-refused", to=office.asker_email).says("Olga Other", "Reopen the accounts for 2025")
    office.send("/ledger/closings/1/ask", reason="The auditor insists.")
    office.box.one("second-person-asked").says("The auditor insists.")
    office.second.post(**find_form(office.second, "/ledger/closings", "Reopen the period"))
    office.box.one("second-person-agreed", to=office.asker_email).says("Olga Other", "Reopen the accounts for 2025")


def test_an_erasure_leaves_neither_name_nor_reason_in_its_email(app, at_d):
    office = Office(app, "erasure")
    ask_erasure(office)
    assert "Marc Olin" in str(db.session.execute(select(Mail.__table__)).all())
    office.second.post("/people/erasures/1/confirm")
    stored = str(db.session.execute(select(Mail.__table__)).all())
    assert "Marc Olin" not in stored
    assert REASON["reason"] not in stored


def test_a_chair_is_not_asked_about_what_another_body_keeps_to_itself(app, at_d):
    office = Office(app, "paper_vote")
    chairs = {}
    for code in ("X", "Y"):
        body = factories.body(code, code, BodyKind.BOARD)
        chair = factories.seat_holder(factories.seat(body, 1, "Chair"), role=Role.CHAIR)
        chairs[body.id] = (chair.id, chair.email)
    keeper = min(chairs)
    page = paper.enter(office.asker, body=keeper, confidential="y").location
    for body_id, (user_id, email) in chairs.items():
        assert bool(office.box.take(to=email)) is (body_id == keeper)
        assert is_on_home(app.test_client().as_user(user_id), page) is (body_id == keeper)


def test_somebody_who_could_agree_in_two_roles_is_asked_once(app, at_d):
    office = Office(app, "reopening")
    factories.appointment(db.session.get_one(User, office.second_id), Capacity.OFFICE, Role.TREASURER)
    ask_reopening(office)
    office.box.one("second-person-asked")
    home = lxml.html.fromstring(office.second.get("/").text)
    assert len(home.xpath("//*[@id='needs']//a[@class='t'][starts-with(@href, '/ledger/closings')]")) == 1
