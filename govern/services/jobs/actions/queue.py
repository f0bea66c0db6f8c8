"""Queue jobs, and run those that are due."""

import time
from collections.abc import Mapping
from datetime import datetime
from functools import cache, partial
from json import dumps, loads
from typing import Any, NamedTuple

import structlog
from sqlalchemy import delete, or_, select, update

from govern import database
from govern.database import compiled
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.local_time import time_here
from govern.services.jobs import signals
from govern.services.jobs.models import Job, Submission
from govern.services.jobs.rules import (
    KEPT_DONE,
    KEPT_SUBMISSIONS,
    LEASE,
    MOST_TRIES,
    Finish,
    describe_error,
    wait_before_next,
)

log = structlog.get_logger()
SECONDS_A_ROUND = 20


class LeaseLostError(Exception):
    """Another worker took the job over while this one was at it; what this one did is rolled back."""


def enqueue(
    key: str,
    kind: str,
    arguments: Mapping[str, Any],
    *,
    run_at: datetime | None = None,
    work: compiled.Work | None = None,
) -> None:
    """Queue one job in the caller's transaction; nothing happens when ``key`` was queued before, done or not.

    ``arguments`` must be plain JSON values; ``run_at`` is the earliest instant (default: now). ``work``: a writing
    transaction to use instead of the session's.
    """
    values = {
        "key": key,
        "kind": kind,
        "arguments": dumps(dict(arguments)),
        "run_at": run_at or clock.now(),
        "tries": 0,
        "last_error": "",
    }
    _queueing(db.engine.dialect.name).run(values, work)


@cache
def _queueing(_engine: str) -> compiled.Compiled:
    statement = database.upsert_into(Job.__table__).on_conflict_do_nothing(index_elements=["key"])
    return compiled.Compiled(statement, ("key", "kind", "arguments", "run_at", "tries", "last_error"))


class _ClaimedJob(NamedTuple):
    """A job that belongs to this worker until ``lease``. ``tries`` includes this one."""

    id: int
    kind: str
    arguments: dict[str, Any]
    tries: int
    lease: datetime


def run_chains() -> int:
    """Run the due jobs and those that they queue in turn, for some seconds, and return how many were done."""
    deadline = time.monotonic() + SECONDS_A_ROUND
    total = 0
    while True:
        done = run_due()
        total += done
        if not done or time.monotonic() >= deadline:
            return total


def free_abandoned() -> None:
    """End all leases, so that the jobs of a dead worker begin again at once. For the only worker, as it starts."""
    with database.short_write() as connection:
        connection.execute(
            update(Job).where(Job.done_at.is_(None), Job.leased_until.is_not(None)).values(leased_until=None)
        )


def run_due(limit: int = 20) -> int:
    """Run up to ``limit`` due jobs, each in a transaction of its own, and return how many were done.

    This is for the worker: it commits by itself, and must not be called inside a transaction.
    """
    done = 0
    for job in _claim(limit):
        try:
            _do(job.id, job.kind, job.arguments, job.lease)
            done += 1
        except Exception as error:  # one failing job must not stop the others
            db.session.rollback()
            log.warning("job failed", job=job.id, kind=job.kind, error=describe_error(error))
            _put_back(job.id, job.tries, job.lease, error)
    return done


def _due(now: datetime) -> Any:
    free = or_(Job.leased_until.is_(None), Job.leased_until < now)
    return (Job.done_at.is_(None), Job.run_at <= now, Job.tries < MOST_TRIES, free)


def _claim(limit: int) -> list[_ClaimedJob]:
    """Take up to ``limit`` due jobs for this worker, the oldest first."""
    now = clock.now()
    # An idle worker asks often, and must not take the write lock each time.
    with database.short_read() as connection:
        if connection.execute(select(Job.id).where(*_due(now)).limit(1)).first() is None:
            return []
    lease = now + LEASE
    with database.short_write() as connection:
        due = select(Job.id, Job.kind, Job.arguments, Job.tries).where(*_due(now)).order_by(Job.run_at, Job.id)
        # SKIP LOCKED: another worker's claim is passed over. SQLite has one writer at a time and ignores the clause.
        rows = connection.execute(due.limit(limit).with_for_update(skip_locked=True)).all()
        claimed = update(Job).where(Job.id.in_([row.id for row in rows]))
        connection.execute(claimed.values(leased_until=lease, tries=Job.tries + 1))
    return [
        _ClaimedJob(id=row.id, kind=row.kind, arguments=loads(row.arguments), tries=row.tries + 1, lease=lease)
        for row in rows
    ]


def _do(job_id: int, kind: str, arguments: dict[str, Any], lease: datetime) -> None:
    """Run one job, and commit its effect together with its being done; LeaseLostError if it is no longer ours."""
    finish = _prepared(kind, arguments)
    still_ours = update(Job).where(Job.id == job_id, Job.done_at.is_(None), Job.leased_until == lease)
    # First of all, so that a second worker with the same job waits here and then finds it done.
    marked = db.session.execute(
        still_ours.values(done_at=clock.now(), leased_until=None, last_error="").returning(Job.id)
    )
    if marked.first() is None:
        raise LeaseLostError
    finish()
    db.session.commit()


def _prepared(kind: str, arguments: dict[str, Any]) -> Finish:
    """Return what is to be done in the job's own transaction. A slow job does its reading here, without the lock."""
    work = signals.jobs.find(kind) or signals.daily_jobs.find(kind)
    if work is not None:
        return partial(work, arguments)
    slow_work = signals.slow_jobs.find(kind)
    if slow_work is None:
        raise RuntimeError(f"nobody does jobs of kind {kind!r}")
    database.set_mode(database.READ)
    try:
        return slow_work(arguments)
    finally:
        db.session.rollback()
        database.set_mode(database.WRITE)


def _put_back(job_id: int, tries: int, lease: datetime, error: Exception) -> None:
    """Let a failed job be tried again later, unless another worker has taken it over."""
    with database.short_write() as connection:
        connection.execute(
            update(Job)
            .where(Job.id == job_id, Job.leased_until == lease)
            .values(leased_until=None, run_at=clock.now() + wait_before_next(tries), last_error=describe_error(error))
        )


def forget_done(_arguments: Mapping[str, Any]) -> None:
    """Daily job: delete jobs done a month ago, and what forms made before that."""
    db.session.execute(delete(Job).where(Job.done_at < clock.now() - KEPT_DONE))
    db.session.execute(delete(Submission).where(Submission.at < clock.now() - KEPT_SUBMISSIONS))


def plan_daily() -> None:
    """Queue today's run of every job that is done once a day; for the worker, in the caller's transaction."""
    # The cluster's day: a status or a merger takes effect at its midnight, and the jobs ask which day it is there.
    day = time_here(clock.now()).date().isoformat()
    wanted = {f"daily:{kind}:{day}": kind for kind in signals.daily_jobs.all()}
    with database.short_read() as connection:
        planned = set(connection.scalars(select(Job.key).where(Job.key.in_(wanted))))
    for key in sorted(wanted.keys() - planned):
        enqueue(key, wanted[key], {})
