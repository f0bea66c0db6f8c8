"""Items that people propose for the next meeting."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions import proposals as proposals_actions
from govern.meetings.forms.planning import ProposalForm, ReasonForm
from govern.meetings.models import Proposal
from govern.meetings.queries.access import filter_readable_items
from govern.meetings.queries.lists import find_prepared_meeting
from govern.meetings.queries.next_agenda import list_latest
from govern.meetings.queries.proposals import get_proposal, list_demands, list_proposals
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules import access
from govern.meetings.rules.access import may_propose_items, may_propose_to_body
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message, prefilled
from govern.web.pages import page


@bp.route("/proposals", methods=["GET", "POST"])
@allow(may_propose_items)
def proposals() -> Response:
    """Propose an agenda item, and list proposals: one's own, or for the secretariat all that wait.

    A link to this page may prefill the ``title``.
    """
    form = _with_bodies(prefilled(ProposalForm, title=request.args.get("title")))

    def act() -> None:
        given = {"title": form.title.data or "", "purpose": form.purpose.data or ""}
        proposals_actions.propose_item(actor(), get_body_by_id(form.body.data), **given, demands=form.demands.data)

    if form.validate_on_submit() and accepted(form, act):
        # The secretariat answers proposals itself, and finds its own in the list.
        if not access.may_manage_meetings(actor()):
            flash_message(_("Your request has been sent to the secretariat. You will get the answer by email."))
        return redirect(url_for(".proposals"), code=303)
    return _show_proposals(form)


@bp.post("/proposals/<int:proposal_id>/demand")
@allow(access.may_demand_assembly, proposal=get_proposal)
def join_demand(proposal: Proposal) -> Response:
    """The own member demands an assembly for this item too."""
    proposals_actions.join_demand(actor(), proposal)
    flash_message(_("Your organisation now supports the request for this general assembly."))
    return redirect(url_for(".proposals", _anchor=f"proposal-{proposal.id}"), code=303)


@bp.post("/proposals/<int:proposal_id>/take")
@allow(access.may_manage_meetings, proposal=get_proposal)
def take_over(proposal: Proposal) -> Response:
    """Put a proposed item on the agenda that is being prepared; if there is none, lead to planning a meeting."""
    if proposal.answered_at is None and find_prepared_meeting(proposal.body_id) is None:
        flash_message(
            _("This governing body has no meeting scheduled. Schedule one here, then add the proposal."), kind="info"
        )
        last = next(iter(list_latest(proposal.body_id)), None)
        return redirect(url_for(".new", after=last.id if last else None), code=303)
    # Nothing is entered here. The form only carries a refusal to the page.
    form = ReasonForm()
    meeting_id = attempt(form, lambda: proposals_actions.take_over(actor(), proposal))
    if meeting_id is None:
        return _show_proposals(form)
    flash_message(_("Agenda item added"))
    return redirect(url_for(".show", meeting_id=meeting_id, _anchor=f"item-{proposal.item_id}"), code=303)


@bp.post("/proposals/<int:proposal_id>/turn-down")
@allow(access.may_manage_meetings, proposal=get_proposal)
def turn_down(proposal: Proposal) -> Response:
    """Decline a proposed agenda item, with a reason that whoever proposed it gets by mail."""
    form = ReasonForm()
    if form.validate_on_submit():
        attempt(form, lambda: proposals_actions.turn_down(actor(), proposal, reason=form.reason.data or ""))
    if form.errors:
        return _show_proposals(form, declining=proposal.id)
    flash_message(_("Your reason will be emailed to the person who made the proposal."))
    return redirect(url_for(".proposals"), code=303)


def _show_proposals(form: ProposalForm | ReasonForm, declining: int | None = None) -> Response:
    """Show the form for proposing an agenda item, and the proposals: one's own, or for the secretariat all that wait.

    ``form`` is the one that was sent, with its errors. ``declining`` is the key of the proposal that it was meant to
    decline, under which the typed reason stays.
    """
    may_manage = access.may_manage_meetings(actor())
    proposing = form if isinstance(form, ProposalForm) else _with_bodies(ProposalForm(formdata=None))
    proposals = list_proposals(user_id=None if may_manage else actor().user_id)
    return page(
        "meetings/proposals.html",
        form=form,
        proposing=proposing,
        proposals=proposals,
        readable=filter_readable_items(
            actor(), [proposal.item_id for proposal in proposals if proposal.item_id is not None]
        ),
        bodies={body.id: body.name for body in list_bodies()},
        demands=list_demands(proposals),
        demanding=actor().member_id if access.may_demand_assembly(actor()) else None,
        declining=declining,
        may_manage=may_manage,
    )


def _with_bodies(form: ProposalForm) -> ProposalForm:
    """Bodies this person may propose items to."""
    form.offer([(body.id, body.name) for body in list_bodies() if may_propose_to_body(actor(), body.id, body.kind)])
    return form
