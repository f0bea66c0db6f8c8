"""A mail on its way out: its kind, its letterhead and its enclosure."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

WIPED = "(The text is not kept: it held a way to sign in.)"
WIPED_COLUMNS = {"text": WIPED, "button": "", "layout": ""}
"""What is left of the words of a mail that holds a way to sign in."""


class MailKind(StrEnum):
    """The mails that a person can switch off. All others tell what the law or the by-laws require."""

    VOTES = "votes"
    TASKS = "tasks"
    RESULTS = "results"


def one_line(text: str) -> str:
    """Return ``text`` without line breaks, as headers need it."""
    return " ".join(text.split())


@dataclass(frozen=True, slots=True)
class DueMail:
    """A mail this worker has claimed until ``lease``; ``tries`` counts this attempt."""

    id: int
    key: str
    to: str
    subject: str
    text: str
    button: str
    layout: str
    language: str
    secret: bool
    created_at: datetime
    tries: int
    unsubscribe: str
    enclosure: str
    lease: datetime
    reader: str = ""
    """The name that stands before the subject, where several people share the mailbox."""
    premise: str = ""


@dataclass(frozen=True, slots=True)
class Enclosure:
    """A file that goes with a mail; ``media_type`` such as application/pdf."""

    name: str
    media_type: str
    content: bytes
    is_partial: bool = False
    """It stands for several documents that the mail names, and one of them is gone."""


@dataclass(frozen=True, slots=True)
class Letterhead:
    """Who writes: the cluster's name, where answers go, and its logo (PNG)."""

    name: str = ""
    answers_to: str = ""
    logo: bytes | None = None
    last_gap: str = ""
    """Names the last gap that a restore has left in the record, if there is one."""
