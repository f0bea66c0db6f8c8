"""Replaying a review from its entries in the audit log, to find where a stored or exported one differs.

The first releases wrote less into an entry. What an entry does not say is not compared, and where it names no instant
of the action, its own instant stands for it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from govern.reviews.rules.clock import ReviewState

Entry = Mapping[str, Any]
"""The payload of an entry of the log (audit.rules.entries)."""
STARTED = "review.started"
PAUSED = "review.paused"
RESUMED = "review.resumed"
ANSWERED = "review.answered"
REACTED_LATE = "review.reacted_late"
WITHDRAWN = "review.withdrawn"
TOLD = "review.told"
EXTENDED = "review.extended"
TOOK_EFFECT = "review.took_effect"
LETTER_ADDED = "review.letter_added"
LETTER_CONFIRMED = "review.letter_confirmed"
LETTER_REFUSED = "review.letter_refused"
UNDO_ASKED = "review.undo_asked"
UNDO_REFUSED = "review.undo_refused"
LETTER_UNDONE = "review.letter_undone"
LETTER_COUNTED = "review.letter_counted"
OF_DATES = (TOLD, EXTENDED, TOOK_EFFECT)
OF_LETTERS = (LETTER_ADDED, LETTER_CONFIRMED, LETTER_REFUSED, UNDO_ASKED, UNDO_REFUSED, LETTER_UNDONE, LETTER_COUNTED)
ACTIONS = (STARTED, PAUSED, RESUMED, ANSWERED, REACTED_LATE, WITHDRAWN, *OF_DATES, *OF_LETTERS)
UNTOLD = {"told_to": "", "told_by": "", "extra_days": 0, "silence_agrees": True, "effective_at": None}
UNANSWERED = {"answered_at": None, "answered_by": "", "ground": None, "remark": "", "remedy": ""}
LONGEST_TRANSACTION = timedelta(hours=1)
"""An action and its entry are written in one transaction."""


@dataclass(frozen=True, slots=True)
class ApproximateInstant:
    """The instant of a log entry, standing in for that of an action which the entry does not name."""

    at: str

    def fits(self, stored: object) -> bool:
        """Return whether an action at this instant could have been logged by the entry."""
        if not isinstance(stored, str):
            return False
        return abs(datetime.fromisoformat(stored) - datetime.fromisoformat(self.at)) <= LONGEST_TRANSACTION


def differences(exported: Mapping[str, Any], entries: Sequence[Entry]) -> list[str]:
    """Return the names of the fields in which an exported review differs from its log entries (oldest first)."""
    review = {"letters": [], **exported}
    replayed = replay_entries(entries)
    # Whether a silent clock has run out depends on the day it is read, so the entries cannot say it.
    if review["state"] == ReviewState.DEEMED.value and replayed["silence_agrees"]:
        review["state"] = ReviewState.RUNNING.value
    different = []
    for name, logged in replayed.items():
        if name in review and not _agrees(review[name], logged):
            different.append(name.replace("_", " "))
    return different


def replay_entries(entries: Sequence[Entry]) -> dict[str, Any]:
    """Return the review as its log entries leave it, in the form of an export, with only the fields they speak of."""
    review: dict[str, Any] = {"withdrawn_at": None, "withdrawn_why": "", "questions": [], "late": [], "letters": []}
    review |= UNANSWERED | UNTOLD
    for entry in entries:
        _apply_entry(review, entry)
    answer = review.pop("answer", None)
    if answer is not None:
        review["state"] = answer
    elif review["withdrawn_at"] is not None:
        review["state"] = ReviewState.WITHDRAWN.value
    elif any(question["answered_at"] is None for question in review["questions"]):
        review["state"] = ReviewState.PAUSED.value
    elif review.get("notified_at") is None:
        review["state"] = ReviewState.UNTOLD.value
    else:
        review["state"] = ReviewState.RUNNING.value
    return review


def _apply_entry(review: dict[str, Any], entry: Entry) -> None:
    """Apply one log entry to a replayed review. What the entry names overrides what its author and time imply."""
    action = entry["action"]
    after = dict(entry["with"]["after"])
    at = ApproximateInstant(entry["at"])
    by = ", ".join(part for part in (entry["name"], entry["with"]["label"]) if part)
    if action == STARTED:
        _kind, review_id = entry["object"]
        after["department_id"] = after.pop("department")
        review |= {"id": int(review_id), "notified_at": at} | after
    elif action == ANSWERED:
        review |= {"answered_at": at, "answered_by": by} | after
    elif action == PAUSED:
        # Before 0.6.0, a question could take the place of an answer that was given by mistake.
        review |= {"answer": None, **UNANSWERED}
        review["questions"].append({"asked_at": at, "asked_by": by, "answered_at": None, "reply": ""} | after)
    elif action == RESUMED:
        review["ends_at"] = after.pop("ends_at")
        review["questions"][-1] |= {"answered_at": at, "answered_by": by} | after
    elif action == REACTED_LATE:
        review["late"].append({"at": at, "by": by} | after)
    elif action == WITHDRAWN:
        reason = after.pop("reason")
        review |= {"withdrawn_at": at, "withdrawn_why": reason} | after
    elif action in OF_DATES:
        review |= after
    elif action in OF_LETTERS:
        letters = {letter["id"]: letter for letter in [*review["letters"], after]}
        review["letters"] = list(letters.values())


def _agrees(stored: Any, logged: Any) -> bool:
    """Return whether a stored value agrees with the logged one. Of a dictionary, only the keys of both are compared."""
    if isinstance(logged, ApproximateInstant):
        return logged.fits(stored)
    if isinstance(logged, dict):
        return all(_agrees(stored[name], value) for name, value in logged.items() if name in stored)
    if isinstance(logged, list):
        return len(stored) == len(logged) and all(map(_agrees, stored, logged, strict=True))
    return bool(stored == logged)
