"""Which seat of the body each elected person has, or is to take."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date
from json import loads

from sqlalchemy import ColumnElement, Row, and_, exists, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.links import Link, link_to
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import SOON
from govern.people.members.queries.categories import list_colleges
from govern.services.cluster.queries import today_here
from govern.voting.elections.models import Contest, ContestOffice, ContestOption, Seating
from govern.voting.elections.queries.contests import ContestDetail
from govern.voting.elections.queries.tenures import ONE_DAY, Bench, Tenure, get_bench, list_organisations
from govern.voting.elections.rules.contests import OptionKind
from govern.voting.elections.rules.seats import may_decline_seat
from govern.voting.votes.models import Decision, Vote


@dataclass(frozen=True, slots=True)
class Place:
    """An elected person and the seat for it, which is None while none comes free.

    ``sits_already``: the seat has been given, by ``appointment``; or that earlier one simply goes on. ``begins`` is
    the first day in the seat. ``barred_seats`` come free, but belong to members that the person does not act for.
    """

    option: ContestOption
    seat: Seat | None
    begins: date
    sits_already: bool = False
    appointment: Appointment | None = None
    barred_seats: tuple[Seat, ...] = ()

    @property
    def label(self) -> str:
        return self.option.label


def elected_of(decision: Decision, detail: ContestDetail) -> list[str]:
    """Return the names of the persons elected, in order of election. Successors replace those who declined."""
    if decision.advisory or decision.outcome != "elected" or detail.contest.asked is not OptionKind.PERSONS:
        return []
    winners: list[str] = loads(decision.result)["count"]["winners"]
    successors = {option.label: option.successor for option in detail.declined}
    # A successor may have declined too. The name is empty where nobody moved up.
    while any(name in successors for name in winners):
        winners = [successors.get(name, name) for name in winners]
    return [name for name in winners if name]


def find_account(option: ContestOption) -> User | None:
    """Return the account of a candidate. An earlier holder of an office who is known by name alone has none."""
    user = db.session.get(User, option.user_id) if option.user_id else None
    if user is None or user.email == NO_ADDRESS:
        return None
    return user


def _list_appointments_by(decision: Decision, body_id: int) -> Sequence[Row[Appointment, Seat]]:
    """Return the appointments to seats of the body that name this decision as their document, ended ones too."""
    statement = (
        select(Appointment, Seat)
        .join(Seat, Seat.id == Appointment.seat_id)
        # The appointment says "Decision <number>" in whichever language the cluster had then.
        .where(Seat.body_id == body_id, Appointment.document.endswith(f" {decision.number}", autoescape=True))
        .order_by(Appointment.id)
    )
    return db.session.execute(statement).all()


def list_given(decision: Decision, detail: ContestDetail) -> dict[int, Place]:
    """Return, by option id, the seats that have been given by this election."""
    options = {option.id: option for option in detail.options}
    statement = (
        select(Seating.option_id, Appointment, Seat)
        .join(Appointment, Appointment.id == Seating.appointment_id)
        .join(Seat, Seat.id == Seating.seat_id)
        .where(Seating.option_id.in_(options))
    )
    given = {}
    # Elections of earlier versions have only the document, and so has a winner who was appointed under People.
    by_person = {option.user_id: option for option in detail.options}
    for appointment, seat in _list_appointments_by(decision, detail.contest.body_id or 0):
        if option := by_person.get(appointment.user_id):
            given[option.id] = Place(option, seat, appointment.valid_from, sits_already=True, appointment=appointment)
    for option_id, appointment, seat in db.session.execute(statement):
        given[option_id] = Place(
            options[option_id], seat, appointment.valid_from, sits_already=True, appointment=appointment
        )
    return given


def list_declining_pages(appointments: Sequence[Appointment]) -> list[Link]:
    """Return the page of seats of each election that gave one of these appointments, while it can be declined."""
    statement = (
        select(Vote.id, Vote.declared_at, Appointment.valid_from)
        .join(ContestOption, ContestOption.vote_id == Vote.id)
        .join(Seating, Seating.option_id == ContestOption.id)
        .join(Appointment, Appointment.id == Seating.appointment_id)
        .where(Appointment.id.in_([appointment.id for appointment in appointments]))
    )
    return [
        link_to("elections.seats", vote_id=row.id, declining="yes")
        for row in db.session.execute(statement)
        if may_decline_seat(row.declared_at, clock.now(), has_begun=row.valid_from <= today_here())
    ]


def find_waiting_for(office_id: int) -> str | None:
    """Return the name of a winner who still waits for this office, or None."""
    was_appointed = exists().where(Appointment.seat_id == office_id, Appointment.recorded_at >= Vote.declared_at)
    statement = (
        select(ContestOption.label)
        .join(Seating, Seating.option_id == ContestOption.id)
        .join(ContestOffice, ContestOffice.vote_id == ContestOption.vote_id)
        .join(Vote, Vote.id == ContestOption.vote_id)
        .where(ContestOffice.seat_id == office_id, Seating.seat_id.is_(None), ~was_appointed)
    )
    return db.session.scalar(statement.limit(1))


def is_left_open() -> ColumnElement[bool]:
    """Condition on an option and its vote: the seat was declined, nobody moved up, and no by-election is prepared."""
    own, later = aliased(Contest), aliased(Contest)
    later_vote = aliased(Vote)
    own_office = select(ContestOffice.seat_id).where(ContestOffice.vote_id == own.vote_id).correlate(own)
    later_office = select(ContestOffice.seat_id).where(ContestOffice.vote_id == later.vote_id).correlate(later)
    by_election = exists().where(
        own.vote_id == Vote.id,
        later.body_id == own.body_id,
        later.vote_id > own.vote_id,
        later.follows == "",
        later_office.scalar_subquery().is_not_distinct_from(own_office.scalar_subquery()),
        later_vote.id == later.vote_id,
        later_vote.withdrawn_at.is_(None),
        later_vote.id.not_in(select(Decision.vote_id).where(Decision.advisory).correlate(None)),
    )
    is_declined = and_(ContestOption.declined_at.is_not(None), ContestOption.successor == "")
    return and_(is_declined, Vote.annulled_at.is_(None), ~by_election)


def list_left_open(vote_id: int) -> Sequence[ContestOption]:
    """Return the winners who declined, and for whom somebody can still move up."""
    statement = select(ContestOption).join(Vote, Vote.id == ContestOption.vote_id)
    return db.session.scalars(statement.where(Vote.id == vote_id, is_left_open()).order_by(ContestOption.id)).all()


def plan_seats(decision: Decision, detail: ContestDetail, on: date) -> list[Place]:
    """Return a place for each elected person, in order of election, beginning on the day ``on`` at the earliest."""
    options = {option.label: option for option in detail.options}
    elected = [options[label] for label in elected_of(decision, detail)]
    if detail.contest.body_id is None or not elected:
        return []
    places = list_given(decision, detail)
    waiting = [option for option in elected if option.id not in places]
    if waiting:
        bench = get_bench(detail.contest.body_id, on)
        if detail.office_id is None:
            places |= _plan_ordinary(bench, waiting)
        else:
            places |= {option.id: plan_place(bench, option, bench.seat(detail.office_id)) for option in waiting}
    return [places[option.id] for option in elected]


def plan_place(bench: Bench, option: ContestOption, seat: Seat) -> Place:
    """Return from when a person takes this seat: after its running term, and once its organisation has room."""
    latest = bench.latest(seat)
    if latest and latest.appointment.user_id == option.user_id and (latest.last_day is None or bench.is_promised(seat)):
        return Place(option, seat, latest.appointment.valid_from, sits_already=True, appointment=latest.appointment)
    days = [bench.free_from(seat)]
    for colleague in list_in_the_way(bench, option, seat):
        if colleague.last_day is not None:
            days.append(colleague.last_day + ONE_DAY)
    return Place(option, seat, max(days))


def list_in_the_way(bench: Bench, option: ContestOption, seat: Seat | None) -> list[Tenure]:
    """Return the tenures of colleagues that must end before the person's organisation has room for it in ``seat``."""
    if not bench.body.most_seats or option.user_id is None:
        return []
    in_the_way = []
    for member_id in sorted(list_organisations([option.user_id], bench.day).get(option.user_id, ())):
        colleagues: dict[int, list[Tenure]] = {}
        for tenure in bench.tenures:
            is_replaced = seat is not None and tenure.appointment.seat_id == seat.id
            if member_id in tenure.members and tenure.appointment.user_id != option.user_id and not is_replaced:
                colleagues.setdefault(tenure.appointment.user_id, []).append(tenure)
        first_to_leave = sorted(colleagues.values(), key=lambda tenures: tenures[-1].last_day or date.max)
        too_many = max(len(colleagues) + 1 - bench.body.most_seats, 0)
        for tenures in first_to_leave[:too_many]:
            in_the_way += tenures
    return in_the_way


def _plan_ordinary(bench: Bench, elected: Sequence[ContestOption]) -> dict[int, Place]:
    """Return, by option id, an ordinary seat for each person: the own one, or else the first that comes free."""
    colleges = {college.id: college.code for college in list_colleges()}
    acts_for = list_organisations([option.user_id for option in elected if option.user_id], bench.day)
    free = bench.coming_free
    seats: dict[int, Seat | None] = {option.id: _find_own_seat(bench, option) for option in elected}
    # Those who must follow a colleague choose first, or somebody elected before them could take that seat.
    for follows_colleague in (True, False):
        for option in elected:
            if seats[option.id] is not None:
                continue
            offered = [seat for seat in free if seat not in seats.values()]
            if follows_colleague:
                of_colleagues = {tenure.appointment.seat_id for tenure in list_in_the_way(bench, option, None)}
                offered = [seat for seat in offered if seat.id in of_colleagues]
            members = acts_for.get(option.user_id or 0, set())
            seats[option.id] = _choose_seat(bench, offered, option.college, colleges, members)

    places = {}
    for option in elected:
        if seat := seats[option.id]:
            places[option.id] = _after_own_office(bench, plan_place(bench, option, seat))
        else:
            members = acts_for.get(option.user_id or 0, set())
            barred = [other for other in free if other not in seats.values() and not _is_open_to(other, members)]
            places[option.id] = Place(option, None, bench.day, barred_seats=tuple(barred))
    return places


def _after_own_office(bench: Bench, place: Place) -> Place:
    """Let an officer who was elected to an ordinary seat serve out the last weeks of the office first.

    A longer term gives way: the seat cannot stay for years with somebody who was not elected to it.
    """
    if place.sits_already:
        return place
    days = [tenure.last_day + ONE_DAY for tenure in bench.tenures_of(place.option.user_id) if tenure.last_day]
    soon = [day for day in days if day <= place.begins + SOON]
    return replace(place, begins=max([place.begins, *soon]))


def _find_own_seat(bench: Bench, option: ContestOption) -> Seat | None:
    for seat in bench.ordinary:
        latest = bench.latest(seat)
        if latest and latest.appointment.user_id == option.user_id:
            return seat
    return None


def _choose_seat(
    bench: Bench, free: Sequence[Seat], college: str, colleges: dict[int, str], members: Collection[int]
) -> Seat | None:
    """Return the seat that best fits a person of this college who acts for these members, or None.

    Of those that come free first, seats set aside for the person's college or member are preferred, which leaves the
    open ones for others.
    """
    offered = [
        seat for seat in free if _is_open_to(seat, members) and colleges.get(seat.college_id or 0, "") in {college, ""}
    ]
    offered.sort(key=lambda seat: (bench.free_from(seat), seat.college_id is None, seat.member_id is None))
    return offered[0] if offered else None


def _is_open_to(seat: Seat, members: Collection[int]) -> bool:
    return seat.member_id is None or seat.member_id in members


def is_given_by(decision: Decision, appointment: Appointment, gave_way: str) -> bool:
    """Return whether the election made this appointment. Where an earlier one simply went on, it gave nothing."""
    return bool(gave_way) or appointment.document.endswith(f" {decision.number}")
