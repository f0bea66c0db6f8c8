"""Who gives, carries and takes back a proxy, how many one person may carry, and when a proxy counts."""

from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError
from govern.people.bodies.rules import BodyKind
from govern.voting.proxies import rules
from govern.voting.votes.rules.lifecycle import VoteState
from tests.rules.voting.refusals import refusal, says

NOW = datetime(2026, 6, 1, 10, tzinfo=UTC)
GIVING, CARRYING = 5, 6
PEOPLE = {
    "staff": Actor(1, "Ana", Capacity.STAFF, roles=frozenset({Role.SECRETARIAT})),
    "delegate": Actor(2, "Rui", Capacity.MEMBER, roles=frozenset({Role.DELEGATE}), member_id=GIVING),
    "deputy": Actor(3, "Eva", Capacity.MEMBER, roles=frozenset({Role.ALTERNATE}), member_id=GIVING),
    "holder": Actor(4, "Ivo", Capacity.MEMBER, roles=frozenset({Role.DELEGATE}), member_id=CARRYING),
    "chair": Actor(7, "Ada", Capacity.SEAT, roles=frozenset({Role.CHAIR}), seat_id=1),
    "auditor": Actor(8, "Leo", Capacity.OFFICE, roles=frozenset({Role.AUDITOR})),
}


def admitted(rule, *objects):
    return {name for name, actor in PEOPLE.items() if rule(actor, *objects)}


def proxy(**acts):
    dates = {"accepted_at": None, "declined_at": None, "revoked_at": None} | acts
    return SimpleNamespace(member_id=GIVING, holder_id=PEOPLE["holder"].user_id, **dates)


def line(code, *, stands=False):
    return SimpleNamespace(member_id=ord(code), code=code, stands=stands)


def test_members_and_the_secretariat_read_the_list():
    assert admitted(rules.may_list_proxies) == {"staff", "delegate", "deputy", "holder"}


@pytest.mark.parametrize(
    ("body", "state", "who"),
    [
        (BodyKind.ASSEMBLY, VoteState.PREPARED, "staff delegate holder"),
        (BodyKind.ASSEMBLY, VoteState.OPEN, "staff delegate holder"),
        (BodyKind.ASSEMBLY, VoteState.CLOSED, ""),
        (BodyKind.ASSEMBLY, VoteState.DECLARED, ""),
        (BodyKind.ASSEMBLY, VoteState.WITHDRAWN, ""),
        (BodyKind.BOARD, VoteState.OPEN, ""),
    ],
)
def test_delegates_and_the_secretariat_give_proxies_in_the_assembly_until_closing(body, state, who):
    assert admitted(rules.may_grant_proxy, SimpleNamespace(body_kind=body, state=state)) == set(who.split())


def test_only_the_person_named_holds_a_proxy():
    assert admitted(rules.is_holder, proxy()) == {"holder"}


def test_the_delegate_of_the_giving_member_and_the_secretariat_take_it_back():
    assert admitted(rules.may_revoke_proxy, proxy()) == {"staff", "delegate"}


@pytest.mark.parametrize(
    ("acts", "waits"),
    [({}, True), ({"accepted_at": NOW}, False), ({"declined_at": NOW}, False), ({"revoked_at": NOW}, False)],
)
def test_a_proxy_waits_until_it_is_answered_or_revoked(acts, waits):
    assert rules.awaits_answer(proxy(**acts)) is waits


def test_an_accepted_proxy_counts():
    rules.check_proxy_counts(proxy(accepted_at=NOW))


@pytest.mark.parametrize(
    ("acts", "expected"),
    [
        ({}, "Accept this proxy first"),
        ({"declined_at": NOW}, "Accept this proxy first"),
        ({"accepted_at": NOW, "declined_at": NOW}, "Accept this proxy first"),
        ({"revoked_at": NOW}, "has been revoked"),
        ({"accepted_at": NOW, "revoked_at": NOW}, "has been revoked"),
    ],
)
def test_no_other_proxy_counts(acts, expected):
    with pytest.raises(NotAllowedError, match=expected):
        rules.check_proxy_counts(proxy(**acts))


@pytest.mark.parametrize(
    ("typed", "stored"), [(" 1 June,\n folder  3 ", "1 June, folder 3"), (f" {'x' * 500} ", "x" * 500)]
)
def test_the_reference_to_the_paper_is_stored_on_one_line(typed, stored):
    assert rules.check_document(typed) == stored


@pytest.mark.parametrize(
    ("typed", "expected"), [(" \n", "Enter the date of the document"), ("x" * 501, "Shorten…to 500")]
)
def test_the_reference_is_neither_empty_nor_too_long(typed, expected):
    assert says(refusal(rules.check_document, typed), expected)


@pytest.mark.parametrize(
    ("meeting", "expected"),
    [(None, ""), (SimpleNamespace(is_over=False), ""), (SimpleNamespace(is_over=True), "This meeting is over.")],
)
def test_the_proxies_of_a_past_meeting_stay_as_they_are(meeting, expected):
    assert says(refusal(rules.check_meeting_not_over, meeting), expected)


@pytest.mark.parametrize(
    ("cap", "carried", "expected"),
    [
        (0, [], "The rule for this vote does not allow proxies."),
        (1, [], ""),
        (1, ["TAR"], "Ivo already holds a proxy for TAR."),
        (2, ["TAR"], ""),
        (2, ["TAR", "VIC"], "Ivo already holds a proxy for TAR…VIC."),
        (1, ["TAR", "VIC"], "Ivo already holds a proxy for TAR…VIC."),
    ],
)
def test_nobody_carries_more_than_the_rule_allows(cap, carried, expected):
    assert says(refusal(rules.check_cap, cap, "Ivo", carried), expected)


def test_every_other_member_counts_once_towards_the_cap():
    assert rules.carried_beside(line("A").member_id, [line("C"), line("A"), line("B"), line("C")]) == ["C", "B"]


@pytest.mark.parametrize(
    ("lines", "place", "before"),
    [
        ([line("A"), line("B"), line("C")], 0, []),
        ([line("A"), line("B"), line("C")], 1, ["A"]),
        ([line("A"), line("B"), line("C")], 2, ["A", "B"]),
        ([line("A"), line("B"), line("C", stands=True)], 0, ["C"]),
        ([line("A", stands=True), line("B")], 0, []),
    ],
)
def test_earlier_proxies_and_ballots_already_cast_come_first(lines, place, before):
    assert rules.carried_before(lines[place], lines) == before


@pytest.mark.parametrize(
    ("entitled", "recused", "reason", "expected"),
    [
        (True, False, "", ""),
        (True, True, "", "Tarrega cannot vote because of a conflict of interest"),
        (False, True, "It is suspended.", "Tarrega cannot vote because of a conflict of interest"),
        (False, False, "It is suspended.", "Tarrega cannot take part in this vote. It is suspended."),
        (False, False, "", "Tarrega cannot take part in this vote."),
    ],
)
def test_a_member_without_a_vote_has_none_to_give(entitled, recused, reason, expected):
    words = refusal(rules.check_principal, entitled=entitled, recused=recused, reason=reason, label="Tarrega")
    assert says(words, expected)
    assert words == words.strip()


@pytest.mark.parametrize(("recused", "expected"), [(False, ""), (True, "Ivo has a conflict of interest")])
def test_whoever_is_recused_carries_nothing(recused, expected):
    assert says(refusal(rules.check_not_recused, "Ivo", recused=recused), expected)
