"""Common ownership: who makes a group, who may say so, and how a slip or a sale is recorded."""

from datetime import date

import pytest

from govern.people.interests import actions
from govern.people.interests.ownership import ownership_groups
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from tests.support import votes as story
from tests.support.ownership import same_owner

pytestmark = pytest.mark.usefixtures("at_d", "app")
NEW_YEAR = date(2026, 1, 1)


@pytest.fixture
def house():
    return story.found(members=["M01", "M02", "M03", "M04", "M05"], weights=False)


def groups(house, **given):
    codes = {member.id: code for code, member in house.members.items()}
    return [" ".join(sorted(codes[key] for key in group)) for group in ownership_groups(**given)]


def owned_by(house, code, owner):
    draft = InterestDraft(InterestKind.OWNERSHIP, Counterparty.MEMBER, "", NEW_YEAR, member_id=house.members[owner].id)
    return actions.declare(house.staff, draft, member_id=house.members[code].id)


def test_entries_join_up_in_both_directions_and_by_the_owners_name(house):
    owned_by(house, "M01", "M02")
    owned_by(house, "M03", "M02")
    same_owner(house.members["M04"], owner="Grupo Saúde")
    assert groups(house) == ["M01 M02 M03"]
    same_owner(house.members["M05"], owner=" grupo  SAUDE")
    assert groups(house) == ["M01 M02 M03", "M04 M05"]
    link = owned_by(house, "M03", "M05")
    assert groups(house) == ["M01 M02 M03 M04 M05"]
    actions.end(house.staff, link)
    assert groups(house) == ["M01 M02 M03", "M04 M05"]
    assert groups(house, since=NEW_YEAR) == ["M01 M02 M03 M04 M05"]
