"""The addresses of tasks that only earlier releases link or post to."""

from dataclasses import replace

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response
from wtforms import TextAreaField
from wtforms.validators import Length

from govern.kernel.errors import RuleBrokenError
from govern.services.cluster.queries import today_here
from govern.tasks import rules
from govern.tasks.actions.editing import edit_task, editable_fields_of
from govern.tasks.actions.messages import comment_on_task
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import accept_task
from govern.tasks.forms import LONGEST, OwnerForm, allow_no_date
from govern.tasks.models import Task
from govern.tasks.queries.goals import needs_date
from govern.tasks.queries.owners import list_other_owners, list_owners
from govern.tasks.queries.tasks import get_task
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.task_page import submit_note
from govern.tasks.rules import Share, TaskAction, TaskState
from govern.web.access import actor, allow
from govern.web.forms import EditForm


class ReassignForm(OwnerForm, EditForm):
    """What earlier releases sent to hand a task on. No page shows it."""

    note = TextAreaField(_l("Note"), validators=[Length(max=LONGEST)])


@bp.post("/<int:task_id>/accept")
@allow(rules.may_answer_task, task=get_task)
def accept(task: Task) -> Response:
    """Answer the button of earlier releases."""
    return submit_note(task, TaskAction.ACCEPT, lambda _note: accept_task(actor(), task), _("Task accepted"))


@bp.post("/<int:task_id>/reassign")
@allow(rules.may_assign_tasks, task=get_task)
def reassign(task: Task) -> Response:
    """Hand a task on with the form of earlier releases, which names no person."""
    form = ReassignForm(prefix="reassign")
    form.offer([*list_owners(today_here()), *list_other_owners()])
    if not needs_date(task):
        allow_no_date(form.due_on)

    def hand_on(note: str) -> None:
        if task.state not in rules.UNFINISHED:
            raise RuleBrokenError(_("The task has changed, so this is no longer possible. Reload the page."))
        if form.chosen != rules.owner_of(task):
            reassign_task(actor(), task, Share(form.chosen), due_on=form.due_on.data, note=note)
        elif task.state is TaskState.DECLINED:
            reassign_task(actor(), task, rules.share_of(task), due_on=form.due_on.data, note=note)
        else:
            edit_task(actor(), task, replace(editable_fields_of(task), due_on=form.due_on.data))
            if note.strip():
                comment_on_task(actor(), task, note)

    return submit_note(task, "reassign", hand_on, _("Saved."), form)
