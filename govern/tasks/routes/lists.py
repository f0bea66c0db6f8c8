"""The list of tasks, its export, and assigning a new one."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any
from urllib.parse import urlencode

from flask import redirect, request, url_for
from flask_babel import gettext as _
from sqlalchemy import ColumnElement
from werkzeug.wrappers import Response

from govern.kernel.actor import AS
from govern.kernel.messages import shown
from govern.services.cluster.queries import day_here, today_here
from govern.services.files.routes import send_table
from govern.tasks import rules
from govern.tasks.actions.giving import give_task
from govern.tasks.forms import GivingForm, key_of, offer_to, task_filter
from govern.tasks.mails.letters import why_unreached
from govern.tasks.mails.readers import count_unreached, lacks_its_person, reaches_nobody
from govern.tasks.models import Task
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.goals import has_goals
from govern.tasks.queries.lists import TaskFilter, count_tasks, list_listed_meetings, list_listed_owners, list_tasks
from govern.tasks.queries.shared import list_parts
from govern.tasks.queries.words import state_of
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.editing import nobody_acts
from govern.tasks.routes.rows import row_context
from govern.tasks.rules import TaskHeading
from govern.web.access import actor, allow, any_role, reader
from govern.web.forms import attempt, flash_message, prefilled
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE, cut
from govern.web.sheets import Cell


@bp.get("/")
@allow(rules.may_read_tasks)
def index() -> Response:
    """List the reader's own tasks or all, narrowed by state, owner, meeting and words. Open ones come in groups."""
    wanted = task_filter(request.args, reader())
    today = today_here()
    readable = is_readable_by(reader())
    rows = list_tasks(reader(), wanted, today=today, size=PAGE_SIZE, readable=readable)
    found = cut(rows, key=lambda row: f"{row.Task.due_on or date.max}.{row.Task.id}")
    here = _address_values(wanted)
    list_query = urlencode({name: value for name, value in request.args.items() if name != AS})
    return page(
        "tasks/index.html",
        fragment="list",
        rows=found.rows,
        groups=_group(found.rows, wanted, today),
        wanted=wanted,
        here=here,
        counts=count_tasks(reader(), readable),
        owners=[] if wanted.mine else _owner_options(readable),
        meetings=_meeting_options(readable),
        cursor=found.older,
        may_give=any_role(rules.may_give_tasks),
        has_goals=has_goals(reader(), readable),
        may_set_goal=any_role(rules.may_assign_tasks),
        **row_context(list_query),
    )


def _owner_options(readable: ColumnElement[bool]) -> list[tuple[str, str]]:
    return [(key_of(owner), name or _("Secretariat")) for owner, name in list_listed_owners(readable)]


def _meeting_options(readable: ColumnElement[bool]) -> list[tuple[int, str]]:
    """Return the meetings with their days, because those of one body often have the same title."""
    options = []
    for meeting_id, title, starts_at in list_listed_meetings(readable):
        options.append((meeting_id, f"{title}, {shown(day_here(starts_at))}"))
    return options


def _address_values(wanted: TaskFilter) -> dict[str, object]:
    """Return the filter as the values of an address, without the place in the list."""
    return {
        "owner": "mine" if wanted.mine else "all",
        "show": wanted.show.value,
        "q": wanted.q or None,
        "year": wanted.year,
        "of": None if wanted.owner is None else key_of(wanted.owner),
        "meeting": wanted.meeting_id,
    }


def _group(rows: Sequence[Any], wanted: TaskFilter, today: date) -> dict[TaskHeading | None, list[Any]]:
    """Return the rows under their headings. A list of tasks that are over has none."""
    if not wanted.grouped:
        return {None: list(rows)}
    groups: dict[TaskHeading | None, list[Any]] = {}
    for row in rows:
        groups.setdefault(rules.group_of(row.Task.due_on, today, needs_reader=row.needs_reader), []).append(row)
    return groups


@bp.get("/export")
@allow(rules.may_read_tasks)
def export() -> Response:
    today = today_here()
    wanted = replace(task_filter(request.args, reader()), after=None, each_owner=True)
    head = [_("Task"), _("From"), _("Owner"), _("Due"), _("Status"), _("Person")]
    rows: list[list[Cell]] = []
    for row in list_tasks(reader(), wanted, today=today):
        task = row.Task
        owner = row.owner or _("Secretariat")
        person = row.person or ""
        if row.taken_over:
            owner = _("Secretariat, on behalf of %(owner)s", owner=row.owner)
            person = ""
        elif row.person_left:
            person = _("%(name)s (has left)", name=person)
        due = task.due_on or _("By the next meeting")
        state = str(state_of(row, today))
        rows.append([task.title, task.source_label, owner, due, state, person])
    return send_table(f"tasks-{today}", head, rows)


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_give_tasks)
def new() -> Response:
    """Give a task that comes from no meeting; an address may name its ``title``."""
    form = prefilled(GivingForm, title=request.args.get("title"))
    form.fill(offer_to(actor()))
    if form.validate_on_submit() and (task := attempt(form, lambda: give_task(actor(), form.terms, **form.draft))):
        _say_given(task)
        return redirect(url_for(".show", task_id=task.id), code=303)
    return page("tasks/new.html", form=form)


def _say_given(task: Task) -> None:
    if lacks_its_person(task):
        flash_message(_("Task assigned"))
        flash_message(why_unreached(task), kind="warn")
        return
    if reaches_nobody(task):
        flash_message(
            _("The task has been assigned, but its owner has no representative. Invite somebody to represent them."),
            kind="warn",
        )
        return
    flash_message(_("Task assigned"))
    if task.circle and (unreached := count_unreached(list_parts([task.id]))):
        flash_message(nobody_acts(unreached), kind="warn")
