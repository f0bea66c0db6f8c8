"""The last days of a case, and how telling a party extends them."""

from collections.abc import Sequence
from dataclasses import fields
from datetime import date
from typing import NamedTuple

from govern.conduct.models import Case, CaseNotice, ConductRules
from govern.conduct.rules.deadlines import ByLaws, deadline
from govern.conduct.rules.last_word import LAST_WORD_DAYS
from govern.conduct.rules.terms import Occasion, Report, Side, State
from govern.extensions import db
from govern.services.cluster.queries import list_holidays, today_here


class Days(NamedTuple):
    """The last day of the case, that for an appeal, and that for reading the report."""

    due_on: date | None
    appeal_by: date | None
    preview_by: date | None


def get_by_laws() -> ByLaws:
    """The figures about complaints; the defaults until somebody sets them."""
    found = db.session.get(ConductRules, 1)
    if found is None:
        return ByLaws()
    figures = {field.name: getattr(found, field.name) for field in fields(ByLaws)}
    return ByLaws(**figures)


def last_day(days: int, start: date | None = None) -> date:
    """Return the last day of a period of so many days from ``start``, or from today, moved past days off."""
    start = start or today_here()
    return deadline(start, days, list_holidays(start.year, start.year + 2))


def days_of(case: Case) -> Days:
    """Return the last days that count today. While the member is untold they are those of telling it today."""
    return days_if_told(case, case.list_untold(Side.MEMBER), today_here())


def days_if_told(case: Case, notices: Sequence[CaseNotice], on: date) -> Days:
    """Return the last days once these notices have reached their party on that day. None gets earlier."""
    # The days of a pause are added when it ends, so these count from its beginning.
    start = min(on, case.paused_on or on)
    days = Days(case.due_on, case.appeal_by, case.newest_report.preview_by)
    occasions = {notice.occasion for notice in notices}
    if not occasions:
        return days
    laws = get_by_laws()
    to_respond = {
        Occasion.TALKS: laws.days_for(State.TALKS, case.source),
        Occasion.ANSWER: laws.answer_days,
        Occasion.LAST_WORD: LAST_WORD_DAYS,
    }
    for occasion in occasions & to_respond.keys():
        days = days._replace(due_on=_later(days.due_on, last_day(to_respond[occasion], start)))
    if Occasion.APPEAL in occasions and _can_be_appealed(case):
        days = days._replace(appeal_by=_later(days.appeal_by, last_day(laws.appeal_days, on)))
        if case.state is State.RULED:
            days = days._replace(due_on=days.appeal_by)
    if Occasion.REPORT in occasions and case.newest_report.report is Report.SHOWN:
        days = days._replace(preview_by=_later(days.preview_by, last_day(laws.preview_days, on)))
        if case.state is State.CLOSED:
            days = days._replace(due_on=days.preview_by)
    # An undertaking keeps the day of its ruling, unless the member first hears of it after that day.
    has_member = any(notice.side is Side.MEMBER for notice in notices)
    is_over = days.due_on is not None and days.due_on < start
    if Occasion.RESULT in occasions and has_member and case.state is State.REMEDY and is_over:
        days = days._replace(due_on=last_day(laws.days_for(State.REMEDY, case.source), start))
    return days


def _can_be_appealed(case: Case) -> bool:
    """Return whether the last ruling, or the sanction, is not yet final."""
    is_final = bool(case.told_rulings) and case.told_rulings[-1].final_on is not None
    return case.state in {State.RULED, State.APPEAL} and not is_final


def _later(stored: date | None, day: date) -> date:
    return max(stored or day, day)
