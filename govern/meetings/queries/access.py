"""The access rules of ``rules.access`` as SQL conditions, for lists. A test holds the two together."""

from collections.abc import Collection

from sqlalchemy import ColumnElement, Select, and_, false, or_, select, true

from govern.database.roles import in_any_role
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.hidden_items import hidden_items
from govern.meetings.rules.lifecycle import MinutesState
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.queries.access import Barred


def readable_meetings(actor: Actor, *, minutes: bool = False) -> Select[int]:
    """Select the keys of the meetings that the actor may read; with ``minutes``, of those whose minutes they may."""
    statement = select(Meeting.id).join(Body, Body.id == Meeting.body_id).where(may_read_meeting_sql(actor))
    if minutes:
        statement = statement.where(may_read_minutes_sql(actor))
    return statement


def readable_items(actor: Actor, barred: Barred) -> Select[int]:
    """Select the keys of the agenda items that the actor may read in full. ``barred`` are the votes kept from them."""
    in_meetings = AgendaItem.meeting_id.in_(readable_meetings(actor))
    return select(AgendaItem.id).where(in_meetings, ~hidden_items(actor, barred)).correlate(None)


def wholly_readable_minutes(actor: Actor, barred: Barred) -> Select[int]:
    """Select the keys of the meetings whose minutes the actor may read with no item hidden."""
    with_hidden_item = select(AgendaItem.meeting_id).where(hidden_items(actor, barred)).correlate(None)
    return readable_meetings(actor, minutes=True).where(Meeting.id.not_in(with_hidden_item)).correlate(None)


def filter_readable_items(actor: Actor, item_ids: Collection[int]) -> frozenset[int]:
    """Return those of the agenda items that belong to a meeting which the actor may read."""
    statement = select(AgendaItem.id).where(AgendaItem.id.in_(item_ids))
    return frozenset(db.session.scalars(statement.where(AgendaItem.meeting_id.in_(readable_meetings(actor)))))


_assembly: ColumnElement[bool] = Body.kind == BodyKind.ASSEMBLY


def _own_body(actor: Actor) -> ColumnElement[bool]:
    if actor.body_id is None:
        return false()
    return Meeting.body_id == actor.body_id


def is_of_own_body(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor belongs to the body that meets. Seat holders belong to the assembly too."""
    if actor.capacity is Capacity.MEMBER:
        return _assembly
    if actor.capacity is Capacity.SEAT:
        return or_(_assembly, _own_body(actor))
    return false()


def _chairs(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor chairs the meeting: one of their own body, or of the assembly."""
    if actor.has(Role.CHAIR):
        return or_(_assembly, _own_body(actor))
    return false()


def _follows_body(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor follows the body: auditors any, liaisons and officers the assembly."""
    if actor.has(Role.AUDITOR):
        return true()
    if actor.capacity in {Capacity.LIAISON, Capacity.OFFICE}:
        return _assembly
    return false()


@in_any_role
def may_read_meeting_sql(actor: Actor) -> ColumnElement[bool]:
    """Return the condition on Meeting and Body that the actor may read the meeting.

    The secretariat and the chair read it from the start, the body and those who follow it once it is called.
    """
    if actor.is_staff:
        return true()
    called = Meeting.called_at.is_not(None)
    return or_(_chairs(actor), and_(called, or_(is_of_own_body(actor), _follows_body(actor))))


def may_read_minutes_sql(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor may read the minutes. Use it only on meetings that they may read."""
    if actor.is_staff:
        return true()
    follows: ColumnElement[bool] = false()
    if actor.has(Role.AUDITOR, Role.LIAISON, Role.OBSERVER):
        follows = _follows_body(actor)
    is_approved = Meeting.minutes_state == MinutesState.APPROVED
    is_circulated = Meeting.minutes_state == MinutesState.CIRCULATED
    circulated_to_actor = and_(is_circulated, or_(is_of_own_body(actor), follows))
    return or_(_chairs(actor), is_approved, circulated_to_actor)


@in_any_role
def is_attended_by(actor: Actor) -> ColumnElement[bool]:
    """Return the condition for meetings that the actor goes to: the assembly's and those of their own body.

    The secretariat goes to all of them.
    """
    if actor.is_staff:
        return true()
    if actor.capacity is Capacity.NONE:
        return false()
    return or_(is_of_own_body(actor), _assembly)
