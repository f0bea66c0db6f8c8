"""The pages of proxies: giving and accepting one, and the ballots its holder casts for another member."""

import re
from dataclasses import replace
from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.proxies.queries.proxies import find_elector
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.models import Ballot, Elector, OptionBallot
from govern.voting.votes.rules.casting import PROXY
from tests.support import contests
from tests.support import secrecy as sealing
from tests.support import votes as story
from tests.support.pages import figures_in, leads_to, tags, to_do
from tests.support.proxies import accepted, given, opened
from tests.support.votes import ABSTAIN, YES

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d")]


@pytest.mark.slow
def test_the_pages_give_accept_and_vote_by_proxy(app):
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    vote_id = opened(house).id
    member, holder_id = house.members["M01"].id, house.delegates["M02"].id
    giver, holder, other = (
        app.test_client().as_user(house.delegates[code].id, f"member:{house.members[code].id}")
        for code in ("M01", "M02", "M03")
    )
    address = f"/votes/{vote_id}"
    assert leads_to(giver.get(address), f"{address}/proxies/new")
    assert "at most 1 proxy" in giver.get(f"{address}/proxies/new").text
    form = {"member": str(member), "holder": str(holder_id), "document": "Letter of 18 November"}
    assert giver.post(f"{address}/proxies/new", data=form | {"document": ""}).status_code == 422
    assert giver.post(f"{address}/proxies/new", data=form).status_code == 303
    assert "Member M01" in to_do(holder.get("/"))["/votes/proxies"]
    assert tags(holder.get("/votes/proxies"), "carried") == ["warn"], "not responded to yet"
    assert other.post("/votes/proxies/1/answer", data={"answer": "accept"}).status_code == 403
    assert holder.post("/votes/proxies/1/answer", data={"answer": "accept"}).status_code == 303
    assert "By proxy for Member M01" in holder.get(address).text
    empty = holder.post(f"{address}/proxies/1/ballots", data={})
    assert (empty.status_code, 'id="proxy-1-choice-error"' in empty.text) == (422, True)
    cast = holder.post(f"{address}/proxies/1/ballots", data={"choice": "no"})
    assert cast.location == address
    assert holder.post(f"{address}/ballots", data={"choice": "yes"}).status_code == 303
    assert holder.get(address).text.count("You voted") == 2
    # The member may still vote itself, and its proxy then stands behind it.
    assert giver.post(f"{address}/ballots", data={"choice": "abstain"}).status_code == 303
    assert "The member has cast its own vote" in holder.get(address).text
    assert holder.post(f"{address}/proxies/1/ballots", data={"choice": "no"}).status_code == 409
    rows = db.session.execute(db.select(Elector.code, Ballot.choice).join(Ballot)).all()
    assert dict(map(tuple, rows)) == {"M01": ABSTAIN, "M02": YES}


def test_a_proxy_for_a_vote_that_was_withdrawn_asks_for_no_answer(app):
    house = story.found(members=["M01", "M02"], weights=False)
    vote = opened(house)
    given(house, vote, "M01", "M02")
    holder = app.test_client().as_user(house.delegates["M02"].id, f"member:{house.members['M02'].id}")
    asked = ("/", "has asked you to vote on its behalf"), ("/votes/proxies", 'value="accept"')
    assert all(said in holder.get(page).text for page, said in asked)
    withdraw_vote(SYSTEM, db.session.merge(vote))
    db.session.commit()
    assert not any(said in holder.get(page).text for page, said in asked)
    assert "Unanswered" in holder.get("/votes/proxies").text


def test_a_proxy_for_a_vote_that_expired_asks_for_no_answer(app):
    house = story.found(members=["M01", "M02"], weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple(), terms=Terms(proxies=1)))
    given(house, vote, "M01", "M02")
    announce_vote(house.staff, vote, expires_at=clock.now() + timedelta(days=5))
    db.session.commit()
    holder = app.test_client().as_user(house.delegates["M02"].id, f"member:{house.members['M02'].id}")
    assert "/votes/proxies" in to_do(holder.get("/"))
    with clock.frozen_at(clock.now() + timedelta(days=6)):
        assert "/votes/proxies" not in to_do(holder.get("/"))


def test_a_ballot_without_choice_or_resolution_is_asked_for_again_with_what_was_typed(app):
    house = story.found(members=["M01", "M20"], weights=False)
    house.members["M20"].needs_mandate = True
    profile = story.adopt(house, story.simple(), terms=Terms(proxies=1, mandate_number=True))
    vote = story.open_now(house, story.prepare(house, profile))
    address = f"/votes/{vote.id}/proxies/{accepted(house, vote, 'M20', 'M01').id}/ballots"
    holder = app.test_client().as_user(house.delegates["M01"].id, f"member:{house.members['M01'].id}")
    for sent, kept, fault in (
        ({"mandate": "2026/118"}, 'value="2026/118"', "Choose For, Against or Abstain."),
        ({"choice": "no"}, "checked", "Enter the number of the member"),
        ({"choice": "no", "mandate": "x" * 101}, "x" * 101, "100"),
    ):
        again = holder.post(address, data=sent)
        assert again.status_code == 422
        assert kept in again.text
        assert fault in again.text
    assert holder.post(address, data={"choice": "no", "mandate": "2026/118"}).status_code == 303


def test_the_page_fills_in_the_ballot_of_another_member_between_options(app):
    house = story.found(members=["M13", "M16", "M17"], weights=False)
    vote = contests.opened(house, contests.board_election(house), terms=Terms(proxies=1))
    proxy, known = accepted(house, vote, "M13", "M16").id, contests.numbers(vote)
    address, elector = f"/votes/{vote.id}", find_elector(house.members["M13"].id, vote.id).id
    holder, other = (
        app.test_client().as_user(house.delegates[code].id, f"member:{house.members[code].id}")
        for code in ("M16", "M17")
    )
    way = f"{address}/carried-ballot?proxy={proxy}"
    assert way in holder.get(address).text
    assert "Ballot for Member M13" in holder.get(way).text
    assert other.get(way).status_code == 403
    fields = {"mark": str(known["Ruta Vale"]), "proxy": str(proxy)}
    too_many = fields | {"mark": [str(number) for number in known.values()]}
    assert holder.post(f"{address}/marks/check", data=too_many).status_code == 422
    review = holder.post(f"{address}/marks/check", data=fields).text
    assert "Ruta Vale" in review
    assert f'name="proxy" value="{proxy}"' in review
    assert other.post(f"{address}/marks", data=fields).status_code == 403
    assert holder.post(f"{address}/marks", data=fields).location == address
    assert "The member has voted" in holder.get(address).text
    assert db.session.get(OptionBallot, elector).rank == PROXY


def test_a_recused_holder_does_not_open_the_ballot_of_the_member_whose_proxy_it_has(app):
    house = story.found(members=["M13", "M16", "M17"], weights=False)
    vote = contests.prepare(house, contests.board_election(house), terms=Terms(proxies=1))
    proxy = accepted(house, vote, "M13", "M16").id
    address = f"/votes/{story.open_now(house, vote, recusals={'M16': 'A brother stands'}).id}"
    holder = app.test_client().as_user(house.delegates["M16"].id, f"member:{house.members['M16'].id}")
    assert "Ruta Vale" not in holder.get(address).text
    refused = holder.get(f"{address}/carried-ballot?proxy={proxy}")
    assert (refused.status_code, "Ruta Vale" in refused.text) == (409, False)


def two_ballots(app, monkeypatch, *, secret=False):
    """The page of M02, which votes itself and carries the vote of M01; what it sends with both ballots marked."""
    house = story.found(members=["M01", "M02"], weights=False)
    if secret:
        sealing.quick(monkeypatch)
        vote = sealing.opened(house, terms=replace(sealing.SECRET, proxies=1))
    else:
        vote = opened(house)
    proxy = accepted(house, vote, "M01", "M02").id
    holder = app.test_client().as_user(house.delegates["M02"].id, f"member:{house.members['M02'].id}")
    return holder, f"/votes/{vote.id}", proxy


def marked(page):
    """Names and values of the radio buttons that are checked."""
    buttons = lxml.html.fromstring(page).xpath("//input[@type='radio'][@checked]")
    return {button.get("name"): button.get("value") for button in buttons}


@pytest.mark.parametrize("secret", [False, True])
def test_marks_on_the_other_ballot_survive_and_it_is_told_that_it_is_not_cast(app, monkeypatch, secret):
    holder, address, proxy = two_ballots(app, monkeypatch, secret=secret)
    own, carried = f"{address}/{'sealed-ballots' if secret else 'ballots'}", f"{address}/proxies/{proxy}/ballots"
    page = holder.get(address).text
    assert 'id="uncast"' not in page
    for name in ("Member M01", "Member M02"):
        assert re.search(rf"Submit (a secret )?vote for {name}</button>", page)
    both = {"all": "1", "choice": "no", "reason": "Too dear.", f"proxy-{proxy}-choice": "yes"}
    after = holder.post(carried, data=both)
    assert (after.status_code, figures_in(after, "uncast")) == (200, ["1"])
    assert marked(after.text)["choice"] == "no"
    assert secret or "Too dear." in after.text
    assert (f"proxy-{proxy}-choice" in marked(after.text)) is not secret
    assert figures_in(holder.get(address), "uncast") == ["1"]
    done = holder.post(own, data=both if not secret else {"all": "1", "choice": "no"})
    assert done.status_code == 303
    assert 'id="uncast"' not in holder.get(address).text


def test_a_carried_ballot_without_an_answer_keeps_the_own_one(app, monkeypatch):
    holder, address, proxy = two_ballots(app, monkeypatch)
    again = holder.post(f"{address}/proxies/{proxy}/ballots", data={"all": "1", "choice": "no", "reason": "Too dear."})
    assert (again.status_code, marked(again.text)) == (422, {"choice": "no"})
    for told in ("Too dear.", "The vote on behalf of Member M01 was not cast", "Choose For, Against or Abstain."):
        assert told in again.text
    assert db.session.scalars(db.select(Ballot)).all() == []
