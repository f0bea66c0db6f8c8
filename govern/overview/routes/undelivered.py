"""Emails that did not arrive: to which address, why, and what to do."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.overview.routes.blueprint import bp
from govern.overview.rules.access import may_see_undelivered
from govern.services.notifications.actions.queue import send_again, settle
from govern.services.notifications.queries import find_pause, list_undelivered
from govern.web.access import allow
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.route("/undelivered", methods=["GET", "POST"])
@allow(may_see_undelivered)
def undelivered() -> Response:
    """List the addresses that take no mail; send the mails to one again, or take them off the list."""
    if request.method != "POST":
        return page("overview/undelivered.html", lines=list_undelivered(), pause=find_pause())
    to = request.form.get("to", "")
    if request.form.get("deed") == "settle":
        settle(to)
        flash_message(_("Removed from the list. The emails to %(address)s will not be sent.", address=to))
    else:
        send_again(to)
        flash_message(
            _(
                "The emails to %(address)s will be sent again. If the server rejects one, it will reappear here.",
                address=to,
            )
        )
    return redirect(url_for(".undelivered"), code=303)
