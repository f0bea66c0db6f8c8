"""A day that has passed is asked about wherever something is still to come; the usual slip is the year."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.meetings.models import Meeting
from govern.services.cluster.forms import in_year_to_come
from govern.tasks.models import Task
from tests.support.meetings import found
from tests.support.pages import figures, refusal, wrong_fields

pytestmark = pytest.mark.ci

TASK = {"title": "Order the badges", "owner": "0", "due_on": "2026-01-15"}


@pytest.fixture
def petra(app, at_d):
    return app.test_client().as_user(found().people["petra"])


def answers(page):
    return dict(re.findall(r'name="(?:due_on|day)-meant"\s+value="([^"]+)"[^>]*>([^<]+)<', page))


def test_the_next_15_january_is_one_press_away(petra):
    asked = petra.post("/tasks/new", data=TASK)
    assert asked.status_code == 422
    assert (wrong_fields(asked), figures(refusal(asked))) == (["due_on"], ["2027"])
    assert db.session.scalars(select(Task)).all() == [], "and nobody has had a mail"
    offered = answers(asked.text)
    assert list(offered.values()) == ["Yes, Fri 15 Jan 2027", "No, keep Thu 15 Jan 2026"]
    assert petra.post("/tasks/new", data=TASK | {"due_on-meant": next(iter(offered))}).status_code == 303
    assert db.session.scalars(select(Task.due_on)).one() == date(2027, 1, 15)


def test_a_day_that_has_passed_can_be_meant(petra):
    keep = list(answers(petra.post("/tasks/new", data=TASK).text))[1]
    assert petra.post("/tasks/new", data=TASK | {"due_on-meant": keep}).status_code == 303
    assert db.session.scalars(select(Task.due_on)).one() == date(2026, 1, 15)


def test_a_day_typed_anew_wins_over_the_question(petra):
    yes = next(iter(answers(petra.post("/tasks/new", data=TASK).text)))
    assert petra.post("/tasks/new", data=TASK | {"due_on": "2026-12-24", "due_on-meant": yes}).status_code == 303
    assert db.session.scalars(select(Task.due_on)).one() == date(2026, 12, 24)


@pytest.mark.parametrize("typed", ["2026-01-15", "2072-01-15"])
def test_a_meeting_is_asked_about_too(petra, typed):
    plan = {"body": 1, "title": "Assembly", "day": typed, "starts": "10:00", "ends": "12:00", "mode": "hybrid"}
    asked = petra.post("/meetings/new", data=plan)
    assert "Did you mean 2027?" in asked.text
    assert petra.post("/meetings/new", data=plan | {"day-meant": next(iter(answers(asked.text)))}).status_code == 303
    assert db.session.scalars(select(Meeting.starts_at)).one().date() == date(2027, 1, 15)


def test_the_next_time_a_day_comes():
    today = date(2026, 12, 18)
    assert in_year_to_come(date(2026, 1, 15), today) == date(2027, 1, 15)
    assert in_year_to_come(date(2025, 12, 24), today) == date(2026, 12, 24)
    assert in_year_to_come(date(2024, 2, 29), today) == date(2027, 2, 28)
