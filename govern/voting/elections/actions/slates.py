"""Seat all whom an election outside Govern has elected, in one step, and take that back."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from datetime import datetime

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_chairs, tell_ended
from govern.people.accounts.actions.appointments import check_sole_holder, describe_next_offices, end_before
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import appoint, ask_or_tell, check_seat_owner, has_signed_in
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment_label, get_user, list_held
from govern.people.accounts.queries.term_dates import dates_of_term
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.rules.appointments import Awaits, Ending
from govern.people.accounts.signals import past_corrected
from govern.people.bodies.actions.seats import check_sitter
from govern.people.bodies.queries import get_seat
from govern.services.audit.actions import record
from govern.services.cluster.queries import day_here, today_here
from govern.voting.elections.actions.handover import Earlier, note_terms, read_terms, restore_terms, rests_on_election
from govern.voting.elections.models import SlateTerm
from govern.voting.elections.queries.slates import check_not_begun_since, list_giving_way
from govern.voting.elections.rules.slates import Elected


def seat_slate(
    actor: Actor, documents: Mapping[Elected, str], *, invites: bool, handover_at: datetime | None = None
) -> list[Appointment]:
    """End the terms that give way, then begin the new ones, so that limits apply to the result. Return the new terms.

    ``documents``: the slate, each term with the document that it rests on.
    Without ``invites``, the secretariat chooses when the elected hear of it, and until then they keep their own terms.
    ``handover_at``: the instant, on the first day, until which the outgoing holders were still in office.
    """
    slate = list(documents)
    for body in sorted({get_seat(each.seat_id).body for each in slate}, key=lambda body: body.id):
        db.session.refresh(body, with_for_update=True)
    giving_way = list_giving_way(slate)
    if not invites:
        giving_way = {held: each for held, each in giving_way.items() if _is_relieved_at_once(held, each)}
    check_not_begun_since(giving_way)
    # Asked first, because the seat that somebody gives up may be all that they have accepted.
    awaited = {each: _choose_awaited(get_user(each.user_id)) if invites else Awaits.INVITATION for each in slate}

    gave_way: dict[Elected, list[Earlier]] = defaultdict(list)
    for held, elected in giving_way.items():
        gave_way[elected].append(_give_way(actor, held, elected, handover_at))
    began = []
    for elected in slate:
        appointment = _begin(actor, elected, documents[elected], awaited[elected])
        db.session.add(SlateTerm(appointment_id=appointment.id, gave_way=note_terms(gave_way[elected])))
        began.append(appointment)
    db.session.flush()

    already_told: set[int] = set()
    if invites:
        _tell_elected(actor, began, giving_way)
        already_told = {each.user_id for each in slate}
    _tell_outgoing(actor, giving_way, already_told=already_told)
    return began


def _is_relieved_at_once(held: Appointment, elected: Elected) -> bool:
    # Lists often name the day of the election as the last of one holder and the first of the next.
    return held.user_id != elected.user_id and held.valid_to != elected.first_day


def _choose_awaited(person: User) -> Awaits | None:
    """Let those accept first whose address nothing has confirmed yet."""
    has_accepted = any(held.awaits is None for held, _label in list_held(person.id, today_here()))
    if person.active and (has_accepted or has_signed_in(person)):
        return None
    return Awaits.PERSON


def _is_renewed(held: Appointment, elected: Elected) -> bool:
    return (held.user_id, held.seat_id) == (elected.user_id, elected.seat_id)


def _give_way(actor: Actor, held: Appointment, elected: Elected, handover_at: datetime | None) -> Earlier:
    """End a term, and return it as it was."""
    has_not_run = held.valid_from >= elected.first_day
    hands_over = handover_at is not None and day_here(handover_at) == elected.first_day
    ends_at_instant = held.ended_at is None and (has_not_run or (hands_over and not _is_renewed(held, elected)))
    earlier = Earlier(held.id, held.valid_to, held.term_to, ended=ends_at_instant, elected=rests_on_election(held))
    if not ends_at_instant:
        end_before(actor, held, elected.first_day)
        return earlier
    end_appointment(actor, held)
    if not has_not_run:
        # They chaired, or sat in, the meeting that replaced them.
        held.ended_at = handover_at
        db.session.flush()
    return earlier


def _begin(actor: Actor, elected: Elected, document: str, awaits: Awaits | None) -> Appointment:
    person = get_user(elected.user_id)
    seat = get_seat(elected.seat_id)
    # The limits must hold today, and not only on the first day.
    day = max(elected.first_day, today_here())
    check_seat_owner(person, seat.id, day)
    check_sitter(person.id, seat.id, day)
    appointment = appoint(
        actor,
        person,
        Capacity.SEAT,
        seat.role,
        valid_from=elected.first_day,
        valid_to=elected.last_day,
        seat_id=seat.id,
        document=document,
        awaits=awaits,
    )
    appointment.valid_to = None if elected.stays else elected.last_day
    appointment.term_to = elected.last_day if elected.stays else None
    db.session.flush()
    return appointment


def _tell_elected(actor: Actor, began: Sequence[Appointment], ended: Collection[Appointment]) -> None:
    """Write one email to each of them, and one to a chair who goes on."""
    seats_kept = {(appointment.user_id, appointment.seat_id) for appointment in began}
    left = [held for held in ended if (held.user_id, held.seat_id) not in seats_kept]
    for appointment in began:
        person = appointment.user
        if appointment.awaits is None:
            given_up = [held for held in left if held.user_id == person.id]
            mails.appointed(person, appointment, get_appointment_label(appointment), given_up=given_up)
        else:
            # An invitation that they still have says nothing of the seat.
            ask_or_tell(actor, person, appointment, again=True)
    tell_chairs(actor, began=began, ended=left)


def _tell_outgoing(actor: Actor, giving_way: dict[Appointment, Elected], *, already_told: Collection[int]) -> None:
    ended_of: dict[User, list[Appointment]] = defaultdict(list)
    for held in giving_way:
        if held.user_id not in already_told:
            ended_of[held.user].append(held)
    for person, ended in ended_of.items():
        successor = get_user(giving_way[ended[0]].user_id)
        tell_ended(actor, ended, successor=successor.name, more=describe_next_offices(person))


def list_gave_way(appointment_ids: Collection[int]) -> list[Earlier]:
    """Return the terms that ended for those of these appointments that a slate gave, as they were before."""
    statement = select(SlateTerm.gave_way).where(SlateTerm.appointment_id.in_(appointment_ids))
    stored = db.session.scalars(statement.order_by(SlateTerm.appointment_id))
    return [earlier for gave_way in stored for earlier in read_terms(gave_way)]


def forget_slate(appointment_ids: Collection[int]) -> list[Earlier]:
    """Let these appointments no longer rest on an election, and return the terms that gave way to them."""
    gave_way = list_gave_way(appointment_ids)
    for term in db.session.scalars(select(SlateTerm).where(SlateTerm.appointment_id.in_(appointment_ids))).all():
        db.session.delete(term)
    db.session.flush()
    return gave_way


def unseat_slate(actor: Actor, began: Sequence[Appointment], *, document: str, by_mistake: bool) -> list[str]:
    """End the terms of a slate, let the former holders go on, and return a sentence for each.

    ``by_mistake``: the entry was wrong, so the register is put back as it was. Otherwise the days served stay in it.
    """
    gave_way = forget_slate([appointment.id for appointment in began])
    today = today_here()
    ended = []
    sentences: list[str] = []
    for appointment in began:
        has_run_out = appointment.valid_to is not None and appointment.valid_to < today
        if appointment.ended_at is not None or has_run_out:
            continue
        end_appointment(actor, appointment, document=document, ending=Ending.MISTAKE if by_mistake else Ending.SERVED)
        ended.append(appointment)
    restored = _restore_holders(actor, gave_way, by_mistake=by_mistake)

    for appointment in ended:
        # Whoever was only elected again has just heard that their old term goes on.
        if any(held.seat_id == appointment.seat_id for held, _label in list_held(appointment.user_id, today)):
            continue
        tell_ended(actor, [appointment])
        seat = get_seat(appointment.seat_id or 0)
        sentences.append(_("%(name)s no longer holds the seat %(seat)s.", name=appointment.user.name, seat=seat.label))
    return sentences + restored


def _restore_holders(actor: Actor, gave_way: Sequence[Earlier], *, by_mistake: bool) -> list[str]:
    """Let the terms go on that gave way to a slate, and return a sentence for each."""
    sentences = []
    past_terms = defaultdict(list)
    for earlier in gave_way:
        held = earlier.appointment
        has_run_out = earlier.valid_to is not None and earlier.valid_to < today_here()
        was_ended_by_others = held.ended_at is not None and not earlier.ended
        if not has_run_out and not was_ended_by_others:
            sentences += restore_terms(actor, get_seat(held.seat_id or 0).body_id, [earlier], unbroken=by_mistake)
        elif by_mistake:
            # A chair of earlier releases holds the seat by two appointments, which are one term.
            past_terms[held.seat_id, held.user_id, held.valid_from].append(earlier)
    for term in past_terms.values():
        # Somebody else may have been given those days since.
        with suppress(RuleBrokenError), db.session.begin_nested():
            _give_days_back(actor, term)
    return list(dict.fromkeys(sentences))


def _give_days_back(actor: Actor, term: Sequence[Earlier]) -> None:
    """Put the end of a term that is over by now back to where it was, in each of its appointments."""
    appointments = [earlier.appointment for earlier in term]
    for held, earlier in zip(appointments, term, strict=True):
        held.valid_to = earlier.valid_to
        if earlier.ended:
            held.ended_at = None
            held.ending = None
    db.session.flush()
    for listed in list_terms(seat_id=appointments[0].seat_id):
        if listed.appointment in appointments:
            check_sole_holder(listed.appointment, dates_of_term(listed.appointment))
    for held in appointments:
        record(actor, "appointment.resumed", "appointment", held.id, after={"last_day": held.valid_to})
        past_corrected.send(held)
