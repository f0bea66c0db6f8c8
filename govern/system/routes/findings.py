"""Propose to accept findings, and answer that."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.system.actions import findings as actions
from govern.system.forms import ProposalForm
from govern.system.queries.findings import find_last_check
from govern.system.routes.blueprint import bp
from govern.system.routes.overview import show_system
from govern.system.rules.access import may_answer_proposal, may_propose_acceptance
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted, text_value
from govern.web.pages import page


@bp.route("/findings", methods=["GET", "POST"])
@allow(may_propose_acceptance)
def propose() -> Response:
    result = find_last_check()
    acceptable = result.acceptable if result else {}
    form = ProposalForm()
    form.findings.offer({fault_id: str(fault) for fault_id, fault in acceptable.items()})

    def act() -> None:
        actions.propose(actor(), form.findings.data or [], text_value(form.reason))

    if submitted(form, act, _("The proposal has been submitted. An auditor or a chair must agree to it.")):
        return redirect(url_for(".index"), code=303)
    return page("system/propose.html", form=form, has_any=bool(acceptable))


@bp.post("/findings/acceptance")
@allow(may_answer_proposal)
def accept() -> Response:
    form = PlainForm()
    key = request.form.get("proposal", "")
    if submitted(
        form,
        lambda: actions.accept(actor(), key),
        _("The errors have been accepted. The records are being checked again."),
    ):
        return redirect(url_for(".index"), code=303)
    return show_system(form)


@bp.post("/findings/refusal")
@allow(may_answer_proposal)
def refuse() -> Response:
    form = PlainForm()
    key = request.form.get("proposal", "")
    if submitted(
        form, lambda: actions.refuse(actor(), key), _("The proposal has been refused. The errors remain unresolved.")
    ):
        return redirect(url_for(".index"), code=303)
    return show_system(form)


@bp.post("/findings/withdrawal")
@allow(may_propose_acceptance)
def withdraw() -> Response:
    form = PlainForm()
    key = request.form.get("proposal", "")
    if submitted(form, lambda: actions.withdraw(actor(), key), _("Request withdrawn")):
        return redirect(url_for(".index"), code=303)
    return show_system(form)
