"""The menu shows the jobs: each under one name, near Home, and only to those who have something there."""

import lxml.html
import pytest

from govern.kernel.actor import Role
from tests.support import factories
from tests.support.edits import post_seen
from tests.support.menus import holder, list_lines, list_more, list_tabs, read_page

pytestmark = pytest.mark.ci

ROLES = (Role.SECRETARIAT, Role.TREASURER, Role.AUDITOR, Role.CHAIR, Role.LIAISON, Role.DELEGATE)
WEEKLY = (
    "/dues/payments/new",
    "/bank/",
    "/reminders/",
    "/dues/tariffs",
    "/members/new",
    "/members/applications",
    "/messages/",
    "/votes/new",
    "/decisions",
    "/meetings/new",
    "/meetings/?view=past",
    "/statutes",
    "/tasks/new",
)


@pytest.fixture
def secretary(lite_app):
    """The secretariat of a new cluster that has chosen nothing."""
    factories.cluster(extras="")
    factories.delegate(factories.member(factories.category(), "M1", "Clinic 1"))
    return lite_app.test_client().as_user(factories.staff())


def test_the_secretariat_has_a_line_for_each_job(demo_app):
    staff = holder(demo_app, Role.SECRETARIAT)
    lines = list_lines(staff)
    tabs = {name: list(list_tabs(staff, address)) for name, address in lines.items()}
    assert tabs == {
        "Home": ["To do", "Annual calendar", "Statutes and contracts", "Self-assessment", "Patient figures"],
        "Members": ["Organisations", "People", "Board and committees", "Applications", "Messages", "Complaints"],
        "Dues": ["Invoices", "Payments", "Reminders", "Fee scale"],
        "Votes": ["Open votes", "Drafts", "Decisions", "Government reviews"],
        "Meetings": ["Upcoming meetings", "Minutes"],
        "Tasks": [],
        "Standards": ["Standards", "Compliance", "Evidence", "Agreements"],
        "Finance": ["Budget", "Grants", "Accounts"],
        "Settings": [],
    }


@pytest.mark.parametrize("role", ROLES)
def test_a_link_has_the_name_of_its_page_and_stands_once(demo_app, role):
    client = holder(demo_app, role)
    addresses = []
    for line, address in list_lines(client).items():
        page = read_page(client, address)
        assert line in page.xpath("//*[@id='section']/text() | //h1//text()")
        links = (list_tabs(client, address) or {line: address}) | list_more(client, address)
        addresses += links.values()
        for name, target in list_tabs(client, address).items():
            # Home greets the reader, and a year may follow a name.
            assert target == "/" or read_page(client, target).findtext(".//h1/bdi").startswith(name)
    assert len(addresses) == len(set(addresses))


def test_each_weekly_job_is_two_presses_from_home_without_more(secretary):
    def press(address):
        return read_page(secretary, address).xpath("//a[not(ancestor::details)]/@href")

    reached = {second for first in list_lines(secretary).values() for second in press(first)}
    assert set(WEEKLY) - reached == set()


@pytest.mark.parametrize(("role", "links"), [(Role.SECRETARIAT, ["/bank/#upload"]), (Role.AUDITOR, [])])
def test_home_leads_to_the_import_of_bank_statements(demo_app, role, links):
    home = read_page(holder(demo_app, role), "/")
    assert home.xpath("//*[@id='money']//a[.='Import bank statements']/@href") == links
    assert home.xpath("//*[@id='money']")


def test_a_representative_and_a_liaison_see_only_what_holds_something(secretary, lite_app):
    post_seen(secretary, "/settings/extras", {"extras": ["standards", "budgets", "patients"]})
    liaison = lite_app.test_client().as_user(factories.liaison(factories.department()))
    representative = holder(lite_app, Role.DELEGATE)
    assert list(list_lines(representative)) == ["Home", "Members"]
    assert list(list_lines(liaison)) == ["Home", "Members", "Government reviews"]
    others = list_more(representative, "/") | list_more(representative, "/members/")
    assert {"/votes/", "/meetings/", "/tasks/", "/dues/mine", "/standards/", "/interests/"} < set(others.values())
    assert {representative.get(address, follow_redirects=True).status_code for address in others.values()} == {200}


def test_a_line_appears_once_it_holds_something(demo_app):
    lines = list_lines(holder(demo_app, Role.DELEGATE))
    assert list(lines) == ["Home", "Members", "Dues", "Votes", "Meetings", "Tasks", "Standards", "Finance"]


def test_the_log_is_in_reach_of_all_who_may_read_it(demo_app):
    assert list_lines(holder(demo_app, Role.AUDITOR))["Audit log"] == "/audit/"
    assert list_more(holder(demo_app, Role.LIAISON), "/")["Audit log"] == "/audit/"
    settings = lxml.html.fromstring(holder(demo_app, Role.SECRETARIAT).get("/settings/").text)
    assert "/audit/" in settings.xpath("//main//a/@href")
