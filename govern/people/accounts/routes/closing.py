"""A person leaves, or has lost a device: what it holds, what becomes of each, and one button for all of it."""

from functools import partial
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Capacity, Role
from govern.people.accounts import rules
from govern.people.accounts.actions import closing as deeds
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.forms import EndForm
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.closing import Person, count_devices, get_person, list_duties
from govern.people.accounts.queries.people import list_representatives
from govern.people.accounts.routes import people_bp
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page


@people_bp.get("/people/<int:user_id>/leaving")
@allow(rules.may_see_off, user=get_person)
def leaving(user: Person) -> Response:
    """What the person holds, and what becomes of each when it leaves."""
    return _page(user, EndForm(formdata=None))


def _page(person: Person, form: EndForm) -> Response:
    return page(
        "accounts/leaving.html",
        form=form,
        person=person.user,
        own=person.id == actor().user_id,
        ended=[(post, label, ROLE_NAMES[post.role], _answer(post)) for post, label in person.ended_by(actor())],
        duties=list_duties(person.id),
        stays=not person.is_closed_by(actor()),
        devices=count_devices(person.id) if rules.may_sign_out(actor(), person) else 0,
    )


def _answer(post: Appointment) -> Any:
    """What becomes of what somebody did in this role."""
    if post.kind is Capacity.SEAT:
        return _("The seat is vacant until somebody else is invited to it.")
    if post.role is not Role.DELEGATE:
        return ""
    today = today_here()
    others = [
        user.name
        for other, user in list_representatives(post.member_id or 0, today)
        if other.role is Role.ALTERNATE and other.valid_to is None and user.id != post.user_id
    ]
    if others:
        return _("%(names)s can vote until there is a new delegate.", names=", ".join(others))
    return _("Nobody can vote for it until there is a new delegate. Appoint one first.")


@people_bp.post("/people/<int:user_id>/leaving")
@allow(rules.may_see_off, user=get_person)
def leave(user: Person) -> Response:
    """End all of it now."""
    form, key, own = EndForm(), user.id, user.id == actor().user_id
    act = partial(deeds.see_off, actor(), user, document=text_value(form.document))
    closed = attempt(form, act) if form.validate_on_submit() else None
    if closed is None:
        return _page(get_person(key), form)
    if own and closed:
        return redirect(url_for("accounts.sign_in"), code=303)
    flash_message(
        _("It has ended, and the account is closed. Votes already cast stay valid.")
        if closed
        else _("It has ended. The account stays open.")
    )
    return redirect(url_for("accounts.account" if own else "people.index"), code=303)


@people_bp.post("/people/<int:user_id>/sign-out")
@allow(rules.may_sign_out, user=get_person)
def sign_out_everywhere(user: Person) -> Response:
    """A device is lost: whoever has it is out on its next click."""
    ended = deeds.sign_out_everywhere(actor(), user.user)
    flash_message(_("Devices signed out: %(count)d. The person gets an e-mail.", count=ended))
    return redirect(url_for("people.leaving", user_id=user.id), code=303)
