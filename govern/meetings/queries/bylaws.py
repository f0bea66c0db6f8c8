"""The by-law rules by which the body that meets decides."""

from collections.abc import Sequence
from datetime import date

from govern.kernel.texts import fold
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import (
    choose_for,
    filter_in_force,
    find_profile_for,
    list_adopted,
    list_motion_rules,
    terms_of,
)
from govern.voting.votes.rules.room import minutes_to_second_call

ORDINARY = "ordinary"


def rules_of(body_id: int) -> Sequence[RuleProfile]:
    """Return the rules by which the body can decide a motion today: the ordinary one first, the others by name."""
    today = today_here()
    ordinary = find_profile_for(ORDINARY, today, body_id=body_id)
    ordinary_id = ordinary.id if ordinary else None
    rules = list_motion_rules(body_id, today, with_secret=True)
    return sorted(rules, key=lambda rule: (rule.id != ordinary_id, fold(rule.shown_name)))


def list_rules(meeting: Meeting, day: date | None = None) -> list[RuleProfile]:
    """Return the rules of the meeting's body that are in force on ``day``, by default that of the meeting."""
    day = day or day_of_meeting(meeting)
    adopted = list_adopted()
    rules = [rule for rule in filter_in_force(adopted, day) if rule.body_id == meeting.body_id]
    if day < today_here() and choose_for(ORDINARY, rules) is None:
        # A meeting that is recorded afterwards may be older than the body's rule in Govern.
        return [rule for rule in filter_in_force(adopted, today_here()) if rule.body_id == meeting.body_id]
    return rules


def second_call_after(meeting: Meeting, rules: Sequence[RuleProfile] | None = None) -> int:
    """Return the minutes from the start until the meeting may be opened on second call, or 0 if it has none."""
    # What the notice announced holds, whatever the rules say by now.
    if meeting.second_call_after is not None:
        return meeting.second_call_after
    if rules is None:
        rules = list_rules(meeting)
    waits = [minutes_to_second_call(terms_of(rule)) for rule in rules]
    return min((wait for wait in waits if wait), default=0)


def most_proxies(meeting: Meeting, rules: Sequence[RuleProfile] | None = None) -> int:
    """Return how many proxies one person may carry under the body's most generous rule.

    Each vote still counts by its own rule. Pass the body's ``rules`` if they are loaded already.
    """
    if rules is None:
        rules = list_rules(meeting)
    return max((terms_of(rule).proxies for rule in rules), default=0)
