"""Requests to take away a second step whose phone and codes are lost."""

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.people.accounts.models import Rescue, User
from govern.people.accounts.queries.people import list_staff

PEOPLE_NEEDED = 2


def get_rescue(rescue_id: int) -> Rescue:
    return fetch(Rescue, rescue_id)


def find_rescue(user_id: int) -> Rescue | None:
    """Return the request to remove this person's second step that is neither stopped nor carried out."""
    statement = select(Rescue).where(Rescue.user_id == user_id, Rescue.done_at.is_(None), Rescue.refused_at.is_(None))
    return db.session.scalar(statement)


def list_rescuers(user_id: int) -> list[User]:
    """Return everybody of the secretariat except this person."""
    others = list_staff() - {user_id}
    return list(db.session.scalars(select(User).where(User.id.in_(others)).order_by(User.id)))


def has_two_rescuers(user_id: int) -> bool:
    return len(list_staff() - {user_id}) >= PEOPLE_NEEDED
