"""Who could be the second person for a request."""

from collections import defaultdict

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of, members_of
from govern.people.accounts.queries.validity import has_left, valid_on
from govern.people.bodies.models import Seat
from govern.second_person import OpenRequest, RequestKind
from govern.services.cluster.queries import today_here


def list_possible_answerers(kind: RequestKind) -> list[tuple[User, Actor]]:
    """Return everybody who can act today in a role that answers this kind, once for each such role."""
    statement = (
        select(User, Appointment, Seat.body_id)
        .join_from(Appointment, Appointment.user)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(Appointment.role.in_(kind.roles), valid_on(today_here()), User.active)
        .order_by(Appointment.id)
    )
    found = []
    for user, post, body_id in db.session.execute(statement):
        role = Actor(user.id, user.name, post.kind, capacity_of(post), roles=frozenset({post.role}), body_id=body_id)
        found.append((user, role))
    return found


def list_members_of_answerers(kind: RequestKind) -> dict[int, frozenset[int]]:
    """Return by user, for everybody who could answer this kind today, the members that they act for in any role."""
    today = today_here()
    answerers = select(Appointment.user_id).join(Appointment.user)
    answerers = answerers.where(Appointment.role.in_(kind.roles), valid_on(today), User.active)
    statement = (
        select(
            Appointment.user_id,
            Appointment.member_id,
            Seat.member_id.label("seat_member_id"),
            has_left(Appointment.member_id, today).label("member_left"),
        )
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(Appointment.user_id.in_(answerers.correlate(None)), valid_on(today))
    )
    posts = defaultdict(list)
    for row in db.session.execute(statement):
        posts[row.user_id].append(row)
    return {user_id: members_of(rows) for user_id, rows in posts.items()}


def find_asker(request: OpenRequest) -> User | None:
    """Return whoever asked, unless they no longer have any role in the cluster."""
    has_role = select(Appointment.id).where(Appointment.user_id == User.id, valid_on(today_here())).exists()
    return db.session.scalar(select(User).where(User.id == request.asked_by_id, User.active, has_role))
