"""What a year of the cluster consists of, and how far each part is. Pure."""

from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

AHEAD = timedelta(days=60)
"""How long before its day a part is to do."""
PAST = timedelta(days=365)
"""What is late by more has not happened, and nobody is asked for it any more."""


class Topic(StrEnum):
    """A part of the year."""

    BUDGET = "budget"
    FIGURES = "figures"
    INVOICES = "invoices"
    ACCOUNTS = "accounts"
    ASSEMBLY = "assembly"
    TERMS = "terms"
    INTERESTS = "interests"


class PartState(StrEnum):
    """How far a part is."""

    DONE = "done"
    LATE = "late"
    TO_DO = "to_do"
    LATER = "later"
    MISSED = "missed"


@dataclass(frozen=True, slots=True)
class Part:
    """A part of a year with its day; ``count`` of ``whole`` are done.

    ``on``, ``key``, ``title``: day and meeting of an assembly; ``count`` says then whether it is called.
    """

    topic: Topic
    due_on: date
    done: bool
    count: int = 0
    whole: int = 0
    on: date | None = None
    key: int | None = None
    title: str = ""

    def state(self, today: date) -> PartState:
        """What it is on ``today``."""
        if self.done:
            return PartState.DONE
        if self.due_on < today - PAST:
            return PartState.MISSED
        called = self.topic is Topic.ASSEMBLY and self.count  # its minutes wait for corrections, or for the next one
        if self.due_on < today and not called:
            return PartState.LATE
        return PartState.TO_DO if self.due_on <= today + AHEAD else PartState.LATER
