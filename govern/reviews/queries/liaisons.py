"""Who answers for a department, and who has a conflict of interest in what is reviewed."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts.models import User
from govern.people.accounts.queries.acting import liaisons
from govern.people.interests.queries import has_interest_in
from govern.reviews.models import Review
from govern.services.cluster.queries import today_here


class Liaison(NamedTuple):
    """A liaison of a department. A conflict of interest, in the subject or its supplier, keeps it from answering."""

    user: User
    has_conflict: bool


def list_liaisons(review: Review) -> Sequence[Liaison]:
    """Return everybody who is a liaison of the review's department today, in the order of their accounts."""
    day = today_here()
    appointments = liaisons(day).subquery()
    statement = (
        select(User, has_interest_in(User.id, review.subject_code, day))
        .where(User.id.in_(select(appointments.c.user_id).where(appointments.c.department_id == review.department_id)))
        .order_by(User.id)
    )
    return [Liaison(user, bool(has_conflict)) for user, has_conflict in db.session.execute(statement)]


def has_conflict_of_interest(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor has a conflict of interest in the subject of a review."""
    return has_interest_in(actor.user_id, Review.subject_code, today_here())


def nobody_answers() -> ColumnElement[bool]:
    """Return the SQL condition that a review's department has no liaison without a conflict of interest in it."""
    day = today_here()
    appointments = liaisons(day).subquery()
    free = select(appointments.c.user_id).where(
        appointments.c.department_id == Review.department_id,
        ~has_interest_in(appointments.c.user_id, Review.subject_code, day),
    )
    return ~free.correlate(Review).exists()
