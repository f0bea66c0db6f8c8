"""When minutes can be written and circulated, and how two versions of a text are told apart and joined."""

import re
from collections.abc import Sequence
from datetime import datetime
from os.path import commonprefix
from textwrap import shorten
from typing import Protocol

from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import MeetingState, MeetingTimes, MinutesState, Outcome, state_of

SENTENCE_END = re.compile(r"[.!?؟]\s+|\n+")


class Minuted(Protocol):
    """The facts of an agenda item that decide whether its minutes are complete."""

    position: int
    minute: str
    outcome: Outcome | None


def check_minutable(state: MeetingState, minutes: MinutesState) -> None:
    """Refuse to write minutes before the meeting has started, or once they are circulated."""
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Minutes can be written once the meeting has started."))
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have been approved and can no longer be changed."))
    if minutes is MinutesState.CIRCULATED:
        raise RuleBrokenError(_("The minutes have been circulated. To change their text, answer a correction request."))


def check_tasks(state: MeetingState, minutes: MinutesState) -> None:
    """Refuse to assign tasks before the meeting or after the approval: they are part of the minutes."""
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Tasks can be assigned once the meeting has started."))
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have been approved. Assign the task under Tasks instead."))


def check_unapproved(state: MeetingState, minutes: MinutesState) -> None:
    """Refuse to add to the minutes before the meeting or after the approval."""
    if minutes is not MinutesState.CIRCULATED:
        check_minutable(state, minutes)


def check_circulating(meeting: MeetingTimes, now: datetime, items: Sequence[Minuted], unmarked: Sequence[str]) -> None:
    """Refuse to circulate minutes until the meeting is over and every item and person is accounted for.

    ``items`` are those without a vote; under the others the result speaks for itself. An item that was not reached
    needs no text.
    """
    check_minutable(state_of(meeting, now), meeting.minutes_state)
    obstacles = []
    if meeting.ended_at is None and now < meeting.ends_at:
        obstacles.append(_("The meeting is still in progress. Press “End the meeting” first."))
    empty = [str(item.position) for item in items if not item.minute.strip() and item.outcome is None]
    if empty:
        obstacles.append(
            _(
                "Write the minutes for each item first, or mark it as not reached. Still empty: no. %(items)s.",
                items=empty,
            )
        )
    if unmarked:
        names = shorten(", ".join(unmarked), 200, placeholder=" …")
        obstacles.append(_("Record the attendance first. There is no entry yet for: %(names)s.", names=names))
    if obstacles:
        raise RuleBrokenError(*obstacles)


def join_texts(theirs: str, own: str) -> str:
    """Join two versions of a text, without repeating the whole sentences with which both begin."""
    shared = commonprefix([theirs, own])  # noqa: RUF071 - texts, not paths
    sentence_ends = [end.end() for end in SENTENCE_END.finditer(shared)]
    own_rest = own[max(sentence_ends, default=0) :]
    return f"{theirs}\n\n{own_rest}".strip()


def text_mark(text: str) -> str:
    """Return a short hash of the text. A page sends it back, so that we notice when somebody else wrote meanwhile."""
    return sha256_hex(text.encode())[:16]
