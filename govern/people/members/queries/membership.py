"""What membership gives on a day: status, class, restrictions; who succeeded whom; the by-laws' figures."""

from collections.abc import Sequence
from dataclasses import fields
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, String, and_, cast, exists, func, not_, or_, select, type_coerce
from sqlalchemy.orm import joinedload

from govern.database import Folded, fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries import signed_in
from govern.people.members.models import (
    Category,
    ClassAssignment,
    Member,
    MembershipClass,
    MembershipRules,
    Restriction,
    StatusChange,
    Succession,
    UnitReport,
)
from govern.people.members.rules import GONE, ON_THE_ROLL, ByLaws, MemberStatus


def recorded_status(day: date) -> ColumnElement[MemberStatus | None]:
    """The member's status on ``day`` as its recorded changes say; NULL for a member whose status never changed."""
    return type_coerce(signed_in.recorded_status(Member.id, day), StatusChange.status.type)


def status_on(day: date) -> ColumnElement[MemberStatus]:
    """The member's status on ``day``."""
    return func.coalesce(recorded_status(day), Member.status, type_=Member.status.type)


def class_on(day: date) -> ColumnElement[int | None]:
    """Key of the member's class on ``day``, NULL without one."""
    return (
        select(ClassAssignment.class_id)
        .where(ClassAssignment.member_id == Member.id, ClassAssignment.valid_from <= day)
        .order_by(ClassAssignment.valid_from.desc(), ClassAssignment.id.desc())
        .limit(1)
        .correlate(Member)
        .scalar_subquery()
    )


def _holds(day: date) -> ColumnElement[bool]:
    return and_(
        Restriction.valid_from <= day,
        or_(Restriction.valid_to.is_(None), Restriction.valid_to >= day),
        or_(Restriction.lifted_on.is_(None), Restriction.lifted_on > day),
    )


def restricted_on(day: date) -> ColumnElement[str | None]:
    """Why the member's vote is restricted on ``day``, NULL when it is not."""
    return (
        select(Restriction.reason)
        .where(Restriction.member_id == Member.id, _holds(day))
        .order_by(Restriction.id)
        .limit(1)
        .correlate(Member)
        .scalar_subquery()
    )


def list_changes(member_id: int) -> Sequence[StatusChange]:
    return db.session.scalars(
        select(StatusChange)
        .where(StatusChange.member_id == member_id)
        .order_by(StatusChange.valid_from.desc(), StatusChange.id.desc())
    ).all()


def list_due_changes(day: date) -> Sequence[Row[Member, MemberStatus]]:
    """Members whose recorded status has begun by ``day`` but is not the one they carry yet, by code."""
    status = status_on(day)
    return db.session.execute(select(Member, status).where(status != Member.status).order_by(Member.code)).all()


def list_statuses(ids: Sequence[int], day: date) -> dict[int, MemberStatus]:
    """The status of these members on ``day``."""
    rows = db.session.execute(select(Member.id, status_on(day)).where(Member.id.in_(ids)))
    return {row[0]: row[1] for row in rows}


def list_classes() -> Sequence[Row[MembershipClass, int]]:
    """Every class with how many members were ever given it, by name."""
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
    """The class, or NotFoundError."""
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
    """The restriction, or NotFoundError."""
    return fetch(Restriction, restriction_id)


def list_successions(member_id: int) -> Sequence[Succession]:
    """Mergers this member was part of, by day."""
    return db.session.scalars(
        select(Succession)
        .options(joinedload(Succession.absorbed), joinedload(Succession.successor))
        .where(or_(Succession.from_id == member_id, Succession.to_id == member_id))
        .order_by(Succession.on, Succession.id)
    ).all()


def list_heirs(day: date) -> dict[int, int]:
    """Member absorbed by ``day`` -> the one its open dues stay with (the last one of a chain)."""
    done = select(Succession.from_id, Succession.to_id).where(Succession.on <= day)
    steps = {row[0]: row[1] for row in db.session.execute(done)}
    heirs = {}
    for start, next_one in steps.items():
        seen, at = {start}, next_one
        while at in steps and at not in seen:
            seen.add(at)
            at = steps[at]
        heirs[start] = at
    return heirs


def select_heirs(day: date) -> Select[*tuple[Any, ...]]:
    """Select what ``list_heirs`` returns, as member_id and heir_id."""
    done = select(Succession.from_id.label("member_id"), Succession.to_id.label("heir_id")).where(Succession.on <= day)
    first = done.cte("successors", recursive=True)
    further = select(first.c.member_id, Succession.to_id).join_from(
        first, Succession, Succession.from_id == first.c.heir_id
    )
    chain = first.union(further.where(Succession.on <= day))
    merged = select(Succession.from_id).where(Succession.on <= day)
    return select(chain).where(chain.c.heir_id.not_in(merged))


def absorbed_by(member_id: int, day: date) -> Select[Any]:
    """Ids of the members whose open dues stay with ``member_id`` on ``day``, also through a chain of mergers."""
    done = select(Succession.from_id).where(Succession.on <= day)
    first = done.where(Succession.to_id == member_id).cte("absorbed", recursive=True)
    further = done.join(first, Succession.to_id == first.c.from_id)
    return select(first.union(further).c.from_id)


def get_by_laws() -> ByLaws:
    """The by-laws' figures about membership; the defaults until somebody sets them."""
    found = db.session.get(MembershipRules, 1)
    if found is None:
        return ByLaws()
    stored = {field.name: getattr(found, field.name) for field in fields(ByLaws)}
    return ByLaws(**{name: value for name, value in stored.items() if value is not None})


# --- Members as payers: who belongs to the cluster in a year, and what its dues are computed from.


def list_payers(year: int) -> Sequence[Row[Any]]:
    """Members that belong to the cluster in ``year`` with what dues are computed from, by code.

    Columns: id, code, name, category_id, category, joined_on, start_up, units (None when none were declared),
    category_code, unit, left_on, public_body, country, kind (its class at the end of the year, None without one).
    """
    return db.session.execute(_payers(year).where(belongs_in(year)).order_by(Member.code)).all()


def belongs_in(year: int) -> ColumnElement[bool]:
    """Condition: the member belongs to the cluster in ``year``, or did for a part of it.

    Who left during the year owed dues for it, also when the year is billed later; who was taken over does not, nor who
    was away all year and came back later.
    """
    first, last = date(year, 1, 1), date(year, 12, 31)
    back = exists().where(
        StatusChange.member_id == Member.id,
        StatusChange.status.in_(ON_THE_ROLL),
        StatusChange.valid_from > first,
        StatusChange.valid_from <= last,
    )
    return and_(
        or_(
            and_(Member.status.in_(ON_THE_ROLL), or_(Member.left_on.is_(None), Member.left_on > first)),
            and_(Member.status.in_(GONE), Member.left_on > first, Member.id.not_in(select(Succession.from_id))),
        ),
        or_(Member.joined_on.is_(None), Member.joined_on <= last),
        not_(and_(func.coalesce(recorded_status(first).in_(GONE), False), ~back)),
    )


def get_payer(member_id: int, year: int) -> Row[Any]:
    """The same columns for one member, whatever its status; NotFoundError when there is none."""
    found = db.session.execute(_payers(year).where(Member.id == member_id)).first()
    if found is None:
        raise NotFoundError
    return found


def _payers(year: int) -> Any:
    return (
        select(
            Member.id,
            Member.code,
            Member.name,
            Member.category_id,
            Category.name.label("category"),
            Member.joined_on,
            Member.start_up,
            UnitReport.units,
            Category.code.label("category_code"),
            Category.unit.label("unit"),
            Member.left_on,
            Member.public_body,
            Member.country,
            MembershipClass.name.label("kind"),
        )
        .join(Member.category)
        .outerjoin(UnitReport, and_(UnitReport.member_id == Member.id, UnitReport.year == year))
        .outerjoin(MembershipClass, MembershipClass.id == class_on(date(year, 12, 31)))
    )


def select_units(before: int) -> Select[*tuple[Any, ...]]:
    """Counts that members declared for years before this one: member_id, unit (of its category), value, year."""
    return (
        select(
            UnitReport.member_id,
            Category.unit.label("unit"),
            cast(UnitReport.units, String).label("value"),
            UnitReport.year,
        )
        .join(Member, Member.id == UnitReport.member_id)
        .join(Member.category)
        .where(UnitReport.year < before)
    )
