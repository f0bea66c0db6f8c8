"""Settings pages, and the list of what a new installation needs next."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.models import Appointment
from govern.services.audit.models import AuditEntry
from govern.services.cluster.actions import change_profile, end_department, import_holidays
from govern.services.cluster.models import Cluster, Department, Holiday
from govern.services.cluster.queries import list_holidays
from govern.services.cluster.rules.holidays import HolidayDraft, parse_holidays
from tests.support import factories
from tests.support.edits import seen
from tests.support.pages import refusal
from tests.support.seats import end_on_page

pytestmark = pytest.mark.postgresql_in_all

PROFILE = {
    "name": "Aurel Coast Health Cluster",
    "legal_form": "Association",
    "territory": "Aurel Coast",
    "founded_on": "2019-03-01",
    "zone": "Europe/Madrid",
    "currency": "chf",
    "locale": "en",
    "help_email": "help@example.org",
}


def edit(client, address, fields):
    return client.post(address, data=fields | seen(client, address))


@pytest.fixture
def petra(app):
    factories.cluster()
    person = factories.staff()
    db.session.commit()
    return app.test_client().as_user(person)


def told(action):
    return list(db.session.scalars(select(AuditEntry.action).where(AuditEntry.action == action)))


def test_the_profile_is_changed_and_recorded(petra):
    assert "a three-letter code" in petra.get("/settings/profile").text.lower()
    assert edit(petra, "/settings/profile", PROFILE).status_code == 303
    cluster = db.session.get(Cluster, 1)
    assert (cluster.zone, cluster.currency, cluster.territory) == ("Europe/Madrid", "CHF", "Aurel Coast")
    assert told("cluster.changed") == ["cluster.changed"]
    assert edit(petra, "/settings/profile", PROFILE).status_code == 303
    assert len(told("cluster.changed")) == 1


@pytest.mark.parametrize(("field", "value"), [("zone", "Mars/Olympus"), ("currency", "XXY"), ("name", " ")])
def test_a_wrong_profile_keeps_what_was_typed(petra, field, value):
    answer = edit(petra, "/settings/profile", PROFILE | {field: value})
    assert answer.status_code == 422
    assert refusal(answer)
    assert 'value="Association"' in answer.text


def test_the_currency_is_fixed_once_there_are_amounts(app):
    cluster, person = factories.cluster(), factories.staff()
    category = factories.category()
    actor = factories.actor_of(person, Capacity.STAFF, Role.SECRETARIAT)
    adopt_tariff(
        actor,
        name="Tariff",
        from_year=2026,
        currency="EUR",
        rules=[(category, "bed", 100, 1, 1000)],
        bands=[(None, 1)],
        adopted_by="GA",
    )
    kept = ("name", "legal_form", "territory", "founded_on", "zone", "country")
    given = {name: getattr(cluster, name) for name in kept}
    with pytest.raises(RuleBrokenError, match="The accounts are in EUR"):
        change_profile(actor, cluster, **given, currency="CHF", locale="en", help_email="")
    client = app.test_client().as_user(person)
    assert "cannot be changed: the fee scale" in client.get("/settings/profile").text


def test_holidays_are_added_pasted_and_removed(petra):
    day = {"one-on": "2027-04-25", "one-name": "Freedom Day", "one-yearly": "y"}
    assert petra.post("/settings/holidays", data=day).status_code == 303
    again = petra.post("/settings/holidays", data=day)
    assert again.status_code == 422
    assert "already in the list" in again.text
    pasted = {"days": "2027-03-26 Good Friday\n25.12. Christmas\n\n04-25\n"}
    answer = petra.post("/settings/holidays/import", data=pasted, follow_redirects=True)
    assert "2 days added." in answer.text
    assert list_holidays(2027, 2027) == {date(2027, 4, 25), date(2027, 3, 26), date(2027, 12, 25)}
    assert list_holidays(2028, 2028) == {date(2028, 4, 25), date(2028, 12, 25)}
    wrong = petra.post("/settings/holidays/import", data={"days": "2027-02-30\nEaster\n01-01"})
    assert wrong.status_code == 422
    assert "Line 1 (2027-02-30)" in wrong.text
    assert "Line 2 (Easter" in wrong.text
    key = db.session.scalar(select(Holiday.id).where(Holiday.year == 2027))
    assert petra.post(f"/settings/holidays/{key}/remove").status_code == 303
    assert petra.post(f"/settings/holidays/{key}/remove").status_code == 404
    assert len(told("holiday.added")) == 3
    assert len(told("holiday.removed")) == 1


@pytest.mark.parametrize(
    ("line", "draft"),
    [
        ("2027-04-25 Freedom Day", HolidayDraft(4, 25, 2027, "Freedom Day")),
        ("25.04.2027; Freedom  Day", HolidayDraft(4, 25, 2027, "Freedom Day")),
        ("16/09/2027 Independencia", HolidayDraft(9, 16, 2027, "Independencia")),
        ("1 de mayo de 2027 Día del Trabajo", HolidayDraft(5, 1, 2027, "Día del Trabajo")),
        ("1 Mayıs", HolidayDraft(5, 1)),
        ("July 4th, 2027", HolidayDraft(7, 4, 2027)),
        ("25-12", HolidayDraft(12, 25)),
        ("12-25", HolidayDraft(12, 25)),
        ("1.1. New Year", HolidayDraft(1, 1, None, "New Year")),
        ("02-29, Leap day", HolidayDraft(2, 29, None, "Leap day")),
    ],
)
def test_a_line_of_the_list(line, draft):
    assert parse_holidays(line) == [draft]


@pytest.mark.parametrize(
    "line",
    [
        "2027-02-29",
        "2027-13-01",
        "45.01.",
        "1234-1-1",
        "2027-04-255",
        "1 May 27",
        "May 1-3",
        "01/05/27",
        "May 2027",
        "Easter",
    ],
)
def test_a_line_that_is_no_day(line):
    with pytest.raises(InputError, match="Line 1"):
        parse_holidays(line)


def test_the_same_day_twice_in_a_pasted_list_is_one(app):
    factories.cluster()
    actor = factories.actor_of(factories.staff(), Capacity.STAFF, Role.SECRETARIAT)
    assert import_holidays(actor, "01-01\n01-01") == (1, 1)


def test_departments_are_added_renamed_staffed_and_ended(petra):
    new = {"name": "Department of Health", "silence": "agrees"}
    assert petra.post("/settings/departments/new", data=new).status_code == 303
    assert petra.post("/settings/departments/new", data=new).status_code == 422
    department = db.session.scalars(select(Department)).one()
    assert department.code == "department-of-health"
    key = department.id
    page = petra.get("/settings/departments").text
    assert "Vacant" in page
    link = re.search(r'href="(/people/invite\?[^"]+)"', page).group(1).replace("&amp;", "&")
    form = petra.get(link).text
    assert '<option selected value="liaison">' in form
    assert f'<option selected value="liaison:{key}">' in form
    given = {"email": "h@example.org", "name": "Helena Voss", "role": "liaison", "document": "Letter"}
    assert petra.post("/people/invite", data=given | {"target": f"liaison:{key}"}).status_code == 303
    assert "Helena Voss" in petra.get("/settings/departments").text
    renamed = edit(petra, f"/settings/departments/{key}/edit", {"name": "Ministry of Health", "silence": "agrees"})
    assert renamed.status_code == 303
    refused = petra.post(f"/settings/departments/{key}/end", data={"reason": "Merged"})
    assert refused.status_code == 422
    assert "Helena Voss" in refusal(refused)
    appointment = db.session.scalar(select(Appointment.id).where(Appointment.department_id == key))
    assert end_on_page(petra, appointment).status_code == 303
    assert petra.post(f"/settings/departments/{key}/end", data={"reason": "Merged"}).status_code == 303
    assert "Ended on" in petra.get("/settings/departments").text
    assert f"liaison:{key}" not in petra.get("/people/invite").text
    assert told("department.renamed")
    assert told("department.ended")


def test_a_department_ends_once(app):
    factories.cluster()
    department = factories.department()
    actor = factories.actor_of(factories.staff(), Capacity.STAFF, Role.SECRETARIAT)
    with pytest.raises(RuleBrokenError, match="Explain why"):
        end_department(actor, department, on=date(2026, 11, 20), reason=" ")
    end_department(actor, department, on=date(2026, 11, 20), reason="Merged")
    with pytest.raises(RuleBrokenError, match="This department's role ended on Fri 20 Nov 2026"):
        end_department(actor, department, on=date(2026, 11, 21), reason="Merged")
