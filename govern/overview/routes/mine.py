"""What somebody is sent: reminders, the private calendar, and the way out of both without signing in."""

from collections.abc import Collection

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.extensions import csrf
from govern.overview.routes import bp
from govern.people.accounts.rules import is_signed_in
from govern.services.notifications.actions import preferences
from govern.services.notifications.forms import MEANINGS, NAMES, MailsForm
from govern.services.notifications.rules import MailKind
from govern.web.access import actor, allow, public
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.get("/reminders")
@allow(is_signed_in)
def reminders() -> Response:
    """What is sent to this person, and its calendar."""
    me = actor().user_id
    feed = preferences.feed_address(me)
    form = MailsForm(kinds=[kind.value for kind in set(MailKind) - preferences.list_unwanted(me)])
    return page("overview/reminders.html", form=form, meanings=MEANINGS, feed=feed)


@bp.post("/reminders")
@allow(is_signed_in)
def reminders_update() -> Redirect:
    """Choose the kinds of mails."""
    preferences.choose_mails(
        actor().user_id, {kind for kind in MailKind if kind.value in (MailsForm().kinds.data or ())}
    )
    flash_message(_("Saved."))
    return redirect(url_for(".reminders"), code=303)


@bp.post("/reminders/calendar")
@allow(is_signed_in)
def feed_update() -> Redirect:
    """A new calendar address, or none."""
    if request.form.get("feed") == "off":
        preferences.end_feed(actor().user_id)
        flash_message(_("The calendar address does not work any more."))
    else:
        preferences.renew_feed(actor().user_id)
        flash_message(_("Your calendar address is ready. An earlier one does not work any more."))
    return redirect(url_for(".reminders"), code=303)


@bp.get("/unsubscribe/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def unsubscribe(token: str) -> Response:
    """One button."""
    user_id, kinds = preferences.unsubscriber(token)
    return page("overview/unsubscribe.html", token=token, kinds=_names(kinds - preferences.list_unwanted(user_id)))


@bp.post("/unsubscribe/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def unsubscribe_create(token: str) -> Response:
    """No more mails of this kind for the person the address was made for."""
    user_id, kinds = preferences.unsubscriber(token)
    preferences.choose_mails(user_id, set(MailKind) - preferences.list_unwanted(user_id) - kinds)
    return page("overview/unsubscribe.html", token=token, kinds=[])


def _names(kinds: Collection[MailKind]) -> list[str]:
    return [str(name) for kind, name in NAMES.items() if kind in kinds]


# Mail programs send this by themselves (RFC 8058) and know no token of ours; the signed address says for whom.
csrf.exempt(unsubscribe_create)
