"""The items of an agenda, one by one."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.meetings.actions import agenda
from govern.meetings.actions.agenda import add_item, attach_vote, change_item
from govern.meetings.forms import ItemForm, LateItemForm, VoteForm
from govern.meetings.queries.next_agenda import is_confidential
from govern.meetings.queries.sheets import ItemSheet, MeetingDetail, get_item_sheet, get_sheet
from govern.meetings.queries.voting import list_free_votes
from govern.meetings.routes import bp
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.course import MeetingState
from govern.meetings.rules.planning import check_prepared
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted
from govern.web.pages import page


@bp.route("/<int:meeting_id>/items/new", methods=["GET", "POST"])
@allow(may_manage, meeting=get_sheet)
def new_item(meeting: MeetingDetail) -> Response | Redirect:
    """Add an item at the end of the agenda; in the meeting with who agreed to it."""
    late = LateItemForm() if meeting.state is MeetingState.HELD else None
    form, agreed_by = _with_votes(late or ItemForm(), meeting), late and (late.agreed_by.data or "")
    if late is None and not form.is_submitted():
        check_prepared(meeting.state)
    if submitted(
        form,
        lambda: add_item(actor(), meeting.meeting, **form.values, agreed_by=agreed_by),
        _("The item is on the agenda."),
    ):
        return redirect(url_for(".edit_minutes" if late else ".show", meeting_id=meeting.id), code=303)
    return page("meetings/edit_item.html", form=form, meeting=meeting, item=None)


@bp.route("/items/<int:agenda_item_id>/edit", methods=["GET", "POST"])
@allow(may_manage, agenda_item=get_item_sheet)
def edit_item(agenda_item: ItemSheet) -> Response | Redirect:
    """Change an item."""
    item = agenda_item.item
    kept = {"title": item.title, "purpose": item.purpose, "kind": item.kind.value, "vote": item.vote_id or 0}
    kept |= {"minutes_planned": item.minutes_planned, "confidential": is_confidential(item)}
    form = _with_votes(editing(ItemForm, data=kept), agenda_item.sheet, item.id)
    if not form.is_submitted():
        check_prepared(agenda_item.state)
    if submitted(form, lambda: change_item(actor(), item, **form.values), _("The changes are saved.")):
        return _back(agenda_item)
    return page("meetings/edit_item.html", form=form, meeting=agenda_item.sheet, item=item)


@bp.post("/items/<int:agenda_item_id>/move")
@allow(may_manage, agenda_item=get_item_sheet)
def move_item(agenda_item: ItemSheet) -> Response | Redirect:
    """One place up or down."""
    agenda.move_item(actor(), agenda_item.item, up=request.form.get("direction") == "up")
    return _back(agenda_item)


@bp.post("/items/<int:agenda_item_id>/remove")
@allow(may_manage, agenda_item=get_item_sheet)
def remove_item(agenda_item: ItemSheet) -> Redirect:
    """Take the item off the agenda."""
    agenda.remove_item(actor(), agenda_item.item)
    flash_message(_("The item is removed."))
    return redirect(url_for(".show", meeting_id=agenda_item.sheet.id), code=303)


@bp.route("/items/<int:agenda_item_id>/vote", methods=["GET", "POST"])
@allow(may_manage, agenda_item=get_item_sheet)
def edit_vote(agenda_item: ItemSheet) -> Response | Redirect:
    """Embed a vote of the body in a decision item; its result then stands in the minutes by itself."""
    form = VoteForm()
    form.offer(list_free_votes(agenda_item.body_id, agenda_item.item.id))
    if submitted(
        form,
        lambda: attach_vote(actor(), agenda_item.item, form.vote.data),
        _("The vote is added to the item."),
    ):
        return _back(agenda_item)
    return page("meetings/edit_vote.html", form=form, meeting=agenda_item.sheet, agenda_item=agenda_item)


def _back(agenda_item: ItemSheet) -> Redirect:
    anchor = f"item-{agenda_item.item.id}"
    return redirect(url_for(".show", meeting_id=agenda_item.sheet.id, _anchor=anchor), code=303)


def _with_votes(form: ItemForm, meeting: MeetingDetail, item_id: int | None = None) -> ItemForm:
    form.offer(list_free_votes(meeting.body_id, item_id))
    return form
