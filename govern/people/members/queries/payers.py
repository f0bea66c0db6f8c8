"""Members as payers: who belongs to the cluster in a year, and what its dues are computed from."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, String, and_, cast, exists, func, not_, or_, select

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Category, Member, MembershipClass, StatusChange, Succession, UnitReport
from govern.people.members.queries.membership import class_on, recorded_status
from govern.people.members.rules import GONE, ON_THE_ROLL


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
        .join(Category, Category.id == Member.category_id)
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
        .join(Category, Category.id == Member.category_id)
        .where(UnitReport.year < before)
    )
