"""Terms that give way to an elected person, and go on if that person declines or the election is annulled."""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from json import loads
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.announcements import tell_ended
from govern.people.accounts.actions.appointments import end_before, resume
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import appoint, ask_or_tell, check_seat_owner
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.actions.seats import check_sitter
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import today_here
from govern.voting.elections.models import ContestOption, Seating
from govern.voting.elections.queries.seats import list_in_the_way
from govern.voting.elections.queries.tenures import ONE_DAY, Bench, get_bench


class Earlier(NamedTuple):
    """The last days of an appointment before it gave way.

    ``ended``: it had not run for a day, so it was ended. ``elected``: it rested on an election.
    """

    appointment_id: int
    valid_to: date | None
    term_to: date | None
    ended: bool
    elected: bool


def check_owner(bench: Bench, person: User, seat: Seat) -> None:
    """Refuse a seat that belongs to another member, unless the person holds it already."""
    if all(tenure.appointment.user_id != person.id for tenure in bench.tenures_in(seat)):
        check_seat_owner(person, seat.id, bench.day)


def make_way(actor: Actor, bench: Bench, option: ContestOption, seat: Seat, begins: date) -> list[Earlier]:
    """End what cannot go on once the person takes the seat, tell the holders, and return the terms as they were.

    These are the term of the seat's holder, the person's other seat in the body, and the seats of colleagues who only
    stay on after their terms and would put the organisation over its limit.
    """
    staying_on = [tenure for tenure in list_in_the_way(bench, option, seat) if tenure.ends_before(begins)]
    tenures = [*bench.tenures_in(seat), *bench.tenures_of(option.user_id), *staying_on]
    changed = []
    ended_of: dict[int, list[Appointment]] = defaultdict(list)
    for appointment in dict.fromkeys(tenure.appointment for tenure in tenures):
        if appointment.valid_to is not None and appointment.valid_to < begins:
            continue
        has_not_run = appointment.valid_from >= begins
        changed.append(
            Earlier(
                appointment.id,
                appointment.valid_to,
                appointment.term_to,
                ended=has_not_run,
                elected=_rests_on_election(appointment),
            )
        )
        if has_not_run:
            end_appointment(actor, appointment)
        else:
            end_before(actor, appointment, begins)
        if appointment.user_id != option.user_id:
            ended_of[appointment.user_id].append(appointment)
    for ended in ended_of.values():
        successor = option.label if ended[0].seat_id == seat.id else ""
        tell_ended(actor, ended, successor=successor)
    return changed


def _rests_on_election(appointment: Appointment) -> bool:
    statement = select(Seating.option_id).where(Seating.appointment_id == appointment.id, Seating.gave_way != "")
    return db.session.scalar(statement.limit(1)) is not None


def note_terms(terms: Sequence[Earlier]) -> str:
    """Return the terms as ``Seating.gave_way`` stores them."""
    return canonical_text([term._asdict() for term in terms])


def restore_terms(actor: Actor, body_id: int, gave_way: str) -> list[str]:
    """Let the terms go on that gave way, where seat, person and limit still allow it. Return a sentence for each."""
    sentences: list[str] = []
    for noted in loads(gave_way or "[]"):
        earlier = Earlier(**noted | {"valid_to": _day(noted["valid_to"]), "term_to": _day(noted["term_to"])})
        appointment = db.session.get_one(Appointment, earlier.appointment_id)
        bench = get_bench(body_id, today_here())
        if not _can_go_on(bench, appointment, earlier):
            continue
        with suppress(RuleBrokenError), db.session.begin_nested():
            _restore(actor, appointment, earlier)
            seat = bench.seat(appointment.seat_id)
            sentences.append(_("%(name)s keeps the seat %(seat)s.", name=appointment.user.name, seat=seat.label))
    # A chair may hold the seat by two appointments.
    return list(dict.fromkeys(sentences))


def _day(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


def _can_go_on(bench: Bench, appointment: Appointment, earlier: Earlier) -> bool:
    """Return whether the term would still run, and neither the seat nor its holder has moved on since."""
    was_ended_by_others = appointment.ended_at is not None and not earlier.ended
    has_run_out = earlier.valid_to is not None and earlier.valid_to < bench.day
    # That election may have been annulled since, or its seat declined.
    has_lost_ground = earlier.elected and not _rests_on_election(appointment)
    if was_ended_by_others or has_run_out or has_lost_ground or not appointment.user.active:
        return False
    for tenure in bench.tenures:
        other = tenure.appointment
        shares_one = (other.seat_id == appointment.seat_id) != (other.user_id == appointment.user_id)
        ends_before = other.valid_to is not None and other.valid_to < appointment.valid_from
        if shares_one and not ends_before:
            return False
    return True


def _restore(actor: Actor, appointment: Appointment, earlier: Earlier) -> None:
    """Give a term its last days back. If its holder has been out for a day or more, the record keeps that gap."""
    today = today_here()
    first_day = max(today, appointment.valid_from)
    if appointment.valid_to is None or appointment.valid_to >= today - ONE_DAY:
        check_sitter(appointment.user_id, appointment.seat_id or 0, first_day)
        resume(actor, appointment, valid_to=earlier.valid_to, term_to=earlier.term_to)
        return
    again = appoint(
        actor,
        appointment.user,
        appointment.kind,
        appointment.role,
        valid_from=first_day,
        seat_id=appointment.seat_id,
        document=appointment.document,
        awaits=appointment.awaits,
    )
    again.valid_to = earlier.valid_to
    again.term_to = earlier.term_to
    db.session.flush()
    ask_or_tell(actor, appointment.user, again)
