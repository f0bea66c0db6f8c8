"""Inviting whom the member list names, with one press; and forgetting one of them."""

from collections.abc import Sequence
from functools import partial

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel import messages
from govern.people.members import rules
from govern.people.members.actions.invitations import invite_people, remove_contact
from govern.people.members.forms import ROLE_NAMES, InvitationsForm
from govern.people.members.models import Contact
from govern.people.members.queries.contacts import Invitee, get_contact, list_invitees
from govern.people.members.routes import bp
from govern.people.members.routes.details import to_member
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message, text_value
from govern.web.pages import page


@bp.get("/invitations")
@allow(rules.may_manage_members)
def invitations() -> Response:
    """Whom member lists name and nobody has invited yet."""
    people = list_invitees(today_here())
    if not people:
        return redirect(url_for("people.new"))
    form = InvitationsForm(formdata=None)
    form.document.data = in_cluster_language(messages.gettext("Member list %(file)s", file=people[-1].file))
    return _show(form, people)


def _show(form: InvitationsForm, people: Sequence[Invitee]) -> Response:
    free = [one for one in people if not one.delegate]
    return page(
        "members/invitations.html",
        form=form,
        people=free,
        taken=[one for one in people if one.delegate],
        count=len({(one.person.name, one.person.email) for one in free if one.person.email}),
        role_names=ROLE_NAMES,
        sent=request.form,
    )


@bp.post("/invitations")
@allow(rules.may_manage_members)
def invite_all() -> Response:
    """Invite everybody who is ticked, or has an address now."""
    form = InvitationsForm()
    said = {
        name.removeprefix("email-"): text.strip() for name, text in request.form.items() if name.startswith("email-")
    }
    chosen = dict.fromkeys(request.form.getlist("person"), "") | {key: text for key, text in said.items() if text}
    wanted = {int(key): text for key, text in chosen.items() if key.isdigit()}
    act = partial(invite_people, actor(), wanted, document=text_value(form.document))
    done = attempt(form, act) if form.validate_on_submit() else None
    if done is None:
        return _show(form, list_invitees(today_here()))
    made, refused = done
    if made:
        count = len({post.user_id for post in made})
        flash_message(ngettext("%(num)s person is invited by mail.", "%(num)s people are invited by mail.", count))
    for why in refused:
        flash_message(why, kind="warn")
    return redirect(url_for("members.invitations" if refused else "people.index"), code=303)


@bp.post("/contacts/<int:contact_id>/remove")
@allow(rules.may_manage_members, contact=get_contact)
def remove_person(contact: Contact) -> Response:
    """Forget somebody whom a list named."""
    key = contact.member_id
    if PlainForm().validate_on_submit():
        remove_contact(actor(), contact)
        flash_message(_("The person is removed from the list."))
    return to_member(key, "people")
