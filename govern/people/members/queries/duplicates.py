"""Find the member that a new one is likely to repeat."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.people.members.models import Member
from govern.people.members.queries.contacts import known_people
from govern.people.members.queries.membership import is_real
from govern.people.members.rules.duplicates import Likeness, Lookalikes


def find_likeness(values: Mapping[str, Any]) -> Likeness | None:
    """Compare the fields of a new member with the register, former members included."""
    people_by_member = known_people()
    lookalikes = Lookalikes()
    for member in db.session.execute(select(Member.__table__).where(is_real).order_by(Member.id)):
        lookalikes.add(member.code, member._asdict(), people_by_member.get(member.id, ()))
    return lookalikes.find(values)
