"""How a line of the to-do list is shown, and the page that lists the items behind a line for many."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.actor import AS, Capacity
from govern.overview.queries.todo import TodoLine, count_by_menu_entry, last_day_of, list_todo
from govern.overview.routes.blueprint import bp
from govern.overview.rules.access import may_open_home
from govern.pending import PendingItem, Timing
from govern.services.cluster.queries import today_here
from govern.web import acting, formats
from govern.web.access import actor, allow
from govern.web.pages import page

SOON_DAYS = 3
"""An item that is due within so many days is shown in the colour of a warning."""


@dataclass(frozen=True, slots=True)
class TodoRow:
    """A line of the to-do list as the template shows it: ``sub`` is its small print, ``go`` what to do."""

    headline: str
    href: str
    sub: str
    icon: str
    tone: str
    go: str


@bp.get("/to-do/<kind>")
@allow(may_open_home)
def todo(kind: str) -> Response:
    """List the items that Home shows as one line; with ``?old=1``, the line that it folds away."""
    all_lines = list_todo(current_user.roles)
    wants_old = "old" in request.args
    items: list[PendingItem] = []
    rows = []
    for line in all_lines:
        # Home has such a line for each role, and its link names any but the main one.
        is_of_role = request.args.get(AS) in {None, line.role.capacity_key}
        if is_of_role and line.kind.name == kind and line.is_old == wants_old:
            items += line.items
            rows += [todo_row(TodoLine([item], line.role, wants_old)) for item in line.items]
    if not items:
        # The last of them has been dealt with, so Home is where to go on.
        return redirect(url_for(".home"), code=303)
    return page(
        "overview/todo.html",
        menu_counts=count_by_menu_entry(all_lines),
        headline=TodoLine(items, actor(), wants_old).headline,
        rows=rows,
    )


def todo_row(line: TodoLine) -> TodoRow:
    """Word a line for the reader. Somebody with several roles is told for which one it waits."""
    # A hand-over shows the lines of somebody else.
    is_one_of_several = len(current_user.roles) > 1 and line.role in current_user.roles
    item = line.first
    link_values: dict[str, Any]
    if line.is_group:
        endpoint = "overview.todo"
        link_values = {"kind": line.kind.name, "old": 1 if line.is_old else None}
        small_print = [_describe_earliest(item)]
        action = _("View")
    else:
        endpoint = item.link.endpoint
        link_values = dict(item.link.values)
        small_print = [_describe_date(item)]
        action = line.kind.action
        # The reader's own organisation is named below, and only if she acts for several.
        if item.detail != line.role.label:
            small_print.append(str(item.detail))

    # After the date, because a phone shows only the beginning of the line.
    small_print.insert(1, name_role(line))
    if is_one_of_several and (line.role.capacity_key != current_user.chosen or acting.role_for_forms()):
        link_values[AS] = line.role.capacity_key
    return TodoRow(
        headline=str(line.headline),
        href=url_for(endpoint, **link_values),
        sub=" · ".join(part for part in small_print if part),
        icon=line.kind.icon,
        tone=_tone_of(item),
        go=str(action),
    )


def _describe_earliest(item: PendingItem) -> str:
    date_in_words = _describe_date(item)
    if not date_in_words:
        return ""
    return str(_("earliest: %(date)s", date=date_in_words))


def _describe_date(item: PendingItem) -> str:
    writer = formats.current()
    if item.timing is Timing.IN_MEETING:
        return str(_("now, at the meeting"))
    if item.due_at is not None:
        if item.timing is Timing.BEGINS:
            distance = writer.until(item.due_at, clock.now())
            return str(_("begins %(moment)s, %(distance)s", moment=writer.moment_text(item.due_at), distance=distance))
        return _describe_deadline(item.due_at)
    if item.due_on is not None:
        day = writer.day(item.due_on)
        distance = writer.until(item.due_on, clock.now())
        if item.timing is Timing.LAST_DAY:
            return str(_("last day: %(day)s, %(distance)s", day=day, distance=distance))
        if item.timing is Timing.PAY_BY:
            return str(_("by %(moment)s, %(distance)s", moment=day, distance=distance))
        return str(_("due %(day)s, %(distance)s", day=day, distance=distance))
    return ""


def name_role(line: TodoLine) -> str:
    """Say for whom a line waits, where that is in doubt: an organisation only if the reader acts for several."""
    roles = current_user.roles
    if line.role.capacity in {Capacity.MEMBER, Capacity.LIAISON}:
        roles = [role for role in roles if role.capacity is line.role.capacity]
    return str(_("for %(name)s", name=line.role.label)) if len(roles) > 1 and line.role in roles else ""


def describe_closing(closes_at: datetime) -> str:
    writer = formats.current()
    distance = writer.until(closes_at, clock.now())
    return str(_("Voting closes %(moment)s, %(distance)s", moment=writer.closing_text(closes_at), distance=distance))


def _describe_deadline(due_at: datetime) -> str:
    writer = formats.current()
    distance = writer.until(due_at, clock.now())
    return str(_("by %(moment)s, %(distance)s", moment=writer.closing_text(due_at), distance=distance))


def _tone_of(item: PendingItem) -> str:
    """Return the colour of an item: "bad" when it is urgent or late, "warn" when it is due soon."""
    if item.kind.urgent:
        return "bad"
    last_day = last_day_of(item)
    if last_day is None:
        return ""
    days_left = (last_day - today_here()).days
    if days_left < 0:
        return "bad"
    return "warn" if days_left <= SOON_DAYS else ""
