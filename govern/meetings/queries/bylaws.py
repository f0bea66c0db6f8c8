"""The by-law rules by which the body that meets decides."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.kernel.texts import fold
from govern.meetings.models import AgendaItem, ItemDecision, Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.queries.profiles import (
    choose_for,
    filter_in_force,
    find_profile_for,
    list_adopted,
    list_motion_rules,
    terms_of,
)
from govern.voting.bylaws.queries.statutes import are_statutes_confirmed
from govern.voting.bylaws.rules.purposes import find_named_purpose
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.room import minutes_to_second_call

ORDINARY = "ordinary"


def rules_of(body_id: int) -> Sequence[RuleProfile]:
    """Return the rules by which the body can decide a motion today: the ordinary one first, the others by name."""
    today = today_here()
    ordinary = find_profile_for(ORDINARY, today, body_id=body_id)
    ordinary_id = ordinary.id if ordinary else None
    rules = list_motion_rules(body_id, today, with_secret=True)
    return sorted(rules, key=lambda rule: (rule.id != ordinary_id, fold(rule.shown_name)))


def first_meeting_lacks_statutes(body_id: int | None = None) -> bool:
    """Return whether the body, or any, has not met yet, and nobody has seen the rules by which it would decide."""
    if are_statutes_confirmed():
        return False
    has_met = exists().where(Meeting.called_at.is_not(None))
    if body_id is not None:
        has_met = has_met.where(Meeting.body_id == body_id)
    return not db.session.scalar(select(has_met))


def list_rules(meeting: Meeting, day: date | None = None) -> list[RuleProfile]:
    """Return the rules of the meeting's body that are in force on ``day``, by default that of the meeting."""
    day = day or day_of_meeting(meeting)
    adopted = _without_own_changes(meeting, list_adopted(), day)
    rules = _filter_for(meeting, adopted, day)
    if choose_for(ORDINARY, rules) is not None:
        return rules
    # A meeting that is recorded afterwards may be older than the body's rule in Govern. It gets the first rules that
    # the body had, because today's may have been changed since, even by this very meeting.
    first_days = {rule.in_force_from for rule in adopted if day < rule.in_force_from <= today_here()}
    for first_day in sorted(first_days):
        earliest = _filter_for(meeting, adopted, first_day)
        if choose_for(ORDINARY, earliest) is not None:
            return earliest
    return rules


def _without_own_changes(meeting: Meeting, adopted: list[RuleProfile], day: date) -> list[RuleProfile]:
    """Leave out the versions that its own minutes adopt: its other decisions were taken under the old ones."""
    # Asked first, to spare the statement: such a version begins on the day of the meeting at the earliest.
    if day != day_of_meeting(meeting) or not any(_begins_anew(rule, day) for rule in adopted):
        return adopted
    own_ids = set(
        db.session.scalars(
            select(RuleDraft.profile_id)
            .join(Vote, Vote.motion_id == RuleDraft.motion_id)
            .join(ItemDecision, ItemDecision.vote_id == Vote.id)
            .join(AgendaItem, AgendaItem.id == ItemDecision.item_id)
            .where(AgendaItem.meeting_id == meeting.id)
        )
    )
    return [rule for rule in adopted if rule.id not in own_ids]


def _begins_anew(rule: RuleProfile, day: date) -> bool:
    return rule.in_force_from == day and not rule.is_default


def _filter_for(meeting: Meeting, adopted: Sequence[RuleProfile], day: date) -> list[RuleProfile]:
    return [rule for rule in filter_in_force(adopted, day) if rule.body_id == meeting.body_id]


def find_rule_for_title(title: str, rules: Sequence[RuleProfile]) -> RuleProfile | None:
    """Return the rule for statutes or budgets among these, if an item with this title is about them."""
    purpose = find_named_purpose(title)
    return choose_for(purpose, rules) if purpose else None


def second_call_after(meeting: Meeting, rules: Sequence[RuleProfile] | None = None) -> int:
    """Return the minutes from the start until the meeting may be opened on second call, or 0 if it has none."""
    # What the notice announced holds, whatever the rules say by now.
    if meeting.second_call_after:
        return meeting.second_call_after
    # One that it did not announce can only be stated afterwards, under statutes that were entered late.
    if meeting.second_call_after == 0 and not (meeting.is_over and meeting.takes_late_second_call):
        return 0
    if rules is None:
        rules = list_rules(meeting)
    waits = [minutes_to_second_call(terms_of(rule)) for rule in rules]
    return min((wait for wait in waits if wait), default=0)


def days_to_reconvene(meeting: Meeting, rules: Sequence[RuleProfile] | None = None) -> int | None:
    """Return how many days after a meeting without a quorum another can be its second call; None if none can."""
    if is_bound_by_notice(meeting):
        return None
    ordinary = choose_for(ORDINARY, list_rules(meeting) if rules is None else rules)
    call = terms_of(ordinary).second_call if ordinary else None
    return call.after_days if call and not call.after_minutes else None


def is_bound_by_notice(meeting: Meeting) -> bool:
    """Return whether it was called under the body's own rule, so that no rule entered later gives it a second call."""
    if meeting.second_call_after is None or meeting.called_as_second:
        return False
    return not meeting.takes_late_second_call


def leaves_second_call_open(meeting: Meeting, rules: Sequence[RuleProfile]) -> bool:
    """Return whether a meeting that is called under these rules can be said afterwards to have been a second call."""
    ordinary = choose_for(ORDINARY, rules)
    return ordinary is None or ordinary.is_default or days_to_reconvene(meeting, rules) is not None


def has_second_call(meeting: Meeting, rules: Sequence[RuleProfile]) -> bool:
    return second_call_after(meeting, rules) > 0 or days_to_reconvene(meeting, rules) is not None


def most_proxies(meeting: Meeting, rules: Sequence[RuleProfile] | None = None) -> int:
    """Return how many proxies one person may carry under the body's most generous rule.

    Each vote still counts by its own rule. Pass the body's ``rules`` if they are loaded already.
    """
    if rules is None:
        rules = list_rules(meeting)
    return max((terms_of(rule).proxies for rule in rules), default=0)
