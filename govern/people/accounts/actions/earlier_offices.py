"""Offices that people held before Govern, or hold since then. They are not told until they are invited."""

from collections.abc import Collection, Sequence
from datetime import timedelta

from sqlalchemy import select

from govern.database import find_referred
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.appointments import relieve, resume_relieved
from govern.people.accounts.actions.inviting import release_office
from govern.people.accounts.actions.people import ask_or_tell, check_imported_office, has_signed_in
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_uninvited
from govern.people.accounts.queries.term_dates import is_elected_term
from govern.people.accounts.queries.validity import is_registered, stands_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.people.bodies.models import Seat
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
    signals.register_changed.send()


def relieve_predecessors(actor: Actor, appointment_ids: Collection[int], *, by_decision: bool) -> None:
    """End the stay of whoever has a successor in the seats of these imported terms, and correct meetings' lists.

    Call it once all are stored: a list may name the predecessor after the successor, or only the predecessor.
    ``by_decision``: two people have recorded the list as an election.
    """
    today = today_here()
    imported = db.session.scalars(select(Appointment).where(Appointment.id.in_(appointment_ids))).all()
    seat_ids = {each.seat_id for each in imported if each.seat_id and each.awaits}
    holders = select(Appointment).where(Appointment.seat_id.in_(seat_ids), stands_on(today), is_registered())
    relieved = []
    for successor in db.session.scalars(holders.order_by(Appointment.valid_from, Appointment.id)).all():
        backdated = successor in imported and successor.valid_from < today
        for earlier in relieve(actor, successor, backdated=backdated):
            if backdated and not by_decision and is_elected_term(earlier):
                raise RuleBrokenError(
                    _(
                        "%(name)s was elected, so ending their term on a past date requires the approval of two "
                        "people. Record these rows as an election instead.",
                        name=earlier.user.name,
                    )
                )
            relieved.append(earlier)
    for appointment in (*imported, *relieved):
        signals.past_corrected.send(appointment)


def send_invitations(actor: Actor, appointment_ids: Collection[int]) -> None:
    """Invite the holders of those of these offices that wait for it."""
    db.session.execute(select(Appointment.id).where(Appointment.id.in_(appointment_ids)).with_for_update())
    invited = []
    for appointment, user, _label in list_uninvited():
        # An invitation covers all of a person's offices, so an earlier round may have released this one.
        if appointment.id in appointment_ids and appointment.awaits is Awaits.INVITATION:
            # Since the import, the person may have become a member's delegate.
            check_imported_office(actor, user, appointment)
            _invite(actor, user, appointment)
            invited.append(appointment)
    if not invited:
        raise RuleBrokenError(_("Choose at least one person."))
    tell_others(actor, began=invited)


def _invite(actor: Actor, user: User, appointment: Appointment) -> None:
    """Invite the holder. Somebody who goes on in a body in which they have accepted a seat is only told."""
    earlier = _list_terms_before(appointment)
    if user.active and has_signed_in(user) and any(each.awaits is None for each in earlier):
        release_office(actor, user, appointment, must_accept=False)
        record(actor, "appointment.confirmed", "appointment", appointment.id)
        signals.roles_changed.send(user.id)
    # An invitation that they still have is for the old term.
    ask_or_tell(actor, user, appointment, again=bool(earlier))


def _list_terms_before(appointment: Appointment) -> Sequence[Appointment]:
    """Return the holder's seats in the same body that lasted until this term."""
    if appointment.seat_id is None:
        return []
    body_id = db.session.get_one(Seat, appointment.seat_id).body_id
    day_before = appointment.valid_from - timedelta(days=1)
    statement = (
        select(Appointment).join(Seat).where(Seat.body_id == body_id, Appointment.user_id == appointment.user_id)
    )
    return db.session.scalars(statement.where(Appointment.valid_from <= day_before, stands_on(day_before))).all()


def remove_offices(actor: Actor, *, past_ids: Collection[int], running_ids: Collection[int]) -> None:
    """Delete imported terms; RuleBrokenError once one of their holders has been invited."""
    ids = [*past_ids, *running_ids]
    appointments = db.session.scalars(select(Appointment).where(Appointment.id.in_(ids)).with_for_update()).all()
    referred = find_referred(Appointment, ids)
    for appointment in appointments:
        is_invited = appointment.id in running_ids and appointment.awaits is not Awaits.INVITATION
        if is_invited or appointment.id in referred:
            name = appointment.user.name
            raise RuleBrokenError(
                _("%(name)s has since been invited. End the appointment on the “People” page instead.", name=name)
            )
        record(actor, "appointment.removed", "appointment", appointment.id)
        db.session.delete(appointment)
    db.session.flush()
    for appointment in appointments:
        if appointment.id in running_ids:
            resume_relieved(actor, appointment)
        signals.past_corrected.send(appointment)
    signals.register_changed.send()


def remove_unused_people(user_ids: Collection[int]) -> None:
    """Delete those of these people who never had an account, and to whom nothing refers."""
    unused = set(user_ids) - find_referred(User, user_ids)
    for user in db.session.scalars(select(User).where(User.id.in_(unused), User.active.is_(False))).all():
        db.session.delete(user)
    db.session.flush()
