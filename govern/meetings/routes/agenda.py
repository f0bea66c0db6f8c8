"""The items of an agenda, proposals for it, and its papers."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.meetings.actions import agenda, competition
from govern.meetings.actions import agenda as proposal_actions
from govern.meetings.actions.agenda import add_item, change_item
from govern.meetings.actions.competition import release_item, take_back_objection
from govern.meetings.actions.item_votes import attach_vote, detach_vote
from govern.meetings.forms import ItemForm, LateItemForm, ProposalForm, ReasonForm, VoteForm
from govern.meetings.models import AgendaItem, Meeting, Proposal
from govern.meetings.queries.agenda import (
    get_proposal,
    is_confidential,
    list_demands,
    list_latest,
    list_proposals,
    lock_item,
    reads_papers,
    why_fixed,
)
from govern.meetings.queries.lists import find_prepared_meeting, readable_of
from govern.meetings.queries.meetings import (
    get_attendee,
    get_item,
    get_meeting,
    get_objection,
)
from govern.meetings.queries.votes import list_free_votes, words_to_vote
from govern.meetings.routes import bp, labels
from govern.meetings.rules import access
from govern.meetings.rules.access import chairs, may_manage, may_object, may_propose, may_read, may_release, proposes_to
from govern.meetings.rules.competition import (
    held_sentences,
    is_own_purchase,
    words_to_release,
)
from govern.meetings.rules.lifecycle import MeetingState
from govern.meetings.rules.planning import check_prepared
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.rules import Holder
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, editing, flash_message, prefilled, submitted
from govern.web.pages import page

# --- The items of an agenda, one by one.


@bp.route("/<int:meeting_id>/items/new", methods=["GET", "POST"])
@allow(may_manage, meeting=get_meeting)
def new_item(meeting: Meeting) -> Response:
    """Add an item at the end of the agenda; in the meeting with who agreed to it."""
    late = LateItemForm() if meeting.state is MeetingState.HELD else None
    form, agreed_by = late or ItemForm(), late and (late.agreed_by.data or "")
    if late is None and not form.is_submitted():
        check_prepared(meeting.state)
    if submitted(
        form,
        lambda: add_item(actor(), meeting, **form.values, agreed_by=agreed_by),
        _("The item is on the agenda."),
    ):
        return redirect(url_for(".edit_minutes" if late else ".show", meeting_id=meeting.id), code=303)
    return page("meetings/edit_item.html", form=form, meeting=meeting, item=None)


@bp.route("/items/<int:agenda_item_id>/edit", methods=["GET", "POST"])
@allow(may_manage, agenda_item=get_item)
def edit_item(agenda_item: AgendaItem) -> Response:
    item = agenda_item
    form = editing(ItemForm, obj=item, kind=item.kind.value, confidential=is_confidential(item))
    if not form.is_submitted():
        check_prepared(agenda_item.state)
    if submitted(form, lambda: change_item(actor(), item, **form.values), _("Saved.")):
        return _back(agenda_item)
    return page("meetings/edit_item.html", form=form, meeting=agenda_item.meeting, item=item)


@bp.post("/items/<int:agenda_item_id>/move")
@allow(may_manage, agenda_item=get_item)
def move_item(agenda_item: AgendaItem) -> Response:
    agenda.move_item(actor(), agenda_item, up=request.form.get("direction") == "up")
    return _back(agenda_item)


@bp.post("/items/<int:agenda_item_id>/remove")
@allow(may_manage, agenda_item=get_item)
def remove_item(agenda_item: AgendaItem) -> Response:
    agenda.remove_item(actor(), agenda_item)
    flash_message(_("Removed."))
    return redirect(url_for(".show", meeting_id=agenda_item.meeting.id), code=303)


@bp.route("/items/<int:agenda_item_id>/vote", methods=["GET", "POST"])
@allow(may_manage, agenda_item=get_item)
def edit_vote(agenda_item: AgendaItem) -> Response:
    """Put a vote of the body under an item; its result then stands in the minutes by itself."""
    form = VoteForm()
    form.offer(list_free_votes(agenda_item.meeting))
    if submitted(
        form,
        lambda: attach_vote(actor(), agenda_item, form.vote.data),
        _("The vote is added to the item."),
    ):
        return _back(agenda_item)
    return page("meetings/edit_vote.html", form=form, meeting=agenda_item.meeting, agenda_item=agenda_item)


@bp.post("/items/<int:agenda_item_id>/vote/remove")
@allow(may_manage, agenda_item=get_item)
def remove_vote(agenda_item: AgendaItem) -> Response:
    detach_vote(actor(), agenda_item, request.form.get("vote", 0, type=int))
    flash_message(_("The vote is taken off the item. You find it under Voting."))
    return _back(agenda_item)


def _back(agenda_item: AgendaItem) -> Response:
    anchor = f"item-{agenda_item.id}"
    return redirect(url_for(".show", meeting_id=agenda_item.meeting.id, _anchor=anchor), code=303)


# --- The competition guard: items that wait for a release, the statement read out, objections.


@bp.route("/items/<int:agenda_item_id>/release", methods=["GET", "POST"])
@allow(may_release, agenda_item=get_item)
def release(agenda_item: AgendaItem) -> Response:
    """Show why the item waits, and let it pass as it is written."""
    form = ReasonForm()
    if submitted(
        form,
        lambda: release_item(actor(), agenda_item, reason=form.reason.data or ""),
        _("The item is released."),
    ):
        if not may_read(actor(), agenda_item):
            return redirect(url_for(".index"), code=303)
        return _back(agenda_item)
    sentences = held_sentences(agenda_item, *words_to_vote(agenda_item.meeting_id).get(agenda_item.id, ()))
    return page(
        "meetings/release.html",
        form=form,
        meeting=agenda_item.meeting,
        item=agenda_item,
        held=words_to_release(agenda_item, sentences),
        sentences=sentences,
        own=is_own_purchase(agenda_item) and not sentences,
        words=labels,
    )


@bp.post("/<int:meeting_id>/statement")
@allow(may_manage, meeting=get_meeting)
def note_statement(meeting: Meeting) -> Response:
    competition.note_statement(actor(), meeting, read=request.form.get("read") != "no")
    if "room" in request.form:
        return redirect(url_for(".edit_minutes", meeting_id=meeting.id), code=303)
    return redirect(url_for(".show", meeting_id=meeting.id, _anchor="statement"), code=303)


@bp.post("/items/<int:agenda_item_id>/objections")
@allow(may_object, agenda_item=get_item)
def object_to_item(agenda_item: AgendaItem) -> Response:
    """Record person, item and time; ``back`` names an objection that is taken back."""
    back, person = (request.form.get(name, type=int) for name in ("back", "person"))
    if back:
        objection = get_objection(back)
        if objection.item_id != agenda_item.id:
            raise InputError(_("This objection belongs to another item."))
        take_back_objection(actor(), objection)
        flash_message(_("Objection withdrawn"))
    else:
        line = get_attendee(person) if person else None
        competition.object_to_item(actor(), agenda_item, person=line)
        flash_message(_("The objection is recorded in the minutes."))
    return _back(agenda_item)


# --- Items that people propose for the next meeting.


@bp.route("/proposals", methods=["GET", "POST"])
@allow(may_propose)
def proposals() -> Response:
    """Propose an item (an address may name its ``title``); list the own ones, for the secretariat those that wait."""
    form = _with_bodies(prefilled(ProposalForm, title=request.args.get("title")))

    def act() -> None:
        given = {"title": form.title.data or "", "purpose": form.purpose.data or ""}
        proposal_actions.propose_item(actor(), get_body_by_id(form.body.data), **given, demands=form.demands.data)

    if form.validate_on_submit() and accepted(form, act):
        if not access.may_manage(actor()):
            flash_message(_("Your proposal was sent to the secretariat. You will get an answer by e-mail."))
        return redirect(url_for(".proposals"), code=303)
    return _show_proposals(form)


@bp.post("/proposals/<int:proposal_id>/demand")
@allow(access.may_demand, proposal=get_proposal)
def join_demand(proposal: Proposal) -> Response:
    """The own member demands an assembly for this item too."""
    proposal_actions.join_demand(actor(), proposal)
    flash_message(_("Your organisation now demands this assembly too."))
    return redirect(url_for(".proposals", _anchor=f"proposal-{proposal.id}"), code=303)


@bp.post("/proposals/<int:proposal_id>/take")
@allow(access.may_manage, proposal=get_proposal)
def take_over(proposal: Proposal) -> Response:
    """Put it on the agenda that is being prepared; where there is none, lead to planning one."""
    if proposal.answered_at is None and find_prepared_meeting(proposal.body_id) is None:
        flash_message(_("No meeting of this body is planned. Plan one here, then add the proposal."), kind="info")
        last = next(iter(list_latest(proposal.body_id)), None)
        return redirect(url_for(".new", after=last.id if last else None), code=303)
    form = ReasonForm()
    meeting_id = attempt(form, lambda: proposal_actions.take_over(actor(), proposal))
    if meeting_id is None:
        return _show_proposals(form)
    flash_message(_("The item is on the agenda."))
    return redirect(url_for(".show", meeting_id=meeting_id, _anchor=f"item-{proposal.item_id}"), code=303)


@bp.post("/proposals/<int:proposal_id>/turn-down")
@allow(access.may_manage, proposal=get_proposal)
def turn_down(proposal: Proposal) -> Response:
    """It goes on no agenda."""
    form = ReasonForm()
    if form.validate_on_submit():
        attempt(form, lambda: proposal_actions.turn_down(actor(), proposal, reason=form.reason.data or ""))
    if form.errors:
        return _show_proposals(form, proposal.id)
    flash_message(_("The person who proposed it gets your reason by e-mail."))
    return redirect(url_for(".proposals"), code=303)


def _show_proposals(form: ProposalForm | ReasonForm, declining: int | None = None) -> Response:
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
        demands=list_demands(proposals),
        demanding=actor().member_id if access.may_demand(actor()) else None,
        declining=declining,
        may_manage=may_manage,
    )


def _with_bodies(form: ProposalForm) -> ProposalForm:
    """Bodies this person may propose items to."""
    form.offer([(body.id, body.name) for body in list_bodies() if proposes_to(actor(), body.id, body.kind)])
    return form


# --- Papers of agenda items, as govern.services.attachments asks about them.


def _href(item: AgendaItem) -> str:
    return url_for("meetings.show", meeting_id=item.meeting_id, _anchor=f"item-{item.id}")


def _readers(item: AgendaItem) -> str:
    return "meeting" if item.body_kind is BodyKind.ASSEMBLY and not is_confidential(item) else "body"


PAPERS = Holder(
    find=get_item,
    lock=lock_item,
    reads=reads_papers,
    adds=lambda actor, item: actor.is_staff or chairs(actor, item),
    fixed=why_fixed,
    name=lambda item: f"{item.position}. {item.title}",
    href=_href,
    readers=_readers,
)
