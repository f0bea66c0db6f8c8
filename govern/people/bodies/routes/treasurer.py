"""Say which seat carries the role of treasurer: on the seat's page, or when Home asks about a treasurer."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.people.accounts.models import Appointment
from govern.people.bodies import queries, rules
from govern.people.bodies.actions import treasurer as actions
from govern.people.bodies.models import Seat
from govern.people.bodies.routes.blueprint import bp
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, run_and_flash, submitted
from govern.web.pages import page

NO_SEAT = "none"


@bp.post("/seats/<int:seat_id>/treasurer")
@allow(rules.may_change_bodies, seat=queries.get_seat)
def set_treasurer(seat: Seat) -> Response:
    action = actions.give_role_to_seat if request.form.get("carries") else actions.take_role_from_seat
    run_and_flash(lambda: action(actor(), seat), _("Saved."))
    return redirect(url_for(".edit_seat", seat_id=seat.id), code=303)


@bp.route("/treasurers/<int:appointment_id>", methods=["GET", "POST"])
@allow(rules.may_change_bodies, appointment=queries.get_treasurers_appointment)
def treasurers_seat(appointment: Appointment) -> Response:
    """Ask which seat carries this treasurer's role. Each answer is a button."""
    today = today_here()
    seats = queries.list_seats_for_treasurer(appointment.user_id, max(today, appointment.valid_from))
    answers: dict[str, Seat | None] = {str(seat.id): seat for seat in seats}
    answers[NO_SEAT] = None
    answer = request.form.get("seat", "")
    form = PlainForm()

    def act() -> None:
        if answer not in answers:
            raise InputError(_("%(label)s: choose one.", label=_("Seat")))
        actions.state_seat_of(actor(), appointment, answers[answer])

    if submitted(form, act, _("Saved.")):
        if seat := answers[answer]:
            return redirect(url_for(".edit_seat", seat_id=seat.id), code=303)
        return redirect(url_for("people.show", user_id=appointment.user_id), code=303)
    return page(
        "bodies/treasurers_seat.html",
        form=form,
        appointment=appointment,
        person=appointment.user,
        seats=seats,
        is_open=appointment in queries.list_appointed_treasurers(today),
        no_seat=NO_SEAT,
    )
