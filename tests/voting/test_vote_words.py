"""Words on the pages of votes that would mislead: names, a closed roll, whom a question asks, what comes first."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import OptionDraft
from govern.voting.proxies.actions.casting import cast_by_proxy
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import contests
from tests.support import secrecy as sealing
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.pages import notices, text_in
from tests.support.proxies import accepted

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]


@pytest.fixture
def house(lite_app, at_d):
    return story.found(members=["M13", "M16", "M17"], weights=False, board=True)


def browsers(app, house):
    """The secretariat and the delegate of M13."""
    member = f"member:{house.members['M13'].id}"
    known = ((house.staff_user.id, "staff"), (house.delegates["M13"].id, member))
    return [app.test_client().as_user(*who) for who in known]


def test_a_closed_election_names_its_winners_and_who_did_not_vote(lite_app, house):
    names = ("Rossi, Maria", "Costa, Ana", "Maria")
    draft = replace(contests.board_election(house), options=[OptionDraft(name, college="II") for name in names])
    vote = contests.opened(house, draft)
    contests.mark(house, vote, "M13", *names[:2])
    staff, _member = browsers(lite_app, house)
    address, closes_at = f"/votes/{vote.id}", vote.closes_at
    assert "Not yet" in staff.get(f"{address}/roll").text
    with clock.frozen_at(closes_at):
        elected = re.findall(r">Elected: ([^<]+)<", staff.get(address).text)
        assert set(elected[-1].split("; ")) == set(names[:2])
        roll = staff.get(f"{address}/roll").text
    assert (roll.count("Voted</span>"), roll.count("Did not vote"), "Not yet" in roll) == (1, 2, False)


def test_who_writes_an_answer_down_is_not_asked_whether_it_stands(lite_app, house):
    vote = contests.prepare(house, contests.board_election(house), answered=False)
    option = next(option.id for option in list_options(vote.id) if option.label == "Elena Marsh")
    staff, candidate = (each.get(f"/votes/nominations/{option}").text for each in browsers(lite_app, house))
    assert "Elena Marsh" in text_in(staff, "answer-h"), "the secretariat answers for her"
    assert "Elena Marsh" not in text_in(candidate, "answer-h")


def test_a_secret_vote_of_very_few_warns_before_it_opens_and_on_the_ballot(lite_app, house, monkeypatch):
    sealing.quick(monkeypatch)
    vote = sealing.locked_up(house, sealing.prepared(house))
    staff, member = browsers(lite_app, house)
    address = f"/votes/{vote.id}"
    assert "Only 3 voters" in staff.post(f"{address}/check", data={"closes_on": "2026-12-04"}).text
    assert staff.post(f"{address}/open", data=ticked_for(address) | {"closes_on": "2026-12-04"}).status_code == 303
    assert "Only 3 voters" in member.get(address).text


def test_home_lists_what_closes_first_above_the_rest(lite_app, house):
    profile = story.adopt(house, story.simple())
    for hours, title in ((5, "Closes later"), (3, "Closes earlier")):
        vote = story.prepare(house, profile, title=title)
        open_vote(house.staff, vote, closes_at=clock.now() + timedelta(hours=hours))
    home = browsers(lite_app, house)[1].get("/").text
    assert home.index("Closes earlier") < home.index("Closes later")


def test_a_final_ballot_offers_no_button_to_change_it_unless_a_proxy_cast_it(lite_app, house):
    profile = story.adopt(house, story.simple(), terms=Terms(may_change=False, proxies=1))
    vote = story.open_now(house, story.prepare(house, profile))
    proxy, address = accepted(house, vote, "M13", "M16"), f"/votes/{vote.id}"
    cast_by_proxy(house.delegate("M16"), vote.id, proxy, Choice.NO)
    member = browsers(lite_app, house)[1]
    assert "Change my vote</button>" in member.get(address).text
    assert member.post(f"{address}/ballots", data={"choice": "yes"}).status_code == 303
    page = member.get(address).text
    assert (bool(notices(page, "ok", "ballot")), "Change my vote" in page, 'type="radio"' in page) == (
        True,
        False,
        False,
    )
