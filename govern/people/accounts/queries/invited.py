"""People who are invited and have not accepted yet. An appointment that waits for anybody else is not among them."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import ColumnElement, Row, and_, or_, select, true

from govern.extensions import db
from govern.kernel.actor import VOTING_ROLES, Actor, Role
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.accounts.queries.people import find_link
from govern.people.accounts.queries.signed_in import lost_by, stands_on
from govern.people.accounts.rules import Awaits
from govern.services.cluster.queries import today_here

Invitation = Row[Appointment, User]


def list_invitations(which: ColumnElement[bool], day: date) -> Sequence[Invitation]:
    """Those of these appointments that wait for nobody but their person: delegates first, deputies by rank."""
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(which, Appointment.awaits == Awaits.PERSON, User.active.is_(True), stands_on(day), ~lost_by(day))
        .order_by((Appointment.role != Role.DELEGATE), Appointment.rank, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_invited_to_act(which: ColumnElement[bool], day: date) -> Sequence[Invitation]:
    """The same for those that give their rights on ``day``, as soon as they are accepted."""
    return list_invitations(and_(which, Appointment.valid_from <= day), day)


def list_invited_voters(members: Collection[int], seats: Collection[int], day: date) -> Sequence[Invitation]:
    """Who could vote for one of these members or seats on ``day`` by accepting."""
    for_them = or_(Appointment.member_id.in_(members), Appointment.seat_id.in_(seats))
    return list_invited_to_act(and_(Appointment.role.in_(VOTING_ROLES), for_them), day)


def list_invited_by(actor: Actor) -> Sequence[Invitation]:
    """Those whom the actor looks after: everybody for the secretariat, its own people for a member's administrator."""
    own = true() if actor.is_staff else Appointment.member_id == actor.member_id
    return list_invitations(own, today_here())


def find_link_that_holds(token: str, purpose: str) -> SignInLink | None:
    """``find_link``; but one that accepts an appointment is worth nothing once that would give no right."""
    link = find_link(token, purpose)
    if link is None or link.appointment_id is None:
        return link
    today = today_here()
    holds = select(Appointment.id).where(Appointment.id == link.appointment_id, stands_on(today), ~lost_by(today))
    return link if db.session.scalar(holds) else None
