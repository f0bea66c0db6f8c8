"""When an item is put to the vote, and when hands are counted again."""

from types import SimpleNamespace

import pytest

from govern.meetings.rules.competition import blocking_sentences, check_released, check_subject, words_to_release
from govern.meetings.rules.voting import check_voting, may_count_again, propose_wording
from govern.voting.bylaws.rules.purposes import find_named_purpose
from govern.voting.votes.rules.lifecycle import Room
from tests.rules.meetings.material import END, SECOND, START, item, meeting
from tests.support.rule_tables import ALLOWED, expect

SHARES = "We discuss market shares"


def vote(key=1, **changes):
    usual = {"room": Room.HANDS, "amends_id": None, "opens_at": START, "declared_at": END, "annulled_at": None}
    return SimpleNamespace(id=key, **usual | changes)


@pytest.mark.parametrize(
    ("counted", "other", "allowed"),
    [
        pytest.param({}, {}, True, id="a show of hands"),
        pytest.param({"room": Room.NUMBERS}, {}, True, id="hands counted without names"),
        pytest.param({"room": Room.PAPER}, {}, True, id="paper"),
        pytest.param({"room": Room.PHONES}, {}, False, id="phones do not miscount"),
        pytest.param({"room": None}, {}, False, id="not held in the room"),
        pytest.param({"declared_at": None}, {}, False, id="not declared"),
        pytest.param({"annulled_at": END}, {}, False, id="annulled already"),
        pytest.param({"amends_id": 2}, {"opens_at": None}, True, id="an amendment, whose motion still waits"),
        pytest.param({"amends_id": 2}, {}, False, id="an amendment, whose motion has opened"),
        pytest.param({}, {"opens_at": None}, True, id="another vote waits"),
        pytest.param({}, {"opens_at": END}, True, id="nothing has opened since"),
        pytest.param({}, {"opens_at": END + SECOND}, False, id="the next vote has opened"),
    ],
)
def test_a_miscount_is_repeated_before_anything_builds_on_it(counted, other, allowed):
    assert may_count_again(vote(**counted), [vote(**counted), vote(2, **other)]) is allowed


@pytest.mark.parametrize(
    ("now", "under", "refusal"),
    [
        (START, item(), ALLOWED),
        (START - SECOND, item(), "You can vote here only while the meeting is in progress. Draft … it to this item."),
        (START, item("Any other business"), "Nothing can be decided under “Any other business”"),
        (START, item(SHARES), "This item needs competition law clearance"),
        (START, item(SHARES, released_at=START), ALLOWED),
    ],
)
def test_a_vote_needs_a_running_meeting_and_a_named_released_item(now, under, refusal):
    expect(refusal, check_voting, meeting(), under, now)


@pytest.mark.parametrize(
    ("purpose", "decided", "wording"),
    [
        ("", 0, ("Rooms", "Rooms")),
        ("Rent one.", 0, ("Rooms", "Rent one.")),
        ("Rent one.", 1, ("", "")),
        ("2.1 Rent\n2.2 Buy", 0, ("Rent", "Rent")),
        ("2.1 Rent\n2.2 Buy", 1, ("Buy", "Buy")),
        ("2.1 Rent\n2.2 Buy", 2, ("", "")),
    ],
)
def test_the_next_vote_is_worded_like_the_next_part_of_the_item(purpose, decided, wording):
    assert propose_wording("Rooms", purpose, decided) == wording


@pytest.mark.parametrize(
    ("title", "purpose"),
    [
        ("New by-laws", "statutes"),
        ("Orçamento 2027", "budget"),
        ("2027 bütçesi", "budget"),
        ("Tüzüğün değiştirilmesi", "statutes"),
        ("Rooms", None),
    ],
)
def test_a_title_can_point_to_a_rule_of_its_own(title, purpose):
    assert find_named_purpose(title) == purpose


@pytest.mark.parametrize(
    ("under", "text", "refusal"),
    [
        (item(), "We rent a room.", ALLOWED),
        (item(SHARES), "", "Item 3 mentions “market shares”, a matter … or the auditor must first give clearance"),
        (item(purpose=SHARES), "", "Item 3 mentions “market shares”"),
        (item(), SHARES + " and price fixing", "Item 3 mentions “market shares”, “"),
        (item(released_at=START), SHARES, "Item 3 mentions “market shares”"),
        (item(SHARES, released_at=START), SHARES, ALLOWED),
        (item(purpose=SHARES, released_at=START), SHARES, ALLOWED),
        (item(released_words="Other words\n" + SHARES), SHARES + ".", ALLOWED),
    ],
)
def test_a_release_covers_the_sentences_that_were_released_and_no_others(under, text, refusal):
    expect(refusal, check_released, under, text)


def test_what_waits_for_a_release_is_named_once():
    assert blocking_sentences(item(), "We meet.  We discuss   market shares!", SHARES) == [SHARES]
    assert words_to_release(item(SHARES), [SHARES]) == ("market shares",)
    assert words_to_release(item(), [SHARES]) == ("market shares",)


@pytest.mark.parametrize(
    ("title", "refusal"),
    [
        ("Budget 2027", ALLOWED),
        (
            " Any other business ",
            "“Any other business” does not say what …“Opening hours…”. Add a separate item",
        ),
    ],
)
def test_a_proposal_names_its_subject(title, refusal):
    expect(refusal, check_subject, title)
