"""What making a backup and restoring one have in common: the files of an installation, and the check of a copy."""

import os
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from tempfile import mkdtemp

from govern.cli import databases
from govern.cli.application import COMMAND_LINE
from govern.cli.archives import UNFINISHED, remove_unfinished, unfinished_name
from govern.cli.checking import run_checks
from govern.cli.locks import RUNNING, WORKING, locked_folder
from govern.database.old_database import MOVED_FROM, find_old_database
from govern.full_export.rules.access import FOLDER as EXPORTS
from govern.system.rules.tasks import FOLDER as DOWNLOADS
lazy from govern.services.audit.actions import record

SECRET_VARIABLE = "GOVERN_SECRET_KEY"  # noqa: S105 - the name of a variable
DATABASE_VARIABLE = "GOVERN_DATABASE_URL"
SET_ASIDE_PREFIX = "before-restore-"
BEFORE_UPGRADE = "before-upgrade-"
WORK_PREFIX = ".restore-"
_WRITING = "writing-to"


def list_flaws() -> list[str]:
    """The one check of a copy, when it is made and when it is restored."""
    return [str(fault) for finding in run_checks() for fault in finding.faults]


def record_backup(action: str, digest: str, after: dict[str, object]) -> None:
    record(COMMAND_LINE, action, "backup", digest[:16], after={"sha256": digest} | after)


@contextmanager
def work_folder(folder: Path) -> Iterator[Path]:
    """A private folder beside what is copied, so that moving is renaming; gone afterwards.

    Those of processes that were killed go first: each holds a whole database, which no erasure would ever reach.
    """
    with ExitStack() as held:
        # One at a time, so that nobody takes a new folder for abandoned before it is locked.
        with locked_folder(folder):
            _remove_abandoned(folder)
            work = Path(mkdtemp(prefix=WORK_PREFIX, dir=folder))
            held.enter_context(locked_folder(work))
        held.callback(shutil.rmtree, work, ignore_errors=True)
        yield work


def note_unfinished(work: Path, target: Path) -> None:
    """Leave word of the file that is about to be written, wherever that is, for whoever finds ``work`` abandoned."""
    (work / _WRITING).write_bytes(bytes(unfinished_name(target).absolute()))


def _remove_abandoned(folder: Path) -> None:
    for work in folder.glob(f"{WORK_PREFIX}*"):
        # It is in use, or its owner has just removed it.
        with suppress(BlockingIOError, FileNotFoundError, NotADirectoryError), locked_folder(work, wait=False):
            if (work / _WRITING).exists():
                remove_unfinished(Path(os.fsdecode((work / _WRITING).read_bytes())))
            shutil.rmtree(work)


def list_installation_files(folder: Path, database: databases.Database) -> list[Path]:
    """Return the installation's files, without the database, locks, exports, and what restores and upgrades leave."""
    database_files = database.paths() | {folder / MOVED_FROM}
    old_database = find_old_database(folder)
    if old_database:
        database_files |= databases.of_url(f"sqlite:///{old_database}").paths()
    files = []
    for path in sorted(folder.rglob("*")):
        if not path.is_file() or path.is_symlink():
            continue
        if path in database_files or path.name in {RUNNING, WORKING}:
            continue
        top_folder = path.relative_to(folder).parts[0]
        if path.suffix != UNFINISHED and not top_folder.startswith(
            (SET_ASIDE_PREFIX, BEFORE_UPGRADE, WORK_PREFIX, EXPORTS, DOWNLOADS)
        ):
            files.append(path)
    return files
