"""The addresses of members that only earlier releases link or post to."""

from collections.abc import Collection
from datetime import date

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.people.accounts.forms import LeavingForm
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.leaving import get_person
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.routes.leaving import leave, list_billing_keys, released_form
from govern.people.accounts.routes.released import to_leaving
from govern.people.accounts.rules.term_dates import ONE_DAY
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.services.cluster.queries import today_here
from govern.web.access import allow
from govern.web.forms import Required


@bp.get("/<int:member_id>/merge")
@allow(may_manage_members, member=get_member)
def merge(member: Member) -> Response:
    return redirect(url_for("overview.leaving", member_id=member.id, how="merged"), code=303)


@bp.route("/<int:member_id>/representatives/<int:appointment_id>/replace", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member, appointment=get_appointment)
def replace_representative(member: Member, appointment: Appointment) -> Response:
    """Take the form of earlier releases, whose ``ends`` are further roles that nobody takes over."""
    if request.method != "POST":
        return to_leaving(appointment)
    also_ended = [key for key in request.form.getlist("ends", type=int) if key != appointment.id]
    first_day = request.form.get("valid_from", type=date.fromisoformat)
    last_day = today_here()
    if first_day is not None and first_day < last_day:
        last_day = max(first_day, appointment.valid_from + ONE_DAY) - ONE_DAY
    form = released_form(ends=[appointment.id, *also_ended], passes=list_billing_keys(appointment), last_day=last_day)
    form.email.validators = [Required()]
    if first_day is None or first_day > today_here():
        # That form refused these, so today's asks for the day.
        form.last_day.raw_data = []
    return _leave(member, appointment, form, left_vacant=also_ended)


@bp.route("/<int:member_id>/representatives/<int:appointment_id>/end", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member, appointment=get_appointment)
def end_representative(member: Member, appointment: Appointment) -> Response:
    """Take the form of earlier releases."""
    if request.method != "POST":
        return to_leaving(appointment)
    return _leave(member, appointment, released_form(ends=[appointment.id], passes=list_billing_keys(appointment)))


def _leave(member: Member, appointment: Appointment, form: LeavingForm, left_vacant: Collection[int] = ()) -> Response:
    if appointment.member_id != member.id:
        # Nothing is ticked then, so the page refuses and shows what the person does hold.
        form.ends.data = []
        form.passes.data = []
    form.document.validators = [Required()]
    return leave(get_person(appointment.user_id), form, left_vacant=left_vacant)
