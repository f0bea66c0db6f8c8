"""Writing and publishing the report of a case."""

from sqlalchemy import select

from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, changing, set_stance
from govern.conduct.actions.notices import drop_notices, give_notice
from govern.conduct.models import Case, Reported
from govern.conduct.queries.days import get_by_laws, last_day
from govern.conduct.queries.papers import find_name_parts
from govern.conduct.queries.people import list_names
from govern.conduct.rules.reports import check_report, list_possible_names, without_title
from govern.conduct.rules.terms import PARTIES, Occasion, Report, Stance, State, Step
from govern.conduct.rules.withholding import find_words
from govern.extensions import db
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import names_in
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here


def write_report(move: StepInProgress, *, report: str) -> None:
    """Store the report and show it to the parties. Their days to read it start again with each new text."""
    case = move.case
    reported = case.newest_report
    _check_names(move, report)
    reported.report = Report.SHOWN
    reported.report_text = report
    reported.preview_by = move.entry.day = last_day(get_by_laws().preview_days)
    for side in PARTIES:
        set_stance(case, side, None)
    # A closed case waits for nothing but its report, so that gives its last day.
    if case.state is State.CLOSED:
        case.due_on = reported.preview_by
    give_notice(case, move.entry, PARTIES, Occasion.REPORT)


def _check_names(move: StepInProgress, report: str) -> None:
    """Refuse a report that names anybody of the case or of the register, and ask about words that might."""
    case = move.case
    members = db.session.scalars(select(Member.name)).all()
    people = [without_title(name) for name in db.session.scalars(select(User.name))]
    # An account with a name of one word, such as "Secretariat", is only asked about.
    full_names = [name for name in people if " " in name]
    check_report(report, list_names(case), [*members, *full_names, case.email])
    _check_numbers(case, report)
    words = list_possible_names(report, people, members)
    words += find_name_parts(case, report)
    words += find_words(report, case.covered_words)
    if words:
        move.doubts.append(_("These words may identify somebody: %(words)s.", words=list(dict.fromkeys(words))))


def _check_numbers(case: Case, report: str) -> None:
    """Refuse a report that gives the number under which another one of the case appears, or appeared."""
    numbers = {case.number, *(case.number_of(reported) for reported in case.reports)}
    numbers.remove(case.number_of(case.newest_report))
    if found := names_in(report, sorted(numbers)):
        raise InputError(
            _(
                "Remove %(numbers)s from the text. Otherwise, readers could link an anonymous report to a report "
                "that names the member.",
                numbers=found,
            )
        )


def note_seen(move: StepInProgress) -> None:
    set_stance(move.case, move.author.side, Stance.SEEN)


def end_preview(case: Case) -> None:
    """Give the secretariat its own days to publish, once those of the parties to read the report are over."""
    reported = case.newest_report
    if case.state is not State.CLOSED or reported.report is not Report.SHOWN or reported.preview_by is None:
        return
    if case.days_wait:
        return
    if case.due_on == reported.preview_by and reported.preview_by < today_here():
        with changing(case):
            case.due_on = last_day(get_by_laws().admit_days)


def publish(move: StepInProgress) -> None:
    """Publish the report of a case. A closed case then has no last day any more."""
    case = move.case
    *earlier, reported = case.reports
    # An addition does not appear before the public measure that it adds to.
    for each in earlier:
        if each.publish_by and each.report_number == reported.report_number:
            publish_result(case, each)
    drop_notices(case, {Occasion.REPORT})
    reported.report = Report.PUBLISHED
    reported.publish_by = None
    reported.revised_on = today_here()
    # The first day is kept, so that publishing again does not name the member for longer.
    reported.published_on = reported.published_on or today_here()
    if case.state is State.CLOSED:
        case.due_on = None


def keep_back(move: StepInProgress, *, which: int = 0) -> None:
    for reported in _list_chosen(move.case, which):
        if reported.report is Report.KEPT_BACK:
            continue
        reported.withdrawn_as = reported.report if reported.is_public else None
        reported.withdrawn_notice_on = reported.notice_on
        reported.report = Report.KEPT_BACK
        reported.publish_by = reported.notice_on = None
        if reported is move.case.newest_report:
            drop_notices(move.case, {Occasion.REPORT})


def restore(move: StepInProgress, *, which: int = 0) -> None:
    """Make public again what was withdrawn, with its own dates. A text that only the parties had read stays out."""
    for reported in _list_chosen(move.case, which):
        if not reported.is_withdrawn:
            continue
        reported.report = Report.PUBLISHED if reported.withdrawn_as is Report.PUBLISHED else Report.NONE
        reported.notice_on = reported.withdrawn_notice_on
        reported.revised_on = today_here()


def _list_chosen(case: Case, which: int) -> list[Reported]:
    """Return one report of the case, counted from 1, or with 0 all of them."""
    return [reported for position, reported in enumerate(case.reports, 1) if which in {0, position}]


def publish_result(case: Case, reported: Reported) -> None:
    """Make clause and measure public without a report, which can follow at the same address."""
    today = today_here()
    reported.notice_on = reported.revised_on = today
    reported.published_on = reported.published_on or today
    reported.publish_by = None
    add_entry(case, CLOCK, Step.NOTICE)
