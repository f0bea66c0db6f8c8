"""Goals of the year: one reached, one missed, one that waits for its judge."""

from functools import partial

from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.tasks.actions.editing import edit_task, editable_fields_of
from govern.tasks.actions.goals import judge_goal, set_goal
from govern.tasks.actions.tasks import complete_task
from govern.tasks.models import Task
from govern.tasks.queries.goals import get_goal
from govern.tasks.rules import Owner, aim_of


def plan(world: World) -> None:
    line = world.timeline
    tasks = dict[str, Task]()
    line.add_on(-200, 15, lambda: _set(world, tasks))
    line.add_on(-62, 10, partial(_report, world, tasks, "M21", "312 enquiries by the end of the season."))
    line.add_on(-60, 10, lambda: _judge(world, tasks["M21"]))
    line.add_on(-20, 10, lambda: _name_line(world, tasks["M13"]))
    line.add_on(-2, 10, partial(_report, world, tasks, "M13", "Every class 3 guest had a hand-over record."))


def _set(world: World, tasks: dict[str, Task]) -> None:
    university = Owner(member_id=world.members["M23"].id)
    line = world.timeline
    tasks["M21"] = set_goal(
        world.staff(RECORDS),
        title="More patients from abroad find the coast",
        measure="Enquiries through the cluster's website",
        target="At least 500",
        due_on=line.on(-61),
        owner=Owner(member_id=world.members["M21"].id),
        judge=university,
    )
    tasks["M13"] = set_goal(
        world.staff(RECORDS),
        title="No guest arrives without a hand-over record",
        measure="Class 3 guests with a record in the last quarter",
        target="All of them",
        due_on=line.on(20),
        owner=Owner(member_id=world.members["M13"].id),
        judge=university,
    )


def _name_line(world: World, task: Task) -> None:
    aim = aim_of(get_goal(task.id))._replace(budget_line=f"{world.timeline.budget_year}-L6")
    edit_task(world.staff(RECORDS), task, editable_fields_of(task), aim=aim)


def _report(world: World, tasks: dict[str, Task], owner: str, result: str) -> None:
    complete_task(world.delegate(owner), tasks[owner], note=result)


def _judge(world: World, task: Task) -> None:
    judge_goal(world.delegate("M23"), task, met=False, finding="The website received 312 of the 500 enquiries.")
