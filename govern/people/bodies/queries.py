"""Reads of bodies and seats."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import ColumnElement, Row, and_, exists, func, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.database import fetch, start_of_day_here
from govern.extensions import db
from govern.kernel.actor import Role
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import sitting
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.validity import in_office_on, is_term, last_instant_of, lost_by, stands_on
from govern.people.accounts.rules.names import seat_label
from govern.people.bodies.models import IS_BOARD, Body, Seat, SeatRequest, SeatVersion
from govern.people.bodies.rules import (
    ABOLISHED_SEAT,
    ORDINARY_SEAT,
    RENEWABLE_FOR,
    SOON,
    BodyKind,
    SeatFacts,
    SeatKind,
    propose_facts,
)
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class SeatLine:
    """A seat with the people who hold it on a day, each once; nobody while it is vacant.

    ``member_id``: the organisation for which the seat counts on that day. ``label``: the seat's name, adapted to that.
    """

    seat: Seat
    facts: SeatFacts
    people: tuple[User, ...]
    label: str
    member_id: int | None

    @property
    def holders(self) -> tuple[str, ...]:
        return tuple(user.name for user in self.people)


def get_body_by_id(body_id: int) -> Body:
    return fetch(Body, body_id)


def list_bodies() -> Sequence[Body]:
    return db.session.scalars(select(Body).order_by(Body.id)).all()


def find_board() -> Body | None:
    """Return the board; of several, the first."""
    return db.session.scalar(select(Body).where(IS_BOARD).order_by(Body.id).limit(1))


def count_seats() -> dict[int, tuple[int, int]]:
    """Return (seats, voting seats) by the id of each body that has any."""
    voting = func.count().filter(Seat.votes.is_(True))
    statement = select(Seat.body_id, func.count(), voting).where(~Seat.abolished)
    rows = db.session.execute(statement.group_by(Seat.body_id)).all()
    return {body_id: (seats, votes) for body_id, seats, votes in rows}


def list_seats(body_id: int) -> Sequence[Seat]:
    """Return the seats of a body by position, abolished ones too."""
    return db.session.scalars(select(Seat).where(Seat.body_id == body_id).order_by(Seat.position)).all()


def list_vacant_seats(body_id: int) -> list[Seat]:
    """Return by position the seats that nobody holds, is invited to or is going to hold."""
    seats = [seat for seat in list_seats(body_id) if not seat.abolished]
    holders = list_seat_holders([seat.id for seat in seats], today_here(), coming=True)
    held_ids = {appointment.seat_id for appointment, _user in holders}
    return [seat for seat in seats if seat.id not in held_ids]


def count_ordinary_seats(body_id: int) -> int:
    return sum(seat.facts == ORDINARY_SEAT for seat in list_seats(body_id))


def list_all_seats() -> Sequence[Seat]:
    return db.session.scalars(select(Seat).where(~Seat.abolished).order_by(Seat.body_id, Seat.position)).all()


def list_seats_on(which: ColumnElement[bool], day: date, at: datetime | None = None) -> dict[Seat, SeatFacts]:
    """Return, by position, those of these seats that exist at the end of ``day`` or ``at`` an instant of it."""
    moment = at or last_instant_of(day)
    has_begun = or_(SeatVersion.begins_at.is_(None), SeatVersion.begins_at <= moment)
    statement = (
        select(Seat, SeatVersion)
        .outerjoin(SeatVersion, and_(SeatVersion.seat_id == Seat.id, has_begun))
        .where(which)
        .order_by(Seat.position, SeatVersion.id)
    )
    # The latest version of a seat comes last, and so replaces the others.
    latest = {seat: (version or seat).facts for seat, version in db.session.execute(statement)}
    return {seat: facts for seat, facts in latest.items() if not facts.abolished}


def facts_on(seat: Seat, day: date) -> SeatFacts:
    return list_seats_on(Seat.id == seat.id, day).get(seat, ABOLISHED_SEAT)


def list_versions(seat_id: int) -> Sequence[SeatVersion]:
    return db.session.scalars(select(SeatVersion).filter_by(seat_id=seat_id).order_by(SeatVersion.id)).all()


def find_seat_request(seat_id: int) -> SeatRequest | None:
    return db.session.get(SeatRequest, seat_id)


def has_chair_from(body_id: int, day: date, *, besides: Seat | None = None) -> bool:
    """Tell whether a seat of the body is the chair's on ``day``, or becomes that later."""
    others = and_(Seat.body_id == body_id, Seat.id != (besides.id if besides else 0))
    if any(facts.is_chair for facts in list_seats_on(others, day).values()):
        return True
    later = select(SeatVersion).join(Seat).where(others, SeatVersion.begins_at > last_instant_of(day))
    return any(version.facts.is_chair for version in db.session.scalars(later))


def list_chair_seats(day: date | None = None, at: datetime | None = None) -> frozenset[int]:
    """Return the ids of the seats whose holders preside over a board, and so over the assembly; by default today."""
    seats = list_seats_on(Seat.body.has(kind=BodyKind.BOARD), day or today_here(), at)
    return frozenset(seat.id for seat, facts in seats.items() if facts.is_chair)


def get_seat(seat_id: int) -> Seat:
    return fetch(Seat, seat_id)


def list_seat_lines(body_id: int, day: date, at: datetime | None = None) -> list[SeatLine]:
    """Return the seats of a body by position, with those who hold them on ``day``. ``at``: as for ``in_office_on``."""
    seats = list_seats_on(Seat.body_id == body_id, day, at)
    # By user id, so that somebody with two appointments to one seat, such as a chair, is listed once.
    holders_by_seat: dict[int | None, dict[int, User]] = {}
    for appointment, user in list_seat_holders([seat.id for seat in seats], day, at=at):
        holders_by_seat.setdefault(appointment.seat_id, {})[user.id] = user
    organisations = _organisations(body_id, day, at)
    lines = []
    for seat, facts in seats.items():
        label, member_id = organisations[seat.id]
        people = tuple(holders_by_seat.get(seat.id, {}).values())
        lines.append(SeatLine(seat=seat, facts=facts, people=people, label=label, member_id=member_id))
    return lines


_HOLDERS_MEMBER = aliased(Member, name="theirs")

_SEATS_MEMBER = aliased(Member, name="own")


def list_seats_of(member_id: int, body_id: int, day: date, *, besides: int | None = None) -> Sequence[str]:
    """Return the names of a member's seats in a body on ``day``: those of its people, and its own vacant ones.

    ``besides``: a seat to leave out.
    """
    sits = sitting(day).subquery("sits")
    theirs = select(sits.c.seat_id).where(sits.c.member_id == member_id)
    statement = select(Seat.label).where(Seat.body_id == body_id, Seat.id.in_(theirs), Seat.id != (besides or 0))
    return db.session.scalars(statement.where(~Seat.abolished).order_by(Seat.position)).all()


def _organisations(body_id: int, day: date, at: datetime | None) -> dict[int, tuple[str, int | None]]:
    """Return, by the id of each seat, its label and the member for which it counts on ``day``."""
    sits = sitting(day, at).subquery("sits")
    statement = (
        select(Seat, sits.c.member_id, _HOLDERS_MEMBER.name, _SEATS_MEMBER.name.label("belongs"))
        .join(sits, sits.c.seat_id == Seat.id)
        .outerjoin(_HOLDERS_MEMBER, _HOLDERS_MEMBER.id == sits.c.member_id)
        .outerjoin(_SEATS_MEMBER, _SEATS_MEMBER.id == Seat.member_id)
        .where(Seat.body_id == body_id)
        # A holder may act for several members. The first row counts, so the one that owns the seat comes first.
        .order_by((sits.c.member_id == Seat.member_id).desc(), sits.c.member_id)
    )
    organisations: dict[int, tuple[str, int | None]] = {}
    for seat, member_id, member_name, owner_name in db.session.execute(statement):
        label = seat_label(seat.label, belongs=owner_name or "", sits=member_name or "")
        organisations.setdefault(seat.id, (label, member_id))
    return organisations


LAST_DAY_OF_TERM = func.coalesce(Appointment.valid_to, Appointment.term_to)
"""The last day of a term of office, whether or not its holder then stays."""


def term_is_ending(day: date) -> ColumnElement[bool]:
    """Condition on an appointment and its seat: the term ends soon or is over, and no successor is appointed."""
    later = aliased(Appointment)
    follows = exists().where(
        later.seat_id == Appointment.seat_id, later.valid_from > Appointment.valid_from, stands_on(day, later)
    )
    is_open = or_(in_office_on(day), _has_run_out(day))
    return and_(day + SOON >= LAST_DAY_OF_TERM, is_open, ~Appointment.resigned, ~follows.correlate(Appointment))


def _has_run_out(day: date) -> ColumnElement[bool]:
    """Condition: the term reached its last day not long ago, and since then neither seat nor holder has had another."""
    other = aliased(Appointment)
    other_seat = aliased(Seat)
    # A later term that was ended before its first day took nobody's place.
    came_later = and_(other.valid_from > Appointment.valid_from, other.ended_at >= start_of_day_here(other.valid_from))
    is_superseded = exists().where(
        other_seat.id == other.seat_id,
        other_seat.body_id == Seat.body_id,
        or_(other.seat_id == Seat.id, other.user_id == Appointment.user_id),
        func.coalesce(other.valid_to, date.max) > Appointment.valid_to,
        or_(other.ended_at.is_(None), came_later),
        is_term(other),
    )
    return and_(
        Appointment.valid_to < day,
        Appointment.valid_to >= day - RENEWABLE_FOR,
        Appointment.ended_at.is_(None),
        is_term(),
        Appointment.user.has(User.active),
        ~Seat.abolished,
        ~is_superseded.correlate(Appointment, Seat),
        ~lost_by(day),
    )


def list_ending(body_id: int, day: date) -> Sequence[Row[Appointment, User, date]]:
    """Return (appointment, person, last day) of the terms in a body that end soon or are over, by seat."""
    statement = (
        select(Appointment, User, LAST_DAY_OF_TERM)
        .join(Appointment.user)
        .join(Seat, Seat.id == Appointment.seat_id)
        .where(Seat.body_id == body_id, term_is_ending(day))
    )
    return db.session.execute(statement.order_by(Seat.position, Appointment.id)).all()


def list_still_in_office(ending: Sequence[Row[Appointment, User, date]]) -> list[int]:
    """Return the ids of those people from ``list_ending`` who have not lost their seat yet."""
    today = today_here()
    return [user.id for appointment, user, _last_day in ending if (appointment.valid_to or date.max) >= today]


def list_seat_doubts(day: date) -> dict[Seat, list[str]]:
    """Say, for each unchecked seat, where it disagrees with its name or with the roles of its holders."""
    seats = db.session.scalars(
        select(Seat).where(~Seat.abolished).options(joinedload(Seat.body)).order_by(Seat.id)
    ).all()
    chaired = {seat.body_id for seat in seats if seat.is_chair}
    unchecked = [seat for seat in seats if seat.unchecked]
    held: dict[int | None, list[Appointment]] = defaultdict(list)
    holders = list_seat_holders([seat.id for seat in unchecked], day, coming=True)
    for appointment, _user in holders:
        held[appointment.seat_id].append(appointment)

    doubts = {}
    for seat in unchecked:
        sentences = _doubt_holders(seat, held[seat.id], day)
        proposed = propose_facts(seat.label, has_chair=seat.body_id in chaired)
        has_other_kind = proposed.kind not in {seat.kind, SeatKind.ORDINARY}
        has_unlikely_vote = seat.votes and not proposed.votes
        if not seat.is_chair and (has_other_kind or has_unlikely_vote):
            sentences.append(
                _("Judging by its name, this seat should be set up as follows: %(facts)s.", facts=proposed.words)
            )
        if sentences:
            doubts[seat] = sentences
    return doubts


def _doubt_holders(seat: Seat, appointments: Sequence[Appointment], day: date) -> list[str]:
    sentences: list[str] = []
    chairs = {appointment.user for appointment in appointments if appointment.role is Role.CHAIR}
    for user in dict.fromkeys(appointment.user for appointment in appointments):
        if seat.is_chair and user not in chairs:
            sentences.append(
                _(
                    "%(name)s holds the chair's seat, but does not have the chair's permissions in Govern.",
                    name=user.name,
                )
            )
        elif user in chairs and not seat.is_chair:
            sentences.append(
                _("%(name)s has the chair's permissions in Govern, but this is not the chair's seat.", name=user.name)
            )
    names = {each.user_id: each.user.name for each in appointments if each.valid_from <= day}
    if len(names) > 1:
        sentences.append(_("%(names)s hold this seat at the same time.", names=list(names.values())))
    return sentences


def get_treasurers_appointment(appointment_id: int) -> Appointment:
    appointment = fetch(Appointment, appointment_id)
    if appointment.role is not Role.TREASURER:
        raise NotFoundError
    return appointment


def list_appointed_treasurers(day: date) -> Sequence[Appointment]:
    """Return the appointments to the role of treasurer itself that have not ended by ``day``, accepted or not."""
    statement = select(Appointment).where(Appointment.role == Role.TREASURER, stands_on(day))
    return db.session.scalars(statement.order_by(Appointment.id)).all()


def list_seats_for_treasurer(user_id: int, day: date) -> dict[Seat, list[User]]:
    """Return, with their holders, the seats that may carry a person's role as treasurer; their own come first.

    Those are the seats that they have ever had, a board's other offices, and any that carries the role already.
    """
    own = select(Appointment.seat_id).where(Appointment.user_id == user_id, is_term())
    is_board_office = and_(Seat.is_office, Seat.body_id.in_(select(Body.id).where(IS_BOARD)))
    is_likely = or_(Seat.id.in_(own), is_board_office, Seat.carries_treasurer)
    seats = list(list_seats_on(is_likely, day))
    holders: dict[int | None, dict[int, User]] = defaultdict(dict)
    for appointment, user in list_seat_holders([seat.id for seat in seats], day):
        holders[appointment.seat_id][user.id] = user
    seats.sort(key=lambda seat: user_id not in holders[seat.id])
    return {seat: list(holders[seat.id].values()) for seat in seats}
