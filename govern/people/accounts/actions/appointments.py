"""What follows from an appointment: who has to agree, who is told, and when it ends by itself."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, time, timedelta
from itertools import groupby
from operator import attrgetter
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern import config
from govern.config import address
from govern.extensions import db
from govern.kernel import clock, messages
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts import rules
from govern.people.accounts.actions.login import end_invitations
from govern.people.accounts.actions.mails import ROLE_NAMES, list_ballots, post_text, span, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import (
    acts_for,
    get_appointment,
    get_appointment_label,
    list_confirmers,
    list_holders,
    list_representatives,
    list_seat_holders,
    list_staff,
)
from govern.people.accounts.queries.terms import list_duties, list_lost
from govern.people.accounts.rules import Awaits, capacity_key, is_deputy
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.jobs.actions import enqueue
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.services.notifications.rules.shape import Item, Listing, Part

# --- Appointments that give no right before somebody has agreed: who is asked.

AWAITED = {
    Awaits.PERSON: lazy("Has not accepted yet"),
    Awaits.MEMBER: lazy("Waits for the member"),
    Awaits.SECRETARIAT: lazy("Waits for the secretariat"),
}


def awaited(actor: Actor, user: User, role: Role, member_id: int) -> Awaits | None:
    """Who has to agree when ``actor`` appoints ``user``; RuleBrokenError when nobody could.

    The member for somebody of the secretariat, the secretariat for whom a member's administrator gives the vote.
    """
    if role not in rules.CASTS_VOTES or not rules.must_confirm(role, actor, user.id, list_staff()):
        return Awaits.SECRETARIAT if rules.must_be_seen(role, actor) else awaited_then(actor, user, member_id)
    if not list_confirmers(member_id):
        raise RuleBrokenError(
            messages.gettext(
                "%(name)s works in the secretariat, so the member has to confirm this appointment. "
                "Nobody of the member can do so yet. Invite an administrator of the member first.",
                name=user.name,
            )
        )
    return Awaits.MEMBER


def awaited_then(actor: Actor, user: User, member_id: int) -> Awaits | None:
    """The person itself, unless it acts for the same member already: then its address is known to be right."""
    return None if user.id == actor.user_id or acts_for(user.id, member_id) else Awaits.PERSON


def ask_secretariat(actor: Actor, appointment: Appointment) -> None:
    person, label = appointment.user, get_appointment_label(appointment)
    for reader in list_holders({Role.SECRETARIAT}, today_here()):
        with written_for(reader):
            queue_mail(
                key=f"seen:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("Have you seen the document? %(name)s for %(label)s", name=person.name, label=label),
                text=_(
                    "%(actor)s has named %(name)s as %(role)s of %(label)s. %(name)s votes once somebody of the "
                    "secretariat has seen the document.\n\nDocument: %(document)s",
                    actor=actor.signature,
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    document=appointment.document or _("none"),
                ),
                button=(_("See the appointment"), config.address(f"/appointments/{appointment.id}")),
                user_id=reader.id,
            )


def tell_refused(appointment: Appointment, reason: str) -> None:
    person, label = appointment.user, get_appointment_label(appointment)
    for reader in list_confirmers(appointment.member_id or 0):
        with written_for(reader):
            queue_mail(
                key=f"refused:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s cannot vote for %(label)s yet", name=person.name, label=label),
                text=_(
                    "The secretariat has not accepted the appointment of %(name)s as %(role)s of %(label)s.\n\n"
                    "Reason: %(reason)s\n\nYou can name the person again with another document.",
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    reason=reason,
                ),
                user_id=reader.id,
            )


def ask_member(actor: Actor, appointment: Appointment) -> None:
    """Ask those who speak for the member whether the person shall vote for it."""
    person, label = appointment.user, get_appointment_label(appointment)
    for reader in list_confirmers(appointment.member_id or 0):
        with written_for(reader):
            queue_mail(
                key=f"confirm:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("Shall %(name)s vote for %(label)s?", name=person.name, label=label),
                text=_(
                    "%(actor)s wants to appoint %(name)s, who works in the secretariat, as %(role)s of %(label)s.\n\n"
                    "Document: %(document)s",
                    actor=actor.signature,
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    document=appointment.document or _("none"),
                ),
                button=(_("Confirm or refuse"), config.address(f"/appointments/{appointment.id}")),
                small=_("It counts once somebody of %(label)s has confirmed it.", label=label),
                user_id=reader.id,
            )


def told_after(appointment: Appointment, done: str) -> str:
    """What whoever has appointed somebody reads then: ``done``, or who has to agree first."""
    if appointment.awaits is None:
        return done
    if appointment.awaits is Awaits.PERSON:
        return str(_("The person gets an e-mail and can act after accepting."))
    if appointment.awaits is Awaits.SECRETARIAT:
        return str(_("The secretariat looks at the document first. Send it there if you have not done so yet."))
    return str(_("This person works in the secretariat, so the member is asked to confirm the appointment first."))


# --- Who is told when somebody begins or ceases to act: the person, the member's people and the secretariat.


def tell_ended(actor: Actor, ended: Sequence[Appointment], *, successor: str = "") -> None:
    """Tell one person what it no longer acts as, in one mail; ``successor`` took over the first of them."""
    user = ended[0].user
    if user.id == actor.user_id:
        return
    with written_for(user):
        label, *more = [post_text(appointment) for appointment in ended]
        subject, last = _("You no longer act for %(label)s", label=label), ended[0].valid_to
        if successor and last and last >= today_here():
            subject = _("You act for %(label)s until %(day)s", label=label, day=day_text(last))
            said = _("%(successor)s follows you the day after.", successor=successor)
        elif successor:
            said = _(
                "You no longer act for %(label)s. %(successor)s is appointed in your place.",
                successor=successor,
                label=label,
            )
        else:
            said = _("%(actor)s has ended your appointment for %(label)s.", actor=actor.signature, label=label)
        queue_mail(
            key=f"ended:{_key(ended)}",
            to=user.email,
            subject=subject,
            text=[said, Listing([Item(post) for post in more], _("This has ended too:"))],
            small=_("Votes you have cast stay valid."),
            user_id=user.id,
        )


def tell_others(actor: Actor, *, began: Sequence[Appointment] = (), ended: Sequence[Appointment] = ()) -> None:
    """Tell the members' other people and the secretariat, each in one mail; whoever did it or is appointed knows."""
    posts = [*began, *ended]
    informed = {actor.user_id, *(post.user_id for post in posts)}
    for reader, shown in _readers(posts):
        if reader.id not in informed:
            _tell(actor, reader, [post for post in began if post in shown], [post for post in ended if post in shown])


def tell_duties(user: User) -> None:
    """Tell a person who leaves, and the secretariat, what it still holds beside its appointments."""
    duties, today = list_duties(user.id), today_here()
    for reader in {user, *list_holders({Role.SECRETARIAT}, today)} if duties else ():
        with written_for(reader):
            held = Listing([Item(duty.text) for duty in duties])
            stays = _("The account stays open for this.") if any(duty.binds for duty in duties) else ""
            queue_mail(
                key=f"duties:{user.id}:{today}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s leaves, and a vote is affected", name=user.name),
                text=[_("%(name)s leaves", name=user.name) + ":", held, stays],
                user_id=reader.id,
            )


def _readers(posts: Sequence[Appointment]) -> list[tuple[User, list[Appointment]]]:
    """Who reads of which of these appointments: the secretariat of all, a member's people of their own member's."""
    today = today_here()
    found = {user.id: (user, list(posts)) for user in list_holders({Role.SECRETARIAT}, today)}
    secretariat = set(found)
    for member_id in sorted({post.member_id for post in posts if post.member_id}):
        theirs = [post for post in posts if post.member_id == member_id]
        people = {user.id: user for _held, user in list_representatives(member_id, today) if user.active}
        for user in people.values():
            if user.id not in secretariat:
                found.setdefault(user.id, (user, []))[1].extend(theirs)
    return list(found.values())


def _tell(actor: Actor, reader: User, began: Sequence[Appointment], ended: Sequence[Appointment]) -> None:
    with written_for(reader):
        lines = [
            _("%(name)s no longer acts for %(label)s.", name=post.user.name, label=post_text(post)) for post in ended
        ]
        lines += [_began(post) for post in began]
        first = [*began, *ended][0]
        queue_mail(
            key=f"posts:{_key(began)}:{_key(ended)}:{reader.id}",
            to=reader.email,
            subject=_("Changed: who acts for %(label)s", label=get_appointment_label(first)),
            text=[_("%(actor)s has recorded:", actor=actor.signature), Listing([Item(line) for line in lines])],
            button=(
                _("See who acts today"),
                link(f"/members/{first.member_id}", "") if first.member_id else link("/people", Capacity.STAFF),
            ),
            user_id=reader.id,
        )


def _began(post: Appointment) -> str:
    whom, by = ", ".join(filter(None, [post_text(post), span(post)])), post.document or _("none")
    return str(
        _("%(name)s is appointed for %(label)s. Document: %(document)s", name=post.user.name, label=whom, document=by)
    )


def _key(posts: Sequence[Appointment]) -> str:
    return "-".join(str(post.id) for post in posts)


# --- What is told on the first day of an appointment that was made before, and after the last day of a deputy.

CHANGED_JOB = "accounts.appointments_changed"
"""Queued soon after anybody got or lost a post, once for all changes of a minute; other areas follow it."""
FIRST_DAY_JOB, AFTER_JOB = "accounts.tell_first_day", "accounts.tell_after_deputy"
MORNING = time(7)


def note_change() -> None:
    """Somebody got or lost a post: what rests on appointments is brought up to date."""
    minute = clock.now().replace(second=0, microsecond=0)
    enqueue(f"{CHANGED_JOB}:{minute:%Y%m%d%H%M}", CHANGED_JOB, {}, run_at=minute + timedelta(minutes=2))


def plan_days(appointment: Appointment) -> None:
    """Queue what is to be told in the morning of the first day, and of the day after a deputy's last."""
    cluster = find_cluster()
    if cluster is None:  # the one who founds the cluster is there before it
        return
    planned = {FIRST_DAY_JOB: appointment.valid_from}
    if appointment.valid_to and is_deputy(appointment):
        planned[AFTER_JOB] = appointment.valid_to + timedelta(days=1)
    for job, day in planned.items():
        if day > clock.today(cluster.zone):
            run_at = clock.at_local(day, MORNING, cluster.zone)
            enqueue(f"{job}:{appointment.id}", job, {"appointment": appointment.id}, run_at=run_at)


def tell_first_day(arguments: Mapping[str, Any]) -> None:
    """Tell the person that it acts from today on, with the ballots that wait; or the delegate that nobody does."""
    post = get_appointment(arguments["appointment"])
    if post.ended_at is not None:
        return
    user, label = post.user, get_appointment_label(post)
    if post.awaits is None:
        with written_for(user):
            subject = _("From today on you act for %(label)s", label=post_text(post))
            said = _("The last day is %(day)s.", day=day_text(post.valid_to)) if post.valid_to else ""
            _write(f"begins:{post.id}", user, subject, said, *list_ballots(user, post))
    elif is_deputy(post):
        for delegate, _held in _delegates(post):
            with written_for(delegate):
                subject = _("%(name)s has not accepted yet to vote for %(label)s", name=user.name, label=label)
                said = _("Until then nobody votes in your place. You can name somebody else, or vote yourself.")
                _write(f"unanswered:{post.id}", delegate, subject, said)


def tell_after_deputy(arguments: Mapping[str, Any]) -> None:
    """Tell the delegate which open votes still wait, now that nobody else votes in its place."""
    post = get_appointment(arguments["appointment"])
    if post.ended_at is not None:
        return
    for delegate, held in _delegates(post):
        with written_for(delegate):
            ballots = list_ballots(delegate, held)
            if ballots:
                label = get_appointment_label(post)
                subject = _("You alone vote for %(label)s again", label=label)
                said = _("%(name)s no longer stands in for you.", name=post.user.name)
                _write(f"back:{post.id}", delegate, subject, said, *ballots)


def _delegates(post: Appointment) -> list[tuple[User, Appointment]]:
    held = list_representatives(post.member_id or 0, today_here())
    return [(user, other) for other, user in held if other.role is Role.DELEGATE and user.active]


def _write(key: str, user: User, subject: str, *said: Part) -> None:
    queue_mail(
        key=key,
        to=user.email,
        subject=subject,
        text=[f"{subject}.", *said],
        button=(_("Sign in"), address("/sign-in")),
        user_id=user.id,
        secret=True,
    )


# --- Terms of office: whoever stays until somebody follows leaves when somebody does.


def relieve(actor: Actor, successor: Appointment) -> None:
    """End what ``successor`` follows on its seat, on the day before: the person's own last term, and who only stays."""
    if successor.seat_id is None:
        return
    for held, user in list_seat_holders([successor.seat_id], successor.valid_from):
        again = user.id == successor.user_id
        day = successor.valid_from if again else max(successor.valid_from, today_here())
        if (held.term_to or (again and held.valid_to)) and held.valid_from < day and held.id != successor.id:
            held.valid_to = day - timedelta(days=1)
            db.session.flush()
            record(actor, "appointment.ended", "appointment", held.id, after={"last_day": held.valid_to})
            if not again:
                tell_ended(actor, [held], successor=successor.user.name)


# --- What people hold of a member that leaves the cluster, and of one that comes back.


def tell_leaving(  # noqa: PLR0913 - the facts of the change
    actor: Actor, change_id: int, member_id: int, name: str, on: date, *, successor: str = ""
) -> None:
    """Tell the people of a member what ends on ``on``, its first day outside the cluster, each in one mail.

    ``change_id``: key of the recorded change of status. ``successor``: the name of the member it merges into.
    """
    dues = ""
    if successor:
        dues = messages.gettext(
            "It merges into %(successor)s, which takes over its debt or credit.", successor=successor
        )
    for user, posts in _concerned(actor, list_lost(member_id, on)):
        with written_for(user) as cluster:
            said = _(
                "%(member)s is no member of %(cluster)s from %(day)s on. With that day this ends:",
                member=name,
                cluster=cluster.name,
                day=day_text(on),
            )
            queue_mail(
                key=f"leaving:{change_id}:{user.id}",
                to=user.email,
                subject=_("%(member)s leaves the cluster on %(day)s", member=name, day=day_text(on)),
                text=[said, Listing([Item(post_text(post)) for post in posts]), dues],
                button=(_("See what is owed"), link("/dues/mine", capacity_key(Capacity.MEMBER, member_id))),
                small=_("Votes you have cast stay valid."),
                user_id=user.id,
            )


def tell_staying(actor: Actor, change_id: int, name: str, kept: Sequence[Appointment]) -> None:
    """Tell everybody whose appointments would have ended with a member that it does not leave after all."""
    for user, _posts in _concerned(actor, kept):
        with written_for(user) as cluster:
            queue_mail(
                key=f"staying:{change_id}:{user.id}",
                to=user.email,
                subject=_("%(member)s stays in the cluster", member=name),
                text=_(
                    "%(member)s does not leave %(cluster)s after all. You need not do anything.",
                    member=name,
                    cluster=cluster.name,
                ),
                user_id=user.id,
            )


def _concerned(actor: Actor, posts: Sequence[Appointment]) -> Iterator[tuple[User, list[Appointment]]]:
    """Each person but ``actor`` with what it holds of these."""
    for user, theirs in groupby(sorted(posts, key=attrgetter("user_id")), attrgetter("user")):
        if user.active and user.id != actor.user_id:
            yield user, list(theirs)


def end_before_return(actor: Actor, lost: Sequence[Appointment], on: date) -> None:
    """End what a member's people held when it left, on the day before it comes back: nobody acts again unasked."""
    last = on - timedelta(days=1)
    for appointment in (each for each in lost if each.valid_from <= last):
        appointment.valid_to = last
        end_invitations(appointment.user_id, appointment.id)
        record(actor, "appointment.ended", "appointment", appointment.id, after={"last_day": last})
    db.session.flush()
