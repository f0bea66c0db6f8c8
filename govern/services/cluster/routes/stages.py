"""Show and record the stage that the cluster has reached."""

from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.services.cluster import actions, queries
from govern.services.cluster.forms import StageForm
from govern.services.cluster.routes.blueprint import bp, redirect_to
from govern.services.cluster.rules.settings import may_change_settings
from govern.services.cluster.rules.stages import NEXT_STAGES, Stage, StageDraft
from govern.web.access import actor, allow
from govern.web.forms import date_value, prefilled, submitted, text_value
from govern.web.pages import page


def stage_names() -> dict[str, str]:
    return {
        Stage.EXPLORING: _("Exploring"),
        Stage.FORMING: _("Forming"),
        Stage.OPERATING: _("Operating"),
        Stage.BLOCKED: _("Blocked"),
        Stage.RELAUNCHING: _("Relaunching"),
    }


@bp.route("/stage", methods=["GET", "POST"])
@allow(may_change_settings)
def stage() -> Response:
    """Show how far the cluster has come, and record the stage that follows."""
    recorded = queries.list_stages()
    possible = frozenset(Stage)  # the first stage that is recorded may be any
    if recorded:
        possible = NEXT_STAGES[recorded[0].stage]
    form = prefilled(StageForm, valid_from=queries.today_here())
    form.offer({value: name for value, name in stage_names().items() if value in possible})
    if submitted(form, lambda: actions.record_stage(actor(), _draft(form)), _("Saved.")):
        return redirect_to("cluster.stage")
    return page("cluster/stage.html", form=form, stages=queries.list_stages(), stage_names=stage_names())


def _draft(form: StageForm) -> StageDraft:
    return StageDraft(
        stage=Stage(form.stage.data),
        valid_from=date_value(form.valid_from),
        document=text_value(form.document),
        reason=text_value(form.reason),
        obstacle=text_value(form.obstacle),
        owner=text_value(form.owner),
        decide_by=form.decide_by.data,
    )
