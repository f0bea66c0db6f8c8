"""The delegate is away for a while: who votes in its place."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions.asking import told_after
from govern.people.accounts.forms import knows_whose
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_appointment, get_user, list_representatives
from govern.people.accounts.queries.posts import list_deputies
from govern.people.accounts.rules import may_end_deputy, may_name_deputy
from govern.people.members.actions import deputies as deeds
from govern.people.members.forms import DeputyForm
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.routes import bp
from govern.people.members.routes.people import person_of
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page


@bp.route("/<int:member_id>/deputy", methods=["GET", "POST"])
@allow(may_name_deputy, member=get_member)
def deputy(member: Member) -> Response:
    """Show who stands in, and name somebody for the days of the next absence."""
    today = today_here()
    form = prefilled(DeputyForm, valid_from=today).offer(_colleagues(member))

    def act() -> Appointment:
        chosen = (
            get_user(form.deputy.data) if form.deputy.data else person_of(text_value(form.email), text_value(form.name))
        )
        return deeds.name_deputy(
            actor(), member, chosen, first=date_value(form.valid_from), last=date_value(form.valid_to)
        )

    known = form.validate_on_submit() and (form.deputy.data or knows_whose(form, actor(), member.id))
    if known and (made := attempt(form, act)):
        done = _("%(name)s can vote for you on these days and gets an e-mail.", name=get_user(made.user_id).name)
        flash_message(told_after(made, done))
        return redirect(url_for("members.deputy", member_id=member.id), code=303)
    return page("members/deputy.html", form=form, member=member, deputies=list_deputies(member.id, today), today=today)


def _colleagues(member: Member) -> dict[int, str]:
    """Everybody else who acts for the member: nothing has to be typed for them."""
    today = today_here()
    people = {user.id: user.name for _held, user in list_representatives(member.id, today) if user.active}
    return {key: name for key, name in people.items() if key != actor().user_id}


@bp.post("/<int:member_id>/deputy/<int:appointment_id>/end")
@allow(may_end_deputy, member=get_member, appointment=get_appointment)
def end_deputy(member: Member, appointment: Appointment) -> Response:
    """The delegate is back earlier, or somebody else shall stand in."""
    name = get_user(appointment.user_id).name
    deeds.end_deputy(actor(), appointment)
    flash_message(_("%(name)s no longer votes for you. Votes already cast stay valid.", name=name))
    return redirect(url_for("members.deputy", member_id=member.id), code=303)
