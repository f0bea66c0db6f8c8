"""The weekly summary: what Home would list, for who wants it instead of single reminders."""

from calendar import MONDAY
from collections.abc import Sequence
from dataclasses import replace

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import select

from govern.config import address
from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.overview.queries.pending import PendingItem, list_pending
from govern.overview.routes.home import KINDS, acting_in
from govern.people.accounts.models import User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_posts_of
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.models import SummaryReader
from govern.voting.votes.queries.access import seat_holder
from govern.web import formats


def send_summaries(_arguments: object = None) -> None:
    """On Mondays; nobody gets an empty one."""
    for user in db.session.scalars(select(User).join(SummaryReader).where(User.active.is_(True))).all():
        if today_here().weekday() == MONDAY and (roles := _roles_of(user)) and (items := list_pending(*roles)):
            with translated_for(user), formats.in_zone(get_cluster().zone):
                _write(user, items)


def _roles_of(user: User) -> list[Actor]:
    person, found = seat_holder(user.id, 0), dict[str, Actor]()
    for post in list_posts_of(user.id, today_here(), tuple(Role)):
        known = found.setdefault(capacity_of(post), acting_in(post, person))
        found[capacity_of(post)] = replace(known, roles=known.roles | {post.role})
    return list(found.values())


def _write(user: User, items: Sequence[PendingItem]) -> None:
    written, lines = formats.current(), []
    for item in items:
        due = written.closing_text(item.due_at) if item.due_at else written.day(item.due_on) if item.due_on else ""
        lines.append(" · ".join(filter(None, [KINDS[item.kind].told(item.title), due])))
    subject = ngettext("This week: %(num)s thing waits for you", "This week: %(num)s things wait for you", len(items))
    queue_mail(
        key=f"summary:{today_here().isoformat()}:{user.id}",
        to=user.email,
        subject=subject,
        text="\n\n".join([f"{subject}.", *lines]),
        button=(_("Go to home"), address("/")),
        small=_("No more e-mails of this kind: %(link)s", link=address("/reminders")),
        user_id=user.id,
    )
