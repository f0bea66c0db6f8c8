"""Members as payers: who owes dues for a year, and the facts from which they are computed."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, String, and_, case, cast, func, not_, or_, select

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Category, Member, MembershipClass, StatusChange, Succession, UnitReport
from govern.people.members.queries.membership import class_on, recorded_status
from govern.people.members.rules.status import GONE, ON_THE_ROLL


def list_payers(year: int) -> Sequence[Row[Any]]:
    """Return the members that owe dues for ``year``, with the facts from which those are computed, by code.

    Columns: id, code, name, category_id, category, joined_on, start_up, units (None when none were declared),
    category_code, unit, status, left_on, public_body, country, kind (its class at the end of the year, or None),
    returned_on (None unless it began the year outside).
    """
    return list_payers_where(year, belongs_in(year))


def list_payers_where(year: int, condition: ColumnElement[bool]) -> Sequence[Row[Any]]:
    """Return the columns of ``list_payers`` for the members that meet a condition, by code."""
    return db.session.execute(_payers(year).where(condition).order_by(Member.code)).all()


def belongs_in(year: int) -> ColumnElement[bool]:
    """Condition: the member belongs to the cluster in ``year``, or did for a part of it, and so owes dues for it."""
    first_day = date(year, 1, 1)
    last_day = date(year, 12, 31)
    still_member = and_(Member.status.in_(ON_THE_ROLL), or_(Member.left_on.is_(None), Member.left_on > first_day))
    # A member that left during the year owes its dues even if the year is billed later, unless it was taken over.
    left_since = and_(Member.status.in_(GONE), Member.left_on > first_day, Member.id.not_in(select(Succession.from_id)))
    joined_in_time = or_(Member.joined_on.is_(None), Member.joined_on <= last_day)
    # A member that has come back owes nothing for the years that it spent wholly outside.
    away_all_year = and_(_began_outside(year), ~_select_return(year).exists())
    return and_(or_(still_member, left_since), joined_in_time, not_(away_all_year))


def _began_outside(year: int) -> ColumnElement[bool]:
    return func.coalesce(recorded_status(date(year, 1, 1)).in_(GONE), False)


def _select_return(year: int) -> Select[date]:
    """Select the first day after New Year's Day of ``year`` from which the member is on the roll by a change."""
    statement = select(StatusChange.valid_from).where(
        StatusChange.member_id == Member.id,
        StatusChange.status.in_(ON_THE_ROLL),
        StatusChange.valid_from > date(year, 1, 1),
        StatusChange.valid_from <= date(year, 12, 31),
    )
    return statement.order_by(StatusChange.valid_from).limit(1)


def get_payer(member_id: int, year: int) -> Row[Any]:
    """Return the columns of ``list_payers`` for one member, whatever its status; or raise NotFoundError."""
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
            Member.status,
            Member.left_on,
            case((_began_outside(year), _select_return(year).scalar_subquery())).label("returned_on"),
            Member.public_body,
            Member.country,
            MembershipClass.name.label("kind"),
        )
        .join(Member.category)
        .outerjoin(UnitReport, and_(UnitReport.member_id == Member.id, UnitReport.year == year))
        .outerjoin(MembershipClass, MembershipClass.id == class_on(date(year, 12, 31)))
    )


def select_units(before: int) -> Select[*tuple[Any, ...]]:
    """Select the counts declared for years ``before`` this one: member_id, unit (of its category), value, year."""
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
