"""The polls of a meeting take short cuts, and must still show what the whole pages show."""

import re

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.proxies import give_proxy
from govern.people.accounts.models import User
from govern.people.interests.actions import ask_yearly, confirm
from govern.voting.votes.models import BallotMandate, Elector
from govern.voting.votes.routes import blank_ballot
from tests.support import factories as make
from tests.support.assembly import NAMES, Assembly
from tests.support.room import SWAP

pytestmark = pytest.mark.slow
WORDS = "It opens at nine."


@pytest.fixture
def hall(app, at_d):
    made = Assembly(app)
    made.vote = made.prepare(3, "Hours", WORDS)
    return made


def person(hall, name):
    return db.session.get_one(User, hall.house.people[name])


def appoint(hall, name, code, role):
    make.appointment(person(hall, name), Capacity.MEMBER, role, member_id=hall.house.members[code])


def drawn(html, key):
    """The element with this id, without its form token and the blanks between tags."""
    element = lxml.html.fromstring(html).get_element_by_id(key)
    for token in element.xpath("//input[@name='csrf_token']"):
        token.set("value", "")
    return re.sub(r"\s*([<>])\s*", r"\1", lxml.html.tostring(element, encoding="unicode", with_tail=False))


def open_in_a_mixed_room(hall):
    """Dora is recused and Emil her deputy. Fay needs a resolution, Gil must confirm, and Ines carries Jon's proxy."""
    hall.call()
    person(hall, "owen").locale = "pt_PT"
    appoint(hall, "emil", "M04", Role.ALTERNATE)
    with hall.at(0):
        ask_yearly(hall.house["staff"], hall.now.date())
        for name in set(NAMES) - {"gil"}:
            confirm(hall.house[name])
        absent = hall.house["jon"].member_id
        give_proxy(hall.house["staff"], hall.meeting, member_id=absent, holder=person(hall, "ines"), paper="Letter")
    hall.mark(*NAMES[:8])
    hall.press(hall.block(3), "Put to the vote", "Vote on phones", recusals="M04: supplier")
    fay = db.session.scalars(db.select(Elector.id).where(Elector.code == "M06")).one()
    db.session.add(BallotMandate(elector_id=fay, vote_id=hall.vote))
    db.session.commit()
    hall.post(f"/votes/{hall.vote}/ballots", hall.client("grace"), choice="no")


def test_the_poll_brings_each_person_the_ballot_of_their_own_page(hall):
    open_in_a_mixed_room(hall)
    ballots = {}
    for name in NAMES:
        phone = hall.client(name)
        ballots[name] = drawn(hall.get("~/now?seen=0", phone, headers=SWAP).text, f"ballots-{hall.vote}")
        assert ballots[name] == drawn(hall.get(f"/votes/{hall.vote}", phone, headers=SWAP).text, f"ballots-{hall.vote}")
    assert [name for name in NAMES if WORDS not in ballots[name]] == ["dora", "emil"]
    assert [name for name in NAMES if 'name="choice"' in ballots[name]] == ["hana", "owen", "grace", "fay", "ines"]
    assert [name for name in NAMES if " checked" in ballots[name]] == ["grace"]
    assert hall.get("~/now?seen=0", hall.app.test_client(), headers=SWAP).status_code == 401

    referrer = {"Referer": f"http://localhost{hall.page}"}
    gate = lxml.html.fromstring(hall.get("~/now?seen=0", hall.client("gil"), headers=SWAP | referrer).text)
    assert gate.xpath("//input[@name='next']/@value") == [hall.page]


def test_words_and_choices_are_drawn_once_and_each_phone_gets_its_own_name(hall):
    hall.call()
    hall.mark(*NAMES)
    hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    for number, name in enumerate(NAMES[3:], 4):
        ballot = hall.get("~/now?seen=0", hall.client(name), headers=SWAP).text
        assert set(re.findall(r"Clinic M\d+", ballot)) == {f"Clinic M0{number}"}
    kept = hall.app.extensions[blank_ballot._CACHE].cache_info()
    assert (kept.misses, kept.hits) == (1, 5)


def turnouts(hall):
    """As the poll has it, and as the page that lists everybody."""
    address = f"/meetings/items/{hall.items[2]}/ballot"
    answers = [hall.get(path, headers=SWAP).text for path in (f"{address}/count", address)]
    return [drawn(answer, f"turnout-{hall.items[2]}") for answer in answers]


def test_the_secretarys_poll_counts_and_names_as_the_whole_list_does(hall):
    open_in_a_mixed_room(hall)
    polled, whole = turnouts(hall)
    assert polled == whole
    assert re.findall(r"Clinic (M\d+)", polled) == ["M04", "M05", "M06", "M07"]
    assert re.findall(r": (\d)\.", polled) == ["5", "1"]
    assert "8 of 8" in polled


def test_the_register_hears_of_a_proxy_during_a_vote(hall):
    hall.call()
    hall.mark(*NAMES[:5])
    hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    seen = lxml.html.fromstring(hall.get("~/attendance/now", headers=SWAP).text).get_element_by_id("register-seen")
    poll = f"~/attendance/now?seen={seen.value}"
    assert hall.get(poll, headers=SWAP).status_code == 204
    with hall.at(0):
        absent = hall.house["jon"].member_id
        give_proxy(hall.house["staff"], hall.meeting, member_id=absent, holder=person(hall, "ines"), paper="Letter")
        db.session.commit()
    assert "Ines" in drawn(hall.get(poll, headers=SWAP).text, "represented")


def test_a_new_count_reaches_the_chair_without_the_ballot(hall):
    hall.call()
    hall.mark(*NAMES[:5])
    hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    chair = hall.app.test_client().as_user(hall.house.people["irene"], f"seat:{hall.house.seats['chair']}")
    first = hall.get("~/now?seen=0", chair, headers=SWAP).text
    hall.mark("fay")
    later = hall.get(lxml.html.fromstring(first).get_element_by_id("now-watch").get("hx-get"), chair, headers=SWAP)
    assert (later.headers["HX-Retarget"], "6 of 9" in later.text) == ("#now-watch", True)
    assert [(WORDS in text, "data-announce" in text) for text in (first, later.text)] == [(True, True), (False, False)]
