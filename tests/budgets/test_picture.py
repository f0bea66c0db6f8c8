"""The bar above a year's budget, and the picture on a budget's ballot."""

from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.services.cluster.queries import day_here
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.rules.decisions import ActKind
from tests.support import budgets, factories
from tests.support import votes as story
from tests.support.budgets import line
from tests.support.dues import on_day
from tests.support.pages import figures, figures_in, has, leads_to, notices, text_in

pytestmark = pytest.mark.ci

house = budgets.house


@pytest.mark.parametrize(("income", "gap"), [("800.00", ["100.00"]), ("1,000.00", [])])
def test_costs_that_the_adopted_income_does_not_cover_are_a_warning(app, house, income, gap):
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
    assert figures(notices(page, "warn")) == gap
    assert figures_in(page, "income") == [income, "100.00"]
    assert figures_in(page, "used") == ["900.00", "900.00"]
    assert page.text.count(f'href="/decisions/{number}"') == 1


def test_a_line_under_review_is_marked_on_its_decision_and_not_counted_as_left(app, house):
    ministry = factories.department("works", "Works")
    lines = [line("L1", 600), line("L2", 100, {ministry.id: 200})]
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Budget 2027", subjects=lines)
    story.open_now(house, vote)
    story.cast_all(house, vote, story.YES)
    client = app.test_client().as_user(house.staff_user.id)
    with story.after_closing(vote):
        number = declare(house.staff, vote).number
        page = client.get("/budgets/2027")
        decision = lxml.html.fromstring(client.get(f"/decisions/{number}").text)
    assert decision.xpath("//*[@id='text']//th[*[@class='tag info']]/bdi/text()") == ["Line L2"]
    assert figures_in(page, "used") == ["600.00", "900.00", "300.00"]
    free = lxml.html.fromstring(page.text).xpath("//*[@id='lines']//td[last()]//b/text()")
    assert free == ["600.00"]


def ballot_on(app, house, title, *lines, text="Yes."):
    vote = story.prepare(house, story.adopt(house, story.simple(), code="next"), title=title, text=text, subjects=lines)
    story.open_now(house, vote)
    page = app.test_client().as_user(house.delegates["M01"]).get(f"/votes/{vote.id}")
    return lxml.html.fromstring(page.text).get_element_by_id("proposal")


def rows_of(card, kind):
    return [
        " ".join(row.text_content().split())
        for row in card.xpath(f".//*[@class='largest stack']/*[@class='{kind}']/li")
    ]


def test_a_ballot_begins_with_the_largest_lines_and_changes_and_says_what_is_not_covered(app, house):
    budgets.adopt(house, "Budget 2026", line("L1", 100, {house.tourism.id: 300}), line("L2", 600), line("L3", 50))
    lines = [line("L1", 500, {house.tourism.id: 300}), line("L2", 500)]
    card = ballot_on(app, house, "Budget 2027", *lines, text="Yes.\n\n- Expected income: EUR 900.00")
    assert rows_of(card, "bars") == [
        "Line L1 800.00 2026: 400.00",
        "Line L2 500.00 2026: 600.00",
        "Other lines 0.00 2026: 50.00",
    ]
    assert card.xpath(".//svg/rect/@width") == ["100.0%", "50.0%", "62.5%", "75.0%", "0.0%", "6.2%"]
    assert rows_of(card, "changes") == [
        "Line L1 +400.00",
        "Line L2 \N{MINUS SIGN}100.00",
        "Line L3 (removed) \N{MINUS SIGN}50.00",
    ]
    assert figures(card.xpath("string(.//*[@class='gap'][not(ancestor::details)])")) == ["100.00"]
    assert card.xpath(".//details//table"), "every line is one press away"


def test_a_ballot_does_not_call_a_line_new_that_may_be_a_dropped_one_under_another_name(app, house):
    budgets.adopt(house, "Budget 2026", line("L1", 400), line("L2", 600))
    card = ballot_on(app, house, "Budget 2027", line("L1", 390), line("L3", 660))
    assert rows_of(card, "changes") == [
        "Line L1 \N{MINUS SIGN}10.00",
        "New or renamed: Line L3 +660.00",
        "Removed or renamed: Line L2 \N{MINUS SIGN}600.00",
    ]


def test_the_ballot_on_a_change_begins_with_the_changed_line_and_not_with_a_picture_of_it_alone(app, house):
    budgets.adopt(house, "Budget 2027", line("L1", 400), line("L2", 600))
    card = ballot_on(app, house, "Budget 2027", line("L2", 700))
    assert not card.find_class("largest")
    assert figures(card.find_class("changes")[0].text_content()) == ["700.00", "600.00"]


def test_a_suspended_budget_leads_to_its_decision_until_it_is_back(app, house):
    decision = budgets.adopt(house, "Budget 2027", line("L1", 400))
    client = app.test_client().as_user(house.staff_user.id)
    day, address = day_here(decision.declared_at), f"/decisions/{decision.number}"
    with on_day(day):
        enter_act(house.staff, decision, ActKind.STAYED, reason="Appeal", effective_on=day, ends_on=day)
        assert leads_to(client.get("/budgets/2027"), address, "suspended")
        assert not has(client.get("/budgets/2028"), "suspended")
    with on_day(day + timedelta(days=1)):
        assert figures_in(client.get("/budgets/2027"), "used") == ["400.00", "400.00"]


def test_a_liaisons_home_names_the_shares_that_her_review_holds(app, house):
    liaison, other = (app.test_client().as_user(factories.liaison(each)) for each in (house.tourism, house.health))
    decision = budgets.adopt(house, "Budget 2027", line("L1", 400, {house.tourism.id: 250}))
    day = day_here(decision.declared_at)
    with on_day(day):
        assert figures_in(liaison.get("/"), "held-shares") == ["250.00"]
        assert not has(other.get("/"), "grant")
    with on_day(day + timedelta(days=30)):
        home = liaison.get("/")
    assert "250.00" in text_in(home, "grant")
    assert not has(home, "held-shares")
