"""What becomes of a decision, and what its stored result says."""

from datetime import date
from fractions import Fraction
from types import SimpleNamespace

import pytest

from govern.counting.electors import Elector
from govern.counting.motion import count_motion
from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.counting.versions import FIRST, NOW
from govern.voting.votes.rules import decisions, results
from govern.voting.votes.rules.decisions import ActKind
from tests.rules.voting.refusals import refusal, says


def may(day):
    return date(2026, 5, day)


def act(key, kind, begins=1, ends=None, ends_id=None):
    ends_on = may(ends) if ends else None
    return SimpleNamespace(id=key, kind=ActKind(kind), effective_on=may(begins), ends_on=ends_on, ends_id=ends_id)


@pytest.mark.parametrize(
    ("acts", "key"),
    [
        ([], None),
        ([act(1, "stayed", begins=10, ends=10)], 1),
        ([act(1, "stayed", begins=11)], None),
        ([act(1, "stayed", ends=9)], None),
        ([act(1, "stayed"), act(2, "stayed")], 2),
        ([act(1, "stayed"), act(2, "ended", begins=10, ends_id=1)], None),
        ([act(1, "stayed"), act(2, "ended", begins=11, ends_id=1)], 1),
        ([act(1, "superseded"), act(2, "stayed")], 1),
        ([act(1, "rescinded"), act(2, "superseded")], 1),
    ],
)
def test_the_act_that_counts_on_the_tenth(acts, key):
    assert getattr(decisions.standing_act(acts, may(10)), "id", None) == key


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, ""),
        ({"ends_on": may(5)}, ""),
        ({"kind": ActKind.ENDED}, "Choose what happened"),
        ({"takes_effect": False}, "This decision was never in force"),
        ({"annulled": True}, "This decision has been annulled"),
        ({"reason": " "}, "Give a reason"),
        ({"effective_on": may(4)}, "Choose a date on or after the date of the decision"),
        ({"ends_on": may(4)}, "The end date is before"),
    ],
)
def test_entering_an_act(change, expected):
    stay = {"kind": ActKind.STAYED, "takes_effect": True, "annulled": False, "reason": "Appeal"}
    days = {"effective_on": may(5), "ends_on": None, "decided_on": may(5)}
    assert says(refusal(decisions.check_act, **stay | days | change), expected)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, ""),
        ({"own": True}, "Enter the number of the later decision"),
        ({"takes_effect": False}, "The decision you entered was never in force"),
        ({"annulled": True}, "The decision you entered was never in force"),
        ({"earlier": True}, "The decision you entered is older than this one"),
    ],
)
def test_which_decision_can_replace_another(change, expected):
    later = {"own": False, "takes_effect": True, "annulled": False, "earlier": False}
    assert says(refusal(decisions.check_other, **later | change), expected)


HALF = Fraction(1, 2)
RULE = Rule(
    (Criterion("Majority", "heads", "cast", HALF, "more_than"),),
    quorum=(
        Quorum(share=HALF, comparison="more_than"),
        Quorum(count="weight", share=HALF),
        Quorum(share=HALF, within="college:I"),
    ),
    colleges=Colleges(1),
)
ELECTORS = [Elector("A", "yes", college="I"), Elector("B", "yes", college="I"), Elector("C", "no", college="II")]


@pytest.mark.parametrize("version", [FIRST, NOW])
def test_a_stored_motion_reads_back_as_it_was_counted(version):
    counted = count_motion(RULE, ELECTORS, version)
    stored = counted.to_dict()
    assert results.read_motion_result(RULE, stored) == counted
    assert results.count_of(stored) == version
    assert results.method_of(stored) == "motion"
    assert results.steps_of(stored) == list(counted.steps)
    assert results.winners_of(stored) == []
    assert results.recountable(stored) == results.recountable(stored | {"steps": []})


def election(*winners, outcome="elected", steps=("Counted.",)):
    return {"outcome": outcome, "count": {"method": "irv", "winners": list(winners), "steps": list(steps)}}


def test_a_stored_election():
    assert results.method_of(election("Ana")) == "irv"
    assert results.steps_of(election("Ana")) == ["Counted."]
    assert results.recountable(election("Ana")) == results.recountable(election("Ana", steps=()))
    assert results.recountable(election("Ana")) != results.recountable(election("Bo"))


@pytest.mark.parametrize(
    ("again", "now"),
    [
        (election("Bo", "Ana"), ""),
        (election("Ana"), "elected (Ana)"),
        (election("Ana", "Bo", outcome="no_quorum"), "no quorum"),
        (election("Ana", "Bo", outcome="tied"), "tied (Ana; Bo)"),
    ],
)
def test_a_recount_corrects_another_outcome_or_other_winners(again, now):
    expected = f"declared as elected (Ana; Bo); by today's count it is {now}." if now else ""
    assert results.correction(election("Ana", "Bo"), again) == expected
