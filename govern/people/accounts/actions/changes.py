"""Who is told when somebody begins or ceases to act: the person, the member's people and the secretariat."""

from collections.abc import Sequence

from flask_babel import gettext as _

from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.actions.mails import post_text, span, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.closing import list_duties
from govern.people.accounts.queries.people import get_appointment_label, get_user, list_holders, list_representatives
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.words import day_text, link


def tell_ended(actor: Actor, ended: Sequence[Appointment], *, successor: str = "") -> None:
    """Tell one person what it no longer acts as, in one mail; ``successor`` took over the first of them."""
    user = get_user(ended[0].user_id)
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
        if more:
            said += "\n\n" + _("This has ended too:") + "".join(f"\n- {post}" for post in more)
        queue_mail(
            key=f"ended:{_key(ended)}",
            to=user.email,
            subject=subject,
            text=said,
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
            lines = "\n".join(f"- {duty.text}" for duty in duties)
            stays = _("The account stays open for this.") if any(duty.binds for duty in duties) else ""
            queue_mail(
                key=f"duties:{user.id}:{today}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s leaves, and a vote is affected", name=user.name),
                text=_("%(name)s leaves", name=user.name) + f":\n\n{lines}\n\n{stays}",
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
        lines = [_("%(name)s no longer acts for %(label)s.", name=_name(post), label=post_text(post)) for post in ended]
        lines += [_began(post) for post in began]
        first = [*began, *ended][0]
        queue_mail(
            key=f"posts:{_key(began)}:{_key(ended)}:{reader.id}",
            to=reader.email,
            subject=_("Changed: who acts for %(label)s", label=get_appointment_label(first)),
            text=_(
                "%(actor)s has recorded:\n\n%(lines)s",
                actor=actor.signature,
                lines="\n".join(f"- {line}" for line in lines),
            ),
            button=(
                _("See who acts today"),
                link(f"/members/{first.member_id}", "") if first.member_id else link("/people", Capacity.STAFF),
            ),
            user_id=reader.id,
        )


def _began(post: Appointment) -> str:
    whom, by = ", ".join(filter(None, [post_text(post), span(post)])), post.document or _("none")
    return str(
        _("%(name)s is appointed for %(label)s. Document: %(document)s", name=_name(post), label=whom, document=by)
    )


def _name(post: Appointment) -> str:
    return get_user(post.user_id).name


def _key(posts: Sequence[Appointment]) -> str:
    return "-".join(str(post.id) for post in posts)
