"""Appoint, replace and dismiss the people who act for a member."""

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Role
from govern.kernel.errors import InputError
from govern.people.accounts.actions.consent import describe_outcome
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.forms import knows_whose
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import list_representatives
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.forms.representatives import ROLE_MEANINGS, RepresentativeForm
from govern.people.members.models import Member
from govern.people.members.queries.applications import find_application_of
from govern.people.members.queries.contacts import list_contacts
from govern.people.members.queries.register import get_member
from govern.people.members.routes.blueprint import bp
from govern.people.members.routes.member_page import to_member
from govern.people.members.rules.access import may_manage_members
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page


def person_of(email: str, name: str) -> User:
    """Return the person with this address and name, and add one if there is none."""
    person = find_person(email, name)
    if person is not None:
        return person
    if not name:
        raise InputError(_("This email address is not registered yet. Enter the person's full name as well."))
    return add_user(actor(), email=email, name=name)


@bp.route("/<int:member_id>/representatives/new", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member)
def new_representative(member: Member) -> Response:
    """Appoint a person to act for the member."""
    form = prefilled(RepresentativeForm, valid_from=today_here())
    if not form.is_submitted():
        _fill_from_address(form, member)

    def act() -> Appointment:
        return appoint_representative(
            actor(),
            member,
            person_of(text_value(form.email), text_value(form.name)),
            role=Role(form.role.data),
            valid_from=date_value(form.valid_from),
            valid_to=form.valid_to.data,
            document=text_value(form.document),
            rank=_rank(form),
        )

    is_ready = form.validate_on_submit() and knows_whose(form, actor(), member.id)
    if is_ready and (appointment := attempt(form, act)):
        done = _("The appointment has been recorded; the person can sign in with this email address.")
        flash_message(describe_outcome(appointment, done))
        return to_member(member.id, "people")
    return page("members/new_representative.html", form=form, member=member, meanings=ROLE_MEANINGS)


def _fill_from_address(form: RepresentativeForm, member: Member) -> None:
    """Fill in the role that ``?role=`` names, or the member's contact that ``?contact=`` names.

    For a member that nobody acts for yet, whoever applied for it is proposed.
    """
    form.role.data = request.args.get("role", Role.DELEGATE.value)
    application = find_application_of(member.id)
    if application and not list_representatives(member.id, today_here(), awaited=True):
        form.name.data = application.contact
        form.email.data = application.email
    for contact in list_contacts(member.id):
        if str(contact.id) == request.args.get("contact"):
            form.name.data = contact.name
            form.email.data = contact.email
            form.role.data = (contact.role or Role.DELEGATE).value


def _rank(form: RepresentativeForm) -> int:
    """Return the place of a deputy in the order of deputies; 0 for every other role."""
    if Role(form.role.data) is not Role.ALTERNATE:
        return 0
    if form.rank.data:
        return int(form.rank.data)
    # A deputy with a last day stands in for one absence, and goes before the permanent ones.
    return 0 if form.valid_to.data else 1
