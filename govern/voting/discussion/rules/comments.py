"""Until when comments count, and what they and their answers must say. Late ones are kept for the next review."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.rules.lifecycle import VoteState, last_day

EDIT_MINUTES = 15
LONGEST_COMMENT = 10_000
LONGEST_REASON = 2000
MOST_GRACE = 60
CLAUSE_GONE = _(
    "This clause was changed or deleted while you were writing. "
    "Copy your text, then go back to the discussion and choose the clause again."
)


class Disposition(StrEnum):
    ACCEPTED = "accepted"
    PARTLY = "partly"
    REJECTED = "rejected"
    NOTED = "noted"


class StoredComment(Protocol):
    """What the rules need of a comment: who wrote it, and when."""

    user_id: int
    written_at: datetime


def may_edit_comment(actor: Actor, comment: StoredComment, now: datetime) -> bool:
    """Authors may change their comment for a quarter of an hour. The earlier words stay on record."""
    return comment.user_id == actor.user_id and now < comment.written_at + timedelta(minutes=EDIT_MINUTES)


@dataclass(frozen=True, slots=True)
class Window:
    """Until when comments count. ``closes_at``: the first instant that is too late; None = until the vote opens.

    ``grace_at``: the same for a liaison.
    """

    closes_at: datetime | None
    grace_at: datetime | None


def window_of(
    announced_at: datetime | None, terms: Terms, zone: str, *, later: datetime | None = None, grace_days: int = 0
) -> Window:
    """Return until when comments count: to the end of the by-law's consultation, in the time zone ``zone``.

    ``later`` is an end that the secretariat has set, which can lengthen the consultation but never shorten it.
    Liaisons get ``grace_days`` more.
    """
    ends = []
    if later is not None:
        ends.append(later)
    if announced_at is not None and terms.consultation_days:
        # The day of the notice is the first day of the consultation.
        first_day = clock.local_day(announced_at, zone)
        ends.append(clock.end_of_day(first_day + timedelta(days=terms.consultation_days - 1), zone))
    if not ends:
        return Window(None, None)
    closes_at = max(ends)
    if not grace_days:
        return Window(closes_at, closes_at)
    last_day_of_grace = last_day(closes_at, zone) + timedelta(days=grace_days)
    return Window(closes_at, max(closes_at, clock.end_of_day(last_day_of_grace, zone)))


def is_late(actor: Actor, state: VoteState, window: Window, now: datetime) -> bool:
    """Return whether a comment written now comes too late for this vote, and is only kept for the next review."""
    if state is not VoteState.PREPARED:
        return True
    if actor.capacity is Capacity.LIAISON:
        end = window.grace_at
    else:
        end = window.closes_at
    return end is not None and now >= end


def check_comment(state: VoteState, words: str, *, announced: bool) -> None:
    """Refuse a comment before the notice or after the vote, and an empty or overlong one."""
    if state is VoteState.PREPARED and not announced:
        raise RuleBrokenError(_("The discussion begins when notice of the vote is given."))
    if state not in {VoteState.PREPARED, VoteState.OPEN}:
        raise RuleBrokenError(_("The discussion of this vote has ended."))
    if not words.strip():
        raise InputError(_("Enter your comment."))
    if len(words) > LONGEST_COMMENT:
        raise InputError(_("Shorten this to %(most)s characters or fewer.", most=LONGEST_COMMENT))


def check_disposition(disposition: Disposition, reason: str) -> None:
    """Refuse an answer without a reason, unless the comment is accepted in full."""
    if disposition is not Disposition.ACCEPTED and not reason.strip():
        raise InputError(_("Give a reason."))


def check_ready(*, open_until: datetime | None, unanswered_departments: Sequence[str], undecided: int) -> None:
    """Refuse to open a vote whose discussion is not over, and name all that is missing.

    ``open_until`` is the last moment for comments, or None if that has passed. A department is owed an answer because
    it was asked for its view, and may object to the decision later. Members have their vote.
    """
    missing: list[str] = []
    if open_until is not None:
        missing.append(_("Comments are open until %(until)s.", until=open_until))
    for name in unanswered_departments:
        missing.append(_("Answer the comments from %(department)s first.", department=name))
    if undecided:
        missing.append(
            ngettext(
                "%(num)s amendment has not been decided yet.",
                "%(num)s amendments have not been decided yet.",
                undecided,
            )
        )
    if missing:
        raise RuleBrokenError(_("The vote cannot be opened yet."), *missing)


def check_author(actor: Actor, comment: StoredComment, now: datetime) -> None:
    """Refuse to let anybody but its author change a comment, or the author once the time for that is over."""
    if comment.user_id != actor.user_id:
        raise RuleBrokenError(_("A comment can only be changed by its author."))
    if not may_edit_comment(actor, comment, now):
        raise RuleBrokenError(
            _(
                "You can only change a comment within %(edit_minutes)s minutes of posting it. Add a reply instead.",
                edit_minutes=EDIT_MINUTES,
            )
        )
