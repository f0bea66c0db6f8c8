"""Phone, recovery codes or password are lost: saying so, agreeing on it in the secretariat, and stopping it."""

from collections.abc import Callable

from flask import redirect, session, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.people.accounts import rules
from govern.people.accounts.actions import rescue as deeds
from govern.people.accounts.actions.mailboxes import send_password_link as password_link
from govern.people.accounts.forms import RescueForm
from govern.people.accounts.models import Rescue, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.rescue import find_rescue, get_rescue, has_two_rescuers
from govern.people.accounts.routes import bp, people_bp
from govern.people.accounts.routes.login import HALF_WAY, half_way
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, accepted, flash_message, submitted, text_value
from govern.web.pages import page


@bp.post("/sign-in/second-step/lost")
@public("Anybody may sign in")
def second_step_lost() -> Response:
    """Tell the secretariat; whoever wants to say it again has to prove the first step again."""
    state = half_way()
    if state is not None and PlainForm().validate_on_submit():
        deeds.report_lost(get_user(state["user"]))
        session.pop(HALF_WAY)
        flash_message(
            _(
                "The secretariat is told and will call you. When two of its people have agreed, you sign in without a "
                "code a day later. You get an e-mail about each step."
            )
        )
    return redirect(url_for("accounts.sign_in"), code=303)


@people_bp.route("/people/<int:user_id>/second-step", methods=["GET", "POST"])
@allow(rules.may_erase, user=get_user)
def second_step(user: User) -> Response:
    """Ask that the second step be taken away; a second person confirms."""
    form = RescueForm()
    if submitted(
        form,
        lambda: deeds.ask_rescue(actor(), user, reason=text_value(form.reason)),
        _("Requested. A second person of the secretariat must confirm. Everybody concerned gets an e-mail."),
    ):
        return redirect(url_for("people.second_step", user_id=user.id), code=303)
    return _page(user, form)


def _page(user: User, form: RescueForm) -> Response:
    request = find_rescue(user.id)
    return page(
        "accounts/rescue.html",
        form=form,
        user=user,
        request=request,
        asker=get_user(request.asked_by).name if request else "",
        enough=has_two_rescuers(user.id),
        me=actor().user_id,
    )


@people_bp.post("/people/second-step/<int:rescue_id>/confirm")
@allow(rules.may_erase, rescue=get_rescue)
def confirm_rescue(rescue: Rescue) -> Response:
    """Agree, as the second person."""
    return _decide(rescue, deeds.confirm_rescue, _("Confirmed. A day from now the person signs in without a code."))


@people_bp.post("/people/second-step/<int:rescue_id>/stop")
@allow(rules.may_erase, rescue=get_rescue)
def refuse_rescue(rescue: Rescue) -> Response:
    """The second step stays."""
    return _decide(rescue, deeds.stop_rescue, _("The second step was not removed."))


def _decide(rescue: Rescue, deed: Callable[[Actor, Rescue], None], done: str) -> Response:
    plain, key, user_id = PlainForm(), rescue.id, rescue.user_id
    if plain.validate_on_submit() and accepted(plain, lambda: deed(actor(), get_rescue(key))):
        flash_message(done)
        return redirect(url_for("people.second_step", user_id=user_id), code=303)
    form = RescueForm(formdata=None)
    form.form_errors = plain.form_errors
    return _page(get_user(user_id), form)


@people_bp.post("/people/<int:user_id>/password-link")
@allow(rules.may_erase, user=get_user)
def send_password_link(user: User) -> Response:
    """For somebody who has forgotten the password and shares a mailbox: there a link to sign in is not enough."""
    password_link(actor(), user)
    flash_message(_("%(name)s gets a link to choose a new password.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


@bp.get("/second-step/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def stop_rescue(token: str) -> Response:
    """One button, because mail programs open links by themselves."""
    return _stop_page(token, deeds.rescue_of(token))


def _stop_page(token: str, request: Rescue) -> Response:
    waits = request.done_at is None and request.refused_at is None
    return page("accounts/rescue_stop.html", status=200 if waits else 410, token=token, waits=waits)


@bp.post("/second-step/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def stop_rescue_now(token: str) -> Response:
    """The second step stays."""
    request, plain = deeds.rescue_of(token), PlainForm()
    key = request.id
    owner = get_user(request.user_id)
    me = Actor(user_id=owner.id, name=owner.name)
    if plain.validate_on_submit() and accepted(plain, lambda: deeds.stop_rescue(me, get_rescue(key))):
        flash_message(_("Your second step stays. Did you not report the loss? Then choose a new password now."))
        return redirect(url_for("accounts.sign_in"), code=303)
    return _stop_page(token, deeds.rescue_of(token))
