"""Several people may share a mailbox: an address says where somebody is reached, and its name who of them it is."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import and_, exists, func, or_, select

from govern.extensions import db
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules import plain_words, same_name


def list_people_at(email: str) -> Sequence[User]:
    """Everybody with this address (case does not matter), by key."""
    return db.session.scalars(select(User).where(User.email == email.strip().lower()).order_by(User.id)).all()


def find_person(email: str, name: str) -> User | None:
    """The person with this address and name; None when nobody has both, or several people could be meant."""
    fitting = [user for user in list_people_at(email) if same_name(user.name, name)]
    exact = [user for user in fitting if plain_words(user.name) == plain_words(name)]
    found = exact or fitting
    return found[0] if len(found) == 1 else None


def list_sharing(user: User) -> list[User]:
    """Everybody who signs in with this person's mailbox, itself among them, by name."""
    return list(db.session.scalars(select(User).where(or_(User.id == user.id, _others(user))).order_by(User.name)))


def shares_mailbox(user: User) -> bool:
    """Whether others sign in with the same mailbox: then what arrives there does not prove who reads it."""
    return bool(db.session.scalar(select(func.count()).where(_others(user))))


def _others(user: User) -> Any:
    """Who was invited by mistake and never came is nobody to be told apart from."""
    acts = exists().where(Appointment.user_id == User.id, Appointment.ended_at.is_(None))
    can_come = or_(User.password_hash.is_not(None), User.totp_secret.is_not(None), acts)
    return and_(User.email == user.email, User.active.is_(True), User.id != user.id, can_come)


def has_own_proof(user: User) -> bool:
    """Whether the person has a password or an authenticator."""
    return user.password_hash is not None or user.totp_secret is not None
