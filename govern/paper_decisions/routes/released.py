"""The address at which earlier releases entered a tariff that was decided on paper."""

from flask import redirect, url_for
from werkzeug.wrappers import Response

from govern.finance.dues.forms.drafts import DecisionForm as TariffSourceForm
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import get_draft
from govern.kernel.errors import InputError
from govern.paper_decisions.routes.blueprint import bp
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.web.access import actor, allow
from govern.web.forms import text_value


@bp.post("/tariffs/<int:draft_id>")
@allow(may_write_bylaws, draft=get_draft)
def enter_tariff(draft: TariffDraft) -> Response:
    """Take the form of earlier releases, which names the meeting in words and gives no date or number."""
    form = TariffSourceForm()
    if not form.validate_on_submit():
        raise InputError([str(fault) for fault in form.adopted_by.errors])
    vote = paper_votes.enter_tariff(actor(), draft, source=text_value(form.adopted_by))
    return redirect(url_for(".show", paper_vote_id=vote.id), code=303)
