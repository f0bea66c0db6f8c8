"""States, kinds and embedded votes in words."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_login import current_user
from sqlalchemy import Row

from govern.counting.parameters import COLLEGE
from govern.kernel import clock
from govern.meetings.forms import KINDS, MODES
from govern.meetings.models import Attendance, Meeting, Movement
from govern.meetings.queries.agenda import is_about_tasks, list_followed_up
from govern.meetings.queries.attendance import vote_of
from govern.meetings.queries.meetings import ItemLine, Minutes
from govern.meetings.queries.presence import count_expected
from govern.meetings.routes.ballots import takes_votes
from govern.meetings.rules.competition import (
    held_sentences,
    is_own_purchase,
    names_no_subject,
    words_to_release,
)
from govern.meetings.rules.lifecycle import (
    CAME,
    PRESENCES,
    Answer,
    Duty,
    Mark,
    MeetingState,
    MinutesState,
    Presence,
    lasts,
    runs,
)
from govern.meetings.rules.presence import Needed
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web import formats
from govern.web.access import actor

# Templates get this module as ``words``, and take these from it too.
__all__ = ["KINDS", "MODES", "is_own_purchase", "names_no_subject", "takes_votes", "vote_of"]

STATES = {
    MeetingState.PREPARED: ("plain", lazy("Being prepared"), "pencil"),
    MeetingState.CALLED: ("info", lazy("Called"), "send"),
    MeetingState.HELD: ("mute", lazy("Held"), "check"),
    MeetingState.CANCELLED: ("bad", lazy("Cancelled"), "ban"),
}
MINUTES = {
    MinutesState.DRAFT: ("plain", lazy("Minutes being written"), "pencil"),
    MinutesState.CIRCULATED: ("warn", lazy("Minutes circulated"), "send"),
    MinutesState.APPROVED: ("ok", lazy("Minutes approved"), "stamp"),
}

DUTIES = {Duty.CHAIR: lazy("Chairs the meeting"), Duty.MINUTES: lazy("Writes the minutes")}
MARKS = {
    Mark.HERE: lazy("Here"),
    Mark.ONLINE: lazy("Online"),
    Mark.OUT: lazy("Leaves"),
    Mark.EXCUSED: lazy("Excused"),
    Mark.ABSENT: lazy("Absent"),
}


def presses(person: Attendance) -> list[tuple[Mark, str]]:
    """What the register offers for somebody by one press; the rest stands on the person's own page."""
    if person.here:
        return [(Mark.OUT, str(MARKS[Mark.OUT]))]
    back = Mark.ONLINE if person.presence is Presence.ONLINE else Mark.HERE
    if person.out_since is not None:
        return [(back, str(_("Returns")))]
    return [(mark, str(MARKS[mark])) for mark in (Mark.HERE, Mark.ONLINE)]


def here_words(needed: Needed) -> str:
    """Who is in the room, and how many it takes."""
    here = _("%(here)s of %(all)s present", here=needed.here, all=needed.entitled)
    if needed.unit == BY_WEIGHT:
        here = _("%(here)s of %(all)s votes present", here=needed.here, all=needed.entitled)
    if needed.within:
        here = f"{needed.within.removeprefix(COLLEGE)}: {here}"
    least = _("quorum %(least)s", least=needed.least) if needed.least else _("no quorum needed")
    return f"{here}, {least}"


def took_part_words(needed: Needed) -> str:
    """The same as minutes say it."""
    figures = {"here": needed.here, "all": needed.entitled}
    if needed.unit == BY_WEIGHT:
        said = _("%(here)s of %(all)s votes were present or represented.", **figures)
    else:
        said = _("Of %(all)s with a vote, %(here)s were present or represented.", **figures)
    if not needed.least:
        return str(said)
    if needed.holds:
        quorum = _("The quorum for ordinary decisions, %(least)s, was reached.", least=needed.least)
    else:
        quorum = _("The quorum for ordinary decisions, %(least)s, was not reached.", least=needed.least)
    return f"{needed.within.removeprefix(COLLEGE)}: {said} {quorum}".removeprefix(": ")


def state_tag(meeting: Meeting) -> tuple[str, str, str]:
    """Kind, word and icon: where the meeting stands, or its minutes once it was held."""
    state = meeting.state
    kind, word, icon = MINUTES[meeting.minutes_state] if state is MeetingState.HELD else STATES[state]
    return kind, str(word), icon


ANSWERS = {
    Answer.YES: lazy("I am coming"),
    Answer.ONLINE: lazy("Online"),
    Answer.NO: lazy("I cannot"),
    Answer.ALTERNATE: lazy("Somebody else comes"),
}


TOLD = {
    Answer.YES: lazy("is coming"),
    Answer.ONLINE: lazy("is coming online"),
    Answer.NO: lazy("cannot come"),
    Answer.ALTERNATE: lazy("sends somebody else"),
}


def expected_of(meeting: Meeting, attendance: Sequence[Attendance]) -> tuple[str, bool]:
    """ "4 of 9 said yes, 5 needed", and whether that is enough."""
    needed = count_expected(meeting, attendance).quorums[0]
    said = _("%(here)s of %(entitled)s said yes", here=needed.here, entitled=needed.entitled)
    least = _("%(least)s needed", least=needed.least)
    return (f"{said}, {least}" if needed.least else str(said)), needed.holds


def followed_up(meeting: Meeting, lines: Sequence[ItemLine]) -> dict[int, Sequence[Row[Any]]]:
    """The reader's own list of open tasks under the item that follows them up, until the minutes are out."""
    if meeting.minutes_state is not MinutesState.DRAFT:
        return {}
    item = next((line.item for line in lines if not line.hidden and is_about_tasks(line.item)), None)
    return {item.id: list_followed_up(actor(), meeting)} if item else {}


def waiting_words(line: ItemLine) -> tuple[str, ...]:
    """The words for which an item or one of its prepared votes waits to be released."""
    prepared = [each.sheet for each in line.held if each.sheet.state is VoteState.PREPARED and not each.hidden]
    sentences = held_sentences(line.item, *(words for sheet in prepared for words in (sheet.motion.title, sheet.text)))
    return words_to_release(line.item, sentences)


def is_under_way(meeting: Meeting) -> bool:
    """Whether the end can be noted now, or taken back."""
    return lasts(meeting, clock.now())


def is_running(meeting: Meeting) -> bool:
    return runs(meeting, clock.now())


@dataclass(frozen=True, slots=True)
class Window:
    """The time for corrections: day ``used`` of ``days``, ``over`` once the day ``until`` has passed."""

    used: int
    days: int
    over: bool
    until: date


def window_of(meeting: Meeting) -> Window | None:
    """Where the time for corrections stands; None while the minutes are not circulated."""
    if meeting.circulated_at is None or meeting.corrections_until is None:
        return None
    zone = current_user.cluster.zone
    first, today = clock.local_day(meeting.circulated_at, zone), clock.today(zone)
    days = (meeting.corrections_until - first).days
    return Window(min((today - first).days, days), days, today > meeting.corrections_until, meeting.corrections_until)


def approve_label(window: Window) -> str:
    """The button says from when on it can be pressed."""
    first = formats.current().day_short(window.until + timedelta(days=1))
    return str(_("Approve") if window.over else _("Approve (from %(day)s)", day=first))


def by_presence(
    meeting: Meeting, lines: Sequence[Attendance], represented: Collection[int] = ()
) -> list[tuple[str, list[Attendance]]]:
    """The attendance list in groups: present first, guests apart; groups without anybody are left out.

    Where nobody is known to have a vote, as of meetings that were recorded afterwards, nobody is called a guest.
    Nobody of a ``represented`` member (by key) is called absent.
    """
    lines = [line for line in lines if line.member_id not in represented]
    own = {line.id for line in lines if line.seat_id or vote_of(meeting.body_kind, line)}  # the assembly has its chair
    guests = [line for line in lines if own and line.id not in own and line.presence in CAME]
    order = (Presence.PRESENT, Presence.ONLINE, Presence.EXCUSED, Presence.ABSENT, Presence.INVITED)
    groups = [
        (str(PRESENCES[kind]), [line for line in lines if line.presence is kind and line not in guests])
        for kind in order
    ]
    return [group for group in (*groups, (str(_("Guests")), guests)) if group[1]]


LATE = timedelta(minutes=10)
"""Who came within these was there from the beginning."""


def moves(found: Minutes) -> list[tuple[str, str]]:
    """(name, what it did when) of everybody who came late or left while the meeting ran."""
    meeting, told = found.meeting, []
    for line in found.attendance:
        steps: list[str] = []
        away = False
        for step in _lasting(line.movements):
            late = not steps and step.here and step.at > meeting.starts_at + LATE
            if late or away or not step.here:
                steps.append(_step(step, back=away))
            away = not step.here
        if steps:
            told.append((line.name, ", ".join(steps)))
    return told


def _lasting(steps: Iterable[Movement]) -> list[Movement]:
    """Without those who left and were back in the same minute: the wrong name was pressed."""
    kept: list[Movement] = []
    for step in steps:
        if step.here and kept and not kept[-1].here and f"{kept[-1].at:%F %R}" == f"{step.at:%F %R}":
            kept.pop()
        else:
            kept.append(step)
    return kept


def _step(step: Movement, *, back: bool) -> str:
    hour = formats.current().hour(step.at)
    if not step.here:
        return str(_("left at %(hour)s", hour=hour))
    return str(_("back at %(hour)s", hour=hour) if back else _("came at %(hour)s", hour=hour))
