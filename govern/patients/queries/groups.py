"""The members that count as one in the sums of a year."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import date

from sqlalchemy import select

from govern.database import Folded
from govern.extensions import db
from govern.patients.rules.disclosure import find_owners
from govern.people.interests.ownership import ownership_groups
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs


def list_owners(year: int) -> dict[int, int]:
    """Map each member of a group to the id that stands for the group."""
    # Whoever has sold a hospital since still knows its figures, and two that are about to merge soon will.
    return find_owners(ownership_groups(since=date(year, 1, 1)), list_heirs(date.max))


def name_groups(owners: Mapping[int, int]) -> list[list[str]]:
    """Return the names of the members, group by group."""
    if not owners:
        return []
    names = defaultdict(list)
    members = select(Member.id, Member.name).where(Member.id.in_(owners)).order_by(Folded(Member.name))
    for member_id, name in db.session.execute(members):
        names[owners[member_id]].append(name)
    return list(names.values())
