"""Telling the person, the member's people and the secretariat that somebody begins or ceases to act."""

from collections.abc import Sequence
from datetime import date
from secrets import token_hex

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.messages import shown
from govern.people.accounts.actions.mails import appointment_text, span, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.leaving import list_duties
from govern.people.accounts.queries.people import get_appointment_label, list_chairs, list_holders, list_representatives
from govern.people.accounts.rules.appointments import Awaits, Ending
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part

Readers = dict[User, list[Appointment]]
"""Who is told of which appointments."""


def tell_ended(actor: Actor, ended: Sequence[Appointment], *, successor: str = "", more: Sequence[Part] = ()) -> None:
    """Tell one person, in one mail, that these appointments end. ``successor`` takes over the first of them."""
    first, *others = ended
    user = first.user
    if user.id == actor.user_id and not more:  # people who end their own appointment know of it
        return
    if all(appointment.awaits is Awaits.INVITATION for appointment in ended):  # they have never been written to
        return
    with written_for(user):
        subject, opening = _word_ending(actor, first, successor)
        if first.valid_to and first.valid_to < today_here():
            opening += " " + _("Your last day was %(day)s.", day=shown(first.valid_to))
        # A term and its renewal have the same name.
        names = dict.fromkeys(map(appointment_text, others))
        names.pop(appointment_text(first), None)
        queue_mail(
            key=f"ended:{token_hex(8)}",
            to=user.email,
            subject=subject,
            text=[opening, Listing([Item(name) for name in names], _("The same applies to:")), *more],
            small="" if first.awaits else _("Votes you have cast remain valid."),
            user_id=user.id,
        )


def _word_ending(actor: Actor, ended: Appointment, successor: str) -> tuple[str, str]:
    """Return the subject and the first sentence of the mail to somebody whose appointment ends."""
    label = appointment_text(ended)
    if ended.ending is Ending.MISTAKE and ended.awaits is None:
        subject = _("You no longer act for %(label)s", label=label)
        return subject, f"{subject}. " + _("The appointment was recorded by mistake.")
    if ended.ending is Ending.MISTAKE:
        subject = _("Your invitation has been withdrawn: %(label)s", label=label)
        return subject, f"{subject}. " + _("The invitation was sent by mistake. You do not need to do anything.")
    if last_day := _last_day_to_come(ended):
        subject = _("You will act for %(label)s until %(day)s", label=label, day=shown(last_day))
        if successor:
            return subject, _("%(successor)s will take over the following day.", successor=successor)
        return subject, f"{subject}."
    subject = _("You no longer act for %(label)s", label=label)
    if successor:
        return subject, _(
            "You no longer act for %(label)s. %(successor)s has been appointed in your place.",
            successor=successor,
            label=label,
        )
    return subject, _(
        "%(actor)s has recorded that your appointment has ended: %(label)s.", actor=actor.signature, label=label
    )


def _last_day_to_come(ended: Appointment) -> date | None:
    """Return the last day of an appointment that has been given an end, unless it is over already."""
    if ended.ended_at is None and ended.valid_to and ended.valid_to >= today_here():
        return ended.valid_to
    return None


def tell_others(actor: Actor, *, began: Sequence[Appointment] = (), ended: Sequence[Appointment] = ()) -> None:
    """Tell the secretariat, the chairs and the members' other people what began and ended, each in one mail."""
    _tell_each(actor, list_readers([*began, *ended]), began, ended)


def tell_chairs(actor: Actor, *, began: Sequence[Appointment] = (), ended: Sequence[Appointment] = ()) -> None:
    """Tell only the chairs, of changes that the secretariat learns of in another way."""
    _tell_each(actor, chairs_of([*began, *ended]), began, ended)


def _tell_each(actor: Actor, readers: Readers, began: Sequence[Appointment], ended: Sequence[Appointment]) -> None:
    # The actor knows, and those who are appointed or dismissed get a mail of their own.
    informed_ids = {actor.user_id} | {appointment.user_id for appointment in (*began, *ended)}
    for reader, concerning_reader in readers.items():
        if reader.id in informed_ids:
            continue
        began_for_reader = [appointment for appointment in began if appointment in concerning_reader]
        ended_for_reader = [appointment for appointment in ended if appointment in concerning_reader]
        _tell(actor, reader, began_for_reader, ended_for_reader)


def tell_corrected_address(actor: Actor, user: User, old_email: str, appointments: Sequence[Appointment]) -> None:
    """Tell those who hear of a new appointment that another address now leads to these."""
    readers = list_readers(appointments)
    # Where a body has no chair who could notice it, a secretariat of one would tell nobody.
    seats = [appointment for appointment in appointments if appointment.seat_id]
    if unwatched := [appointment for appointment in seats if not chairs_of([appointment])]:
        for auditor in list_holders({Role.AUDITOR}, today_here()):
            readers.setdefault(auditor, unwatched)
    for reader, concerning_reader in readers.items():
        if reader.id in {actor.user_id, user.id}:
            continue
        with written_for(reader):
            facts = [
                Fact(_("Name"), user.name, wraps=True),
                Fact(_("Acts for"), "; ".join(map(appointment_text, concerning_reader)), wraps=True),
                Fact(_("Old email address"), old_email, wraps=True),
                Fact(_("New email address"), user.email, wraps=True),
            ]
            queue_mail(
                key=f"address-corrected:{user.id}:{clock.now().isoformat()}:{reader.id}",
                to=reader.email,
                subject=_("Email address corrected for %(name)s", name=user.name),
                text=[_("%(actor)s has recorded the following:", actor=actor.signature), Facts(facts)],
                more=_("If this is wrong, tell the secretariat at once."),
                user_id=reader.id,
            )


def tell_duties(user: User) -> None:
    """Tell a person who leaves, and the secretariat, which duties that person still has beside the appointments."""
    duties = list_duties(user.id)
    if not duties:
        return
    today = today_here()
    for reader in {user, *list_holders({Role.SECRETARIAT}, today)}:
        with written_for(reader):
            listing = Listing([Item(duty.text) for duty in duties])
            closing = ""
            if any(duty.binds for duty in duties):
                closing = _("The account will stay open so that the person can still act as a key holder.")
            queue_mail(
                key=f"duties:{user.id}:{today}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s is leaving, which affects a vote", name=user.name),
                text=[_("Departure of %(name)s", name=user.name) + ":", listing, closing],
                user_id=reader.id,
            )


def chairs_of(appointments: Sequence[Appointment]) -> Readers:
    by_body: dict[int, list[Appointment]] = {}
    for appointment in appointments:
        if appointment.seat_id is not None:
            by_body.setdefault(db.session.get_one(Seat, appointment.seat_id).body_id, []).append(appointment)
    readers: Readers = {}
    for body_id, of_body in by_body.items():
        for chair in list_chairs(body_id):
            readers.setdefault(chair, []).extend(of_body)
    return readers


def list_readers(appointments: Sequence[Appointment]) -> Readers:
    """Return who is told: the secretariat of all, a chair of the body's, a member's people of their own member's."""
    today = today_here()
    secretariat = list_holders({Role.SECRETARIAT}, today)
    readers = chairs_of(appointments) | {user: list(appointments) for user in secretariat}
    member_ids = {appointment.member_id for appointment in appointments if appointment.member_id}
    for member_id in sorted(member_ids):
        of_member = [appointment for appointment in appointments if appointment.member_id == member_id]
        for _appointment, user in list_representatives(member_id, today):
            if user.active and user not in secretariat:
                readers.setdefault(user, []).extend(of_member)
    return readers


def _tell(actor: Actor, reader: User, began: Sequence[Appointment], ended: Sequence[Appointment]) -> None:
    """Queue the mail that lists these changes for one reader. Subject and button go by the first of them."""
    first = began[0] if began else ended[0]
    if first.ending is Ending.MISTAKE and first.member_id:
        # The member may have been a mistake too, and then has no page any more.
        overview = link("/members/", "")
    elif first.member_id:
        overview = link(f"/members/{first.member_id}", "")
    elif first.seat_id:
        overview = link(f"/bodies/{db.session.get_one(Seat, first.seat_id).body_id}", "")
    else:
        overview = link("/people", Capacity.STAFF)
    with written_for(reader):
        sentences = [*map(_describe_ended, ended), *map(_describe_new, began)]
        items = [Item(sentence) for sentence in dict.fromkeys(sentences)]
        queue_mail(
            key=f"posts:{token_hex(8)}:{reader.id}",
            to=reader.email,
            subject=_("Change of appointments: %(label)s", label=get_appointment_label(first)),
            text=[_("%(actor)s has recorded the following:", actor=actor.signature), Listing(items)],
            button=(_("See current appointments"), overview),
            user_id=reader.id,
        )


def _describe_ended(appointment: Appointment) -> str:
    names = {"name": appointment.user.name, "label": appointment_text(appointment)}
    if appointment.ending is Ending.DECLINED:
        return str(_("%(name)s will not act for %(label)s because the appointment was declined.", **names))
    if appointment.ending is Ending.MISTAKE:
        return str(_("The appointment of %(name)s was recorded by mistake: %(label)s.", **names))
    if last_day := _last_day_to_come(appointment):
        return str(_("%(name)s will act for %(label)s until %(day)s.", day=shown(last_day), **names))
    sentence = _("%(name)s no longer acts for %(label)s.", **names)
    if appointment.valid_to and appointment.valid_to < today_here():
        return f"{sentence} " + str(_("Their last day was %(day)s.", day=shown(appointment.valid_to)))
    return str(sentence)


def _describe_new(appointment: Appointment) -> str:
    label = appointment_text(appointment)
    days = span(appointment)
    if days:
        label = f"{label}, {days}"
    document = appointment.document or _("none")
    name = appointment.user.name
    return str(
        _(
            "%(name)s has been appointed to the following role: %(label)s. Document: %(document)s",
            name=name,
            label=label,
            document=document,
        )
    )
