"""Members as payers: who owes dues for a year, and the facts from which they are computed."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, String, and_, cast, exists, func, not_, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Category, CategoryAssignment, Member, MembershipClass, StatusChange, UnitReport
from govern.people.members.queries.membership import category_on, class_on, recorded_status
from govern.people.members.rules.status import GONE, ON_THE_ROLL

counts_for_category = UnitReport.former_count == ""
"""A figure of the register counts what its member's present category counts."""


def list_payers(year: int) -> Sequence[Row[Any]]:
    """Return the members that owe dues for ``year``, with the facts from which those are computed, by code.

    Columns: id, code, name, joined_on, start_up, units (None when none were declared), counted (what those are),
    status, left_on, public_body, country; category, category_code, unit and kind (its class, or None), which are those
    of the year's last day; has_other_categories (on some other day);
    returned_on and away_from (the day on which it last came back in the year and on which it had left, or None).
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
    # A member that left during the year owes its dues even if the year is billed later. After a merger, its
    # successor pays them.
    left_since = and_(Member.status.in_(GONE), Member.left_on > first_day)
    joined_in_time = or_(Member.joined_on.is_(None), Member.joined_on <= last_day)
    # A member that has come back owes nothing for the years that it spent wholly outside.
    began_year_outside = func.coalesce(recorded_status(first_day).in_(GONE), False)
    away_all_year = and_(began_year_outside, ~_select_return(year).exists())
    return and_(or_(still_member, left_since), joined_in_time, not_(away_all_year))


def _select_return(year: int) -> Select[date]:
    """Select the last day after New Year's Day of ``year`` on which the member came back."""
    statement = select(StatusChange.valid_from).where(
        StatusChange.member_id == Member.id,
        StatusChange.before.in_(GONE),
        StatusChange.status.in_(ON_THE_ROLL),
        StatusChange.valid_from > date(year, 1, 1),
        StatusChange.valid_from <= date(year, 12, 31),
    )
    return statement.order_by(StatusChange.valid_from.desc()).limit(1).correlate(Member)


def _select_departure(year: int) -> Select[date]:
    """Select the day on which the member had left before that return; NULL if it was imported as a former one."""
    leaving = aliased(StatusChange)
    returned_on = _select_return(year).scalar_subquery()
    earlier = leaving.member_id == Member.id, leaving.status.in_(GONE), leaving.valid_from <= returned_on
    return select(func.max(leaving.valid_from)).where(*earlier).correlate(Member)


def get_payer(member_id: int, year: int) -> Row[Any]:
    """Return the columns of ``list_payers`` for one member, whatever its status; or raise NotFoundError."""
    found = db.session.execute(_payers(year).where(Member.id == member_id)).first()
    if found is None:
        raise NotFoundError
    return found


def _payers(year: int) -> Any:
    last_day = date(year, 12, 31)
    present = aliased(Category)
    return (
        select(
            Member.id,
            Member.code,
            Member.name,
            Category.name.label("category"),
            Member.joined_on,
            Member.start_up,
            UnitReport.units,
            func.coalesce(func.nullif(UnitReport.former_count, ""), present.unit).label("counted"),
            exists().where(CategoryAssignment.member_id == Member.id).correlate(Member).label("has_other_categories"),
            Category.code.label("category_code"),
            Category.unit.label("unit"),
            Member.status,
            Member.left_on,
            _select_return(year).scalar_subquery().label("returned_on"),
            _select_departure(year).scalar_subquery().label("away_from"),
            Member.public_body,
            Member.country,
            MembershipClass.name.label("kind"),
        )
        .join_from(Member, Category, Category.id == category_on(last_day))
        .join(present, present.id == Member.category_id)
        .outerjoin(UnitReport, and_(UnitReport.member_id == Member.id, UnitReport.year == year))
        .outerjoin(MembershipClass, MembershipClass.id == class_on(last_day))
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
        .where(UnitReport.year < before, counts_for_category)
    )
