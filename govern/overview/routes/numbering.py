"""The page on which the numbers of this year's invoices and decisions go on from those on paper."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.invoices.actions.numbering import confirm_numbering
from govern.finance.invoices.queries.numbers import SERIES as INVOICES
from govern.kernel.errors import NotFoundError
from govern.overview.forms import NumberingForm
from govern.overview.routes.blueprint import bp
from govern.services.cluster.queries import last_number, today_here
from govern.services.cluster.rules.settings import may_change_settings
from govern.voting.votes.actions.declaring import continue_decisions
from govern.voting.votes.rules.decisions import SERIES as DECISIONS
from govern.web.access import actor, allow
from govern.web.forms import editing, submitted
from govern.web.pages import page

FIRST_YEAR = 1900


@bp.route("/settings/numbering", methods=["GET", "POST"])
@allow(may_change_settings)
def numbering() -> Response:
    """Ask for the last numbers that this year's invoices and decisions were given outside Govern.

    ``?year=`` asks for an earlier year. ``?upload=`` is the import that waits for the answer.
    """
    this_year = today_here().year
    year = request.args.get("year", this_year, type=int)
    if not FIRST_YEAR <= year <= this_year:
        raise NotFoundError
    back = url_for("cluster.index")
    if upload_id := request.args.get("upload", type=int):
        back = url_for("moving_in.show", upload_id=upload_id)
    elif "moving_in" in request.args:
        back = url_for("moving_in.index")
    form = editing(NumberingForm, invoice=last_number(INVOICES, year), decision=last_number(DECISIONS, year))

    def save() -> None:
        confirm_numbering(actor(), year, form.invoice.data or 0)
        continue_decisions(actor(), year, form.decision.data or 0)

    if submitted(form, save, _("Saved.")):
        return redirect(back, code=303)
    return page("overview/numbering.html", form=form, year=year, back=back)
