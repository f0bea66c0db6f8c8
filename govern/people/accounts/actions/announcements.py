"""Telling the person, the member's people and the secretariat that somebody begins or ceases to act."""

from collections.abc import Sequence

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.messages import shown
from govern.people.accounts.actions.mails import post_text, span, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.leaving import list_duties
from govern.people.accounts.queries.people import get_appointment_label, list_holders, list_representatives
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing


def tell_ended(actor: Actor, ended: Sequence[Appointment], *, successor: str = "") -> None:
    """Tell one person, in one mail, that these appointments have ended. ``successor`` took over the first of them."""
    first, *others = ended
    user = first.user
    if user.id == actor.user_id:  # people who end their own appointment know of it
        return
    if all(appointment.awaits is Awaits.INVITATION for appointment in ended):  # they have never been written to
        return
    with written_for(user):
        label = post_text(first)
        subject = _("You no longer act for %(label)s", label=label)
        if successor and first.valid_to and first.valid_to >= today_here():
            # The successor begins later, and until then this person still acts.
            subject = _("You will act for %(label)s until %(day)s", label=label, day=shown(first.valid_to))
            opening = _("%(successor)s takes over the following day.", successor=successor)
        elif successor:
            opening = _(
                "You no longer act for %(label)s. %(successor)s has been appointed in your place.",
                successor=successor,
                label=label,
            )
        else:
            opening = _("%(actor)s has ended your appointment for %(label)s.", actor=actor.signature, label=label)
        also_ended = Listing([Item(post_text(appointment)) for appointment in others], _("This has also ended:"))
        queue_mail(
            key=f"ended:{_key(ended)}",
            to=user.email,
            subject=subject,
            text=[opening, also_ended],
            small=_("Votes you have cast remain valid."),
            user_id=user.id,
        )


def tell_others(actor: Actor, *, began: Sequence[Appointment] = (), ended: Sequence[Appointment] = ()) -> None:
    """Tell the secretariat and the members' other people which appointments began and ended, each in one mail."""
    appointments = [*began, *ended]
    # The actor knows, and those who are appointed or dismissed get a mail of their own.
    informed_ids = {actor.user_id} | {appointment.user_id for appointment in appointments}
    for reader, concerning_reader in _readers(appointments).items():
        if reader.id in informed_ids:
            continue
        began_for_reader = [appointment for appointment in began if appointment in concerning_reader]
        ended_for_reader = [appointment for appointment in ended if appointment in concerning_reader]
        _tell(actor, reader, began_for_reader, ended_for_reader)


def tell_corrected_address(actor: Actor, user: User, old_email: str, posts: Sequence[Appointment]) -> None:
    """Tell those who hear of a new appointment that another address now leads to these posts."""
    for reader, concerning_reader in _readers(posts).items():
        if reader.id in {actor.user_id, user.id}:
            continue
        with written_for(reader):
            facts = [
                Fact(_("Name"), user.name, wraps=True),
                Fact(_("Acts for"), "; ".join(map(post_text, concerning_reader)), wraps=True),
                Fact(_("Old email address"), old_email, wraps=True),
                Fact(_("New email address"), user.email, wraps=True),
            ]
            queue_mail(
                key=f"address-corrected:{user.id}:{clock.now().isoformat()}:{reader.id}",
                to=reader.email,
                subject=_("Email address corrected for %(name)s", name=user.name),
                text=[_("%(actor)s has recorded:", actor=actor.signature), Facts(facts)],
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
                closing = _("The account will stay open for this purpose.")
            queue_mail(
                key=f"duties:{user.id}:{today}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s is leaving, and a vote is affected", name=user.name),
                text=[_("%(name)s leaves", name=user.name) + ":", listing, closing],
                user_id=reader.id,
            )


def _readers(appointments: Sequence[Appointment]) -> dict[User, list[Appointment]]:
    """Return who is told of which appointments: the secretariat of all, a member's people of their own member's."""
    today = today_here()
    secretariat = list_holders({Role.SECRETARIAT}, today)
    readers = {user: list(appointments) for user in secretariat}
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
    if first.member_id:
        overview = link(f"/members/{first.member_id}", "")
    else:
        overview = link("/people", Capacity.STAFF)
    with written_for(reader):
        items = []
        for appointment in ended:
            text = _("%(name)s no longer acts for %(label)s.", name=appointment.user.name, label=post_text(appointment))
            items.append(Item(text))
        for appointment in began:
            items.append(Item(_describe_new(appointment)))
        queue_mail(
            key=f"posts:{_key(began)}:{_key(ended)}:{reader.id}",
            to=reader.email,
            subject=_("Change to who acts for %(label)s", label=get_appointment_label(first)),
            text=[_("%(actor)s has recorded:", actor=actor.signature), Listing(items)],
            button=(_("See current appointments"), overview),
            user_id=reader.id,
        )


def _describe_new(appointment: Appointment) -> str:
    label = post_text(appointment)
    days = span(appointment)
    if days:
        label = f"{label}, {days}"
    document = appointment.document or _("none")
    name = appointment.user.name
    return str(
        _(
            "%(name)s has been appointed for %(label)s. Document: %(document)s",
            name=name,
            label=label,
            document=document,
        )
    )


def _key(posts: Sequence[Appointment]) -> str:
    return "-".join(str(post.id) for post in posts)
