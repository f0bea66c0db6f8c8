"""The bench tells the long story on any day, holidays and changed clocks included."""

import re
from collections import defaultdict
from datetime import UTC, datetime

import pytest

from govern import database
from govern.budgets.models import Booking
from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.overview.queries.year import list_year_parts
from govern.overview.rules.year import Topic
from govern.patients.queries.results import list_results
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.members.actions.licence_warnings import warn_of_licences
from govern.services.audit.signals import checks
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from govern.voting.votes.queries.decisions import list_decisions
from tests.arch.conftest import appointment_of
from tests.support.long_story.seed import seed_long_story
from tests.support.pages import to_do

pytestmark = pytest.mark.ci

OCTOBER = 10
OUTCOMES = {
    "Two board seats of college II": "elected",
    "Budget": "adopted",
    "Adoption of Care Standard 1.0": "adopted",
    "Statutes: associate class for start-ups": "no_quorum",
    "Admission of Bright Arch Dental Studio": "adopted",
    "Budget line L3 with an open call": "adopted",
}


@pytest.mark.sweep
@pytest.mark.parametrize(
    "instant",
    [
        datetime(2028, 2, 29, 9, tzinfo=UTC),  # Tuesday
        datetime(2027, 3, 31, 22, 50, tzinfo=UTC),  # Wednesday, ten minutes before a quarter ends
        datetime(2026, 12, 17, 9, tzinfo=UTC),  # Thursday, its weeks of notice full of holidays
        datetime(2028, 1, 1, 0, 5, tzinfo=UTC),  # Saturday, a year five minutes old
        datetime(2026, 10, 25, 0, 30, tzinfo=UTC),  # Sunday, in the hour that comes twice
    ],
    ids="{:%a-%d-%b-%Y}".format,
)
def test_it_can_be_started_on(lite_app, instant):
    with clock.frozen_at(instant):
        seed_long_story()
        assert [fault for check in checks.receivers() for fault in check().faults] == []
        outcomes = {re.sub(r" \d{4}$", "", row.Decision.title): row.Decision.outcome for row in list_decisions()}
        today = today_here()
        [(dues_year, invoiced_on)] = db.session.execute(db.select(Invoice.fiscal_year, db.func.min(Invoice.issued_on)))
        budget_year = db.session.scalar(db.select(db.func.max(Booking.year)))
    assert outcomes == OUTCOMES
    assert dues_year == invoiced_on.year + (invoiced_on.month >= OCTOBER)
    assert budget_year == today.year + (today.month >= OCTOBER)


def test_a_board_meeting_was_minuted_afterwards_and_its_decision_waits_for_the_chair(demo_app):
    meeting = db.session.scalars(db.select(Meeting).where(Meeting.recorded)).one()
    address = f"/meetings/{meeting.id}"
    home = demo_app.test_client().as_user(appointment_of("chair").user_id).get("/")
    assert any(href.startswith(address) for href in to_do(home))


def test_no_budget_is_asked_for_once_that_of_next_year_is_adopted(demo_app):
    today = today_here()
    this_year = {part.topic: part.done for part in list_year_parts(today.year, today)}
    next_year = {part.topic: part.done for part in list_year_parts(today.year + 1, today)}
    assert next_year[Topic.BUDGET]
    assert Topic.BUDGET not in this_year


def test_mails_name_days_as_people_do(demo_app):
    database.set_mode(database.WRITE)
    warn_of_licences()
    mails = db.session.execute(db.select(Mail.subject, Mail.text)).all()
    assert any(mail.subject.startswith("Licence ") for mail in mails)
    assert [mail.subject for mail in mails if re.search(r"\b20\d\d-\d\d-\d\d\b", mail.subject + mail.text)] == []


@pytest.mark.slow
def test_whoever_gets_a_mail_can_open_what_it_leads_to(demo_app):
    database.set_mode(database.WRITE)
    capacities, links = defaultdict(set), {}
    for post in db.session.scalars(db.select(Appointment)):
        capacities[post.user_id].add(capacity_key(post.kind, post.member_id or post.seat_id or post.department_id))
    for mail in db.session.scalars(db.select(Mail).where(Mail.user_id.is_not(None), Mail.secret.is_(False))):
        for path in re.findall(r"^(?:- .*)?https?://[^/\s]+(/\S+)$", mail.text, re.M):
            links[re.sub(r"\d+", "", path), mail.subject.partition(":")[0]] = (mail.user_id, path)
    db.session.commit()

    def may_open(user, path):
        return any(
            demo_app.test_client().as_user(user, capacity).get(path).status_code < 400
            for capacity in sorted(capacities[user])
        )

    assert len(links) > 10
    assert [(kind, path) for kind, (user, path) in links.items() if not may_open(user, path)] == []


def test_a_delegate_finds_the_statutes_and_a_message_of_the_secretariat(demo_app):
    post = appointment_of("delegate")
    delegate = demo_app.test_client().as_user(post.user_id, f"member:{post.member_id}")
    paper = re.search(r'href="(/papers/\d+[^"]*)"', delegate.get("/statutes").text)[1]
    assert "Article 30." in delegate.get(paper, buffered=True).text
    assert 'href="/messages/1"' in delegate.get("/messages/").text


def test_every_released_year_of_patients_shows_what_promotion_cost(demo_app):
    assert [result.promotion.minor for result in list_results(today_here())] == [14_200_00, 19_650_00, 23_400_00]
