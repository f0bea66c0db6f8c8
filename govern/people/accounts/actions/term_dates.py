"""Correct the dates of a term of office. Rolls that are frozen, and votes that were cast, stay as they are."""

from secrets import token_hex

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions.announcements import list_readers
from govern.people.accounts.actions.appointment_days import plan_days
from govern.people.accounts.actions.appointments import check_sole_holder, take_role_of_seat
from govern.people.accounts.actions.ending import check_not_last_one, note_resignation
from govern.people.accounts.actions.inviting import release_office, send_invitation
from govern.people.accounts.actions.mails import ROLE_NAMES, appointment_text
from govern.people.accounts.actions.people import ask_or_tell, check_mandate, check_seat_owner
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.accounts.models import Appointment, TermRequest
from govern.people.accounts.queries.people import get_appointment_label, list_staff
from govern.people.accounts.queries.term_dates import (
    dates_of_term,
    find_term_request,
    is_elected_term,
    list_appointments_of_term,
    stays_until_followed,
)
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.queries.validity import lost_by
from govern.people.accounts.rules.appointments import AGREED_FIRST, KINDS_WITH_TARGET, Awaits, Ending, must_confirm
from govern.people.accounts.rules.term_dates import TermDates, check_new_dates, list_added_days
from govern.people.accounts.second_person import describe_term_request
from govern.people.bodies.models import Seat
from govern.second_person import NOTHING_WAITS, check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Quote


def correct_term(actor: Actor, appointment: Appointment, new: TermDates, *, reason: str) -> None:
    """Give a term other dates or, if its holder was elected, ask a second person to agree to them."""
    _lock(appointment)
    if find_term_request(appointment) is not None:
        raise RuleBrokenError(_("This has already been requested."))
    _check(actor, appointment, new)
    if not is_elected_term(appointment):
        _apply(actor, appointment, new, reason)
        return
    old = dates_of_term(appointment)
    request = TermRequest(
        appointment_id=appointment.id,
        term_was=old.mark,
        first_day=new.first,
        last_day=new.last,
        reason=reason,
        asked_by_id=actor.user_id,
    )
    db.session.add(request)
    db.session.flush()
    after = _logged(new) | {"reason": reason}
    record(actor, "appointment.correction_asked", "appointment", appointment.id, before=_logged(old), after=after)
    ask_second_person(describe_term_request(request), compare_dates(appointment, old, new))


def agree_to_dates(actor: Actor, appointment: Appointment, *, seen: str) -> None:
    """Correct an elected term as the second person. ``seen``: the ``mark`` of the new dates that the page showed."""
    request = _get_waiting(appointment, seen)
    check_second_person(actor.user_id, request.asked_by_id)
    if actor.user_id == appointment.user_id:
        raise RuleBrokenError(_("This is your own term of office, so somebody else must make this change."))
    if request.term_was != dates_of_term(appointment).mark:
        raise RuleBrokenError(_("The term of office has changed since this request was made. Refuse the request."))
    # Again, because somebody else may have been given the seat since.
    _check(actor, appointment, request.dates)
    _apply(actor, appointment, request.dates, request.reason)
    tell_asker_of_agreement(actor, describe_term_request(request))
    db.session.delete(request)


def keep_dates(actor: Actor, appointment: Appointment, *, seen: str) -> None:
    """Refuse or withdraw the request."""
    request = _get_waiting(appointment, seen)
    record(actor, "appointment.dates_kept", "appointment", appointment.id)
    tell_asker_of_refusal(actor, describe_term_request(request))
    db.session.delete(request)


def _lock(appointment: Appointment) -> None:
    if appointment.seat_id is not None:
        # Two terms of one seat must not both grow into the same gap.
        db.session.get_one(Seat, appointment.seat_id, with_for_update=True)
    db.session.refresh(appointment, with_for_update=True)


def _get_waiting(appointment: Appointment, seen: str) -> TermRequest:
    _lock(appointment)
    request = find_term_request(appointment)
    if request is None:
        raise RuleBrokenError(NOTHING_WAITS)
    if request.dates.mark != seen:
        raise RuleBrokenError(_("The request has changed. Read it, then submit this form again."))
    return request


def _check(actor: Actor, appointment: Appointment, new: TermDates) -> None:
    if appointment.ended_at is not None and (
        appointment.ending not in {None, Ending.SERVED} or appointment.awaits in AGREED_FIRST
    ):
        raise RuleBrokenError(_("This appointment ended before it was accepted. Invite the person again instead."))
    old = dates_of_term(appointment)
    check_new_dates(old, new)
    _check_member_stayed(appointment, new)
    today = today_here()
    if new.end < old.end or new.first > today:
        check_not_last_one(appointment)
    # An imported holder of long ago, or somebody whose data was erased, has no address to invite.
    if _is_revived(appointment, old, new) and appointment.user.email.endswith(".invalid"):
        raise RuleBrokenError(
            _(
                "%(name)s does not have an account. Invite them from the “People” page instead.",
                name=appointment.user.name,
            )
        )
    for added in list_added_days(old, new):
        if actor.user_id == appointment.user_id:
            raise RuleBrokenError(_("This is your own term of office, so somebody else must make this change."))
        if appointment.seat_id is not None:
            _check_seat(appointment, db.session.get_one(Seat, appointment.seat_id), added)
        else:
            _check_role(actor, appointment, added)


def _is_revived(appointment: Appointment, old: TermDates, new: TermDates) -> bool:
    today = today_here()
    was_over = old.end < today or appointment.ended_at is not None
    return was_over and new.end > old.end and new.end >= today


def _check_role(actor: Actor, appointment: Appointment, added: TermDates) -> None:
    """Refuse added days which the actor could not give alone by an invitation."""
    role = appointment.role
    if role is Role.ADMIN and not actor.has(Role.ADMIN):
        raise RuleBrokenError(_("You cannot invite somebody to this role."))
    if must_confirm(role, actor, appointment.user_id, list_staff()):
        raise RuleBrokenError(
            _(
                "The member must confirm this person's right to vote. "
                "Make a new appointment instead of changing the dates."
            )
        )
    check_sole_holder(appointment, added)
    if appointment.member_id is not None:
        check_mandate(appointment.user, role, appointment.member_id, added)


def _check_member_stayed(appointment: Appointment, dates: TermDates) -> None:
    """Refuse days on which the seat would give nothing, because it fell vacant when a member left."""
    day = min(dates.end, max(today_here(), dates.first))
    if db.session.scalar(select(Appointment.id).where(Appointment.id == appointment.id, lost_by(day))) is not None:
        if appointment.member_id is not None:
            raise RuleBrokenError(_("This role ended when the member left and cannot extend beyond that date."))
        raise RuleBrokenError(
            _(
                "This seat fell vacant when a member left, so the term cannot extend beyond the leaving date. "
                "Invite the person again instead."
            )
        )


def _check_seat(appointment: Appointment, seat: Seat, added: TermDates) -> None:
    """Check days that are added to a term as an appointment for those days would be checked."""
    own = list_appointments_of_term(appointment)
    days = {added.first, today_here()}
    for term in list_terms(body_id=seat.body_id, awaited=True):
        days.add(term.first)
        is_own_other_role = term.user.id == appointment.user_id and term.appointment.role is not appointment.role
        if term.appointment.seat_id != seat.id or term.appointment in own or is_own_other_role:
            continue
        held = TermDates(term.first, term.ends)
        if held.overlaps(added):
            raise RuleBrokenError(
                _("%(name)s holds this seat %(days)s. Correct that term first.", name=term.user.name, days=held.words)
            )
    # An organisation can pass its limit of seats on any day on which another term begins.
    for day in sorted(days):
        if added.first <= day <= added.end:
            check_seat_owner(appointment.user, seat.id, day)
            signals.seat_term.get()(appointment.user_id, seat.id, day)


def _apply(actor: Actor, appointment: Appointment, new: TermDates, reason: str) -> None:
    old = dates_of_term(appointment)
    # The invitation, or the whole account, went when the term was ended.
    has_no_way_in = appointment.awaits is Awaits.PERSON or (appointment.awaits is None and not appointment.user.active)
    needs_invitation = _is_revived(appointment, old, new) and has_no_way_in
    for each in list_appointments_of_term(appointment):
        if needs_invitation:
            each.awaits = Awaits.INVITATION
        _set_dates(each, old, new)
        if new.end >= today_here():
            take_role_of_seat(actor, each)
        after = _logged(new) | {"reason": reason}
        record(actor, "appointment.corrected", "appointment", each.id, before=_logged(old), after=after)
    db.session.flush()
    # An earlier first day can reach back before the day on which a member left.
    _check_member_stayed(appointment, new)
    plan_days(appointment)
    signals.roles_changed.send(appointment.user_id)
    signals.past_corrected.send(appointment)
    signals.register_changed.send()
    if needs_invitation:
        _invite_again(actor, appointment)
    _announce(actor, appointment, old, new, reason)


def _invite_again(actor: Actor, appointment: Appointment) -> None:
    user = appointment.user
    was_closed = not user.active
    for each in list_appointments_of_term(appointment):
        release_office(actor, user, each)
    if was_closed:
        # Closing removed the password, and this link lets them choose one.
        send_invitation(actor, user, appointment, again=True)
    else:
        ask_or_tell(actor, user, appointment)


def _set_dates(appointment: Appointment, old: TermDates, new: TermDates) -> None:
    appointment.valid_from = new.first
    if new.last == old.last:
        return
    if stays_until_followed(appointment):
        appointment.term_to = new.last
        return
    full_term = TermDates(new.first, appointment.full_valid_to or appointment.full_term_to)
    if appointment.ended_at is not None and new.end < old.end:
        note_resignation(appointment)
    elif new.last is None or old.end <= full_term.end <= new.end:
        # With the whole term back, a resignation is withdrawn.
        appointment.resigned = False
    appointment.valid_to = new.last
    appointment.term_to = None
    if new.end > old.end and appointment.ended_at is not None:
        appointment.ended_at = None
        appointment.ending = None


def _logged(dates: TermDates) -> dict[str, object]:
    return {"from": dates.first, "last_day": dates.last}


def compare_dates(appointment: Appointment, old: TermDates, new: TermDates) -> Facts:
    return Facts(
        [Fact(_("Role"), name_office(appointment)), Fact(_("Old dates"), old.words), Fact(_("New dates"), new.words)]
    )


def _announce(actor: Actor, appointment: Appointment, old: TermDates, new: TermDates, reason: str) -> None:
    """Tell those who hear of an appointment, and the holder unless nobody has invited them yet."""
    readers = list(list_readers([appointment]))
    if appointment.user.active and appointment.awaits is not Awaits.INVITATION:
        readers.append(appointment.user)
    occasion = token_hex(8)
    for reader in readers:
        if reader.id == actor.user_id:
            continue
        with translated_for(reader):
            opening = _(
                "%(actor)s has corrected the term of office for %(name)s.", actor=actor.name, name=appointment.user.name
            )
            queue_mail(
                key=f"term-corrected:{occasion}:{reader.id}",
                to=reader.email,
                subject=_("Term of office corrected: %(name)s", name=appointment.user.name),
                text=[opening, compare_dates(appointment, old, new), Quote(reason, _("Reason"))],
                user_id=reader.id,
            )


def name_office(appointment: Appointment) -> str:
    if appointment.seat_id is not None:
        return get_appointment_label(appointment)
    if appointment.kind in KINDS_WITH_TARGET:
        return appointment_text(appointment)
    return appointment.title or str(ROLE_NAMES[appointment.role])
