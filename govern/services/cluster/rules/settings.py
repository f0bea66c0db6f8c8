"""The cluster's settings: who changes them, which extras there are, and what a department must meet."""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

HIGHEST_NUMBER = 99_999
"""The highest number of an invoice or a decision from which a year can be continued."""


class Extra(StrEnum):
    """A part of Govern that a small cluster does without. It shows nowhere until it is switched on or has data."""

    STANDARDS = "standards"
    BUDGETS = "budgets"
    BOOKS = "books"
    MINISTRIES = "ministries"
    COLLEGES = "colleges"
    WEIGHTS = "weights"
    DIRECT_DEBITS = "direct_debits"
    PATIENTS = "patients"


def may_change_settings(actor: Actor, *_: object) -> bool:
    """The secretariat may change the settings of the cluster, such as its name, holidays and departments."""
    return actor.is_staff


def tidy_spaces(text: str) -> str:
    """Remove the spaces around a text, and reduce those inside it to single ones."""
    return " ".join(text.split())


def check_department_end(ended_on: date | None, posts: Sequence[str], reason: str) -> None:
    """Refuse to end a department twice, without a reason, or while it has liaisons (``posts``, by name)."""
    if ended_on is not None:
        raise RuleBrokenError(_("This department's role ended on %(day)s.", day=ended_on))
    if posts:
        raise RuleBrokenError(
            _("End the appointments of this department's liaisons first: %(names)s.", names=list(posts))
        )
    if not reason.strip():
        raise RuleBrokenError(_("Explain why the department no longer reviews decisions."))


class Past(StrEnum):
    """What the secretary has said of the time before Govern. It is stored with the steps that were skipped."""

    NONE = "is_new"
    MOVING_IN = "moving_in"
    MOVED_IN = "moved_in"
