"""The mails about accounts, in the reader's language."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from flask_babel import get_locale
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern import config
from govern.extensions import db
from govern.kernel import clock, messages
from govern.kernel.actor import Actor, Role
from govern.kernel.messages import shown
from govern.kernel.writing import Writer
from govern.people.accounts import signals
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.accounts.queries.invited import list_invitations_of
from govern.people.accounts.queries.people import get_appointment_label
from govern.people.accounts.rules.sign_in import PASSWORD_PAGE
from govern.people.bodies.models import Seat
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part

ROLE_NAMES = {
    Role.DELEGATE: _l("voting representative"),
    Role.ALTERNATE: _l("deputy"),
    Role.DUES_CONTACT: _l("dues contact"),
    Role.MEMBER_ADMIN: _l("member administrator"),
    Role.SEAT: _l("seat holder"),
    Role.CHAIR: _l("chair"),
    Role.SECRETARIAT: _l("secretariat"),
    Role.ADMIN: _l("system administrator"),
    Role.TREASURER: _l("treasurer"),
    Role.AUDITOR: _l("auditor"),
    Role.OBSERVER: _l("observer"),
    Role.LIAISON: _l("government liaison"),
}
WORK = {
    Role.DELEGATE: _l(
        "You will vote on behalf of your organisation and get notices of meetings. We will email "
        "you when you need to do something."
    ),
    Role.ALTERNATE: _l("You can vote on behalf of your organisation if its voting representative does not vote."),
    Role.DUES_CONTACT: _l("You will get your organisation's invoices and can see what it has paid."),
    Role.LIAISON: _l("You will respond on behalf of your department to decisions that affect its funds or licences."),
}
"""What somebody from outside the office will do here."""
PASSWORD_NEEDED = messages.gettext("Choose a password, because other people also use this mailbox.")


def appointment_text(held: Appointment) -> str:
    """Say for whom and in which role somebody acts: "Sorriso Dental Centre (delegate)"."""
    label = get_appointment_label(held)
    if held.seat_id and held.role is Role.CHAIR:
        # The seat is often just called "Chair", which does not say of what.
        label = db.session.get_one(Seat, held.seat_id).body.name
    return with_role(label, held)


def with_role(label: str, held: Appointment) -> str:
    """Put the role in brackets, unless the label is that very word."""
    name = name_roles_of(held)
    return label if label.casefold() == name.casefold() else f"{label} ({name})"


def name_roles_of(held: Appointment) -> str:
    carries_treasurer = held.seat_id is not None and db.session.get_one(Seat, held.seat_id).carries_treasurer
    return name_roles(held.role, carries_treasurer=carries_treasurer)


def name_roles(role: Role, *, carries_treasurer: bool) -> str:
    """Name the role of an appointment, and the one that its seat carries."""
    if carries_treasurer:
        return str(_("%(role)s and treasurer", role=ROLE_NAMES[role]))
    return str(ROLE_NAMES[role])


def span(held: Appointment) -> str:
    """Say on which days an appointment is valid; "" for one that has begun and has no end."""
    if held.valid_to:
        return str(_("from %(first)s to %(last)s", first=shown(held.valid_from), last=shown(held.valid_to)))
    if held.valid_from > today_here():
        return str(_("from %(first)s", first=shown(held.valid_from)))
    return ""


def list_ballots(user: User, appointment: Appointment) -> list[Part]:
    """List for a mail the votes that wait for the person in this appointment, each with its link."""
    return signals.waiting_ballots.get()(user, appointment)


def link_accepts(held: Appointment) -> str:
    """Tell somebody who is only invited how to accept from this mail. A liaison's links sign nobody in."""
    if held.role is Role.LIAISON:
        return str(
            _(
                "To open this in Govern, sign in with your email address and accept your invitation. "
                "You can also write to the secretariat."
            )
        )
    return str(
        _(
            "You have been invited to take up this role: %(post)s. "
            "If you have not accepted yet, you can do so by following a link in this email.",
            post=appointment_text(held),
        )
    )


@contextmanager
def written_for(user: User) -> Iterator[Cluster]:
    cluster = get_cluster()
    with translated_for(user):
        yield cluster


def sign_in_link(people: Sequence[User], link: SignInLink, address: str) -> None:
    """Mail the link that signs in once. ``people``: everybody who uses this mailbox."""
    user, *others = people
    user_id = None if others else user.id  # a mail to a shared mailbox is to none of them in particular
    with written_for(user) as cluster:
        subject = _("Your link to sign in to %(cluster)s", cluster=cluster.name)
        button = _("Sign in")
        if link.next_url == PASSWORD_PAGE:
            subject = _("Choose your password for %(cluster)s", cluster=cluster.name)
            button = _("Choose a password")
        queue_mail(
            key=f"sign-in-link:{link.token_hash}",
            to=user.email,
            subject=subject,
            text=_("This sign-in link is for %(name)s.", name=", ".join(person.name for person in people)),
            button=(button, address),
            small=_(
                "The link can only be used once and expires after 15 minutes. "
                "If you did not request it, you can ignore this email."
            ),
            user_id=user_id,
            secret=True,
            urgent=True,
        )


def invitation(actor: Actor, user: User, held: Appointment, token: str, more: Sequence[Part] = ()) -> None:
    """Mail the link that accepts an invitation to somebody who never signed in."""
    label = get_appointment_label(held)
    with written_for(user) as cluster:
        queue_mail(
            key=f"invitation:{token_hash(token)}",
            to=user.email,
            subject=_("You have been invited to %(cluster)s", cluster=cluster.name),
            text=_(
                "%(inviter)s has invited you to take part in %(cluster)s as %(role)s (%(target)s).",
                inviter=actor.name,
                cluster=cluster.name,
                role=name_roles_of(held),
                target=", ".join(filter(None, [label, span(held)])),
            ),
            button=(_("Accept the invitation"), config.address(f"/invitations/{token}")),
            more=[str(WORK.get(held.role, "")), *list_ballots(user, held), *_list_also_covered(user, held), *more],
            small=_(
                "The link can only be used once and expires after 14 days. "
                "If this email was not meant for you, you can ignore it."
            ),
            user_id=user.id,
            secret=True,
            urgent=True,
        )


def _list_also_covered(user: User, held: Appointment) -> list[Part]:
    """Name the person's other appointments that wait for them, each with its open votes."""
    parts: list[Part] = []
    for other in list_invitations_of(user.id):
        if other.id != held.id:
            target = ", ".join(filter(None, [get_appointment_label(other), span(other)]))
            parts.append(
                _(
                    "You have also been invited to serve as %(role)s (%(target)s).",
                    role=name_roles_of(other),
                    target=target,
                )
            )
            parts.extend(list_ballots(user, other))
    return parts


def open_votes(user: User, held: Appointment) -> None:
    """Mail the votes that wait in a further appointment, if any do, to somebody who has their invitation already."""
    with written_for(user):
        if ballots := list_ballots(user, held):
            queue_mail(
                key=f"accept:{held.id}:{user.id}",
                to=user.email,
                subject=_("Votes now open for %(label)s", label=get_appointment_label(held)),
                text=[link_accepts(held), *ballots],
                user_id=user.id,
                secret=True,
            )


def new_capacity(actor: Actor, user: User, held: Appointment, label: str) -> None:
    with written_for(user):
        ballots = list_ballots(user, held)
        also = _list_also_covered(user, held)
        queue_mail(
            key=f"accept:{held.id}:{user.id}",
            to=user.email,
            subject=_("Do you accept the role of %(role)s (%(target)s)?", role=name_roles_of(held), target=label),
            text=_(
                "%(inviter)s has appointed you as %(role)s (%(target)s). "
                "You can take up the role once you have accepted it.",
                inviter=actor.name,
                role=name_roles_of(held),
                target=", ".join(filter(None, [label, span(held)])),
            ),
            button=(_("Accept or decline"), config.address(f"/appointments/{held.id}")),
            more=[*ballots, *also],
            user_id=user.id,
            secret=bool(ballots or also),
        )


def takes_over(actor: Actor, predecessor: User, began: Sequence[Appointment], more: Sequence[Part]) -> None:
    """Tell a successor who can sign in of all that they take over, with a link for each role that they must accept."""
    user = began[0].user
    with written_for(user):
        items = []
        ballots = []
        for appointment in began:
            question = config.address(f"/appointments/{appointment.id}") if appointment.awaits else ""
            items.append(Item(appointment_text(appointment), note=span(appointment), link=question))
            ballots += list_ballots(user, appointment)
        text: list[Part] = [
            _("%(actor)s has appointed you to take over from %(name)s:", actor=actor.name, name=predecessor.name),
            Listing(items),
        ]
        if any(appointment.awaits for appointment in began):
            text.append(_("To accept or decline a role, use the link below it."))
        queue_mail(
            key=f"takes-over:{began[0].id}",
            to=user.email,
            subject=_("You are taking over from %(name)s", name=predecessor.name),
            text=text,
            more=[*more, *ballots],
            user_id=user.id,
            secret=bool(ballots),
        )


def reminder_key(held: Appointment) -> str:
    """Return the key of today's reminder, so that nobody gets two a day."""
    return f"invitation-reminder:{held.user_id}:{today_here()}"


def invitation_reminder(user: User, held: Appointment, token: str) -> None:
    """Remind somebody of an invitation. ``token``: of a new link; "" for a person who can sign in."""
    with written_for(user) as cluster:
        if token:
            button = (_("Accept the invitation"), config.address(f"/invitations/{token}"))
            small = _(
                "The link can only be used once and expires after 14 days. "
                "If this email was not meant for you, you can ignore it."
            )
        else:
            button = (_("Accept or decline"), config.address(f"/appointments/{held.id}"))
            small = ""
        facts = [
            Fact(_("Acts for"), get_appointment_label(held), wraps=True),
            Fact(_("Role"), Writer(get_locale()).capitalize(name_roles_of(held)), wraps=True),
            Fact(_("Start date"), held.valid_from),
            Fact(_("Last day"), held.valid_to),
        ]
        queue_mail(
            key=reminder_key(held),
            to=user.email,
            subject=_("Reminder: you have been invited to %(cluster)s", cluster=cluster.name),
            text=[_("You have not accepted your invitation to %(cluster)s yet.", cluster=cluster.name), Facts(facts)],
            button=button,
            more=[*list_ballots(user, held), *_list_also_covered(user, held)],
            small=small,
            user_id=user.id,
            secret=True,
        )


def appointed(
    user: User, appointment: Appointment, label: str, *, again: bool = False, given_up: Sequence[Appointment] = ()
) -> None:
    """Tell somebody for whom it acts, from which day on, and which votes wait for it already.

    ``again``: the appointment had ended, and goes on after all. ``given_up``: the seats that end for this one.
    """
    occasion = int(clock.now().timestamp())
    key = f"appointed:{appointment.id}:{occasion}" if again else f"appointed:{appointment.id}"
    with written_for(user) as cluster:
        label = with_role(label, appointment)
        day = shown(appointment.valid_from)
        if appointment.seat_id:
            subject = _("Your appointment from %(day)s: %(label)s", day=day, label=label)
        elif appointment.valid_from > clock.today(cluster.zone):
            subject = _("You will act for %(label)s from %(day)s", day=day, label=label)
        else:
            subject = _("You now act for %(label)s", label=label)
        text = f"{subject}."
        if again:
            text += " " + _("The change has been undone, so you remain in office.")
        if appointment.valid_to:
            last_day = _("The last day is %(day)s.", day=shown(appointment.valid_to))
            text = f"{text} {last_day}"
        old_seats = [Item(appointment_text(old)) for old in given_up]
        queue_mail(
            key=key,
            to=user.email,
            subject=subject,
            text=[text, Listing(old_seats, _("You are giving up:"))],
            button=(_("Sign in"), config.address("/sign-in")),
            more=list_ballots(user, appointment),
            user_id=user.id,
            secret=True,
        )


def account_changed(user: User, what: str, *, by_other: bool = False) -> None:
    """Tell the owner that a way in has changed, in case it was somebody else. ``what``: one message."""
    with written_for(user) as cluster:
        help_address = cluster.help_email or cluster.name
        advice = _("If this was not you, write to %(help)s at once.", help=help_address)
        if by_other:
            advice = _("If this is wrong, write to %(help)s.", help=help_address)
        queue_mail(
            key=f"account:{user.id}:{clock.now().isoformat()}",
            to=user.email,
            subject=_("Your account at %(cluster)s has been changed", cluster=cluster.name),
            text=what,
            more=advice,
            user_id=user.id,
        )


def confirm_address(user: User, new: str, *, to: str, path: str, more: str = "") -> None:
    """Ask the new address, or the old one, to confirm a change on the page ``path``."""
    user_id = user.id if to == user.email else None  # the new address is not known to be this person's yet
    with written_for(user) as cluster:
        queue_mail(
            key=f"address:{token_hash(path)}",
            to=to,
            subject=_("Your new email address at %(cluster)s", cluster=cluster.name),
            text=_(
                "Emails from %(cluster)s for %(name)s will go to %(new)s instead of %(old)s. Is this correct?",
                name=user.name,
                cluster=cluster.name,
                new=new,
                old=user.email,
            ),
            button=(_("Confirm the new address"), config.address(path)),
            more=more,
            small=_("If this is not correct, you can ignore this email. The address will not be changed."),
            user_id=user_id,
            secret=True,
            urgent=True,
        )


def address_withdrawn(user: User, old_email: str) -> None:
    """Tell a wrong address that its links have stopped working. A stranger may read it, so it has no link or name."""
    with written_for(user) as cluster:
        queue_mail(
            key=f"address-withdrawn:{user.id}:{clock.now().isoformat()}",
            to=old_email,
            subject=_("%(cluster)s has corrected an email address", cluster=cluster.name),
            text=_(
                "The secretariat has replaced this address with another one, so the links in our earlier emails no"
                " longer work."
            ),
            more=_("If those emails were meant for you, tell the secretariat. If not, delete them."),
            user_id=user.id,
        )


def data_fetched(actor: Actor, user: User) -> None:
    """Tell somebody who has fetched the file with what is held about it."""
    with written_for(user) as cluster:
        queue_mail(
            key=f"data:{user.id}:{clock.now().isoformat()}",
            to=user.email,
            subject=_(
                "%(name)s has downloaded the data that %(cluster)s holds about you",
                name=actor.name,
                cluster=cluster.name,
            ),
            text=_(
                "%(who)s has downloaded a file containing the data that %(cluster)s holds about you.",
                who=actor.signature,
                cluster=cluster.name,
            ),
            more=_("If you did not ask for this, write to %(help)s.", help=cluster.help_email or cluster.name),
            small=_("The file only includes ballots from votes that have closed."),
            user_id=user.id,
        )
