"""States, kinds and embedded votes in words."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from fractions import Fraction
from json import loads
from typing import Any

from flask import url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_login import current_user
from sqlalchemy import Row

from govern.counting.motion import CriterionResult
from govern.counting.numbers import readable
from govern.counting.parameters import COLLEGE
from govern.kernel import clock
from govern.meetings.forms import KINDS, MODES
from govern.meetings.models import Attendance, Meeting, Movement
from govern.meetings.queries.agenda import is_about_tasks, list_followed_up
from govern.meetings.queries.attendance import vote_of
from govern.meetings.queries.meetings import (
    ItemLine,
    Minutes,
)
from govern.meetings.rules import lifecycle
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.competition import held_words, is_own_purchase
from govern.meetings.rules.lifecycle import (
    CAME,
    PRESENCES,
    Answer,
    Duty,
    ItemKind,
    Mark,
    MeetingState,
    MinutesState,
    Presence,
    lasts,
    runs,
)
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes import words as vote_words
from govern.voting.votes.rules.access import may_see
from govern.voting.votes.rules.decisions import read_motion_result
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState
from govern.web import formats
from govern.web.access import actor

# Templates get this module as ``words``, and take these from it too.
__all__ = ["KINDS", "MODES", "held_words", "is_own_purchase"]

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


def here_words(needed: lifecycle.Needed) -> str:
    """Who is in the room, and how many it takes."""
    here = _("%(here)s of %(all)s present", here=needed.here, all=needed.entitled)
    if needed.unit == BY_WEIGHT:
        here = _("%(here)s of %(all)s votes present", here=needed.here, all=needed.entitled)
    if needed.within:
        here = f"{needed.within.removeprefix(COLLEGE)}: {here}"
    least = _("quorum %(least)s", least=needed.least) if needed.least else _("no quorum needed")
    return f"{here}, {least}"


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


def expected_of(meeting: Meeting) -> tuple[str, bool] | None:
    """ "4 of 9 said yes, 5 needed", and whether that is enough; None unless the meeting is called."""
    needed = next(iter(lifecycle.stored(meeting.expected)), None)
    if needed is None or meeting.state is not MeetingState.CALLED:
        return None
    said = _("%(here)s of %(entitled)s said yes", here=needed.here, entitled=needed.entitled)
    least = _("%(least)s needed", least=needed.least)
    return (f"{said}, {least}" if needed.least else str(said)), needed.holds


@dataclass(frozen=True, slots=True)
class Ballot:
    """A vote as an agenda item shows it.

    ``bar``: the first criterion of a declared result; ``counted``: the page that says how it came about.
    """

    tag: tuple[str, str, str]
    headline: str
    sentence: str
    counted: str | None
    bar: vote_words.Bar | None
    text: str
    href: str | None
    number: str | None
    decision_href: str | None


def ballot_of(line: ItemLine) -> Ballot | None:
    """The embedded vote, in the words of the votes' own pages; nothing of its figures before it is declared."""
    if line.vote is None or line.closed:
        return None
    vote, decision = line.vote, line.vote.decision
    href = url_for("votes.show", vote_id=vote.vote.id) if may_see(actor(), vote) else None
    text = "" if line.hidden else vote.text
    if decision is None:
        tag = vote_words.tag_of(vote.vote, None)
        return Ballot(tag, _coming(vote), "", None, None, text, href, None, None)
    counted, stored = url_for("votes.count", vote_id=vote.vote.id) if href else None, loads(decision.result)
    if vote.vote.kind is VoteKind.OPTIONS:
        tag, told = vote_words.tag_of(vote.vote, decision.outcome), vote_words.result_words(stored)
        decided = vote_words.decision_href(decision.number)
        return Ballot(tag, told, "", counted, None, text, href, decision.number, decided)
    result = read_motion_result(vote.rule, stored)
    criterion, found = vote.rule.criteria[0], result.criteria[0]
    absent = max(found.base - found.yes - found.no - found.abstain, Fraction(0))
    bar = vote_words.bar_of(criterion, found, absent)
    return Ballot(
        tag=vote_words.tag_of(vote.vote, decision.outcome),
        headline=vote_words.headline(vote.rule, result),
        sentence=_sentence(found),
        counted=counted,
        bar=bar,
        text=text,
        href=href,
        number=decision.number,
        decision_href=vote_words.decision_href(decision.number),
    )


def followed_up(meeting: Meeting, lines: Sequence[ItemLine]) -> dict[int, Sequence[Row[Any]]]:
    """The reader's own list of open tasks under the item that follows them up, until the minutes are out."""
    if meeting.minutes_state is not MinutesState.DRAFT:
        return {}
    item = next((line.item for line in lines if not line.hidden and is_about_tasks(line.item)), None)
    return {item.id: list_followed_up(actor(), meeting)} if item else {}


def is_under_way(meeting: Meeting) -> bool:
    """Whether the end can be noted now, or taken back."""
    return lasts(meeting, clock.now())


def next_action(meeting: Meeting, line: ItemLine) -> str | None:
    """What the secretariat can do now about the vote on an item, as the words of its button."""
    if not may_manage(actor()) or line.item.kind is not ItemKind.DECISION:
        return None
    state = line.vote.state if line.vote else VoteState.WITHDRAWN
    if line.vote is not None and line.vote.vote.room is not None and state in {VoteState.OPEN, VoteState.CLOSED}:
        return str(_("Continue the vote"))  # also after the meeting: nobody else closes it
    if not runs(meeting, clock.now()):
        return None
    if line.notes.further:
        return str(_("Vote again"))
    return str(_("Put to the vote")) if state in {VoteState.WITHDRAWN, VoteState.PREPARED} else None


def may_embed(meeting: Meeting, line: ItemLine) -> bool:
    """Whether a vote that exists already can be made part of the item."""
    lacks = line.item.kind is ItemKind.DECISION and line.vote is None
    return lacks and meeting.minutes_state is MinutesState.DRAFT and may_manage(actor())


def _sentence(found: CriterionResult) -> str:
    figures = {name: readable(getattr(found, name)) for name in ("yes", "no", "abstain")}
    return str(_("%(yes)s for, %(no)s against, %(abstain)s abstained", **figures))


def _coming(vote: VoteDetail) -> str:
    """What can be said before the result is declared."""
    if vote.vote.room is not None and vote.state in {VoteState.OPEN, VoteState.CLOSED}:
        return str(_("The vote is open until the chair closes it."))
    closes = formats.current().closing_text(vote.vote.closes_at) if vote.vote.closes_at else ""
    said = {
        VoteState.PREPARED: _("The vote is not open yet. The result will appear here."),
        VoteState.OPEN: _("You can vote until %(at)s. The result will appear here.", at=closes),
        VoteState.WITHDRAWN: _("The vote was withdrawn, so there is no result."),
    }
    return str(said.get(vote.state, _("The vote closed on %(at)s. The result is not declared yet.", at=closes)))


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


def by_presence(meeting: Meeting, lines: Sequence[Attendance]) -> list[tuple[str, list[Attendance]]]:
    """The attendance list in groups: present first, guests apart; groups without anybody are left out.

    Where nobody is known to have a vote, as of meetings that were recorded afterwards, nobody is called a guest.
    """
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
