"""Giving a task to one owner or to a whole circle, once or as a series."""

from collections.abc import Sequence
from datetime import date
from typing import Unpack

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks.actions.tasks import follow_parts, giver_of, store_task
from govern.tasks.models import Task, TaskDraft, TaskSeries
from govern.tasks.queries.owners import list_people_of
from govern.tasks.queries.shared import is_barred, list_circles, list_shares
from govern.tasks.rules import (
    NAMED_PEOPLE,
    ONCE,
    Share,
    Terms,
    chaired_body_id,
    check_giving,
    check_series_day,
    check_title,
    owner_of,
    share_of,
)


def give_task(  # noqa: PLR0913 - the fields of a source
    actor: Actor,
    terms: Terms = ONCE,
    *,
    source_kind: str = "",
    source_id: int | None = None,
    source_label: str = "",
    unannounced: bool = False,
    **draft: Unpack[TaskDraft],
) -> Task:
    """Give a task as the secretariat or a chair. For a circle, return the shared task; for a series, its first.

    The owner of an ``unannounced`` task gets no email until ``announce_task``.
    """
    today = today_here()
    task = Task(**draft, source_kind=source_kind, source_id=source_id, source_label=in_cluster_language(source_label))
    check_title(task.title)
    check_giving(actor, owner_of(task), terms)
    task.title = task.title.strip()
    task.detail = (task.detail or "").strip()
    task.person_id = terms.person_id
    task.outsider = terms.outsider
    task.unannounced = unannounced
    task.given_by = giver_of(actor)
    task.chair_body_id = chaired_body_id(actor)
    if terms.person_id is not None:
        check_share(task, share_of(task))
    shares = []
    if terms.circle:
        shares = list_shares(terms.circle, today)
        if not shares:
            raise RuleBrokenError(_("There is nobody to receive this task. Choose another owner."))
        task.circle = terms.circle
        task.circle_name = in_cluster_language(dict(list_circles(today))[terms.circle])
    elif terms.people:
        shares = list(terms.people)
        for share in shares:
            check_share(task, share)
        task.circle = NAMED_PEOPLE
    if terms.months:
        begin_series(task, terms.months)
    store_with_parts(actor, task, shares)
    return task


def check_share(task: Task, share: Share) -> None:
    """Refuse to name somebody who does not answer for the owner, or who may not read the task of its body."""
    if share.person_id not in {person.id for person in list_people_of(share.owner, today_here())}:
        raise RuleBrokenError(
            _("This person does not represent the task's owner. Choose somebody who does, or leave the field empty.")
        )
    if is_barred(share, task):
        raise RuleBrokenError(_("This person has a conflict of interest in this matter. Choose somebody else."))


def begin_series(task: Task, months: int) -> None:
    if task.outsider:
        raise RuleBrokenError(_("A task cannot repeat if it is for somebody who is not a Govern user."))
    series = TaskSeries(
        title=task.title,
        detail=task.detail,
        **owner_of(task)._asdict(),
        person_id=task.person_id,
        given_by=task.given_by,
        chair_body_id=task.chair_body_id,
        months=months,
        anchor_on=check_series_day(task.due_on, today_here()),
        anchor_number=1,
        last_number=1,
    )
    db.session.add(series)
    db.session.flush()
    task.series_id = series.id
    task.number = 1


def store_with_parts(actor: Actor, task: Task, shares: Sequence[Share]) -> None:
    """Store a new task and, if it is shared, a part for each of ``shares``."""
    store_task(actor, task)
    if not task.circle:
        return
    give_parts(actor, task, [share for share in shares if not is_barred(share, task)], task.due_on)


def give_parts(actor: Actor, task: Task, shares: Sequence[Share], due_on: date | None) -> list[Task]:
    """Give each of ``shares`` a part of a shared task, and return the parts."""
    parts = []
    for owner, person_id in shares:
        part = Task(
            parent_id=task.id,
            title=task.title,
            detail=task.detail,
            due_on=due_on,
            **owner._asdict(),
            person_id=person_id,
            given_by=task.given_by,
            chair_body_id=task.chair_body_id,
            source_kind=task.source_kind,
            source_id=task.source_id,
            source_label=task.source_label,
            unannounced=task.unannounced,
        )
        store_task(actor, part)
        parts.append(part)
    # Where nobody got a part, the task ends at once.
    follow_parts(task)
    return parts
