"""Mails that did not arrive: which address, why, and what to do."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.overview import rules
from govern.overview.routes import bp
from govern.services.notifications.actions.queue import send_again, settle
from govern.services.notifications.queries import find_pause, list_undelivered
from govern.web.access import allow
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.get("/undelivered")
@allow(rules.may_see_undelivered)
def undelivered() -> Response:
    """Every address that takes no mail, or why none goes out."""
    return page("overview/undelivered.html", lines=list_undelivered(), pause=find_pause())


@bp.post("/undelivered")
@allow(rules.may_see_undelivered)
def undelivered_update() -> Redirect:
    """Send the mails to one address again, or take them off the list."""
    to = request.form.get("to", "")
    if request.form.get("deed") == "settle":
        settle(to)
        flash_message(_("Removed from the list. The mails to %(address)s are not sent.", address=to))
    else:
        send_again(to)
        flash_message(
            _(
                "The mails to %(address)s are sent again. If the server refuses one, it is listed here again.",
                address=to,
            )
        )
    return redirect(url_for(".undelivered"), code=303)
