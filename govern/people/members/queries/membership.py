"""What a membership amounts to on a given day: status, class and restrictions; and the figures of the by-laws."""

from collections.abc import Sequence
from dataclasses import fields
from datetime import date

from sqlalchemy import ColumnElement, Row, and_, func, or_, select, type_coerce

from govern.database import Folded, fetch
from govern.extensions import db
from govern.people.accounts.queries import validity
from govern.people.members.models import (
    CategoryAssignment,
    ClassAssignment,
    Member,
    MembershipClass,
    MembershipRules,
    Restriction,
    StatusChange,
)
from govern.people.members.rules.by_laws import ByLaws
from govern.people.members.rules.status import GONE, MemberStatus

is_real: ColumnElement[bool] = Member.status != MemberStatus.MISTAKEN
"""Condition: the member was not entered by mistake."""


def recorded_status(day: date) -> ColumnElement[MemberStatus | None]:
    """Select the member's status on ``day`` from its recorded changes; NULL if its status never changed."""
    return type_coerce(validity.recorded_status(Member.id, day), StatusChange.status.type)


def status_on(day: date) -> ColumnElement[MemberStatus]:
    """Select the member's status on ``day``: from its recorded changes, or else from its own row."""
    return func.coalesce(recorded_status(day), Member.status, type_=Member.status.type)


def class_on(day: date) -> ColumnElement[int | None]:
    """Select the id of the member's class on ``day``; NULL without one."""
    return (
        select(ClassAssignment.class_id)
        .where(ClassAssignment.member_id == Member.id, ClassAssignment.valid_from <= day)
        .order_by(ClassAssignment.valid_from.desc(), ClassAssignment.id.desc())
        .limit(1)
        .correlate(Member)
        .scalar_subquery()
    )


def category_on(day: date) -> ColumnElement[int]:
    """Select the id of the member's category on ``day``."""
    assigned = (
        select(CategoryAssignment.category_id)
        .where(CategoryAssignment.member_id == Member.id, CategoryAssignment.valid_from <= day)
        .order_by(CategoryAssignment.valid_from.desc())
        .limit(1)
        .correlate(Member)
    )
    return func.coalesce(assigned.scalar_subquery(), Member.category_id)


def list_category_assignments(*member_ids: int) -> list[CategoryAssignment]:
    """Return the histories of these members' categories, oldest first."""
    statement = select(CategoryAssignment).where(CategoryAssignment.member_id.in_(member_ids))
    return list(db.session.scalars(statement.order_by(CategoryAssignment.valid_from)))


def _holds(day: date) -> ColumnElement[bool]:
    """Condition: the restriction is in force on ``day``. On the day it is lifted, it no longer is."""
    return and_(
        Restriction.valid_from <= day,
        or_(Restriction.valid_to.is_(None), Restriction.valid_to >= day),
        or_(Restriction.lifted_on.is_(None), Restriction.lifted_on > day),
    )


def restricted_on(day: date) -> ColumnElement[str | None]:
    """Select the reason why the member's vote is restricted on ``day``; NULL when it is not."""
    return (
        select(Restriction.reason)
        .where(Restriction.member_id == Member.id, _holds(day))
        .order_by(Restriction.id)
        .limit(1)
        .correlate(Member)
        .scalar_subquery()
    )


def list_changes(member_id: int) -> Sequence[StatusChange]:
    """Return the member's changes of status, the latest first, planned ones included."""
    return db.session.scalars(
        select(StatusChange)
        .where(StatusChange.member_id == member_id)
        .order_by(StatusChange.valid_from.desc(), StatusChange.id.desc())
    ).all()


def list_lasting_changes(member_id: int) -> Sequence[StatusChange]:
    """Return ``list_changes`` without the departures that were taken back by a return on the same day."""
    lasting: list[StatusChange] = []
    for change in reversed(list_changes(member_id)):
        if lasting and lasting[-1].status in GONE and lasting[-1].valid_from == change.valid_from:
            departure = lasting.pop()
            # A suspended member returns as an active one, which is a change that stays.
            if change.status is departure.before:
                continue
        lasting.append(change)
    return lasting[::-1]


def has_resigned(member: Member, changes: Sequence[StatusChange]) -> bool:
    """Return whether a resignation or a merger, past or planned, ends the member's ``list_changes``."""
    last_status = changes[0].status if changes else member.status
    return last_status is MemberStatus.RESIGNED


def list_due_changes(day: date) -> Sequence[Row[Member, MemberStatus]]:
    """Return (member, status) where a planned change has begun by ``day`` and is not in the member's row yet."""
    status = status_on(day)
    return db.session.execute(select(Member, status).where(status != Member.status).order_by(Member.code)).all()


def list_statuses(ids: Sequence[int], day: date) -> dict[int, MemberStatus]:
    """Return the status of each of these members on ``day``, by id."""
    rows = db.session.execute(select(Member.id, status_on(day).label("status")).where(Member.id.in_(ids)))
    return {row.id: row.status for row in rows}


def list_classes() -> Sequence[Row[MembershipClass, int]]:
    """Return every class with the number of times it was assigned, by name."""
    given = (
        select(func.count())
        .where(ClassAssignment.class_id == MembershipClass.id)
        .correlate(MembershipClass)
        .scalar_subquery()
    )
    return db.session.execute(
        select(MembershipClass, given).order_by(Folded(MembershipClass.name), MembershipClass.id)
    ).all()


def get_class(class_id: int) -> MembershipClass:
    return fetch(MembershipClass, class_id)


def list_assignments(member_id: int) -> Sequence[Row[ClassAssignment, MembershipClass]]:
    return db.session.execute(
        select(ClassAssignment, MembershipClass)
        .join(MembershipClass, MembershipClass.id == ClassAssignment.class_id)
        .where(ClassAssignment.member_id == member_id)
        .order_by(ClassAssignment.valid_from.desc(), ClassAssignment.id.desc())
    ).all()


def list_restrictions(member_id: int) -> Sequence[Restriction]:
    return db.session.scalars(
        select(Restriction).where(Restriction.member_id == member_id).order_by(Restriction.valid_from.desc())
    ).all()


def get_restriction(restriction_id: int) -> Restriction:
    return fetch(Restriction, restriction_id)


def get_by_laws() -> ByLaws:
    """Return the by-laws' figures about membership; the defaults until somebody sets them."""
    row = db.session.get(MembershipRules, 1)
    if row is None:
        return ByLaws()
    figures = {}
    for field in fields(ByLaws):
        value = getattr(row, field.name)
        if value is not None:  # a figure that was introduced after the row was saved keeps its default
            figures[field.name] = value
    return ByLaws(**figures)
