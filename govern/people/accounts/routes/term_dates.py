"""Correct the dates of a term of office, and answer that as the second person."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions import term_dates as actions
from govern.people.accounts.actions.ending import state_ending
from govern.people.accounts.forms import EndingForm, TermDatesForm
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.queries.term_dates import (
    dates_of_term,
    find_term_request,
    is_elected_term,
    stays_until_followed,
)
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.rules.appointments import Awaits, Ending
from govern.people.accounts.rules.term_dates import TermDates, may_answer_term_request, may_correct_term
from govern.people.accounts.second_person import describe_term_request
from govern.second_person import describe_ending
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import date_value, editing, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page


@people_bp.route("/people/terms/<int:appointment_id>/dates", methods=["GET", "POST"])
@allow(may_correct_term, appointment=get_appointment)
def correct_term(appointment: Appointment) -> Response:
    if request.method == "GET" and find_term_request(appointment) is not None:
        return _to_request(appointment)
    dates = dates_of_term(appointment)
    was_ended = appointment.ended_at is not None
    elected = is_elected_term(appointment)
    form = editing(TermDatesForm, first_day=dates.first, last_day=dates.last)

    def act() -> None:
        new = TermDates(date_value(form.first_day), form.last_day.data)
        actions.correct_term(actor(), appointment, new, reason=text_value(form.reason))

    if submitted(form, act, _("A second person must now approve this.") if elected else _("Term of office corrected")):
        if elected:
            return _to_request(appointment)
        today = today_here()
        if was_ended and appointment.ended_at is None and appointment.awaits is Awaits.PERSON:
            flash_message(
                _(
                    "%(name)s will get an email and can take up the role once they have accepted.",
                    name=appointment.user.name,
                )
            )
        has_stopped = not appointment.valid_from <= today <= (appointment.valid_to or today)
        if dates.first <= today <= dates.end and has_stopped:
            text = _(
                "According to these dates, %(name)s is not currently in office. "
                "If that is wrong, correct the dates again.",
                name=appointment.user.name,
            )
            flash_message(text, kind="warn")
        return redirect(url_for("people.show", user_id=appointment.user_id), code=303)
    return page(
        "accounts/term_dates.html",
        form=form,
        appointment=appointment,
        office=actions.name_office(appointment),
        elected=elected,
        stays=stays_until_followed(appointment),
    )


def _to_request(appointment: Appointment) -> Response:
    return redirect(url_for("people.term_request", appointment_id=appointment.id), code=303)


@people_bp.get("/people/terms/<int:appointment_id>/request")
@allow(may_answer_term_request, appointment=get_appointment)
def term_request(appointment: Appointment) -> Response:
    waiting = find_term_request(appointment)
    return page(
        "accounts/term_request.html",
        appointment=appointment,
        office=actions.name_office(appointment),
        dates=dates_of_term(appointment),
        waiting=waiting,
        asked=describe_term_request(waiting) if waiting else None,
    )


@people_bp.post("/people/terms/<int:appointment_id>/agree")
@allow(may_answer_term_request, appointment=get_appointment)
def agree_to_dates(appointment: Appointment) -> Response:
    seen = request.form.get("dates", "")
    run_and_flash(lambda: actions.agree_to_dates(actor(), appointment, seen=seen), _("Term of office corrected"))
    return _to_request(appointment)


@people_bp.post("/people/terms/<int:appointment_id>/keep")
@allow(may_answer_term_request, appointment=get_appointment)
def keep_dates(appointment: Appointment) -> Response:
    seen = request.form.get("dates", "")
    waiting = find_term_request(appointment)
    done = describe_ending(actor(), waiting.asked_by_id if waiting else None)
    run_and_flash(lambda: actions.keep_dates(actor(), appointment, seen=seen), done)
    return _to_request(appointment)


@people_bp.route("/people/terms/<int:appointment_id>/ending", methods=["GET", "POST"])
@allow(may_correct_term, appointment=get_appointment)
def ending(appointment: Appointment) -> Response:
    """Ask how an appointment ended that was never accepted."""
    form = editing(EndingForm, obj=appointment)
    if submitted(form, lambda: state_ending(actor(), appointment, Ending(form.ending.data)), _("Saved.")):
        return redirect(url_for("people.show", user_id=appointment.user_id), code=303)
    office = actions.name_office(appointment)
    return page(
        "accounts/ending.html", form=form, person=appointment.user, office=office, dates=dates_of_term(appointment)
    )
