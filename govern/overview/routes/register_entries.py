"""Recording that a decision was replaced, revoked or suspended, and ending such an entry."""

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.overview.forms import ActForm, EndForm
from govern.overview.routes.blueprint import bp
from govern.services.cluster.queries import today_here
from govern.voting.votes.actions.register import end_act, enter_act
from govern.voting.votes.models import Decision, RegisterAct
from govern.voting.votes.queries.decisions import get_decision, get_decision_by_number
from govern.voting.votes.queries.register import get_act
from govern.voting.votes.rules.decisions import ActKind, may_manage_register
from govern.web.access import actor, allow
from govern.web.forms import prefilled, submitted
from govern.web.pages import page

ACTS = {
    ActKind.SUPERSEDED: _l("Replaced"),
    ActKind.RESCINDED: _l("Revoked"),
    ActKind.STAYED: _l("Suspended"),
    ActKind.ENDED: _l("Earlier change no longer applies"),
}


@bp.route("/decisions/<number:decision_id>/acts/new", methods=["GET", "POST"])
@allow(may_manage_register, decision=get_decision_by_number)
def new_act(decision: Decision) -> Response:
    form = prefilled(ActForm, effective_on=today_here())

    def enter() -> None:
        enter_act(
            actor(),
            decision,
            ActKind(form.kind.data),
            reason=form.reason.data or "",
            effective_on=form.effective_on.data or today_here(),
            by=form.by.data or "",
            ends_on=form.ends_on.data,
        )

    if submitted(form, enter, _("Saved.")):
        return redirect(url_for(".decision", decision_id=decision.number), code=303)
    return page("overview/new_act.html", form=form, decision=decision)


@bp.route("/register-acts/<int:act_id>/end", methods=["GET", "POST"])
@allow(may_manage_register, act=get_act)
def end_entry(act: RegisterAct) -> Response:
    decision = get_decision(act.decision_id)
    form = prefilled(EndForm, effective_on=today_here())

    def end() -> None:
        end_act(actor(), act, reason=form.reason.data or "", effective_on=form.effective_on.data or today_here())

    if submitted(form, end, _("The entry no longer applies. It will stay in the register, along with the reason.")):
        return redirect(url_for(".decision", decision_id=decision.number), code=303)
    return page("overview/end_act.html", form=form, act=act, decision=decision, word=ACTS[act.kind])
