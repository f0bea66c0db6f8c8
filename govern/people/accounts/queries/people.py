"""People: their appointments, their ways to sign in, and what waits for somebody's agreement."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    ScalarSelect,
    Select,
    and_,
    case,
    exists,
    func,
    literal,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import aliased, contains_eager

from govern.database import Folded, fetch, holds_text
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import STAFF_ROLES, Actor, Capacity, Role
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold, plain_words
from govern.pending import select_item
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import Appointment, RecoveryCode, Rescue, SignInLink, SignInSession, User
from govern.people.accounts.queries.signed_in import has_left, stands_on, valid_on
from govern.people.accounts.rules import CONFIRMS, Awaits, same_name
from govern.people.bodies.models import Seat
from govern.people.members.models import Member, Succession
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.models import Mail

# --- People and their appointments.


@dataclass(frozen=True, slots=True)
class DemoPerson:
    """Somebody of the demonstration to sign in as."""

    appointment_id: int
    name: str
    role: Role
    label: str


DEMO_ROLES = (
    Role.SECRETARIAT,
    Role.DELEGATE,
    Role.ALTERNATE,
    Role.DUES_CONTACT,
    Role.SEAT,
    Role.CHAIR,
    Role.TREASURER,
    Role.AUDITOR,
    Role.LIAISON,
    Role.OBSERVER,
)


def get_user(user_id: int) -> User:
    """The person, or NotFoundError."""
    return fetch(User, user_id)


def list_representatives(member_id: int, day: date, *, awaited: bool = False) -> Sequence[Row[Appointment, User]]:
    """Appointments of a member that hold on ``day`` with their people: delegate first, deputies by rank.

    ``awaited``: also those that somebody has yet to agree to, or that begin later.
    """
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(Appointment.member_id == member_id, stands_on(day) if awaited else valid_on(day))
        .order_by(Appointment.role, Appointment.rank, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_seat_holders(
    seat_ids: Collection[int], day: date, *, coming: bool = False
) -> Sequence[Row[Appointment, User]]:
    """Appointments to these seats that hold on ``day`` with their people, by seat and then by who came first.

    ``coming``: also those that begin later.
    """
    later = and_(Appointment.valid_from > day, Appointment.ended_at.is_(None))
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(Appointment.seat_id.in_(seat_ids), or_(valid_on(day), later) if coming else valid_on(day))
        .order_by(Appointment.seat_id, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_holders(roles: Collection[Role], day: date, *, department_id: int | None = None) -> Sequence[User]:
    """People who act in one of ``roles`` on ``day`` (for that department, when given), each once, by key."""
    holds = select(Appointment.user_id).where(Appointment.role.in_(roles), valid_on(day))
    if department_id is not None:
        holds = holds.where(Appointment.department_id == department_id)
    return db.session.scalars(select(User).where(User.id.in_(holds), User.active.is_(True)).order_by(User.id)).all()


def list_mandates(user_id: int, member_id: int, day: date) -> Sequence[Row[Appointment, str]]:
    """Appointments to cast votes, not ended, of this person or for this member, with the name of the member.

    Those of a member that has left by ``day`` are past.

    Person and member are locked first, so that what is found stays true until the caller has appointed.
    """
    db.session.execute(select(User.id).where(User.id == user_id).with_for_update(key_share=True))
    db.session.execute(select(Member.id).where(Member.id == member_id).with_for_update(key_share=True))
    statement = (
        select(Appointment, Member.name)
        .join(Member, Member.id == Appointment.member_id)
        .where(
            or_(Appointment.user_id == user_id, Appointment.member_id == member_id),
            Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE)),
            Appointment.ended_at.is_(None),
            ~has_left(Appointment.member_id, day),
        )
        .order_by(Appointment.id)
    )
    return db.session.execute(statement).all()


def get_appointment(appointment_id: int) -> Appointment:
    """The appointment, or NotFoundError."""
    return fetch(Appointment, appointment_id)


def _label() -> ColumnElement[str]:
    return func.coalesce(Member.name, Seat.label, Department.name, Appointment.title)


def _with_targets(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    return (
        statement.outerjoin(Member, Member.id == Appointment.member_id)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .outerjoin(Department, Department.id == Appointment.department_id)
    )


def people_statement(actor: Actor, day: date, *, words: str = "", awaited: bool = False) -> Select[*tuple[Any, ...]]:
    """Rows (Appointment, User, label) in force on ``day`` that ``actor`` looks after; ``words`` narrows by name.

    The secretariat sees everybody, a member's administrator the people of the own member. Not ordered: for keyset.
    ``awaited``: also appointments that somebody has yet to agree to, or that begin later.
    """
    statement = _with_targets(
        select(Appointment.id, Appointment, User, _label().label("label"))
        .select_from(Appointment)
        .join(Appointment.user)
    ).where(stands_on(day) if awaited else valid_on(day))
    if not actor.is_staff:
        statement = statement.where(Appointment.member_id == actor.member_id)
    for word in words.split():
        statement = statement.where(holds_text(word, User.name, User.email, _label()))
    return statement


def get_appointment_label(appointment: Appointment) -> str:
    """For whom or what the appointment is; the cluster's name for an office without a title."""
    statement = _with_targets(select(_label()).select_from(Appointment)).where(Appointment.id == appointment.id)
    return db.session.scalar(statement) or get_cluster().name


def list_held(user_id: int, day: date) -> Sequence[Row[Appointment, str]]:
    """(appointment, for whom or what) of all that a person acts as on ``day`` or will later."""
    statement = _with_targets(select(Appointment, _label()).select_from(Appointment)).where(
        Appointment.user_id == user_id, stands_on(day)
    )
    return db.session.execute(statement.order_by(Appointment.kind, Appointment.id)).all()


def list_targets(actor: Actor) -> Sequence[tuple[Capacity, int, str]]:
    """(kind, key, name) of what ``actor`` may invite people for: members, seats and departments, in that order."""
    members = select(
        literal(Capacity.MEMBER.value).label("kind"),
        Member.id,
        Member.name.label("name"),
        literal(1).label("place"),
    )
    if not actor.is_staff:
        found = db.session.execute(members.where(Member.id == actor.member_id))
    else:
        seats = select(literal(Capacity.SEAT.value), Seat.id, Seat.label, literal(2))
        departments = select(literal(Capacity.LIAISON.value), Department.id, Department.name, literal(3)).where(
            Department.ended_on.is_(None), Department.reviews
        )
        found = db.session.execute(members.union_all(seats, departments))
    ordered = sorted(found, key=lambda row: (row[3], fold(row[2])))
    return [(Capacity(row[0]), row[1], row[2]) for row in ordered]


def list_invited(member_ids: Collection[int], day: date) -> set[int | None]:
    """Those of the members whose delegate is invited, and has yet to accept."""
    waits = Appointment.role == Role.DELEGATE, Appointment.awaits == Awaits.PERSON, stands_on(day)
    return set(db.session.scalars(select(Appointment.member_id).where(Appointment.member_id.in_(member_ids), *waits)))


def list_demo_people(day: date) -> list[DemoPerson]:
    """One person per role, whoever was appointed first, in the order of DEMO_ROLES; the seat is not the chair's."""
    chairs = select(Appointment.user_id).where(Appointment.role == Role.CHAIR)
    another = or_(Appointment.role != Role.SEAT, Appointment.user_id.not_in(chairs))
    first = (
        select(func.min(Appointment.id))
        .where(valid_on(day), Appointment.role.in_(DEMO_ROLES), another)
        .group_by(Appointment.role)
    )
    place = case({role: number for number, role in enumerate(DEMO_ROLES)}, value=Appointment.role)
    return _read_demo_people(Appointment.id.in_(first), place)


def list_demo_appointments(day: date) -> list[DemoPerson]:
    """Everybody of the demonstration in office on ``day``, by name."""
    return _read_demo_people(valid_on(day), User.name, Appointment.id)


def _read_demo_people(which: ColumnElement[bool], *order: Any) -> list[DemoPerson]:
    people = select(Appointment.id, User.name, Appointment.role, _label()).join_from(Appointment, User)
    return [DemoPerson(*row) for row in db.session.execute(_with_targets(people).where(which).order_by(*order))]


# --- Several people may share a mailbox: an address says where somebody is reached, and its name who of them it is.


def list_people_at(email: str) -> Sequence[User]:
    """Everybody with this address (case does not matter), by key."""
    return db.session.scalars(select(User).where(User.email == email.strip().lower()).order_by(User.id)).all()


def find_person(email: str, name: str) -> User | None:
    """The person with this address and name; None when nobody has both, or several people could be meant."""
    fitting = [user for user in list_people_at(email) if same_name(user.name, name)]
    exact = [user for user in fitting if plain_words(user.name) == plain_words(name)]
    found = exact or fitting
    return found[0] if len(found) == 1 else None


def list_sharing(user: User) -> list[User]:
    """Everybody who signs in with this person's mailbox, itself among them, by name."""
    return list(
        db.session.scalars(select(User).where(or_(User.id == user.id, _others(user))).order_by(Folded(User.name)))
    )


def shares_mailbox(user: User) -> bool:
    """Whether others sign in with the same mailbox: then what arrives there does not prove who reads it."""
    return bool(db.session.scalar(select(func.count()).where(_others(user))))


def _others(user: User) -> Any:
    """Who was invited by mistake and never came is nobody to be told apart from."""
    acts = exists().where(Appointment.user_id == User.id, Appointment.ended_at.is_(None))
    can_come = or_(User.password_hash.is_not(None), User.totp_secret.is_not(None), acts)
    return and_(User.email == user.email, User.active.is_(True), User.id != user.id, can_come)


def name_in_shared_mailbox() -> ScalarSelect[str]:
    """Select, beside a ``Mail``, the name of the person it is for, where others have the same mailbox."""
    other = aliased(User)
    shared = exists().where(other.email == User.email, other.id != User.id, other.active.is_(True))
    return select(User.name).where(User.id == Mail.user_id, User.email == func.lower(Mail.to), shared).scalar_subquery()


def has_own_proof(user: User) -> bool:
    return user.password_hash is not None or user.totp_secret is not None


# --- Sessions, links and codes of a person.


def list_sessions(actor: Actor) -> Sequence[SignInSession]:
    """The actor's own sessions that still hold, newest first."""
    statement = select(SignInSession).where(
        SignInSession.user_id == actor.user_id,
        SignInSession.revoked_at.is_(None),
        SignInSession.expires_at > clock.now(),
    )
    return db.session.scalars(statement.order_by(SignInSession.id.desc())).all()


def get_session(actor: Actor, session_id: int) -> SignInSession:
    """One of the actor's own sessions that was not ended yet; NotFoundError for every other."""
    found = db.session.get(SignInSession, session_id)
    if found is None or found.user_id != actor.user_id or found.revoked_at is not None:
        raise NotFoundError
    return found


def find_link(token: str, purpose: str) -> SignInLink | None:
    """Return the link while it can be used; reading it does not use it up.

    An invitation to act for a member ends when that member merges. One that only left still has dues to see to.
    """
    for_merged = (
        select(Appointment.id)
        .join(Succession, Succession.from_id == Appointment.member_id)
        .where(Appointment.id == SignInLink.appointment_id, Succession.on <= today_here())
    )
    statement = (
        select(SignInLink)
        .join(SignInLink.user)
        .options(contains_eager(SignInLink.user))
        .where(
            SignInLink.token_hash == token_hash(token),
            SignInLink.purpose == purpose,
            SignInLink.used_at.is_(None),
            SignInLink.expires_at > clock.now(),
            User.active.is_(True),
            ~for_merged.exists(),
        )
    )
    return db.session.scalar(statement)


def count_recovery_codes(user_id: int) -> int:
    statement = select(func.count()).where(RecoveryCode.user_id == user_id, RecoveryCode.used_at.is_(None))
    return db.session.scalar(statement) or 0


# --- Appointments that somebody has yet to agree to, and who may.


@dataclass(frozen=True, slots=True)
class Question:
    """An appointment with its person, for whom or what it is, and the people who may agree to it."""

    appointment: Appointment
    person: User
    label: str
    answerers: frozenset[int]


def get_question(appointment_id: int) -> Question:
    """The question behind an appointment, answered or not; NotFoundError when there is none."""
    appointment = get_appointment(appointment_id)
    person = {appointment.user_id}
    confirmers = {user.id for user in list_confirmers(appointment.member_id or 0)}
    askable = {Awaits.PERSON: person, Awaits.MEMBER: confirmers, Awaits.SECRETARIAT: list_staff() - person}
    # What is answered may be looked at by all of them.
    answerers = askable[appointment.awaits] if appointment.awaits else person.union(*askable.values())
    label = get_appointment_label(appointment)
    return Question(appointment, get_user(appointment.user_id), label, frozenset(answerers))


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Kind "appointment": one to accept, to confirm for the member, or whose document the secretariat has to see.

    Kind "name": somebody wants to be called otherwise, which the secretariat confirms.
    """
    asked = [and_(Appointment.awaits == Awaits.PERSON, Appointment.user_id == actor.user_id)]
    if actor.has(*CONFIRMS):
        asked.append(and_(Appointment.awaits == Awaits.MEMBER, Appointment.member_id == actor.member_id))
    if actor.is_staff:
        asked.append(and_(Appointment.awaits == Awaits.SECRETARIAT, Appointment.user_id != actor.user_id))
    stands = stands_on(today_here())
    posts = select_item("appointment", Appointment.id, User.name).join_from(User, Appointment)
    waiting = posts.where(stands, or_(*asked))
    if not actor.is_staff:
        return waiting
    names = select_item("name", User.id, User.name).where(User.asked_name != "", User.active.is_(True))
    return select(union_all(select(waiting.subquery()), select(names.subquery())).subquery())


def list_asked(user_id: int) -> list[tuple[Appointment, str]]:
    held = list_held(user_id, today_here())
    return [(appointment, label) for appointment, label in held if appointment.awaits is Awaits.PERSON]


def acts_for(user_id: int, member_id: int) -> bool:
    return any(user.id == user_id for _post, user in list_representatives(member_id, today_here()))


def list_staff() -> set[int]:
    return {user.id for user in list_holders(STAFF_ROLES, today_here())}


def list_confirmers(member_id: int) -> list[User]:
    """Who speaks for the member about its own people: delegate and administrators, none of the secretariat."""
    staff = list_staff()
    found = {
        user.id: user
        for post, user in list_representatives(member_id, today_here())
        if post.role in CONFIRMS and user.active and user.id not in staff
    }
    return list(found.values())


# --- Second steps that are to be taken away because phone and codes are lost.

PEOPLE_NEEDED = 2


def get_rescue(rescue_id: int) -> Rescue:
    """The request, or NotFoundError."""
    return fetch(Rescue, rescue_id)


def find_rescue(user_id: int) -> Rescue | None:
    """What is asked for or agreed for this person, and neither stopped nor done."""
    statement = select(Rescue).where(Rescue.user_id == user_id, Rescue.done_at.is_(None), Rescue.refused_at.is_(None))
    return db.session.scalar(statement)


def list_rescuers(user_id: int) -> list[User]:
    """Everybody of the secretariat but the person itself."""
    others = list_staff() - {user_id}
    return list(db.session.scalars(select(User).where(User.id.in_(others)).order_by(User.id)))


def has_two_rescuers(user_id: int) -> bool:
    return len(list_staff() - {user_id}) >= PEOPLE_NEEDED
