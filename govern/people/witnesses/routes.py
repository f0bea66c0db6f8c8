"""The page of the witnesses, and the one that checks a pasted mail."""

from datetime import timedelta

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions.login import count_attempt
from govern.people.accounts.routes.login import remote_network
from govern.people.accounts.rules import Limit
from govern.people.witnesses import actions, queries, rules
from govern.people.witnesses.forms import PastedMailForm, WitnessForm
from govern.people.witnesses.models import Witness
from govern.services.audit.queries.checkpoints import check_mail, find_log_key
from govern.services.audit.rules import may_see_hashes
from govern.services.audit.rules.heads import read_checkpoint
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import release

bp = Blueprint("witnesses", __name__)
CHECKS = Limit("mail-check", 60, timedelta(minutes=15))


@bp.get("/audit/witnesses")
@allow(may_see_hashes)
def index() -> Response:
    shown = {"witnesses": queries.list_witnesses(), "key": find_log_key(), "names": rules.may_name_witnesses(actor())}
    return page("witnesses/index.html", meanings=rules.MEANINGS, **shown)  # type: ignore[arg-type]


@bp.route("/audit/witnesses/new", methods=["GET", "POST"])
@allow(rules.may_name_witnesses)
def add() -> Response:
    form, me = WitnessForm(), actor()
    address, key = text_value(form.address), text_value(form.key)
    if submitted(
        form, lambda: actions.add_witness(me, address, key), _("The witness has signed. It gets every new head.")
    ):
        return redirect(url_for("witnesses.index"), code=303)
    return page("witnesses/add.html", form=form)


@bp.post("/audit/witnesses/<int:witness_id>/remove")
@allow(rules.may_name_witnesses, witness=queries.get_witness)
def remove(witness: Witness) -> Response:
    run_and_flash(lambda: actions.remove_witness(actor(), witness), _("Removed."))
    return redirect(url_for("witnesses.index"), code=303)


@bp.route("/check", methods=["GET", "POST"])
@public("Anybody may ask whether the record continues a mail with a result")
def check() -> Response:
    form, answer = PastedMailForm(), None
    if form.validate_on_submit():
        release()
        count_attempt((CHECKS, remote_network()))
        answer = attempt(form, lambda: check_mail(read_checkpoint(text_value(form.mail).encode())))
    return page("witnesses/check.html", form=form, answer=answer)
