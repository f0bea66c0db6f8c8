"""A lost phone, password or mailbox: reporting it, the agreement of two people, and stopping that."""

from collections.abc import Callable

from flask import redirect, session, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.people.accounts.actions import rescue as rescue_actions
from govern.people.accounts.actions.lost_mailbox import (
    describe_wait,
    finish_address_rescue,
    get_address_rescue,
    why_not_now,
)
from govern.people.accounts.actions.mailboxes import send_password_link as password_link
from govern.people.accounts.forms import LostMailboxForm, RescueForm
from govern.people.accounts.models import Rescue, User
from govern.people.accounts.queries.answerers import Answerers
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.rescues import find_rescue, get_rescue
from govern.people.accounts.routes.blueprint import bp, people_bp
from govern.people.accounts.routes.session import HALF_WAY, half_way
from govern.people.accounts.rules.access import may_manage_personal_data
from govern.people.accounts.second_person import describe_loss, describe_rescue, has_two_rescuers
from govern.second_person import describe_ending
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, flash_message, submitted, text_value
from govern.web.pages import page


@bp.post("/sign-in/second-step/lost")
@public("Anybody may sign in")
def second_step_lost() -> Response:
    """Report the loss; whoever wants to say it again has to prove the first step again."""
    state = half_way()
    if state is not None and PlainForm().validate_on_submit():
        user = get_user(state["user"])
        rescue_actions.report_lost(user)
        session.pop(HALF_WAY)
        _say_what_follows(user)
    return redirect(url_for("accounts.sign_in"), code=303)


def _say_what_follows(user: User) -> None:
    if has_two_rescuers(user):
        message = _(
            "Somebody will call you to check what you have reported. Once two people have approved your request, "
            "you will have to wait one day. You can then sign in without a code. You will get an email at each step."
        )
        flash_message(message)
    else:
        message = _(
            "Two other people must approve this change, but not enough people are available. "
            "The person who runs the server can make the change straight away with this command:"
        )
        flash_message(f"{message} govern unlock {user.email}", kind="warn")


def may_ask_rescue(reader: Actor, user: User) -> bool:
    """The secretariat may ask to remove two-step verification. So may the board's chair and auditors, once the only
    secretary has reported a lost phone.
    """
    if may_manage_personal_data(reader):
        return True
    is_under_way = user.loss_reported_at is not None or find_rescue(user.id) is not None
    return is_under_way and Answerers().stands_in(reader, describe_loss(user))


def may_stop_rescue(reader: Actor, rescue: Rescue) -> bool:
    """Whoever may ask to remove somebody's two-step verification may also stop that."""
    if rescue.new_email:
        return may_manage_personal_data(reader)
    return may_ask_rescue(reader, rescue.user)


@people_bp.route("/people/<int:user_id>/second-step", methods=["GET", "POST"])
@allow(may_ask_rescue, user=get_user)
def second_step(user: User) -> Response:
    """Ask that the second step be taken away; a second person confirms."""
    form = RescueForm()
    if submitted(
        form,
        lambda: rescue_actions.ask_rescue(actor(), user, reason=text_value(form.reason)),
        _(
            "Your request has been recorded and must now be confirmed by a second person. "
            "Everybody concerned will get an email."
        ),
    ):
        return redirect(url_for("people.second_step", user_id=user.id), code=303)
    return _rescue_page(user, form)


def _rescue_page(user: User, form: RescueForm) -> Response:
    request = find_rescue(user.id)
    asked = describe_rescue(request) if request else None
    is_unconfirmed = request is not None and request.due_at is None
    if asked and is_unconfirmed and Answerers().stands_in(actor(), asked):
        # Both were told of the loss, and the other one has asked first.
        return redirect(asked.path_for(actor()), code=303)
    return page(
        "accounts/rescue.html",
        form=form,
        user=user,
        request=request,
        asked=asked,
        enough=has_two_rescuers(user),
        me=actor().user_id,
    )


@people_bp.route("/people/<int:user_id>/lost-mailbox", methods=["GET", "POST"])
@allow(may_manage_personal_data, user=get_user)
def lost_mailbox(user: User) -> Response:
    """Ask that the address be replaced; a second person confirms."""
    form = LostMailboxForm()

    def act() -> None:
        rescue_actions.ask_address_rescue(actor(), user, email=text_value(form.email), reason=text_value(form.reason))

    if submitted(form, act, _("A second person must now approve this.")):
        return redirect(url_for("people.lost_mailbox", user_id=user.id), code=303)
    return _mailbox_page(user, form)


def _mailbox_page(user: User, form: LostMailboxForm) -> Response:
    rescue = find_rescue(user.id, of_address=True)
    asked = describe_rescue(rescue) if rescue else None
    wait = describe_wait(rescue) if rescue and rescue.due_at else ""
    why_not = "" if form.errors else why_not_now(user)
    return page(
        "accounts/lost_mailbox.html", form=form, user=user, rescue=rescue, asked=asked, wait=wait, why_not=why_not
    )


@bp.route("/new-address/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def new_address(token: str) -> Response:
    """Confirm the address that two people have agreed to; by a button, as mail programs open links by themselves."""
    rescue = get_address_rescue(token)
    form = PlainForm()
    done = _("Your email address has been changed. From now on, emails will go to the new address.")
    if submitted(form, lambda: finish_address_rescue(rescue), done):
        return redirect(url_for("accounts.sign_in"), code=303)
    return page("accounts/address_confirm.html", form=form, user=rescue.user, new=rescue.new_email)


@people_bp.post("/people/second-step/<int:rescue_id>/confirm")
@allow(may_manage_personal_data, rescue=get_rescue)
def confirm_rescue(rescue: Rescue) -> Response:
    if rescue.new_email:
        done = _("Request confirmed")
    else:
        done = _("The request has been confirmed. In 24 hours, the person will be able to sign in without a code.")
    return _decide(rescue, rescue_actions.confirm_rescue, done)


@people_bp.post("/people/second-step/<int:rescue_id>/stop")
@allow(may_stop_rescue, rescue=get_rescue)
def refuse_rescue(rescue: Rescue) -> Response:
    return _decide(rescue, rescue_actions.stop_rescue, describe_ending(actor(), rescue.asked_by))


def _decide(rescue: Rescue, action: Callable[[Actor, Rescue], None], done: str) -> Response:
    plain = PlainForm()
    user_id = rescue.user_id
    is_of_address = bool(rescue.new_email)
    if submitted(plain, lambda: action(actor(), rescue), done):
        if not may_manage_personal_data(actor()):
            # A stand-in has the page only while the request lasts.
            return redirect(url_for("overview.home"), code=303)
        endpoint = "people.lost_mailbox" if is_of_address else "people.second_step"
        return redirect(url_for(endpoint, user_id=user_id), code=303)
    form = LostMailboxForm(formdata=None)
    form.form_errors = plain.form_errors
    if is_of_address:
        return _mailbox_page(get_user(user_id), form)
    return _rescue_page(get_user(user_id), form)


@people_bp.post("/people/<int:user_id>/password-link")
@allow(may_manage_personal_data, user=get_user)
def send_password_link(user: User) -> Response:
    """Mail a link for a new password to somebody in a shared mailbox, where a sign-in link is not enough."""
    password_link(actor(), user)
    flash_message(_("%(name)s will get a link to choose a new password.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


@bp.route("/second-step/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def stop_rescue(token: str) -> Response:
    """Keep the second step or the address; by a button, because mail programs open links by themselves."""
    rescue = rescue_actions.rescue_of(token)

    def act() -> None:
        owner = get_user(rescue.user_id)
        rescue_actions.stop_rescue(Actor(user_id=owner.id, name=owner.name), rescue)

    done = _("Two-step verification will stay on. If you did not report the loss, choose a new password now.")
    if rescue.new_email:
        done = _("Your email address will stay as it is.")
    if submitted(PlainForm(), act, done):
        return redirect(url_for("accounts.sign_in"), code=303)
    waits = rescue.done_at is None and rescue.refused_at is None
    status = 200 if waits else 410
    return page("accounts/rescue_stop.html", status=status, token=token, waits=waits, new=rescue.new_email)
