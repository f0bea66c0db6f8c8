"""The page of a year: a new secretary in January reads what the year consists of."""

from datetime import UTC, date, datetime, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.models import Meeting
from govern.services.cluster.queries import get_cluster
from tests.support import factories as make
from tests.support.dues import billed

pytestmark = pytest.mark.ci

JANUARY = datetime(2027, 1, 4, 9, tzinfo=UTC)


@pytest.fixture
def keys(app, at_d):
    """Four clinics, billed for 2026 and with their figures of 2027."""
    found = billed(4)
    make.body()
    return found


def row(page, title):
    """The row of the table with this title."""
    return next(part for part in page.split("<tr>") if f"<bdi>{title}</bdi>" in part)


def test_a_new_secretary_reads_what_is_due_and_where_it_is_done(app, keys):
    with clock.frozen_at(JANUARY):
        page = app.test_client().as_user(keys["staff"], "staff").get("/year").text
        assert "All billing units declared" in row(page, "Billing units for the 2027 dues")
        dues = row(page, "Dues 2027")
        assert 'href="/dues/years/2027"' in dues
        assert "0 of 4" in dues
        assert "Overdue" in dues
        assert 'href="/ledger/closings"' in row(page, "Accounts for 2026")
        assert 'href="/meetings/new"' in row(page, "General assembly")
        before = app.test_client().as_user(keys["staff"], "staff").get("/year?year=2026").text
        assert "Done" in row(before, "Dues 2026")


def test_who_has_no_figure_to_declare_is_not_missed(app, keys):
    make.member(make.category("GOV", "Government departments", unit=""), "G01", "City")
    with clock.frozen_at(JANUARY):
        page = app.test_client().as_user(keys["staff"], "staff").get("/year").text
        assert "All billing units declared" in row(page, "Billing units for the 2027 dues")
        assert "0 of 5" in row(page, "Dues 2027")


def test_the_minutes_of_an_assembly_are_not_late_on_the_next_morning(app, keys):
    """Corrections take ten days, and many by-laws let the next assembly approve them."""
    body, began = db.session.merge(make.body("GA2", "Second chamber")), datetime(2027, 4, 20, 9, tzinfo=UTC)
    times = {"starts_at": began, "ends_at": began + timedelta(hours=3), "called_at": began - timedelta(days=20)}
    make.add(Meeting(body_id=body.id, title="Spring assembly", created_at=began - timedelta(days=30), **times))
    with clock.frozen_at(began + timedelta(days=1)):
        line = row(app.test_client().as_user(keys["staff"], "staff").get("/year").text, "Spring assembly")
    assert "Approve the minutes" in line
    assert "To do" in line


def test_an_assembly_is_to_be_called_a_week_before(app, keys):
    staff = make.actor_of(make.staff("Paulo"), Capacity.STAFF, Role.SECRETARIAT)
    body = db.session.merge(make.body("GA2", "Second chamber"))
    day = {"starts_at": datetime(2027, 4, 20, 9, tzinfo=UTC), "ends_at": datetime(2027, 4, 20, 12, tzinfo=UTC)}
    plan_meeting(staff, body, title="Spring assembly", place="Hall", **day)
    page = app.test_client().as_user(make.officer(Role.TREASURER)).get("/year?year=2027").text
    assert "Tue 13 Apr 2027" in row(page, "Spring assembly")
    assert "Send the notice" in row(page, "Spring assembly")


def test_no_budget_was_due_before_the_founding(app, keys):
    get_cluster().founded_on = date(2026, 10, 1)
    client = app.test_client().as_user(keys["staff"], "staff")
    assert [f'href="/budgets/{year}"' in client.get(f"/year?year={year}").text for year in (2026, 2027)] == [
        False,
        True,
    ]
