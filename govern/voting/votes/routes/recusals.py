"""Who is proposed to be recused, objections before opening, and the chair's rulings."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response as Redirect

from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.forms import ContestForm, RulingForm
from govern.voting.votes.queries.recusals import Recusals, get_recusals
from govern.voting.votes.routes import bp
from govern.voting.votes.rules import recusals
from govern.web.access import actor, allow
from govern.web.forms import accepted, flash_message
from govern.web.pages import page


@bp.get("/<int:vote_id>/recusals", endpoint="recusals")
@allow(recusals.may_see_recusals, vote=get_recusals)
def show_recusals(vote: Recusals) -> Response:
    """Every recusal with its ground, the objection and the ruling."""
    return _page(vote)


@bp.post("/<int:vote_id>/recusals/contest", endpoint="contest_recusal")
@allow(recusals.may_see_recusals, vote=get_recusals)
def contest_recusal(vote: Recusals) -> Response | Redirect:
    """Object to the own recusal."""
    form = ContestForm()
    code, reason = form.code.data or "", form.reason.data or ""
    if not form.validate_on_submit() or not accepted(
        form, lambda: contest(actor(), vote.sheet.vote, code, reason=reason)
    ):
        return _page(get_recusals(vote.sheet.vote.id), form)
    flash_message(_("Your objection is saved. The chair decides before the vote opens."))
    return redirect(url_for("votes.recusals", vote_id=vote.sheet.vote.id), code=303)


@bp.post("/<int:vote_id>/recusals/ruling", endpoint="rule_recusal")
@allow(recusals.may_see_recusals, vote=get_recusals)
def rule_recusal(vote: Recusals) -> Response | Redirect:
    """Write down what the chair has ruled."""
    form = RulingForm()
    if not form.validate_on_submit() or not accepted(form, lambda: _rule(vote, form)):
        return _page(get_recusals(vote.sheet.vote.id), form)
    flash_message(_("The ruling is recorded."))
    return redirect(url_for("votes.recusals", vote_id=vote.sheet.vote.id), code=303)


def _rule(vote: Recusals, form: RulingForm) -> None:
    lifted, reason = form.lifted.data == "lifted", form.reason.data or ""
    rule_on(actor(), vote.sheet.vote, form.code.data or "", lifted=lifted, reason=reason)


def _page(found: Recusals, tried: FlaskForm | None = None) -> Response:
    me, head = actor(), found.sheet
    return page(
        "votes/recusals.html",
        form=tried,
        vote=head,
        found=found,
        contestable=next((each for each in found.proposals if recusals.may_contest(me, head, each)), None),
        rulable=[each for each in found.proposals if recusals.may_rule(me, head, each) and each.lifted is None],
        contest_form=tried if isinstance(tried, ContestForm) else ContestForm(formdata=None),
        ruling_form=tried if isinstance(tried, RulingForm) else RulingForm(formdata=None),
    )
