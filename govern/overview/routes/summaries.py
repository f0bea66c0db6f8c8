"""The weekly email with a person's to-do list."""

from calendar import MONDAY
from collections.abc import Sequence
from dataclasses import replace

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import select

from govern.config import address
from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.overview.queries.todo import TodoLine, list_todo
from govern.overview.routes.handover import acting_in
from govern.pending import PendingItem
from govern.people.accounts.models import User
from govern.people.accounts.queries.acting import list_acting_as
from govern.people.accounts.queries.signed_in import OFFICE_KEY, capacity_of, find_actor
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.models import SummaryReader
from govern.services.notifications.rules.shape import Item, Listing
from govern.voting.votes.queries.access import seat_holder
from govern.web import formats


def send_summaries(_arguments: object = None) -> None:
    """On Mondays, mail their to-do list to those who asked for it. Nobody gets an empty one."""
    readers = db.session.scalars(select(User).join(SummaryReader).where(User.active.is_(True))).all()
    # Readers are looked for first: the worker also runs before there is a cluster, whose time zone gives the day.
    if not readers or today_here().weekday() != MONDAY:
        return
    for user in readers:
        with translated_for(user):
            lines = list_todo(_roles_of(user))
            if lines:
                _queue_summary(user, lines)


def _roles_of(user: User) -> list[Actor]:
    """Return one actor for each capacity of a person who is not signed in."""
    person = seat_holder(user.id, 0)
    by_capacity: dict[str, Actor] = {}
    for appointment in list_acting_as(user.id, today_here(), tuple(Role)):
        key = capacity_of(appointment)
        # Several appointments can give one capacity, such as delegate and dues contact of the same member.
        so_far = by_capacity.get(key) or acting_in(appointment, person)
        by_capacity[key] = replace(so_far, roles=so_far.roles | {appointment.role})
    # The role of treasurer may come with a seat, and then has no appointment of its own.
    if office := find_actor(user.id, OFFICE_KEY):
        by_capacity[OFFICE_KEY] = office
    return list(by_capacity.values())


def _queue_summary(user: User, lines: Sequence[TodoLine]) -> None:
    count = sum(line.count for line in lines)
    subject = ngettext(
        "This week: %(num)s item needs your attention", "This week: %(num)s items need your attention", count
    )
    listing = Listing([Item(str(line.headline), note=_date_of(line.first)) for line in lines])
    queue_mail(
        key=f"summary:{today_here().isoformat()}:{user.id}",
        to=user.email,
        subject=subject,
        text=[f"{subject}.", listing],
        button=(_("Go to the home page"), address("/")),
        small=_("Unsubscribe from emails like this: %(link)s", link=address("/reminders")),
        user_id=user.id,
    )


def _date_of(item: PendingItem) -> str:
    if item.due_at is not None:
        return formats.current().closing_text(item.due_at)
    if item.due_on is not None:
        return formats.current().day(item.due_on)
    return ""
