"""Whether a member has left the cluster on a day: the one rule that its people, seats and proxies follow.

Members live in an area above this one: their tables are read by column, so that no import runs upwards.
"""

from typing import Any

from sqlalchemy import (
    ColumnElement,
    Date,
    Integer,
    Select,
    String,
    and_,
    case,
    column,
    func,
    literal_column,
    or_,
    select,
    table,
)

GONE = (literal_column("'resigned'", String), literal_column("'excluded'", String))
"""The statuses of a member that has left."""
CHANGES = table(
    "status_change",
    column("id", Integer),
    column("member_id", Integer),
    column("before", String),
    column("status", String),
    column("valid_from", Date),
)
_MEMBERS = table("member", column("id", Integer), column("status", String), column("left_on", Date))


def recorded_status(member_id: Any, day: Any) -> ColumnElement[Any]:
    """The status that the changes of a member give it on ``day``; NULL for one whose status never changed."""
    begun, coming = CHANGES.alias(), CHANGES.alias()
    last = (
        select(begun.c.status)
        .where(begun.c.member_id == member_id, begun.c.valid_from <= day)
        .order_by(begun.c.valid_from.desc(), begun.c.id.desc())
    )
    before = (
        select(coming.c.before)
        .where(coming.c.member_id == member_id, coming.c.valid_from > day)
        .order_by(coming.c.valid_from, coming.c.id)
    )
    return func.coalesce(_one(last, begun), _one(before, coming))


def has_left(member_id: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the member had left the cluster by ``day``, its first day outside included; false without a member."""
    member = _MEMBERS.alias()
    is_out = and_(member.c.status.in_(GONE), or_(member.c.left_on.is_(None), member.c.left_on <= day))
    unchanged = select(case((is_out, GONE[0]), else_="")).where(member.c.id == member_id)
    return func.coalesce(recorded_status(member_id, day), _one(unchanged, member), "").in_(GONE)


def _one(statement: Select[Any], own: Any) -> ColumnElement[Any]:
    """The first value; everything but the table ``own`` is that of the statement around it."""
    return statement.limit(1).correlate_except(own).scalar_subquery()
