"""Edit a person's name, address and phone number. It is here because a member may have a copy of the address."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions.corrections import explain_fixed_address
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import find_person, has_used_address
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.access import may_manage_personal_data
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.people.members.actions.people_details import change_address, change_details
from govern.people.members.forms.people_details import PersonDetailsForm
from govern.people.members.models import Contact
from govern.people.members.queries.contacts import get_contact
from govern.people.members.queries.shared_addresses import list_members_sharing, list_other_names_at
from govern.people.members.routes.blueprint import bp
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted, text_value
from govern.web.pages import page


@bp.route("/people/<int:user_id>/edit", methods=["GET", "POST"])
@allow(may_manage_personal_data, user=get_user)
def edit_person(user: User) -> Response:
    why_fixed = explain_fixed_address(user) if has_used_address(user) else ""
    return _edit(user, back=url_for("people.show", user_id=user.id), why_fixed=why_fixed, is_invited=user.active)


@bp.route("/contacts/<int:contact_id>/edit", methods=["GET", "POST"])
@allow(may_manage_personal_data, contact=get_contact)
def edit_contact(contact: Contact) -> Response:
    return _edit(contact, back=url_for("members.show", member_id=contact.member_id))


def _edit(person: User | Contact, *, back: str, why_fixed: str = "", is_invited: bool = False) -> Response:
    stored_email = "" if person.email == NO_ADDRESS else person.email
    form = editing(PersonDetailsForm, name=person.name, email=stored_email, phone=person.phone, with_members=True)
    email = text_value(form.email)
    has_new_address = "email" in request.form and email.lower() != stored_email.lower()

    def act() -> None:
        change_details(actor(), person, name=text_value(form.name), phone=text_value(form.phone))
        if has_new_address:
            change_address(actor(), person, email, with_members=form.with_members.data)
            # Last, so that nobody is asked about an address that is refused anyway. Asking rolls the change back.
            form.check_mailbox(email, list_other_names_at(email, [person.name]))

    done = _("Saved.")
    if has_new_address and is_invited:
        done = _("Saved. Any undelivered emails will be sent again to %(email)s.", email=email)
    if submitted(form, act, done):
        if isinstance(person, User) and has_new_address:
            kept = find_person(email, person.name) or person
            if kept is not person:
                flash_message(
                    _(
                        "%(name)s was registered twice. All their appointments are now listed under this entry.",
                        name=kept.name,
                    )
                )
                return redirect(url_for("people.show", user_id=kept.id), code=303)
        return redirect(back, code=303)
    return page(
        "members/person_details.html",
        form=form,
        person=person,
        back=back,
        why_fixed=why_fixed,
        is_invited=is_invited,
        sharing=[member.name for member in list_members_sharing(person)],
    )
