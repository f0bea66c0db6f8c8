"""Who is proposed to be recused, objections before opening, and the chair's rulings."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.forms.recusals import ContestForm, RulingForm
from govern.voting.votes.queries.recusals import Recusals, get_recusals
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.rules import recusals
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import submitted
from govern.web.pages import page


@bp.get("/<int:vote_id>/recusals", endpoint="recusals")
@allow(recusals.may_see_recusals, vote=get_recusals)
def show_recusals(vote: Recusals) -> Response:
    """Every recusal with its ground, the objection and the ruling."""
    return _recusals_page(vote)


@bp.post("/<int:vote_id>/recusals/contest")
@allow(recusals.may_see_recusals, vote=get_recusals)
def contest_recusal(vote: Recusals) -> Response:
    """Let an elector object to its proposed recusal; the chair rules on it before the vote opens."""
    form = ContestForm()
    code = form.code.data or ""
    reason = form.reason.data or ""
    done = _("Your objection has been saved. The chair will decide before the vote opens.")
    if submitted(form, lambda: contest(actor(), vote.detail.vote, code, reason=reason), done):
        return redirect(url_for("votes.recusals", vote_id=vote.detail.vote.id), code=303)
    return _recusals_page(get_recusals(vote.detail.vote.id), form)


@bp.post("/<int:vote_id>/recusals/ruling")
@allow(recusals.may_see_recusals, vote=get_recusals)
def rule_recusal(vote: Recusals) -> Response:
    """Record the chair's ruling on an objection to a recusal: the elector may vote after all, or may not."""
    form = RulingForm()
    code = form.code.data or ""
    lifted = form.lifted.data == "lifted"
    reason = form.reason.data or ""
    if submitted(form, lambda: rule_on(actor(), vote.detail.vote, code, lifted=lifted, reason=reason), _("Saved.")):
        return redirect(url_for("votes.recusals", vote_id=vote.detail.vote.id), code=303)
    return _recusals_page(get_recusals(vote.detail.vote.id), form)


def _recusals_page(found: Recusals, tried: FlaskForm | None = None) -> Response:
    """Show a vote's recusals, with the forms to object to one's own and to rule on undecided objections.

    ``tried`` is one of these forms that was refused, and keeps its input.
    """
    me = actor()
    head = found.detail
    return page(
        "votes/recusals.html",
        form=tried,
        vote=head,
        found=found,
        contestable=next(
            (proposal for proposal in found.proposals if recusals.may_contest_recusal(me, head, proposal)), None
        ),
        rulable=[
            proposal
            for proposal in found.proposals
            if recusals.may_rule_on_objection(me, head, proposal) and proposal.lifted is None
        ],
        contest_form=tried if isinstance(tried, ContestForm) else ContestForm(formdata=None),
        ruling_form=tried if isinstance(tried, RulingForm) else RulingForm(formdata=None),
    )
