"""The demo shows the main jobs whenever it is started, holidays and changed clocks included."""

from datetime import UTC, datetime

import pytest

from govern import database
from govern.cli.work import run_round
from govern.demo.seed import seed_demo
from govern.demo.timeline import HOLIDAYS, ZONE
from govern.demo.votes import QUESTION_ON_FAIRS, REPLY_ON_FAIRS
from govern.extensions import db
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.sample import sample_minutes_path
from govern.services.audit.signals import checks
from govern.texts.files import read_file
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.decisions import list_decisions
from tests.arch.conftest import appointment_of
from tests.support.pages import text_in, to_do

NEW_YEAR = datetime(2028, 1, 1, 0, 5, tzinfo=UTC)
OTHER_DAYS = (
    datetime(2028, 2, 29, 9, tzinfo=UTC),
    datetime(2027, 6, 14, 2, 2, tzinfo=UTC),  # Monday, at night
    datetime(2026, 10, 25, 0, 30, tzinfo=UTC),  # Sunday, in the hour that comes twice
    datetime(2026, 12, 31, 23, 50, tzinfo=UTC),
)


@pytest.mark.slow
@pytest.mark.parametrize(
    "instant",
    [NEW_YEAR, *(pytest.param(day, marks=pytest.mark.sweep) for day in OTHER_DAYS)],
    ids="{:%a-%d-%b-%Y}".format,
)
def test_it_shows_the_main_jobs_on(lite_app, instant):
    with clock.frozen_at(instant):
        assert seed_demo()
        assert [fault for check in checks.receivers() for fault in check().faults] == []
        check_office_hours()
        check_budget(instant.year)
        check_bank_payment()
        check_sample_minutes()
        check_document(lite_app)
        check_letters(lite_app)
        check_homes(lite_app, instant.year)
        db.session.rollback()
        for _round in range(3):
            assert run_round(lite_app) == []
        check_homes(lite_app, instant.year)


def check_office_hours():
    counted = db.select(Vote.opens_at, Vote.closes_at).where(Vote.closes_at > Vote.opens_at)
    periods = [*db.session.execute(counted), *db.session.execute(db.select(Meeting.starts_at, Meeting.ends_at))]
    assert len(periods) == 8
    for period in periods:
        for instant in period:
            local = instant.astimezone(clock.zone_of(ZONE))
            assert 9 <= local.hour <= 17
            assert local.isoweekday() <= 5
            assert (local.month, local.day) not in HOLIDAYS


def check_budget(year):
    [budget] = [row.Decision for row in list_decisions() if row.Decision.title == f"Budget {year}"]
    assert budget.outcome == "adopted"


def check_bank_payment():
    certain = [proposal for proposal in propose_bookings(list_open()).values() if proposal.certain]
    assert len(certain) == 1


def check_sample_minutes():
    board = db.session.scalars(db.select(Meeting).filter_by(title="Board meeting")).one()
    text = read_file(sample_minutes_path(board.id).read_bytes()).text
    assert f"{board.starts_at.day} {board.starts_at:%B %Y}" in text
    assert "Miguel Sarmento" in text


def check_document(app):
    delegate = client_of(app, "delegate")
    vote_id = db.session.scalars(db.select(Vote.id).join(Motion).where(Motion.title.contains("Welcome Code"))).one()
    assert f"/votes/{vote_id}" in delegate.get("/").text
    ballot = text_in(delegate.get(f"/votes/{vote_id}"), "main")
    assert "Welcome Code.docx" in ballot
    assert "It does not ask a child to interpret." in ballot


def check_letters(app):
    liaison = client_of(app, "liaison")
    [address] = to_do(liaison.get("/"))
    review = text_in(liaison.get(address), "main")
    assert review.index(QUESTION_ON_FAIRS.text) < review.index(REPLY_ON_FAIRS.text)


def check_homes(app, year):
    delegate = home_of(app, "delegate")
    assert "Care Standard 2.0" in text_in(delegate, "open-votes")
    assert f"Budget {year + 1}" in text_in(delegate, "open-votes")
    assert {"dues", "tasks"} <= areas_to_do(delegate)
    secretariat = home_of(app, "secretariat")
    assert len(to_do(secretariat)) <= 7, to_do(secretariat)
    assert "meetings" in areas_to_do(secretariat)
    assert areas_to_do(home_of(app, "liaison")) == {"reviews"}


def home_of(app, role):
    return client_of(app, role).get("/")


def client_of(app, role):
    database.set_mode(database.WRITE)
    return app.test_client().as_user(appointment_of(role).user_id)


def areas_to_do(home):
    return {address.split("/")[1] for address in to_do(home)}
