"""The rows of the list of tasks, and the answer to a button in one of them."""

from collections.abc import Callable
from functools import partial
from typing import Any
from urllib.parse import parse_qsl, urlencode

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.services.cluster.queries import today_here
from govern.tasks import rules
from govern.tasks.models import Task
from govern.tasks.queries.lists import get_row
from govern.web.access import actor, any_role, reader
from govern.web.forms import flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment


def row_context(list_query: str) -> dict[str, Any]:
    """Return what ``row.html`` needs beside its row. ``list_query``: the filter of the list that it stands in."""
    return {
        "today": today_here(),
        "list_query": list_query,
        "is_overdue": rules.is_overdue,
        "finishing_role": partial(_find_role, rules.may_report_on_task),
        "managing_role": partial(_find_role, rules.may_manage_task),
        "may_follow": partial(any_role, rules.may_follow_task),
    }


def _find_role(rule: Callable[[Actor, Task], bool], task: Task) -> str:
    """Return the key of the role in which the reader may do this with a task, or "". Its owner's comes first."""
    roles = [role for role in reader().each_role if rule(role, task)]
    roles.sort(key=lambda role: rules.answers_for(role) != rules.owner_of(task))
    return roles[0].capacity_key if roles else ""


def may_tick_off_task(task: Task) -> bool:
    return rules.may_report_on_task(actor(), task)


def is_from_row() -> bool:
    return "list" in request.form


def answer_in_row(task: Task, act: Callable[[], str]) -> Response:
    """Call ``act``, which returns what to say, and answer with the task's row or, without JavaScript, its list."""
    message = act()
    list_query = urlencode(parse_qsl(request.form["list"]))
    if wants_fragment():
        return page("tasks/row.html", fragment="row", row=get_row(task.id), said=message, **row_context(list_query))
    flash_message(message)
    address = url_for(".index")
    if list_query:
        address += ("&" if "?" in address else "?") + list_query
    return redirect(address, code=303)
