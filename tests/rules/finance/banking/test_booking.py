"""How money received may be shared out among members, and who may see and book it."""

import pytest

from govern.finance.banking.rules.access import may_manage_bank, may_read_bank
from govern.finance.banking.rules.parts import check_parts
from govern.kernel.actor import Actor, Capacity, Role
from tests.rules.finance.refusals import refusal, says


@pytest.mark.parametrize(
    ("arrived", "parts", "charges", "why_not"),
    [
        pytest.param(100_00, [(1, 100_00)], (), "", id="all of it is one member's"),
        pytest.param(1, [(1, 1)], (), "", id="a cent is a payment"),
        pytest.param(100_00, [(1, 50_00), (2, 50_00)], (), "", id="one transfer for two members"),
        pytest.param(95_00, [(1, 100_00)], (5_00,), "", id="the member paid what the banks kept too"),
        pytest.param(100, [(1, 199)], (99,), "", id="charges a cent below what arrived"),
        pytest.param(100, [(1, 200)], (100,), "charges must be less", id="charges as high as what arrived"),
        pytest.param(1, [(1, 2)], (1,), "charges must be less", id="a cent of charges on a cent"),
        pytest.param(100, [(1, 99)], (-1,), "charges must be less", id="charges below zero"),
        pytest.param(0, [(1, 1)], (), "Only incoming money", id="nothing arrived"),
        pytest.param(-100, [(1, 100)], (), "Only incoming money", id="money went out"),
        pytest.param(100, [], (), "more than 0", id="nobody is named"),
        pytest.param(100, [(1, 100), (2, 0)], (), "more than 0", id="a share of nothing"),
        pytest.param(100, [(1, 101), (2, -1)], (), "more than 0", id="a share below zero"),
        pytest.param(100, [(1, 60), (1, 40)], (), "each member only once", id="a member twice"),
        pytest.param(100, [(1, 99)], (), "do not add up to the full", id="a cent is left over"),
        pytest.param(100, [(1, 101)], (), "do not add up to the full", id="a cent too many"),
        pytest.param(95, [(1, 95)], (5,), "do not add up to the full", id="the charges are forgotten"),
    ],
)
def test_the_shares_are_the_whole_payment(arrived, parts, charges, why_not):
    assert says(refusal(check_parts, arrived, parts, *charges), why_not)


@pytest.mark.parametrize(
    ("capacity", "role", "reads", "books"),
    [
        (Capacity.STAFF, Role.SECRETARIAT, True, True),
        (Capacity.OFFICE, Role.TREASURER, True, False),
        (Capacity.OFFICE, Role.AUDITOR, True, False),
        (Capacity.SEAT, Role.CHAIR, False, False),
        (Capacity.SEAT, Role.SEAT, False, False),
        (Capacity.LIAISON, Role.LIAISON, False, False),
        (Capacity.MEMBER, Role.DELEGATE, False, False),
        (Capacity.MEMBER, Role.DUES_CONTACT, False, False),
    ],
)
def test_who_may_read_and_book_statements(capacity, role, reads, books):
    actor = Actor(1, "Somebody", capacity, roles=frozenset([role]))
    assert (may_read_bank(actor), may_manage_bank(actor)) == (reads, books)
