"""The past terms of office that were imported. A wrong one is removed here, and can then be imported again."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.moving_in.kinds.office_plan import list_offices
from govern.moving_in.kinds.offices import index_past_terms, remove_past_term
from govern.moving_in.routes.blueprint import bp
from govern.people.accounts.rules.access import may_invite_holders
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page


@bp.route("/earlier-holders", methods=["GET", "POST"])
@allow(may_invite_holders)
def earlier_holders() -> Response:
    form = PlainForm()
    appointment_id = request.form.get("term", 0, type=int)
    if submitted(form, lambda: remove_past_term(actor(), appointment_id), _("Removed.")):
        return redirect(url_for(".earlier_holders"), code=303)
    imported = index_past_terms()
    terms = [term for term in list_offices() if term.appointment.id in imported]
    return page("moving_in/earlier_holders.html", form=form, terms=terms)
