"""Invite the people whom a member list names, or forget one of them."""

from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel import messages
from govern.people.accounts.models import Appointment
from govern.people.members.actions.contacts import remove_contact
from govern.people.members.actions.invitations import invite_people
from govern.people.members.forms.representatives import ROLE_NAMES, InvitationsForm
from govern.people.members.models import Contact
from govern.people.members.queries.contacts import get_contact, list_invitees
from govern.people.members.routes.blueprint import bp
from govern.people.members.routes.member_page import to_member
from govern.people.members.rules.access import may_manage_members
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.services.cluster.routes.setting_up import to_next_step
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message, text_value
from govern.web.pages import page


@bp.route("/invitations", methods=["GET", "POST"])
@allow(may_manage_members)
def invitations() -> Response:
    """Invite every listed person who is ticked, or for whom an address was typed."""
    form = InvitationsForm()
    if form.validate_on_submit() and (outcome := attempt(form, lambda: _invite_chosen(form))):
        appointments, refusals = outcome
        flash_invited(appointments, refusals)
        if refusals:
            return redirect(url_for("members.invitations"), code=303)
        return to_next_step("people", url_for("people.index"))

    invitees = list_invitees(today_here())
    if not form.is_submitted():
        if not invitees:
            return redirect(url_for("people.new"))
        form.document.data = name_list_as_document(invitees[-1].file)
    # Somebody named as the delegate of a member that has one cannot be invited here: that takes a replacement.
    invitable = [invitee for invitee in invitees if not invitee.delegate]
    role_taken = [invitee for invitee in invitees if invitee.delegate]
    reachable = {(invitee.person.name, invitee.person.email) for invitee in invitable if invitee.person.email}
    return page(
        "members/invitations.html",
        form=form,
        people=invitable,
        taken=role_taken,
        count=len(reachable),
        role_names=ROLE_NAMES,
        sent=request.form,
    )


def name_list_as_document(file_name: str) -> str:
    """Return the appointment document of the people whom this list named."""
    return in_cluster_language(messages.gettext("Member list %(file)s", file=file_name))


def flash_invited(appointments: Sequence[Appointment], refusals: Sequence[str]) -> None:
    if appointments:
        count = len({appointment.user_id for appointment in appointments})  # one person may have several roles
        flash_message(
            ngettext("%(num)s person has been invited by email.", "%(num)s people have been invited by email.", count)
        )
    for refusal in refusals:
        flash_message(refusal, kind="warn")


def _invite_chosen(form: InvitationsForm) -> tuple[list[Appointment], list[str]]:
    """Read the ticks (``person``) and the typed addresses (``email-<id of the contact>``), and invite those people."""
    typed_by_id = dict.fromkeys(request.form.getlist("person"), "")
    for name, text in request.form.items():
        if name.startswith("email-") and text.strip():
            typed_by_id[name.removeprefix("email-")] = text.strip()
    chosen = {int(contact_id): address for contact_id, address in typed_by_id.items() if contact_id.isdigit()}
    return invite_people(actor(), chosen, document=text_value(form.document))


@bp.post("/contacts/<int:contact_id>/remove")
@allow(may_manage_members, contact=get_contact)
def remove_person(contact: Contact) -> Response:
    member_id = contact.member_id
    if PlainForm().validate_on_submit():
        remove_contact(actor(), contact)
        flash_message(_("Removed."))
    return to_member(member_id, "people")
