"""The day by which a standard is to be looked at again, and the task that it becomes."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.models import Standard
from govern.standards.queries.editions import in_force
from govern.tasks.actions.tasks import assign_task

SOURCE = "standard"
NOTICE = timedelta(days=60)
"""Time for a committee to meet."""


def set_review_date(actor: Actor, standard: Standard, review_on: date | None) -> None:
    """Set or remove the day. It may have passed: a standard that is brought along can be overdue."""
    if review_on == standard.review_on:
        return
    before = {"review_on": standard.review_on}
    standard.review_on = review_on
    record(actor, "standard.changed", "standard", standard.id, before=before, after={"review_on": review_on})


def assign_due_reviews(_arguments: Mapping[str, Any]) -> None:
    """Daily job: give one task for each review date that is near or past, while the standard is in force."""
    has_no_task = Standard.review_on.is_distinct_from(Standard.review_assigned_for)
    waiting = db.session.scalars(select(Standard).where(has_no_task).order_by(Standard.id).with_for_update()).all()
    if not waiting:  # the worker also runs before the cluster is founded
        return
    today = today_here()
    in_force_ids = {adopted.standard.id for adopted in in_force(today)}
    for standard in waiting:
        if standard.review_on is None or standard.review_on > today + NOTICE or standard.id not in in_force_ids:
            continue
        assign_task(
            SYSTEM,
            title=_("Review the standard %(code)s", code=standard.code),
            detail=_(
                "Decide whether the standard needs a new edition. The secretariat will then set the next review date."
            ),
            due_on=max(standard.review_on, today),
            body_id=standard.body_id,
            source_kind=SOURCE,
            source_id=standard.id,
            source_label=standard.title,
        )
        standard.review_assigned_for = standard.review_on
