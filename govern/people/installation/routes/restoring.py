"""The page on which the administrator confirms a restored copy."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.installation import handlers, queries
from govern.people.installation.forms import restore_form
from govern.people.installation.routes.blueprint import bp
from govern.people.installation.rules.alarms import may_answer_alarms
from govern.people.installation.rules.restoring import SKIPPED
from govern.web.access import actor, allow
from govern.web.forms import flash_message, submitted
from govern.web.pages import page


@bp.route("/settings/alarms/restore", methods=["GET", "POST"])
@allow(may_answer_alarms)
def confirm_restore() -> Response:
    restore = queries.find_restore()
    if restore is None:
        flash_message(_("No restored copy is awaiting confirmation. Emails are going out as usual."), kind="info")
        return redirect(url_for("overview.home"), code=303)
    form = restore_form(restore.years)

    def act() -> None:
        handlers.confirm_restore(actor(), form.last_numbers, nothing_lost=form.says_nothing_lost)

    if submitted(form, act, _("Confirmed. This restored copy has replaced the original installation.")):
        return redirect(url_for("overview.home"), code=303)
    return page("installation/confirm_restore.html", form=form, restore=restore, skipped=SKIPPED)
