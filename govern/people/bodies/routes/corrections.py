"""Correct or abolish a seat, and answer that as the second person."""

from collections.abc import Callable

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.bodies import queries, rules
from govern.people.bodies.actions import corrections as actions
from govern.people.bodies.forms.bodies import AbolishForm, SeatFactsForm
from govern.people.bodies.mails import compare_facts
from govern.people.bodies.models import Seat
from govern.people.bodies.routes.blueprint import bp
from govern.people.bodies.rules import SeatFacts, SeatKind
from govern.people.bodies.second_person import describe_seat_request
from govern.second_person import describe_ending
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, editing, flash_message, prefilled, run_and_flash, text_value
from govern.web.pages import page


@bp.route("/seats/<int:seat_id>/correct", methods=["GET", "POST"])
@allow(rules.may_change_bodies, seat=queries.get_seat)
def correct_seat(seat: Seat) -> Response:
    form = editing(SeatFactsForm, kind=seat.kind, votes=seat.votes, first_day=today_here())
    return _correction_page(seat, form, lambda: SeatFacts(SeatKind(form.kind.data), form.votes.data))


@bp.route("/seats/<int:seat_id>/abolish", methods=["GET", "POST"])
@allow(rules.may_change_bodies, seat=queries.get_seat)
def abolish_seat(seat: Seat) -> Response:
    form = prefilled(AbolishForm, first_day=today_here())
    return _correction_page(seat, form, lambda: rules.ABOLISHED_SEAT)


def _correction_page(seat: Seat, form: AbolishForm, read_facts: Callable[[], SeatFacts]) -> Response:
    if request.method == "GET" and queries.find_seat_request(seat.id):
        return _to_request(seat)

    def act() -> Response:
        first_day = date_value(form.first_day)
        if actions.correct_seat(actor(), seat, read_facts(), first_day=first_day, reason=text_value(form.reason)):
            flash_message(_("A second person must now approve this."))
            return _to_request(seat)
        flash_message(_("The seat has been changed. Votes that are already open are not affected."))
        return redirect(url_for(".edit_seat", seat_id=seat.id), code=303)

    if form.validate_on_submit() and (response := attempt(form, act)):
        return response
    return page(
        "bodies/correct_seat.html",
        form=form,
        seat=seat,
        takes_two=actions.takes_two_people(actor(), seat),
        was_corrected=bool(queries.list_versions(seat.id)),
    )


def _to_request(seat: Seat) -> Response:
    return redirect(url_for(".seat_request", seat_id=seat.id), code=303)


@bp.post("/seats/<int:seat_id>/confirm")
@allow(rules.may_change_bodies, seat=queries.get_seat)
def confirm_seat(seat: Seat) -> Response:
    run_and_flash(lambda: actions.confirm_seat(actor(), seat), _("Seat details checked"))
    return redirect(url_for(".edit_seat", seat_id=seat.id), code=303)


@bp.get("/seats/<int:seat_id>/request")
@allow(rules.may_change_bodies, seat=queries.get_seat)
def seat_request(seat: Seat) -> Response:
    waiting = queries.find_seat_request(seat.id)
    if waiting is None:
        return page("bodies/seat_request.html", seat=seat, waiting=None)
    facts = compare_facts(seat, waiting.facts, waiting.first_day)
    return page(
        "bodies/seat_request.html", seat=seat, waiting=waiting, facts=facts, asked=describe_seat_request(waiting)
    )


@bp.post("/seats/<int:seat_id>/agree")
@allow(rules.may_change_bodies, seat=queries.get_seat)
def agree_to_correction(seat: Seat) -> Response:
    seen = request.form.get("request", "")
    run_and_flash(lambda: actions.agree_to_correction(actor(), seat, seen=seen), _("Seat corrected"))
    return _to_request(seat)


@bp.post("/seats/<int:seat_id>/refuse")
@allow(rules.may_change_bodies, seat=queries.get_seat)
def refuse_correction(seat: Seat) -> Response:
    seen = request.form.get("request", "")
    waiting = queries.find_seat_request(seat.id)
    done = describe_ending(actor(), waiting.asked_by_id if waiting else None)
    run_and_flash(lambda: actions.refuse_correction(actor(), seat, seen=seen), done)
    return _to_request(seat)
