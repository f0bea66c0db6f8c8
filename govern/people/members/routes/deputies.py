"""The page on which a delegate names a deputy for an absence."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions.consent import describe_outcome
from govern.people.accounts.forms import knows_whose
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.acting import list_deputies
from govern.people.accounts.queries.people import get_appointment, get_user, list_representatives
from govern.people.accounts.rules.deputies import may_end_deputy, may_name_deputy
from govern.people.members.actions import deputies
from govern.people.members.actions.deputies import name_deputy
from govern.people.members.forms.representatives import DeputyForm
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.routes.blueprint import bp
from govern.people.members.routes.representatives import person_of
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page


@bp.route("/<int:member_id>/deputy", methods=["GET", "POST"])
@allow(may_name_deputy, member=get_member)
def deputy(member: Member) -> Response:
    """Show who stands in for the delegate, and name somebody for the days of the next absence."""
    today = today_here()
    form = prefilled(DeputyForm, valid_from=today).offer(_colleagues(member))
    colleague_id = form.deputy.data  # 0 for somebody else, whose address is typed

    def act() -> Appointment:
        if colleague_id:
            person = get_user(colleague_id)
        else:
            person = person_of(text_value(form.email), text_value(form.name))
        return name_deputy(actor(), member, person, first=date_value(form.valid_from), last=date_value(form.valid_to))

    is_ready = form.validate_on_submit() and (colleague_id or knows_whose(form, actor(), member.id))
    if is_ready and (appointment := attempt(form, act)):
        done = _(
            "%(name)s can vote on your behalf on these dates and will be notified by email.", name=appointment.user.name
        )
        flash_message(describe_outcome(appointment, done))
        return redirect(url_for("members.deputy", member_id=member.id), code=303)
    return page("members/deputy.html", form=form, member=member, deputies=list_deputies(member.id, today), today=today)


def _colleagues(member: Member) -> dict[int, str]:
    """Return the names of the others who act for the member, by user id. They can be chosen without typing."""
    representatives = list_representatives(member.id, today_here())
    return {user.id: user.name for _appointment, user in representatives if user.active and user.id != actor().user_id}


@bp.post("/<int:member_id>/deputy/<int:appointment_id>/end")
@allow(may_end_deputy, member=get_member, appointment=get_appointment)
def end_deputy(member: Member, appointment: Appointment) -> Response:
    """End a deputy's appointment, because the delegate is back early or wants somebody else."""
    name = appointment.user.name
    deputies.end_deputy(actor(), appointment)
    flash_message(_("%(name)s can no longer vote on your behalf. Votes already cast stay valid.", name=name))
    return redirect(url_for("members.deputy", member_id=member.id), code=303)
