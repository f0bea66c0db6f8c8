"""The page on which the administrator sets the cluster's seal."""

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import database
from govern.kernel.errors import InputError
from govern.services.cluster.queries import today_here
from govern.services.documents.actions import signatures as actions
from govern.services.documents.forms import SealForm
from govern.services.documents.handlers.signatures import try_seal
from govern.services.documents.queries.signatures import count_unsealed, find_last_failure, find_seal
from govern.services.documents.rules.signatures import LARGEST_SEAL, NOT_INSTALLED, is_installed, may_set_seal
from govern.web.access import actor, allow
from govern.web.forms import flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first

bp = Blueprint("documents", __name__)


@bp.route("/settings/seal", methods=["GET", "POST"])
@allow(may_set_seal)
@reads_first
def seal() -> Response:
    """Upload a seal; it is kept once it has sealed a blank page."""
    current = find_seal()
    stamp_address = current.stamp_address if current else ""
    form = prefilled(SealForm, stamp_address=stamp_address)

    def act() -> None:
        pkcs12 = form.file.data.read()
        if len(pkcs12) > LARGEST_SEAL:
            raise InputError(_("This file is too large to be a seal certificate. Choose the .p12 or .pfx file."))
        tried = try_seal(pkcs12, form.password.data or "", text_value(form.stamp_address))
        database.start_writing()
        actions.set_seal(actor(), tried)

    if submitted(form, act, _("The seal has been set up. Certificates and approved minutes are now being sealed.")):
        return redirect(url_for("documents.seal"), code=303)
    not_installed = "" if is_installed() else NOT_INSTALLED
    return page(
        "documents/seal.html",
        form=form,
        seal=current,
        expired=current is not None and current.valid_until < today_here(),
        waiting=count_unsealed(),
        failure=find_last_failure(),
        not_installed=not_installed,
    )


@bp.post("/settings/seal/removal")
@allow(may_set_seal)
def remove_seal() -> Response:
    actions.remove_seal(actor())
    flash_message(_("The seal has been removed. Documents that are already sealed will keep their seal."))
    return redirect(url_for("documents.seal"), code=303)
