"""Ask the worker for a backup, a download or a check."""

from pathlib import Path

from sqlalchemy import delete

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.installation.queries import awaits_confirmation
from govern.services.audit.actions import record
from govern.system.models import SystemTask
from govern.system.queries.keys import explain_no_download, find_recovery_key
from govern.system.queries.tasks import find_download_file
from govern.system.rules.keys import RecoveryKey
from govern.system.rules.tasks import Step, TaskKind


def ask_for(kind: TaskKind) -> None:
    """Queue a task, unless one of its kind is under way."""
    if kind is TaskKind.DOWNLOAD:
        get_key_for_download()
    if kind is TaskKind.BACKUP and awaits_confirmation():
        # It may be a trial, whose backups must not push out those of the original.
        raise RuleBrokenError(
            _("This is a restored copy. First go to the home page and confirm that it replaces the original.")
        )
    fresh = {"asked_at": clock.now(), "step": Step.WAITING, "percent": 0, "ended_at": None, "fault": ""}
    statement = database.upsert_into(SystemTask).values(kind=kind, **fresh)
    has_ended = SystemTask.ended_at.is_not(None)
    db.session.execute(statement.on_conflict_do_update(index_elements=["kind"], set_=fresh, where=has_ended))


def get_key_for_download() -> RecoveryKey:
    """Return the key to which a download is encrypted; RuleBrokenError while none may be made."""
    key = find_recovery_key()
    refusal = explain_no_download(key)
    if refusal or key is None:
        raise RuleBrokenError(refusal)
    return key


def hand_out_download(actor: Actor) -> Path:
    """Log that the actor takes the download, and return its file."""
    key = get_key_for_download()
    task = db.session.get(SystemTask, TaskKind.DOWNLOAD)
    file = find_download_file(task, key)
    if task is None or file is None:
        raise RuleBrokenError(_("That file is no longer available. Prepare a new one."))
    after = {"file": task.file, "sha256": task.sha256, "public": key.public}
    record(actor, "backup.downloaded", "backup", task.sha256[:16], after=after)
    return file


def discard_download() -> None:
    """Something was erased from the record, and the download may still hold it. The worker removes the file."""
    db.session.execute(delete(SystemTask).where(SystemTask.kind == TaskKind.DOWNLOAD))


def forget_tasks() -> None:
    """This is a restored copy, which may hold the very task that made it, half done."""
    db.session.execute(delete(SystemTask))
