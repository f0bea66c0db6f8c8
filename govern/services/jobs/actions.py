"""Queue work, and do what is due."""

import time
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime
from functools import cache, partial
from json import dumps, loads
from typing import Any

import structlog
from sqlalchemy import delete, or_, select, update

from govern import compiled, database
from govern.extensions import db
from govern.kernel import clock
from govern.services.jobs import signals
from govern.services.jobs.models import Job, StuckWork, Submission
from govern.services.jobs.rules import KEPT_DONE, KEPT_SUBMISSIONS, LEASE, MOST_TRIES, told, wait_before_next

log = structlog.get_logger()
Work = Callable[[dict[str, Any]], object]
Finish = Callable[[], object]
SlowWork = Callable[[dict[str, Any]], Finish]
"""Work that takes seconds: it reads and computes without holding the write lock, and returns what is to be written."""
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


def run_chains() -> int:
    """Do what is due and what that queues in turn, for some seconds; returns how many jobs were done."""
    done, until = 0, time.monotonic() + SECONDS_A_ROUND
    while (ran := run_due()) and time.monotonic() < until:
        done += ran
    return done + ran


def free_abandoned() -> None:
    """Let jobs begin again at once that a worker had when it ended; for the only worker, before it does anything."""
    with database.short_write() as connection:
        connection.execute(
            update(Job).where(Job.done_at.is_(None), Job.leased_until.is_not(None)).values(leased_until=None)
        )


def run_due(limit: int = 20) -> int:
    """Do up to ``limit`` jobs that are due, each in a transaction of its own; returns how many were done.

    For the worker: commits by itself, and must not be called inside a transaction.
    """
    done = 0
    for job_id, kind, arguments, tries, lease in _claim(limit):
        try:
            _do(job_id, kind, arguments, lease)
            done += 1
        except Exception as error:  # one failing job must not stop the others
            db.session.rollback()
            log.warning("job failed", job=job_id, kind=kind, error=told(error))
            _put_back(job_id, tries, lease, error)
    return done


def _due(now: datetime) -> Any:
    free = or_(Job.leased_until.is_(None), Job.leased_until < now)
    return (Job.done_at.is_(None), Job.run_at <= now, Job.tries < MOST_TRIES, free)


def _claim(limit: int) -> list[tuple[int, str, dict[str, Any], int, datetime]]:
    """Take jobs for this worker: (id, kind, arguments, tries so far, end of the lease)."""
    now = clock.now()
    with database.short_read() as connection:  # an idle worker asks often and must not take the write lock each time
        if connection.execute(select(Job.id).where(*_due(now)).limit(1)).first() is None:
            return []
    lease = now + LEASE
    with database.short_write() as connection:
        # SKIP LOCKED: another worker's claim is passed over. SQLite has one writer at a time and ignores the clause.
        wanted = select(Job.id, Job.kind, Job.arguments, Job.tries).where(*_due(now))
        rows = connection.execute(
            wanted.order_by(Job.run_at, Job.id).limit(limit).with_for_update(skip_locked=True)
        ).all()
        taken = update(Job).where(Job.id.in_([row.id for row in rows])).values(leased_until=lease, tries=Job.tries + 1)
        connection.execute(taken)
    return [(row.id, row.kind, loads(row.arguments), row.tries + 1, lease) for row in rows]


def _do(job_id: int, kind: str, arguments: dict[str, Any], lease: datetime) -> None:
    finish = _prepared(kind, arguments)
    mine = (Job.id == job_id, Job.done_at.is_(None), Job.leased_until == lease)
    # First of all, so that a second worker with the same job waits here and then finds it done.
    held = db.session.execute(
        update(Job).where(*mine).values(done_at=clock.now(), leased_until=None, last_error="").returning(Job.id)
    ).first()
    if held is None:
        raise LeaseLostError
    finish()
    db.session.commit()


def _prepared(kind: str, arguments: dict[str, Any]) -> Finish:
    """What is left to be done in the job's own transaction."""
    if work := signals.jobs.find(kind) or signals.daily_jobs.find(kind):
        return partial(work, arguments)
    if (slow := signals.slow_jobs.find(kind)) is None:
        raise RuntimeError(f"nobody does jobs of kind {kind!r}")
    database.set_mode(database.READ)
    try:
        return slow(arguments)
    finally:
        db.session.rollback()
        database.set_mode(database.WRITE)


def _put_back(job_id: int, tries: int, lease: datetime, error: Exception) -> None:
    with database.short_write() as connection:
        connection.execute(
            update(Job)
            .where(Job.id == job_id, Job.leased_until == lease)
            .values(leased_until=None, run_at=clock.now() + wait_before_next(tries), last_error=told(error))
        )


def forget_done(_arguments: Mapping[str, Any]) -> None:
    """Daily job: delete jobs done a month ago, and what forms made before that."""
    db.session.execute(delete(Job).where(Job.done_at < clock.now() - KEPT_DONE))
    db.session.execute(delete(Submission).where(Submission.at < clock.now() - KEPT_SUBMISSIONS))


def plan_daily() -> None:
    """Queue today's run of every job that is done once a day (UTC); for the worker, in the caller's transaction."""
    day = clock.now().date().isoformat()
    wanted = {f"daily:{kind}:{day}": kind for kind in signals.daily_jobs.all()}
    with database.short_read() as connection:
        planned = set(connection.scalars(select(Job.key).where(Job.key.in_(wanted))))
    for key in sorted(wanted.keys() - planned):
        enqueue(key, wanted[key], {})


def find_made(key: str) -> int | None:
    """What a form with this key made when it was sent first, or None; ask behind the lock that making it takes.

    ``key``: ``rules.submission_key``, or "" for what was not sent by a form.
    """
    return db.session.scalar(select(Submission.object_id).where(Submission.key == key)) if key else None


def note_made(key: str, object_id: int) -> None:
    """Keep what a form made, in the caller's transaction; IntegrityError when the same form made something already."""
    if key:
        db.session.add(Submission(key=key, object_id=object_id, at=clock.now()))
        db.session.flush()


def do_each(kind: str, ids: Iterable[int], act: Callable[[int], object]) -> int:
    """``act`` on every object, each in a transaction of its own; returns how many succeeded.

    One that fails is logged, kept as stuck (``govern doctor`` names it) and does not stop the others; the next round
    tries it again. For the worker: commits by itself, so nothing of a caller's transaction may be left open.
    """
    wanted = list(ids)
    db.session.commit()
    stuck = _stuck(kind)
    done = 0
    for object_id in wanted:
        try:
            act(object_id)
            if object_id in stuck:
                db.session.execute(delete(StuckWork).where(*_this(kind, object_id)))
            db.session.commit()
            done += 1
        except Exception as error:  # one that fails must not stop the others
            db.session.rollback()
            log.exception("work failed", kind=kind, object=object_id)
            _note_stuck(kind, object_id, error)
    _forget_gone(kind, stuck.difference(wanted))
    return done


def _this(kind: str, object_id: int) -> Any:
    return (StuckWork.kind == kind, StuckWork.object_id == object_id)


def _stuck(kind: str) -> set[int]:
    with database.short_read() as connection:
        return set(connection.scalars(select(StuckWork.object_id).where(StuckWork.kind == kind)))


def _forget_gone(kind: str, gone: Iterable[int]) -> None:
    """What is no longer due was done by somebody else."""
    for object_id in gone:
        with database.short_write() as connection:
            connection.execute(delete(StuckWork).where(*_this(kind, object_id)))


def _note_stuck(kind: str, object_id: int, error: Exception) -> None:
    now = clock.now()
    values = {"kind": kind, "object_id": object_id, "since": now, "last_at": now, "tries": 1, "error": told(error)}
    again = {"last_at": now, "tries": StuckWork.tries + 1, "error": told(error)}
    statement = database.upsert_into(StuckWork).values(**values)
    with database.short_write() as connection:
        connection.execute(statement.on_conflict_do_update(index_elements=["kind", "object_id"], set_=again))
