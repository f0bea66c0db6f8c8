"""Keep confirmed decisions honest when the attendance list is corrected afterwards."""

from dataclasses import replace

from govern.extensions import db
from govern.meetings.models import Meeting
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.queries.decided_checks import DecisionChecker
from govern.voting.votes.rules.minuted import Shortfall


def recheck_decisions(meeting: Meeting) -> None:
    """Mark each decision that the list no longer bears out, or lift that mark. Minutes and register show it."""
    confirmed = list_decided(meeting.id, ~IS_DRAFT)
    if not confirmed:
        return
    checker = DecisionChecker(meeting)
    for decided in confirmed:
        shortfalls: list[Shortfall] = [each for each in decided.result.shortfalls if each != Shortfall.ATTENDANCE]
        if not checker.still_supports(decided):
            shortfalls.append(Shortfall.ATTENDANCE)
        decided.restate(replace(decided.result, shortfalls=shortfalls))
    db.session.flush()
