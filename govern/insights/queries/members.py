"""Who belongs to the cluster and who runs it: lists that are counted."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, exists, func, select, true

from govern.accounts.queries import Appointment, User, valid_on
from govern.bodies.models import Body, Seat
from govern.bodies.rules import BodyKind
from govern.cluster.queries import list_departments
from govern.extensions import db
from govern.insights.rules.figures import Item
from govern.kernel.actor import STAFF_ROLES
from govern.members.queries import Category, Member
from govern.members.queries.composition import is_inside, list_counting
from govern.members.queries.register import on_the_roll

YEAR = timedelta(days=365)


def on_the_day(day: date) -> Sequence[Item]:
    """The members of that day."""
    return _members(day, true())


def inside(day: date) -> Sequence[Item]:
    """Those with a place inside the territory count."""
    return _members(day, is_inside(day))


def reached(day: date) -> Sequence[Item]:
    """Those with somebody who acts for them count."""
    return _members(day, exists().where(Appointment.member_id == Member.id, valid_on(day)))


def kept(day: date) -> Sequence[Item]:
    """Members of a year ago; those that still are count."""
    return _members(day - YEAR, on_the_roll(day))


def _members(day: date, counts: ColumnElement[bool]) -> Sequence[Item]:
    statement = select(Member.id, Member.name, counts).where(on_the_roll(day)).order_by(Member.name, Member.id)
    rows = db.session.execute(statement)  # NULL too is no: a member that left before its changes were recorded
    return [Item(name, int(part or 0), 1, "member", key) for key, name, part in rows]


def kinds(day: date) -> Sequence[Item]:
    """The categories with how many members each has."""
    statement = (
        select(Category.code, Category.name, func.count())
        .join(Member, Member.category_id == Category.id)
        .where(on_the_roll(day))
        .group_by(Category.code, Category.name)
        .order_by(func.count().desc(), Category.name)
    )
    return [Item(name, count, count, "category", code) for code, name, count in db.session.execute(statement)]


def public_side(day: date) -> Sequence[Item]:
    """Departments that review decisions, and members that are public bodies."""
    public = select(Member.id, Member.name).where(on_the_roll(day), Member.public_body.is_(True)).order_by(Member.name)
    departments = [Item(department.name) for department in list_departments()]
    return [*departments, *(Item(name, kind="member", key=key) for key, name in db.session.execute(public))]


def board(day: date) -> Sequence[Item]:
    """The seats of the board; those that somebody holds count."""
    held = exists().where(Appointment.seat_id == Seat.id, valid_on(day))
    statement = (
        select(Seat.label, Body.id, held)
        .join(Body, Body.id == Seat.body_id)
        .where(Body.kind == BodyKind.BOARD)
        .order_by(Body.id, Seat.position)
    )
    return [Item(label, int(part), 1, "body", body) for label, body, part in db.session.execute(statement)]


def secretariat(day: date) -> Sequence[Item]:
    """The people of the secretariat."""
    return _staff(day, valid_on(day))


def secretariat_kept(day: date) -> Sequence[Item]:
    """Those of a year ago; who is still there counts."""
    return _staff(day - YEAR, valid_on(day))


def _staff(day: date, counts: ColumnElement[bool]) -> Sequence[Item]:
    here = select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), counts)
    then = select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), valid_on(day))
    statement = select(User.name, User.id.in_(here)).where(User.id.in_(then)).order_by(User.name, User.id)
    return [Item(name, int(part)) for name, part in db.session.execute(statement)]


def offering(minimum: Any, day: date) -> Sequence[Item]:
    """The members that offer a service."""
    return [Item(name, kind="member", key=key) for key, name in list_counting(minimum, day)]
