"""The list of members as a table for spreadsheets."""

from typing import Any

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members import rules
from govern.people.members.forms import STATUS_NAMES
from govern.people.members.queries.membership import list_statuses
from govern.people.members.queries.register import list_members
from govern.people.members.routes import bp
from govern.people.members.routes.register import chosen_members, find_late, shows_vote
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow
from govern.web.sheets import Cell


@bp.get("/export")
@allow(rules.may_read)
def export() -> Response:
    """All pages of the list as it is filtered, with its columns."""
    late = find_late()
    _view, chosen = chosen_members(late or {})
    rows = list_members(chosen, sort=request.args.get("sort", "name"))
    then = list_statuses([row[0].id for row in rows], chosen.on) if chosen.on else {}
    head = [_("Code"), _("Member"), _("Category"), _("College"), _("Joined"), _("Status")]
    table: list[list[Cell]] = [
        [
            member.code,
            member.name,
            category.name,
            f"{college.code} {college.name}" if college else "",
            member.joined_on or "",
            str(STATUS_NAMES[then.get(member.id, member.status)]),
        ]
        for member, category, college in rows
    ]
    if late is not None and shows_vote(late, chosen):
        head.append(_("Vote"))
        for line, (member, *_more) in zip(table, rows, strict=True):
            line.append(_vote(late.get(member.id)))
    return send_table(f"members-{today_here()}", head, table)


def _vote(late: Any) -> str:
    """What the page says of the member's vote."""
    if late and late.suspended:
        return str(_("Suspended"))
    if late and rules.may_see_money(actor(), 0):
        return str(_("Late"))
    return str(_("In good standing"))
