"""Listing, setting, judging and closing goals."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.services.cluster.queries import today_here
from govern.tasks import rules
from govern.tasks.actions.goals import close_missed_goal, judge_goal, set_goal
from govern.tasks.forms import GoalForm, offer_to, share_named
from govern.tasks.models import Goal, Task
from govern.tasks.queries.access import may_judge_goal
from govern.tasks.queries.goals import describe_findings, get_goal, list_budget_lines, list_goals
from govern.tasks.queries.tasks import get_task
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.task_page import submit_note
from govern.web.access import actor, allow, reader
from govern.web.forms import attempt, flash_message
from govern.web.pages import page


@bp.get("/goals")
@allow(rules.may_read_tasks)
def goals() -> Response:
    today = today_here()
    rows = list_goals(reader())
    return page(
        "tasks/goals.html",
        rows=[(row, rules.goal_state(row.Task.state, row.Task.due_on, row.Goal, today)) for row in rows],
        findings=describe_findings([row.Goal for row in rows]),
        lines=list_budget_lines({row.Goal.budget_line for row in rows}),
        may_assign=rules.may_assign_tasks(actor()),
    )


@bp.route("/goals/new", methods=["GET", "POST"])
@allow(rules.may_assign_tasks)
def new_goal() -> Response:
    form = GoalForm()
    form.fill(offer_to(actor()))

    def act() -> Task:
        owner, person_id = share_named(form.owner.data)
        return set_goal(actor(), owner=owner, person_id=person_id, **form.aim._asdict(), **form.draft)

    if form.validate_on_submit() and (task := attempt(form, act)):
        flash_message(_("Goal set"))
        return redirect(url_for(".show", task_id=task.id), code=303)
    return page("tasks/new_goal.html", form=form)


@bp.post("/goals/<int:goal_id>/finding")
@allow(may_judge_goal, goal=get_goal)
def judge(goal: Goal) -> Response:
    task = get_task(goal.task_id)
    met = "met" in request.form
    if met:
        message = _("Goal reached")
    else:
        message = _("The goal was missed. It will be on the agenda of the next assembly.")

    def act(note: str) -> None:
        key = request.form.get("result", "")
        judge_goal(actor(), task, met=met, finding=note, measurement=key, is_correction="correction" in request.form)

    return submit_note(task, "finding", act, message)


@bp.post("/goals/<int:goal_id>/closure")
@allow(rules.may_assign_tasks, goal=get_goal)
def close_goal(goal: Goal) -> Response:
    task = get_task(goal.task_id)
    message = _("Goal closed")
    return submit_note(task, "closure", lambda note: close_missed_goal(actor(), task, reason=note), message)
