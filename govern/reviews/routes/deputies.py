"""Who answers for a liaison's department; naming a deputy, and withdrawing one."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions import liaisons
from govern.people.accounts.actions.consent import AWAITED
from govern.people.accounts.forms import knows_whose
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.liaisons import list_department_appointments
from govern.people.accounts.queries.people import get_appointment
from govern.reviews.forms import DeputyForm
from govern.reviews.routes.blueprint import bp
from govern.reviews.rules.access import may_end_liaison, may_name_liaison
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page

NO_MEMBER = 0


@bp.route("/deputies", methods=["GET", "POST"])
@allow(may_name_liaison)
def deputies() -> Response:
    """List who answers for the liaison's department, and let it name a deputy for the secretariat to confirm."""
    today = today_here()
    form = prefilled(DeputyForm, valid_from=today)

    def act() -> Appointment:
        return liaisons.name_deputy(
            actor(),
            email=text_value(form.email),
            name=text_value(form.name),
            document=text_value(form.document),
            first=date_value(form.valid_from),
            last=form.valid_to.data,
        )

    is_valid = form.validate_on_submit() and knows_whose(form, actor(), NO_MEMBER)
    if is_valid and (appointment := attempt(form, act)):
        flash_message(
            _(
                "The secretariat has been asked to confirm the appointment of %(name)s. "
                "You will get an email when it has been confirmed.",
                name=appointment.user.name,
            )
        )
        return redirect(url_for("reviews.deputies"), code=303)
    appointments = list_department_appointments(actor().department_id or 0, today)
    return page("reviews/deputies.html", form=form, appointments=appointments, awaited=AWAITED)


@bp.post("/deputies/<int:appointment_id>/end")
@allow(may_end_liaison, appointment=get_appointment)
def end_deputy(appointment: Appointment) -> Response:
    form = PlainForm()
    name = appointment.user.name
    steps_down = appointment.user_id == actor().user_id
    if form.validate_on_submit() and accepted(form, lambda: liaisons.end_deputy(actor(), appointment)):
        flash_message(_("%(name)s is no longer a deputy. Answers already given stay valid.", name=name))
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    if steps_down:
        # The page of deputies is no longer open to this person.
        return redirect(url_for("overview.home"), code=303)
    return redirect(url_for("reviews.deputies"), code=303)
