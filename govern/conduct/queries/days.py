"""The last days of a case, and how telling a party extends them."""

from collections.abc import Sequence
from dataclasses import fields
from datetime import date
from typing import NamedTuple

from govern.conduct.models import Case, CaseNotice, ConductRules, Reported
from govern.conduct.rules.deadlines import ByLaws, deadline
from govern.conduct.rules.last_word import LAST_WORD_DAYS
from govern.conduct.rules.terms import Occasion, Report, Rung, Side, State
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
    has_member = any(notice.side is Side.MEMBER for notice in notices)
    if Occasion.RESULT in occasions and has_member and case.state is State.REMEDY:
        due_on = _later(days.due_on, last_day_of_undertaking(case, start) or start)
        if due_on < start:
            due_on = last_day(laws.days_for(State.REMEDY, case.source), start)
        days = days._replace(due_on=due_on)
    return days


def last_day_of_undertaking(case: Case, today: date) -> date | None:
    """Return the ruling's day for the undertaking, moved by as many days as it took to tell the member of it."""
    ruling = case.undertaking
    if ruling.remedy_by is None or ruling.told_on is None:
        return None
    delay = (case.find_day_member_was_told(ruling) or today) - ruling.told_on
    if delay.days <= 0:
        return ruling.remedy_by
    return last_day(delay.days, ruling.remedy_by)


def last_day_to_publish(rung: int) -> date | None:
    """Return the day after which Govern publishes a result of today itself, if being public is part of the measure."""
    if rung < Rung.REPRIMAND:
        return None
    laws = get_by_laws()
    return last_day(laws.preview_days + 1, last_day(laws.report_days))


def publish_by_of(case: Case, reported: Reported) -> date | None:
    """Return the ``publish_by`` that counts today. While the member is untold, it is that of telling it today."""
    ruling = case.waiting_ruling
    if ruling is None or ruling.told_on == today_here():
        return reported.publish_by
    if reported is not case.newest_report or reported.publish_by is None:
        return reported.publish_by
    return last_day_to_publish(reported.measure)


def _can_be_appealed(case: Case) -> bool:
    """Return whether the last ruling, or the sanction, is not yet final."""
    is_final = bool(case.told_rulings) and case.told_rulings[-1].final_on is not None
    return case.state in {State.RULED, State.APPEAL} and not is_final


def _later(stored: date | None, day: date) -> date:
    return max(stored or day, day)
