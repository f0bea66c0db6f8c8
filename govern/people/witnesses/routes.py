"""The page of the witnesses, and the one that checks a pasted mail."""

from datetime import timedelta

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions.attempts import count_attempt
from govern.people.accounts.routes.devices import remote_network
from govern.people.accounts.rules.limits import Limit
from govern.people.witnesses import actions, queries, rules
from govern.people.witnesses.forms import PastedMailForm, WitnessForm
from govern.people.witnesses.models import Witness
from govern.services.audit.queries.checkpoints import check_mail, find_log_key
from govern.services.audit.queries.gaps import list_gaps
from govern.services.audit.rules.access import may_see_hashes
from govern.services.audit.rules.checkpoints import read_checkpoint
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import release

bp = Blueprint("witnesses", __name__)
CHECKS = Limit("mail-check", 60, timedelta(minutes=15))


@bp.get("/audit/witnesses")
@allow(may_see_hashes)
def index() -> Response:
    return page(
        "witnesses/index.html",
        meanings=rules.MEANINGS,
        witnesses=queries.list_witnesses(),
        key=find_log_key(),
        gaps=list_gaps(),
        names=rules.may_name_witnesses(actor()),
    )


@bp.route("/audit/witnesses/new", methods=["GET", "POST"])
@allow(rules.may_name_witnesses)
def add() -> Response:
    form = WitnessForm()

    def act() -> None:
        actions.add_witness(actor(), text_value(form.address), text_value(form.key))

    if submitted(form, act, _("The witness has signed. It will receive every new checkpoint.")):
        return redirect(url_for("witnesses.index"), code=303)
    return page("witnesses/add.html", form=form)


@bp.post("/audit/witnesses/<int:witness_id>/remove")
@allow(rules.may_name_witnesses, witness=queries.get_witness)
def remove(witness: Witness) -> Response:
    run_and_flash(lambda: actions.remove_witness(actor(), witness), _("Removed."))
    return redirect(url_for("witnesses.index"), code=303)


@bp.route("/check", methods=["GET", "POST"])
@public("Anybody may ask whether the record continues an email with a result")
def check() -> Response:
    """Tell a visitor whether today's log continues the checkpoint in a pasted mail."""
    form = PastedMailForm()

    def act() -> tuple[bool, str]:
        return check_mail(read_checkpoint(text_value(form.mail).encode()))

    answer = None
    if form.validate_on_submit():
        # Each check verifies the whole log, so it holds no write lock and is limited for each network.
        release()
        count_attempt((CHECKS, remote_network()))
        answer = attempt(form, act)
    return page("witnesses/check.html", form=form, answer=answer, gaps=list_gaps())
