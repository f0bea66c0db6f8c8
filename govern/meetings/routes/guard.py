"""The competition guard: items that wait for a release, the statement read out, objections."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.kernel.errors import InputError
from govern.meetings.actions import guard
from govern.meetings.actions.guard import release_item, take_back_objection
from govern.meetings.forms import ReasonForm
from govern.meetings.queries.guard import get_objection
from govern.meetings.queries.sheets import ItemSheet, MeetingDetail, get_attendee, get_item_sheet, get_sheet
from govern.meetings.routes import bp, words
from govern.meetings.rules.access import may_manage, may_object, may_read, may_release
from govern.meetings.rules.topics import held_words, is_own_purchase
from govern.web.access import actor, allow
from govern.web.forms import flash_message, submitted
from govern.web.pages import page


@bp.route("/items/<int:agenda_item_id>/release", methods=["GET", "POST"])
@allow(may_release, agenda_item=get_item_sheet)
def release(agenda_item: ItemSheet) -> Response | Redirect:
    """Show why the item waits, and let it pass as it is written."""
    form = ReasonForm()
    if submitted(
        form,
        lambda: release_item(actor(), agenda_item.item, reason=form.reason.data or ""),
        _("The item is released."),
    ):
        if not may_read(actor(), agenda_item):
            return redirect(url_for(".index"), code=303)
        return _to_item(agenda_item)
    return page(
        "meetings/release.html",
        form=form,
        meeting=agenda_item.sheet,
        item=agenda_item.item,
        held=held_words(agenda_item.item),
        own=is_own_purchase(agenda_item.item),
        words=words,
    )


@bp.post("/<int:meeting_id>/statement")
@allow(may_manage, meeting=get_sheet)
def note_statement(meeting: MeetingDetail) -> Redirect:
    """The competition statement was read out just now."""
    guard.note_statement(actor(), meeting.meeting, read=request.form.get("read") != "no")
    if "room" in request.form:
        return redirect(url_for(".edit_minutes", meeting_id=meeting.id), code=303)
    return redirect(url_for(".show", meeting_id=meeting.id, _anchor="statement"), code=303)


@bp.post("/items/<int:agenda_item_id>/objections")
@allow(may_object, agenda_item=get_item_sheet)
def object_to_item(agenda_item: ItemSheet) -> Redirect:
    """Record person, item and time; ``back`` names an objection that is taken back."""
    back, person = (request.form.get(name, type=int) for name in ("back", "person"))
    if back:
        objection = get_objection(back)
        if objection.item_id != agenda_item.item.id:
            raise InputError(_("This objection belongs to another item."))
        take_back_objection(actor(), objection)
        flash_message(_("The objection is withdrawn."))
    else:
        line = get_attendee(person) if person else None
        guard.object_to_item(actor(), agenda_item.item, person=line)
        flash_message(_("The objection is recorded in the minutes."))
    return _to_item(agenda_item)


def _to_item(agenda_item: ItemSheet) -> Redirect:
    anchor = f"item-{agenda_item.item.id}"
    return redirect(url_for(".show", meeting_id=agenda_item.sheet.id, _anchor=anchor), code=303)
