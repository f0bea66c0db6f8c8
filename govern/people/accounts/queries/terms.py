"""Terms of office: who holds and held what, who may vote for whom, and what ends when somebody leaves."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    case,
    exists,
    func,
    or_,
    select,
)
from sqlalchemy.orm import aliased, contains_eager, joinedload

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.pending import select_item
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.signed_in import (
    GONE,
    agreed_on,
    has_left,
    lost_by,
    stands_on,
    valid_on,
)
from govern.people.accounts.rules import is_deputy, may_end_appointment, may_sign_out, seat_label
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member, StatusChange
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here

# --- Who held which office and seat, from when to when: read from the appointments, whatever became of them since.


@dataclass(frozen=True, slots=True)
class Term:
    """Somebody in an office or a seat from the first to the last day; ``last`` is None where no end is known.

    ``label``: for whom or what; a seat is called after the organisation its holder acted for when taking it. ``body``:
    the one the seat is in, "" for other offices.
    """

    post: Appointment
    user: User
    label: str
    body: str
    first: date
    last: date | None

    @property
    def ends(self) -> date | None:
        """The last day of the term, whether or not the person then stays until somebody follows."""
        return self.last or self.post.term_to

    def holds_on(self, day: date) -> bool:
        """Whether the office was held at the end of ``day``: who was replaced on it holds it no more."""
        lasts = self.last is None or self.last > day or (self.last == day and self.post.ended_at is None)
        return self.first <= day and lasts


def list_terms(
    *,
    member_id: int | None = None,
    user_id: int | None = None,
    body_id: int | None = None,
    department_id: int | None = None,
    role: Role | None = None,
) -> list[Term]:
    """All that was, is and will be held, narrowed by what is given; the newest first.

    Who presides over a body has its seat in two roles: that is one term.
    """
    wanted: dict[Any, Any] = {Appointment.member_id: member_id, Appointment.user_id: user_id, Seat.body_id: body_id}
    wanted |= {Appointment.department_id: department_id, Appointment.role: role}
    owner, acted = aliased(Member), aliased(Appointment)
    acted_then = and_(acted.user_id == Appointment.user_id, _held_on(acted, Appointment.valid_from))
    acted_for = select(Member.name).join(acted, acted.member_id == Member.id).where(acted_then).order_by(acted.id)
    for_owner = select(acted.id).where(acted_then, acted.member_id == Seat.member_id).correlate(Appointment, Seat)
    statement = (
        select(
            Appointment,
            User,
            func.coalesce(Member.name, Seat.label, Department.name, Appointment.title),
            Body.name,
            owner.name,
            case((for_owner.exists(), owner.name), else_=acted_for.limit(1).correlate(Appointment).scalar_subquery()),
            _left_on(),
        )
        .join(Appointment.user)
        .outerjoin(Member, Member.id == Appointment.member_id)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .outerjoin(owner, owner.id == Seat.member_id)
        .outerjoin(Seat.body)
        .outerjoin(Department, Department.id == Appointment.department_id)
        .where(Appointment.awaits.is_(None), *(key == value for key, value in wanted.items() if value is not None))
        .order_by(Appointment.valid_from.desc(), (Appointment.role != Role.CHAIR), Appointment.id.desc())
    )
    return list(_each_once(db.session.execute(statement)))


def _held_on(post: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the appointment was in force on a day that may have passed, whatever became of it since."""
    lasted = or_(post.valid_to.is_(None), post.valid_to >= day)
    return and_(post.valid_from <= day, lasted, or_(post.ended_at.is_(None), func.date(post.ended_at) >= day))


def _left_on() -> ColumnElement[date]:
    """The day on which the appointment ended because a member left: its own, or the one its holder sat for."""
    gone, acted, other = aliased(StatusChange), aliased(Appointment), aliased(Appointment)
    day = gone.valid_from
    seat_of = select(Seat.id).where(Seat.id == Appointment.seat_id, Seat.member_id == gone.member_id)
    sat_for = select(acted.id).where(
        acted.user_id == Appointment.user_id, acted.member_id == gone.member_id, _held_on(acted, day)
    )
    acts_for_another = select(other.id).where(
        other.user_id == Appointment.user_id,
        other.member_id.is_not(None),
        _held_on(other, day),
        ~has_left(other.member_id, day),
    )
    vacated = and_(
        Appointment.seat_id.is_not(None),
        or_(seat_of.correlate(Appointment, gone).exists(), sat_for.correlate(Appointment, gone).exists()),
        ~acts_for_another.correlate(Appointment, gone).exists(),
    )
    return (
        select(func.min(day))
        .where(gone.status.in_(GONE), day > Appointment.valid_from, has_left(gone.member_id, day))
        .where(or_(gone.member_id == Appointment.member_id, vacated))
        .correlate(Appointment)
        .scalar_subquery()
    )


def _each_once(rows: Iterable[Row[*tuple[Any, ...]]]) -> Iterator[Term]:
    zone, seen = get_cluster().zone, set()
    for post, user, label, body, belongs, acted_for, left_on in rows:
        ended = clock.local_day(post.ended_at, zone) if post.ended_at else None
        last_days = [day for day in (post.valid_to, ended, left_on and left_on - timedelta(days=1)) if day]
        last = min(last_days, default=None)
        key = (user.id, post.seat_id or -post.id, post.valid_from, last)
        if (last is None or last >= post.valid_from) and key not in seen:
            seen.add(key)
            name = label or get_cluster().name
            if post.seat_id:
                name = seat_label(label, belongs=belongs or "", sits=acted_for or "")
            yield Term(post, user, name, body or "", post.valid_from, last)


# --- Who may vote for whom.


def list_voting_posts(members: Collection[int], seats: Collection[int], day: date) -> Sequence[Row[Appointment, User]]:
    """Appointments that vote for one of these members or seats on ``day``: delegates first, deputies by rank."""
    of_member = and_(Appointment.kind == Capacity.MEMBER, Appointment.member_id.in_(members))
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(Appointment.role.in_(VOTING_ROLES), or_(of_member, Appointment.seat_id.in_(seats)), valid_on(day))
        .where(User.active.is_(True))
        .order_by((Appointment.role != Role.DELEGATE), Appointment.rank, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_deputies(member_id: int, day: date) -> list[Appointment]:
    """Return who has the delegate's place for a short time, on ``day`` or later, by first day; agreed to or not."""
    statement = (
        select(Appointment)
        .options(joinedload(Appointment.user))
        .where(Appointment.member_id == member_id, Appointment.role == Role.ALTERNATE, stands_on(day))
        .order_by(Appointment.valid_from, Appointment.id)
    )
    return [post for post in db.session.scalars(statement) if is_deputy(post)]


def list_members_of(people: Collection[int], day: date) -> Sequence[Row[int, int | None]]:
    """(person, member) of everybody among ``people`` who acts for a member on ``day``, by appointment."""
    statement = (
        select(Appointment.user_id, Appointment.member_id)
        .where(Appointment.user_id.in_(people), Appointment.member_id.is_not(None), valid_on(day))
        .order_by(Appointment.id)
    )
    return db.session.execute(statement).all()


def sitting(day: date) -> Select[int, int | None]:
    """(seat_id, member_id) of every seat: for whom the people who hold it on ``day`` act elsewhere.

    Who acts for no member sits for the one the seat belongs to; a vacant seat stands for that one too. Somebody who
    acts for several members gives a row for each.
    """
    post = aliased(Appointment)
    statement = (
        select(Seat.id.label("seat_id"), func.coalesce(post.member_id, Seat.member_id).label("member_id"))
        .select_from(Seat)
        .outerjoin(Appointment, and_(Appointment.seat_id == Seat.id, valid_on(day)))
        .outerjoin(post, and_(post.user_id == Appointment.user_id, post.member_id.is_not(None), valid_on(day, post)))
    )
    return statement.distinct()


def liaisons(day: date) -> Select[int, int | None]:
    """(user_id, department_id) of everybody who answers for a department on ``day``."""
    return (
        select(Appointment.user_id, Appointment.department_id)
        .join(Appointment.user)
        .where(Appointment.role == Role.LIAISON, valid_on(day), User.active.is_(True))
    )


def list_posts_of(user_id: int, day: date, roles: Collection[Role] = VOTING_ROLES) -> Sequence[Appointment]:
    """The person's appointments with one of these roles, on ``day``; none while the account is closed."""
    statement = (
        select(Appointment)
        .join(Appointment.user)
        .where(Appointment.user_id == user_id, Appointment.role.in_(roles), valid_on(day))
        .where(User.active.is_(True))
        .order_by(Appointment.id)
    )
    return db.session.scalars(statement).all()


# --- What ends for people when the member they act for leaves the cluster.


def list_lost(member_id: int, day: date) -> Sequence[Appointment]:
    """Appointments that give no right on ``day`` because this member has left: its own people's, and their seats."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, stands_on(day))
    seats = select(Seat.id).where(Seat.member_id == member_id)
    sits = and_(Appointment.seat_id.is_not(None), or_(Appointment.user_id.in_(people), Appointment.seat_id.in_(seats)))
    theirs = or_(Appointment.member_id == member_id, sits)
    statement = select(Appointment).where(stands_on(day), theirs, lost_by(day))
    return db.session.scalars(statement.order_by(Appointment.user_id, Appointment.id)).all()


def people_of(member_id: int, day: date) -> Select[*tuple[Any, ...]]:
    """Kind "person", as a need is told: who acts for the member on ``day``; ``detail`` is the role."""
    return (
        select_item("person", User.id, User.name, Appointment.role)
        .join(Appointment, Appointment.user_id == User.id)
        .where(Appointment.member_id == member_id, valid_on(day))
    )


def list_acting(people: Collection[int], day: date) -> Sequence[Row[int, int, str, bool]]:
    """(person, member, its name, whether it has left by ``day``) of everybody among ``people``, by appointment."""
    statement = (
        select(Appointment.user_id, Member.id, Member.name, has_left(Member.id, day))
        .join(Member, Member.id == Appointment.member_id)
        .where(Appointment.user_id.in_(people), agreed_on(day))
    )
    return db.session.execute(statement.order_by(Appointment.id)).all()


# --- Who leaves: a person with all that it acts as.

MOST_IDLE = 100


@dataclass(frozen=True, slots=True)
class Duty:
    """What a person has outside its appointments, in a sentence. ``binds``: its account must stay open for it."""

    text: str
    binds: bool = False


def list_duties(user_id: int) -> list[Duty]:
    """Return what would be left undone if the person went."""
    return [duty for duties in signals.duties.send(user_id) for duty in duties]


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody with every appointment that stands, and for whom or what each is."""

    user: User
    held: Sequence[tuple[Appointment, str]]

    @property
    def id(self) -> int:
        return self.user.id

    @property
    def posts(self) -> list[Appointment]:
        return [post for post, _label in self.held]

    def ended_by(self, actor: Actor) -> list[tuple[Appointment, str]]:
        """What ends when ``actor`` sees the person off: one's own all, of others what one may end."""
        own = actor.user_id == self.user.id
        return [(post, label) for post, label in self.held if own or may_end_appointment(actor, post)]

    def is_closed_by(self, actor: Actor) -> bool:
        """Whether its account closes with that: nothing else is held, and ``actor`` may end its sessions."""
        free = not any(duty.binds for duty in list_duties(self.id))
        return free and len(self.ended_by(actor)) == len(self.held) and may_sign_out(actor, self)


def get_person(user_id: int) -> Person:
    """The person, or NotFoundError."""
    rows = list_held(user_id, today_here())
    return Person(get_user(user_id), [(post, label or get_cluster().name) for post, label in rows])


def count_devices(user_id: int) -> int:
    open_now = (SignInSession.revoked_at.is_(None), SignInSession.expires_at > clock.now())
    return db.session.scalar(select(func.count()).where(SignInSession.user_id == user_id, *open_now)) or 0


def list_idle() -> Sequence[User]:
    """Who can sign in and acts for nobody, by name; the first hundred."""
    acts = exists().where(Appointment.user_id == User.id, stands_on(today_here()))
    return db.session.scalars(
        select(User).where(User.active.is_(True), ~acts).order_by(Folded(User.name)).limit(MOST_IDLE)
    ).all()


def list_liaison_posts(day: date) -> Sequence[Appointment]:
    """Return the appointments of those who answer for a department on ``day``, by name."""
    statement = select(Appointment).join(Appointment.user).options(contains_eager(Appointment.user))
    held = statement.where(Appointment.department_id.is_not(None), Appointment.valid_from <= day, stands_on(day))
    return db.session.scalars(held.order_by(Folded(User.name), Appointment.id)).all()
