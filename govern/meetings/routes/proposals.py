"""Items that people propose for the next meeting."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.meetings.actions import proposals as proposals_actions
from govern.meetings.actions.proposals import propose_item
from govern.meetings.forms import ProposalForm, ReasonForm
from govern.meetings.models import Proposal
from govern.meetings.queries.lists import find_prepared_meeting, readable_of
from govern.meetings.queries.next_agenda import get_proposal, list_latest, list_proposals
from govern.meetings.routes import bp
from govern.meetings.rules import access
from govern.meetings.rules.access import may_propose, proposes_to
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message, prefilled
from govern.web.pages import page


@bp.route("/proposals", methods=["GET", "POST"])
@allow(may_propose)
def proposals() -> Response | Redirect:
    """Propose an item (an address may name its ``title``); list the own ones, for the secretariat those that wait."""
    form = _with_bodies(prefilled(ProposalForm, title=request.args.get("title")))

    def act() -> None:
        given = {"title": form.title.data or "", "purpose": form.purpose.data or ""}
        propose_item(actor(), get_body_by_id(form.body.data), **given)

    if form.validate_on_submit() and accepted(form, act):
        if not access.may_manage(actor()):
            flash_message(_("Your proposal was sent to the secretariat. You will get an answer by e-mail."))
        return redirect(url_for(".proposals"), code=303)
    return _show(form)


@bp.post("/proposals/<int:proposal_id>/take")
@allow(access.may_manage, proposal=get_proposal)
def take_over(proposal: Proposal) -> Response | Redirect:
    """Put it on the agenda that is being prepared; where there is none, lead to planning one."""
    if proposal.answered_at is None and find_prepared_meeting(proposal.body_id) is None:
        flash_message(_("No meeting of this body is planned. Plan one here, then add the proposal."), kind="info")
        last = next(iter(list_latest(proposal.body_id)), None)
        return redirect(url_for(".new", after=last.id if last else None), code=303)
    form = ReasonForm()
    meeting_id = attempt(form, lambda: proposals_actions.take_over(actor(), proposal))
    if meeting_id is None:
        return _show(form)
    flash_message(_("The item is on the agenda."))
    return redirect(url_for(".show", meeting_id=meeting_id, _anchor=f"item-{proposal.item_id}"), code=303)


@bp.post("/proposals/<int:proposal_id>/turn-down")
@allow(access.may_manage, proposal=get_proposal)
def turn_down(proposal: Proposal) -> Response | Redirect:
    """It goes on no agenda."""
    form = ReasonForm()
    if form.validate_on_submit():
        attempt(form, lambda: proposals_actions.turn_down(actor(), proposal, reason=form.reason.data or ""))
    if form.errors:
        return _show(form, proposal.id)
    flash_message(_("The person who proposed it gets your reason by e-mail."))
    return redirect(url_for(".proposals"), code=303)


def _show(form: ProposalForm | ReasonForm, declining: int | None = None) -> Response:
    """``declining``: the proposal whose reason was refused, so that what was typed stays."""
    may_manage = access.may_manage(actor())
    proposing = form if isinstance(form, ProposalForm) else _with_bodies(ProposalForm(formdata=None))
    proposals = list_proposals(user_id=None if may_manage else actor().user_id)
    return page(
        "meetings/proposals.html",
        form=form,
        proposing=proposing,
        proposals=proposals,
        readable=readable_of(actor(), [each.item_id for each in proposals if each.item_id is not None]),
        bodies={body.id: body.name for body in list_bodies()},
        declining=declining,
        may_manage=may_manage,
    )


def _with_bodies(form: ProposalForm) -> ProposalForm:
    """Bodies this person may propose items to."""
    form.offer([(body.id, body.name) for body in list_bodies() if proposes_to(actor(), body.id, body.kind)])
    return form
