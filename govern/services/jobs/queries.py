"""Work done after requests that does not get done."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.local_time import time_here, zone_here
from govern.services.jobs.models import Job, StuckWork
from govern.services.jobs.rules import MOST_TRIES


def list_faults() -> list[str]:
    """Return one sentence for each piece of work that does not get done: what it is, since when, and why."""
    faults = []
    for work in db.session.scalars(select(StuckWork).order_by(StuckWork.kind, StuckWork.object_id)):
        since = f"{time_here(work.since):%Y-%m-%d %H:%M} {zone_here()}"
        faults.append(f"{work.kind} {work.object_id} fails since {since}, {work.tries} times: {work.error}")
    given_up = select(Job).where(Job.done_at.is_(None), Job.tries >= MOST_TRIES).order_by(Job.id)
    for job in db.session.scalars(given_up):
        faults.append(f"job {job.id} ({job.kind}) was given up after {job.tries} tries: {job.last_error}")
    return faults
