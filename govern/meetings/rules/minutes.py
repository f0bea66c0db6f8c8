"""When minutes can be written and circulated, and how two versions of a text are told apart and joined."""

import re
from collections.abc import Sequence
from datetime import datetime
from textwrap import shorten

from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.rules.lifecycle import MeetingState, MeetingTimes, MinutesState, state_of
from govern.texts.markers import read_marker
from govern.words import any_of, words_of

_ITEM_LABEL = re.compile(rf"{any_of(words_of('meetings')['item'])} \d{{1,2}}\b")
_BARE_NUMBER = re.compile(r"\d{1,2} (?=[^\W\d])")
SENTENCE_END = re.compile(r"[.!?؟]\s+|\n+")


def check_minutable(state: MeetingState, minutes: MinutesState) -> None:
    """Refuse to write minutes before the meeting has started, or once they are circulated."""
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Minutes can be written once the meeting has started."))
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have been approved and can no longer be changed."))
    if minutes is MinutesState.CIRCULATED:
        raise RuleBrokenError(_("The minutes have been circulated. To change them, make a correction."))


def check_tasks(state: MeetingState, minutes: MinutesState) -> None:
    """Refuse to assign tasks before the meeting or after the approval: they are part of the minutes."""
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Tasks can be assigned once the meeting has started."))
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have already been approved. Assign the task on the Tasks page instead."))


def check_unapproved(state: MeetingState, minutes: MinutesState) -> None:
    """Refuse to add to the minutes before the meeting or after the approval."""
    if minutes is not MinutesState.CIRCULATED:
        check_minutable(state, minutes)


def check_circulating(meeting: MeetingTimes, now: datetime, unmarked: Sequence[str]) -> None:
    """Refuse to circulate minutes until the meeting is over and every person is accounted for."""
    check_minutable(state_of(meeting, now), meeting.minutes_state)
    obstacles = []
    if meeting.ended_at is None and now < meeting.ends_at:
        obstacles.append(_("The meeting is still in progress. Select “End the meeting” first."))
    if unmarked:
        names = shorten(", ".join(unmarked), 200, placeholder=" …")
        obstacles.append(_("Record the attendance first. There is no entry yet for: %(names)s.", names=names))
    if obstacles:
        raise RuleBrokenError(*obstacles)


def join_texts(theirs: str, own: str) -> str:
    """Join two versions of a text, without repeating the whole sentences with which both begin."""
    shared = _shared_beginning(theirs, own)
    sentence_ends = [end.end() for end in SENTENCE_END.finditer(shared)]
    own_rest = own[max(sentence_ends, default=0) :]
    return f"{theirs}\n\n{own_rest}".strip()


def _shared_beginning(first: str, second: str) -> str:
    for position, letter in enumerate(first):
        if not second.startswith(letter, position):
            return first[:position]
    return first


def text_mark(text: str) -> str:
    """Return a short hash of the text. A page sends it back, so that we notice when somebody else wrote meanwhile."""
    return sha256_hex(text.encode())[:16]


def without_number(heading: str) -> str:
    """Return a heading without its "3.", "b)" or "Item 3:"."""
    if marker := read_marker(heading):
        return heading[marker.end :].strip()
    if label := _ITEM_LABEL.match(heading):
        return heading[label.end() :].lstrip(" .:\u2013-")
    return heading


def repeats_title(text: str, title: str) -> bool:
    """Return whether the text of an item is nothing but its title, as for a heading with nothing below it."""
    heading = text.strip().lstrip("#").strip().removeprefix("**")
    # Only a heading or a bold line is numbered by a bare figure.
    number = _BARE_NUMBER.match(heading) if heading != text.strip() else None
    words = heading[number.end() :] if number else without_number(heading)
    title_words = re.findall(r"\w+", fold(title))
    return bool(title_words) and re.findall(r"\w+", fold(words)) == title_words
