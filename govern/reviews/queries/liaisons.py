"""Who answers for a department or is invited to, and who has a conflict of interest in what is reviewed."""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, and_, exists, or_, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import stands_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.interests.queries import has_interest_in
from govern.reviews.models import Review
from govern.reviews.queries.reviews import Correspondence
from govern.services.cluster.models import Department
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import is_undelivered
from govern.voting.votes.models import Subject, SubjectShare


class Liaison(NamedTuple):
    """``line_ids``: the lines of a review in whose subject and supplier this person has no interest."""

    user: User
    invitation: Appointment | None
    line_ids: set[int]


def is_liaison_of(department_id: Any, day: date) -> ColumnElement[bool]:
    """Return the condition on Appointment and User that somebody acts for a department, or has only to accept."""
    return and_(
        User.id == Appointment.user_id,
        User.active,
        Appointment.role == Role.LIAISON,
        Appointment.department_id == department_id,
        Appointment.valid_from <= day,
        stands_on(day),
        or_(Appointment.awaits.is_(None), Appointment.awaits == Awaits.PERSON),
    )


def can_answer(department_id: Any, code: Any, day: date) -> ColumnElement[bool]:
    """Return the same condition for those who have no conflict of interest in the subject with this code."""
    return and_(is_liaison_of(department_id, day), ~has_interest_in(User.id, code, day))


def list_liaisons(review: Correspondence) -> list[Liaison]:
    """Return everybody who could answer a line of this review today, in the order of their accounts."""
    statement = (
        select(User, Appointment, Review.id)
        .where(can_answer(Review.department_id, Review.subject_code, today_here()))
        .where(Review.decision_id == review.decision_id, Review.department_id == review.department_id)
        .order_by(User.id, Appointment.awaits.nulls_first())
    )
    liaisons: dict[int, Liaison] = {}
    for user, appointment, line_id in db.session.execute(statement):
        invitation = appointment if appointment.awaits else None
        liaisons.setdefault(user.id, Liaison(user, invitation, set())).line_ids.add(line_id)
    return list(liaisons.values())


def lines_open_to(actor: Actor, review: Correspondence, liaisons: Sequence[Liaison]) -> set[int]:
    """Return the ids of the lines on which the actor may add a letter."""
    if actor.is_staff:
        return {line.id for line in review.lines}
    return next((liaison.line_ids for liaison in liaisons if liaison.user.id == actor.user_id), set())


def has_conflict_of_interest(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor has a conflict of interest in the subject of a line."""
    return has_interest_in(actor.user_id, Review.subject_code, today_here())


def nobody_answers() -> ColumnElement[bool]:
    """Return the SQL condition that a line's department has no liaison without a conflict of interest in it."""
    free = select(User.id).where(can_answer(Review.department_id, Review.subject_code, today_here()))
    return ~free.correlate(Review).exists()


def _has_working_address() -> ColumnElement[bool]:
    return ~exists().where(Mail.to == User.email, is_undelivered())


def name_reachable(department_id: int, *, invited: bool = True) -> str:
    """Name the department's liaisons whose email is not known to fail, with or without those only ``invited``."""
    statement = select(User.name).where(is_liaison_of(department_id, today_here()), _has_working_address())
    if not invited:
        statement = statement.where(Appointment.awaits.is_(None))
    return ", ".join(db.session.scalars(statement.order_by(User.id)))


def list_unreachable(motion_id: int) -> Sequence[str]:
    """Return the names of the departments that no email could ask about a subject of this motion."""
    reachable = select(User.id).where(
        can_answer(SubjectShare.department_id, Subject.code, today_here()), _has_working_address()
    )
    unreached = select(SubjectShare.department_id).join(Subject)
    unreached = unreached.where(Subject.motion_id == motion_id, ~reachable.correlate(Subject, SubjectShare).exists())
    statement = select(Department.name).where(Department.id.in_(unreached), Department.reviews)
    return db.session.scalars(statement.order_by(Folded(Department.name))).all()
