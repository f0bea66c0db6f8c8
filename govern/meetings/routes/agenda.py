"""Adding, changing, moving and removing the items of an agenda, and the votes under them."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions import agenda
from govern.meetings.actions.agenda import add_item, change_item
from govern.meetings.actions.item_votes import attach_vote, detach_vote
from govern.meetings.forms.planning import ItemForm, LateItemForm, VoteForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.between_meetings import list_missing_notes
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.meetings.queries.votes import is_confidential, list_free_votes
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.agenda_text import ItemText
from govern.meetings.rules.lifecycle import MeetingState
from govern.meetings.rules.planning import check_prepared
from govern.services.cluster.queries import translated_for
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted
from govern.web.pages import page


@bp.route("/<int:meeting_id>/items/new", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def new_item(meeting: Meeting) -> Response:
    """Add an item at the end of the agenda. Once the meeting has begun, the form also asks who agreed to take it up."""
    late_form = LateItemForm() if meeting.state is MeetingState.HELD else None
    form = late_form or ItemForm()
    agreed_by = None
    if late_form is not None:
        agreed_by = late_form.agreed_by.data or ""
    # Between the call and the start the agenda is fixed. Say so before anything is typed.
    if late_form is None and not form.is_submitted():
        check_prepared(meeting.state)

    def act() -> None:
        item = add_item(actor(), meeting, **form.values, agreed_by=agreed_by)
        # The button beside a prepared vote that waits for a meeting names it.
        if vote_id := request.form.get("vote", type=int):
            attach_vote(actor(), item, vote_id)

    if submitted(form, act, _("Agenda item added")):
        return redirect(url_for(".edit_minutes" if late_form else ".show", meeting_id=meeting.id), code=303)
    return page("meetings/edit_item.html", form=form, meeting=meeting, item=None)


@bp.route("/items/<int:agenda_item_id>/edit", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def edit_item(agenda_item: AgendaItem) -> Response:
    """Change an agenda item, which is possible until the meeting is called."""
    item = agenda_item
    form = editing(ItemForm, obj=item, kind=item.kind.value, confidential=is_confidential(item))
    # Refuse before anything is typed. A form that was sent shows the refusal itself, and keeps its input.
    if not form.is_submitted():
        check_prepared(agenda_item.state)

    if submitted(form, lambda: change_item(actor(), item, **form.values), _("Saved.")):
        return back_to_agenda(agenda_item)
    return page("meetings/edit_item.html", form=form, meeting=agenda_item.meeting, item=item)


@bp.post("/items/<int:agenda_item_id>/move")
@allow(may_manage_meetings, agenda_item=get_item)
def move_item(agenda_item: AgendaItem) -> Response:
    agenda.move_item(actor(), agenda_item, up=request.form.get("direction") == "up")
    return back_to_agenda(agenda_item)


@bp.post("/items/<int:agenda_item_id>/remove")
@allow(may_manage_meetings, agenda_item=get_item)
def remove_item(agenda_item: AgendaItem) -> Response:
    agenda.remove_item(actor(), agenda_item)
    flash_message(_("Removed."))
    return redirect(url_for(".show", meeting_id=agenda_item.meeting.id), code=303)


@bp.route("/items/<int:agenda_item_id>/vote", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def edit_vote(agenda_item: AgendaItem) -> Response:
    """Put a vote of the body under an item; its result then stands in the minutes by itself."""
    form = VoteForm()
    form.offer(list_free_votes(agenda_item.meeting))
    if submitted(
        form,
        lambda: attach_vote(actor(), agenda_item, form.vote.data),
        _("Vote linked to an agenda item"),
    ):
        return back_to_agenda(agenda_item)
    return page("meetings/edit_vote.html", form=form, meeting=agenda_item.meeting, agenda_item=agenda_item)


@bp.post("/items/<int:agenda_item_id>/vote/remove")
@allow(may_manage_meetings, agenda_item=get_item)
def remove_vote(agenda_item: AgendaItem) -> Response:
    """Take a vote off an agenda item. The vote itself stays."""
    # No vote has the key 0, so a missing field ends as "not found".
    detach_vote(actor(), agenda_item, request.form.get("vote", 0, type=int))
    flash_message(_("The vote has been removed from the item. You can find it under Votes."))
    return back_to_agenda(agenda_item)


def back_to_agenda(agenda_item: AgendaItem) -> Response:
    anchor = f"item-{agenda_item.id}"
    return redirect(url_for(".show", meeting_id=agenda_item.meeting.id, _anchor=anchor), code=303)


@bp.app_template_global()
def propose_online_notes(meeting: Meeting) -> list[ItemText]:
    """Return the items on online votes that the agenda lacks, in the cluster's language."""
    with translated_for():
        return list_missing_notes(meeting)
