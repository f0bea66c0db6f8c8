"""Say that a vote is advice, and how to get a binding one. Show the advice that earlier releases treated as binding."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.services.cluster.rules.stages import Stage
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.choices import STRICTER
from govern.voting.votes import signals
from govern.voting.votes.actions.register import note_advice_checked
from govern.voting.votes.queries.advice import find_vote_after, is_advice, list_unchecked_advice, stricter_words
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.remarks import Remark
from govern.voting.votes.rules.decisions import ONLY_ADVICE, may_manage_register
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import submitted
from govern.web.pages import page


@bp.app_template_global()
def describe_footing(vote: VoteDetail) -> str:
    """Say that a vote which has opened is advice, or has a stricter rule than a meeting; "" for the usual vote."""
    if not is_advice(vote.vote):
        return stricter_words(vote.vote)
    if vote.decision and not vote.decision.advisory:
        return str(_("This vote was advisory, but an earlier version of Govern treated it as binding."))
    return str(ONLY_ADVICE)


@bp.app_template_global()
def way_on_from_advice(advice: VoteDetail) -> tuple[str, str]:
    """Return text and address of the button that puts the matter to the vote again, or leads to that vote."""
    if later_id := find_vote_after(advice.vote.id):
        return _("See the later vote"), url_for("votes.show", vote_id=later_id)
    kind_pages = signals.kind_pages.find(advice.vote.kind)
    endpoint = kind_pages.new if kind_pages else "votes.new"
    return _("Prepare a binding vote"), url_for(endpoint, follows=advice.vote.id)


def remark_on_footing(planned: Opening, vote: VoteDetail) -> list[Remark]:
    """Warn before opening that a vote needs more than in a meeting, or settles nothing, and give the way on."""
    if planned.footing in STRICTER:
        return [Remark(_("A stricter rule applies to online votes"), STRICTER[planned.footing])]
    if planned.terms.binding or vote.vote.amends_id is not None:
        return []
    ways = []
    if planned.stage is Stage.EXPLORING:
        ways.append(_("No vote is binding until you record your statutes under Settings > Stage."))
    if terms_of(planned.profile).binding:
        ways.append(_("To make this vote binding, put it on the agenda of a meeting and open it there."))
    else:
        ways.append(_("For a binding vote, choose another rule or change this one under Votes > More > Voting rules."))
    return [Remark(_("This vote is advisory and not binding"), " ".join(ways))]


@bp.route("/earlier-advice", methods=["GET", "POST"])
@allow(may_manage_register)
def earlier_advice() -> Response:
    if submitted(FlaskForm(), lambda: note_advice_checked(actor()), _("Saved.")):
        return redirect(url_for("overview.home"), code=303)
    return page("votes/earlier_advice.html", votes=list_unchecked_advice(actor()))
