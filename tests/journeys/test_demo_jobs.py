"""From the demo's sign-in page, a stranger does each main job in a few presses."""

import re

import pytest
from playwright.sync_api import expect
from structlog.testing import capture_logs

from govern.extensions import db
from govern.finance.dues.models import Payment
from govern.meetings.models import Meeting
from govern.reviews.models import Review
from govern.tasks.models import Task
from govern.voting.votes.models import Ballot

DELEGATE = "Vote on behalf of a member"
SECRETARIAT = "Run the secretariat"
MINISTRY = "Review as a government department"


@pytest.fixture
def demo_file(shipped_demo):
    """The story that is shipped, in the place of the long one."""
    return shipped_demo / "govern.db"


class Stranger:
    """Begins on the sign-in page, and counts every press."""

    def __init__(self, visitor, way_in):
        self.visitor = visitor
        self.page = visitor.goto("/sign-in")
        self.presses = 0
        self.press("button", way_in)

    def press(self, role, name):
        self.page.get_by_role("main").get_by_role(role, name=re.compile(name)).first.click()
        expect(self.page.locator(".htmx-request")).to_have_count(0, timeout=60_000)
        self.presses += 1
        self.page.wait_for_load_state()
        self.visitor.check()

    def choose(self, label, place):
        """Open a list and pick from it; the page saves the choice by itself."""
        with self.page.expect_response(lambda answer: answer.status == 204):
            self.page.get_by_label(label).select_option(index=place)
        self.presses += 2


def count(house, model, **values):
    with house.app.app_context():
        return len(db.session.scalars(db.select(model).filter_by(**values)).all())


def test_each_job_takes_at_most_6_presses_and_the_minutes_28(house, visitor):
    with capture_logs() as logged:
        assert house.mails()
    assert [line for line in logged if line["log_level"] in {"warning", "error"}] == []
    assert vote(Stranger(visitor(width=390), DELEGATE), house, "Care Standard 2.0") <= 6
    assert vote(Stranger(visitor(), DELEGATE), house, "^Budget 2027") <= 6
    assert see_how_to_pay(Stranger(visitor(), DELEGATE)) <= 6
    assert record_payment(Stranger(visitor(), SECRETARIAT), house) <= 6
    assert finish_task(Stranger(visitor(), DELEGATE), house) <= 6
    assert review(Stranger(visitor(), MINISTRY), house) <= 6
    assert circulate_minutes(Stranger(visitor(), SECRETARIAT), house) <= 28


def vote(miguel, house, title):
    before = count(house, Ballot)
    miguel.press("link", title)
    miguel.press("radio", "^For")
    miguel.press("button", "^Submit vote")
    assert count(house, Ballot) == before + 1
    return miguel.presses


def see_how_to_pay(miguel):
    miguel.press("link", "^Pay EUR")
    expect(miguel.page.get_by_role("main")).to_contain_text("PT50")
    return miguel.presses


def record_payment(petra, house):
    before = count(house, Payment)
    petra.press("link", "^Dues 20")
    petra.press("link", "^Record payment")
    petra.press("button", "^Record")
    assert count(house, Payment) == before + 1
    return petra.presses


def finish_task(miguel, house):
    before = count(house, Task, state="done")
    miguel.press("link", "^Task: ")
    miguel.press("button", "Done")
    assert count(house, Task, state="done") == before + 1
    return miguel.presses


def review(helena, house):
    helena.press("link", "^Review: ")
    helena.press("button", "No objection")
    assert count(house, Review, answer=None) == 0
    return helena.presses


def circulate_minutes(petra, house):
    tasks_before = count(house, Task)
    petra.press("link", "minutes: Board meeting")
    petra.press("link", "Upload the minutes")
    petra.press("button", "Use the sample file")
    petra.press("button", "All present")
    petra.press("button", "Decision: The board decided")
    petra.choose("What did this decide", 2)
    petra.choose("Agenda item", 2)
    petra.press("button", "Task: Action")
    petra.press("checkbox", "All of these people are allowed to read what I am sending")
    petra.press("button", "Circulate the minutes")
    assert count(house, Meeting, minutes_state="circulated") == 1
    assert count(house, Task) == tasks_before + 1
    return petra.presses
