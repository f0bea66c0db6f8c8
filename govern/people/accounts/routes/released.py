"""The addresses of people that only earlier releases link or post to."""

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.leaving import get_person
from govern.people.accounts.queries.people import get_appointment, get_user
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.routes.leaving import leave, list_billing_keys, released_form
from govern.people.accounts.rules.access import may_end_appointment, may_manage_personal_data
from govern.web.access import allow


@people_bp.route("/appointments/<int:appointment_id>/end", methods=["GET", "POST"])
@allow(may_end_appointment, appointment=get_appointment)
def end(appointment: Appointment) -> Response:
    """End one appointment now, at the address of earlier releases."""
    if request.method != "POST":
        return to_leaving(appointment)
    form = released_form(ends=[appointment.id], passes=list_billing_keys(appointment))
    return leave(get_person(appointment.user_id), form, after=url_for("people.index"))


def to_leaving(appointment: Appointment) -> Response:
    return redirect(url_for("people.leaving", user_id=appointment.user_id, appointment=appointment.id), code=303)


@people_bp.get("/people/<int:user_id>/data")
@allow(may_manage_personal_data, user=get_user)
def data(user: User) -> Response:
    """Lead to the page with the button that makes the file. A GET cannot: fetching it leaves an entry in the log."""
    return redirect(url_for("people.privacy", user_id=user.id), code=303)
