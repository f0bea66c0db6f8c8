"""Who is behind a session, and what the person may act as."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, ClassVar

from sqlalchemy import Date, FromClause, Row, Select, and_, bindparam, select

from govern.database.compiled import Compiled
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.catalogues import catalogue
from govern.kernel.messages import gettext as _
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.validity import has_left, is_treasurer_by_seat, seat_fell_vacant
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.accounts.rules.sign_in import is_by_ballot_link
from govern.people.bodies.models import Seat
from govern.people.members.models import Member
from govern.services.cluster.models import Cluster, Department
from govern.services.cluster.queries import CLUSTER_COLUMNS, ClusterProfile, cluster_of, today_here

USUAL_TITLES = {
    Role.SECRETARIAT: _("Secretariat"),
    Role.ADMIN: _("Administrator"),
    Role.TREASURER: _("Treasurer"),
    Role.AUDITOR: _("Auditor"),
    Role.OBSERVER: _("Observer"),
}
"""How somebody signs whose office was given no title."""
OFFICE_KEY = capacity_key(Capacity.OFFICE, None)


@dataclass(frozen=True, slots=True)
class HeldCapacity:
    """One thing a person may act as: all roles held for the same member, seat, department or office.

    ``left_id``: as in Actor; such a capacity has no role.
    """

    key: str
    kind: Capacity
    label: str
    roles: frozenset[Role]
    current: bool = False
    member_id: int | None = None
    seat_id: int | None = None
    body_id: int | None = None
    department_id: int | None = None
    rank: int = 0
    left_id: int | None = None

    @property
    def id(self) -> str:
        return self.key


@dataclass(slots=True)
class SignedIn:
    """The person behind a valid session, as Flask-Login wants it (its four attributes are written out).

    ``chosen``: the capacity of the session, which counts where a page names no other. ``actor``: the role of this
    request; a page that is only read may take another of ``roles``, of which the first is the one that was asked for.
    ``stored_role``: the capacity that the session names, even if the person has lost it.
    """

    token: str
    session_id: int
    actor: Actor
    roles: Sequence[Actor]
    capacities: Sequence[HeldCapacity]
    cluster: ClusterProfile
    locale: str
    theme: str
    signed_in_at: datetime
    has_second_step: bool
    chosen: str
    stored_role: str
    method: str
    is_authenticated: ClassVar[bool] = True
    is_active: ClassVar[bool] = True
    is_anonymous: ClassVar[bool] = False

    def get_id(self) -> str:
        """Return what the signed cookie holds: the session's token, never the person's id."""
        return self.token


def load_signed_in(token: str, wanted: str = "") -> SignedIn | None:
    """Return the person whose session token this is; None when it is unknown, expired or revoked.

    ``wanted``: the capacity to act in now, where the person has it; else that of the session.
    """
    found = _read(token)
    if not found:
        return None
    first = found[0]
    cluster = cluster_of(first)
    today = clock.today(cluster.zone)
    appointments = [row for row in found if row.kind is not None and _holds(row, today)]
    capacities = _capacities(appointments, wanted, first.hat_key)
    current = next((capacity for capacity in capacities if capacity.current), None)
    actor = Actor(user_id=first.user_id, name=first.user_name)
    if current is not None:
        actor = _actor_in(current, appointments)
    if is_by_ballot_link(first.method):
        actor = replace(actor, by_ballot_link=True)
    chosen = actor.capacity_key
    if wanted:  # it applies to this request only, and does not change what the session has chosen
        chosen = _current_key(_capacities(appointments, first.hat_key))
    others = [replace(actor, **_actor_fields(other), heeds_conflicts=True) for other in capacities if not other.current]
    return SignedIn(
        token=token,
        session_id=first.session_id,
        actor=actor,
        roles=(actor, *others),
        capacities=capacities,
        cluster=cluster,
        locale=first.user_locale or cluster.locale,
        theme=first.theme,
        signed_in_at=first.created_at,
        method=first.method,
        has_second_step=first.has_second_step,
        chosen=chosen,
        stored_role=first.hat_key,
    )


def find_actor(user_id: int, key: str) -> Actor | None:
    """Return a person in the capacity with this key, for work done on their behalf; None if they have lost it."""
    today = today_here()
    rows = db.session.execute(_select_appointments(User.__table__).where(User.id == user_id), {"day": today})
    appointments = [row for row in rows if row.kind is not None and _holds(row, today)]
    for capacity in _capacities(appointments):
        if capacity.key == key:
            return _actor_in(capacity, appointments)
    return None


def _actor_in(capacity: HeldCapacity, appointments: Sequence[Row[*tuple[Any, ...]]]) -> Actor:
    return Actor(
        user_id=appointments[0].user_id,
        name=appointments[0].user_name,
        **_actor_fields(capacity),
        members=members_of(appointments),
        seats=frozenset(row.seat_id for row in appointments if row.seat_id),
    )


_zones = ["UTC"]
"""The cluster's zone as it was last read: which day it is there has to be known before it is read again."""


def _read(token: str) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return a session's rows, one for each appointment. They are read again if the cluster's day is another one."""
    values = {"token_hash": token_hash(token), "now": clock.now()}
    while True:
        day = clock.today(_zones[0])
        found = _SIGNED_IN.all_at_once(values | {"day": day})
        zone = found[0].cluster_zone if found else _zones[0]
        if clock.today(zone) == day:
            return found
        _zones[0] = zone


def _statement() -> Select[*tuple[Any, ...]]:
    session = SignInSession.__table__.c
    return (
        _select_appointments(SignInSession.__table__.join(User.__table__))
        .add_columns(session.id.label("session_id"), session.hat_key, session.created_at, session.method)
        .where(
            session.token_hash == bindparam("token_hash"),
            session.revoked_at.is_(None),
            session.expires_at > bindparam("now"),
        )
    )


def _select_appointments(users: FromClause) -> Select[*tuple[Any, ...]]:
    """Select the open accounts among ``users``, with a row for each of its appointments."""
    day = bindparam("day", type_=Date)
    # Tables instead of classes: every request pays for this read, and rows cost less than objects.
    user = User.__table__.c
    appointment = Appointment.__table__.c
    return (
        select(
            user.id.label("user_id"),
            user.name.label("user_name"),
            user.locale.label("user_locale"),
            user.theme,
            user.totp_secret.is_not(None).label("has_second_step"),
            appointment.kind,
            appointment.role,
            appointment.title,
            appointment.member_id,
            appointment.seat_id,
            appointment.department_id,
            appointment.rank,
            appointment.valid_from,
            appointment.valid_to,
            Member.name.label("member_name"),
            Seat.label.label("seat_label"),
            Seat.body_id,
            Seat.member_id.label("seat_member_id"),
            has_left(appointment.member_id, day).label("member_left"),
            and_(appointment.seat_id.is_not(None), seat_fell_vacant(day, appointment)).label("vacated"),
            is_treasurer_by_seat(day).label("is_treasurer"),
            Department.name.label("department_name"),
            *CLUSTER_COLUMNS,
        )
        .select_from(users)
        .join(Cluster, Cluster.id == 1)
        .outerjoin(
            Appointment.__table__,
            and_(appointment.user_id == user.id, appointment.ended_at.is_(None), appointment.awaits.is_(None)),
        )
        .outerjoin(Member, Member.id == appointment.member_id)
        .outerjoin(Seat, Seat.id == appointment.seat_id)
        .outerjoin(Department, Department.id == appointment.department_id)
        .where(user.active.is_(True))
        .order_by(appointment.kind, appointment.id)
    )


_SIGNED_IN = Compiled(_statement())


def members_of(appointments: Sequence[Row[*tuple[Any, ...]]]) -> frozenset[int]:
    """Return the members that the person acts for. Somebody who acts for none counts for those their seats belong
    to.
    """
    acts_for = frozenset(row.member_id for row in appointments if row.member_id and not row.member_left)
    return acts_for or frozenset(row.seat_member_id for row in appointments if row.seat_member_id)


def _holds(row: Row[*tuple[Any, ...]], day: date) -> bool:
    return bool(row.valid_from <= day and (row.valid_to is None or row.valid_to >= day) and not row.vacated)


def capacity_of(appointment: Appointment | Row[*tuple[Any, ...]]) -> str:
    """Return the key of the capacity to which an appointment, or a row with its columns, belongs."""
    return capacity_key(appointment.kind, appointment.member_id or appointment.seat_id or appointment.department_id)


def _capacities(rows: Sequence[Row[*tuple[Any, ...]]], *wanted: str) -> list[HeldCapacity]:
    """Appointments to the same thing are one capacity; current is the first of ``wanted`` that is held."""
    groups: dict[str, list[Row[*tuple[Any, ...]]]] = {}
    for row in rows:
        groups.setdefault(capacity_of(row), []).append(row)
    held = {key: _capacity(key, group) for key, group in groups.items()}
    if seat := next((row for row in rows if row.is_treasurer), None):
        # The role is not added to the seat's own capacity: nobody carries a right from one chair into another.
        title = _usual_title(Role.TREASURER, seat.cluster_locale)
        office = held.get(OFFICE_KEY) or HeldCapacity(OFFICE_KEY, Capacity.OFFICE, title, frozenset())
        held[OFFICE_KEY] = replace(office, roles=office.roles | {Role.TREASURER})
    by_itself = sorted(held, key=lambda key: _place(held[key]))
    if current := next((key for key in (*wanted, *by_itself) if key in held), ""):
        held[current] = replace(held[current], current=True)
    return list(held.values())


def _place(capacity: HeldCapacity) -> int:
    """Rank a capacity for the default choice, the lowest first."""
    if capacity.left_id is not None:
        return 2
    # An office that reads everything is never the default for somebody who also acts for a member, seat or department.
    if capacity.kind in {Capacity.STAFF, Capacity.OFFICE}:
        return 1
    return 0


def _capacity(key: str, group: Sequence[Row[*tuple[Any, ...]]]) -> HeldCapacity:
    # A founder is administrator first, but signs minutes and tasks for the secretariat.
    first = next((row for row in group if row.role is Role.SECRETARIAT), group[0])
    if first.member_left:
        return HeldCapacity(key, Capacity.NONE, _label(first), frozenset(), left_id=first.member_id)
    return HeldCapacity(
        key=key,
        kind=first.kind,
        label=_label(first),
        roles=frozenset(row.role for row in group),
        member_id=first.member_id,
        seat_id=first.seat_id,
        body_id=first.body_id,
        department_id=first.department_id,
        rank=min((row.rank for row in group if row.role is Role.ALTERNATE), default=0),
    )


def _actor_fields(capacity: HeldCapacity) -> dict[str, Any]:
    same = ("label", "roles", "member_id", "seat_id", "body_id", "department_id", "rank", "left_id")
    return {"capacity": capacity.kind, "capacity_key": capacity.key} | {name: getattr(capacity, name) for name in same}


def _current_key(capacities: Sequence[HeldCapacity]) -> str:
    return next((capacity.key for capacity in capacities if capacity.current), "")


def _label(row: Row[*tuple[Any, ...]]) -> str:
    if name := row.member_name or row.seat_label or row.department_name or row.title:
        return str(name)
    if row.role not in USUAL_TITLES:
        return str(row.role)
    return _usual_title(row.role, row.cluster_locale)


def _usual_title(role: Role, cluster_locale: str) -> str:
    # In the cluster's language, like a typed title: it goes on record, and into emails to others.
    return catalogue(cluster_locale).gettext(USUAL_TITLES[role].one)
