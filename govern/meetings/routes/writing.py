"""The secretary's one screen: every item with its minutes, votes and tasks, beside the register of presence."""

from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.meetings.actions import agenda, minutes
from govern.meetings.actions import agreed as agreed_actions
from govern.meetings.actions.minutes import keep_text
from govern.meetings.forms.minutes import MinuteForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.approval import list_to_approve
from govern.meetings.queries.item_lines import ItemLine, get_item_line, list_item_lines
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.meetings.queries.minutes import get_version, list_versions
from govern.meetings.queries.open_tasks import list_tasks_for
from govern.meetings.routes import labels
from govern.meetings.routes.ballots import steps_of
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.register import describe_register
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.lifecycle import MinutesState, Outcome
from govern.meetings.rules.minutes import join_texts, text_mark
from govern.meetings.rules.register import check_room
from govern.tasks.forms import GivingForm, Offer, offer_in_meeting
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment


class ItemForms(NamedTuple):
    """What stands in the one form of an agenda item."""

    minute: MinuteForm
    task: GivingForm
    owners: Offer

    @property
    def refused(self) -> FlaskForm | None:
        return next((form for form in (self.minute, self.task) if form.errors), None)


@bp.get("/<int:meeting_id>/minutes/edit")
@allow(may_manage_meetings, meeting=get_meeting)
def edit_minutes(meeting: Meeting) -> Response:
    """All items on one screen, each with its minutes and its tasks, and who is in the room."""
    return _show_screen(meeting)


@bp.post("/items/<int:agenda_item_id>/minute")
@allow(may_manage_meetings, agenda_item=get_item)
def write_minute(agenda_item: AgendaItem) -> Response:
    """Save the minutes of one item, and the task whose name was typed below them."""
    forms = _read_forms(agenda_item)
    return _save(agenda_item, forms, with_task=bool(forms.task.title.data))


@bp.post("/items/<int:agenda_item_id>/typed")
@allow(may_manage_meetings, agenda_item=get_item)
def save_typed(agenda_item: AgendaItem) -> Response:
    """Save the minutes of an item while they are typed, and answer with only the line that says whether it worked."""
    form = _minute_form(agenda_item.id)
    if form.validate():
        _store(agenda_item, form)
    else:
        # That line shows only the form's own errors, so those of the text are copied there.
        form.form_errors = [*form.form_errors, *form.minute.errors]
    if not wants_fragment():
        return back_to_item(agenda_item)
    return page(
        "meetings/saved.html", fragment="saved", status=200, item=agenda_item, minute_form=form, now=clock.now()
    )


@bp.post("/items/<int:agenda_item_id>/tasks")
@allow(may_manage_meetings, agenda_item=get_item)
def assign_task(agenda_item: AgendaItem) -> Response:
    """Turn an action item into a task with an owner and a day; what was typed above it is saved with it."""
    return _save(agenda_item, _read_forms(agenda_item), with_task=True)


@bp.get("/items/<int:agenda_item_id>/tasks/new")
@allow(may_manage_meetings, agenda_item=get_item)
def new_task(agenda_item: AgendaItem) -> Response:
    """Send the fields for a new task under an item, which the page fetches only when they are opened."""
    item = agenda_item
    # Without JavaScript the whole page is shown, with this item open.
    if not wants_fragment():
        return redirect(
            url_for(".edit_minutes", meeting_id=item.meeting_id, item=item.id, _anchor=f"item-{item.id}"), code=303
        )
    form = _task_form(item.id, _owners(item.meeting), fresh=True)
    return page("meetings/task_fields.html", fragment="fields", item=item, task_form=form)


@bp.post("/items/<int:agenda_item_id>/outcome")
@allow(may_manage_meetings, agenda_item=get_item)
def note_outcome(agenda_item: AgendaItem) -> Response:
    """The meeting did not reach the item, or did so after all (without ``outcome``)."""
    reached = request.form.get("outcome") != Outcome.NOT_REACHED
    agenda.note_outcome(actor(), agenda_item, None if reached else Outcome.NOT_REACHED)
    return back_to_item(agenda_item)


@bp.get("/items/<int:agenda_item_id>/versions")
@allow(may_manage_meetings, agenda_item=get_item)
def versions(agenda_item: AgendaItem) -> Response:
    """List the earlier texts of an item's minutes. One can be restored while the minutes are a draft."""
    return page(
        "meetings/versions.html",
        meeting=agenda_item.meeting,
        item=agenda_item,
        versions=list_versions(agenda_item.id),
        writable=agenda_item.minutes_state is MinutesState.DRAFT,
    )


@bp.post("/items/<int:agenda_item_id>/versions")
@allow(may_manage_meetings, agenda_item=get_item)
def take_back(agenda_item: AgendaItem) -> Response:
    """Restore an earlier text of an item's minutes. The present one is kept among the earlier texts."""
    # No version has the key 0, so a missing field ends as "not found".
    version = get_version(agenda_item.id, request.form.get("version", type=int) or 0)
    minutes.write_minute(actor(), agenda_item, version.text)
    flash_message(_("The earlier text has been restored. The other version has been saved under “Earlier versions”."))
    return back_to_item(agenda_item)


def back_to_item(item: AgendaItem) -> Response:
    return redirect(item_href(item), code=303)


def item_href(item: AgendaItem) -> str:
    return url_for("meetings.edit_minutes", meeting_id=item.meeting_id, _anchor=f"item-{item.id}")


def _owners(meeting: Meeting) -> Offer:
    """Who can be given a task here: any member or circle of members, and the body that meets."""
    return offer_in_meeting(meeting.body_id, meeting.body.name)


def _minute_form(item_id: int, **data: Any) -> MinuteForm:
    return MinuteForm(prefix=f"minute{item_id}", **data)


def _task_form(item_id: int, owners: Offer, *, fresh: bool = False) -> GivingForm:
    prefix = f"task{item_id}"
    form = GivingForm(prefix=prefix, formdata=None) if fresh else GivingForm(prefix=prefix)
    form.fill(owners)
    return form


def _read_forms(item: AgendaItem) -> ItemForms:
    """The forms of one item as they were sent; minutes that were not sent are those that stand."""
    owners = _owners(item.meeting)
    return ItemForms(_minute_form(item.id, minute=item.minute), _task_form(item.id, owners), owners)


def _store(item: AgendaItem, form: MinuteForm) -> None:
    """Save the typed text as the item's minutes. If that is refused, keep it among the earlier texts."""
    text = form.minute.data or ""
    # ``seen`` is the hash of the text that the writer began with; None saves without checking for a conflict.
    seen: str | None = text_value(form.seen)
    # After a conflict the writer has seen the other text, and chose to replace it or to join the two.
    if form.over.data == text_mark(item.minute):
        seen = None
    if form.join.data and item.minute not in text:
        text = join_texts(item.minute, text)
        seen = None
    attempt(form, lambda: minutes.write_minute(actor(), item, text, seen=seen))
    if not form.form_errors:
        form.minute.data = item.minute
        return
    keep_text(actor(), item, text)
    still_a_draft = item.meeting.minutes_state is MinutesState.DRAFT
    # The page shows the other writer's text beside this one, as long as either can still be saved.
    form.differs = item.minute if still_a_draft else None


def _save(item: AgendaItem, forms: ItemForms, *, with_task: bool) -> Response:
    """Save what was sent for an agenda item: its minutes and, if ``with_task``, the new task below them.

    The task is assigned only if the minutes have no error. Both forms keep their input when refused.
    """
    minute = forms.minute
    task = forms.task
    message = _("The minutes for item %(number)s have been saved.", number=item.position)
    if minute.minute.name in request.form and minute.validate():
        _store(item, minute)
    if with_task and not minute.errors and task.validate():
        attempt(task, lambda: agreed_actions.assign_task(actor(), item, task.terms, **task.draft))
        message = _("Task assigned")
    return _answer_saving(item, forms, message)


def _describe_block(line: ItemLine, owners: Offer | None, tried: ItemForms | None = None) -> dict[str, object]:
    """Return what the block of one item needs. ``tried`` are its forms if they were refused."""
    if tried is not None:
        return {"line": line, "minute_form": tried.minute, "task_form": tried.task}
    minute_form = _minute_form(line.item.id, formdata=None, minute=line.item.minute)
    # Each task form lists every member. So without ``owners`` the page fetches it only when it is opened.
    task_form = None
    if owners:
        task_form = _task_form(line.item.id, owners, fresh=True)
    return {"line": line, "minute_form": minute_form, "task_form": task_form}


def _show_screen(meeting: Meeting, tried: ItemForms | None = None, item_id: int | None = None) -> Response:
    """Show the secretary's page of a meeting: every item with its minutes and votes, and the register of presence.

    ``tried`` are the refused forms of the item ``item_id``, which keep what was typed.
    """
    # The page opens when people begin to arrive, and closes when the minutes are approved.
    check_room(meeting, clock.now())
    owners = tried.owners if tried else _owners(meeting)
    lines = list_item_lines(actor(), meeting.id)
    item_ids = [line.item.id for line in lines]
    current = meeting.current_item_id
    # Until the meeting takes up an item, it is at the first.
    if current not in item_ids:
        current = next(iter(item_ids), None)
    opened = item_id or request.args.get("item", current, type=int)

    blocks = []
    for line in lines:
        # Only the item that is open gets its forms, and only the item that was sent keeps what was typed.
        offered_owners = owners if line.item.id == opened else None
        typed = tried if line.item.id == item_id else None
        blocks.append(_describe_block(line, offered_owners, typed))
    return page(
        "meetings/edit_minutes.html",
        form=tried.refused if tried else None,
        meeting=meeting,
        blocks=blocks,
        current=current,
        opened=opened,
        steps=steps_of(meeting, lines, in_room=True),
        labels=labels,
        open_tasks=list_tasks_for(actor(), meeting),
        to_approve=list_to_approve(meeting),
        **describe_register(meeting),
    )


def _answer_saving(agenda_item: AgendaItem, forms: ItemForms, message: str) -> Response:
    """Answer the saving of an item's minutes or task: for htmx with the item's block, otherwise with the whole page.

    Refused ``forms`` are shown again with their input; otherwise ``message`` confirms the saving.
    """
    if wants_fragment():
        tried = forms if forms.refused else None
        line = get_item_line(actor(), agenda_item)
        return page(
            "meetings/item_block.html",
            fragment="item",
            form=forms.refused,
            meeting=agenda_item.meeting,
            said=None if tried else message,
            block=_describe_block(line, forms.owners, tried),
            steps=steps_of(agenda_item.meeting, [line], in_room=True),
            labels=labels,
        )
    if forms.refused:
        return _show_screen(agenda_item.meeting, forms, agenda_item.id)
    flash_message(message)
    return back_to_item(agenda_item)
