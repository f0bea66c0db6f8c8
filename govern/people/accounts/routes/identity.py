"""Changing a name or an address."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions import identity
from govern.people.accounts.forms import AddressForm
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.routes.blueprint import bp, people_bp
from govern.people.accounts.rules.access import is_signed_in, may_manage_personal_data
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, flash_message, submitted, text_value
from govern.web.pages import page


@bp.route("/account/address", methods=["GET", "POST"])
@allow(is_signed_in)
def address() -> Response:
    form = AddressForm()
    user = get_user(actor().user_id)
    email = text_value(form.email)
    done = _(
        "We have sent a link to %(email)s. Open the link, then confirm the change from your old address.", email=email
    )
    if submitted(form, lambda: identity.ask_address(user, email), done):
        return redirect(url_for("accounts.account"), code=303)
    return page("accounts/address.html", form=form, user=user)


@bp.route("/address/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def confirm_address(token: str) -> Response:
    """Agree from this side; by a button, because mail programs open links by themselves."""
    if not PlainForm().validate_on_submit():
        user, new, _to = identity.find_change(token)
        return page("accounts/address_confirm.html", token=token, user=user, new=new)
    if identity.confirm_address(token):
        flash_message(_("Your email address has been changed. From now on, emails will go to the new address."))
    else:
        flash_message(
            _("Your new address has been confirmed. Now open the link that we have sent to your old address.")
        )
    return redirect(url_for("accounts.account"), code=303)


@people_bp.post("/people/<int:user_id>/name/confirm")
@allow(may_manage_personal_data, user=get_user)
def confirm_name(user: User) -> Response:
    identity.answer_name(actor(), user, accept=True)
    flash_message(_("The person's name is now %(name)s. They will be notified by email.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


@people_bp.post("/people/<int:user_id>/name/refuse")
@allow(may_manage_personal_data, user=get_user)
def refuse_name(user: User) -> Response:
    identity.answer_name(actor(), user, accept=False)
    flash_message(_("You have refused the change of name. %(name)s will be notified by email.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)
