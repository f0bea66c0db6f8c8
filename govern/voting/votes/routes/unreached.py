"""Voters whom email may no longer reach, and what the secretariat does about them."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.voting.votes.actions import reminders
from govern.voting.votes.queries.unreached import list_unreached
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.rules.access import may_manage_unreached
from govern.voting.votes.rules.reminders import MISSED_CALLS
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.get("/unreached")
@allow(may_manage_unreached)
def unreached() -> Response:
    return page("votes/unreached.html", unreached=list_unreached(), missed_calls=MISSED_CALLS)


@bp.post("/unreached/<int:user_id>/confirm")
@allow(may_manage_unreached, user=get_user)
def confirm_address(user: User) -> Response:
    reminders.confirm_address(actor(), user)
    flash_message(_("You have confirmed that the email address for %(name)s is correct.", name=user.name))
    return redirect(url_for("votes.unreached"), code=303)
