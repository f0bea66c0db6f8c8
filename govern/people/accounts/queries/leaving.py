"""What ends when a person, or the member they act for, leaves."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import Row, and_, exists, func, or_, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.validity import agreed_on, has_left, lost_by, stands_on
from govern.people.accounts.rules.access import may_end_appointment, may_sign_out_person
from govern.people.accounts.rules.leaving import Duty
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
        """Return the appointments that end when ``actor`` sees the person off: those that the actor may end."""
        own = actor.user_id == self.user.id
        return [(post, label) for post, label in self.held if own or may_end_appointment(actor, post)]

    def is_closed_by(self, actor: Actor) -> bool:
        """Tell whether the account closes too: nothing else is held, and ``actor`` may end its sessions."""
        free = not any(duty.binds for duty in list_duties(self.id))
        return free and len(self.ended_by(actor)) == len(self.held) and may_sign_out_person(actor, self)


def get_person(user_id: int) -> Person:
    rows = list_held(user_id, today_here())
    return Person(get_user(user_id), [(post, label or get_cluster().name) for post, label in rows])


def count_devices(user_id: int) -> int:
    open_now = (SignInSession.revoked_at.is_(None), SignInSession.expires_at > clock.now())
    return db.session.scalar(select(func.count()).where(SignInSession.user_id == user_id, *open_now)) or 0


def list_idle() -> Sequence[User]:
    """Return the first hundred people who can sign in but act for nobody, by name."""
    acts = exists().where(Appointment.user_id == User.id, stands_on(today_here()))
    return db.session.scalars(
        select(User).where(User.active.is_(True), ~acts).order_by(Folded(User.name)).limit(MOST_IDLE)
    ).all()
