"""People who are invited and have not accepted yet. An appointment that waits for anybody else is not among them."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import ColumnElement, Row, and_, exists, or_, select, true
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor, Role
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.accounts.queries.people import join_targets, target_label
from govern.people.accounts.queries.sessions import find_link
from govern.people.accounts.queries.validity import lost_by, stands_on
from govern.people.accounts.rules.appointments import UNACCEPTED, Awaits
from govern.people.accounts.rules.sign_in import INVITATION, INVITATION_LIFETIME
from govern.services.cluster.queries import today_here
from govern.services.notifications.queries import list_queued

Invitation = Row[Appointment, User]


def list_invitations(which: ColumnElement[bool], day: date) -> Sequence[Invitation]:
    """Return those of these appointments that only their person has yet to accept, delegates first."""
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(which, Appointment.awaits == Awaits.PERSON, User.active.is_(True), stands_on(day), ~lost_by(day))
        .order_by((Appointment.role != Role.DELEGATE), Appointment.rank, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_invitations_of(user_id: int) -> list[Appointment]:
    """Return everything that this person is invited to and has yet to accept."""
    return [post for post, _user in list_invitations(Appointment.user_id == user_id, today_here())]


def find_open_invitation(user_id: int) -> SignInLink | None:
    """Return the link of the invitation that this person can still accept, or None."""
    statement = select(SignInLink).where(
        SignInLink.user_id == user_id,
        SignInLink.purpose == INVITATION,
        SignInLink.appointment_id.is_not(None),
        SignInLink.used_at.is_(None),
        SignInLink.expires_at > clock.now(),
    )
    return db.session.scalar(statement.order_by(SignInLink.id.desc()).limit(1))


def list_other_invitations(appointment: Appointment) -> list[Appointment]:
    """Return what its person can accept together with this appointment."""
    return [other for other in list_invitations_of(appointment.user_id) if other.id != appointment.id]


def is_covered(appointment: Appointment) -> bool:
    """Tell whether its person still has an invitation to another role, whose page offers this one too."""
    others = list_other_invitations(appointment)
    link = find_open_invitation(appointment.user_id)
    if link is not None and link.appointment_id in {other.id for other in others}:
        return True
    # An email without a link of its own counts for as long as an invitation lasts.
    recent = [other for other in others if other.recorded_at > clock.now() - INVITATION_LIFETIME]
    return bool(recent and list_queued([f"accept:{other.id}:{other.user_id}" for other in recent]))


def list_uninvited() -> Sequence[Row[Appointment, User, str]]:
    """Return the imported offices whose invitations have not gone out, each with its holder and its name."""
    statement = join_targets(select(Appointment, User, target_label()).select_from(Appointment).join(Appointment.user))
    waiting = statement.where(Appointment.awaits == Awaits.INVITATION, stands_on(today_here()))
    return db.session.execute(waiting.order_by(Appointment.id)).all()


def list_invited_to_act(which: ColumnElement[bool], day: date) -> Sequence[Invitation]:
    """Return the invitations that would give their rights on ``day`` as soon as they are accepted."""
    return list_invitations(and_(which, Appointment.valid_from <= day), day)


def list_invited_voters(members: Collection[int], seats: Collection[int], day: date) -> Sequence[Invitation]:
    """Return the invitations whose acceptance would give a vote for one of these members or seats."""
    for_them = or_(Appointment.member_id.in_(members), Appointment.seat_id.in_(seats))
    return list_invited_to_act(and_(Appointment.role.in_(VOTING_ROLES), for_them), day)


def find_unaccepted_seats(day: date) -> dict[tuple[int, int | None], Appointment]:
    """Return, by (person, seat), the appointments to seats that their holders have not accepted, invited or not."""
    accepted = aliased(Appointment)
    has_accepted = exists().where(
        accepted.user_id == Appointment.user_id,
        accepted.seat_id == Appointment.seat_id,
        accepted.awaits.is_(None),
        stands_on(day, accepted),
    )
    # Ended ones are included, as a person is told when they leave the list of a meeting. A running one comes last.
    statement = (
        select(Appointment)
        .where(Appointment.seat_id.is_not(None), Appointment.awaits.in_(UNACCEPTED), ~has_accepted)
        .order_by(stands_on(day), Appointment.id.desc())
    )
    return {(post.user_id, post.seat_id): post for post in db.session.scalars(statement)}


def list_invited_by(actor: Actor) -> Sequence[Invitation]:
    """Return the invitations in the actor's care: all for the secretariat, otherwise those of its member."""
    if actor.is_staff:
        return list_invitations(true(), today_here())
    return list_invitations(Appointment.member_id == actor.member_id, today_here())


def find_link_that_holds(token: str, purpose: str) -> SignInLink | None:
    """Find a link as ``find_link`` does, but not one whose appointment would no longer give any right."""
    link = find_link(token, purpose)
    if link is None or link.appointment_id is None:
        return link
    today = today_here()
    holds = select(Appointment.id).where(Appointment.id == link.appointment_id, stands_on(today), ~lost_by(today))
    return link if db.session.scalar(holds) else None
