"""Every date field asks about a year that is hardly meant, and lets real old and far ones through."""

from datetime import date

import lxml.html
import pytest

from govern.extensions import db
from govern.meetings.models import Meeting
from govern.people.members.models import Member
from tests.support import factories
from tests.support.moving_in import stored
from tests.support.pages import refusal

pytestmark = pytest.mark.ci

MEMBER = {"name": "Lake Clinic", "code": "M01", "category": "HOS", "status": "active"}


@pytest.fixture
def secretary(app, at_d):
    factories.cluster()
    factories.category()
    factories.body()
    user = factories.staff()
    db.session.commit()
    return app.test_client().as_user(user.id, "staff")


def buttons(page, field):
    """Return the days that can be chosen with one press."""
    values = lxml.html.fromstring(page.text).xpath(f"//button[@name='{field}-meant']/@value")
    return [value.partition("/")[2] for value in values]


def press(client, page, field, position):
    """Send the form as the page shows it, with one of the buttons below a field."""
    button = lxml.html.fromstring(page.text).xpath(f"//button[@name='{field}-meant']")[position]
    (form,) = button.iterancestors("form")
    data = {}
    for name, value in [*form.form_values(), (button.get("name"), button.get("value"))]:
        data.setdefault(name, []).append(value)
    return client.post(form.action, data=data)


@pytest.mark.parametrize(
    ("typed", "named", "offered"),
    [
        ("2562-03-24", "Did you mean 2019?", ["2019-03-24"]),
        ("2567-02-29", "Did you mean 2024?", ["2024-02-29"]),
        ("0019-03-24", "Did you mean 2019?", ["2019-03-24"]),
        ("0095-03-24", "Did you mean 1995?", ["1995-03-24"]),
        ("20255-03-24", "Did you mean 2025?", ["2025-03-24"]),
        ("2205-03-24", "Did you mean 2025?", ["2025-03-24", "2205-03-24"]),
        ("1448-03-24", "Hijri year that began in 2026", ["1448-03-24"]),
        ("0777-03-24", "Check the date", []),
    ],
)
def test_an_unlikely_year_is_asked_about_and_the_likely_one_named(secretary, typed, named, offered):
    asked = secretary.post("/members/new", data=MEMBER | {"joined_on": typed})
    assert named in refusal(asked)
    assert buttons(asked, "joined_on") == offered
    assert stored(Member) == []


def test_a_real_old_date_needs_no_question(secretary):
    secretary.post("/members/new", data=MEMBER | {"joined_on": "1950-03-24"})
    assert [member.joined_on for member in stored(Member)] == [date(1950, 3, 24)]


def test_an_old_year_can_be_kept(secretary):
    asked = secretary.post("/members/new", data=MEMBER | {"joined_on": "1498-08-15"})
    assert press(secretary, asked, "joined_on", -1).status_code == 303
    assert [member.joined_on for member in stored(Member)] == [date(1498, 8, 15)]


def test_an_answer_holds_while_the_form_comes_back_for_something_else(secretary):
    asked = secretary.post("/members/new", data=MEMBER | {"name": "", "joined_on": "1498-08-15"})
    again = press(secretary, asked, "joined_on", -1)
    form = lxml.html.fromstring(again.text).xpath("//input[@name='joined_on']/ancestor::form")[0]
    assert secretary.post("/members/new", data=dict(form.form_values()) | MEMBER).status_code == 303


@pytest.mark.parametrize(
    ("typed", "year"), [("2570-03-24", 2027), ("20277-03-24", 2027), ("2072-03-24", 2027), ("2035-03-24", None)]
)
def test_a_meeting_is_in_the_year_that_was_meant(secretary, typed, year):
    form = lxml.html.fromstring(secretary.get("/meetings/new").text).xpath("//input[@name='day']/ancestor::form")[0]
    plan = dict(form.form_values()) | {"title": "Assembly", "place": "Hall", "starts": "10:00", "ends": "12:00"}
    answer = secretary.post("/meetings/new", data=plan | {"day": typed})
    if year:
        assert stored(Meeting) == []
        press(secretary, answer, "day", 0)
    assert [meeting.starts_at.year for meeting in stored(Meeting)] == [year or 2035]
