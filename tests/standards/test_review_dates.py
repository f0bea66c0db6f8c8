"""A standard's review date becomes one task."""

from datetime import date

import pytest

from govern.extensions import db
from govern.people.bodies.rules import BodyKind
from govern.standards.models import Standard
from govern.tasks.models import Task
from tests.support import factories
from tests.support.commitments import staff_of
from tests.support.dues import on_day
from tests.support.edits import post_seen
from tests.support.moving_in import mails_after_work, stored
from tests.support.pages import leads_to, text_in

pytestmark = pytest.mark.slow


def set_date(world, day, body=""):
    answer = post_seen(staff_of(world), "/standards/CARE/edit", {"title": "Care", "body": body, "review_on": day})
    assert answer.status_code == 303


def tasks_on(day):
    with on_day(date.fromisoformat(day)):
        mails_after_work()
    return [(str(task.due_on), task.body_id) for task in stored(Task) if task.source_kind == "standard"]


def test_the_committee_gets_one_task_sixty_days_ahead_and_another_for_the_next_date(world):
    committee = factories.body("SC", "Standards committee", BodyKind.COMMITTEE).id
    set_date(world, "2027-03-02", committee)
    assert "2 Mar 2027" in text_in(staff_of(world).get("/standards/CARE"), "review-date")
    assert tasks_on("2026-12-31") == []
    assert tasks_on("2027-01-01") == [("2027-03-02", committee)]
    assert leads_to(staff_of(world).get(f"/tasks/{stored(Task)[-1].id}"), "/standards/CARE")
    set_date(world, "2027-03-02", committee)
    assert tasks_on("2027-06-01") == [("2027-03-02", committee)]
    set_date(world, "2030-03-02")
    assert tasks_on("2030-02-01") == [("2027-03-02", committee), ("2030-03-02", None)]


def test_a_worker_that_was_down_catches_up_but_not_for_a_standard_that_is_not_in_force(world):
    db.session.add(Standard(code="DRAFT", title="Never adopted", review_on=date(2027, 3, 2)))
    set_date(world, "2027-03-02")
    assert tasks_on("2027-09-01") == [("2027-09-01", None)]
    assert tasks_on("2027-09-02") == [("2027-09-01", None)]
