"""The members that count as one in the sums of a year."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from govern.database import Folded
from govern.extensions import db
from govern.patients.rules.disclosure import find_owners
from govern.people.interests.ownership import list_owner_names, ownership_groups
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs


class Group(NamedTuple):
    """Names. A group that only a merger made has no owners."""

    members: list[str]
    owners: list[str]

    @property
    def is_alone(self) -> bool:
        return len(self.members) == 1


def list_owners(year: int) -> dict[int, int]:
    """Map each member of a group to the id that stands for the group."""
    # Whoever has sold a hospital since still knows its figures, and two that are about to merge soon will.
    return find_owners(ownership_groups(since=date(year, 1, 1)), list_heirs(date.max))


def name_groups(owners: Mapping[int, int], year: int) -> list[Group]:
    """Return the groups. A member whose recorded owner joins it to nobody is a group of one."""
    entries = list_owner_names(date(year, 1, 1))
    group_ids = {member_id: member_id for member_id, _owner in entries} | dict(owners)
    groups: dict[int, Group] = defaultdict(lambda: Group([], []))
    members = select(Member.id, Member.name).where(Member.id.in_(group_ids)).order_by(Folded(Member.name))
    for member_id, name in db.session.execute(members):
        groups[group_ids[member_id]].members.append(name)
    for member_id, owner in entries:
        groups[group_ids[member_id]].owners.append(owner)
    return list(groups.values())
