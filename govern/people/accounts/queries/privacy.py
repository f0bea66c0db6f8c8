"""Everything this installation holds about one person, in whatever area it is kept."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from sqlalchemy import Column, ColumnElement, Integer, LargeBinary, Table, and_, exists, func, literal, or_, select

from govern.database import fetch
from govern.extensions import Model, db
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, Erasure, User
from govern.people.accounts.queries.validity import in_office_on
from govern.services.notifications.rules.mail import WIPED_COLUMNS

SECRETS = frozenset(
    {"password_hash", "totp_secret", "totp_last_step", "token_hash", "code_hash", "mac", "payload", "share", "given"}
)
"""Columns that are no data about the person but a lock of the house; they are never given out."""
POINTS = ("user_id", "recorded_by", "asked_by", "confirmed_by", "answered_by", "owner_id")
"""Columns without a foreign key that hold the key of a person."""
IN_OFFICE = frozenset({"given_by"})
"""Columns that say who did something for the house: what the row tells is about somebody else."""

SENT_TO = "sent_to"
"""Columns of any area that hold the addresses something went to, joined by a comma and a space."""
CAST = "cast_at"
"""Whatever is cast is a ballot, in any area; its ``vote_id`` says in which vote."""


def collect(user_id: int, *, for_others: bool = False) -> dict[str, list[dict[str, Any]]]:
    """Table -> rows that name this person by key or by e-mail address, without secrets and without empty tables.

    Every table is asked, so that a new area is part of the answer without anybody remembering it. ``for_others``:
    somebody else fetches it and finds no ballot of a vote that has not closed or was withdrawn.
    """
    user = fetch(User, user_id)
    found: dict[str, list[dict[str, Any]]] = {}
    for table in Model.metadata.sorted_tables:
        places = _places(table, user)
        if places:
            told = or_(*places)
            if for_others and CAST in table.c:
                told = and_(told, table.c.vote_id.in_(signals.readable_votes.get()()))
            rows = db.session.execute(select(*_open(table)).where(told)).mappings()
            kept = [{name: _plain(value) for name, value in _without_links(dict(row)).items()} for row in rows]
            if kept:
                found[table.name] = kept
    return found


def _without_links(row: dict[str, Any]) -> dict[str, Any]:
    """Leave out the text, button and layout of a waiting mail where they may hold a way to sign in."""
    return row | WIPED_COLUMNS if row.get("secret") else row


def _places(table: Table, user: User) -> list[Any]:
    if table.name == User.__tablename__:
        return [table.c.id == user.id]
    places: list[Any] = [column == user.id for column in table.c if _points(column)]
    if "to" in table.c:
        places.append(and_(table.c.to == user.email, table.c.user_id.is_(None)))  # others may share the mailbox
    if SENT_TO in table.c:
        places.append(went_to(table.c[SENT_TO], user.email))
    return places


def went_to(column: Column[Any], address: str) -> ColumnElement[bool]:
    """Condition: the address is one of those in a column of ``SENT_TO``, and not only a part of another one."""
    return _listed(column).contains(f", {address}, ", autoescape=True)


def exchanged(column: Column[Any], address: str, other: str) -> ColumnElement[str]:
    listed = func.replace(_listed(column), f", {address}, ", f", {other}, ")
    return func.substr(listed, 3, func.length(listed) - 4)


def _listed(column: Column[Any]) -> ColumnElement[str]:
    return literal(", ") + column + ", "


def _points(column: Column[Any]) -> bool:
    by_key = any(key.target_fullname == "user.id" for key in column.foreign_keys) and column.name not in IN_OFFICE
    return by_key or (not column.foreign_keys and column.name in POINTS and isinstance(column.type, Integer))


def _open(table: Table) -> list[Column[Any]]:
    return [c for c in table.c if c.name not in SECRETS and not isinstance(c.type, LargeBinary)]


def _plain(value: Any) -> Any:
    if isinstance(value, date | datetime):
        return value.isoformat()
    return value


def still_acts(user_id: int, day: date) -> bool:
    """Tell whether the person acts for anybody on ``day`` or later. Roles for a member that has left are over."""
    later = Appointment.valid_from > day
    statement = select(
        exists().where(Appointment.user_id == user_id, Appointment.ended_at.is_(None), or_(in_office_on(day), later))
    )
    return bool(db.session.scalar(statement))


def get_erasure(erasure_id: int) -> Erasure:
    return fetch(Erasure, erasure_id)


def list_erasures(user_id: int) -> Sequence[Erasure]:
    """Requests about this person that wait for a second one, the oldest first."""
    waiting = select(Erasure).where(Erasure.user_id == user_id, Erasure.done_at.is_(None), Erasure.refused_at.is_(None))
    return db.session.scalars(waiting.order_by(Erasure.id)).all()
