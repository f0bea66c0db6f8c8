"""Who leaves: a person with all that it acts as."""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import exists, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.signed_in import stands_on
from govern.people.accounts.rules import may_end_appointment, may_sign_out
from govern.services.cluster.queries import get_cluster, today_here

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
        """Of the person."""
        return self.user.id

    @property
    def posts(self) -> list[Appointment]:
        """The appointments alone."""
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
    """On how many devices somebody is signed in."""
    open_now = (SignInSession.revoked_at.is_(None), SignInSession.expires_at > clock.now())
    return db.session.scalar(select(func.count()).where(SignInSession.user_id == user_id, *open_now)) or 0


def list_idle() -> Sequence[User]:
    """Who can sign in and acts for nobody, by name; the first hundred."""
    acts = exists().where(Appointment.user_id == User.id, stands_on(today_here()))
    return db.session.scalars(
        select(User).where(User.active.is_(True), ~acts).order_by(User.name).limit(MOST_IDLE)
    ).all()
