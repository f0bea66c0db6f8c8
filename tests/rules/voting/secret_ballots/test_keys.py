"""Who holds the key of a secret vote, which passphrases protect it, and the hashes by which its box is checked."""

from hashlib import sha256
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.people.bodies.rules import BodyKind
from govern.voting.secret_ballots import rules
from govern.voting.votes.rules.lifecycle import VoteState
from tests.rules.voting.refusals import refusal, says

WEAK = "Choose a passphrase that has at least 14 characters"
PANEL = 3
PEOPLE = {
    "holder": Actor(1, "Ana", Capacity.MEMBER, roles=frozenset({Role.DELEGATE})),
    "delegate": Actor(2, "Rui", Capacity.MEMBER, roles=frozenset({Role.DELEGATE})),
    "staff": Actor(3, "Eva", Capacity.STAFF, roles=frozenset({Role.SECRETARIAT})),
    "auditor": Actor(4, "Leo", Capacity.OFFICE, roles=frozenset({Role.AUDITOR})),
    "chair": Actor(5, "Ada", Capacity.SEAT, roles=frozenset({Role.CHAIR}), body_id=PANEL),
    "other_chair": Actor(6, "Ivo", Capacity.SEAT, roles=frozenset({Role.CHAIR}), body_id=2),
}


def ring(state, *, confidential=False):
    vote = SimpleNamespace(body_id=PANEL, body_kind=BodyKind.PANEL, confidential=confidential)
    return SimpleNamespace(detail=vote, state=VoteState(state), holder_ids=[1, 9])


@pytest.mark.parametrize(
    ("rule", "subject", "who"),
    [
        (rules.may_open_ballots, ring("closed"), "holder"),
        (rules.may_set_passphrase, ring("prepared"), "holder"),
        (rules.may_set_passphrase, ring("open"), ""),
        (rules.may_set_passphrase, ring("closed"), ""),
        (rules.may_follow_ceremony, ring("closed"), "holder staff auditor chair other_chair"),
        (rules.may_follow_ceremony, ring("closed", confidential=True), "holder staff auditor chair"),
    ],
)
def test_key_holders_open_the_box_and_overseers_only_watch(rule, subject, who):
    assert {name for name, actor in PEOPLE.items() if rule(actor, subject)} == set(who.split())


@pytest.mark.parametrize(
    ("holders", "needed", "expected"),
    [
        ([1], 1, ""),
        ([1, 2, 3], 1, ""),
        ([1, 2, 3], 3, ""),
        ([1, 2, 3], 0, "Enter a number from 1 to 3."),
        ([1, 2, 3], 4, "Enter a number from 1 to 3."),
        ([], 1, "Choose at least one key holder."),
        ([1, 1], 2, "You have chosen the same person twice."),
        ([1, 1], 0, "You have chosen the same person twice. Enter a number from 1 to 2."),
    ],
)
def test_between_one_and_all_of_different_people_are_needed(holders, needed, expected):
    assert refusal(rules.check_holders, holders, needed) == expected


@pytest.mark.parametrize(
    ("passphrase", "again", "expected"),
    [
        pytest.param("abcdefgabcdefg", "abcdefgabcdefg", "", id="14 characters, 7 different"),
        pytest.param("abcdefgabcdef", "abcdefgabcdef", WEAK, id="13 characters"),
        pytest.param("abcdefg abcdef", "abcdefg abcdef", WEAK, id="spaces add no length"),
        pytest.param("abcdefabcdefab", "abcdefabcdefab", WEAK, id="6 different"),
        ("plum river oak tent", " plum  river oak tent\n", ""),
        ("plum river oak tent", "plumriver oak tent", "The passphrases do not match."),
        ("plum river oak tent", "Plum river oak tent", "The passphrases do not match."),
        ("plum", "oak", f"{WEAK}…The passphrases do not match."),
    ],
)
def test_a_passphrase_is_long_varied_and_typed_twice(passphrase, again, expected):
    assert says(refusal(rules.check_passphrase, passphrase, again), expected)


@pytest.mark.parametrize(
    ("box", "waiting", "expected"),
    [
        (None, [], "This vote is secret. Choose the key holders first."),
        (object(), ["Ana", "Rui"], "Before this secret vote can open, Ana and Rui must set a passphrase."),
        (object(), [], ""),
    ],
)
def test_a_secret_vote_opens_when_every_key_holder_has_a_passphrase(box, waiting, expected):
    assert says(refusal(rules.check_ready, box, waiting), expected)


def test_ballots_and_shares_are_sealed_for_one_place_in_one_vote():
    """Whatever is sealed already opens with exactly these bytes, so they can never change."""
    assert rules.ballot_context(4, "m:7") == b"govern ballot 4 m:7"
    assert rules.share_context(4, 2) == b"govern key share 4 2"


def test_a_receipt_is_the_hash_of_the_sealed_ballot():
    assert rules.commitment_to(b"sealed") == sha256(b"sealed").hexdigest()


@pytest.mark.parametrize("contents", [["no", "yes", "yes"], ["yes", "no", "yes"]])
def test_the_hash_of_the_box_covers_every_ballot_but_not_their_order(contents):
    assert rules.hash_of_contents(contents, 1) == sha256(b'{"contents":["no","yes","yes"],"invalid":1}').hexdigest()


@pytest.mark.parametrize("receipts", [["0a", "ff"], ["ff", "0a"]])
def test_the_hash_of_the_receipts_does_not_tell_who_voted_first(receipts):
    assert rules.hash_of_list(receipts) == sha256(b'["0a","ff"]').hexdigest()
