"""What a final ruling does to the reports of its case: it adds one, or corrects the one that it overturns."""

from govern.conduct.actions.complaints import draw_case_number
from govern.conduct.actions.reports import publish_result
from govern.conduct.actions.requests import forget_request
from govern.conduct.models import Case, LaterReport, Reported, Ruling
from govern.conduct.queries.days import last_day_to_publish
from govern.conduct.queries.reports import names_member, names_member_on
from govern.conduct.rules.terms import ABOUT_REPORTS, Report, Rung, Step
from govern.services.cluster.queries import today_here


def follow_ruling(case: Case, ruling: Ruling, rung: int) -> None:
    """Bring the reports in line with a final ruling, after which the gravest measure of the case will be ``rung``."""
    appealed = case.find_appealed(ruling)
    # Only a late appeal meets a ruling that has taken effect.
    replaced = appealed if appealed and appealed.final_on else None
    newest = case.newest_report
    if replaced and _result_of(replaced) == _result_of(ruling):
        # The days for a report begin again if the appeal was only held up in the post. A late one gains no time.
        last_appeal = [entry for entry in case.entries if entry.step in {Step.APPEAL, Step.LETTER}][-1]
        if newest.publish_by and last_appeal.is_appeal_dated_in_time:
            newest.publish_by = last_day_to_publish(ruling.rung)
        return
    if not ruling.round:
        _correct(case, case, ruling.rung)
    elif isinstance(newest, LaterReport) and newest.round == ruling.round:
        _correct_later(case, newest, ruling.rung)
    elif replaced and replaced.rung:
        # An older version of Govern put that ruling into the one report that a case then had.
        if rung != case.rung:
            _correct(case, case, rung)
    elif ruling.rung:
        _add(case, ruling)


def _result_of(ruling: Ruling) -> tuple[int, str | None, int | None, str]:
    """Return what a report says of a ruling: the measure, the findings, the months and the undertaking."""
    return ruling.rung, ruling.cleared, ruling.months, ruling.remedy


def _add(case: Case, ruling: Ruling) -> None:
    """Begin the report on a broken undertaking. What is public stays as it is."""
    before = case.newest_report
    added = LaterReport(
        round=ruling.round,
        measure=ruling.rung,
        report=Report.NONE,
        report_text="",
        report_number=_choose_number(case, ruling.rung),
        publish_by=last_day_to_publish(ruling.rung),
    )
    # Only the newest report is written and published, so it takes over a text that was on its way.
    if before.report is Report.SHOWN:
        before.report = Report.NONE
        if added.report_number == before.report_number:
            added.report_text = before.report_text
    case.first_rung = case.measure
    case.later_reports.append(added)
    _forget_request_about_reports(case)


def _correct_later(case: Case, later: LaterReport, rung: int) -> None:
    """Follow a late appeal against the finding that an undertaking was broken."""
    if rung or later.is_public:
        _correct(case, later, rung)
        later.measure = rung
        return
    # The undertaking was kept after all, and the public has read nothing else.
    later.publish_by = None
    before = case.reports[-2]
    if not _has_used_number(before):
        before.report_number = _choose_number(case, before.measure)
    case.later_reports.remove(later)
    _forget_request_about_reports(case)


def _correct(case: Case, reported: Reported, rung: int) -> None:
    """Take back the text of a report whose result is about to change. A public result is corrected at once."""
    reported.publish_by = None
    is_named = rung >= Rung.REPRIMAND
    # A member that was named is cleared where it was named. An anonymous report never gets a name: it goes.
    stays_public = reported.is_public and (names_member(reported) or not is_named)
    if not stays_public and is_named != names_member(reported):
        reported.report_number = _choose_number(case, rung)
        # The same words would show that both reports are about one case.
        reported.report_text = ""
        reported.revised_on = None
    else:
        # It shows that the number has been public, once ``published_on`` no longer does.
        reported.revised_on = reported.revised_on or reported.published_on
    # Only a graver measure names the member for longer than the first report did.
    if not stays_public or rung > reported.measure:
        reported.published_on = None
    reported.report = Report.NONE
    if stays_public and is_named and rung > reported.measure and case.waiting_ruling:
        # The public does not read of a graver measure before the member does: ``start_measure`` corrects the report.
        reported.former_rung = reported.measure
        reported.notice_on = None
        reported.publish_by = last_day_to_publish(rung)
    elif stays_public:
        reported.former_rung = reported.measure
        publish_result(case, reported)
    else:
        reported.former_rung = reported.notice_on = None
        reported.publish_by = last_day_to_publish(rung)
    _forget_request_about_reports(case)


def _choose_number(case: Case, rung: int) -> str | None:
    """Return the ``report_number`` for a report of this measure. Named and anonymous reports never share one."""
    today = today_here()
    known = [reported for reported in case.reports if _has_used_number(reported)]
    if not known:
        return case.newest_report.report_number
    if rung >= Rung.REPRIMAND:
        alike = [reported for reported in known if names_member_on(reported, today)]
    else:
        alike = [reported for reported in known if not names_member(reported)]
    if alike:
        return alike[-1].report_number
    # From the same series, so that nothing tells it from the number of another case.
    return draw_case_number()


def _has_used_number(reported: Reported) -> bool:
    """Return whether outsiders have seen its number, or will: on the report, or beside a suspension in the register."""
    has_been_public = reported.published_on or reported.revised_on
    return bool(has_been_public or reported.publish_by) or reported.measure >= Rung.SUSPENSION


def _forget_request_about_reports(case: Case) -> None:
    if case.asked_step in ABOUT_REPORTS:
        forget_request(case)
