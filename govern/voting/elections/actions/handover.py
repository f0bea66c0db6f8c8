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
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_ended
from govern.people.accounts.actions.appointments import end_before, resume
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import appoint, ask_or_tell, check_seat_owner
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment_label
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.actions.seats import check_sitter
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import day_here, today_here
from govern.voting.elections.models import ContestOption, Seating
from govern.voting.elections.queries.seats import list_in_the_way
from govern.voting.elections.queries.slates import is_any_of_slate
from govern.voting.elections.queries.tenures import ONE_DAY, Bench, get_bench


class Earlier(NamedTuple):
    """The last days of an appointment before it gave way.

    ``ended``: it was ended at an instant, not given a last day. ``elected``: it rested on an election.
    """

    appointment_id: int
    valid_to: date | None
    term_to: date | None
    ended: bool
    elected: bool

    @property
    def appointment(self) -> Appointment:
        return db.session.get_one(Appointment, self.appointment_id)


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
        is_renewed = appointment.user_id == option.user_id and appointment.seat_id == seat.id
        # The hours before the result stay the holder's, who may have voted or sat in a meeting in them.
        ends_now = has_not_run or (begins == bench.day and not is_renewed)
        changed.append(
            Earlier(
                appointment.id,
                appointment.valid_to,
                appointment.term_to,
                ended=ends_now,
                elected=rests_on_election(appointment),
            )
        )
        if ends_now:
            end_appointment(actor, appointment)
        else:
            end_before(actor, appointment, begins)
        if appointment.user_id != option.user_id:
            ended_of[appointment.user_id].append(appointment)
    for ended in ended_of.values():
        successor = option.label if ended[0].seat_id == seat.id else ""
        tell_ended(actor, ended, successor=successor)
    return changed


def rests_on_election(appointment: Appointment) -> bool:
    statement = select(Seating.option_id).where(Seating.appointment_id == appointment.id, Seating.gave_way != "")
    return db.session.scalar(statement.limit(1)) is not None or is_any_of_slate([appointment.id])


def note_terms(terms: Sequence[Earlier]) -> str:
    """Return the terms as ``Seating.gave_way`` stores them."""
    return canonical_text([term._asdict() for term in terms])


def read_terms(gave_way: str) -> list[Earlier]:
    """Return the terms that ``note_terms`` has stored."""
    terms = []
    for noted in loads(gave_way or "[]"):
        days = {"valid_to": _day(noted["valid_to"]), "term_to": _day(noted["term_to"])}
        terms.append(Earlier(**noted | days))
    return terms


def restore_terms(actor: Actor, body_id: int, terms: Sequence[Earlier], *, unbroken: bool = False) -> list[str]:
    """Let the terms go on that gave way, where seat, person and limit still allow it. Return a sentence for each.

    ``unbroken``: they should never have ended, so they also get back the days in between.
    """
    sentences: list[str] = []
    for earlier in terms:
        appointment = earlier.appointment
        bench = get_bench(body_id, today_here())
        if not _can_go_on(bench, appointment, earlier):
            continue
        with suppress(RuleBrokenError), db.session.begin_nested():
            _restore(actor, bench, appointment, earlier, unbroken=unbroken)
            seat = bench.seat(appointment.seat_id)
            sentences.append(_("%(name)s keeps the seat %(seat)s.", name=appointment.user.name, seat=seat.label))
    # A chair may hold the seat by two appointments.
    return list(dict.fromkeys(sentences))


def _day(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


def _is_rival(one: Appointment, other: Appointment) -> bool:
    """Return whether two terms in a body exclude each other: two people in one seat, or one person in two."""
    return (one.seat_id == other.seat_id) != (one.user_id == other.user_id)


def _can_go_on(bench: Bench, appointment: Appointment, earlier: Earlier) -> bool:
    """Return whether the term would still run, and neither the seat nor its holder has moved on since."""
    was_ended_by_others = appointment.ended_at is not None and not earlier.ended
    has_run_out = earlier.valid_to is not None and earlier.valid_to < bench.day
    # That election may have been annulled since, or its seat declined.
    has_lost_ground = earlier.elected and not rests_on_election(appointment)
    if was_ended_by_others or has_run_out or has_lost_ground or not appointment.user.active:
        return False
    for tenure in bench.tenures:
        other = tenure.appointment
        ends_before = other.valid_to is not None and other.valid_to < appointment.valid_from
        begins_after = earlier.valid_to is not None and other.valid_from > earlier.valid_to
        if _is_rival(other, appointment) and not ends_before and not begins_after:
            return False
    return True


def _was_interrupted(bench: Bench, appointment: Appointment) -> bool:
    """Return whether a term that gave way cannot simply go on, because the record would then be untrue.

    That is so after a night out of office, and once its seat has had another holder or its holder another seat.
    """
    if appointment.valid_from > bench.day:
        return False
    if appointment.ended_at is not None:
        out_from = day_here(appointment.ended_at)
    elif appointment.valid_to is not None:
        out_from = appointment.valid_to + ONE_DAY
    else:
        return False
    if out_from != bench.day:
        return out_from < bench.day
    for term in list_terms(body_id=bench.body.id):
        came_later = term.first == bench.day and term.appointment.id > appointment.id
        if came_later and _is_rival(term.appointment, appointment):
            return True
    return False


def _had_successor(bench: Bench, appointment: Appointment) -> bool:
    """Return whether the register gives the seat to somebody else, or its holder another, since this term began."""
    later = [term.appointment for term in list_terms(body_id=bench.body.id) if term.first > appointment.valid_from]
    return any(_is_rival(other, appointment) for other in later if other.valid_from <= bench.day)


def _restore(actor: Actor, bench: Bench, appointment: Appointment, earlier: Earlier, *, unbroken: bool) -> None:
    """Give a term its last days back. If it was interrupted, the record keeps that gap."""
    first_day = max(bench.day, appointment.valid_from)
    if not _was_interrupted(bench, appointment) or (unbroken and not _had_successor(bench, appointment)):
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
    # Somebody who was only staying on does so again. No term may end before it begins.
    again.term_to = max(earlier.term_to, first_day) if earlier.term_to else None
    db.session.flush()
    _carry_over(appointment, again, bench)
    if again.awaits is None:
        mails.appointed(appointment.user, again, get_appointment_label(again), again=True)
    elif again.awaits is not Awaits.INVITATION:  # the secretariat chooses when to invite an imported holder
        ask_or_tell(actor, appointment.user, again)


def _carry_over(interrupted: Appointment, again: Appointment, bench: Bench) -> None:
    """Let the body's other elections refer to the rest of the term, so that annulling one of them reaches it."""
    of_body = select(Seating).where(Seating.seat_id.in_([seat.id for seat in bench.seats]))
    for seating in db.session.scalars(of_body).all():
        if seating.appointment_id == interrupted.id:
            seating.appointment_id = again.id
        terms = read_terms(seating.gave_way)
        for position, term in enumerate(terms):
            if term.appointment_id == interrupted.id:
                terms[position] = term._replace(appointment_id=again.id)
                seating.gave_way = note_terms(terms)
    db.session.flush()
