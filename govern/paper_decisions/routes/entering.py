"""The form on which the first person enters a decision that was taken on paper."""

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel.errors import NotFoundError
from govern.meetings.queries.matters import list_waiting_matters
from govern.meetings.rules.competition import sensitive_words
from govern.paper_decisions.actions.entering import enter_decision
from govern.paper_decisions.forms import DecisionForm
from govern.paper_decisions.queries import describe_matter, find_prepared_for, find_waiting_for, list_waiting
from govern.paper_decisions.routes.blueprint import bp
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.cluster.queries import get_set_up_day
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.voting.votes.queries.matters import PREPARED, MatterKey
from govern.web.access import LARGEST_KEY, actor, allow
from govern.web.forms import attempt
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.route("/new", methods=["GET", "POST"])
@allow(may_write_bylaws)
@reads_first
def new() -> Response:
    """Enter one decision. ``?kind=`` and ``?draft=`` name its matter, for somebody who comes from that draft."""
    kind = request.args.get("kind", "")
    draft_id = 0
    wording = None
    if kind:
        draft_id = request.args.get("draft", 0, type=int)
        if not 0 < draft_id <= LARGEST_KEY:
            raise NotFoundError
        if waiting := find_waiting_for(kind, draft_id):
            return redirect(url_for(".show", paper_vote_id=waiting.id), code=303)
        if kind == PREPARED:
            raise NotFoundError
        matter = find_prepared_for(kind, draft_id) or MatterKey(kind, draft_id)
        wording = describe_matter(matter)
        form = DecisionForm({matter: wording.title}, matter).covering(wording)
    else:
        form = DecisionForm({each.key: each.title for each in list_waiting_matters()}, None)
    words = wording or (request.form.get("title", ""), request.form.get("text", ""))

    def enter() -> PaperVote:
        file = form.document.data
        uploads = [Upload(file.filename, file.read())] if file else []
        start_writing()
        paper_vote = enter_decision(actor(), form.decision(), competition_confirmed=form.competition.data)
        if uploads:
            add_papers(actor(), find_place(paper_votes.MINUTES, paper_vote.id), uploads)
        return paper_vote

    if form.validate_on_submit() and (entered := attempt(form, enter)):
        return redirect(url_for(".show", paper_vote_id=entered.id), code=303)
    return page(
        "paper_decisions/new.html",
        form=form,
        kind=kind,
        draft_id=draft_id,
        wording=wording,
        sensitive=sensitive_words(*words),
        set_up_on=get_set_up_day(),
        waiting=list_waiting(),
    )
