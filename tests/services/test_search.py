"""The search after some years: what is new comes first, and nothing is cut off unsaid."""

import re
from datetime import date

import pytest

from govern.tasks.actions.tasks import assign_task
from tests.support.meetings import found, plan

pytestmark = pytest.mark.postgresql_in_all


@pytest.fixture
def client(app, at_d):
    """Twelve tasks on one word, one a month from December 2026 on, and a meeting."""
    house = found()
    for month in range(12):
        due = date(2026, 12, 15) if month == 0 else date(2027, month, 15)
        assign_task(house["staff"], title=f"Aftercare {month}", due_on=due, member_id=house.members["M01"])
    plan(house, title="Aftercare day")
    return app.test_client().as_user(house.people["petra"])


def titles(page):
    return re.findall(r'class="t" href="/tasks/\d+"><bdi>Aftercare (\d+)', page)


def test_the_newest_come_first_each_with_its_day_and_the_rest_one_press_away(client):
    page = client.get("/search?q=aftercare").text
    assert titles(page) == [str(number) for number in range(11, 1, -1)]
    assert "due Mon 15 Nov 2027" in page
    assert "Mon 30 Nov 2026 · Board" in page, "the meeting with its day and body"
    assert "10 of 12" in page
    more = re.search(r'href="(/search\?[^"]*kind=task[^"]*)"', page)[1].replace("&amp;", "&")
    every = client.get(more).text
    assert len(titles(every)) == 12
    assert "/meetings/" not in every.partition('id="results"')[2].partition("</main>")[0]


def test_one_year_alone(client):
    page = client.get("/search?q=aftercare&year=2026").text
    assert titles(page) == ["0"]
    assert "Aftercare day" in page
    assert titles(client.get("/search?q=aftercare&year=2028").text) == []
    assert "No results." in client.get("/search?q=aftercare&year=2028").text
