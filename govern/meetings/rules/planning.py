"""What a meeting needs before it is called, and when the body meets again. Pure."""

import re
from collections.abc import Collection, Iterable, Sequence
from datetime import date, datetime, timedelta

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import CAME, MeetingState, MinutesState, Presence
from govern.meetings.rules.minutes import check_minutable
from govern.voting.bylaws.rules.roll import days_between
from govern.voting.bylaws.rules.terms import Terms

# --- What a meeting needs before it is called, and when it is cancelled.


def check_period(starts_at: datetime, ends_at: datetime) -> None:
    """A meeting ends after it starts, within the same day and night."""
    if ends_at <= starts_at:
        raise InputError(_("The meeting must end after it starts."))
    if ends_at - starts_at > timedelta(hours=24):
        raise InputError(_("A meeting can last one day at most. Plan one meeting for each day."))


def check_prepared(state: MeetingState) -> None:
    """Date, place and agenda are fixed by the call."""
    if state is not MeetingState.PREPARED:
        raise RuleBrokenError(_("The agenda can be changed only until the meeting is called."))


def check_late_item(state: MeetingState, minutes: MinutesState, agreed_by: str) -> None:
    """What nobody could foresee is added in the meeting, where those present agree to take it."""
    check_minutable(state, minutes)
    if not agreed_by.strip():
        raise InputError(_("Say who agreed to add this item. It was not in the notice."))


def days_for_vote(terms: Terms, announced: date | None, today: date, holidays: Collection[date]) -> int:
    """How many days from today must pass before a vote may open, if notice of it is given today at the latest."""
    since = announced or today
    first = since + timedelta(days=max(terms.notice_days, terms.consultation_days))
    while days_between(since, first, terms, holidays) < terms.notice_days:
        first += timedelta(days=1)
    return (first - today).days


def members_needed(members: int, percent: int) -> int:
    """How many members it takes to demand an assembly."""
    return max(-(-members * percent // 100), 1)


def check_call(  # noqa: PLR0913 - all that a call rests on
    state: MeetingState, *, given: int, asked: int, items: int, participants: int, short_notice: str
) -> None:
    """A call needs an agenda, somebody to invite, and the days of notice ``asked`` or a reason for fewer."""
    check_prepared(state)
    if given < 0:
        raise RuleBrokenError(_("The day of the meeting has passed. Change the date first."))
    if not items:
        raise RuleBrokenError(_("The agenda is empty. Add at least one item before you call the meeting."))
    if not participants:
        raise RuleBrokenError(
            _("Nobody can be invited: all seats of this body are vacant, and no member has a delegate.")
        )
    _check_notice(given, asked, short_notice)


def _check_notice(given: int, asked: int, reason: str) -> None:
    if given < asked and not reason.strip():
        raise RuleBrokenError(
            _(
                "The by-laws ask for %(asked)s days of notice. This leaves %(given)s. Choose a later day, or say "
                "why the notice is shorter. The reason is recorded.",
                asked=asked,
                given=given,
            )
        )


def check_moving(state: MeetingState, *, given: int, asked: int, same_day: bool, short_notice: str) -> None:
    """A called meeting moves until it begins; another day needs the notice of a call, or a reason for less."""
    if state is not MeetingState.CALLED:
        raise RuleBrokenError(_("This meeting can no longer be moved."))
    if given < 0:
        raise RuleBrokenError(_("This day has passed. Choose a later one."))
    if not same_day:
        _check_notice(given, asked, short_notice)


def check_answerable(state: MeetingState) -> None:
    """People answer from the call until the meeting begins."""
    if state is not MeetingState.CALLED:
        raise RuleBrokenError(_("You can answer only until the meeting begins."))


def took_place(minutes: MinutesState, presences: Iterable[Presence], said: Iterable[str]) -> bool:
    """Whether somebody is noted as having come, or anything is minuted."""
    return minutes is not MinutesState.DRAFT or bool(CAME.intersection(presences)) or any(said)


def may_be_cancelled(state: MeetingState, *, took_place: bool) -> bool:
    """Until it starts; afterwards where it did not take place."""
    return state in {MeetingState.PREPARED, MeetingState.CALLED} or (state is MeetingState.HELD and not took_place)


def check_cancelling(state: MeetingState, reason: str, *, took_place: bool) -> None:
    """A meeting that does not take place is cancelled, with a reason."""
    if not may_be_cancelled(state, took_place=took_place):
        raise RuleBrokenError(_("This meeting can no longer be cancelled."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the meeting is cancelled. Everybody invited reads the reason."))


# --- When a body meets again, and what that meeting is called.

USUAL = timedelta(weeks=8)
SHORTEST = timedelta(weeks=1)


def next_day(days: Sequence[date], earliest: date) -> date:
    """As long after the last meeting as that one was after the one before, on the same weekday, ``earliest`` or later.

    ``days``: on which the body met, the last first.
    """
    last, *before = days
    gap = max(last - before[0], SHORTEST) if before else USUAL
    found = last + timedelta(weeks=round(gap / SHORTEST))
    while found < earliest:
        found += SHORTEST
    return found


def next_title(title: str, was: date, now: date, months: Sequence[str]) -> str:
    """The same title; a year or the name of a month in it is that of the new day. ``months``: January first."""
    before, after = months[was.month - 1], months[now.month - 1]
    title = re.sub(rf"\b{was.year}\b", str(now.year), title)
    return re.sub(rf"\b{re.escape(before)}\b", after, title)
