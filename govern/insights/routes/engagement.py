"""Members that take part less and less, for the secretariat."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.insights import actions, rules
from govern.insights.models import Engagement
from govern.insights.queries import get_falling, list_falling, year_of
from govern.insights.routes import bp
from govern.insights.routes.words import TAKING_PART
from govern.services.cluster.queries import today_here
from govern.web.access import allow
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.get("/members")
@allow(rules.may_manage)
def members() -> Response:
    """Whom somebody should speak with, and how little each took part."""
    rows = [(row, name, year_of(row)) for row, name in list_falling(today_here())]
    return page("insights/members.html", rows=rows, words=TAKING_PART)


@bp.post("/members/<int:member_id>")
@allow(rules.may_manage, member=get_falling)
def talked(member: Engagement) -> Redirect:
    """Somebody spoke with it."""
    actions.note_talk(member)
    flash_message(_("Saved. If this member still takes part little in half a year, you see it here again."))
    return redirect(url_for(".members"), code=303)
