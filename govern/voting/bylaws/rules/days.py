"""The days that a by-law asks for: notice, consultation, and how long a vote is open."""

from collections.abc import Collection
from datetime import date, datetime, time, timedelta

from govern.kernel.clock import is_working_day, zone_of
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.terms import Terms, days_of
from govern.voting.bylaws.rules.terms import days as count_of_days


def days_between(first: date, last: date, terms: Terms, holidays: Collection[date]) -> int:
    """Count the days after ``first`` up to and including ``last``: all of them, or working days if the rule says so."""
    days = (last - first).days
    if terms.day_kind == "calendar":
        return days
    return sum(is_working_day(first + timedelta(days=n), holidays) for n in range(1, days + 1))


def check_notice(terms: Terms, announced: date | None, day: date, holidays: Collection[date]) -> None:
    """Refuse to open a vote on ``day`` unless notice and consultation have run as long as the rule asks."""
    asked = max(terms.notice_days, terms.consultation_days)
    if not asked:
        return
    if announced is None:
        raise RuleBrokenError(_("The rule requires you to give notice before this vote opens. Give notice first."))
    given = days_between(announced, day, terms, holidays)
    # Notice may be counted in working days; consultation is always counted in calendar days.
    shown = (day - announced).days
    if given < terms.notice_days:
        raise RuleBrokenError(
            _(
                "Notice was given only %(given)s ago, on %(day)s. The rule requires %(needed)s.",
                day=announced,
                given=days_of(given, terms),
                needed=days_of(terms.notice_days, terms),
            )
        )
    if shown < terms.consultation_days:
        raise RuleBrokenError(
            _(
                "The text has only been open for comments for %(given)s (since %(day)s). The rule requires %(needed)s.",
                day=announced,
                given=count_of_days(shown),
                needed=count_of_days(terms.consultation_days),
            )
        )


def check_days(terms: Terms, day: date, last: date, holidays: Collection[date]) -> None:
    """Refuse a vote that would be open for fewer or more days than its rule allows."""
    days = days_between(day, last, terms, holidays)
    if days < terms.least_days:
        least = days_of(terms.least_days, terms)
        raise InputError(
            _(
                "Under the rule, this vote must stay open for at least %(days)s, but you have allowed only %(given)s.",
                days=least,
                given=days,
            )
        )
    if terms.most_days and days > terms.most_days:
        most = days_of(terms.most_days, terms)
        raise InputError(
            _(
                "Under the rule, this vote cannot stay open for more than %(days)s, but you have allowed %(given)s.",
                days=most,
                given=days,
            )
        )


def days_later(instant: datetime, days: int, zone: str) -> datetime:
    """Return the instant at which the clocks of ``zone`` show the same time ``days`` later."""
    # Days are added to the wall clock, because a day on which summer time changes has 23 or 25 hours.
    wall_clock = instant.astimezone(zone_of(zone)).replace(tzinfo=None)
    later = (wall_clock + timedelta(days=days)).replace(tzinfo=zone_of(zone))
    return later.astimezone(instant.tzinfo)


def last_moment(closes_at: datetime, zone: str) -> datetime:
    """Return when a vote counts as decided. One that closes at 24:00 belongs to the day and the year that end."""
    if closes_at.astimezone(zone_of(zone)).time() == time.min:
        return closes_at - timedelta(microseconds=1)
    return closes_at
