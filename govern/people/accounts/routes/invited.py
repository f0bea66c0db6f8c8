"""Remind those who have not accepted their invitation."""

from collections.abc import Sequence

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.people.accounts import rules
from govern.people.accounts.actions.invited import remind_invited
from govern.people.accounts.queries.invited import Invitation, list_invited_by
from govern.people.accounts.routes import people_bp
from govern.web.access import actor, allow
from govern.web.forms import flash_message


@people_bp.post("/people/remind")
@allow(rules.may_invite)
def remind() -> Response:
    remind_and_say(list_invited_by(actor()))
    return redirect(url_for("people.index"), code=303)


def remind_and_say(invitations: Sequence[Invitation]) -> None:
    """Remind them, and leave what came of it as the message of the next page."""
    count = remind_invited(actor(), invitations)
    if count:
        flash_message(ngettext("%(num)s reminder is on its way.", "%(num)s reminders are on their way.", count))
    elif invitations:
        flash_message(_("They were reminded today already. You can remind them again tomorrow."), kind="warn")
    else:
        flash_message(_("No invitation waits to be accepted any more."))
