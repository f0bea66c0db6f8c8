"""People who share a mailbox. An address says where somebody is reached, and the name says who it is."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import ScalarSelect, and_, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import Folded
from govern.extensions import db
from govern.kernel.emails import is_email
from govern.kernel.texts import plain_words
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.names import NO_ADDRESS, same_name
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail


def list_people_at(email: str) -> Sequence[User]:
    """Return everybody with this address, whatever its case, by id."""
    return db.session.scalars(select(User).where(User.email == email.strip().lower()).order_by(User.id)).all()


def is_usable_address(email: str) -> bool:
    """Return whether it is an email address, or one that somebody has from an earlier release, such as ana@intranet."""
    if is_email(email):
        return True
    return email.strip().lower() != NO_ADDRESS and bool(list_people_at(email))


def find_person(email: str, name: str) -> User | None:
    """Return the person with this address and name, or None if nobody has both or several could be meant."""
    return choose_person(list_people_at(email), name)


def choose_person(people: Sequence[User], name: str) -> User | None:
    """Return the one of the people at a mailbox who has this name, or None."""
    fitting = [user for user in people if same_name(user.name, name)]
    exact = [user for user in fitting if plain_words(user.name) == plain_words(name)]
    found = exact or fitting
    return found[0] if len(found) == 1 else None


def list_sharing(user: User) -> list[User]:
    """Return everybody who signs in with this person's mailbox, the person included, by name."""
    return list(
        db.session.scalars(select(User).where(or_(User.id == user.id, _others(user))).order_by(Folded(User.name)))
    )


def shares_mailbox(user: User) -> bool:
    """Return whether others sign in with the same mailbox. Then a link sent there does not prove who opened it."""
    return bool(db.session.scalar(select(func.count()).where(_others(user))))


def _others(user: User) -> Any:
    """Return the condition on User for the others at this mailbox. Somebody invited by mistake who never came is
    none.
    """
    acts = exists().where(Appointment.user_id == User.id, Appointment.ended_at.is_(None))
    can_come = or_(User.password_hash.is_not(None), User.totp_secret.is_not(None), acts)
    return and_(User.email == user.email, User.active.is_(True), User.id != user.id, can_come)


def name_in_shared_mailbox() -> ScalarSelect[str]:
    """Select, beside a ``Mail``, the name of the person it is for, where others have the same mailbox."""
    other = aliased(User)
    shared = exists().where(other.email == User.email, other.id != User.id, other.active.is_(True))
    return select(User.name).where(User.id == Mail.user_id, User.email == func.lower(Mail.to), shared).scalar_subquery()


def has_own_proof(user: User) -> bool:
    return user.password_hash is not None or user.totp_secret is not None


def has_used_address(user: User) -> bool:
    """Tell whether the person has ever signed in or followed a link. The log knows that when the sessions have gone."""
    has_acted = exists().where(AuditEntry.user_id == user.id)
    return has_own_proof(user) or bool(db.session.scalar(select(has_acted)))


def was_written_to(email: str) -> bool:
    return bool(db.session.scalar(select(exists().where(Mail.to == email, Mail.sent_at.is_not(None)))))
