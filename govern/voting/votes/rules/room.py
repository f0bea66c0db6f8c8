"""Votes held in a meeting. Pure.

The chair closes such a vote. Whoever is in the room then counts for the quorum, voting or not. Ballots cast on phones
stand; hands are recorded for the others, name by name, or by numbers alone where nothing but heads is counted.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from govern.counting.rule import Rule
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.bylaws.rules.terms import Terms, days

LATEST = timedelta(hours=3)
"""Nobody casts a ballot so long after the opening, even when the chair forgot to close."""
WAY_OUT = _("To decide today, choose another rule. Or prepare the vote under Voting and give notice there.")
TICK = timedelta(microseconds=1)


@dataclass(frozen=True, slots=True)
class Numbers:
    """Hands counted without names."""

    yes: int
    no: int
    abstain: int

    @property
    def together(self) -> int:
        """How many hands were counted."""
        return self.yes + self.no + self.abstain


def check_terms_of_room(terms: Terms) -> None:
    """RuleBrokenError for a rule by which no vote can be decided during a meeting, with the way out."""
    if terms.secrecy == "secret":
        raise RuleBrokenError(
            _("By this rule ballots are secret. Choose another rule, or open the vote on its own page.")
        )
    if terms.least_days:
        raise RuleBrokenError(
            _(
                "By this rule a vote is open at least %(days)s, so it cannot be decided in the meeting. Choose another "
                "rule, or prepare the vote under Voting and open it there.",
                days=days(terms.least_days),
            )
        )


def counts_heads(rule: Rule, counting: str) -> bool:
    """Whether the rule looks at nothing but how many raise a hand, so that names can be left out."""
    told = [(each.count, each.within) for each in rule.criteria] + [(each.count, each.within) for each in rule.quorum]
    alike = rule.colleges is None and rule.blocking_heads is None and rule.tie == "rejected"
    return alike and counting == BY_HEADS and all(each == ("heads", None) for each in told)


def check_numbers(numbers: Numbers, heads: int) -> None:
    """InputError unless the numbers are those of the people who have not voted on their phones."""
    if min(numbers.yes, numbers.no, numbers.abstain) < 0:
        raise InputError(_("Enter numbers from 0 on."))
    if numbers.together != heads:
        raise InputError(
            _(
                "You counted %(counted)s, but %(heads)s in the room can raise a hand. Count again with the "
                "abstentions, or correct who is in the room.",
                counted=numbers.together,
                heads=heads,
            )
        )


def check_list(hands: Mapping[int, object], names: Mapping[int, str], gone: int) -> None:
    """InputError where somebody came in or left since the list of hands was shown. ``names``: who can raise a hand now.

    ``gone``: how many on the list have left the room.
    """
    came = [name for key, name in names.items() if key not in hands]
    if came:
        raise InputError(_("Now also in the room: %(names)s. Look at the list, then count again.", names=came))
    if gone:
        raise InputError(
            ngettext(
                "%(num)s person has left the room. Look at the list, then count again.",
                "%(num)s people have left the room. Look at the list, then count again.",
                gone,
            )
        )
