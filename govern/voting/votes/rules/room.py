"""Votes held in a meeting. Pure.

The chair closes such a vote. Whoever is in the room then counts for the quorum, voting or not. Ballots cast on phones
stand; hands are recorded for the others, name by name, or by numbers alone where nothing but heads is counted.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from govern.counting.rule import Criterion, Quorum, Rule
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.bylaws.rules.terms import Terms, days
from govern.voting.votes.rules.lifecycle import Room

LATEST = timedelta(hours=3)
"""Nobody casts a ballot so long after the opening, even when the chair forgot to close."""
WAY_OUT = _("This matter cannot be decided today. Give notice of it under Votes, or put it on the next agenda.")
UNLESS_ALL_AGREE = _("The only exception is when every voter is present and agrees.")
ON_PAPER = _("If you use ballot papers, count them by hand, then select “Add a decision” under this item.")
ON_PHONES = _("This vote is secret. Everybody votes on their phone.")


@dataclass(frozen=True, slots=True)
class Numbers:
    """Hands counted without names."""

    yes: int
    no: int
    abstain: int

    @property
    def together(self) -> int:
        return self.yes + self.no + self.abstain


@dataclass(frozen=True, slots=True)
class InMeeting:
    """How a vote is held where people meet. ``waited``: since the start of a meeting that is on second call."""

    room: Room
    waited: timedelta | None = None
    waives_notice: bool = False
    """The chair says that every voter is present, and agrees to decide words of which there was no notice."""
    reconvened: bool = False
    """The meeting is the second call of one on an earlier day."""


def carrier_key(user_id: int | None, line_id: int | None) -> tuple[int | None, int | None]:
    """Return who holds a proxy, for the limit that one person may carry: their account, or else their line."""
    return (user_id, None) if user_id is not None else (None, line_id)


def minutes_to_second_call(terms: Terms) -> int:
    """Return how many minutes after its start a meeting may decide on second call; 0 if not on the same day."""
    return terms.second_call.after_minutes if terms.second_call else 0


def is_second_call(terms: Terms, waited: timedelta | None, *, reconvened: bool = False) -> bool:
    """Whether the rule's quorum of the second call holds in a meeting; the arguments are as in InMeeting."""
    minutes = minutes_to_second_call(terms)
    if terms.second_call and not minutes:
        return reconvened
    return waited is not None and minutes > 0 and waited >= timedelta(minutes=minutes)


def why_not_in_room(terms: Terms) -> str:
    """Say why a vote cannot be decided during a meeting; return "" if it can."""
    if terms.least_days:
        return _(
            "The rule requires this vote to be open for at least %(days)s, so it cannot be decided in the meeting. "
            "Go to the vote's page to open it.",
            days=days(terms.least_days),
        )
    return ""


def check_room(terms: Terms, room: Room, *, motion: bool) -> None:
    """RuleBrokenError where a vote cannot be held in the room, or not in this way."""
    if why := why_not_in_room(terms):
        raise RuleBrokenError(why)
    if motion and terms.secrecy == "secret" and room is not Room.PHONES:
        raise RuleBrokenError(ON_PHONES, ON_PAPER)
    if motion and room is Room.PAPER:
        raise RuleBrokenError(
            _("In Govern, people must vote on a motion by show of hands or from their phones."), ON_PAPER
        )
    if terms.secrecy == "secret" and room not in {Room.PHONES, Room.PAPER}:
        raise RuleBrokenError(
            _("This election is secret. Either everybody votes on their phone, or everybody votes on paper.")
        )


def counts_heads(rule: Rule, counting: str) -> bool:
    """Return whether the rule looks only at how many raise a hand, so that the count can do without names."""
    if counting != BY_HEADS:
        return False
    # Colleges, a blocking minority and a casting vote all need to know whose hand it was.
    if rule.colleges is not None or rule.blocking_heads is not None or rule.tie != "rejected":
        return False
    conditions: list[Criterion | Quorum] = [*rule.criteria, *rule.quorum]
    return all(condition.count == "heads" and condition.within is None for condition in conditions)


def check_numbers(numbers: Numbers, heads: int) -> None:
    """Refuse counted hands unless they add up to the ``heads`` in the room that have not voted on a phone."""
    if min(numbers.yes, numbers.no, numbers.abstain) < 0:
        raise InputError(_("Each number must be 0 or more."))
    if numbers.together != heads:
        raise InputError(
            _(
                "You counted %(counted)s, but the number of eligible voters in the room is %(heads)s. Count "
                "again, including abstentions, or correct the attendance list.",
                counted=numbers.together,
                heads=heads,
            )
        )


def check_list(hands: Mapping[int, object], names: Mapping[int, str], gone: int) -> None:
    """Refuse a list of hands if somebody came or left since it was shown. ``names``: who can raise a hand now.

    ``gone``: how many on the list have left the room.
    """
    came = [name for key, name in names.items() if key not in hands]
    if came:
        raise InputError(
            ngettext(
                "%(names)s has entered the room. Check the list, then count again.",
                "%(names)s have entered the room. Check the list, then count again.",
                len(came),
                names=came,
            )
        )
    if gone:
        raise InputError(
            ngettext(
                "%(num)s person has left the room. Check the list, then count again.",
                "%(num)s people have left the room. Check the list, then count again.",
                gone,
            )
        )
