"""Who acts for a member: appointing, inviting, deputising, replacing, ending."""

from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel import messages
from govern.kernel.actor import Role
from govern.kernel.errors import InputError
from govern.people.accounts.actions.appointments import told_after
from govern.people.accounts.actions.mails import ROLE_NAMES as POSTS
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.forms import knows_whose
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import (
    find_person,
    get_appointment,
    get_user,
    list_held,
    list_representatives,
)
from govern.people.accounts.queries.terms import list_deputies
from govern.people.accounts.rules import may_end_deputy, may_name_deputy
from govern.people.members import rules
from govern.people.members.actions import people
from govern.people.members.actions.invitations import invite_people, remove_contact
from govern.people.members.actions.people import appoint_representative
from govern.people.members.forms import (
    ROLE_MEANINGS,
    ROLE_NAMES,
    DeputyForm,
    EndForm,
    InvitationsForm,
    ReplaceForm,
    RepresentativeForm,
)
from govern.people.members.models import Contact, Member
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import get_contact, get_member, list_contacts, list_invitees
from govern.people.members.routes import bp
from govern.people.members.routes.register import to_member
from govern.people.members.rules import late_notice
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page

# --- Who acts for a member: appointing, replacing, ending.


def person_of(email: str, name: str) -> User:
    found = find_person(email, name)
    if found is None and not name:
        raise InputError(_("This address is new. Type the person's full name as well."))
    return found or add_user(actor(), email=email, name=name)


@bp.route("/<int:member_id>/representatives/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def new_representative(member: Member) -> Response:
    """Appoint a person; ``?role=`` and ``?contact=`` fill in the form."""
    form = prefilled(RepresentativeForm, valid_from=today_here())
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
    others = {other: label for other, label in list_held(appointment.user_id, today_here()) if other is not appointment}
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
        person=appointment.user,
        role_name=ROLE_NAMES.get(appointment.role, appointment.role),
    )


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
        person=appointment.user,
        role_name=ROLE_NAMES.get(appointment.role, appointment.role),
    )


# --- The delegate is away for a while: who votes in its place.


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
        return people.name_deputy(
            actor(), member, chosen, first=date_value(form.valid_from), last=date_value(form.valid_to)
        )

    known = form.validate_on_submit() and (form.deputy.data or knows_whose(form, actor(), member.id))
    if known and (made := attempt(form, act)):
        done = _("%(name)s can vote for you on these days and gets an e-mail.", name=made.user.name)
        flash_message(told_after(made, done))
        return redirect(url_for("members.deputy", member_id=member.id), code=303)
    return page("members/deputy.html", form=form, member=member, deputies=list_deputies(member.id, today), today=today)


def _colleagues(member: Member) -> dict[int, str]:
    """Everybody else who acts for the member: nothing has to be typed for them."""
    acting = list_representatives(member.id, today_here())
    return {user.id: user.name for _held, user in acting if user.active and user.id != actor().user_id}


@bp.post("/<int:member_id>/deputy/<int:appointment_id>/end")
@allow(may_end_deputy, member=get_member, appointment=get_appointment)
def end_deputy(member: Member, appointment: Appointment) -> Response:
    """The delegate is back earlier, or somebody else shall stand in."""
    name = appointment.user.name
    people.end_deputy(actor(), appointment)
    flash_message(_("%(name)s no longer votes for you. Votes already cast stay valid.", name=name))
    return redirect(url_for("members.deputy", member_id=member.id), code=303)


# --- Inviting whom the member list names, with one press; and forgetting one of them.


@bp.route("/invitations", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def invitations() -> Response:
    """Invite everybody who is ticked, or has an address now."""
    form = InvitationsForm()
    if form.validate_on_submit() and (done := attempt(form, lambda: _invite_chosen(form))):
        made, refused = done
        if made:
            count = len({post.user_id for post in made})
            flash_message(ngettext("%(num)s person is invited by mail.", "%(num)s people are invited by mail.", count))
        for why in refused:
            flash_message(why, kind="warn")
        return redirect(url_for("members.invitations" if refused else "people.index"), code=303)
    invitees = list_invitees(today_here())
    if not form.is_submitted():
        if not invitees:
            return redirect(url_for("people.new"))
        form.document.data = in_cluster_language(messages.gettext("Member list %(file)s", file=invitees[-1].file))
    free = [one for one in invitees if not one.delegate]
    return page(
        "members/invitations.html",
        form=form,
        people=free,
        taken=[one for one in invitees if one.delegate],
        count=len({(one.person.name, one.person.email) for one in free if one.person.email}),
        role_names=ROLE_NAMES,
        sent=request.form,
    )


def _invite_chosen(form: InvitationsForm) -> tuple[list[Appointment], list[str]]:
    said = {
        name.removeprefix("email-"): text.strip() for name, text in request.form.items() if name.startswith("email-")
    }
    chosen = dict.fromkeys(request.form.getlist("person"), "") | {key: text for key, text in said.items() if text}
    wanted = {int(key): text for key, text in chosen.items() if key.isdigit()}
    return invite_people(actor(), wanted, document=text_value(form.document))


@bp.post("/contacts/<int:contact_id>/remove")
@allow(rules.may_manage_members, contact=get_contact)
def remove_person(contact: Contact) -> Response:
    key = contact.member_id
    if PlainForm().validate_on_submit():
        remove_contact(actor(), contact)
        flash_message(_("Removed."))
    return to_member(key, "people")
