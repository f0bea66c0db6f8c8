"""Who holds the seats of a body or is going to, and from which day each seat can be filled again."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from sqlalchemy import and_, exists, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.acting import list_members_of
from govern.people.accounts.queries.validity import lost_by, stands_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import get_body_by_id, list_seats
from govern.people.bodies.rules import ORDINARY_SEAT
from govern.voting.elections.models import Seating

ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Tenure:
    """An appointment to a seat that runs or is still to begin. ``members``: the organisations that it counts for."""

    appointment: Appointment
    members: frozenset[int]

    @property
    def last_day(self) -> date | None:
        """The last day of the term, whether or not its holder then stays; None for a term without an end."""
        return self.appointment.valid_to or self.appointment.term_to

    def ends_before(self, day: date) -> bool:
        return self.last_day is not None and self.last_day < day


@dataclass(frozen=True, slots=True)
class Bench:
    """The seats of a body as they stand on ``day``. ``tenures`` are in the order in which they begin."""

    body: Body
    seats: Sequence[Seat]
    tenures: Sequence[Tenure]
    day: date

    def seat(self, seat_id: int | None) -> Seat:
        return next(seat for seat in self.seats if seat.id == seat_id)

    def tenures_in(self, seat: Seat) -> list[Tenure]:
        return [tenure for tenure in self.tenures if tenure.appointment.seat_id == seat.id]

    def tenures_of(self, user_id: int | None) -> list[Tenure]:
        return [tenure for tenure in self.tenures if tenure.appointment.user_id == user_id]

    def latest(self, seat: Seat) -> Tenure | None:
        """Return the tenure that a new term in this seat would follow, or None if the seat is vacant."""
        tenures = self.tenures_in(seat)
        return tenures[-1] if tenures else None

    def is_promised(self, seat: Seat) -> bool:
        """Return whether the seat's next term has been given to somebody already."""
        latest = self.latest(seat)
        return latest is not None and latest.appointment.valid_from > self.day

    def free_from(self, seat: Seat) -> date:
        """Return the first day of the next term in a seat. A holder whose term has no end gives way at once."""
        latest = self.latest(seat)
        if latest is None:
            return self.day
        if latest.last_day is None:
            return max(self.day, latest.appointment.valid_from)
        return max(self.day, latest.last_day + ONE_DAY)

    @property
    def ordinary(self) -> list[Seat]:
        """The seats with a vote that are no office."""
        return [seat for seat in self.seats if seat.facts == ORDINARY_SEAT]

    @property
    def coming_free(self) -> list[Seat]:
        """The ordinary seats that are vacant, or whose term ends without a successor; the first to come free first."""
        seats = []
        for seat in self.ordinary:
            latest = self.latest(seat)
            if latest is None or (latest.last_day is not None and not self.is_promised(seat)):
                seats.append(seat)
        return sorted(seats, key=self.free_from)


def get_bench(body_id: int, day: date) -> Bench:
    """Return the seats of a body with all who hold them or are going to, also those who have yet to accept."""
    seats = list_seats(body_id)
    owners = {seat.id: seat.member_id for seat in seats}
    statement = (
        select(Appointment)
        .options(joinedload(Appointment.user))
        .where(Appointment.seat_id.in_(owners), stands_on(day), ~lost_by(day))
        .order_by(Appointment.valid_from, Appointment.id)
    )
    appointments = db.session.scalars(statement).all()
    acts_for = list_organisations({appointment.user_id for appointment in appointments}, day)
    tenures = []
    for appointment in appointments:
        members = acts_for.get(appointment.user_id, set())
        # Who acts for no member sits for the one that the seat belongs to.
        if not members and (owner := owners[appointment.seat_id or 0]):
            members = {owner}
        tenures.append(Tenure(appointment, frozenset(members)))
    return Bench(get_body_by_id(body_id), seats, tenures, day)


def list_organisations(user_ids: Collection[int], day: date) -> dict[int, set[int]]:
    """Return, by user id, the ids of the members that each of these people acts for."""
    members: dict[int, set[int]] = {}
    if not user_ids:
        return members
    for user_id, member_id in list_members_of(user_ids, day):
        members.setdefault(user_id, set()).add(member_id or 0)
    return members


def is_any_elected(appointment_ids: Collection[int]) -> bool:
    """Return whether an election gave one of these appointments. An interrupted term is elected in both its parts."""
    seated = aliased(Appointment)
    is_same_term = and_(
        Seating.gave_way != "",
        seated.user_id == Appointment.user_id,
        seated.seat_id == Appointment.seat_id,
        seated.document == Appointment.document,
    )
    is_elected = exists().where(
        Appointment.id.in_(appointment_ids),
        Seating.appointment_id == seated.id,
        or_(seated.id == Appointment.id, is_same_term),
    )
    return db.session.scalars(select(is_elected)).one()
