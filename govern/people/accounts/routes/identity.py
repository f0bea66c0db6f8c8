"""Changing a name or an address."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions import identity
from govern.people.accounts.actions.proofs import check_password
from govern.people.accounts.forms import AddressForm, secret
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.routes.blueprint import bp, people_bp
from govern.people.accounts.routes.devices import visitor
from govern.people.accounts.rules.access import is_signed_in, may_manage_personal_data
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, attempt, flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import release


@bp.route("/account/address", methods=["GET", "POST"])
@allow(is_signed_in)
def address() -> Response:
    form = AddressForm()
    email = text_value(form.email)

    def act() -> str:
        if identity.ask_address(get_user(actor().user_id), email, gave_password=bool(secret(form.password))):
            return str(_("We have sent a link to %(email)s. Open it to confirm the change.", email=email))
        return str(
            _(
                "We have sent a link to %(email)s. Open the link, then confirm the change from your old address.",
                email=email,
            )
        )

    if form.validate_on_submit() and not _has_wrong_password(form) and (done := attempt(form, act)):
        flash_message(done)
        return redirect(url_for("accounts.account"), code=303)
    return page("accounts/address.html", form=form, user=get_user(actor().user_id), days=identity.DAYS)


def _has_wrong_password(form: AddressForm) -> bool:
    """Return True, with the reason on the form, if a password was typed and is not the person's."""
    if not secret(form.password):
        return False
    user_id = actor().user_id
    email = get_user(user_id).email
    # Comparing is slow, so the database is released first.
    release()
    if check_password(email, secret(form.password), visitor=visitor(), only=user_id):
        return False
    form.password.errors = [_("The current password you entered is incorrect.")]
    return True


@bp.route("/address/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def confirm_address(token: str) -> Response:
    """Agree from this side; by a button, because mail programs open links by themselves."""
    if not PlainForm().validate_on_submit():
        change = identity.find_change(token)
        return page("accounts/address_confirm.html", user=change.user, new=change.new)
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
