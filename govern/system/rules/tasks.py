"""What the worker can be asked to do, and the steps that it shows."""

from datetime import timedelta
from enum import StrEnum

from govern.kernel.messages import gettext as _

FOLDER = ".downloads"
"""Inside the instance folder. The worker deletes whatever else is in it."""
DOWNLOAD_KEPT = timedelta(days=1)


class TaskKind(StrEnum):
    BACKUP = "backup"
    DOWNLOAD = "download"
    CHECK = "check"


class Step(StrEnum):
    WAITING = "waiting"
    COPYING = "copying"
    CHECKING = "checking"
    WRITING = "writing"
    ENCRYPTING = "encrypting"


STEP_NAMES = {
    Step.WAITING: _("Waiting to start"),
    Step.COPYING: _("Copying the database"),
    Step.CHECKING: _("Checking the records"),
    Step.WRITING: _("Creating the file"),
    Step.ENCRYPTING: _("Encrypting the file"),
}
_PERCENT_AT_START = {Step.WAITING: 0, Step.COPYING: 5, Step.CHECKING: 15, Step.WRITING: 80, Step.ENCRYPTING: 95}


def percent_done(step: Step, share: float) -> int:
    """Return how far a task is, when ``share`` of this step is done."""
    start = _PERCENT_AT_START[step]
    end = min((percent for percent in _PERCENT_AT_START.values() if percent > start), default=100)
    return start + int(share * (end - start))
