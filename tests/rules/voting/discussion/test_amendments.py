"""Which amendments exclude each other, which is decided first, and what becomes of one when its clause changes."""

from types import SimpleNamespace

import pytest

from govern.voting.discussion.rules import amendments as amendments_rules
from govern.voting.discussion.rules.amendments import AmendmentState, check_change, check_undecided
from tests.rules.voting.refusals import refusal, says

CLAUSE = "The register is checked every year by the board."
MONTHLY = "The register is checked every month by the board."
WEEKLY = "The register is checked every week by the board."
BY_AUDITOR = "The register is checked every year by the auditor."
BOTH = "The register is checked every month by the auditor."
CODE = "C-05 MUST "
LINE = "- Budget line L2, Spring fair: own share EUR 100.00"


def amendment(number, new_text, old_text=CLAUSE, state="proposed", **changes):
    fields = {"clause_key": "/1", "distance": 1} | changes
    return SimpleNamespace(
        id=number, number=number, old_text=old_text, new_text=new_text, state=AmendmentState(state), **fields
    )


@pytest.mark.parametrize(
    ("new_text", "expected"),
    [(MONTHLY, ""), (CLAUSE, "You have not changed the text."), (f" {CLAUSE}\r\n", "You have not changed the text.")],
)
def test_an_amendment_changes_something(new_text, expected):
    assert says(refusal(check_change, CLAUSE, new_text), expected)


@pytest.mark.parametrize(
    ("other", "collides"),
    [
        pytest.param(amendment(2, WEEKLY), True, id="the same words"),
        pytest.param(amendment(2, BY_AUDITOR), False, id="other words"),
        pytest.param(amendment(2, MONTHLY), False, id="the same change"),
        pytest.param(amendment(2, WEEKLY, clause_key="/2"), False, id="another clause"),
        pytest.param(amendment(2, BOTH, old_text=BY_AUDITOR), True, id="another version of the clause"),
    ],
)
def test_amendments_collide_where_both_cannot_be_adopted(other, collides):
    assert amendments_rules.collides(amendment(1, MONTHLY), other) is collides
    assert amendments_rules.collides(other, amendment(1, MONTHLY)) is collides


@pytest.mark.parametrize(
    ("state", "conflicts"),
    [
        ("proposed", {1: [2], 2: [1], 3: []}),
        ("voting", {1: [2], 2: [1], 3: []}),
        ("adopted", {1: [], 2: [], 3: []}),
        ("rejected", {1: [], 2: [], 3: []}),
        ("withdrawn", {1: [], 2: [], 3: []}),
        ("fallen", {1: [], 2: [], 3: []}),
    ],
)
def test_only_undecided_amendments_are_in_conflict(state, conflicts):
    assert (
        amendments_rules.conflicts([amendment(1, MONTHLY), amendment(2, WEEKLY, state=state), amendment(3, BY_AUDITOR)])
        == conflicts
    )


def test_the_furthest_comes_first_and_of_equal_ones_the_earlier():
    amendments = [amendment(2, MONTHLY), amendment(3, WEEKLY, distance=2), amendment(1, BY_AUDITOR)]
    assert [proposal.id for proposal in amendments_rules.furthest_first(amendments)] == [3, 1, 2]


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (amendment(1001, WEEKLY, distance=6), "Amendment 1001 makes wider changes to the same wording."),
        (amendment(9, WEEKLY, distance=6, state="voting"), "Amendment 9 "),
        (amendment(1, WEEKLY, distance=5), "Amendment 1 "),
        (amendment(9, WEEKLY, distance=5), ""),
        (amendment(1, WEEKLY, distance=4), ""),
        (amendment(1, WEEKLY, distance=6, state="rejected"), ""),
        (amendment(1, BY_AUDITOR, distance=6), ""),
    ],
)
def test_an_amendment_waits_for_an_undecided_rival_that_goes_further(other, expected):
    own = amendment(5, MONTHLY, distance=5)
    assert says(refusal(amendments_rules.check_turn, own, [own, other]), expected)


def test_a_proposed_amendment_can_be_decided():
    check_undecided(amendment(1, MONTHLY))


@pytest.mark.parametrize("state", ["voting", "adopted", "rejected", "withdrawn", "fallen"])
def test_no_amendment_is_decided_twice(state):
    assert says(
        refusal(amendments_rules.check_undecided, amendment(1, MONTHLY, state=state)), "This amendment has already been"
    )


@pytest.mark.parametrize(
    ("old_text", "new_text", "now_reads", "carried"),
    [
        pytest.param(CLAUSE, MONTHLY, CLAUSE, MONTHLY, id="unchanged"),
        pytest.param(CLAUSE, MONTHLY, BY_AUDITOR, BOTH, id="other words changed"),
        pytest.param(CLAUSE, MONTHLY, WEEKLY, None, id="its words changed"),
        pytest.param(f"1. {CLAUSE}", f"1. {MONTHLY}", f"2. {CLAUSE}", f"2. {MONTHLY}", id="renumbered"),
        pytest.param(CODE + CLAUSE, CODE + MONTHLY, CODE + CLAUSE, CODE + MONTHLY, id="coded, unchanged"),
        pytest.param(CODE + CLAUSE, CODE + MONTHLY, CODE + MONTHLY, CODE + MONTHLY, id="coded, changed alike"),
        pytest.param(CODE + CLAUSE, CODE + MONTHLY, CODE + BY_AUDITOR, None, id="coded clauses are never merged"),
        pytest.param(LINE, LINE.replace("100", "200"), LINE, LINE.replace("100", "200"), id="figures, unchanged"),
        pytest.param(
            LINE, LINE.replace("100", "200"), LINE.replace("Spring", "May"), None, id="figures are never merged"
        ),
    ],
)
def test_an_amendment_follows_its_clause_unless_that_would_say_what_nobody_proposed(
    old_text, new_text, now_reads, carried
):
    assert amendments_rules.carry_over(amendment(1, new_text, old_text), now_reads) == carried
