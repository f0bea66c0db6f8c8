"""A ballot that comes after the end: refused with the closing time, shown again, and led to the vote."""

import re
from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.voting.votes.models import Ballot, BallotReceipt, OptionBallot
from tests.support import contests
from tests.support import secrecy as secret
from tests.support import votes as story
from tests.support.pages import notices
from tests.support.proxies import accepted, opened

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
CLOSED = "This vote closed on Fri 4 Dec 2026, 03:00"


@pytest.fixture
def house(lite_app, at_d):
    return story.found(members=["M13", "M16", "M17"], weights=False, board=True)


def motion(house, _monkeypatch):
    written = {"choice": "no", "reason": "The hall is too small."}
    return opened(house), "ballots", written, ("Against", "The hall is too small.")


def by_proxy(house, _monkeypatch):
    vote = opened(house)
    return vote, f"proxies/{accepted(house, vote, 'M16', 'M13').id}/ballots", {"choice": "yes"}, ("For",)


def sealed(house, monkeypatch):
    secret.quick(monkeypatch)
    return secret.opened(house), "sealed-ballots", {"choice": "abstain"}, ("Abstain",)


def marked(house, _monkeypatch):
    vote = contests.opened(house, contests.board_election(house))
    return vote, "marks", {"mark": str(contests.numbers(vote)["Ruta Vale"])}, ("Ruta Vale", "Marked")


@pytest.mark.parametrize("kind", [motion, by_proxy, sealed, marked])
def test_a_late_ballot_is_shown_again_and_leads_to_the_vote(lite_app, house, monkeypatch, kind):
    vote, where, fields, written = kind(house, monkeypatch)
    address, closes_at = f"/votes/{vote.id}", vote.closes_at
    client = lite_app.test_client().as_user(house.delegates["M13"].id, f"member:{house.members['M13'].id}")
    with clock.frozen_at(closes_at - timedelta(seconds=1)):
        asked = client.get(f"{address}/deadline").json
        assert (asked["open"], asked["closes"]) == (True, closes_at.isoformat())
    with clock.frozen_at(closes_at + timedelta(seconds=25)):
        asked = client.get(f"{address}/deadline").json
        assert (asked["open"], asked["told"]) == (False, CLOSED)
        late = client.post(f"{address}/{where}", data=fields)
    assert late.status_code == 409
    for told in (CLOSED, f'href="{address}"', *written):
        assert told in late.text
    for table in (Ballot, OptionBallot, BallotReceipt):
        assert db.session.scalars(db.select(table)).all() == []


def test_all_ballots_sent_together_are_shown_again(lite_app, house):
    vote = opened(house)
    proxy = accepted(house, vote, "M16", "M13").id
    sent = {"all": "1", "choice": "no", "reason": "Too small", f"proxy-{proxy}-choice": "yes"}
    client = lite_app.test_client().as_user(house.delegates["M13"].id, f"member:{house.members['M13'].id}")
    with story.after_closing(vote):
        late = client.post(f"/votes/{vote.id}/proxies/{proxy}/ballots", data=sent).text
    shown = " ".join(re.sub(r"<[^>]+>", " ", late).split())
    assert "Vote Against Reason Too small Member M16: Vote For" in shown
    assert "still counts" in notices(late, "warn"), "an earlier ballot"


def test_a_ballot_for_a_withdrawn_vote_is_shown_again_too(lite_app, house):
    address = f"/votes/{opened(house).id}"
    client = lite_app.test_client().as_user(house.delegates["M13"].id, f"member:{house.members['M13'].id}")
    staff = lite_app.test_client().as_user(house.staff_user.id, "staff")
    assert staff.post(f"{address}/withdraw", data={"reason": "A figure is wrong."}).status_code == 303
    late = client.post(f"{address}/ballots", data={"choice": "yes", "reason": "Written in vain"})
    assert (late.status_code, "This vote was withdrawn" in late.text, "Written in vain" in late.text) == (
        409,
        True,
        True,
    )
