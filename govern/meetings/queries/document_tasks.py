"""The tasks that the secretary has made from her document, and where its latest version states them."""

from collections.abc import Collection, Sequence
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import Row, func, select

from govern.extensions import db
from govern.meetings.models import AgendaItem, DocumentTask, MinutesDocument
from govern.meetings.queries.document import latest_by_item
from govern.meetings.rules.differences import follow_paragraph
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries.lists import select_rows
from govern.tasks.rules import EDITED, TO_DO, TaskState

CHANGING_EVENTS = (EDITED, "reassigned")


class MadeTask(NamedTuple):
    """A task as it stands today. ``paragraph`` is "" if it never had one, or that has gone.

    ``needs_check``: its paragraph has changed or gone, and nobody has edited the task since.
    """

    id: int
    title: str
    owner: str
    due_on: date | None
    is_open: bool
    paragraph: str
    needs_check: bool


def list_made_tasks(meeting_id: int, documents: Sequence[MinutesDocument]) -> list[MadeTask]:
    """Return those that are not cancelled, for the secretariat. ``documents`` are all versions, the oldest first."""
    rows = _list_rows(meeting_id)
    if not rows:
        return []
    present = {paragraph for document in latest_by_item(documents).values() for paragraph in document.paragraphs}
    unclaimed = present - {row.paragraph for row in rows}
    made = []
    for row in rows:
        task = row.Task
        paragraph = row.paragraph
        is_open = task.state in TO_DO
        needs_check = False
        if documents and paragraph and paragraph not in present:
            paragraph = _follow(row.paragraph, unclaimed, documents)
            changed_at = _find_change(row.paragraph, paragraph, documents)
            needs_check = is_open and (row.edited_at is None or row.edited_at < changed_at)
        owner = row.person or row.owner or ""
        made.append(MadeTask(task.id, task.title, owner, task.due_on, is_open, paragraph, needs_check))
    return made


def _list_rows(meeting_id: int) -> Sequence[Row[*tuple[Any, ...]]]:
    edits = select(func.max(TaskEvent.at)).where(TaskEvent.task_id == Task.id, TaskEvent.what.in_(CHANGING_EVENTS))
    statement = (
        select_rows()
        .add_columns(DocumentTask.paragraph, edits.correlate(Task).scalar_subquery().label("edited_at"))
        .join(DocumentTask, DocumentTask.task_id == Task.id)
        .join(AgendaItem, AgendaItem.id == DocumentTask.item_id)
        .where(AgendaItem.meeting_id == meeting_id, Task.state != TaskState.CANCELLED)
    )
    return db.session.execute(statement.order_by(Task.id)).all()


def _follow(marked: str, paragraphs: Collection[str], documents: Sequence[MinutesDocument]) -> str:
    """Return what the marked paragraph has become. It cannot be one that stood beside it, however alike they are."""
    candidates = set(paragraphs)
    for document in documents:
        if marked in document.paragraphs:
            candidates -= set(document.paragraphs)
    return follow_paragraph(marked, candidates)


def _find_change(marked: str, paragraph: str, documents: Sequence[MinutesDocument]) -> datetime:
    """Return when the version was uploaded that first had the paragraph as it is now, or first lacked it."""
    if paragraph:
        return next(document.uploaded_at for document in documents if paragraph in document.paragraphs)
    with_marked = [document for document in documents if marked in document.paragraphs]
    if with_marked:
        last = with_marked[-1]
        for document in documents:
            if document.item_id == last.item_id and document.id > last.id:
                return document.uploaded_at
    return documents[-1].uploaded_at
