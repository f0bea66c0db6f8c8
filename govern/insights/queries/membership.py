"""The lists of who belongs to the cluster and who runs it."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, exists, func, select, true

from govern.database import Folded
from govern.extensions import db
from govern.insights.queries.activity import YEAR
from govern.insights.rules.figures import Item
from govern.kernel.actor import STAFF_ROLES
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import could_act_on, in_office_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category, Member
from govern.people.members.queries.composition import is_inside, list_counting
from govern.people.members.queries.register import on_the_roll
from govern.services.cluster.queries import get_cluster, list_departments
from govern.tariffs.payers import full_years


def list_members(day: date) -> Sequence[Item]:
    return _members(day, true())


def list_members_inside(day: date) -> Sequence[Item]:
    """Return the members. Those with a place inside the territory count."""
    return _members(day, is_inside(day))


def list_members_reached(day: date) -> Sequence[Item]:
    """Return the members. Those with somebody who acts for them count."""
    return _members(day, exists().where(Appointment.member_id == Member.id, could_act_on(day)))


def list_members_staying(day: date) -> Sequence[Item]:
    """Return the members of a year ago. Those that still belong count."""
    return _members(day - YEAR, on_the_roll(day))


def _members(day: date, counts: ColumnElement[bool]) -> Sequence[Item]:
    """Return the members of a day. Those count for which the condition holds."""
    statement = select(Member.id, Member.name, counts).where(on_the_roll(day)).order_by(Folded(Member.name), Member.id)
    # The condition is NULL for a member that left before its changes were recorded, and that means no.
    return [Item(name, int(part or 0), 1, "member", key) for key, name, part in db.session.execute(statement)]


def list_categories(day: date) -> Sequence[Item]:
    """Return the categories with how many members each has."""
    statement = (
        select(Category.code, Category.name, func.count())
        .join(Member, Member.category_id == Category.id)
        .where(on_the_roll(day))
        .group_by(Category.code, Category.name)
        .order_by(func.count().desc(), Folded(Category.name))
    )
    return [Item(name, count, count, "category", code) for code, name, count in db.session.execute(statement)]


def list_public_side(day: date) -> Sequence[Item]:
    """Return the departments that review decisions, and the members that are public bodies."""
    public = (
        select(Member.id, Member.name)
        .where(on_the_roll(day), Member.public_body.is_(True))
        .order_by(Folded(Member.name))
    )
    departments = [Item(department.name) for department in list_departments()]
    return [*departments, *(Item(name, kind="member", key=key) for key, name in db.session.execute(public))]


def list_board_seats(day: date) -> Sequence[Item]:
    """Return the seats of the board. Those that somebody holds count."""
    is_filled = exists().where(Appointment.seat_id == Seat.id, in_office_on(day))
    statement = (
        select(Seat.label, Body.id, is_filled)
        .join(Seat.body)
        .where(Body.kind == BodyKind.BOARD, ~Seat.abolished)
        .order_by(Body.id, Seat.position)
    )
    return [Item(label, int(part), 1, "body", body) for label, body, part in db.session.execute(statement)]


def list_staff(day: date) -> Sequence[Item]:
    return _staff(day, could_act_on(day))


def list_staff_staying(day: date) -> Sequence[Item]:
    """Return the secretariat of a year ago. Those who are still there count."""
    return _staff(day - YEAR, could_act_on(day))


def _staff(day: date, counts: ColumnElement[bool]) -> Sequence[Item]:
    """Return the people of the secretariat on a day. Those count who have an appointment that meets the condition."""
    here = select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), counts)
    then = select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), could_act_on(day))
    statement = select(User.name, User.id.in_(here)).where(User.id.in_(then)).order_by(Folded(User.name), User.id)
    return [Item(name, int(part)) for name, part in db.session.execute(statement)]


def list_offering(minimum: Any, day: date) -> Sequence[Item]:
    """Return the members that offer a service."""
    return [Item(name, kind="member", key=key) for key, name in list_counting(minimum, day)]


def list_years_since_founding(day: date) -> Sequence[Item]:
    founded = get_cluster().founded_on
    if founded is None:
        return []
    return [Item(_("Year %(number)s", number=str(number))) for number in range(1, full_years(founded, day) + 1)]
