"""The tasks that a leaving member has not finished, and those that repeat for it."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import and_, or_, select

from govern.extensions import db
from govern.holdings import Holding
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.tasks.models import Task, TaskSeries
from govern.tasks.rules import TO_DO


def list_holdings(member_id: int, _day: date) -> Iterator[Holding]:
    is_open = and_(Task.member_id == member_id, Task.state.in_(TO_DO))
    # A series is shown by its latest task, even if that one is done.
    series = select(TaskSeries.id).where(TaskSeries.member_id == member_id, TaskSeries.stopped_on.is_(None))
    repeats = series.where(TaskSeries.id == Task.series_id, TaskSeries.last_number == Task.number).exists()
    statement = select(Task, repeats).where(or_(is_open, repeats)).order_by(Task.id)
    for task, is_repeating in db.session.execute(statement):
        link = link_to("tasks.show", task_id=task.id)
        detail = task.source_label
        if task.parent_id is not None:
            detail = _("This is the member's part of a shared task, so it will be cancelled rather than transferred.")
        elif is_repeating:
            detail = _(
                "This is a repeating task. If the member merges with another, future tasks will go to the "
                "successor. Otherwise the task will stop repeating."
            )
        due_on = task.due_on if task.state in TO_DO else None
        yield Holding("task", task.id, task.title, link, detail=detail, due_on=due_on)
