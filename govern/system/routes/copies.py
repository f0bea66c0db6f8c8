"""The administrator's word that backups leave the server another way."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.system.actions import copies as actions
from govern.system.routes.blueprint import bp
from govern.system.routes.overview import show_system
from govern.system.rules.access import may_say_how_copies_leave
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted


@bp.post("/other-way")
@allow(may_say_how_copies_leave)
def state_other_way() -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.state_other_way(actor()), _("Saved.")):
        return redirect(url_for(".index"), code=303)
    return show_system(form)


@bp.post("/other-way/end")
@allow(may_say_how_copies_leave)
def end_other_way() -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.end_other_way(actor()), _("Saved.")):
        return redirect(url_for(".index"), code=303)
    return show_system(form)
