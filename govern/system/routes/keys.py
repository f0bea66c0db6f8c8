"""Make the recovery key. It is shown to its maker alone, and no request leaves it on the server."""

from io import BytesIO

from flask import redirect, send_file, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.encryption import make_recovery_key, public_half
from govern.kernel.errors import RuleBrokenError
from govern.services.cluster.queries import today_here
from govern.system.actions import keys as actions
from govern.system.forms import RecoveryKeyForm
from govern.system.queries.keys import check_may_make_key, find_recovery_key
from govern.system.routes.blueprint import bp
from govern.system.routes.overview import show_system
from govern.system.rules.access import may_back_up, may_make_recovery_key
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, submitted, text_value
from govern.web.pages import page


@bp.route("/key", methods=["GET", "POST"])
@allow(may_make_recovery_key)
def recovery_key() -> Response:
    form = RecoveryKeyForm()

    def act() -> None:
        actions.set_recovery_key(actor(), shown=text_value(form.shown), typed=text_value(form.typed))

    if submitted(form, act, _("The recovery key has been set. Keep it safe: Govern cannot show it again.")):
        return redirect(url_for(".index"), code=303)
    return _show_key(form)


def _show_key(form: RecoveryKeyForm) -> Response:
    refusal = ""
    try:
        check_may_make_key(actor())
    except RuleBrokenError as error:
        refusal = str(error)
    shown = text_value(form.shown) or make_recovery_key()
    response = page("system/key.html", form=form, shown=shown, present=find_recovery_key(), refusal=refusal)
    response.headers["Cache-Control"] = "private, no-store"
    return response


@bp.post("/key/file")
@allow(may_make_recovery_key)
def key_file() -> Response:
    """Send the key on the page back as a file, in the form that the program age reads."""
    form = RecoveryKeyForm()
    shown = text_value(form.shown)
    public = attempt(form, lambda: public_half(shown))
    if public is None:
        return _show_key(form)
    content = BytesIO(f"# public key: {public}\n{shown}\n".encode())
    name = f"govern-recovery-key-{today_here()}.txt"
    response = send_file(content, mimetype="text/plain", as_attachment=True, download_name=name)
    response.headers["Cache-Control"] = "private, no-store"
    return response


@bp.post("/key/request")
@allow(may_back_up)
def ask_for_key() -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.ask_for_key(actor()), _("The auditors and chairs will get an email.")):
        return redirect(url_for(".index"), code=303)
    return show_system(form)
