"""What a by-law may say, and who may write it."""

from dataclasses import replace
from fractions import Fraction

import pytest

from govern.counting.rule import Quorum, Rule
from govern.kernel.actor import Actor, Capacity, Role
from govern.voting.bylaws.rules import access, patterns, terms
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from tests.rules.voting.refusals import refusal, says

HALF = Fraction(1, 2)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"electorate": "class:Guest", "member_cap": Fraction(1)}, ""),
        ({"electorate": "college:"}, "Under “Who can vote”, choose"),
        ({"electorate": "friends"}, "Under “Who can vote”, choose"),
        ({"member_cap": Fraction(0)}, "Enter the limit per member"),
        ({"member_cap": Fraction(3, 2)}, "Enter the limit per member"),
        ({"ends_early": True, "may_change": False}, ""),
        ({"ends_early": True}, "If ballots can be changed, the vote cannot end as soon as"),
        ({"second_call": SecondCall(0, after_minutes=30)}, ""),
        (
            {"second_call": SecondCall(1, after_minutes=30)},
            "Enter the waiting period…in either days or minutes",
        ),
        ({"least_days": 5, "most_days": 5, "notice_days": 3650}, ""),
        ({"least_days": 6, "most_days": 5}, "The minimum voting period (6 days) is longer than the maximum (5 days)"),
        ({"notice_days": 3651}, "A period of 3…651 days is too long. Enter 3…650 days or fewer"),
        ({"method": "approval", "seats": 1000, "reserved": (("I", 1000),)}, ""),
        ({"method": "approval", "seats": 1001}, "The number of seats cannot be more than 1…000"),
        ({"seats": 2}, "Seats apply only to elections"),
        ({"reserved": (("I", 1),)}, "Seats apply only to elections"),
        (
            {"method": "approval", "seats": 2, "reserved": (("I", 3),)},
            "You cannot reserve more seats than the total (2)",
        ),
    ],
)
def test_terms_do_not_contradict_each_other(values, expected):
    assert says(refusal(terms.check_terms, Terms(**values)), expected)


@pytest.mark.parametrize(
    ("rule", "values", "by_seats", "expected"),
    [
        ({"tie": "casting_vote"}, {"electorate": "college:I"}, True, ""),
        ({"tie": "casting_vote"}, {}, False, "Nobody has a casting vote in an assembly"),
        ({"weight_cap": HALF}, {"proxies": 1, "electorate": "class:Guest"}, False, ""),
        ({}, {"proxies": 1}, True, "Proxies are not allowed in a board"),
        ({}, {"electorate": "class:Guest"}, True, "In a body…cannot be limited to a category"),
        ({}, {"electorate": "category:HOS"}, True, "In a body…cannot be limited to a category"),
        ({}, {"purpose": "election"}, False, ""),
        ({"weight_cap": HALF}, {"purpose": "election"}, False, "You cannot cap a member's share"),
        ({"weight_cap": HALF}, {"method": "irv"}, False, "You cannot cap a member's share"),
    ],
)
def test_a_rule_promises_only_what_its_body_can_hold(rule, values, by_seats, expected):
    assert says(refusal(terms.check_body, Rule((), **rule), Terms(**values), by_seats=by_seats), expected)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"repeat_tie": True}, ""),
        ({"method": "irv"}, ""),
        (
            {"method": "irv", "seats": 2},
            "This method can fill only one seat. To fill 2 seats, choose…transferable vote.",
        ),
        ({"method": "approval", "seats": 2, "reserved": (("I", 1),), "majority": "valid"}, ""),
        ({"method": "score", "reserved": (("I", 1),)}, "Seats can be reserved only with plurality"),
        ({"method": "score", "majority": "valid"}, "This rule provides for a run-off"),
        (
            {"method": "irv", "seats": 2, "repeat_tie": True},
            "This method can fill only one seat…This rule provides for a run-off",
        ),
    ],
)
def test_the_method_can_fill_the_seats(values, expected):
    assert says(refusal(terms.check_method, Terms(**values)), expected)


def test_a_further_call_has_its_own_quorum():
    rule = Rule((), quorum=(Quorum(share=HALF),))
    again = Terms(second_call=SecondCall())
    assert terms.rule_of_call(rule, again, 1) == rule
    assert terms.rule_of_call(rule, again, 2) == Rule(())
    assert terms.rule_of_call(rule, Terms(), 2) == rule


def test_a_cluster_without_votes_by_dues_decides_its_budget_by_heads():
    budget = patterns.PATTERNS["budget"]
    assert patterns.pattern_for("budget", by_dues=True) == budget
    assert patterns.pattern_for("budget", by_dues=False) == replace(budget, rule=patterns.ORDINARY, counting="heads")
    assert patterns.pattern_for("statutes", by_dues=False) == patterns.PATTERNS["statutes"]


@pytest.mark.parametrize(
    ("capacity", "roles", "reads", "writes", "confirms"),
    [
        (Capacity.NONE, set(), False, False, False),
        (Capacity.MEMBER, {Role.DELEGATE}, True, False, False),
        (Capacity.SEAT, {Role.CHAIR}, True, False, True),
        (Capacity.STAFF, {Role.SECRETARIAT}, True, True, True),
    ],
)
def test_who_reads_writes_and_confirms(capacity, roles, reads, writes, confirms):
    actor = Actor(7, "Ana", capacity, roles=frozenset(roles))
    assert access.may_read_bylaws(actor) is reads
    assert access.may_write_bylaws(actor) is writes
    assert access.may_confirm_paper_vote(actor) is confirms
