"""The bars above a year's budget."""

import lxml.html
import pytest

from govern.extensions import db
from govern.voting.votes.actions.declaring import declare
from tests.support import budgets, factories
from tests.support import votes as story
from tests.support.budgets import line
from tests.support.pages import text_in

house = budgets.house


def table_of(page, figure):
    rows = lxml.html.fromstring(page.text).xpath(f"//figure[@id='{figure}']//tbody/tr")
    return {row.findtext("th"): row.findtext("td").split()[-1] for row in rows}


@pytest.mark.parametrize(
    ("income", "cover"),
    [
        ("800.00", {"Costs covered": "800.00", "Not covered": "100.00"}),
        ("1,000.00", {"Costs covered": "900.00", "Left over": "100.00"}),
    ],
)
def test_the_picture_sets_the_adopted_income_against_the_costs(app, house, income, cover):
    lines = [line("L1", 600), line("L2", 300)]
    text = f"Yes.\n\n- Expected income: EUR {income}"
    vote = story.open_now(
        house, story.prepare(house, story.adopt(house, story.simple()), title="Budget 2027", text=text, subjects=lines)
    )
    story.cast_all(house, vote, story.YES)
    client = app.test_client().as_user(house.staff_user.id)
    with story.after_closing(vote):
        number = declare(house.staff, vote).number
        db.session.commit()
        page = client.get("/budgets/2027")
    assert table_of(page, "cover") == cover
    assert table_of(page, "used") == {"Spent": "0.00", "Ordered": "0.00", "Left": "900.00"}
    assert page.text.count(f'href="/decisions/{number}"') == 1


def test_a_line_under_review_is_not_counted_as_left(app, house):
    ministry = factories.department("works", "Works")
    lines = [line("L1", 600), line("L2", 100, {ministry.id: 200})]
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Budget 2027", subjects=lines)
    story.open_now(house, vote)
    story.cast_all(house, vote, story.YES)
    client = app.test_client().as_user(house.staff_user.id)
    with story.after_closing(vote):
        declare(house.staff, vote)
        page = client.get("/budgets/2027")
    assert list(table_of(page, "used").values()) == ["0.00", "0.00", "300.00", "600.00"]
    assert text_in(page, "lines").count("Left") == 1
