"""Entries of the register: a decision superseded, rescinded or stayed, and what ends an entry."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from werkzeug.wrappers import Response as Redirect

from govern.overview.forms import ActForm, EndForm
from govern.overview.queries.dossier import decision_of, get_declared_sheet
from govern.overview.routes import bp
from govern.services.cluster.queries import today_here
from govern.voting.votes.actions.register import end_act, enter_act
from govern.voting.votes.models import Decision, RegisterAct
from govern.voting.votes.queries.decisions import get_decision
from govern.voting.votes.queries.records import VoteDetail
from govern.voting.votes.queries.register import get_act
from govern.voting.votes.rules.register import ActKind, may_manage_register
from govern.web.access import actor, allow
from govern.web.forms import prefilled, submitted
from govern.web.pages import page

ACTS = {
    ActKind.SUPERSEDED: lazy("Replaced"),
    ActKind.RESCINDED: lazy("Revoked"),
    ActKind.STAYED: lazy("Suspended"),
    ActKind.ENDED: lazy("Entry ended"),
}


@bp.route("/decisions/<string:decision_id>/acts/new", methods=["GET", "POST"])
@allow(may_manage_register, decision=get_declared_sheet)
def new_act(decision: VoteDetail) -> Response | Redirect:
    """Make an entry about a decision in the register."""
    form = prefilled(ActForm, effective_on=today_here())
    if submitted(form, lambda: _enter(form, decision_of(decision)), _("The entry is saved.")):
        return redirect(url_for(".decision", decision_id=decision_of(decision).number), code=303)
    return page("overview/new_act.html", form=form, decision=decision_of(decision))


@bp.route("/register-acts/<int:act_id>/end", methods=["GET", "POST"])
@allow(may_manage_register, act=get_act)
def end_entry(act: RegisterAct) -> Response | Redirect:
    """Lift a stay or take an entry back."""
    form = prefilled(EndForm, effective_on=today_here())
    if submitted(form, lambda: _end(form, act), _("The entry has ended. It stays in the register with its reason.")):
        return redirect(url_for(".decision", decision_id=get_decision(act.decision_id).number), code=303)
    return page(
        "overview/end_act.html", form=form, act=act, decision=get_decision(act.decision_id), word=ACTS[act.kind]
    )


def _enter(form: ActForm, decision: Decision) -> RegisterAct:
    return enter_act(
        actor(),
        decision,
        ActKind(form.kind.data),
        reason=form.reason.data or "",
        effective_on=form.effective_on.data or today_here(),
        by=form.by.data or "",
        ends_on=form.ends_on.data,
    )


def _end(form: EndForm, act: RegisterAct) -> RegisterAct:
    return end_act(actor(), act, reason=form.reason.data or "", effective_on=form.effective_on.data or today_here())
