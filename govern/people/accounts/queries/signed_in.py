"""Who is behind a session, and what the person may act as."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import lru_cache
from typing import Any, ClassVar

from sqlalchemy import (
    ColumnElement,
    Date,
    Row,
    Select,
    String,
    and_,
    bindparam,
    case,
    exists,
    func,
    literal_column,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from govern.compiled import Compiled
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.rules import capacity_key
from govern.people.bodies.models import Seat
from govern.people.members.models import Member, StatusChange
from govern.services.cluster.models import Cluster, Department
from govern.services.cluster.queries import CLUSTER_COLUMNS, ClusterProfile, cluster_of

# --- Whether a member has left the cluster on a day: the one rule that its people, seats and proxies follow.

GONE = (literal_column("'resigned'", String), literal_column("'excluded'", String))
"""The statuses of a member that has left."""


_CHANGES = StatusChange.__table__.alias(), StatusChange.__table__.alias()
"""Made once: a new alias costs more than the database's answer."""


def recorded_status(member_id: Any, day: Any) -> ColumnElement[Any]:
    """The status that the changes of a member give it on ``day``; NULL for one whose status never changed."""
    begun, coming = _CHANGES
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


_LEAVER = Member.__table__.alias()


def has_left(member_id: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the member had left the cluster by ``day``, its first day outside included; false without a member."""
    member = _LEAVER
    is_out = and_(member.c.status.in_(GONE), or_(member.c.left_on.is_(None), member.c.left_on <= day))
    unchanged = select(case((is_out, GONE[0]), else_="")).where(member.c.id == member_id)
    return func.coalesce(recorded_status(member_id, day), _one(unchanged, member), "").in_(GONE)


def _one(statement: Select[Any], own: Any) -> ColumnElement[Any]:
    """The first value; everything but the table ``own`` is that of the statement around it."""
    return statement.limit(1).correlate_except(own).scalar_subquery()


# --- Who is behind a session, and what the person may act as.


@dataclass(frozen=True, slots=True)
class HeldCapacity:
    """One thing a person may act as: all roles held for the same member, seat, department or post.

    ``left_id``: as in Actor; such a capacity has no role.
    """

    key: str
    kind: Capacity
    label: str
    roles: frozenset[Role]
    current: bool
    member_id: int | None = None
    seat_id: int | None = None
    body_id: int | None = None
    department_id: int | None = None
    rank: int = 0
    left_id: int | None = None

    @property
    def id(self) -> str:
        return self.key


@dataclass(frozen=True, slots=True)
class SignedIn:
    """The person behind a valid session, as Flask-Login wants it (its four attributes are written out).

    ``chosen``: the capacity of the session, which counts where a page names no other.
    """

    token: str
    session_id: int
    actor: Actor
    capacities: Sequence[HeldCapacity]
    cluster: ClusterProfile
    locale: str
    theme: str
    signed_in_at: datetime
    has_second_step: bool
    chosen: str
    method: str
    is_authenticated: ClassVar[bool] = True
    is_active: ClassVar[bool] = True
    is_anonymous: ClassVar[bool] = False

    def actor_as(self, capacity: HeldCapacity) -> Actor:
        return replace(self.actor, **_actor_fields(capacity))

    def get_id(self) -> str:
        """What the signed cookie holds: the session's token, never the person's key."""
        return self.token


def stands_on(day: Any, post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment has not ended by ``day`` (the cluster's calendar), begun or not, agreed to or not."""
    return and_(or_(post.valid_to.is_(None), post.valid_to >= day), post.ended_at.is_(None))


def agreed_on(day: Any, post: Any = Appointment) -> ColumnElement[bool]:
    """The same, begun and agreed to; also for a member that has left, whose dues it still answers for."""
    return and_(stands_on(day, post), post.valid_from <= day, post.awaits.is_(None))


@lru_cache(maxsize=32)  # composing it takes longer than the database does with it
def lost_by(day: date, post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment gives nothing on ``day`` because a member has left, though nobody ended it."""
    return or_(has_left(post.member_id, day), and_(post.seat_id.is_not(None), _fell_vacant(day, post)))


def valid_on(day: date, post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment gives its rights on ``day``. Those of a member, and its seats, end when it leaves."""
    return and_(agreed_on(day, post), ~lost_by(day, post))


_VACATING = Member.__table__.alias(), aliased(Appointment), aliased(Appointment), Member.__table__.alias()


def _fell_vacant(day: Any, post: Any) -> ColumnElement[bool]:
    """Condition: since this seat was taken, a member left that it belongs to or that its holder acted for.

    Whoever acted for another member too keeps the seat; whoever comes to one later gets nothing back.
    """
    gone, acted, other, stayed = _VACATING
    of_seat = exists().where(Seat.id == post.seat_id, Seat.member_id == gone.c.id).correlate_except(Seat)
    of_holder = exists().where(
        acted.user_id == post.user_id,
        acted.member_id == gone.c.id,
        acted.valid_from < gone.c.left_on,
        acted.awaits.is_(None),
        stands_on(gone.c.left_on, acted),
    )
    acts_still = exists().where(
        other.user_id == post.user_id,
        other.valid_from < gone.c.left_on,
        agreed_on(day, other),
        stayed.c.id == other.member_id,
        or_(stayed.c.left_on.is_(None), stayed.c.left_on > day),
    )
    vacated = exists().where(
        gone.c.left_on > post.valid_from,
        gone.c.left_on <= day,
        or_(of_seat, of_holder.correlate_except(acted)),
        ~acts_still.correlate_except(other, stayed),
    )
    return vacated.correlate_except(gone)


def load_signed_in(token: str, wanted: str = "") -> SignedIn | None:
    """The person whose session token this is, or None when it is unknown, expired or revoked.

    ``wanted``: the capacity to act in now, where the person has it; else that of the session.
    """
    found = _read(token)
    if not found:
        return None
    first = found[0]
    cluster = cluster_of(first)
    today = clock.today(cluster.zone)
    posts = [row for row in found if row.kind is not None and _holds(row, today)]
    capacities = _capacities(posts, wanted, first.hat_key)
    current = next((capacity for capacity in capacities if capacity.current), None)
    actor = Actor(user_id=first.user_id, name=first.user_name)
    if current is not None:
        actor = Actor(
            user_id=first.user_id,
            name=first.user_name,
            **_actor_fields(current),
            members=_members(posts),
            seats=frozenset(row.seat_id for row in posts if row.seat_id),
        )
    return SignedIn(
        token=token,
        session_id=first.session_id,
        actor=actor,
        capacities=capacities,
        cluster=cluster,
        locale=first.user_locale or cluster.locale,
        theme=first.theme,
        signed_in_at=first.created_at,
        method=first.method,
        has_second_step=first.has_second_step,
        chosen=_current_key(_capacities(posts, first.hat_key)) if wanted else actor.capacity_key,
    )


_zones = ["UTC"]
"""The cluster's zone as it was last read: which day it is there has to be known before it is read again."""


def _read(token: str) -> Sequence[Row[*tuple[Any, ...]]]:
    """The rows of a session, one for each appointment; read twice only when the cluster's day is another one."""
    values = {"token_hash": token_hash(token), "now": clock.now()}
    while True:
        day = clock.today(_zones[0])
        found = _SIGNED_IN.all_at_once(values | {"day": day})
        zone = found[0].cluster_zone if found else _zones[0]
        if clock.today(zone) == day:
            return found
        _zones[0] = zone


def _statement() -> Select[*tuple[Any, ...]]:
    day = bindparam("day", type_=Date)
    # Tables instead of classes: every request pays for this read, and rows cost less than objects.
    session, user, post = SignInSession.__table__.c, User.__table__.c, Appointment.__table__.c
    return (
        select(
            session.id.label("session_id"),
            session.hat_key,
            session.created_at,
            session.method,
            user.id.label("user_id"),
            user.name.label("user_name"),
            user.locale.label("user_locale"),
            user.theme,
            user.totp_secret.is_not(None).label("has_second_step"),
            post.kind,
            post.role,
            post.title,
            post.member_id,
            post.seat_id,
            post.department_id,
            post.rank,
            post.valid_from,
            post.valid_to,
            Member.name.label("member_name"),
            Seat.label.label("seat_label"),
            Seat.body_id,
            Seat.member_id.label("seat_member_id"),
            has_left(post.member_id, day).label("member_left"),
            and_(post.seat_id.is_not(None), _fell_vacant(day, post)).label("vacated"),
            Department.name.label("department_name"),
            *CLUSTER_COLUMNS,
        )
        .join(User.__table__, user.id == session.user_id)
        .join(Cluster, Cluster.id == 1)
        .outerjoin(Appointment.__table__, and_(post.user_id == user.id, post.ended_at.is_(None), post.awaits.is_(None)))
        .outerjoin(Member, Member.id == post.member_id)
        .outerjoin(Seat, Seat.id == post.seat_id)
        .outerjoin(Department, Department.id == post.department_id)
        .where(
            session.token_hash == bindparam("token_hash"),
            session.revoked_at.is_(None),
            session.expires_at > bindparam("now"),
            user.active.is_(True),
        )
        .order_by(post.kind, post.id)
    )


_SIGNED_IN = Compiled(_statement())


def _members(posts: Sequence[Row[*tuple[Any, ...]]]) -> frozenset[int]:
    """Whom the person acts for; who acts for no member sits for the one its seat belongs to."""
    acts_for = frozenset(row.member_id for row in posts if row.member_id and not row.member_left)
    return acts_for or frozenset(row.seat_member_id for row in posts if row.seat_member_id)


def _holds(row: Row[*tuple[Any, ...]], day: date) -> bool:
    return bool(row.valid_from <= day and (row.valid_to is None or row.valid_to >= day) and not row.vacated)


def capacity_of(appointment: Appointment | Row[*tuple[Any, ...]]) -> str:
    """Key of the capacity an appointment, or a row with its columns, belongs to."""
    return capacity_key(appointment.kind, appointment.member_id or appointment.seat_id or appointment.department_id)


def _capacities(rows: Sequence[Row[*tuple[Any, ...]]], *wanted: str) -> list[HeldCapacity]:
    """Appointments to the same thing are one capacity; current is the first of ``wanted`` that is held."""
    groups: dict[str, list[Row[*tuple[Any, ...]]]] = {}
    for row in rows:
        groups.setdefault(capacity_of(row), []).append(row)
    by_itself = sorted(groups, key=lambda key: _place(groups[key][0]))
    current = next((key for key in (*wanted, *by_itself) if key in groups), "")
    return [_capacity(key, group, current=key == current) for key, group in groups.items()]


def _place(row: Row[*tuple[Any, ...]]) -> int:
    """An office that reads everything is never taken by itself where the person also acts for somebody."""
    return 2 if row.member_left else int(row.kind in {Capacity.STAFF, Capacity.OFFICE})


def _capacity(key: str, group: Sequence[Row[*tuple[Any, ...]]], *, current: bool) -> HeldCapacity:
    first = group[0]
    if first.member_left:
        return HeldCapacity(key, Capacity.NONE, _label(first), frozenset(), current, left_id=first.member_id)
    return HeldCapacity(
        key=key,
        kind=first.kind,
        label=_label(first),
        roles=frozenset(row.role for row in group),
        current=current,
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
    return str(row.member_name or row.seat_label or row.department_name or row.title or row.role)
