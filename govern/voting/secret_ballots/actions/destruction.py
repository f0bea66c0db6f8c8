"""Destroying sealed ballots and keys, once the ballots are opened or their vote is withdrawn.

Deleting a row leaves its bytes in freed pages and in the write-ahead log, so the files are rewritten too. That happens
outside any transaction, and is repeated until it succeeds. On SQLite the log is moved into the database and truncated,
the file is rewritten, and the log is truncated again. On PostgreSQL the two tables are rewritten; its own write-ahead
log, replicas and archives are beyond our reach (docs/explanation/secret-ballots.md).
"""

from typing import Any

import structlog
from sqlalchemy import delete, update

from govern.database.sqlite import queues
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.services.audit.actions import record
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.secret_ballots.models import BallotBox, KeyHolder, SealedBallot
from govern.voting.secret_ballots.queries.boxes import list_undestroyed
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import VoteKind


def delete_sealed_ballots_and_key(vote_id: int) -> None:
    """Delete the sealed ballots of a vote and every share of its key.

    The salts and public keys of the passphrases stay while an election may still need a further ballot.
    """
    vote = get_vote(vote_id)
    undecided = vote.kind is VoteKind.OPTIONS and vote.declared_at is None and vote.withdrawn_at is None
    if db.engine.dialect.name == "sqlite":
        # This makes SQLite overwrite what it frees.
        db.session.connection().exec_driver_sql("PRAGMA secure_delete=ON")
    db.session.execute(delete(SealedBallot).where(SealedBallot.vote_id == vote_id))
    emptied = {"share": "", "given": ""}
    if not (undecided and terms_of(vote).has_further_ballots):
        emptied |= {"salt": "", "public_key": ""}
    db.session.execute(update(KeyHolder).where(KeyHolder.vote_id == vote_id).values(**emptied))


log = structlog.get_logger()


def destroy_remains() -> int:
    """Wipe opened boxes and withdrawn votes from the database's files, and return for how many votes that was done.

    The worker calls this. Only success is recorded, so after a crash, or with a reader in the way, it starts again in
    the next round.
    """
    waiting = list_undestroyed()
    db.session.rollback()
    if not waiting:
        return 0
    # Nothing of a withdrawn vote has been deleted yet.
    for vote_id in waiting:
        delete_sealed_ballots_and_key(vote_id)
    db.session.commit()
    if not _rewrite_database_files():
        return 0
    db.session.execute(update(BallotBox).where(BallotBox.vote_id.in_(waiting)).values(destroyed_at=clock.now()))
    for vote_id in waiting:
        record(SYSTEM, "sealed_ballots.destroyed", "vote", vote_id)
    db.session.commit()
    return len(waiting)


def _rewrite_database_files() -> bool:
    """Rewrite the files of the database, and return whether nothing that was deleted is left in them."""
    borrowed = db.engine.raw_connection()
    driver: Any = borrowed.dbapi_connection
    try:
        if db.engine.dialect.name == "sqlite":
            borrowed.info["reading"] = False  # the begin listener sets query_only again for the next reader
            return _rewrite_sqlite(driver)
        _rewrite_postgresql(driver)
        return True
    finally:
        borrowed.close()


def _rewrite_sqlite(driver: Any) -> bool:
    """Rewrite the database file and empty its write-ahead log. Return False if a reader kept old pages alive."""
    # Every checkpoint takes its turn among the writers: up to SQLite 3.51.2, one beside a commit can lose pages.
    queue = queues[db.engine]
    queue.take(id(driver))
    try:
        if _has_old_reader(driver):
            # A full export may read for minutes. Waiting for it with the write lock in hand would stop every writer.
            log.info("old pages of the database are still being read; their removal is tried again")
            return False
        driver.execute("PRAGMA query_only=OFF")
        driver.execute("PRAGMA secure_delete=ON")
        emptied_before = _truncate_log(driver)
        driver.execute("VACUUM")
        emptied_after = _truncate_log(driver)
    finally:
        queue.drop(id(driver))
    if emptied_before and emptied_after:
        return True
    log.info("old pages of the database are still being read; their removal is tried again")
    return False


def _has_old_reader(driver: Any) -> bool:
    """Tell, without waiting, whether somebody still reads the database as it was before the last change."""
    _busy, pages, moved = driver.execute("PRAGMA wal_checkpoint(PASSIVE)").fetchone()
    return bool(moved < pages)


def _truncate_log(driver: Any) -> bool:
    """Move SQLite's write-ahead log into the database, and return whether no reader was in the way."""
    busy, _pages, _moved = driver.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()
    return not busy


def _rewrite_postgresql(driver: Any) -> None:
    driver.autocommit = True
    try:
        for table in (SealedBallot.__tablename__, KeyHolder.__tablename__):
            driver.execute(f"VACUUM (FULL) {table}")
    finally:
        driver.autocommit = False
