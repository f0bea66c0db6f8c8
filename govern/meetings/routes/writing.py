"""The secretary's one screen: every item with its minutes, votes and tasks, beside the register of presence."""

from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.meetings.actions import agenda, minutes
from govern.meetings.actions.minutes import change_agreed, keep_text, take_out
from govern.meetings.forms import MinuteForm
from govern.meetings.models import ActionItem, AgendaItem, Meeting
from govern.meetings.queries.meetings import (
    ItemLine,
    get_agreed,
    get_item,
    get_item_line,
    get_meeting,
    list_item_lines,
)
from govern.meetings.queries.minutes import get_version, list_to_approve, list_versions
from govern.meetings.routes import attendance, bp, labels
from govern.meetings.routes.ballots import steps_of
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.lifecycle import MinutesState, Outcome
from govern.meetings.rules.minutes import check_room, check_tasks, join_texts, text_mark
from govern.services.cluster.queries import today_here
from govern.tasks import queries as tasks
from govern.tasks.forms import TaskForm, key_of
from govern.tasks.queries import get_task, list_other_owners, list_owners, name_of
from govern.tasks.rules import owner_of
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, submitted
from govern.web.pages import page, wants_fragment

Owners = list[tuple[int | str, str]]


class ItemForms(NamedTuple):
    """What stands in the one form of an agenda item."""

    minute: MinuteForm
    task: TaskForm
    owners: Owners

    @property
    def refused(self) -> FlaskForm | None:
        return next((form for form in (self.minute, self.task) if form.errors), None)


@bp.get("/<int:meeting_id>/minutes/edit")
@allow(may_manage, meeting=get_meeting)
def edit_minutes(meeting: Meeting) -> Response:
    """All items on one screen, each with its minutes and its tasks, and who is in the room."""
    return _write(meeting)


@bp.post("/items/<int:agenda_item_id>/minute")
@allow(may_manage, agenda_item=get_item)
def write_minute(agenda_item: AgendaItem) -> Response:
    """Save the minutes of one item, and the task whose name was typed below them."""
    forms = _sent(agenda_item)
    return _save(agenda_item, forms, with_task=bool(forms.task.title.data))


@bp.post("/items/<int:agenda_item_id>/typed")
@allow(may_manage, agenda_item=get_item)
def save_typed(agenda_item: AgendaItem) -> Response:
    """Save what is being typed, as the page does by itself; answers with the line below the text alone."""
    form = _minute_form(agenda_item.id)
    if form.validate():
        _store(agenda_item, form)
    else:
        form.form_errors = [*form.form_errors, *form.minute.errors]
    if not wants_fragment():
        return back_to_item(agenda_item)
    return page(
        "meetings/saved.html", fragment="saved", status=200, item=agenda_item, minute_form=form, now=clock.now()
    )


@bp.post("/items/<int:agenda_item_id>/tasks")
@allow(may_manage, agenda_item=get_item)
def assign_task(agenda_item: AgendaItem) -> Response:
    """Turn an action item into a task with an owner and a day; what was typed above it is saved with it."""
    return _save(agenda_item, _sent(agenda_item), with_task=True)


@bp.get("/items/<int:agenda_item_id>/tasks/new")
@allow(may_manage, agenda_item=get_item)
def new_task(agenda_item: AgendaItem) -> Response:
    item = agenda_item
    if not wants_fragment():
        return redirect(
            url_for(".edit_minutes", meeting_id=item.meeting_id, item=item.id, _anchor=f"item-{item.id}"), code=303
        )
    form = _task_form(item.id, _owners(item.meeting), fresh=True)
    return page("meetings/task_fields.html", fragment="fields", item=item, task_form=form)


@bp.post("/items/<int:agenda_item_id>/outcome")
@allow(may_manage, agenda_item=get_item)
def note_outcome(agenda_item: AgendaItem) -> Response:
    """The meeting did not reach the item, or did so after all (without ``outcome``)."""
    reached = request.form.get("outcome") != Outcome.NOT_REACHED
    agenda.note_outcome(actor(), agenda_item, None if reached else Outcome.NOT_REACHED)
    return back_to_item(agenda_item)


@bp.get("/items/<int:agenda_item_id>/versions")
@allow(may_manage, agenda_item=get_item)
def versions(agenda_item: AgendaItem) -> Response:
    return page(
        "meetings/versions.html",
        meeting=agenda_item.meeting,
        item=agenda_item,
        versions=list_versions(agenda_item.id),
        writable=agenda_item.minutes_state is MinutesState.DRAFT,
    )


@bp.post("/items/<int:agenda_item_id>/versions")
@allow(may_manage, agenda_item=get_item)
def take_back(agenda_item: AgendaItem) -> Response:
    """Put an earlier text in the place of the one that stands, which is kept in its turn."""
    version = get_version(agenda_item.id, request.form.get("version", type=int) or 0)
    minutes.write_minute(actor(), agenda_item, version.text)
    flash_message(_("The earlier text is restored. The other one is saved under “Earlier texts”."))
    return back_to_item(agenda_item)


def back_to_item(item: AgendaItem) -> Response:
    return redirect(url_for(".edit_minutes", meeting_id=item.meeting_id, _anchor=f"item-{item.id}"), code=303)


def _owners(meeting: Meeting) -> Owners:
    """Who can be given a task here: any member, and the body that meets."""
    return [(f"body:{meeting.body_id}", meeting.body.name), *tasks.list_owners(today_here())]


def _minute_form(item_id: int, **data: Any) -> MinuteForm:
    return MinuteForm(prefix=f"minute{item_id}", **data)


def _task_form(item_id: int, owners: Owners, *, fresh: bool = False) -> TaskForm:
    prefix = f"task{item_id}"
    form = TaskForm(prefix=prefix, formdata=None) if fresh else TaskForm(prefix=prefix)
    form.offer(owners)
    return form


def _sent(item: AgendaItem) -> ItemForms:
    """The forms of one item as they were sent; minutes that were not sent are those that stand."""
    owners = _owners(item.meeting)
    return ItemForms(_minute_form(item.id, minute=item.minute), _task_form(item.id, owners), owners)


def _store(item: AgendaItem, form: MinuteForm) -> None:
    """Save the text. Where another one stands by now, or nothing is written any more, what was typed is still kept."""
    text = form.minute.data or ""
    seen = None if form.over.data and form.over.data == text_mark(item.minute) else form.seen.data or None
    if form.join.data and item.minute not in text:
        text, seen = join_texts(item.minute, text), None
    attempt(form, lambda: minutes.write_minute(actor(), item, text, seen=seen))
    if form.form_errors:
        keep_text(actor(), item, text)
        writes = item.meeting.minutes_state is MinutesState.DRAFT
        form.differs = item.minute if writes else None
    else:
        form.minute.data = item.minute


def _save(item: AgendaItem, forms: ItemForms, *, with_task: bool) -> Response:
    minute, task = forms.minute, forms.task
    said = _("The minutes of item %(number)s are saved.", number=item.position)
    if minute.minute.name in request.form and minute.validate():
        _store(item, minute)
    if with_task and not minute.errors and task.validate():
        attempt(task, lambda: minutes.assign_task(actor(), item, **task.draft))
        said = _("Task assigned")
    return _written(item, forms, said)


def _context(line: ItemLine, owners: Owners | None, tried: ItemForms | None = None) -> dict[str, object]:
    """What the block of one item needs; ``tried`` are the forms that were refused.

    Without ``owners`` the form for a task is fetched when it is opened: each would list every member.
    """
    own_minute = _minute_form(line.item.id, formdata=None, minute=line.item.minute)
    return {
        "line": line,
        "minute_form": tried.minute if tried else own_minute,
        "task_form": tried.task if tried else owners and _task_form(line.item.id, owners, fresh=True),
    }


def _write(meeting: Meeting, tried: ItemForms | None = None, item_id: int | None = None) -> Response:
    check_room(meeting, clock.now())
    owners = tried.owners if tried else _owners(meeting)
    lines = list_item_lines(actor(), meeting.id)
    keys = [line.item.id for line in lines]
    current = meeting.current_item_id if meeting.current_item_id in keys else next(iter(keys), None)
    opened = item_id or request.args.get("item", current, type=int)
    return page(
        "meetings/edit_minutes.html",
        form=tried.refused if tried else None,
        meeting=meeting,
        blocks=[
            _context(line, owners if line.item.id == opened else None, tried if line.item.id == item_id else None)
            for line in lines
        ],
        current=current,
        opened=opened,
        steps=steps_of(meeting, lines, in_room=True),
        words=labels,
        to_approve=list_to_approve(meeting),
        **attendance.context(meeting),
    )


def _written(agenda_item: AgendaItem, forms: ItemForms, said: str) -> Response:
    """The item's block for a swap; otherwise the whole screen again, at the item."""
    if wants_fragment():
        tried, line = forms if forms.refused else None, get_item_line(actor(), agenda_item)
        return page(
            "meetings/item_block.html",
            fragment="item",
            form=forms.refused,
            meeting=agenda_item.meeting,
            said=None if tried else said,
            block=_context(line, forms.owners, tried),
            steps=steps_of(agenda_item.meeting, [line], in_room=True),
            words=labels,
        )
    if forms.refused:
        return _write(agenda_item.meeting, forms, agenda_item.id)
    flash_message(said)
    return back_to_item(agenda_item)


# --- What was agreed under an item, put right.


@bp.route("/agreed/<int:agreed_id>/edit", methods=["GET", "POST"])
@allow(may_manage, agreed=get_agreed)
def edit_agreed(agreed: ActionItem) -> Response:
    """Correct title, owner and day as they were minuted, and the task with them."""
    form = _agreed_form(agreed)

    def act() -> None:
        given: dict[str, Any] = {"title": form.title.data, "owner": form.chosen, "due_on": form.due_on.data}
        change_agreed(actor(), agreed, **given)

    if submitted(form, act, _("The minutes and the task are changed.")):
        return back_to_item(agreed.item)
    check_tasks(agreed.item.meeting.state, agreed.item.meeting.minutes_state)
    return page("meetings/edit_agreed.html", form=form, agreed=agreed, meeting=agreed.item.meeting)


@bp.post("/agreed/<int:agreed_id>/remove")
@allow(may_manage, agreed=get_agreed)
def remove_agreed(agreed: ActionItem) -> Response:
    take_out(actor(), agreed)
    flash_message(_("The task is removed from the minutes and cancelled."))
    return back_to_item(agreed.item)


def _agreed_form(line: ActionItem) -> TaskForm:
    """What stands. Whoever has the task stays among the owners, also when it can be given no other one today."""
    has = owner_of(get_task(line.task_id))
    owners = {"0": ""} | {str(key): name for key, name in (*list_owners(today_here()), *list_other_owners())}
    owners |= {key_of(has): name_of(has)}
    owner = next((key for key, name in owners.items() if name == line.owner), key_of(has))
    del owners["0"]
    form = editing(TaskForm, title=line.title, due_on=line.due_on, owner=owner)
    form.offer(list(owners.items()))
    return form
