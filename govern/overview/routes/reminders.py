"""Choosing which emails to get and whether to have a calendar address, and unsubscribing without signing in."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import csrf
from govern.overview.routes.blueprint import bp
from govern.people.accounts.rules.access import is_signed_in
from govern.services.notifications.actions.calendar_feed import end_feed, feed_address, renew_feed
from govern.services.notifications.actions.preferences import (
    choose_mails,
    choose_summary,
    list_unwanted,
    unsubscriber,
    wants_summary,
)
from govern.services.notifications.forms import MEANINGS, NAMES, MailsForm
from govern.services.notifications.rules.mail import MailKind
from govern.web.access import actor, allow, public
from govern.web.forms import editing, flash_message, submitted
from govern.web.pages import page


@bp.route("/reminders", methods=["GET", "POST"])
@allow(is_signed_in)
def reminders() -> Response:
    """Choose the kinds of emails, and show the address of the private calendar."""
    user_id = actor().user_id
    wanted = set(MailKind) - list_unwanted(user_id)
    form = editing(MailsForm, kinds=[kind.value for kind in wanted], weekly=wants_summary(user_id))

    def act() -> None:
        ticked = form.kinds.data or ()
        choose_mails(user_id, {kind for kind in MailKind if kind.value in ticked})
        choose_summary(user_id, wanted=form.weekly.data)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".reminders"), code=303)
    return page("overview/reminders.html", form=form, meanings=MEANINGS, feed=feed_address(user_id))


@bp.post("/reminders/calendar")
@allow(is_signed_in)
def feed_update() -> Response:
    if request.form.get("feed") == "off":
        end_feed(actor().user_id)
        flash_message(_("Your calendar link has been turned off."))
    else:
        renew_feed(actor().user_id)
        flash_message(_("Your calendar link is ready. Any previous link will no longer work."))
    return redirect(url_for(".reminders"), code=303)


@bp.route("/unsubscribe/<token>", methods=["GET", "POST"])
@csrf.exempt  # type: ignore[untyped-decorator]  # mail programs send it by themselves; the address is the proof
@public("Whoever holds the link from an email may do what it offers")
def unsubscribe(token: str) -> Response:
    """Stop the kinds of email that the token names. A GET only asks, because mail scanners open every link."""
    user_id, kinds = unsubscriber(token)
    if request.method == "POST":
        wanted_until_now = set(MailKind) - list_unwanted(user_id)
        choose_mails(user_id, wanted_until_now - kinds)
    still_wanted = kinds - list_unwanted(user_id)
    names = [name for kind, name in NAMES.items() if kind in still_wanted]
    return page("overview/unsubscribe.html", token=token, kinds=names)
