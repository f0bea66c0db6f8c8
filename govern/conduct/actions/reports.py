"""Writing and publishing the report of a case."""

from sqlalchemy import select

from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, changing, last_day, set_stance
from govern.conduct.actions.requests import forget_request
from govern.conduct.models import Case
from govern.conduct.queries.papers import find_name_parts
from govern.conduct.queries.people import list_names
from govern.conduct.queries.position import get_by_laws
from govern.conduct.rules.reports import check_report, list_possible_names, without_title
from govern.conduct.rules.terms import PARTIES, Report, Rung, Stance, State, Step
from govern.conduct.rules.withholding import find_words
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here


def write_report(move: StepInProgress, *, report: str) -> None:
    """Store the report and show it to the parties. Their days to read it start again with each new text."""
    case = move.case
    _check_names(move, report)
    case.report = Report.SHOWN
    case.report_text = report
    case.preview_by = move.entry.day = last_day(get_by_laws().preview_days)
    for side in PARTIES:
        set_stance(case, side, None)
    # A closed case waits for nothing but its report, so that gives its last day.
    if case.state is State.CLOSED:
        case.due_on = case.preview_by


def _check_names(move: StepInProgress, report: str) -> None:
    """Refuse a report that names anybody of the case or of the register, and ask about words that might."""
    case = move.case
    members = db.session.scalars(select(Member.name)).all()
    people = [without_title(name) for name in db.session.scalars(select(User.name))]
    # An account with a name of one word, such as "Secretariat", is only asked about.
    full_names = [name for name in people if " " in name]
    check_report(report, list_names(case), [*members, *full_names, case.email])
    words = list_possible_names(report, people, members)
    words += find_name_parts(case, report)
    words += find_words(report, case.covered_words)
    if words:
        move.doubts.append(_("These words may identify somebody: %(words)s.", words=list(dict.fromkeys(words))))


def note_seen(move: StepInProgress) -> None:
    set_stance(move.case, move.author.side, Stance.SEEN)


def end_preview(case: Case) -> None:
    """Give the secretariat its own days to publish, once those of the parties to read the report are over."""
    if case.state is not State.CLOSED or case.report is not Report.SHOWN or case.preview_by is None:
        return
    if case.due_on == case.preview_by and case.preview_by < today_here():
        with changing(case):
            case.due_on = last_day(get_by_laws().admit_days)


def publish(move: StepInProgress) -> None:
    """Publish the report of a case. A closed case then has no last day any more."""
    case = move.case
    case.report = Report.PUBLISHED
    case.publish_by = None
    case.revised_on = today_here()
    # The first day is kept, so that publishing again does not name the member for longer.
    case.published_on = case.published_on or today_here()
    if case.state is State.CLOSED:
        case.due_on = None


def keep_back(move: StepInProgress) -> None:
    move.case.report = Report.KEPT_BACK
    move.case.publish_by = move.case.notice_on = None


def outdate_report(case: Case, rung: int) -> None:
    """Take back the report of a case whose result is about to change. A public one is corrected at once."""
    was_public = case.is_public
    case.report = Report.NONE
    case.publish_by = None
    if case.asked_step is Step.KEEP_BACK:
        forget_request(case)
    # Only a graver measure names the member for longer than the first report did.
    if not was_public or rung > (case.rung or 0):
        case.published_on = None
    case.former_rung = case.rung if was_public else None
    if was_public:
        publish_result(case)
    elif rung >= Rung.REPRIMAND:
        laws = get_by_laws()
        case.publish_by = last_day(laws.preview_days + 1, last_day(laws.report_days))


def publish_result(case: Case) -> None:
    """Make clause and measure public without a report, which can follow at the same address."""
    today = today_here()
    case.notice_on = case.revised_on = today
    case.published_on = case.published_on or today
    case.publish_by = None
    add_entry(case, CLOCK, Step.NOTICE)
