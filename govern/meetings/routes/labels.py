"""States, kinds and embedded votes in words."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_login import current_user

from govern.counting.parameters import COLLEGE
from govern.kernel import clock
from govern.meetings.forms.planning import KINDS
from govern.meetings.forms.planning import MODES as OFFERED_MODES
from govern.meetings.models import AgendaItem, Attendance, Correction, Meeting, Movement
from govern.meetings.queries.attendance import vote_of
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.minutes import Minutes
from govern.meetings.queries.presence import count_expected
from govern.meetings.routes.ballots import is_open_to_floor, takes_votes
from govern.meetings.rules.competition import blocking_sentences, is_own_purchase, names_no_subject, words_to_release
from govern.meetings.rules.corrections import CORRECTION_DAYS
from govern.meetings.rules.lifecycle import (
    CAME,
    PRESENCES,
    Answer,
    Duty,
    Mark,
    MeetingState,
    MinutesState,
    Mode,
    Presence,
    is_in_session_time,
    is_running,
)
from govern.meetings.rules.presence import Quorum
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web import formats

# Templates get this module as ``labels``, and take these from it too.
__all__ = ["KINDS", "is_open_to_floor", "is_own_purchase", "names_no_subject", "takes_votes", "vote_of"]

MODES = {**OFFERED_MODES, Mode.UNSTATED: ""}

STATES = {
    MeetingState.PREPARED: ("plain", _l("Draft"), "pencil"),
    MeetingState.CALLED: ("info", _l("Called"), "send"),
    MeetingState.HELD: ("mute", _l("Held"), "check"),
    MeetingState.CANCELLED: ("bad", _l("Cancelled"), "ban"),
}
MINUTES = {
    MinutesState.DRAFT: ("plain", _l("Minutes being written"), "pencil"),
    MinutesState.CIRCULATED: ("warn", _l("Minutes circulated"), "send"),
    MinutesState.APPROVED: ("ok", _l("Minutes approved"), "stamp"),
}

DUTIES = {Duty.CHAIR: _l("Chairs the meeting"), Duty.MINUTES: _l("Takes the minutes")}
MARKS = {
    Mark.HERE: _l("Here"),
    Mark.ONLINE: _l("Online"),
    Mark.OUT: _l("Leaving now"),
    Mark.EXCUSED: _l("Excused"),
    Mark.ABSENT: _l("Absent"),
}
ARRIVALS = (Mark.HERE, Mark.ONLINE)


def presses(person: Attendance, *, is_over: bool) -> list[tuple[Mark, str]]:
    """Return the buttons that the register offers beside a person. The others are on the person's own page."""
    if person.here and is_over:
        # A slip would lose the times at which somebody came and left.
        return [] if person.movements else [(Mark.ABSENT, str(_("Undo")))]
    if person.here:
        return [(Mark.OUT, str(MARKS[Mark.OUT]))]
    # Somebody who left comes back the way they attended.
    back = Mark.ONLINE if person.presence is Presence.ONLINE else Mark.HERE
    if person.out_since is not None:
        return [(back, str(_("Back in the meeting")))]
    return [(mark, str(MARKS[mark])) for mark in ARRIVALS]


def here_words(needed: Quorum) -> str:
    """Word a quorum for the room, such as "7 of 9 present, quorum 5"."""
    here = _("%(here)s of %(all)s present", here=needed.here, all=needed.entitled)
    if needed.unit == BY_WEIGHT:
        here = _("%(here)s of %(all)s votes present", here=needed.here, all=needed.entitled)
    # The quorum is that of one college of the body, whose name goes first.
    if needed.within:
        here = f"{needed.within.removeprefix(COLLEGE)}: {here}"
    least = _("quorum %(least)s", least=needed.least) if needed.least else _("no quorum needed")
    return f"{here}, {least}"


def took_part_words(needed: Quorum) -> str:
    """Word a quorum for the minutes: how many took part, and whether that was enough."""
    figures = {"here": needed.here, "all": needed.entitled}
    if needed.unit == BY_WEIGHT:
        sentence = _("Those present or represented held %(here)s of the %(all)s votes.", **figures)
    else:
        sentence = _("Of the %(all)s entitled to vote, %(here)s were present or represented.", **figures)
    if not needed.least:
        return str(sentence)
    if needed.holds:
        quorum = _("The quorum for ordinary decisions (%(least)s) was reached.", least=needed.least)
    else:
        quorum = _("The quorum for ordinary decisions (%(least)s) was not reached.", least=needed.least)
    # The quorum of a college begins with its name. For the whole body that is empty, and the colon goes.
    return f"{needed.within.removeprefix(COLLEGE)}: {sentence} {quorum}".removeprefix(": ")


def state_tag(meeting: Meeting) -> tuple[str, str, str]:
    """Kind, word and icon: where the meeting stands, or its minutes once it was held."""
    state = meeting.state
    kind, word, icon = MINUTES[meeting.minutes_state] if state is MeetingState.HELD else STATES[state]
    return kind, str(word), icon


ANSWERS = {
    Answer.YES: _l("I will attend"),
    Answer.ONLINE: _l("Online"),
    Answer.NO: _l("I cannot attend"),
    Answer.ALTERNATE: _l("Somebody else will attend"),
}


ANSWERS_OF_OTHERS = {
    Answer.YES: _l("will attend"),
    Answer.ONLINE: _l("will attend online"),
    Answer.NO: _l("cannot attend"),
    Answer.ALTERNATE: _l("is sending somebody else"),
}


def expected_of(meeting: Meeting, attendance: Sequence[Attendance]) -> tuple[str, bool]:
    """Return a forecast such as "4 of 9 said yes, 5 needed", and whether that is enough."""
    needed = count_expected(meeting, attendance).quorums[0]
    said = _("%(here)s of %(entitled)s will attend", here=needed.here, entitled=needed.entitled)
    least = _("%(least)s needed", least=needed.least)
    return (f"{said}, {least}" if needed.least else str(said)), needed.holds


def waiting_words(line: ItemLine) -> tuple[str, ...]:
    """Return the sensitive words for which an item, or one of its prepared votes, needs a release."""
    texts = []
    for vote in line.held:
        if vote.detail.state is VoteState.PREPARED and not vote.hidden:
            texts += [vote.detail.motion.title, vote.detail.text]
    return words_to_release(line.item, blocking_sentences(line.item, *texts))


def is_under_way(meeting: Meeting) -> bool:
    """Whether the end can be noted now, or taken back."""
    return is_in_session_time(meeting, clock.now())


def is_running_now(meeting: Meeting) -> bool:
    return is_running(meeting, clock.now())


@dataclass(frozen=True, slots=True)
class Window:
    """The time for corrections: day ``used`` of ``days``, ``over`` once the day ``until`` has passed."""

    used: int
    days: int
    over: bool
    until: date


def window_of(meeting: Meeting) -> Window | None:
    """Return how much of the time for correcting the minutes has passed, or None while they are not circulated."""
    if meeting.circulated_at is None or meeting.corrections_until is None:
        return None
    today = clock.today(current_user.cluster.zone)
    days_left = max((meeting.corrections_until - today).days, 0)
    return Window(
        used=CORRECTION_DAYS - days_left,
        days=CORRECTION_DAYS,
        over=today > meeting.corrections_until,
        until=meeting.corrections_until,
    )


def approve_label(window: Window) -> str:
    """The button says from when on it can be pressed."""
    first = formats.current().day_short(window.until + timedelta(days=1))
    return str(_("Approve") if window.over else _("Approve (from %(day)s)", day=first))


def by_presence(
    meeting: Meeting,
    lines: Sequence[Attendance],
    represented: Collection[int] = (),
    unlisted: Iterable[str] = (),
    changed_seats: Collection[Attendance] = (),
) -> list[tuple[str, list[Attendance]]]:
    """Group the attendance list under headings for the minutes: those present first, guests last, none empty."""
    # The minutes list a member that was represented by proxy as such, and do not call its people absent.
    lines = [line for line in lines if line.member_id not in represented]
    # The chair of the assembly has a seat and no vote, and is no guest.
    of_the_body = {line.id for line in lines if line.seat_id or vote_of(meeting.body_kind, line)}
    of_the_body |= {line.id for line in changed_seats}
    # In a meeting that was recorded afterwards nobody is known to have a vote, so nobody is called a guest.
    guests = []
    if of_the_body:
        guests = [line for line in lines if line.id not in of_the_body and line.presence in CAME]

    groups = []
    for presence in (Presence.PRESENT, Presence.ONLINE, Presence.EXCUSED, Presence.ABSENT, Presence.INVITED):
        people = [line for line in lines if line.presence is presence and line not in guests]
        if presence is Presence.ABSENT:
            # Voters with nobody on the list. These lines are only shown, never stored.
            people += [Attendance(name=name, organisation="") for name in unlisted]
        if people:
            groups.append((str(PRESENCES[presence]), people))
    if guests:
        groups.append((str(_("Guests")), guests))
    return groups


def moves(found: Minutes, late_after: datetime | None) -> list[tuple[str, str]]:
    """Return the name and movements, in words, of everybody who came late or left while the meeting ran."""
    described = []
    for line in found.attendance:
        steps: list[str] = []
        away = False
        for step in _lasting(line.movements):
            # A first arrival is worth a mention only if it was after the opening. Every leaving and return is.
            late = not steps and step.here and late_after is not None and step.at > late_after
            if late or away or not step.here:
                steps.append(_step(step, back=away))
            away = not step.here
        if steps:
            described.append((line.name, ", ".join(steps)))
    return described


def _lasting(steps: Iterable[Movement]) -> list[Movement]:
    """Drop each leaving that was followed by a return in the same minute: the wrong name was pressed."""
    kept: list[Movement] = []
    for step in steps:
        if step.here and kept and not kept[-1].here and f"{kept[-1].at:%F %R}" == f"{step.at:%F %R}":
            kept.pop()
        else:
            kept.append(step)
    return kept


def _step(step: Movement, *, back: bool) -> str:
    """Word one arrival or leaving with its time, for the minutes.

    ``back`` says that the person had been there before.
    """
    hour = formats.current().hour(step.at)
    if not step.here:
        return str(_("left at %(hour)s", hour=hour))
    return str(_("back at %(hour)s", hour=hour) if back else _("arrived at %(hour)s", hour=hour))


def name_corrected_part(correction: Correction, item: AgendaItem | None) -> str:
    if item is None:
        return str(_("The document") if correction.of_document else _("Attendance"))
    # The secretary's document has its own numbers.
    return item.shown_title if item.meeting.has_document else str(_("Item %(number)s", number=item.position))
