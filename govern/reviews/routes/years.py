"""A department's year to take to its auditors: one sheet and one PDF."""

from datetime import MAXYEAR, MINYEAR
from typing import Any

from flask import make_response, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.routes import amount_cell
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.reviews import rules
from govern.reviews.forms import GROUNDS
from govern.reviews.queries.years import DepartmentYear, YearRow, get_year, list_years
from govern.reviews.routes import bp
from govern.reviews.rules import Answer, ReviewState
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here
from govern.services.files.routes import send_pdf, send_table, why_no_pdf
from govern.voting.votes.rules.decisions import ActKind
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.pdf import Document, render_document, render_print
from govern.web.sheets import Cell

TEMPLATE = "reviews/year.html"
YEAR = "/years/<int:year_id>/departments/<int:department_id>"
STATES = {
    ReviewState.NO_OBJECTION: lazy("No objection"),
    ReviewState.DEEMED: lazy("No answer in time"),
    ReviewState.OBJECTED: lazy("Objected"),
    ReviewState.RUNNING: lazy("Running"),
    ReviewState.PAUSED: lazy("Paused"),
    ReviewState.WITHDRAWN: lazy("Withdrawn"),
}
ACTS = {ActKind.SUPERSEDED: lazy("Replaced"), ActKind.RESCINDED: lazy("Revoked"), ActKind.STAYED: lazy("Suspended")}


def _year(year_id: int) -> int:
    if not MINYEAR <= year_id <= MAXYEAR:
        raise NotFoundError
    return year_id


@bp.get("/years")
@allow(rules.may_read)
def years() -> Response:
    """A liaison finds the years of its own department; others those of all."""
    return page("reviews/years.html", rows=list_years(actor(), actor().department_id))


@bp.get(f"{YEAR}/export")
@allow(rules.may_read, year=_year, department=get_department_by_id)
def year_file(year: int, department: Department) -> Response:
    """The year as CSV, or as a workbook (``?file=xlsx``)."""
    found = get_year(actor(), department, year)
    head = [
        _("Department"),
        _("Decision"),
        _("Title"),
        _("Decided"),
        _("Code"),
        _("Subject"),
        _("Amount"),
        _("Currency"),
        _("Department informed"),
        _("Last day"),
        _("Answer of the department"),
        _("Day of the answer"),
        _("Answered by"),
        _("Legal ground"),
        _("What would remove the objection"),
        _("Remark"),
        _("Questions and late answers"),
        _("The decision today"),
    ]
    return send_table(_file_name(found), head, [_cells(row) for row in found.rows])


def _cells(row: YearRow) -> list[Cell]:
    review = row.line.review
    currency = get_cluster().currency
    return [
        row.line.department,
        row.line.number,
        row.line.decision_title,
        row.decided_on,
        review.subject_code,
        review.subject_title,
        amount_cell(review.minor, currency) if review.minor else "",
        currency if review.minor else "",
        row.informed_on,
        row.last_day or "",
        str(STATES[row.state]),
        row.ended_on or "",
        review.answered_by,
        str(GROUNDS[review.ground]) if review.ground else "",
        review.remedy,
        review.remark,
        "\n".join(_notes(row)),
        _since(row),
    ]


def _notes(row: YearRow) -> list[str]:
    """Say what moved the deadline, and what came after it."""
    day = formats.current().day
    notes = []
    for pause in row.line.review.pauses:
        notes.append(_("Question of %(day)s: %(text)s", day=day(pause.asked_at), text=pause.question))
        if pause.answered_at:
            notes.append(_("Reply of %(day)s: %(text)s", day=day(pause.answered_at), text=pause.reply))
    for late in row.line.review.late:
        said = [_("Objection") if late.answer is Answer.OBJECTED else _("No objection")]
        if late.ground:
            said.append(str(GROUNDS[late.ground]))
        if late.remark:
            said.append(late.remark)
        notes.append(_("Late answer of %(day)s, without effect: %(text)s", day=day(late.at), text=", ".join(said)))
    return notes


def _since(row: YearRow) -> str:
    """Say what stands against the decision today, whatever the department answered; "" for nothing."""
    if row.annulled_on is not None:
        return str(_("Annulled on %(day)s", day=formats.current().day(row.annulled_on)))
    return str(ACTS[row.status.kind]) if row.status.kind else ""


def _file_name(found: DepartmentYear) -> str:
    # A sheet has no other place to say that rows are missing.
    ending = "" if found.complete else "-incomplete"
    return f"reviews-{found.department.code}-{found.year}{ending}"


def _context(found: DepartmentYear) -> dict[str, Any]:
    cluster = get_cluster()
    return {
        "language": cluster.locale,
        "currency": cluster.currency,
        "sender": sender_on(today_here()),
        "found": found,
        "now": clock.now(),
        "states": STATES,
        "grounds": GROUNDS,
        "notes": _notes,
        "since": _since,
    }


@bp.get(YEAR)
@allow(rules.may_read, year=_year, department=get_department_by_id)
def print_year(year: int, department: Department) -> Response:
    found = get_year(actor(), department, year)
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(found)))


@bp.get(f"{YEAR}/pdf")
@allow(rules.may_read, year=_year, department=get_department_by_id)
def year_pdf(year: int, department: Department) -> Response:
    found = get_year(actor(), department, year)
    document = Document(render_document(TEMPLATE, **_context(found)))
    instead = url_for("reviews.print_year", year_id=year, department_id=department.id)
    return send_pdf(document, _file_name(found), instead)
