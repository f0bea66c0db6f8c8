"""The competition guard: releasing items, reading out the statement, recording objections."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.meetings.actions import competition
from govern.meetings.actions.competition import release_item, take_back_objection
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.forms.planning import ReasonForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import get_attendee
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.meetings.queries.objections import get_objection
from govern.meetings.queries.votes import words_to_vote
from govern.meetings.routes import labels
from govern.meetings.routes.agenda import back_to_agenda
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings, may_object_to_item, may_read_meeting, may_release_items
from govern.meetings.rules.competition import blocking_sentences, is_own_purchase, words_to_release
from govern.web.access import actor, allow
from govern.web.forms import flash_message, submitted
from govern.web.pages import page


@bp.route("/items/<int:agenda_item_id>/release", methods=["GET", "POST"])
@allow(may_release_items, agenda_item=get_item)
def release(agenda_item: AgendaItem) -> Response:
    """Show the words on competitors' prices or customers for which an item is on hold, and release it with a reason."""
    form = ReasonForm()
    if submitted(
        form,
        lambda: release_item(actor(), agenda_item, reason=form.reason.data or ""),
        _("The item has been cleared for discussion."),
    ):
        ask_to_confirm(agenda_item.meeting)
        # An auditor can release an item of a meeting that is not called yet, and may not read that meeting.
        if not may_read_meeting(actor(), agenda_item):
            return redirect(url_for(".index"), code=303)
        return back_to_agenda(agenda_item)
    sentences = blocking_sentences(agenda_item, *words_to_vote(agenda_item.meeting_id).get(agenda_item.id, ()))
    return page(
        "meetings/release.html",
        form=form,
        meeting=agenda_item.meeting,
        item=agenda_item,
        held=words_to_release(agenda_item, sentences),
        sentences=sentences,
        own=is_own_purchase(agenda_item) and not sentences,
        labels=labels,
    )


@bp.post("/<int:meeting_id>/statement")
@allow(may_manage_meetings, meeting=get_meeting)
def note_statement(meeting: Meeting) -> Response:
    """Note that the warning on competition law was read out; ``read=no`` takes that back."""
    competition.note_statement(actor(), meeting, read=request.form.get("read") != "no")
    # The button is on two pages, and the secretary's page sends ``room`` to be led back there.
    if "room" in request.form:
        return redirect(url_for(".edit_minutes", meeting_id=meeting.id), code=303)
    return redirect(url_for(".show", meeting_id=meeting.id, _anchor="statement"), code=303)


@bp.post("/items/<int:agenda_item_id>/objections")
@allow(may_object_to_item, agenda_item=get_item)
def object_to_item(agenda_item: AgendaItem) -> Response:
    """Record an objection to what is said under an item, or withdraw one.

    The form's ``back`` is the key of the objection to withdraw. ``person`` is the line of the attendance list for which
    the secretariat records it; everybody else objects for themselves.
    """
    objection_id = request.form.get("back", type=int)
    attendance_id = request.form.get("person", type=int)
    if objection_id:
        objection = get_objection(objection_id)
        if objection.item_id != agenda_item.id:
            raise InputError(_("This objection belongs to another item."))
        take_back_objection(actor(), objection)
        flash_message(_("Objection withdrawn"))
    else:
        line = get_attendee(attendance_id) if attendance_id else None
        competition.object_to_item(actor(), agenda_item, person=line)
        flash_message(_("The objection has been recorded in the minutes."))
    return back_to_agenda(agenda_item)
