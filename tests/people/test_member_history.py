"""What other members read in a member's history."""

from datetime import date

import pytest

from govern.kernel.actor import SYSTEM
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from tests.support.pages import tags

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("changes", "shown"),
    [
        ([("resigned", 2), ("active", 2)], 0),
        ([("resigned", 2), ("active", 3)], 2),
        ([("resigned", 2), ("active", 2), ("resigned", 2)], 1),
        ([("suspended", 1), ("resigned", 2), ("active", 2)], 2),
    ],
)
def test_a_departure_that_was_taken_back_is_shown_only_with_its_reason(small_cluster, changes, shown):
    member_id = small_cluster.delegates[1].member_id
    for status, day in changes:
        move_member(SYSTEM, get_member(member_id), MemberStatus(status), on=date(2026, 11, day), reason="A letter")
    address = f"/members/{member_id}/history"
    assert len(tags(small_cluster.secretary.client().get(address), "status")) == len(changes)
    assert len(tags(small_cluster.delegates[2].client().get(address), "status")) == shown


@pytest.mark.parametrize(
    ("imported_as", "changes", "joined_on"),
    [
        ("active", ["suspended", "active"], None),
        ("suspended", ["active"], None),
        ("resigned", ["active"], None),
        ("admitted", ["active", "suspended"], date(2026, 11, 1)),
        ("applicant", ["resigned", "active"], date(2026, 11, 2)),
    ],
)
def test_only_an_admission_gives_a_joining_date(small_cluster, imported_as, changes, joined_on):
    member = get_member(small_cluster.delegates[1].member_id)
    member.status = MemberStatus(imported_as)
    member.joined_on = None
    for day, status in enumerate(changes, 1):
        move_member(SYSTEM, member, MemberStatus(status), on=date(2026, 11, day), reason="A letter")
    assert member.joined_on == joined_on
