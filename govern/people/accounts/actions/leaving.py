"""A person leaves some or all of what they hold, to a successor or to nobody."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from secrets import token_hex
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Role
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_duties, tell_ended, tell_others
from govern.people.accounts.actions.appointments import resume_relieved
from govern.people.accounts.actions.belongings import CLERK, pass_on
from govern.people.accounts.actions.closing import ACCOUNT_CLOSED, close_if_idle
from govern.people.accounts.actions.ending import (
    check_not_elected,
    end_after,
    end_appointment,
    relieve_last_one,
    shorten,
)
from govern.people.accounts.actions.mails import appointment_text
from govern.people.accounts.actions.people import ask_or_tell
from govern.people.accounts.actions.succession import (
    Vacancy,
    fill_vacancy,
    find_or_add_successor,
    list_other_seats,
    tell_successor,
    with_own_last_day,
)
from govern.people.accounts.actions.term_dates import correct_term
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_deputies
from govern.people.accounts.queries.leaving import Person, group_by_office, is_last_one, list_belongings
from govern.people.accounts.queries.people import get_appointment_label, list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.term_dates import dates_of_term, is_elected_term
from govern.people.accounts.rules.access import may_sign_out_person
from govern.people.accounts.rules.appointments import AGREED_FIRST, Ending
from govern.people.accounts.rules.leaving import Belonging, Departure, Successor, first_day_after
from govern.people.accounts.rules.term_dates import YEARS, TermDates
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.notifications.rules.shape import Item, Listing

FINISH_JOB = "accounts.finish_leaving"


@dataclass(slots=True)
class Handover:
    """What came of a departure."""

    ended: list[Appointment] = field(default_factory=list)
    began: list[Appointment] = field(default_factory=list)
    kept: list[Appointment] = field(default_factory=list)
    """The roles of the last secretary or administrator, which last until the successor has accepted."""
    given_up: list[Appointment] = field(default_factory=list)
    """The successor's other seats in the same body."""
    stand_ins: list[Appointment] = field(default_factory=list)
    passed_on: list[Belonging] = field(default_factory=list)
    left_over: list[str] = field(default_factory=list)
    """The names of what was not ticked, and may have been overlooked."""
    warnings: list[str] = field(default_factory=list)
    asks_second_person: bool = False
    is_closed: bool = False


def see_off(actor: Actor, person: Person, departure: Departure) -> Handover:
    """End what the person gives up, pass it to the successor, and write one email to everybody concerned."""
    offices = _choose_offices(actor, person, departure)
    _check(actor, offices, departure)
    departure = replace(departure, closes_account=departure.closes_account and may_sign_out_person(actor, person))
    is_planned = departure.last_day > today_here()
    handover = Handover()

    vacancies = [_vacate(actor, office, departure, handover) for office in offices]
    # Before the successor is added, who may take over the mailbox and would otherwise share it.
    if departure.closes_account and not is_planned:
        handover.is_closed = close_if_idle(actor, person.user, document=departure.document)
    if departure.successor is not None:
        successor = find_or_add_successor(actor, departure.successor, person.user)
        handed = [vacancy for vacancy in vacancies if vacancy.appointment.id not in departure.left_vacant]
        _appoint_successor(actor, successor, handed, departure, handover)

    if is_planned:
        _plan_rest(actor, person.user, departure, handover)
    elif not handover.kept:
        handover.passed_on = pass_on(actor, person.user, departure.belonging_keys, handover.began)
    handover.left_over = _list_left_over(actor, person, departure, handover.ended)
    _announce(actor, person.user, handover)
    if departure.closes_account:
        tell_duties(person.user)
    return handover


def take_over(actor: Actor, vacancy: Vacancy, successor: Successor, *, document: str) -> Handover:
    """Fill a seat that is vacant already, as if its last holder had been replaced."""
    predecessor = vacancy.appointment.user
    user = find_or_add_successor(actor, successor, predecessor)
    handover = _fill_vacant_seat(actor, user, vacancy, document)
    _announce(actor, predecessor, handover)
    return handover


def change_seats(actor: Actor, user: User, vacancy: Vacancy, *, document: str) -> Handover:
    """Move a person to the seat from ``find_move``."""
    handover = _fill_vacant_seat(actor, user, vacancy, document)
    ask_or_tell(actor, user, handover.began[0])
    tell_others(actor, began=handover.began, ended=handover.given_up)
    return handover


def _fill_vacant_seat(actor: Actor, user: User, vacancy: Vacancy, document: str) -> Handover:
    if vacancy.valid_to is not None and vacancy.valid_to < today_here():
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    handover = Handover()
    departure = Departure(appointment_ids=(), last_day=today_here(), document=document)
    _appoint_successor(actor, user, [vacancy], departure, handover)
    # The form may have named neither the days nor the seats that are given up.
    if (request_to_check := _ask_to_check(handover.began[0])) not in handover.warnings:
        handover.warnings.append(request_to_check)
    for label in dict.fromkeys(map(get_appointment_label, handover.given_up)):
        handover.warnings.append(_("Vacant seat: %(title)s", title=label))
    return handover


def _choose_offices(actor: Actor, person: Person, departure: Departure) -> list[list[Appointment]]:
    endable = [appointment for appointment, _label in person.ended_by(actor)]
    chosen_ids = set(departure.appointment_ids)
    if not chosen_ids <= {appointment.id for appointment in endable}:
        raise RuleBrokenError(_("This appointment has already ended."))
    return [office for office in group_by_office(endable) if any(each.id in chosen_ids for each in office)]


def _check(actor: Actor, offices: Sequence[Sequence[Appointment]], departure: Departure) -> None:
    today = today_here()
    has_more_to_do = departure.belonging_keys or departure.closes_account
    if not offices and (departure.successor or not has_more_to_do):
        raise InputError(_("Tick at least one role or seat."))
    if departure.last_day.year not in YEARS:
        raise InputError(_("Check the year."))
    if departure.last_day < today and not actor.is_staff:
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    if departure.is_mistake and departure.last_day != today:
        raise InputError(
            _("If the invitation was a mistake, you do not need to enter a last day. Leave the date set to today.")
        )
    for first, *_renewals in offices:
        if departure.is_mistake and first.awaits is None:
            raise RuleBrokenError(
                _(
                    "The invitation for %(label)s has already been accepted, so you cannot withdraw it as having "
                    "been sent by mistake.",
                    label=appointment_text(first),
                )
            )
        if departure.is_mistake:
            check_not_elected(first)
        if departure.last_day < first.valid_from <= today:
            raise InputError(
                _(
                    "%(label)s began on %(day)s. The last day cannot be before that.",
                    label=appointment_text(first),
                    day=first.valid_from,
                )
            )


def _vacate(actor: Actor, office: Sequence[Appointment], departure: Departure, handover: Handover) -> Vacancy:
    """End the appointments that make up one office, and return what a successor would take over."""
    first, last = office[0], office[-1]
    today = today_here()
    vacant_from = first_day_after(departure.last_day, today)
    if last.valid_to is not None and last.valid_to < departure.last_day:
        vacant_from = last.valid_to + timedelta(days=1)
    # Days are taken from an elected term only by two people. Until they agree, it has ended today.
    takes_two = departure.last_day < today and is_elected_term(first)
    last_day = today if takes_two else departure.last_day
    first_day = today if takes_two else max(vacant_from, first.valid_from)
    if departure.is_mistake and actor.is_staff and first.seat_id:
        # The seat was the right person's all along.
        first_day = first.valid_from
    vacancy = Vacancy(first, first_day, *last.full_term)
    if departure.term_ends_on is not None:
        if departure.term_ends_on < first_day:
            raise InputError(_("The end date is before the start date. Change one of them."))
        vacancy = Vacancy(first, first_day, departure.term_ends_on, None)

    if departure.successor is not None and first.id not in departure.left_vacant and is_last_one(first):
        handover.kept.append(first)
        return vacancy
    if first.role is Role.DELEGATE:
        _end_stand_ins(actor, first, max(last_day, today), handover)
    for appointment in office:
        _end(actor, appointment, last_day, departure)
    handover.ended += office
    if takes_two:
        reason = departure.document or in_cluster_language(_("Departure of %(name)s", name=first.user.name))
        correct_term(actor, first, TermDates(first.valid_from, departure.last_day), reason=reason)
        handover.asks_second_person = True
    return vacancy


def _end(actor: Actor, appointment: Appointment, last_day: date, departure: Departure) -> None:
    if appointment.ended_at is not None:  # it has gone with another one
        return
    if not departure.is_mistake:
        end_after(actor, appointment, last_day, document=departure.document)
        return
    end_appointment(actor, appointment, document=departure.document, ending=Ending.MISTAKE)
    if departure.successor is None:
        resume_relieved(actor, appointment)


def _end_stand_ins(actor: Actor, delegate: Appointment, last_day: date, handover: Handover) -> None:
    """Let whoever stands in for a delegate go with them."""
    for deputy in list_deputies(delegate.member_id or 0, last_day):
        end_after(actor, deputy, last_day, document="")
        handover.stand_ins.append(deputy)


def _appoint_successor(
    actor: Actor, successor: User, vacancies: Sequence[Vacancy], departure: Departure, handover: Handover
) -> None:
    today = today_here()
    for vacancy in vacancies:
        others = [each for each in list_other_seats(successor, vacancy.appointment) if each not in handover.began]
        first_day = vacancy.first_day
        # The past of the successor's own seat is not rewritten on the way.
        if any(other.valid_from >= first_day or is_elected_term(other) for other in others):
            first_day = max(first_day, today)
        term = with_own_last_day(vacancy._replace(first_day=first_day), others)
        for other in others:
            if other.valid_from > first_day:
                handover.warnings.append(_describe_lost_term(other))
            _give_up(actor, other, first_day, document=departure.document)
        handover.given_up += others
        moves_up = any(other.awaits is None for other in others)
        new = fill_vacancy(actor, successor, term, document=departure.document, moves_up=moves_up)
        handover.began.append(new)
        handover.warnings += filter(None, signals.succeeded.send(new))
        if new.seat_id is not None and _has_other_dates(new, vacancy, departure):
            handover.warnings.append(_ask_to_check(new))
        if vacancy.appointment in handover.kept:
            new.relieves_id = vacancy.appointment.id
            new.inherits = canonical_text(_describe_rest(actor, vacancy.appointment.user, departure))
            relieve_last_one(actor, new)


def _describe_lost_term(coming: Appointment) -> str:
    return _(
        "%(name)s is also giving up the term of office that was due to begin on %(day)s (%(title)s).",
        name=coming.user.name,
        day=coming.valid_from,
        title=get_appointment_label(coming),
    )


def _ask_to_check(new: Appointment) -> str:
    name = new.user.name
    dates = dates_of_term(new)
    if dates.last is None:
        return _(
            "Check the term of office for %(name)s: it begins on %(day)s and has no end date.",
            name=name,
            day=dates.first,
        )
    return _("Check the term of office for %(name)s: %(days)s.", name=name, days=dates.words)


def _has_other_dates(new: Appointment, vacancy: Vacancy, departure: Departure) -> bool:
    """Tell whether the successor's term is anything but the rest of the old one, as the page promised."""
    promised = TermDates(first_day_after(departure.last_day, today_here()), vacancy.last_day)
    return dates_of_term(new) != promised


def _give_up(actor: Actor, appointment: Appointment, day: date, *, document: str) -> None:
    """End a successor's old seat as the new one begins on ``day``."""
    if day == today_here() or appointment.valid_from >= day:
        end_appointment(actor, appointment, document=document)
    else:
        shorten(actor, appointment, day - timedelta(days=1), document=document)


def _list_left_over(actor: Actor, person: Person, departure: Departure, ended: Sequence[Appointment]) -> list[str]:
    """Name what the person keeps of a body or member that they have left."""
    member_ids = {appointment.member_id for appointment in ended if appointment.role is Role.DELEGATE}
    body_ids = {db.session.get_one(Seat, appointment.seat_id).body_id for appointment in ended if appointment.seat_id}
    names = []
    for belonging in list_belongings(actor, person.user):
        was_for_them = belonging.member_id in member_ids or belonging.body_id in body_ids
        if was_for_them and belonging.key not in departure.belonging_keys:
            names.append(str(belonging.label))
    return names


def _announce(actor: Actor, user: User, handover: Handover) -> None:
    # An appointment that somebody must first agree to is announced once they have.
    settled = [appointment for appointment in handover.began if appointment.awaits not in AGREED_FIRST]
    successor = settled[0].user if settled else None
    if handover.ended:
        more = [ACCOUNT_CLOSED] if handover.is_closed else []
        tell_ended(actor, handover.ended, successor=successor.name if successor else "", more=more)
    elif handover.is_closed:
        mails.account_changed(user, ACCOUNT_CLOSED, by_other=actor.user_id != user.id)
    for deputy in handover.stand_ins:
        if deputy.user not in {user, successor}:
            tell_ended(actor, [deputy])
    if handover.began:
        given_up = [Item(label) for label in dict.fromkeys(map(get_appointment_label, handover.given_up))]
        # A task's title may be confidential, and the successor has yet to prove their address.
        passed_on = [
            Item(detail) for detail in dict.fromkeys(belonging.for_successor for belonging in handover.passed_on)
        ]
        listings = [Listing(given_up, _("You are giving up:")), Listing(passed_on, _("You are also taking over:"))]
        tell_successor(actor, user, handover.began, listings)
    ended = [*handover.ended, *handover.given_up, *handover.stand_ins]
    if ended or settled:
        tell_others(actor, began=settled, ended=ended)


def _describe_rest(actor: Actor, user: User, departure: Departure) -> dict[str, Any]:
    """Return what is left for later, as far as the actor may pass it on."""
    keys = [belonging.key for belonging in list_belongings(actor, user) if belonging.key in departure.belonging_keys]
    return {"keys": keys, "closes": departure.closes_account}


def _plan_rest(actor: Actor, user: User, departure: Departure, handover: Handover) -> None:
    """Leave belongings and account as they are until the last day is over."""
    arguments = {
        "user": user.id,
        "ended": [appointment.id for appointment in handover.ended],
        "began": [appointment.id for appointment in handover.began],
        "keys": [],
        "closes": False,
    }
    if not handover.kept:  # otherwise they wait for the successor too
        arguments |= _describe_rest(actor, user, departure)
    _queue_rest(arguments, departure.last_day)


def _queue_rest(arguments: Mapping[str, Any], last_day: date) -> None:
    run_at = clock.end_of_day(last_day, get_cluster().zone)
    enqueue(f"{FINISH_JOB}:{token_hex(8)}", FINISH_JOB, arguments, run_at=run_at)


def finish_leaving(arguments: Mapping[str, Any]) -> None:
    """Job for the day after a planned last day: pass on the belongings, and close the account."""
    user = db.session.get(User, arguments["user"])
    if user is None:
        return
    ended = db.session.scalars(select(Appointment).where(Appointment.id.in_(arguments["ended"])))
    offices = {(capacity_of(appointment), appointment.role) for appointment in ended}
    held = [appointment for appointment, _label in list_held(user.id, today_here())]
    ends = [each.valid_to or date.max for each in held if (capacity_of(each), each.role) in offices]
    if ends:
        # The last day has been corrected since, or the person stays after all.
        if max(ends) < date.max:
            _queue_rest(arguments, max(ends))
        return
    began = db.session.scalars(select(Appointment).where(Appointment.id.in_(arguments["began"]))).all()
    pass_on(CLERK, user, arguments["keys"], began)
    for appointment in began:
        relieve_last_one(SYSTEM, appointment)
    if arguments["closes"]:
        close_if_idle(SYSTEM, user)
