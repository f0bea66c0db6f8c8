"""Giving seats to those who were elected, and taking them back."""

from contextlib import suppress
from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_chairs, tell_ended
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import add_user, appoint, ask_or_tell
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person, is_usable_address
from govern.people.accounts.queries.people import get_appointment_label
from govern.people.accounts.queries.questions import has_accepted_nothing
from govern.people.accounts.rules.appointments import Awaits, Ending
from govern.people.bodies.actions.seats import add_elected_seat
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import count_ordinary_seats, get_body_by_id
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.elections.actions.handover import (
    Earlier,
    check_owner,
    make_way,
    note_terms,
    read_terms,
    restore_terms,
)
from govern.voting.elections.models import ContestOption, Seating
from govern.voting.elections.queries.contests import ContestDetail, get_contest
from govern.voting.elections.queries.seats import (
    Place,
    elected_of,
    find_account,
    is_given_by,
    list_given,
    plan_place,
    plan_seats,
)
from govern.voting.elections.queries.tenures import get_bench
from govern.voting.elections.rules.freezing import particulars_of
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import lock_vote


def seat_winners(actor: Actor, decision: Decision) -> None:
    """Seat every winner who can be seated. The others wait, and the secretariat is asked to see to them.

    It refuses nothing, because a result must be declared whatever has become of the seats.
    """
    detail = lock_body(decision)
    # Once somebody has declined, this only seats whoever moves up.
    if elected_of(decision, detail) and not detail.declined:
        _add_announced_seats(actor, detail)
    for place in plan_seats(decision, detail, today_here()):
        _seating_of(place.option)
        account = find_account(place.option)
        # Only a person may open an account again that was closed.
        if account is not None and not account.active:
            continue
        with suppress(RuleBrokenError), db.session.begin_nested():
            _seat(actor, decision, place)


def _add_announced_seats(actor: Actor, detail: ContestDetail) -> None:
    """Add the seats that the ballot said it would add, as far as the body still lacks them."""
    announced = particulars_of(detail.frozen).get("new_seats", 0)
    if not announced:
        return
    body = get_body_by_id(detail.contest.body_id or 0)
    lacking = detail.contest.seats - count_ordinary_seats(body.id)
    for _seat_number in range(min(announced, lacking)):
        add_elected_seat(actor, body)


def seat_elected(actor: Actor, decision: Decision, *, on: date) -> list[Place]:
    """Seat those elected who have no seat yet, from ``on`` at the earliest, and return the places of all.

    Refuse if one of them cannot be seated.
    """
    detail = _lock_in_force(decision)
    places = plan_seats(decision, detail, on)
    for place in places:
        _seat(actor, decision, place)
    return places


def seat_one(actor: Actor, decision: Decision, label: str, *, seat_id: int | None, email: str = "") -> None:
    """Seat a winner who waits, or let one whose term is still to begin take a seat that has come free before.

    ``seat_id`` counts only where the election names no office. ``email`` is for somebody without an account.
    """
    detail = _lock_in_force(decision)
    today = today_here()
    place = next((place for place in plan_seats(decision, detail, today) if place.label == label), None)
    if place is None or (place.sits_already and not _is_to_begin(place, today)):
        raise RuleBrokenError(_("%(name)s is not waiting to be assigned a seat.", name=label))
    if place.sits_already:
        _unseat(actor, decision, place, document=_("Start of term brought forward"))
    elif find_account(place.option) is None:
        if not is_usable_address(email):
            raise InputError(_("Enter the email address of %(name)s, who has no account yet.", name=label))
        place.option.email = email.strip()
    bench = get_bench(detail.contest.body_id or 0, today)
    wanted = detail.office_id or seat_id or (place.seat and place.seat.id)
    if wanted not in {seat.id for seat in bench.seats}:
        raise InputError(_("Choose the seat that %(name)s will take.", name=label))
    _seat(actor, decision, plan_place(bench, place.option, bench.seat(wanted)))


def _is_to_begin(place: Place, today: date) -> bool:
    return place.appointment is not None and place.appointment.ended_at is None and place.begins > today


def unseat_winners(actor: Actor, decision: Decision) -> list[str]:
    """Take back the seats of an annulled election, and return a sentence for everybody who leaves or returns."""
    detail = lock_body(decision)
    document = _("Decision %(number)s has been annulled.", number=decision.number)
    sentences = []
    for place in list_given(decision, detail).values():
        sentences += _unseat(actor, decision, place, document=document)
    for option in detail.options:
        drop_seating(option)
    return sentences


def _lock_in_force(decision: Decision) -> ContestDetail:
    if lock_vote(decision.vote_id).annulled_at is not None:
        raise RuleBrokenError(_("This election was annulled, so no seats can be assigned."))
    return lock_body(decision)


def lock_body(decision: Decision) -> ContestDetail:
    """Return the contest, and lock its body so that two elections cannot give the same seat."""
    detail = get_contest(decision.vote_id)
    if detail.contest.body_id is not None:
        db.session.refresh(get_body_by_id(detail.contest.body_id), with_for_update=True)
    return detail


def _seating_of(option: ContestOption) -> Seating:
    seating = db.session.get(Seating, option.id)
    if seating is None:
        seating = Seating(option_id=option.id)
        db.session.add(seating)
        db.session.flush()
    return seating


def drop_seating(option: ContestOption) -> None:
    if seating := db.session.get(Seating, option.id):
        db.session.delete(seating)
        db.session.flush()


def _seat(actor: Actor, decision: Decision, place: Place) -> None:
    """Give a planned place to its person, unless that is done. Refuse where seat or account is missing."""
    seating = _seating_of(place.option)
    if seating.seat_id is not None:
        return
    if place.seat is None:
        raise RuleBrokenError(
            _("There is no vacant seat for %(name)s. End an appointment, or add a seat.", name=place.label)
        )
    appointment = place.appointment
    if appointment is None:
        appointment, seating.gave_way = _appoint(actor, decision, place, place.seat)
    seating.seat_id = place.seat.id
    seating.appointment_id = appointment.id
    db.session.flush()
    given = {"name": place.label, "seat": place.seat.id, "again": place.sits_already}
    record(actor, "elected.seated", "decision", decision.id, after={"from": place.begins, "seats": [given]})


def _appoint(actor: Actor, decision: Decision, place: Place, seat: Seat) -> tuple[Appointment, str]:
    """Appoint or invite the person. Return the appointment, and the terms that gave way as they were before."""
    person = find_account(place.option)
    awaits = None
    if person is None:
        person = _open_account(actor, place.option)
        # Accepting proves that the address is right.
        awaits = Awaits.PERSON
    elif has_accepted_nothing(person.id):
        awaits = Awaits.PERSON
    bench = get_bench(seat.body_id, today_here())
    check_owner(bench, person, seat)
    gave_way = make_way(actor, bench, place.option, seat, place.begins)
    appointment = appoint(
        actor,
        person,
        Capacity.SEAT,
        seat.role,
        valid_from=place.begins,
        seat_id=seat.id,
        document=in_cluster_language(_("Decision %(number)s", number=decision.number)),
        awaits=awaits,
    )
    # A term that is only renewed has not ended for anybody.
    earlier = [term.appointment for term in gave_way]
    ended = [old for old in earlier if (old.user_id, old.seat_id) != (person.id, seat.id)]
    given_up = [old for old in ended if old.user_id == person.id]
    if awaits is None:
        mails.appointed(person, appointment, get_appointment_label(appointment), given_up=given_up)
    else:
        ask_or_tell(actor, person, appointment)
    tell_chairs(actor, began=[appointment], ended=ended)
    return appointment, note_terms(gave_way)


def _open_account(actor: Actor, option: ContestOption) -> User:
    """Find or add the account of a winner who was entered by name and address."""
    if not option.email:
        raise RuleBrokenError(_("Enter the email address of %(name)s, who has no account yet.", name=option.label))
    person = find_person(option.email, option.label) or add_user(actor, email=option.email, name=option.label)
    if any(other.user_id == person.id for other in get_contest(option.vote_id).options):
        raise RuleBrokenError(_("This email address and name belong to another candidate."))
    option.user_id = person.id
    option.email = ""
    return person


def take_back(
    actor: Actor, decision: Decision, place: Place, *, document: str, ending: Ending = Ending.SERVED
) -> tuple[Appointment | None, list[Earlier]]:
    """End the term that the election gave. Return it, unless it was over, and the terms that had given way to it."""
    appointment = place.appointment
    seating = db.session.get(Seating, place.option.id)
    gave_way = seating.gave_way if seating else ""
    drop_seating(place.option)
    if appointment is None or not is_given_by(decision, appointment, gave_way):
        return None, []
    has_run_out = appointment.valid_to is not None and appointment.valid_to < today_here()
    if appointment.ended_at is not None or has_run_out:
        return None, read_terms(gave_way)
    # Somebody who could act in the seat has held it, unless they decline by its first day.
    has_held = appointment.awaits is None and appointment.valid_from < today_here()
    end_appointment(
        actor,
        appointment,
        document=in_cluster_language(document),
        ending=Ending.SERVED if has_held else ending,
    )
    return appointment, read_terms(gave_way)


def _unseat(actor: Actor, decision: Decision, place: Place, *, document: str) -> list[str]:
    """End the term that the election gave, let those who gave way to it go on, and return a sentence for each."""
    ended, gave_way = take_back(actor, decision, place, document=document)
    if place.seat is None:
        return []
    sentences: list[str] = []
    if ended is not None:
        tell_ended(actor, [ended])
        tell_chairs(actor, ended=[ended])
        names = {"name": ended.user.name, "seat": place.seat.label}
        if ended.valid_from <= today_here():
            sentences.append(_("%(name)s no longer holds the seat %(seat)s.", **names))
        else:
            sentences.append(_("%(name)s will not take up the seat “%(seat)s”.", **names))
    return sentences + restore_terms(actor, place.seat.body_id, gave_way)
