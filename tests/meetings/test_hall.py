"""Nobody leaves the meeting's page while it lasts: neither a member's phone nor the secretary."""

import json
from datetime import timedelta
from types import SimpleNamespace

import lxml.html
import pytest

from govern.counting.command import run
from govern.extensions import db
from govern.meetings.rules.minutes import text_mark
from govern.overview.rules.verification.bundle import verify
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.actions import seal
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.queries.amendments import list_amendments
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Ballot
from govern.voting.votes.queries.counting import count_bytes, result_of
from govern.voting.votes.queries.votes import get_vote, get_vote_detail, list_recused
from tests.support import secrecy
from tests.support.assembly import NAMES, Assembly
from tests.support.pages import has
from tests.support.room import SWAP, fields

pytestmark = pytest.mark.ci


@pytest.fixture
def hall(app, at_d):
    return Assembly(app)


def send(hall, client, block, **typed):
    """Send the form of a block as htmx does."""
    form = lxml.html.fromstring(block).find(".//form[@hx-post]")
    with hall.at():
        return client.post(form.get("hx-post"), data=dict(form.form_values()) | typed, headers=SWAP)


@pytest.mark.slow
def test_a_phone_hears_of_the_vote_alone_and_gets_ballot_and_receipt_in_place(hall):
    vote, hana = hall.prepare(3, "Hours", "It opens at nine."), hall.client("hana")
    hall.call()
    hall.mark(*NAMES[:5])
    assert hall.get("~/now?seen=0", hana, headers=SWAP).status_code == 204
    counting = hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    hall.mark("fay")
    assert hall.get(f"~/now?seen={vote}", hana, headers=SWAP).status_code == 204
    ballot, away = (hall.get("~/now?seen=0", one, headers=SWAP).text for one in (hana, hall.client("jon")))
    assert [("It opens at nine." in each, "<form" in each, "<nav" in each) for each in (ballot, away)] == [
        (True, True, False),
        (True, False, False),
    ]
    unmarked, cast = send(hall, hana, ballot), send(hall, hana, ballot, choice="no")
    assert [lxml.html.fromstring(each.text).get("id") for each in (unmarked, cast)] == [f"ballots-{vote}"] * 2
    stored = db.session.scalars(db.select(Ballot)).one()
    assert (unmarked.status_code, stored.choice, stored.receipt[:4] in cast.text) == (422, "no", True)
    hall.press(counting, "Close and count", "Close and count")
    late = send(hall, hana, ballot, choice="yes", reason="Second thoughts")
    assert (late.status_code, "Second thoughts" in late.text, "<nav" in late.text) == (409, True, False)
    assert hall.get(f"/votes/{vote}", hana, headers=SWAP).status_code == 409
    ended = hall.get(f"~/now?seen={vote}", hana, headers=SWAP).text
    assert ("seen=0" in ended, 'id="vote-ended"' in ended) == (True, True)
    silent = hall.get(f"~/now?seen={vote}", hall.client("owen"), headers=SWAP).text
    assert ['id="no-ballot"' in text for text in (ended, silent)] == [False, True]


@pytest.mark.slow
def test_a_phone_is_told_of_a_vote_that_was_withdrawn_and_put_again_between_two_polls(hall):
    vote = hall.prepare(3, "Hours", "It opens at nine.")
    hana = hall.client("hana")
    hall.call()
    hall.mark(*NAMES[:6])
    counting = hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    hall.press(counting, "Withdraw the vote", "Vote again", "Vote on phones")
    after_the_first = hall.get(f"~/now?seen={vote}", hana, headers=SWAP)
    just_arrived = hall.get("~/now?seen=0", hana, headers=SWAP)
    assert has(after_the_first, "ballot")
    assert has(after_the_first, "previous-withdrawn")
    assert not has(just_arrived, "previous-withdrawn")


def asking_part(answer, key):
    """The element with this id, or the last one in it, that asks the server by htmx."""
    part = lxml.html.fromstring(answer.text).get_element_by_id(key)
    return part.xpath("descendant-or-self::*[@hx-get]")[-1]


@pytest.mark.parametrize("early", [timedelta(minutes=5), timedelta(hours=3)])
def test_a_page_opened_before_the_meeting_loads_again_when_it_begins(hall, early):
    hall.call()
    hana = hall.client("hana")
    hall.now -= early
    poll = asking_part(hall.get("~", hana), "now").get("hx-get")
    waiting = hall.get(poll, hana, headers=SWAP)
    assert (waiting.status_code, waiting.headers.get("HX-Refresh")) == (204, None)
    hall.now += early
    assert hall.get(poll, hana, headers=SWAP).headers["HX-Refresh"] == "true"
    poll = asking_part(hall.get("~", hana), "now").get("hx-get")
    assert "HX-Refresh" not in hall.get(poll, hana, headers=SWAP).headers


def test_a_latecomer_gets_the_ballot_in_place_once_recorded_as_present(hall):
    vote, jon = hall.prepare(3, "Hours", "It opens at nine."), hall.client("jon")
    hall.call()
    hall.mark(*NAMES[:5])
    hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    again = asking_part(hall.get(f"/votes/{vote}", jon, headers=SWAP), "ballot")
    assert again.get("hx-target") == f"#ballots-{vote}"
    assert hall.get(again.get("hx-get"), jon, headers=SWAP).status_code == 204
    hall.mark("jon")
    send(hall, jon, hall.get(again.get("hx-get"), jon, headers=SWAP).text, choice="no")
    assert db.session.scalars(db.select(Ballot)).one().choice == "no"


def test_the_agenda_of_a_running_meeting_fetches_the_state_of_a_vote_in_place(hall):
    vote, hana = hall.prepare(3, "Hours", "It opens at nine."), hall.client("hana")
    hall.call()
    hall.mark(*NAMES[:5])
    again = asking_part(hall.get("~", hana), f"checked-{vote}")
    hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    answer = lxml.html.fromstring(hall.get(again.get("hx-get"), hana, headers=SWAP).text)
    assert "The vote is open" in answer.get_element_by_id(again.get("hx-select").lstrip("#")).text_content()


@pytest.mark.slow
def test_a_secret_motion_is_held_under_its_item_and_counts_those_present(hall, tmp_path, monkeypatch):
    secrecy.quick(monkeypatch)
    first = hall.prepare(3, "Discharge", "The board is discharged.", hall.adopt("secret", Terms(secrecy="secret")))
    secrecy.locked_up(SimpleNamespace(staff=hall.house["staff"]), get_vote(first))
    hall.call()
    hall.mark(*NAMES[:6])
    address = f"/meetings/items/{hall.items[2]}/ballot"
    by_hands = fields(hall.get(f"{address}?vote={first}", headers=SWAP).text, room="hands")
    assert hall.post(address, **by_hands).status_code == 422
    block = hall.press(
        hall.block(3), "Put to the vote", "Vote on phones", "Withdraw the vote", "Vote again", "Vote on phones"
    )
    vote = hall.votes(3)[-1].id
    with hall.at():
        secrecy.set_passphrase(hall.house["staff"], get_vote(vote), secrecy.derive_key(secrecy.PASSPHRASE))
        db.session.commit()
    counting = hall.press(block, "Vote on phones")
    for name, choice, status in (("hana", "yes", 303), ("owen", "yes", 303), ("dora", "no", 303), ("jon", "no", 409)):
        assert hall.post(f"/votes/{vote}/sealed-ballots", hall.client(name), choice=choice).status_code == status
    sealed = hall.press(counting, "Close and count", "Close and count")
    block = hall.press(sealed, "Use my passphrase", passphrase=secrecy.PASSPHRASE)
    with hall.at():
        result, number, file = result_of(get_vote(vote)), get_vote_detail(vote).decision.number, tmp_path / "vote.json"
        file.write_bytes(count_bytes(get_vote(vote)))
        seal()
        db.session.commit()
    assert (result.outcome, result.quorum[0].took_part, result.criteria[0].yes) == ("adopted", 6, 2)
    assert json.loads(run(str(file), "motion", as_json=True)[1])["outcome"] == "adopted"
    assert verify(hall.get(f"/decisions/{number}/bundle.zip").data).faults == []
    assert (number in block, number in hall.get("~/minutes").text) == (True, True)


@pytest.mark.slow
def test_an_amendment_from_the_floor_is_typed_under_the_item(hall):
    vote = hall.prepare(3, "Hours", "It opens at nine.\n\nIt closes at five.")
    hall.call()
    hall.mark(*NAMES[:5])
    asked, told = (
        lxml.html.fromstring(hall.block(3)).xpath(f"//*[{which}]/@hx-get")[0]
        for which in (f"@hx-target='#amend-{vote}'", "@hx-trigger='amended'")
    )
    second = lxml.html.fromstring(hall.get(asked, headers=SWAP).text).xpath("//option/@value")[1]
    form = hall.get(f"{asked}?clause={second}", headers=SWAP).text
    typed = {"words": "It closes at six.", "mover": "Clinic M02"}
    refused = send(hall, hall.staff, form, **typed)
    assert (refused.status_code, "It closes at six." in refused.text) == (422, True)
    assert send(hall, hall.staff, refused.text, reason="Guests come late.").headers["HX-Trigger"] == "amended"
    hall.adopt_by_hands(hall.press(hall.get(told, headers=SWAP).text, "Put the amendment to the vote"))
    db.session.expire_all()
    sheet = get_vote_detail(vote)
    assert (sheet.text, list_amendments(sheet.motion.id)[0].organisation) == (
        "It opens at nine.\n\nIt closes at six.",
        "Clinic M02",
    )


@pytest.mark.parametrize(("text", "warned"), [("All clinics fix their prices.", True), ("It opens at nine.", False)])
def test_the_guard_reads_a_vote_outside_any_meeting(hall, text, warned):
    motion = draft_motion(hall.house["staff"], title="Brochure", text=text, mover="Board", subjects=())
    vote = prepare_vote(hall.house["staff"], motion, get_profile(hall.ordinary)).id
    db.session.commit()
    assert ('id="sensitive"' in hall.get(f"/votes/{vote}/opening").text) == warned


@pytest.mark.slow
def test_a_suspension_a_part_of_a_name_and_a_text_that_was_never_combined(hall):
    hall.call()
    hall.mark(*NAMES[:7])
    db.session.get_one(Member, hall.house.members["M02"]).status = MemberStatus.SUSPENDED
    db.session.get_one(Member, hall.house.members["M04"]).name = "BlueGate Travel Ltd"
    db.session.commit()
    rows = lxml.html.fromstring(hall.get("~/minutes/edit").text).xpath(
        "//ul[@id='attendees']/li[.//b='no voting rights']"
    )
    assert [row.findtext(".//bdi") for row in rows] == ["Clinic M02"]
    hall.press(hall.block(3), "Put to the vote", "Show of hands", recusals="BlueGate: supplier")
    assert list_recused(hall.votes(3)[0].id) == {"M04": "supplier"}
    item = hall.items[0]
    for text in ("The first one wrote this.", "The second one wrote that."):
        typed = {f"minute{item}-minute": text, f"minute{item}-seen": text_mark("")}
        hall.post(f"/meetings/items/{item}/typed", **typed)
    assert "Item 1: text written by Petra" in hall.get("~/circulate").text
