"""Who acts for a member: appointing, replacing, ending."""

from datetime import date

from flask import request
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.actor import Role
from govern.kernel.errors import InputError
from govern.people.accounts.actions.asking import told_after
from govern.people.accounts.actions.mails import ROLE_NAMES as POSTS
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.forms import knows_whose
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import get_appointment, get_user, list_held
from govern.people.members import rules
from govern.people.members.actions import people
from govern.people.members.actions.people import appoint_representative
from govern.people.members.forms import ROLE_MEANINGS, ROLE_NAMES, EndForm, ReplaceForm, RepresentativeForm
from govern.people.members.models import Member
from govern.people.members.queries.contacts import list_contacts
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import get_member
from govern.people.members.routes import bp
from govern.people.members.routes.details import to_member
from govern.people.members.rules.rights import late_notice
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page


def person_of(email: str, name: str) -> User:
    """The person with this address and name, added when new."""
    found = find_person(email, name)
    if found is None and not name:
        raise InputError(_("This address is new. Type the person's full name as well."))
    return found or add_user(actor(), email=email, name=name)


@bp.route("/<int:member_id>/representatives/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def new_representative(member: Member) -> Response:
    """Appoint a person; ``?role=`` and ``?contact=`` fill in the form."""
    form = prefilled(RepresentativeForm, valid_from=today_here()).offer()
    if not form.is_submitted():
        form.role.data = request.args.get("role", Role.DELEGATE.value)
        named = next((one for one in list_contacts(member.id) if str(one.id) == request.args.get("contact")), None)
        if named is not None:
            form.name.data, form.email.data = named.name, named.email
            form.role.data = (named.role or Role.DELEGATE).value

    def act() -> Appointment:
        role = Role(form.role.data)
        return appoint_representative(
            actor(),
            member,
            person_of(text_value(form.email), text_value(form.name)),
            role=role,
            valid_from=date_value(form.valid_from),
            valid_to=form.valid_to.data,
            document=text_value(form.document),
            rank=(form.rank.data or (0 if form.valid_to.data else 1)) if role is Role.ALTERNATE else 0,
        )

    asked = form.validate_on_submit() and knows_whose(form, actor(), member.id)
    if asked and (made := attempt(form, act)):
        flash_message(
            told_after(made, _("The appointment is recorded; the person can sign in with this e-mail address."))
        )
        return to_member(member.id, "people")
    return page("members/new_representative.html", form=form, member=member, meanings=ROLE_MEANINGS)


@bp.route("/<int:member_id>/representatives/<int:appointment_id>/replace", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member, appointment=get_appointment)
def replace_representative(member: Member, appointment: Appointment) -> Response:
    """End the old appointment and begin the new one, in one act."""
    others = _others(appointment)
    places = {other.id: label for other, label in others.items()}
    form = prefilled(
        ReplaceForm, valid_from=today_here(), ends=[other.id for other in others if other.member_id == member.id]
    )
    form.ends.choices = [(other.id, str(POSTS[other.role]).capitalize()) for other in others]

    def act() -> Appointment:
        person = person_of(text_value(form.email), text_value(form.name))
        day, document = date_value(form.valid_from), text_value(form.document)
        return people.replace_representative(
            actor(), member, appointment, person, document=document, valid_from=day, also_end=form.ends.data or ()
        )

    asked = form.validate_on_submit() and knows_whose(form, actor(), member.id)
    if asked and (made := attempt(form, act)):
        flash_message(told_after(made, _("The change is recorded. Votes already cast stay valid.")))
        _warn_when_late(date_value(form.valid_from))
        return to_member(member.id, "people")
    return page(
        "members/replace_representative.html",
        places=places,
        form=form,
        member=member,
        appointment=appointment,
        person=get_user(appointment.user_id),
        role_name=ROLE_NAMES.get(appointment.role, appointment.role),
    )


def _others(replaced: Appointment) -> dict[Appointment, str]:
    """What else the person holds, and for whom or what."""
    held = list_held(replaced.user_id, today_here())
    return {other: label for other, label in held if other.id != replaced.id}


def _warn_when_late(changed_on: date) -> None:
    """A change of representative is notified within the days the rules ask for; later it still holds."""
    allowed = get_by_laws().change_days
    late = late_notice(changed_on, today_here(), allowed)
    if late:
        text = ngettext("Notified %(num)s day late: ", "Notified %(num)s days late: ", late)
        flash_message(text + _("the rules ask for %(days)s days after the change.", days=allowed), kind="warn")


@bp.route("/<int:member_id>/representatives/<int:appointment_id>/end", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member, appointment=get_appointment)
def end_representative(member: Member, appointment: Appointment) -> Response:
    """End an appointment now, by a document."""
    form = EndForm()
    if submitted(
        form,
        lambda: people.end_representative(actor(), member, appointment, document=text_value(form.document)),
        _("The appointment has ended. Votes already cast stay valid."),
    ):
        return to_member(member.id, "people")
    return page(
        "members/end_representative.html",
        form=form,
        member=member,
        appointment=appointment,
        person=get_user(appointment.user_id),
        role_name=ROLE_NAMES.get(appointment.role, appointment.role),
    )
