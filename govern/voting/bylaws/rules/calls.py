"""Further calls: when a vote that had no quorum may be repeated, and what the repeat is called."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.days import days_later
from govern.voting.bylaws.rules.terms import SecondCall, Terms

NO_QUORUM = "no_quorum"
_CALLS = {1: _("first call"), 2: _("second call"), 3: _("third call"), 4: _("fourth call")}


@dataclass(frozen=True, slots=True)
class EarlierCall:
    """A vote held before on the same words under the same rule. ``call``: 1 for the first."""

    vote_id: int
    call: int
    outcome: str
    closed_at: datetime


def next_call_at(call: SecondCall, closed_at: datetime, zone: str) -> datetime:
    """Return when the same text can be put to the vote again after a call that closed without quorum."""
    return days_later(closed_at, call.after_days, zone) + timedelta(minutes=call.after_minutes)


def call_number(terms: Terms, earlier: EarlierCall | None, now: datetime, zone: str) -> int:
    """Return which call a vote opened ``now`` would be (1 for the first); RuleBrokenError while it is too early.

    The next call follows one without quorum; after the last one that the rule allows, the count begins anew.
    """
    allowed = terms.second_call
    if allowed is None or earlier is None or earlier.outcome != NO_QUORUM or earlier.call > allowed.times:
        return 1
    opens = next_call_at(allowed, earlier.closed_at, zone)
    if now < opens:
        raise RuleBrokenError(
            _("The last vote did not reach a quorum. It can be repeated from %(moment)s.", moment=opens)
        )
    return earlier.call + 1


def title_of_call(title: str, call: int, say: Callable[[Message], str]) -> str:
    """Return the question of a further call: the ``title`` of the call before it, ending in the new call's name.

    ``say`` writes a message in the language that is wanted.
    """
    earlier_ending = f", {say(_name_call(call - 1))}"
    return f"{title.removesuffix(earlier_ending)}, {say(_name_call(call))}"


def _name_call(call: int) -> Message:
    return _CALLS.get(call) or _("%(number)sth call", number=call)
