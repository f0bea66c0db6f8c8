"""Work done after requests that does not get done."""

from sqlalchemy import select

from govern.extensions import db
from govern.services.jobs.models import Job, StuckWork
from govern.services.jobs.rules import MOST_TRIES


def list_faults() -> list[str]:
    """One sentence per piece of work that does not get done: what, since when, why."""
    stuck = db.session.scalars(select(StuckWork).order_by(StuckWork.kind, StuckWork.object_id)).all()
    given_up = db.session.scalars(
        select(Job).where(Job.done_at.is_(None), Job.tries >= MOST_TRIES).order_by(Job.id)
    ).all()
    return [
        *(
            f"{one.kind} {one.object_id} fails since {one.since:%Y-%m-%d %H:%M} UTC, {one.tries} times: {one.error}"
            for one in stuck
        ),
        *(f"job {one.id} ({one.kind}) was given up after {one.tries} tries: {one.last_error}" for one in given_up),
    ]
