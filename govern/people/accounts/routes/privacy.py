"""A person's data: given out whole, or erased by two people of the secretariat."""

from collections.abc import Callable
from json import dumps
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.people.accounts.actions import erasure as erasure_actions
from govern.people.accounts.forms import ErasureForm
from govern.people.accounts.models import Erasure, User
from govern.people.accounts.queries.mailboxes import shares_mailbox
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.privacy import collect, get_erasure, list_erasures, still_acts
from govern.people.accounts.routes.blueprint import bp, people_bp
from govern.people.accounts.rules.access import is_signed_in, may_manage_personal_data
from govern.people.accounts.rules.erasure import pseudonym
from govern.people.accounts.second_person import describe_erasure
from govern.second_person import describe_ending
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted, text_value
from govern.web.pages import page


def _file(user_id: int, data: dict[str, list[dict[str, Any]]]) -> Response:
    text = dumps(data, indent=2, ensure_ascii=False, default=str)
    headers = {"Content-Disposition": f'attachment; filename="person-{user_id}.json"', "Cache-Control": "no-store"}
    return Response(text + "\n", mimetype="application/json", headers=headers)


@bp.get("/account/data")
@allow(is_signed_in)
def own_data() -> Response:
    me = actor().user_id
    return _file(me, collect(me))


@people_bp.post("/people/<int:user_id>/data")
@allow(may_manage_personal_data, user=get_user)
def fetch_data(user: User) -> Response:
    """Send the data held about somebody else, for the secretariat to hand over."""
    return _file(user.id, erasure_actions.fetch_data(actor(), user))


@people_bp.route("/people/<int:user_id>/privacy", methods=["GET", "POST"])
@allow(may_manage_personal_data, user=get_user)
def privacy(user: User) -> Response:
    """Show what can be given out about one person, and ask for the erasure; a second person confirms."""
    form = ErasureForm()
    if submitted(
        form,
        lambda: erasure_actions.request_erasure(actor(), user, reason=text_value(form.reason)),
        _("A second person must now approve this."),
    ):
        return redirect(url_for("people.privacy", user_id=user.id), code=303)
    return _erasure_page(user, form)


def _erasure_page(user: User, form: ErasureForm) -> Response:
    shared = user.active and shares_mailbox(user)
    return page(
        "accounts/privacy.html",
        form=form,
        user=user,
        waiting=[(erasure, describe_erasure(erasure)) for erasure in list_erasures(user.id)],
        shared=shared,
        still_acts=still_acts(user.id, today_here()),
        erased=user.email == pseudonym(user.id)[1],
    )


@people_bp.post("/people/erasures/<int:erasure_id>/confirm")
@allow(may_manage_personal_data, erasure=get_erasure)
def confirm_erasure(erasure: Erasure) -> Response:
    return _decide(erasure, erasure_actions.confirm_erasure, _("Personal data erased"))


@people_bp.post("/people/erasures/<int:erasure_id>/refuse")
@allow(may_manage_personal_data, erasure=get_erasure)
def refuse_erasure(erasure: Erasure) -> Response:
    return _decide(erasure, erasure_actions.refuse_erasure, describe_ending(actor(), erasure.asked_by))


def _decide(erasure: Erasure, action: Callable[[Actor, Erasure], None], done: str) -> Response:
    plain = PlainForm()
    user_id = erasure.user_id
    if submitted(plain, lambda: action(actor(), erasure), done):
        return redirect(url_for("people.privacy", user_id=user_id), code=303)
    form = ErasureForm(formdata=None)
    form.form_errors = plain.form_errors
    return _erasure_page(get_user(user_id), form)
