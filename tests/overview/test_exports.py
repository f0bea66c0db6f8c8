"""Lists to take along: members, people, votes, tasks and decisions as CSV and XLSX, for each as its page shows them."""

import csv
import io
from datetime import date
from decimal import Decimal

import pytest
from openpyxl import load_workbook

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.tasks.actions.tasks import assign_task
from govern.voting.votes.actions.declaring import declare
from govern.web.sheets import xlsx_file
from tests.support import votes as story
from tests.support.votes import YES, simple

pytestmark = pytest.mark.ci

LISTS = {
    "members": "/members/export",
    "people": "/people/export",
    "votes": "/votes/export?view=all",
    "tasks": "/tasks/export?owner=all",
    "decisions": "/decisions/export",
}


@pytest.fixture
def clients(app, at_d):
    house = story.found(members=["M01", "M02"])
    house.members["M01"].name = "=HYPERLINK(1)"
    vote = story.open_now(house, story.prepare(house, story.adopt(house, simple()), title="Budget 2027"))
    story.cast_all(house, vote, YES)
    assign_task(SYSTEM, title="Send the budget", due_on=date(2027, 1, 9))
    with story.after_closing(vote):
        declare(house.staff, vote)
        db.session.commit()
        staff, delegate = house.staff_user.id, house.delegates["M02"].id
        key = f"member:{house.members['M02'].id}"
        yield {"staff": app.test_client().as_user(staff, "staff"), "delegate": app.test_client().as_user(delegate, key)}


def rows(client, path):
    found = client.get(path)
    assert found.status_code == 200
    assert found.mimetype == "text/csv"
    return list(csv.reader(io.StringIO(found.data.decode("utf-8-sig"))))


def sheet(client, path):
    found = client.get(path + ("&" if "?" in path else "?") + "file=xlsx")
    return [[cell.value for cell in row] for row in load_workbook(io.BytesIO(found.data)).active.rows]


@pytest.mark.parametrize("name", LISTS)
def test_each_list_is_a_table_in_both_formats(clients, name):
    plain, typed = rows(clients["staff"], LISTS[name]), sheet(clients["staff"], LISTS[name])
    assert plain[0] == typed[0]
    assert len(plain) == len(typed) > 1


def test_text_stays_text_and_days_are_days(clients):
    line = next(row for row in rows(clients["staff"], LISTS["members"]) if row[0] == "M01")
    assert line[1] == "'=HYPERLINK(1)"
    assert "=HYPERLINK(1)" in [row[1] for row in sheet(clients["staff"], LISTS["members"])]
    (task,) = sheet(clients["staff"], LISTS["tasks"])[1:]
    assert (task[0], task[3].date()) == ("Send the budget", date(2027, 1, 9))


def test_a_file_says_what_the_page_says(clients):
    (decision,) = rows(clients["delegate"], LISTS["decisions"])[1:]
    assert decision[1:3] == ["Budget 2027", "General assembly"]
    (vote,) = rows(clients["delegate"], LISTS["votes"])[1:]
    assert (vote[0], vote[3], vote[5]) == ("Budget 2027", "Adopted", "Voted")
    assert rows(clients["staff"], "/votes/export?view=open")[1:] == []
    assert len(rows(clients["staff"], "/members/export?q=M02")) == 2


def test_nobody_gets_a_list_that_is_closed_to_it(clients):
    assert clients["delegate"].get("/people/export").status_code == 403


def test_each_list_of_several_rows_links_its_files(clients):
    def links(page):
        text = clients["staff"].get(page).text
        return "/export?" in text or '/export"' in text

    assert [links(page) for page in ("/members/", "/people")] == [True, True]
    assert [links(page) for page in ("/votes/?view=all", "/tasks/?owner=all", "/decisions")] == [False, False, False]
    assign_task(SYSTEM, title="Print the budget", due_on=date(2027, 1, 9))
    db.session.commit()
    assert links("/tasks/?owner=all")


@pytest.mark.parametrize(("amount", "shown"), [("1250.500", "#,##0.000"), ("1250.50", "#,##0.00"), ("1250", "#,##0")])
def test_a_workbook_shows_all_decimals_of_the_currency(amount, shown):
    book = load_workbook(io.BytesIO(xlsx_file("Table", ["Paid"], [[Decimal(amount)]])))
    assert book.active["A2"].number_format == shown
