"""Which credit on a statement is the money of our own direct debits."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from govern.finance.banking.rules.matching import ProposedBooking, Received
from govern.finance.direct_debits.rules.matching import Collected, debit_named, propose_collections
from govern.kernel.messages import shown
from tests.rules.finance.refusals import says

DAY = date(2026, 6, 15)
BATCH = "DD2026-0001"
DEBITS = [
    Collected(11, BATCH, 1, "RCUR", DAY, 1, "2026-0101", 100),
    Collected(12, BATCH, 2, "RCUR", DAY, 2, "2026-0102", 250),
    Collected(13, BATCH, 3, "OOFF", DAY, 1, "2026-0103", 40),
]
NEXT_BATCH = [replace(debit, id=debit.id + 10, message="DD2026-0002") for debit in DEBITS]
NAMED = f"{BATCH}, which is mentioned in the description"
BY_SUM = f"{BATCH}, dated {shown(DAY)}"


def credit(minor, text="", days_later=0, line_id=7):
    return Received(line_id, minor, text), DAY + timedelta(days=days_later)


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("EREF DD2026-0001-12 returned", (BATCH, 12)),
        ("dd 2026 0001 003", (BATCH, 3)),
        ("DD202600012", (BATCH, 2)),
        (BATCH, None),
        (f"{BATCH}-RCUR", None),
        ("Invoice 2026-0001-1", None),
    ],
)
def test_the_end_to_end_reference_names_one_debit(text, named):
    assert debit_named(text) == named


@pytest.mark.parametrize(
    ("line", "debits", "parts", "score", "reason"),
    [
        pytest.param(credit(390, BATCH, 30), (11, 12, 13), ((1, 140), (2, 250)), 100, NAMED, id="the batch by name"),
        pytest.param(credit(350, "dd2026 0001-rcur"), (11, 12), ((1, 100), (2, 250)), 100, NAMED, id="one sequence"),
        pytest.param(credit(250, f"{BATCH}-2"), (12,), ((2, 250),), 100, NAMED, id="one debit by its reference"),
        pytest.param(credit(390), (11, 12, 13), ((1, 140), (2, 250)), 95, BY_SUM, id="the sum on its day"),
        pytest.param(credit(350, "", 5), (11, 12), ((1, 100), (2, 250)), 95, BY_SUM, id="a sequence five days later"),
        pytest.param(credit(40), (13,), ((1, 40),), 70, BY_SUM, id="a single debit may have been paid by hand"),
    ],
)
def test_a_credit_is_shared_out_among_the_debits(line, debits, parts, score, reason):
    found = propose_collections([line], DEBITS, {})
    invoices = tuple(debit.number for debit in DEBITS if debit.id in debits)
    assert found == {7: ProposedBooking(7, parts, invoices, score, found[7].reasons, debits)}
    assert [says(str(given), reason) for given in found[7].reasons] == [True]


@pytest.mark.parametrize(
    "line",
    [
        pytest.param(credit(390, "", -1), id="the day before the collection"),
        pytest.param(credit(390, "", 6), id="six days after it"),
        pytest.param(credit(389, BATCH), id="a cent less"),
        pytest.param(credit(391, BATCH), id="a cent more"),
        pytest.param(credit(100), id="one debit of several, unnamed"),
        pytest.param(credit(100, f"{BATCH}-2"), id="not the amount of the debit named"),
        pytest.param(credit(390, "DD2026-0009", 6), id="another batch"),
        pytest.param(credit(0, BATCH), id="no money"),
        pytest.param(credit(-390, BATCH), id="money went out"),
    ],
)
def test_other_lines_are_not_our_collection(line):
    assert propose_collections([line], DEBITS, {}) == {}


def test_a_debit_of_one_cent_is_found():
    assert propose_collections([credit(1)], [replace(DEBITS[0], amount_minor=1)], {})[7].debits == (11,)


@pytest.mark.parametrize(
    ("waiting", "line", "debits", "score"),
    [
        pytest.param(DEBITS + NEXT_BATCH, credit(390), (11, 12, 13), 70, id="two equal batches need a look"),
        pytest.param(DEBITS + NEXT_BATCH, credit(390, "DD2026-0002"), (21, 22, 23), 100, id="unless one is named"),
        pytest.param(DEBITS[:2], credit(350), (11, 12), 95, id="a batch of one sequence is not its own rival"),
    ],
)
def test_a_sum_is_certain_when_only_one_batch_has_it(waiting, line, debits, score):
    found = propose_collections([line], waiting, {})[7]
    assert (found.debits, found.score) == (debits, score)


@pytest.mark.parametrize(("text", "other_score", "ours"), [("", 89, True), ("", 90, False), (BATCH, 100, True)])
def test_a_certain_transfer_of_a_member_yields_only_to_the_name_of_our_file(text, other_score, ours):
    others = {7: ProposedBooking(7, ((5, 390),), (), other_score, ())}
    assert (7 in propose_collections([credit(390, text)], DEBITS, others)) is ours


@pytest.mark.parametrize(
    ("statement", "debits"),
    [
        pytest.param([(390, BATCH), (390, BATCH)], {1: (11, 12, 13)}, id="the same sum again"),
        pytest.param([(-5, "charges"), (390, "")], {2: (11, 12, 13)}, id="after the bank's charges"),
        pytest.param([(350, ""), (40, ""), (350, "")], {1: (11, 12), 2: (13,)}, id="sequence by sequence"),
        pytest.param([(250, f"{BATCH}-2"), (140, BATCH)], {1: (12,), 2: (11, 13)}, id="one debit, then the rest"),
    ],
)
def test_each_debit_is_credited_once(statement, debits):
    lines = [credit(minor, text, line_id=number) for number, (minor, text) in enumerate(statement, 1)]
    assert {line: found.debits for line, found in propose_collections(lines, DEBITS, {}).items()} == debits


def test_money_for_a_debit_that_no_longer_waits_is_not_surely_another_members():
    still_waiting = [replace(DEBITS[1], amount_minor=100)]
    proposals = propose_collections([credit(100, f"{BATCH}-1")], still_waiting, {})
    assert not proposals[7].certain


def test_the_rest_of_a_batch_is_not_surely_the_money_of_a_settled_debit():
    proposals = propose_collections([credit(290, f"{BATCH}-1")], DEBITS[1:], {})
    assert not proposals[7].certain
