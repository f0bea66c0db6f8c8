"""Write the exports that people asked for, and remove the files that are no longer wanted.

This runs beside the worker's rounds, so no deadline waits for it. It takes the write lock only to note its progress.
"""

import fcntl
import shutil
import time
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from flask import current_app
from sqlalchemy import update

from govern import database
from govern.full_export.handlers.archive import write_archive
from govern.full_export.queries.exports import get_folder, list_kept_exports, path_of
from govern.full_export.rules.access import may_fetch_export, scope_of
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.signed_in import find_actor
from govern.services.cluster.queries import in_cluster_language
from govern.services.files.models import ExportJob

LOCK = "lock"
SECONDS_BETWEEN_NOTES = 1


class _StoppedError(Exception):
    """The export was deleted, or the worker has to end. In that case the next one begins it again."""


def write_requested(go_on: Callable[[], bool]) -> None:
    folder = get_folder()
    if not folder.exists() and not _read(list_kept_exports):
        return
    folder.mkdir(mode=0o700, exist_ok=True)
    with (folder / LOCK).open("ab") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:  # another worker is at it
            return
        exports = _read(list_kept_exports)
        finished = {path_of(export) for export in exports if export.ended_at is not None}
        _remove_all_but(folder, finished | {folder / LOCK})
        for export in exports:
            if export.ended_at is None:
                _write_or_fail(export, go_on)


def _remove_all_but(folder: Path, kept: set[Path]) -> None:
    for path in set(folder.iterdir()) - kept:
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()


def _write_or_fail(export: ExportJob, go_on: Callable[[], bool]) -> None:
    try:
        _write(export, go_on)
    except _StoppedError:
        return
    except OSError as error:
        _end(
            export,
            _("The server could not write the file: %(why)s. Tell the person who runs the server.", why=error.strerror),
        )
        raise
    except Exception:
        _end(export, _("Something went wrong on the server. Tell the person who runs it."))
        raise


def _write(export: ExportJob, go_on: Callable[[], bool]) -> None:
    actor = _read(lambda: find_actor(export.user_id, export.hat_key))
    if actor is None or not may_fetch_export(actor, export):
        _end(export, _("You no longer have the role you used to request this export."))
        return
    next_note_at = 0.0

    def note_progress(done: int, total: int) -> None:
        nonlocal next_note_at
        if not go_on():
            raise _StoppedError
        if done < total and time.monotonic() < next_note_at:
            return
        if not _store(export, done=done, total=total):
            raise _StoppedError
        next_note_at = time.monotonic() + SECONDS_BETWEEN_NOTES

    with TemporaryDirectory(dir=get_folder()) as scratch:
        unfinished = Path(scratch) / "export.zip"
        with unfinished.open("wb") as out:
            faults = write_archive(out, actor, scope_of(export), scratch=Path(scratch), progress=note_progress)
        unfinished.replace(path_of(export))
    if faults:
        _end(export, _("Some files could not be created. The index in the ZIP file lists them and gives the reasons."))
    else:
        _end(export, "")


def _end(export: ExportJob, fault: str) -> None:
    _store(export, ended_at=clock.now(), fault=_read(lambda: in_cluster_language(fault)))


def _store(export: ExportJob, **values: Any) -> bool:
    """Change an export, and return True, unless it has been deleted meanwhile."""
    statement = update(ExportJob).where(ExportJob.id == export.id, ExportJob.ended_at.is_(None))
    with database.short_write() as connection:
        return connection.execute(statement.values(values)).rowcount > 0


def _read[T](query: Callable[[], T]) -> T:
    """Run a query in a reading transaction that ends at once."""
    with database.in_mode(database.READ), current_app.app_context():
        return query()
