"""How money received may be shared out among members, and who may see and book it."""

from datetime import date, timedelta

import pytest

from govern.finance.banking.rules.access import may_manage_bank, may_read_bank
from govern.finance.banking.rules.confirming import Matcher, Unconfirmed, is_sure
from govern.finance.banking.rules.parts import (
    AccountPart,
    EntryPart,
    MemberPart,
    WithheldPart,
    check_parts,
    confirm_in_part,
)
from govern.kernel.actor import Actor, Capacity, Role
from tests.rules.finance.refusals import refusal, says


@pytest.mark.parametrize(
    ("total", "parts", "why_not"),
    [
        (1, [MemberPart(1, 1)], ""),
        (-100, [MemberPart(1, -60), MemberPart(2, -40)], ""),
        (95, [MemberPart(1, 100), AccountPart("6800", -5), WithheldPart(1, 20)], ""),
        (100, [], "Enter a member"),
        (100, [MemberPart(1, 100), MemberPart(2, 0)], "more than 0"),
        (100, [MemberPart(1, 50), MemberPart(1, 50)], "only once"),
        (100, [MemberPart(1, 99)], "add up to"),
        (100, [MemberPart(1, 101)], "add up to"),
    ],
)
def test_the_parts_are_the_whole_transaction(total, parts, why_not):
    assert says(refusal(check_parts, parts, total, "EUR"), why_not)


@pytest.mark.parametrize("sign", [1, -1])
@pytest.mark.parametrize(("total", "last"), [(101, 40), (100, 40), (99, 39), (61, 1), (60, 40), (50, 40)])
def test_only_the_last_entry_is_confirmed_in_part(sign, total, last):
    parts = confirm_in_part([EntryPart(1, sign * 60), EntryPart(2, sign * 40)], sign * total)
    assert parts == [EntryPart(1, sign * 60), EntryPart(2, sign * last)]


@pytest.mark.parametrize(
    ("is_awaited", "account", "days_later", "is_offered", "sure"),
    [
        (True, "1000", 400, True, True),
        (True, "1001", 0, True, False),
        (True, "1000", -7, True, True),
        (True, "1000", -8, True, False),
        (False, "1000", 7, True, True),
        (False, "1000", 8, True, False),
        (False, "1000", 90, True, False),
        (False, "1000", 91, False, False),
    ],
)
def test_when_a_line_is_typed_money_of_no_member(*, is_awaited, account, days_later, is_offered, sure):
    entry = Unconfirmed(1, date(2026, 2, 10), "Grant", account, 100, is_awaited=is_awaited)
    day = entry.on + timedelta(days=days_later)
    assert bool(Matcher([entry]).find(100, "1000", day, [])) is is_offered
    assert is_sure(entry, "1000", day) is sure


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
