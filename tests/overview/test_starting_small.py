"""A cluster sees what it uses: a short menu, no word of the rest, and a Home that says what is going on."""

import re
from datetime import timedelta

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.voting.votes.models import Vote
from tests.support import factories, votes
from tests.support.competition import ticked_for
from tests.support.edits import post_seen
from tests.support.menus import holder
from tests.support.pages import leads_to, text_in

pytestmark = pytest.mark.ci

UNUSED = re.compile(
    r"colleg|department|ministr|own share|by dues|direct debit|budget|standard|\bbooks\b", re.IGNORECASE
)


def links(client, path, block):
    return lxml.html.fromstring(client.get(path).text).xpath(f"//*[@id='{block}']/*[self::ul or self::ol]//a/@href")


def seen(client, path):
    """The words of a page, with its menu, that are not hidden."""
    tree = lxml.html.fromstring(client.get(path).text)
    return " ".join(tree.xpath("//body//text()[not(ancestor::*[@hidden or @id='setup' or @id='past'])]"))


@pytest.mark.usefixtures("menu_counts")
def test_a_thing_has_one_count_on_every_page(demo_app):
    for role in (Role.SECRETARIAT, Role.DELEGATE):
        client = holder(demo_app, role)
        home, other = (
            lxml.html.fromstring(client.get(path).text).xpath("//*[@id='menu']/ul//text()") for path in ("/", "/help")
        )
        assert home == other
        assert not lxml.html.fromstring(client.get("/").text).xpath("//*[@id='menu']/ul/li[1]//*[@class='count']")
        assert any(text.strip().isdecimal() for text in home)


@pytest.fixture
def small(lite_app):
    """The secretariat of a cluster that has chosen nothing."""
    factories.cluster(extras="")
    category = factories.category()
    for number in range(3):
        factories.delegate(factories.member(category, f"M{number}", f"Clinic {number}"))
    return lite_app.test_client().as_user(factories.staff())


def test_a_new_cluster_meets_no_word_of_what_it_does_not_use(small):
    pages = ["/", "/members/", "/members/1", "/members/categories", "/votes/", "/decisions", "/dues/", "/bodies/"]
    assert {path: UNUSED.findall(seen(small, path)) for path in pages} == {path: [] for path in pages}
    assert links(small, "/", "menu") == ["/", "/members/", "/dues/", "/votes/", "/meetings/", "/tasks/", "/settings/"]
    post_seen(small, "/settings/extras", {"extras": ["colleges", "standards", "budgets"]})
    assert {"Colleg", "Standard"} <= set(UNUSED.findall(seen(small, "/members/categories")))
    assert links(small, "/ledger/", "beside") == ["/budgets/", "/ledger/"]
    assert {"/standards/", "/budgets/"} < set(links(small, "/", "menu"))
    post_seen(small, "/settings/extras", {})
    assert {"/standards/", "/budgets/", "/ledger/"}.isdisjoint(links(small, "/", "menu"))


def test_new_vote_offers_a_standard_and_a_budget_where_they_are_used(small):
    assert 'id="draft-links"' not in small.get("/votes/new").text
    post_seen(small, "/settings/extras", {"extras": ["standards", "budgets"]})
    offered = lxml.html.fromstring(small.get("/votes/new").text).xpath("//*[@id='draft-links']//a/@href")
    assert set(offered) == {"/standards/new", "/budgets/"}


def test_what_has_data_shows_and_cannot_be_switched_off(small):
    assert 'value="ministries"' in small.get("/settings/extras").text
    factories.department()
    post_seen(small, "/settings/extras", {})
    assert links(small, "/reviews/", "beside")[-1] == "/reviews/"
    assert 'value="ministries"' not in small.get("/settings/extras").text


@pytest.mark.slow
def test_a_vote_takes_four_fields_and_home_tells_how_many_have_voted(lite_app):
    house = votes.found()
    rule = votes.adopt(house, votes.simple())
    staff = lite_app.test_client().as_user(house.staff.user_id)
    delegate = lite_app.test_client().as_user(house.delegates["M01"])
    last = (clock.now() + timedelta(days=14)).date().isoformat()
    typed = {"title": "A second hall", "text": "We rent it.", "profile": rule.code, "closes_on": last}
    checked = staff.post("/votes/new", data=typed, follow_redirects=True)
    key = db.session.scalars(select(Vote.id)).one()
    assert f'action="/votes/{key}/open"' in checked.text
    assert f'name="closes_on" value="{last}"' in checked.text
    assert leads_to(staff.get("/"), "/votes/?view=prepared")
    assert 'id="open-votes"' not in delegate.get("/").text
    staff.post(f"/votes/{key}/open", data=ticked_for(key) | {"closes_on": last})
    assert delegate.get("/").text.count(f'class="btn primary" href="/votes/{key}"') == 1
    delegate.post(f"/votes/{key}/ballots", data={"choice": "yes"})
    assert "A second hall" in text_in(staff.get("/"), "open-votes")
    assert "1 of 23" in staff.get("/").text  # M19 is suspended
    assert f'<a href="/votes/{key}"><bdi>A second hall' in staff.get("/audit/").text
