"""What the page of an open vote shows first, what it folds away, and where its receipt leads."""

from urllib.parse import urlsplit

import lxml.html
import pytest

from govern.voting.votes.actions.casting import cast_by_key
from tests.support import votes as story
from tests.support.mailbox import Mailbox
from tests.support.online import work
from tests.support.pages import has

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    return story.found(members=["M01", "M02"], weights=False)


def opened(house, *closing_days, **given):
    rule = story.adopt(house, story.simple())
    return [story.open_now(house, story.prepare(house, rule), days=days, **given).id for days in closing_days]


def next_ballot(page):
    links = lxml.html.fromstring(page.text).xpath("//*[@id='next-ballot']/a/@href")
    return links[0] if links else None


def test_each_receipt_leads_to_the_vote_that_closes_next_until_none_is_left(app, house):
    first, last, second = opened(house, 14, 30, 20)
    client = app.test_client().as_user(house.delegates["M01"])
    assert next_ballot(client.get(f"/votes/{first}")) is None
    receipts = [
        client.post(f"/votes/{vote}/ballots", data={"choice": "yes"}, follow_redirects=True)
        for vote in (first, second, last)
    ]
    assert [next_ballot(page) for page in receipts] == [f"/votes/{second}", f"/votes/{last}", None]


def test_a_receipt_does_not_lead_to_a_vote_in_which_the_member_has_a_conflict(app, house):
    rule = story.adopt(house, story.simple())
    vote = story.open_now(house, story.prepare(house, rule)).id
    other = story.open_now(house, story.prepare(house, rule), recusals={"M01": "supplier"}).id
    clients = [app.test_client().as_user(house.delegates[code]) for code in ("M01", "M02")]
    receipts = [each.post(f"/votes/{vote}/ballots", data={"choice": "no"}, follow_redirects=True) for each in clients]
    assert [next_ballot(page) for page in receipts] == [None, f"/votes/{other}"]


def test_a_link_that_may_have_been_passed_on_neither_names_nor_opens_the_next_vote(app, house):
    rule, address = story.adopt(house, story.simple()), house.delegates["M01"].email
    first = story.open_now(house, story.prepare(house, rule, title="Logo")).id
    work()
    [call] = Mailbox().take(to=address)
    second = story.open_now(house, story.prepare(house, rule, title="Zanzibar")).id
    phone = app.test_client()
    phone.post(urlsplit(call.button).path)
    receipt = phone.post(f"/votes/{first}/ballots", data={"choice": "yes"}, follow_redirects=True)
    assert next_ballot(receipt) == f"/votes/{second}"
    assert "Zanzibar" not in receipt.text
    way_on = phone.get(next_ballot(receipt), follow_redirects=True)
    assert way_on.request.path == "/sign-in"
    assert way_on.request.args["next"] == f"/votes/{second}"


def test_the_secretariat_finds_the_turnout_first_and_a_voter_the_proposal(app, house):
    [vote] = opened(house, 14)
    clients = [app.test_client().as_user(user) for user in (house.staff_user, house.delegates["M01"])]
    pages = [lxml.html.fromstring(client.get(f"/votes/{vote}").text) for client in clients]
    orders = [page.xpath("//*[@id='turnout' or @id='proposal' or @id='ballot']/@id") for page in pages]
    assert orders == [["turnout", "proposal"], ["proposal", "ballot", "turnout"]]


def test_the_quorum_of_a_college_is_folded_away_only_once_it_is_reached(app, at_d):
    house = story.found(members=["M01", "M02", "M17"], weights=False)
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.STANDARD)))
    for code in ("M01", "M02"):
        cast_by_key(house.delegate(code), vote.id, story.YES)
    page = app.test_client().as_user(house.staff_user).get(f"/votes/{vote.id}")
    turnout = lxml.html.fromstring(page.text).get_element_by_id("turnout")
    in_sight = turnout.xpath(".//*[@class='meter'][not(ancestor::details)]//title/text()")
    assert in_sight == ["2 of 3 members have voted.", "College II: 0 of 1 have voted."]
    assert turnout.xpath(".//details//title/text()") == ["College I: 2 of 2 have voted."]
    assert not has(page, "timeline")
