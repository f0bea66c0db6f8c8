"""What a meeting needs before it is called, moved or cancelled."""

from collections.abc import Collection, Iterable
from datetime import date, datetime, timedelta
from fractions import Fraction
from math import ceil
from typing import NamedTuple

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.meetings.rules.lifecycle import CAME, MeetingState, MinutesState, Presence
from govern.meetings.rules.minutes import check_minutable
from govern.voting.bylaws.rules.days import days_between
from govern.voting.bylaws.rules.terms import Terms


def check_period(starts_at: datetime, ends_at: datetime) -> None:
    """Refuse a meeting that does not end after its start, or that lasts longer than 24 hours."""
    if ends_at <= starts_at:
        raise InputError(_("The meeting must end after it starts."))
    if ends_at - starts_at > timedelta(hours=24):
        raise InputError(_("A meeting cannot last more than one day. Schedule a separate meeting for each day."))


def check_prepared(state: MeetingState) -> None:
    """Refuse a change once the meeting is called: the notice has fixed its agenda."""
    if state is not MeetingState.PREPARED:
        raise RuleBrokenError(_("The agenda cannot be changed once the meeting has been called."))


def check_late_item(state: MeetingState, minutes: MinutesState, agreed_by: str) -> None:
    """Refuse an item that was not in the notice, unless the meeting has begun and somebody is named who agreed."""
    check_minutable(state, minutes)
    if not agreed_by.strip():
        raise InputError(_("Say who agreed to add this item. It was not in the notice."))


def days_for_vote(terms: Terms, announced: date | None, today: date, holidays: Collection[date]) -> int:
    """Return how many days from today must pass before a vote may open under its rule.

    A vote that is not ``announced`` yet is taken to be announced today, with the notice of the meeting.
    """
    since = announced or today
    opens_on = since + timedelta(days=max(terms.notice_days, terms.consultation_days))
    # The rule may not count every calendar day as a day of notice, so go on until there are enough.
    while days_between(since, opens_on, terms, holidays) < terms.notice_days:
        opens_on += timedelta(days=1)
    return (opens_on - today).days


def members_needed(members: int, percent: int) -> int:
    """Return how many members it takes to demand an assembly: this share of them, rounded up, and at least one."""
    return max(ceil(Fraction(members * percent, 100)), 1)


def check_call(  # noqa: PLR0913 - all that a call rests on
    state: MeetingState, *, given: int, asked: int, items: int, participants: int, short_notice: str
) -> None:
    """Refuse a call without an agenda, without anybody to invite, or with too little notice and no reason for that.

    ``given`` are the days from today until the meeting, ``asked`` those that the by-laws require.
    """
    check_prepared(state)
    if given < 0:
        raise RuleBrokenError(_("This meeting's start time has passed. Change the start time first."))
    if not items:
        raise RuleBrokenError(_("The agenda is empty. Add at least one item before you call the meeting."))
    if not participants:
        raise RuleBrokenError(
            _(
                "Nobody can be invited because all seats on this governing body are vacant and no member has a "
                "voting representative."
            )
        )
    _check_notice(given, asked, short_notice)


def _check_notice(given: int, asked: int, reason: str) -> None:
    """Refuse fewer days of notice (``given``) than the by-laws ask for, unless there is a ``reason``."""
    if given < asked and not reason.strip():
        raise RuleBrokenError(
            ngettext(
                "The statutes require %(num)s day's notice, but this date allows only %(given)s. "
                "Choose a later date, or explain why the notice is shorter. The reason will be recorded.",
                "The statutes require %(num)s days' notice, but this date allows only %(given)s. "
                "Choose a later date, or explain why the notice is shorter. The reason will be recorded.",
                asked,
                given=given,
            )
        )


def check_moving(state: MeetingState, *, given: int, asked: int, same_day: bool, short_notice: str) -> None:
    """Refuse to move a meeting that has begun. Another day needs the full notice again, or a reason for less.

    ``given`` are the days from today until the new day, ``asked`` those that the by-laws require.
    """
    if state is not MeetingState.CALLED:
        raise RuleBrokenError(_("This meeting can no longer be moved."))
    if given < 0:
        raise RuleBrokenError(_("This date has passed. Choose a later one."))
    if not same_day:
        _check_notice(given, asked, short_notice)


def check_answerable(state: MeetingState) -> None:
    """Refuse an answer to the invitation unless the meeting is called and has not begun."""
    if state is not MeetingState.CALLED:
        raise RuleBrokenError(_("You can only reply before the meeting begins."))


def took_place(minutes: MinutesState, presences: Iterable[Presence], texts: Iterable[str]) -> bool:
    """Return whether the meeting has left a trace: minutes that went out, somebody who came, or text under an item."""
    somebody_came = not CAME.isdisjoint(presences)
    return minutes is not MinutesState.DRAFT or somebody_came or any(texts)


def may_be_cancelled(state: MeetingState, *, took_place: bool) -> bool:
    """Return whether the meeting can be cancelled: before its start, or afterwards if it did not take place."""
    if state is MeetingState.HELD:
        # "Held" only means that its start has passed.
        return not took_place
    return state in {MeetingState.PREPARED, MeetingState.CALLED}


def check_cancelling(state: MeetingState, reason: str, *, took_place: bool) -> None:
    """Refuse to cancel a meeting that took place, or to cancel one without a reason."""
    if not may_be_cancelled(state, took_place=took_place):
        raise RuleBrokenError(_("This meeting can no longer be cancelled."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the meeting is being cancelled. Everybody invited will see the reason."))


class PostedNotice(NamedTuple):
    """Notice that was given outside Govern. ``with_votes``: the words of the prepared votes went with it."""

    on: date
    how: str
    with_votes: bool


def check_posted_notice(posted: PostedNotice, *, today: date, meets_on: date) -> None:
    if posted.on > min(today, meets_on):
        raise InputError(_("The date of the notice cannot be in the future or after the meeting."))
    if meets_on - posted.on >= timedelta(days=365):
        raise InputError(_("The date of the notice is a year or more before the meeting. Check the year."))
