"""Offices that people held before Govern, or hold since then. They are not told until they are invited."""

from collections.abc import Collection

from sqlalchemy import select

from govern.database import find_referred
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.appointment_days import note_change
from govern.people.accounts.actions.appointments import relieve, resume_relieved
from govern.people.accounts.actions.people import ask_or_tell, check_imported_office
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_uninvited
from govern.people.accounts.queries.validity import is_registered, stands_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def add_without_account(actor: Actor, *, name: str, email: str) -> User:
    """Add a person who cannot sign in and gets no mail. An invitation opens the account."""
    user = User(email=email or NO_ADDRESS, name=name, active=False, created_at=clock.now())
    db.session.add(user)
    db.session.flush()
    record(actor, "user.added", "user", user.id, after={"name": name})
    return user


def enter_office(actor: Actor, user: User, appointment: Appointment) -> None:
    """Store a term of office. One that is not over counts at once, but gives no right until it is accepted."""
    if appointment.valid_to is None or appointment.valid_to >= today_here():
        check_imported_office(actor, user, appointment)
        appointment.awaits = Awaits.INVITATION
    appointment.user_id = user.id
    appointment.recorded_at = clock.now()
    db.session.add(appointment)
    db.session.flush()
    after = {
        "user": user.id,
        "role": appointment.role,
        "target": appointment.seat_id,
        "from": appointment.valid_from,
        "last_day": appointment.valid_to or appointment.term_to,
        "document": appointment.document,
    }
    record(actor, "appointment.imported", "appointment", appointment.id, after=after)
    note_change()


def relieve_predecessors(actor: Actor, appointment_ids: Collection[int]) -> None:
    """End the stay of whoever has a successor in the seats of these imported terms.

    Call it once all are stored: a list may name the predecessor after the successor, or only the predecessor.
    """
    seat_ids = select(Appointment.seat_id).where(Appointment.id.in_(appointment_ids))
    holders = select(Appointment).where(Appointment.seat_id.in_(seat_ids), stands_on(today_here()), is_registered())
    for successor in db.session.scalars(holders.order_by(Appointment.valid_from, Appointment.id)).all():
        relieve(actor, successor)


def send_invitations(actor: Actor, appointment_ids: Collection[int]) -> None:
    """Invite the holders of those of these offices that wait for it."""
    db.session.execute(select(Appointment.id).where(Appointment.id.in_(appointment_ids)).with_for_update())
    invited = []
    for appointment, user, _label in list_uninvited():
        # An invitation covers all of a person's offices, so an earlier round may have released this one.
        if appointment.id in appointment_ids and appointment.awaits is Awaits.INVITATION:
            # Since the import, the person may have become a member's delegate.
            check_imported_office(actor, user, appointment)
            ask_or_tell(actor, user, appointment)
            invited.append(appointment)
    if not invited:
        raise RuleBrokenError(_("Choose at least one person."))
    tell_others(actor, began=invited)


def remove_offices(actor: Actor, *, past_ids: Collection[int], running_ids: Collection[int]) -> None:
    """Delete imported terms; RuleBrokenError once one of their holders has been invited."""
    ids = [*past_ids, *running_ids]
    appointments = db.session.scalars(select(Appointment).where(Appointment.id.in_(ids)).with_for_update()).all()
    referred = find_referred(Appointment, ids)
    for appointment in appointments:
        is_invited = appointment.id in running_ids and appointment.awaits is not Awaits.INVITATION
        if is_invited or appointment.id in referred:
            name = appointment.user.name
            raise RuleBrokenError(_("%(name)s has since been invited. End the appointment under People.", name=name))
        record(actor, "appointment.removed", "appointment", appointment.id)
        db.session.delete(appointment)
    db.session.flush()
    for appointment in appointments:
        if appointment.id in running_ids:
            resume_relieved(actor, appointment)
    note_change()


def remove_unused_people(user_ids: Collection[int]) -> None:
    """Delete those of these people who never had an account, and to whom nothing refers."""
    unused = set(user_ids) - find_referred(User, user_ids)
    for user in db.session.scalars(select(User).where(User.id.in_(unused), User.active.is_(False))).all():
        db.session.delete(user)
    db.session.flush()
