"""Correct what a seat is, or abolish it, from a day on. Frozen rolls and approved minutes stay as they are."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.appointments import take_role_of_seat
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.queries.validity import last_instant_of
from govern.people.accounts.rules.term_dates import YEARS
from govern.people.accounts.signals import any_elected, register_changed
from govern.people.bodies import mails, queries, rules
from govern.people.bodies.models import Seat, SeatRequest, SeatVersion
from govern.people.bodies.queries import facts_on
from govern.people.bodies.rules import SeatFacts, SeatKind
from govern.people.bodies.second_person import describe_seat_request
from govern.second_person import NOTHING_WAITS, check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.notifications.rules.shape import Fact, Facts

APPLY_JOB = "bodies.apply_version"


def correct_seat(actor: Actor, seat: Seat, facts: SeatFacts, *, first_day: date, reason: str) -> SeatRequest | None:
    """Give a seat these facts from ``first_day`` on, in place of all that was entered for later days.

    Return the request instead, if a second person must agree.
    """
    _lock(seat)
    if queries.find_seat_request(seat.id) is not None:
        raise RuleBrokenError(_("This has already been requested."))
    _check(seat, facts, first_day)
    if first_day >= today_here() and not takes_two_people(actor, seat):
        _store(actor, seat, facts, first_day, reason)
        return None
    request = SeatRequest(
        seat_id=seat.id, first_day=first_day, reason=reason, asked_by_id=actor.user_id, **facts._asdict()
    )
    db.session.add(request)
    db.session.flush()
    record(actor, "seat.correction_asked", "seat", seat.id, after=_logged(facts, first_day, reason))
    comparison = mails.compare_facts(seat, facts, first_day)
    ask_second_person(describe_seat_request(request), Facts(comparison))
    return request


def takes_two_people(actor: Actor, seat: Seat) -> bool:
    """Tell whether a correction needs a second person whatever its day: the holder was elected, or is the actor."""
    holders = list_seat_holders([seat.id], today_here(), coming=True)
    is_elected = any(any_elected.send([appointment.id for appointment, _user in holders]))
    return is_elected or any(user.id == actor.user_id for _appointment, user in holders)


def agree_to_correction(actor: Actor, seat: Seat, *, seen: str) -> None:
    """Correct the seat as the second person. ``seen``: the fingerprint of the request that the page showed."""
    request = _get_waiting(seat, seen)
    check_second_person(actor.user_id, request.asked_by_id)
    if actor.user_id in describe_seat_request(request).conflicted_ids:
        raise RuleBrokenError(_("This is your own term of office, so somebody else must make this change."))
    # Again, because the seat may have been filled since, or another one made the chair's.
    _check(seat, request.facts, request.first_day)
    _store(actor, seat, request.facts, request.first_day, request.reason)
    tell_asker_of_agreement(actor, describe_seat_request(request))
    db.session.delete(request)


def refuse_correction(actor: Actor, seat: Seat, *, seen: str) -> None:
    """Refuse or withdraw the request."""
    request = _get_waiting(seat, seen)
    record(actor, "seat.correction_refused", "seat", seat.id)
    tell_asker_of_refusal(actor, describe_seat_request(request))
    db.session.delete(request)


def confirm_seat(actor: Actor, seat: Seat) -> None:
    """Record that an unchecked seat is right as it is stored, and give its holder the role that goes with it."""
    _lock(seat)
    check_one_holder(seat)
    seat.unchecked = False
    record(actor, "seat.checked", "seat", seat.id)
    if changed := _give_roles(actor, seat):
        facts = [Fact(appointment.user.name, ROLE_NAMES[appointment.role]) for appointment in changed]
        mails.tell_body(actor, seat, facts, _("Whoever holds the chair's seat has the chair's permissions in Govern."))


def _lock(seat: Seat) -> None:
    # The body too, so that two of its seats cannot both become the chair's.
    db.session.refresh(seat.body, with_for_update=True)
    db.session.refresh(seat, with_for_update=True)


def _get_waiting(seat: Seat, seen: str) -> SeatRequest:
    _lock(seat)
    request = queries.find_seat_request(seat.id)
    if request is None:
        raise RuleBrokenError(NOTHING_WAITS)
    if request.fingerprint != seen:
        raise RuleBrokenError(_("The request has changed. Read it, then submit this form again."))
    return request


def _check(seat: Seat, facts: SeatFacts, first_day: date) -> None:
    if first_day.year not in YEARS:
        raise InputError(_("Check the year."))
    check_one_holder(seat)
    if facts.abolished:
        _check_vacant(seat, first_day)
    else:
        has_chair = queries.has_chair_from(seat.body_id, first_day, besides=seat)
        rules.check_seat(seat.body.kind, votes=facts.votes, is_chair=facts.is_chair, has_chair=has_chair)
    day_ends = last_instant_of(first_day)
    changes_later = any(each.begins_at and each.begins_at > day_ends for each in queries.list_versions(seat.id))
    if facts == facts_on(seat, first_day) and not changes_later:
        raise InputError(_("You have not made any changes."))


def check_one_holder(seat: Seat) -> None:
    holder_ids = {user.id for _appointment, user in list_seat_holders([seat.id], today_here())}
    if len(holder_ids) > 1:
        raise RuleBrokenError(
            _("More than one person is recorded as holding this seat. Record who has left before you continue.")
        )


def _check_vacant(seat: Seat, first_day: date) -> None:
    holders = [user for _appointment, user in list_seat_holders([seat.id], first_day)]
    holders += [term.user for term in list_terms(seat_id=seat.id) if term.first > first_day]
    if holders:
        raise RuleBrokenError(
            _(
                "You cannot abolish this seat because it is held by %(name)s on or after that date. "
                "The seat must be vacant.",
                name=holders[0].name,
            )
        )


def _store(actor: Actor, seat: Seat, facts: SeatFacts, first_day: date, reason: str) -> None:
    old = facts_on(seat, first_day)
    comparison = mails.compare_facts(seat, facts, first_day)
    begins_at = clock.start_of_day(first_day, get_cluster().zone)
    if first_day == today_here():
        # This morning's meeting keeps its voters.
        begins_at = clock.now()
    if not queries.list_versions(seat.id):
        db.session.add(SeatVersion(seat_id=seat.id, reason="", **seat.facts._asdict()))
    db.session.execute(delete(SeatVersion).where(SeatVersion.seat_id == seat.id, SeatVersion.begins_at >= begins_at))
    db.session.add(SeatVersion(seat_id=seat.id, begins_at=begins_at, reason=reason, **facts._asdict()))
    db.session.flush()
    record(actor, "seat.corrected", "seat", seat.id, before=old._asdict(), after=_logged(facts, first_day, reason))
    if first_day > today_here():
        enqueue(f"{APPLY_JOB}:{seat.id}:{first_day}", APPLY_JOB, {"seat": seat.id}, run_at=begins_at)
    else:
        _apply(actor, seat)
    register_changed.send()
    mails.tell_body(actor, seat, comparison, reason)


def _logged(facts: SeatFacts, first_day: date, reason: str) -> dict[str, object]:
    return facts._asdict() | {"from": first_day, "reason": reason}


def apply_version(arguments: Mapping[str, Any]) -> None:
    """Job for the first day of a planned correction, unless the seat has been deleted since."""
    if seat := db.session.get(Seat, arguments["seat"]):
        _apply(SYSTEM, seat)
        record(SYSTEM, "seat.changed", "seat", seat.id, after=seat.facts._asdict())


def _apply(actor: Actor, seat: Seat) -> None:
    """Copy today's version into the seat's own row, by which rights go."""
    facts = facts_on(seat, today_here())
    seat.is_chair = facts.is_chair
    seat.is_office = facts.kind is SeatKind.OFFICE
    seat.votes = facts.votes
    seat.abolished = facts.abolished
    seat.unchecked = False
    _give_roles(actor, seat)


def _give_roles(actor: Actor, seat: Seat) -> list[Appointment]:
    """Give the seat's role to those who hold it or are going to, and return the appointments that had another."""
    holders = list_seat_holders([seat.id], today_here(), coming=True)
    changed = [appointment for appointment, _user in holders if appointment.role is not seat.role]
    for appointment in changed:
        take_role_of_seat(actor, appointment)
    return changed
