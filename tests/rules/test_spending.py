"""Whose money a cost is: integers, and never more than a department's share."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.budgets.rules.spending import Bill, part_of

MINOR = st.integers(0, 10**9)


def test_the_odd_cent_is_the_clusters_own():
    assert [part_of(total, 100, 50) for total in (1, 2, 3)] == [0, 1, 1]


def test_what_is_spent_beyond_the_line_is_the_clusters_own():
    assert part_of(120_00, 100_00, 40_00) == 40_00


@given(MINOR, MINOR, MINOR)
def test_no_department_pays_more_than_its_share_and_a_line_spent_in_full_costs_it_all_of_it(total, own, share):
    planned = own + share
    part = part_of(total, planned, share)
    assert 0 <= part <= min(total, share)
    assert part * planned <= total * share
    assert part_of(planned, planned, share) == share


@pytest.mark.parametrize(
    ("other", "is_same"),
    [
        (Bill("Quality Partners, Lda", "FT 2026/114", 900), True),
        (Bill("Quality Partners", "FT2026/114", 900), True),
        (Bill("QUALITYPART", "2026-0114", 900), True),
        (Bill("QLTY PRTNRS LISBOA", "FT 2026/114", 2200), True),
        (Bill("Quality Hotels", "FT 2026/114", 900), False),
        (Bill("Quality Partners", "FT 2026/115", 2200), False),
        (Bill("Quality Partners", "NC 2026/114", 2200), False),
    ],
)
def test_a_bill_is_known_again_under_another_spelling(other, is_same):
    bill = Bill("Quality Partners", "FT 2026/114", 2200)
    assert (bill.is_like(other), other.is_like(bill)) == (is_same, is_same)
