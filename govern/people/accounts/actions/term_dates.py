"""Correct the dates of a term of office. Rolls that are frozen, and votes that were cast, stay as they are."""

from secrets import token_hex

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions.appointment_days import note_change, plan_days
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.actions.people import check_seat_owner
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_refusal
from govern.people.accounts.models import Appointment, TermRequest
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.queries.term_dates import (
    dates_of_term,
    find_term_request,
    is_elected_term,
    list_posts_of_term,
    stays_until_followed,
)
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.queries.validity import lost_by
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.term_dates import TermDates, check_new_dates, list_added_days
from govern.people.accounts.second_person import describe_term_request
from govern.people.bodies.models import Seat
from govern.second_person import NOTHING_WAITS, check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Quote


def correct_term(actor: Actor, post: Appointment, new: TermDates, *, reason: str) -> None:
    """Give a term other dates or, if its holder was elected, ask a second person to agree to them."""
    _lock(post)
    if find_term_request(post) is not None:
        raise RuleBrokenError(_("This has already been requested."))
    _check(actor, post, new)
    if not is_elected_term(post):
        _apply(actor, post, new, reason)
        return
    old = dates_of_term(post)
    request = TermRequest(
        appointment_id=post.id,
        term_was=old.mark,
        first_day=new.first,
        last_day=new.last,
        reason=reason,
        asked_by_id=actor.user_id,
    )
    db.session.add(request)
    db.session.flush()
    after = _logged(new) | {"reason": reason}
    record(actor, "appointment.correction_asked", "appointment", post.id, before=_logged(old), after=after)
    ask_second_person(describe_term_request(request), _compare(post, old, new))


def agree_to_dates(actor: Actor, post: Appointment, *, seen: str) -> None:
    """Correct an elected term as the second person. ``seen``: the ``mark`` of the new dates that the page showed."""
    request = _get_waiting(post, seen)
    check_second_person(actor.user_id, request.asked_by_id)
    if actor.user_id == post.user_id:
        raise RuleBrokenError(_("This is your own term. Somebody else must do this."))
    if request.term_was != dates_of_term(post).mark:
        raise RuleBrokenError(_("The term has changed since this was requested. Refuse the request."))
    # Again, because somebody else may have been given the seat since.
    _check(actor, post, request.dates)
    _apply(actor, post, request.dates, request.reason)
    db.session.delete(request)


def keep_dates(actor: Actor, post: Appointment, *, seen: str) -> None:
    """Refuse or withdraw the request."""
    request = _get_waiting(post, seen)
    record(actor, "appointment.dates_kept", "appointment", post.id)
    tell_asker_of_refusal(actor, describe_term_request(request))
    db.session.delete(request)


def _lock(post: Appointment) -> None:
    if post.seat_id is not None:
        # Two terms of one seat must not both grow into the same gap.
        db.session.get_one(Seat, post.seat_id, with_for_update=True)
    db.session.refresh(post, with_for_update=True)


def _get_waiting(post: Appointment, seen: str) -> TermRequest:
    _lock(post)
    request = find_term_request(post)
    if request is None:
        raise RuleBrokenError(NOTHING_WAITS)
    if request.dates.mark != seen:
        raise RuleBrokenError(_("The request has changed. Read it, then send this form again."))
    return request


def _check(actor: Actor, post: Appointment, new: TermDates) -> None:
    if post.ended_at is not None and post.awaits is not None:
        raise RuleBrokenError(_("This appointment ended before it was accepted. Invite the person again instead."))
    old = dates_of_term(post)
    check_new_dates(old, new)
    _check_member_stayed(post, new)
    today = today_here()
    if old.end < today or post.ended_at is not None:
        # A closed account, or an imported holder of long ago, has no address that anybody has proved.
        is_revived = new.end > old.end and new.end >= today
        if is_revived and not post.user.active and post.awaits is None:
            raise RuleBrokenError(_("%(name)s has no account. Invite them under People instead.", name=post.user.name))
    for added in list_added_days(old, new):
        if actor.user_id == post.user_id:
            raise RuleBrokenError(_("This is your own term. Somebody else must do this."))
        if post.seat_id is not None:
            _check_seat(post, db.session.get_one(Seat, post.seat_id), added)


def _check_member_stayed(post: Appointment, dates: TermDates) -> None:
    """Refuse days on which the seat would give nothing, because it fell vacant when a member left."""
    day = min(dates.end, max(today_here(), dates.first))
    if db.session.scalar(select(Appointment.id).where(Appointment.id == post.id, lost_by(day))) is not None:
        raise RuleBrokenError(
            _(
                "This seat fell vacant when a member left. A term cannot run past that day. "
                "Invite the person again instead."
            )
        )


def _check_seat(post: Appointment, seat: Seat, added: TermDates) -> None:
    """Check days that are added to a term as an appointment for those days would be checked."""
    own = list_posts_of_term(post)
    days = {added.first, today_here()}
    for term in list_terms(body_id=seat.body_id, awaited=True):
        days.add(term.first)
        is_own_other_role = term.user.id == post.user_id and term.post.role is not post.role
        if term.post.seat_id != seat.id or term.post in own or is_own_other_role:
            continue
        held = TermDates(term.first, term.ends)
        if held.overlaps(added):
            raise RuleBrokenError(
                _("%(name)s has this seat %(days)s. Correct that term first.", name=term.user.name, days=held.words)
            )
    # An organisation can pass its limit of seats on any day on which another term begins.
    for day in sorted(days):
        if added.first <= day <= added.end:
            check_seat_owner(post.user, seat.id, day)
            signals.seat_term.get()(post.user_id, seat.id, day)


def _apply(actor: Actor, post: Appointment, new: TermDates, reason: str) -> None:
    old = dates_of_term(post)
    for each in list_posts_of_term(post):
        _set_dates(each, old, new)
        after = _logged(new) | {"reason": reason}
        record(actor, "appointment.corrected", "appointment", each.id, before=_logged(old), after=after)
    db.session.flush()
    # An earlier first day can reach back before the day on which a member left.
    _check_member_stayed(post, new)
    plan_days(post)
    signals.roles_changed.send(post.user_id)
    note_change()
    _announce(actor, post, old, new, reason)


def _set_dates(post: Appointment, old: TermDates, new: TermDates) -> None:
    post.valid_from = new.first
    if new.last == old.last:
        return
    if stays_until_followed(post):
        post.term_to = new.last
        return
    post.valid_to = new.last
    post.term_to = None
    if new.end > old.end:
        post.ended_at = None


def _logged(dates: TermDates) -> dict[str, object]:
    return {"from": dates.first, "last_day": dates.last}


def _compare(post: Appointment, old: TermDates, new: TermDates) -> Facts:
    return Facts([Fact(_("Role"), name_office(post)), Fact(_("Old dates"), old.words), Fact(_("New dates"), new.words)])


def _announce(actor: Actor, post: Appointment, old: TermDates, new: TermDates, reason: str) -> None:
    """Tell those who hear of an appointment: the secretariat, and the holder unless nobody has invited them yet."""
    readers = list(list_holders({Role.SECRETARIAT}, today_here()))
    if post.user.active and post.awaits is not Awaits.INVITATION:
        readers.append(post.user)
    occasion = token_hex(8)
    for reader in readers:
        if reader.id == actor.user_id:
            continue
        with translated_for(reader):
            opening = _("%(actor)s has corrected the term of %(name)s.", actor=actor.name, name=post.user.name)
            queue_mail(
                key=f"term-corrected:{occasion}:{reader.id}",
                to=reader.email,
                subject=_("Term of office corrected: %(name)s", name=post.user.name),
                text=[opening, _compare(post, old, new), Quote(reason, _("Reason"))],
                user_id=reader.id,
            )


def name_office(post: Appointment) -> str:
    if post.seat_id is None:
        return post.title or ROLE_NAMES[post.role]
    seat = db.session.get_one(Seat, post.seat_id)
    if seat.body.name in seat.label:
        return seat.label
    return f"{seat.label}, {seat.body.name}"
