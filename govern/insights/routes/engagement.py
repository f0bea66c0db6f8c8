"""The secretariat's page of the members that take part less and less."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.insights import actions
from govern.insights.models import Engagement
from govern.insights.queries.engagement import get_falling, list_falling, year_of
from govern.insights.routes.blueprint import bp
from govern.insights.routes.wording import TAKING_PART
from govern.insights.rules.access import may_manage_figures
from govern.services.cluster.queries import today_here
from govern.web.access import allow
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.get("/members")
@allow(may_manage_figures)
def members() -> Response:
    """Show whom somebody should speak with, and how little each took part."""
    rows = [(row, name, year_of(row)) for row, name in list_falling(today_here())]
    return page("insights/members.html", rows=rows, labels=TAKING_PART)


@bp.post("/members/<int:member_id>")
@allow(may_manage_figures, member=get_falling)
def talked(member: Engagement) -> Response:
    """Note that somebody spoke with the member."""
    actions.note_talk(member)
    flash_message(_("Saved. If this member's participation is still low in six months, it will appear here again."))
    return redirect(url_for(".members"), code=303)
