"""A person leaves, or has lost a device."""

from functools import partial
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions import closing
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.forms import EndForm
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.leaving import Person, count_devices, get_person, list_duties
from govern.people.accounts.queries.people import list_representatives
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.rules.access import may_end_all_appointments, may_sign_out_person
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page


def _closing_page(person: Person, form: EndForm) -> Response:
    devices = 0
    if may_sign_out_person(actor(), person):
        devices = count_devices(person.id)
    return page(
        "accounts/leaving.html",
        form=form,
        person=person.user,
        own=person.id == actor().user_id,
        ended=[(post, label, ROLE_NAMES[post.role], _answer(post)) for post, label in person.ended_by(actor())],
        duties=list_duties(person.id),
        stays=not person.is_closed_by(actor()),
        devices=devices,
    )


def _answer(post: Appointment) -> Any:
    """Return what it means for the member or the body if this appointment ends, or "" if nothing needs saying."""
    if post.kind is Capacity.SEAT:
        return _("The seat will be vacant until somebody else is invited to fill it.")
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
    return _("Nobody can vote on this member's behalf until there is a new delegate. Appoint one first.")


@people_bp.route("/people/<int:user_id>/leaving", methods=["GET", "POST"])
@allow(may_end_all_appointments, user=get_person)
def leaving(user: Person) -> Response:
    form = EndForm()
    key = user.id
    own = user.id == actor().user_id
    act = partial(closing.see_off, actor(), user, document=text_value(form.document))
    closed = None
    if form.validate_on_submit():
        closed = attempt(form, act)
    if closed is None:
        if form.errors:  # a refusal has rolled back what was loaded
            user = get_person(key)
        return _closing_page(user, form)
    if own and closed:
        return redirect(url_for("accounts.sign_in"), code=303)
    if closed:
        flash_message(
            _("All appointments have ended, and the account has been closed. Votes already cast remain valid.")
        )
    else:
        flash_message(_("The appointments listed have ended. The account remains open."))
    endpoint = "accounts.account" if own else "people.index"
    return redirect(url_for(endpoint), code=303)


@people_bp.post("/people/<int:user_id>/sign-out")
@allow(may_sign_out_person, user=get_person)
def sign_out_everywhere(user: Person) -> Response:
    """End all sessions of a person who has lost a device, so that its finder is out at the next click."""
    ended = closing.sign_out_everywhere(actor(), user.user)
    flash_message(_("Devices signed out: %(count)d. The person will get an email.", count=ended))
    return redirect(url_for("people.leaving", user_id=user.id), code=303)
