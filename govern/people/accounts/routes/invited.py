"""Remind those who have not accepted their invitation, and invite those whose offices were imported."""

from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.people.accounts.actions.earlier_offices import send_invitations
from govern.people.accounts.actions.invited import remind_invited
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.forms import UninvitedForm
from govern.people.accounts.queries.invited import Invitation, list_invited_by, list_uninvited
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.rules.access import may_invite_holders, may_invite_people
from govern.people.accounts.rules.browsers import local_path
from govern.web.access import actor, allow
from govern.web.forms import flash_message, prefilled, submitted
from govern.web.pages import page


@people_bp.post("/people/remind")
@allow(may_invite_people)
def remind() -> Response:
    """Remind all who have not accepted, or only the ``people`` for whom the page at ``next`` waits."""
    invitations = list_invited_by(actor())
    if chosen := request.form.get("people", "").split():
        invitations = [invitation for invitation in invitations if str(invitation.User.id) in chosen]
    remind_and_say(invitations)
    return redirect(local_path(request.form.get("next")) or url_for("people.index"), code=303)


def remind_and_say(invitations: Sequence[Invitation]) -> None:
    """Remind them, and leave what came of it as the message of the next page."""
    count = remind_invited(actor(), invitations)
    if count:
        flash_message(ngettext("%(num)s reminder is on its way.", "%(num)s reminders are on their way.", count))
    elif invitations:
        flash_message(_("A reminder has already been sent today. You can send another one tomorrow."), kind="warn")
    else:
        flash_message(_("No invitations are waiting to be accepted."))


@people_bp.route("/people/uninvited", methods=["GET", "POST"])
@allow(may_invite_holders)
def uninvited() -> Response:
    """Send the invitations of imported offices, when the secretary is ready."""
    names = {}
    emails = {}
    for appointment, user, label in list_uninvited():
        names[str(appointment.id)] = f"{user.name}, {label or ROLE_NAMES[appointment.role]}"
        emails[str(appointment.id)] = user.email
    form = prefilled(UninvitedForm, offices=list(names))
    form.offices.offer(names)

    def act() -> None:
        send_invitations(actor(), {int(key) for key in form.offices.data or ()})

    if submitted(form, act, _("The invitations are on their way.")):
        return redirect(url_for("moving_in.index"), code=303)
    return page("accounts/uninvited.html", form=form, emails=emails)
