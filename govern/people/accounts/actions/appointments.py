"""Handing over a seat: whoever stays until somebody follows leaves when somebody does."""

from datetime import date, timedelta

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_ended
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment_label, list_held
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.queries.validity import lost_by, stands_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.term_dates import TermDates
from govern.people.bodies.models import Seat
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def relieve(actor: Actor, successor: Appointment, *, backdated: bool = False) -> list[Appointment]:
    """End the appointments to a seat that the ``successor`` takes over from, on the day before it does.

    This does not wait for the successor to accept, because a seat counts for one person at a time.
    Somebody else loses days that have passed only if ``backdated``. Return the appointments that were ended.
    """
    if successor.seat_id is None:
        return []
    relieved = []
    first_day = successor.valid_from
    holders = select(Appointment).where(
        Appointment.seat_id == successor.seat_id, stands_on(first_day), ~lost_by(first_day)
    )
    for earlier in db.session.scalars(
        holders.where(Appointment.valid_from <= first_day).order_by(Appointment.id)
    ).all():
        user = earlier.user
        is_reappointed = user.id == successor.user_id
        if is_reappointed and successor.awaits is Awaits.INVITATION:
            # The old term gives them their rights until they can accept the new one.
            continue
        takes_over_on = successor.valid_from
        if not is_reappointed and not backdated:
            takes_over_on = max(takes_over_on, today_here())
        # ``term_to`` marks a holder who stays only until somebody follows. A person's own last term gives way too.
        gives_way = earlier.term_to or (is_reappointed and earlier.valid_to)
        if not gives_way or earlier.id == successor.id or earlier.valid_from >= takes_over_on:
            continue
        if earlier.valid_to is not None and earlier.valid_to < takes_over_on:
            continue
        earlier.valid_to = takes_over_on - timedelta(days=1)
        db.session.flush()
        record(actor, "appointment.ended", "appointment", earlier.id, after={"last_day": earlier.valid_to})
        if not is_reappointed:
            tell_ended(actor, [earlier], successor=successor.user.name, more=describe_next_offices(user))
            signals.roles_changed.send(user.id)
        relieved.append(earlier)
    return relieved


def describe_next_offices(user: User) -> list[str]:
    """Say which imported offices wait for this person, who would otherwise hear only that they are out."""
    labels = [
        label for held, label in list_held(user.id, today_here()) if held.seat_id and held.awaits is Awaits.INVITATION
    ]
    return [_("We will email you about your new seat: %(seat)s.", seat=label) for label in labels]


def end_before(actor: Actor, appointment: Appointment, day: date, *, document: str = "") -> None:
    """Let an appointment that began before ``day`` end on the day before it."""
    appointment.valid_to = day - timedelta(days=1)
    db.session.flush()
    after = {"last_day": appointment.valid_to, "document": document}
    record(actor, "appointment.ended", "appointment", appointment.id, after=after)
    signals.roles_changed.send(appointment.user_id)
    signals.register_changed.send()


def resume(actor: Actor, appointment: Appointment, *, valid_to: date | None, term_to: date | None) -> None:
    """Let a term go on that gave way to a successor who does not come after all, and tell its holder."""
    was_cut_short = appointment.ended_at is not None or appointment.valid_to != valid_to
    appointment.valid_to = valid_to
    appointment.term_to = term_to
    appointment.ended_at = None
    appointment.ending = None
    take_role_of_seat(actor, appointment)
    db.session.flush()
    record(actor, "appointment.resumed", "appointment", appointment.id, after={"last_day": valid_to or term_to})
    signals.roles_changed.send(appointment.user_id)
    signals.register_changed.send()
    if not was_cut_short:
        return
    signals.past_corrected.send(appointment)
    if appointment.awaits in {None, Awaits.PERSON}:
        mails.appointed(appointment.user, appointment, get_appointment_label(appointment), again=True)


def resume_relieved(actor: Actor, successor: Appointment) -> None:
    """Let whoever stayed only until somebody followed stay on, now that this successor never came."""
    if successor.seat_id is None:
        return
    terms = list_terms(seat_id=successor.seat_id)
    if not terms:
        return
    latest = terms[0].appointment
    gave_way = latest.term_to is not None and latest.valid_to == successor.valid_from - timedelta(days=1)
    is_account_closed = not latest.user.active and latest.awaits is not Awaits.INVITATION
    if not gave_way or latest.ended_at is not None or is_account_closed:
        return
    body_id = db.session.get_one(Seat, successor.seat_id).body_id
    own_terms = list_terms(body_id=body_id, user_id=latest.user_id)
    has_moved_on = own_terms[0].first > latest.valid_from
    if not has_moved_on:
        resume(actor, latest, valid_to=None, term_to=latest.term_to)


def take_role_of_seat(actor: Actor, appointment: Appointment) -> None:
    """Give an appointment that runs, or runs again, the role of its seat as that is now."""
    if appointment.seat_id is None:
        return
    seat = db.session.get_one(Seat, appointment.seat_id)
    if seat.unchecked or appointment.role is seat.role:
        return
    before = {"role": appointment.role}
    appointment.role = seat.role
    db.session.flush()
    record(actor, "appointment.corrected", "appointment", appointment.id, before=before, after={"role": seat.role})
    signals.roles_changed.send(appointment.user_id)
    signals.register_changed.send()


def check_sole_holder(appointment: Appointment, dates: TermDates) -> None:
    """Refuse these days of an appointment if another term in its seat, or as its member's delegate, has any."""
    if appointment.seat_id is not None:
        terms = list_terms(seat_id=appointment.seat_id)
    elif appointment.role is Role.DELEGATE:
        terms = list_terms(member_id=appointment.member_id, role=Role.DELEGATE)
    else:
        return
    for term in terms:
        held = TermDates(term.first, term.last)
        if term.appointment.id == appointment.id or not held.overlaps(dates):
            continue
        # The day of a handover belongs to both terms.
        follows = term.appointment.ended_at is not None and held.end == dates.first
        precedes = appointment.ended_at is not None and dates.end == held.first
        if not follows and not precedes:
            raise RuleBrokenError(
                _(
                    "%(name)s holds this position %(days)s. Choose other dates, or correct that term first.",
                    name=term.user.name,
                    days=held.words,
                )
            )
