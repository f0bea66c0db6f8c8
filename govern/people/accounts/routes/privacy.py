"""A person's own data: given out whole, erased by two people of the secretariat."""

from json import dumps
from typing import Any

from flask import Response as Answer
from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts import rules
from govern.people.accounts.actions import privacy as deeds
from govern.people.accounts.forms import ErasureForm
from govern.people.accounts.models import Erasure, User
from govern.people.accounts.queries.mailboxes import shares_mailbox
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.privacy import collect, get_erasure, list_erasures
from govern.people.accounts.routes import bp, people_bp
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, flash_message, submitted, text_value
from govern.web.pages import page


def _file(user_id: int, data: dict[str, list[dict[str, Any]]]) -> Answer:
    text = dumps(data, indent=2, ensure_ascii=False, default=str)
    headers = {"Content-Disposition": f'attachment; filename="person-{user_id}.json"', "Cache-Control": "no-store"}
    return Answer(text + "\n", mimetype="application/json", headers=headers)


@bp.get("/account/data")
@allow(rules.is_signed_in)
def own_data() -> Answer:
    """Everything this installation holds about the person who asks."""
    me = actor().user_id
    return _file(me, collect(me))


@people_bp.get("/people/<int:user_id>/data")
@allow(rules.may_erase, user=get_user)
def data(user: User) -> Response:
    """The file is made by a button, because fetching it leaves an entry in the log."""
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


@people_bp.post("/people/<int:user_id>/data")
@allow(rules.may_erase, user=get_user)
def fetch_data(user: User) -> Answer:
    """What is held about somebody else, for the secretariat to hand over."""
    return _file(user.id, deeds.fetch_data(actor(), user))


@people_bp.route("/people/<int:user_id>/privacy", methods=["GET", "POST"])
@allow(rules.may_erase, user=get_user)
def privacy(user: User) -> Response:
    """Show what can be given out about one person, and ask for the erasure; a second person confirms."""
    form = ErasureForm()
    if submitted(
        form,
        lambda: deeds.request_erasure(actor(), user, reason=text_value(form.reason)),
        _("Requested. A second person of the secretariat must confirm."),
    ):
        return redirect(url_for("people.privacy", user_id=user.id), code=303)
    return _page(user, form)


def _page(user: User, form: ErasureForm) -> Response:
    waiting = [request for request, person in list_erasures() if person.id == user.id]
    shared = user.active and shares_mailbox(user)
    return page(
        "accounts/privacy.html",
        form=form,
        user=user,
        waiting=waiting,
        me=actor().user_id,
        shared=shared,
        erased=user.email == rules.pseudonym(user.id)[1],
    )


@people_bp.post("/people/erasures/<int:erasure_id>/confirm")
@allow(rules.may_erase, erasure=get_erasure)
def confirm_erasure(erasure: Erasure) -> Response:
    """Erase, as the second person."""
    return _decide(erasure, erase=True)


@people_bp.post("/people/erasures/<int:erasure_id>/refuse")
@allow(rules.may_erase, erasure=get_erasure)
def refuse_erasure(erasure: Erasure) -> Response:
    """Do not erase."""
    return _decide(erasure, erase=False)


def _decide(erasure: Erasure, *, erase: bool) -> Response:
    plain, key, user_id = PlainForm(), erasure.id, erasure.user_id
    deed = deeds.confirm_erasure if erase else deeds.refuse_erasure
    if plain.validate_on_submit() and accepted(plain, lambda: deed(actor(), get_erasure(key))):
        flash_message(_("The person's data is erased.") if erase else _("Nothing was erased."))
        return redirect(url_for("people.privacy", user_id=user_id), code=303)
    form = ErasureForm(formdata=None)
    form.form_errors = plain.form_errors
    return _page(get_user(user_id), form)
