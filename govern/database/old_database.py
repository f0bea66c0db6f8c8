"""The SQLite file that a move to PostgreSQL leaves behind. A note in the instance folder says where it lies."""

from pathlib import Path

from govern import config
from govern.kernel.errors import RuleBrokenError

MOVED_FROM = "moved-from"


def note_old_database(instance: Path, path: Path) -> None:
    config.write_private(instance / MOVED_FROM, f"{path}\n")


def find_old_database(instance: Path) -> Path | None:
    """Return the old file until somebody deletes it."""
    note = instance / MOVED_FROM
    if not note.exists():
        return None
    path = Path(note.read_text().strip())
    return path if path.exists() else None


def check_not_moved(settings: config.Settings) -> None:
    """Refuse to work on the old file: it lacks all that happened since, and would give its numbers a second time."""
    old = find_old_database(settings.instance)
    if old is not None and settings.database_url == f"sqlite:///{old}":
        raise RuleBrokenError(
            f"{old} was moved to PostgreSQL, but GOVERN_DATABASE_URL no longer names that. Set it again. "
            f"To go back to the old file and lose everything since the move, delete {settings.instance / MOVED_FROM}."
        )
