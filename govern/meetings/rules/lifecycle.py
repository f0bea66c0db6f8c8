"""The states of a meeting, whether it runs, and when an item can be put to the vote. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.competition import Examined, held_words, names_no_subject
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.lifecycle import Room

# --- States, kinds and life of a meeting.

LASTING = timedelta(hours=6)
"""Until so long after its planned end a meeting may still run, if nobody has noted that it is over."""
FORECAST = timedelta(days=7)
"""So long before a meeting the secretariat is told when too few have said that they come."""
SOON_DAYS = 14
"""A called meeting is shown among what needs people this many days ahead."""


class Mode(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"
    HYBRID = "hybrid"


class ItemKind(StrEnum):
    DECISION = "decision"
    DISCUSSION = "discussion"
    INFORMATION = "information"


class Outcome(StrEnum):
    """What became of an agenda item in the meeting, beside its minutes. Not reached: it goes on the next agenda."""

    NOT_REACHED = "not_reached"


class Presence(StrEnum):
    """How somebody attended; "invited" until it is recorded."""

    INVITED = "invited"
    PRESENT = "present"
    ONLINE = "online"
    EXCUSED = "excused"
    ABSENT = "absent"


PRESENCES = {
    Presence.INVITED: _("Not recorded"),
    Presence.PRESENT: _("Present"),
    Presence.ONLINE: _("Online"),
    Presence.EXCUSED: _("Excused"),
    Presence.ABSENT: _("Absent"),
}


class Duty(StrEnum):
    """What somebody does in the meeting beside attending."""

    CHAIR = "chair"
    MINUTES = "minutes"


class Answer(StrEnum):
    """What somebody invited said: whether it comes."""

    YES = "yes"
    ONLINE = "online"
    NO = "no"
    ALTERNATE = "alternate"


class MinutesState(StrEnum):
    """Minutes are written, circulated for corrections, approved; then nothing changes them."""

    DRAFT = "draft"
    CIRCULATED = "circulated"
    APPROVED = "approved"


class MeetingState(StrEnum):
    """Derived from the stored acts and the clock, never stored. Held: from its start on."""

    PREPARED = "prepared"
    CALLED = "called"
    HELD = "held"
    CANCELLED = "cancelled"


class Mark(StrEnum):
    """One press in the register of presence."""

    HERE = "here"
    ONLINE = "online"
    OUT = "out"
    EXCUSED = "excused"
    ABSENT = "absent"


CAME = frozenset({Presence.PRESENT, Presence.ONLINE})


class Acts(Protocol):
    """The stored acts a meeting's state follows from."""

    @property
    def called_at(self) -> datetime | None:
        """When the notice went out."""

    @property
    def cancelled_at(self) -> datetime | None:
        """When it was cancelled."""

    @property
    def starts_at(self) -> datetime:
        """When it starts."""


class Head(Protocol):
    """What decides who may read and change a meeting."""

    @property
    def body_id(self) -> int:
        """The body that meets."""

    @property
    def body_kind(self) -> BodyKind:
        """Assembly (members meet) or another body (seats meet)."""

    @property
    def state(self) -> MeetingState:
        """Where the meeting stands now."""

    @property
    def called(self) -> bool:
        """Whether it was ever called."""

    @property
    def minutes_state(self) -> MinutesState:
        """Where its minutes stand."""


@dataclass(frozen=True, slots=True)
class Participant:
    """Somebody the notice goes to; ``organisation`` is the member's name or the seat's label.

    ``role``: the key of the role in which it is invited ("seat:4"); ``seat_id``: the seat it holds, if it is one.
    """

    user_id: int
    name: str
    email: str
    locale: str
    organisation: str
    member_id: int | None
    role: str
    seat_id: int | None = None


def state_of(meeting: Acts, now: datetime) -> MeetingState:
    """Where the meeting stands at ``now``."""
    if meeting.cancelled_at is not None:
        return MeetingState.CANCELLED
    if meeting.called_at is None:
        return MeetingState.PREPARED
    return MeetingState.HELD if meeting.starts_at <= now else MeetingState.CALLED


# --- While people meet.


class Running(Acts, Protocol):
    """What says whether a meeting runs."""

    @property
    def ends_at(self) -> datetime:
        """When it was planned to end."""

    @property
    def ended_at(self) -> datetime | None:
        """When it really ended."""

    @property
    def minutes_state(self) -> MinutesState:
        """Where its minutes stand."""


def runs(meeting: Running, now: datetime) -> bool:
    return lasts(meeting, now) and meeting.ended_at is None


def lasts(meeting: Running, now: datetime) -> bool:
    """Whether people may meet now, whatever was noted of the end."""
    held = state_of(meeting, now) is MeetingState.HELD and now < meeting.ends_at + LASTING
    return held and meeting.minutes_state is MinutesState.DRAFT


def check_ending(meeting: Running, now: datetime, *, over: bool) -> None:
    """The end is noted when it comes; later it would be a wrong one."""
    if not lasts(meeting, now):
        raise RuleBrokenError(_("The meeting is not running. The minutes give the end that was planned."))
    if over and meeting.ended_at is not None:
        raise RuleBrokenError(_("The meeting has already ended."))


SUB_ITEM = re.compile(r"^\d{1,2}\.\d{1,2}[.)]?\s+(\S.*)$", re.MULTILINE)
PURPOSES = {
    "statutes": re.compile(r"\b(statutes|by-?laws|articles of association|estatutos|statuts|satzung)", re.IGNORECASE),
    "budget": re.compile(r"\b(budget|orçamento|presupuesto|haushalt)\b", re.IGNORECASE),
}


class Held(Protocol):
    """What of a vote says whether its hands can be counted again; ``follows_id``: the one it amends or repeats."""

    id: int
    room: Room | None
    follows_id: int | None
    opens_at: datetime | None
    declared_at: datetime | None
    annulled_at: datetime | None


def check_decidable(title: str) -> None:
    """Nothing is decided under "Any other business": whoever stayed away could not know of it."""
    if names_no_subject(title):
        raise RuleBrokenError(
            _("Nothing can be decided under “%(title)s”. Give the matter an item that names it.", title=title)
        )


def check_voting(meeting: Running, item: Examined, now: datetime) -> None:
    """RuleBrokenError, saying what to do, where the item cannot be put to the vote now."""
    if not runs(meeting, now):
        raise RuleBrokenError(
            _(
                "You can vote here only while the meeting is running. Prepare the vote under Voting, then add it "
                "to this item."
            )
        )
    check_decidable(item.title)
    if held_words(item):
        raise RuleBrokenError(_("This item needs a release first, with a reason."))


def may_count_again(vote: Held, others: Sequence[Held]) -> bool:
    """A miscounted show of hands is repeated before another vote opens; an amendment has changed its motion by then."""
    if (
        vote.room not in {Room.HANDS, Room.NUMBERS, Room.PAPER}
        or vote.declared_at is None
        or vote.annulled_at is not None
    ):
        return False
    amends = any(other.id == vote.follows_id and other.opens_at is None for other in others)
    return not amends and not any(other.opens_at and other.opens_at > vote.declared_at for other in others)


def next_words(title: str, purpose: str, held: int) -> tuple[str, str]:
    """Title and text proposed for a vote after ``held`` others: "2.2" of an item that has such parts, or its own."""
    parts = SUB_ITEM.findall(purpose)
    if held < len(parts):
        return parts[held], parts[held]
    return ("", "") if held else (title, purpose or title)


def purpose_named(title: str) -> str | None:
    """The purpose of rules that a title speaks of, where a body usually has a rule of its own for it."""
    return next((purpose for purpose, words in PURPOSES.items() if words.search(title)), None)
