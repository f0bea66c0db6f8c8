"""What ends when a person, or the member they act for, leaves."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from operator import attrgetter

from sqlalchemy import Row, and_, exists, func, or_, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.validity import agreed_on, has_left, lost_by, stands_on, valid_on
from govern.people.accounts.rules.access import may_end_appointment
from govern.people.accounts.rules.appointments import LAST_ONES
from govern.people.accounts.rules.leaving import Belonging, Duty
from govern.people.bodies.models import Seat
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster, today_here


def list_lost(member_id: int, day: date) -> Sequence[Appointment]:
    """Appointments that give no right on ``day`` because this member has left: its own people's, and their seats."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, stands_on(day))
    seats = select(Seat.id).where(Seat.member_id == member_id)
    sits = and_(Appointment.seat_id.is_not(None), or_(Appointment.user_id.in_(people), Appointment.seat_id.in_(seats)))
    theirs = or_(Appointment.member_id == member_id, sits)
    statement = select(Appointment).where(stands_on(day), theirs, lost_by(day))
    return db.session.scalars(statement.order_by(Appointment.user_id, Appointment.id)).all()


def list_acting(people: Collection[int], day: date) -> Sequence[Row[int, int, str, bool]]:
    """Return (person, member, its name, whether it has left by ``day``) for the appointments of ``people``."""
    statement = (
        select(Appointment.user_id, Member.id, Member.name, has_left(Member.id, day))
        .join(Member, Member.id == Appointment.member_id)
        .where(Appointment.user_id.in_(people), agreed_on(day))
    )
    return db.session.execute(statement.order_by(Appointment.id)).all()


MOST_IDLE = 100


def list_duties(user_id: int) -> list[Duty]:
    """Return what would be left undone if the person went."""
    duties: list[Duty] = []
    for duties_in_package in signals.duties.send(user_id):
        duties += duties_in_package
    return duties


def list_belongings(actor: Actor, user: User) -> list[Belonging]:
    belongings: list[Belonging] = []
    for belongings_in_package in signals.belongings.send(actor, user):
        belongings += belongings_in_package
    return belongings


def is_last_one(appointment: Appointment) -> bool:
    """Tell whether the cluster would lack a secretariat or an administrator without this, now or when the others go."""
    if appointment.role not in LAST_ONES:
        return False
    statement = select(Appointment).join(Appointment.user).where(Appointment.role == appointment.role, User.active)
    holders = db.session.scalars(statement.where(valid_on(today_here()))).all()
    ends = [other.valid_to or date.max for other in holders if other.user_id != appointment.user_id]
    return appointment in holders and max(ends, default=date.min) < (appointment.valid_to or date.max)


def group_by_office(appointments: Iterable[Appointment]) -> list[list[Appointment]]:
    """Put together, the earliest first, one person's appointments to the same seat, such as a term and its renewal."""
    groups: dict[tuple[str, int], list[Appointment]] = {}
    for appointment in appointments:
        key = ("seat", appointment.seat_id) if appointment.seat_id else ("appointment", appointment.id)
        groups.setdefault(key, []).append(appointment)
    return [sorted(group, key=attrgetter("valid_from")) for group in groups.values()]


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody with every appointment that stands, and for whom or what each is."""

    user: User
    held: Sequence[tuple[Appointment, str]]

    @property
    def id(self) -> int:
        return self.user.id

    @property
    def appointments(self) -> list[Appointment]:
        return [appointment for appointment, _label in self.held]

    def ended_by(self, actor: Actor) -> list[tuple[Appointment, str]]:
        """Return the appointments that end when ``actor`` sees the person off: those that the actor may end."""
        own = actor.user_id == self.user.id
        return [
            (appointment, label) for appointment, label in self.held if own or may_end_appointment(actor, appointment)
        ]


def get_person(user_id: int) -> Person:
    rows = list_held(user_id, today_here())
    return Person(get_user(user_id), [(appointment, label or get_cluster().name) for appointment, label in rows])


def count_devices(user_id: int) -> int:
    open_now = (SignInSession.revoked_at.is_(None), SignInSession.expires_at > clock.now())
    return db.session.scalar(select(func.count()).where(SignInSession.user_id == user_id, *open_now)) or 0


def list_idle() -> Sequence[User]:
    """Return the first hundred people who can sign in but act for nobody, by name."""
    today = today_here()
    acts = exists().where(Appointment.user_id == User.id, stands_on(today), ~lost_by(today))
    return db.session.scalars(
        select(User).where(User.active.is_(True), ~acts).order_by(Folded(User.name)).limit(MOST_IDLE)
    ).all()
