"""Another name or another address."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts import rules
from govern.people.accounts.actions import identity as deeds
from govern.people.accounts.forms import AddressForm
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.routes import bp, people_bp
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, accepted, flash_message, text_value
from govern.web.pages import page


@bp.route("/account/address", methods=["GET", "POST"])
@allow(rules.is_signed_in)
def address() -> Response:
    """Ask for the new address, and write to it."""
    form, user = AddressForm(), get_user(actor().user_id)
    if form.validate_on_submit() and accepted(form, lambda: deeds.ask_address(user, text_value(form.email))):
        flash_message(
            _(
                "We have sent a link to %(email)s. Open it, then confirm from your old address.",
                email=text_value(form.email),
            )
        )
        return redirect(url_for("accounts.account"), code=303)
    return page("accounts/address.html", form=form, user=user)


@bp.get("/address/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def confirm_address(token: str) -> Response:
    """One button, because mail programs open links by themselves."""
    user, new, _to = deeds.find_change(token)
    return page("accounts/address_confirm.html", token=token, user=user, new=new)


@bp.post("/address/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def confirm_address_now(token: str) -> Response:
    """Agree from this side."""
    if PlainForm().validate_on_submit():
        if deeds.confirm_address(token):
            flash_message(_("Your address is changed. Mails go there from now on."))
        else:
            flash_message(_("Confirmed. Now open the link that we have sent to your old address."))
    return redirect(url_for("accounts.account"), code=303)


@people_bp.post("/people/<int:user_id>/name/confirm")
@allow(rules.may_erase, user=get_user)
def confirm_name(user: User) -> Response:
    """The person is called what it asked for."""
    return _answer(user, accept=True)


@people_bp.post("/people/<int:user_id>/name/refuse")
@allow(rules.may_erase, user=get_user)
def refuse_name(user: User) -> Response:
    """The name stays."""
    return _answer(user, accept=False)


def _answer(user: User, *, accept: bool) -> Response:
    deeds.answer_name(actor(), user, accept=accept)
    flash_message(_("The name is now %(name)s. The person gets an e-mail.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)
