"""A declared result that today's way of counting would change: comparing the two, and confirming the declared one."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.overview.forms import ConfirmationForm
from govern.overview.routes.blueprint import bp
from govern.voting.votes.actions.recounts import confirm_result
from govern.voting.votes.queries.recounts import Corrected, get_corrected
from govern.voting.votes.routes.labels import result_words
from govern.voting.votes.rules.decisions import may_manage_register
from govern.voting.votes.rules.results import steps_of
from govern.web.access import actor, allow
from govern.web.forms import submitted
from govern.web.pages import page


@bp.route("/recounts/<int:corrected_id>", methods=["GET", "POST"])
@allow(may_manage_register, corrected=get_corrected)
def recount(corrected: Corrected) -> Response:
    """Show both results with their arithmetic, and record that the declared one was confirmed."""
    form = ConfirmationForm()

    def confirm() -> None:
        confirm_result(actor(), corrected, reason=form.reason.data or "")

    if submitted(form, confirm, _("Result of a decision confirmed")):
        return redirect(url_for(".decision", decision_id=corrected.decision.number), code=303)
    both_counts = [(_("Declared"), corrected.before), (_("Result using the current counting method"), corrected.now)]
    return page(
        "overview/recount.html",
        form=form,
        decision=corrected.decision,
        recount=corrected.recount,
        waits=corrected.waits,
        results=[(label, result_words(result), steps_of(result)) for label, result in both_counts],
    )
