"""The states of a vote from draft to decision, and when people are reminded of it. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.canonical import sha256_hex
from govern.kernel.clock import at_local, local_day
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _

RECEIPT_GROUPS = 4
TICK = timedelta(microseconds=1)


class Choice(StrEnum):
    """What an elector can answer to a motion."""

    YES = "yes"
    NO = "no"
    ABSTAIN = "abstain"


class VoteState(StrEnum):
    """Derived from the clock and the stored acts, never stored."""

    PREPARED = "prepared"
    OPEN = "open"
    CLOSED = "closed"
    DECLARED = "declared"
    WITHDRAWN = "withdrawn"


class Stage(StrEnum):
    """The same course, finer, for people: what ``VoteState`` does not need to tell apart."""

    PREPARED = "prepared"
    DISCUSSION = "discussion"
    OPEN = "open"
    CLOSED = "closed"
    TALLIED = "tallied"
    DECLARED = "declared"
    FINAL = "final"
    WITHDRAWN = "withdrawn"
    EXPIRED = "expired"
    ANNULLED = "annulled"


class Dates(Protocol):
    """The stored acts a vote's state follows from; ``closes_at``: the first instant that is too late."""

    opens_at: datetime | None
    closes_at: datetime | None
    withdrawn_at: datetime | None
    declared_at: datetime | None


@dataclass(frozen=True, slots=True)
class SubjectDraft:
    """What a motion touches. ``own_minor``: the cluster's share; ``shares``: each department's, by its id.

    Minor units of the cluster's currency; a share of 0 puts the subject before that department without its money.
    ``cost``: the kind of cost of a budget line.
    """

    kind: str
    code: str
    title: str
    own_minor: int = 0
    shares: Mapping[int, int] = field(default_factory=dict)
    cost: str = ""


def state_of(vote: Dates, now: datetime) -> VoteState:
    """Where the vote stands at ``now``: past its deadline it is closed, whatever any job did."""
    if vote.withdrawn_at is not None:
        return VoteState.WITHDRAWN
    if vote.declared_at is not None:
        return VoteState.DECLARED
    if vote.opens_at is None or vote.closes_at is None:
        # Only whole votes carry it; a row read for casting belongs to a vote that has opened.
        expires_at: datetime | None = getattr(vote, "expires_at", None)
        return VoteState.WITHDRAWN if expires_at is not None and now >= expires_at else VoteState.PREPARED
    return VoteState.OPEN if now < vote.closes_at else VoteState.CLOSED


def last_day(closes_at: datetime, zone: str) -> date:
    """The last day before the first instant that is too late: 24:00 belongs to the day that ends."""
    return local_day(closes_at - TICK, zone)


class Life(Dates, Protocol):
    """All stored acts of a vote; ``tallied_at``: when the count of the closed vote was recorded."""

    announced_at: datetime | None
    tallied_at: datetime | None
    annulled_at: datetime | None


def stage_of(vote: Life, now: datetime, contest_days: int = 0) -> Stage:
    """Where the vote stands, for people. A declared result is final ``contest_days`` after closing."""
    if vote.annulled_at is not None:
        return Stage.ANNULLED
    state = state_of(vote, now)
    if state is VoteState.WITHDRAWN and vote.withdrawn_at is None:
        return Stage.EXPIRED
    if state is VoteState.PREPARED and vote.announced_at is not None:
        return Stage.DISCUSSION
    if state is VoteState.CLOSED and vote.tallied_at is not None:
        return Stage.TALLIED
    if state is VoteState.DECLARED and vote.closes_at and now >= vote.closes_at + timedelta(days=contest_days):
        return Stage.FINAL
    return Stage(state.value)


def check_opening(state: VoteState, now: datetime, closes_at: datetime) -> None:
    """Only a prepared vote opens, and it closes later than it opens."""
    if state is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already been opened or withdrawn."))
    if closes_at <= now:
        raise InputError(_("The closing time is in the past. Choose a later one."))


def check_subjects(subjects: Sequence[SubjectDraft]) -> None:
    """Each subject has a kind, a code of its own and a title, and no negative amount."""
    faults: list[str] = [
        _("Subject %(row)s: enter a code and a title.", row=at)
        for at, subject in enumerate(subjects, 1)
        if not (subject.code and subject.title)
    ]
    faults += [
        _("%(code)s: no semicolon in the kind of cost.", code=each.code) for each in subjects if ";" in each.cost
    ]
    codes = [subject.code for subject in subjects if subject.code]
    faults += [_("%(code)s: no comma in the code.", code=code) for code in codes if "," in code]
    twice = sorted({code for code in codes if codes.count(code) > 1})
    faults += [_("Two subjects have the code %(code)s.", code=code) for code in twice]
    faults += [
        _("%(code)s: an amount cannot be negative.", code=subject.code)
        for subject in subjects
        if min(subject.own_minor, *subject.shares.values(), 0) < 0
    ]
    if faults:
        raise InputError(faults)


class TooLateError(RuleBrokenError):
    """A ballot for a vote that has ended, perhaps while its page was open."""


def check_open(state: VoteState) -> None:
    """Ballots are cast while the vote is open; the server's clock decides, at the request."""
    if state is VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has not opened yet."))
    if state is VoteState.WITHDRAWN:
        raise TooLateError(_("This vote was withdrawn. No ballot can be cast."))
    if state is not VoteState.OPEN:
        raise TooLateError(_("This vote has closed. No ballot can be cast or changed any more."))


def check_elector(*, on_roll: bool, entitled: bool, reason: str, recused: bool, ground: str) -> None:
    """NotAllowedError, saying why and what to do, for whoever has no vote here."""
    if not on_roll:
        raise NotAllowedError(_("You cannot vote here. Your organisation could not vote on the day this vote opened."))
    if not entitled:
        raise NotAllowedError(reason)
    if recused:
        raise NotAllowedError(
            _(
                "You may not vote because of a conflict of interest (%(ground)s). If this is wrong, write to the "
                "secretariat.",
                ground=ground,
            )
        )


def check_withdrawing(state: VoteState, *, sealed: bool = False) -> None:
    """A vote is withdrawn before anybody can know its result; a result, once there, stays.

    ``sealed``: its secret ballots are not opened, and never will be where too many passphrases are lost.
    """
    if state not in {VoteState.PREPARED, VoteState.OPEN} and not sealed:
        raise RuleBrokenError(_("This vote can no longer be withdrawn."))


def check_declaring(state: VoteState) -> None:
    """A result is declared after closing."""
    if state is VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has not opened yet."))
    if state is VoteState.OPEN:
        raise RuleBrokenError(_("This vote is still open. You can declare its result once it has closed."))
    if state is VoteState.WITHDRAWN:
        raise RuleBrokenError(_("This vote was withdrawn. It has no result."))


def check_closed(state: VoteState) -> None:
    """Figures by answer leave the area after closing only (T5)."""
    if state not in {VoteState.CLOSED, VoteState.DECLARED}:
        raise RuleBrokenError(_("The result is hidden until the vote closes."))


def commitment(vote_id: int, elector: str, choice: Choice, salt: str) -> str:
    """What the audit log keeps of a ballot: a hash that says nothing without the salt."""
    return sha256_hex(f"{salt}|{vote_id}|{elector}|{choice.value}".encode())


def receipt(committed: str) -> str:
    """The code a voter keeps: the first 16 characters of the commitment, in groups of four."""
    return "-".join(committed[at * 4 : at * 4 + 4] for at in range(RECEIPT_GROUPS)).upper()


def decision_number(year: int, sequence: int) -> str:
    """``2026-014``."""
    return f"{year}-{sequence:03}"


class VoteKind(StrEnum):
    MOTION = "motion"
    OPTIONS = "options"


class Room(StrEnum):
    """How a vote in a meeting is held: by hands name by name, on phones, by numbers alone, or on paper."""

    HANDS = "hands"
    PHONES = "phones"
    NUMBERS = "numbers"
    PAPER = "paper"


BY_NUMBERS = (Room.NUMBERS, Room.PAPER)
"""Nobody can say who took part."""


FEW = 5
"""Fewer ballots than this, and guessing how somebody voted is easy; said on the pages."""


def check_confidential(subjects: Sequence[SubjectDraft]) -> None:
    """RuleBrokenError for a motion that cannot stay with its body: what binds members or is reviewed is read."""
    if any(subject.kind in {"budget_line", "standard"} or subject.shares for subject in subjects):
        raise RuleBrokenError(
            _("A vote on budget lines or standards, or one that a department reviews, cannot be closed to others.")
        )


# --- When people are reminded of an open vote, and who.

MORNING = time(9)
FRESH = timedelta(days=1)


class ReminderStage(StrEnum):
    """What a mail about an open vote says."""

    OPENED = "opened"
    THREE_DAYS = "three_days"
    LAST_DAY = "last_day"


BEFORE = ((ReminderStage.LAST_DAY, 1), (ReminderStage.THREE_DAYS, 3))
"""Calendar days before the day of closing, the nearest first."""


def due_stage(opens_at: datetime, closes_at: datetime, now: datetime, zone: str) -> ReminderStage | None:
    """The one stage due at ``now``: reminders come at nine in the morning of ``zone``, none for before it opened.

    What was missed while the worker stood still is not made up for: only the newest stage counts, and an opening is
    told within a day or not at all.
    """
    if not opens_at <= now < closes_at:
        return None
    closing_day = last_day(closes_at, zone)
    for stage, days in BEFORE:
        moment = at_local(closing_day - timedelta(days=days), MORNING, zone)
        if opens_at < moment <= now:
            return stage
    return ReminderStage.OPENED if now - opens_at < FRESH else None


def tells_alternates(stage: ReminderStage) -> bool:
    """Delegates are told first; on the last day whoever may vote for the member is told."""
    return stage is ReminderStage.LAST_DAY


def may_be_switched_off(stage: ReminderStage) -> bool:
    """The opening is a legal notice; reminders are a service."""
    return stage is not ReminderStage.OPENED
