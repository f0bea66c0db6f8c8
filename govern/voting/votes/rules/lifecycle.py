"""The states of a vote from draft to decision, and what each of them allows."""

from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.clock import local_day
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _

TICK = timedelta(microseconds=1)


class Choice(StrEnum):
    """What an elector can answer to a motion."""

    YES = "yes"
    NO = "no"
    ABSTAIN = "abstain"


class VoteState(StrEnum):
    """The state of a vote. It is derived from stored dates and the clock, and never stored itself."""

    PREPARED = "prepared"
    OPEN = "open"
    CLOSED = "closed"
    DECLARED = "declared"
    WITHDRAWN = "withdrawn"


class Stage(StrEnum):
    """The state of a vote as pages show it, with distinctions that ``VoteState`` does not need."""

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


def state_of(vote: Dates, now: datetime) -> VoteState:
    """Return the state of the vote at ``now``. Past its deadline it is closed, whether or not any job has run."""
    if vote.withdrawn_at is not None:
        return VoteState.WITHDRAWN
    if vote.declared_at is not None:
        return VoteState.DECLARED
    if vote.opens_at is None or vote.closes_at is None:
        # The row read for casting has no such column; it needs none, because it takes no ballot either way.
        expires_at: datetime | None = getattr(vote, "expires_at", None)
        if expires_at is not None and now >= expires_at:
            return VoteState.WITHDRAWN
        return VoteState.PREPARED
    if now < vote.closes_at:
        return VoteState.OPEN
    return VoteState.CLOSED


def last_day(closes_at: datetime, zone: str) -> date:
    """Return the last day of voting. A closing at 24:00 belongs to the day that ends."""
    return local_day(closes_at - TICK, zone)


class Life(Dates, Protocol):
    """All stored acts of a vote; ``tallied_at``: when the count of the closed vote was recorded."""

    announced_at: datetime | None
    tallied_at: datetime | None
    annulled_at: datetime | None


def stage_of(vote: Life, now: datetime, contest_days: int = 0) -> Stage:
    """Return the stage of the vote at ``now``. A declared result is final ``contest_days`` after the closing."""
    if vote.annulled_at is not None:
        return Stage.ANNULLED
    state = state_of(vote, now)
    # Nobody withdrew it: it did not open by the day that its notice had set.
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
    """Refuse to open a vote that is not prepared, or that would close in the past."""
    if state is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already been opened or withdrawn."))
    if closes_at <= now:
        raise InputError(_("The closing time is in the past. Choose a later one."))


class TooLateError(RuleBrokenError):
    """A ballot for a vote that has ended, perhaps while its page was open."""


def check_open(state: VoteState) -> None:
    """Refuse a ballot unless the vote is open. The server's clock decides, at the time of the request."""
    if state is VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has not opened yet."))
    if state is VoteState.WITHDRAWN:
        raise TooLateError(_("This vote has been withdrawn. No ballots can be cast."))
    if state is not VoteState.OPEN:
        raise TooLateError(_("This vote has closed. Ballots can no longer be cast or changed."))


def check_elector(*, on_roll: bool, entitled: bool, reason: str, recused: bool, ground: str) -> None:
    """Refuse a ballot of an elector that has no vote here, and say why and what to do."""
    if not on_roll:
        raise NotAllowedError(
            _("You cannot vote here. Your organisation was not entitled to vote on the day this vote opened.")
        )
    if not entitled:
        raise NotAllowedError(reason)
    if recused:
        raise NotAllowedError(
            _(
                "You cannot vote because of a conflict of interest (%(ground)s). If this is wrong, write to the "
                "secretariat.",
                ground=ground,
            )
        )


def check_withdrawing(state: VoteState, *, sealed: bool = False) -> None:
    """Refuse to withdraw a vote once anybody can know its result.

    ``sealed``: its secret ballots are not opened, and never will be where too many passphrases are lost.
    """
    if state not in {VoteState.PREPARED, VoteState.OPEN} and not sealed:
        raise RuleBrokenError(_("This vote can no longer be withdrawn."))


def check_declaring(state: VoteState) -> None:
    """Refuse to declare a result unless the vote has closed."""
    if state is VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has not opened yet."))
    if state is VoteState.OPEN:
        raise RuleBrokenError(_("This vote is still open. You can declare its result once it has closed."))
    if state is VoteState.WITHDRAWN:
        raise RuleBrokenError(_("This vote was withdrawn. It has no result."))


def check_closed(state: VoteState) -> None:
    """Refuse to show figures by answer before the vote has closed."""
    if state not in {VoteState.CLOSED, VoteState.DECLARED}:
        raise RuleBrokenError(_("The result is hidden until the vote closes."))


def decision_number(year: int, sequence: int) -> str:
    """Write the number of a decision, such as ``2026-014``."""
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
