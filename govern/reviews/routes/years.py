"""A department's year to take to its auditors: one sheet and one PDF."""

from datetime import MAXYEAR, MINYEAR
from typing import Any

from flask import make_response, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.routes.exports import amount_cell
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.reviews.queries.letters import find_answer, list_reservations
from govern.reviews.queries.wording import GROUNDS, STATES, flag_reservation, list_tellings, name_state, write_out
from govern.reviews.queries.years import DepartmentYear, YearRow, get_year, list_years
from govern.reviews.routes.blueprint import bp
from govern.reviews.rules.access import may_read_reviews
from govern.reviews.signals import BudgetYear, DecidedShare
from govern.services.cluster.models import Department
from govern.services.cluster.queries import day_here, get_cluster, get_department_by_id, today_here
from govern.services.files.routes import send_pdf, send_table, why_no_pdf
from govern.voting.votes.rules.decisions import ActKind
from govern.web import formats
from govern.web.access import actor, allow, reader
from govern.web.pages import page
from govern.web.pdf import Document, render_document, render_print
from govern.web.sheets import Cell

TEMPLATE = "reviews/year.html"
YEAR = "/years/<int:year_id>/departments/<int:department_id>"
ACTS = {ActKind.SUPERSEDED: _l("Replaced"), ActKind.RESCINDED: _l("Revoked"), ActKind.STAYED: _l("Suspended")}
BUDGET_HEAD = (_l("Budget year"), _l("Share as adopted"), _l("Previous share"), _l("Current share"), _l("Spent"))


def _check_year(year_id: int) -> int:
    if not MINYEAR <= year_id <= MAXYEAR:
        raise NotFoundError
    return year_id


@bp.get("/years")
@allow(may_read_reviews)
def years() -> Response:
    """List the years with reviews: for a liaison those of its department, for others those of all."""
    # A liaison gets the years of their own department, and any other role those of all.
    departments = {role.department_id for role in reader().each_role if may_read_reviews(role)}
    rows = [row for row in list_years(reader()) if departments & {None, row.department_id}]
    return page("reviews/years.html", rows=rows)


@bp.get(f"{YEAR}/export")
@allow(may_read_reviews, year=_check_year, department=get_department_by_id)
def year_file(year: int, department: Department) -> Response:
    """Send the year as CSV, or as a workbook (``?file=xlsx``)."""
    reviews = get_year(actor(), department, year)
    head = [
        _("Department"),
        _("Decision"),
        _("Title"),
        _("Decided"),
        _("Code"),
        _("Subject"),
        _("Amount"),
        _("Currency"),
        _("Department notified"),
        _("Last day"),
        _("Department's answer"),
        _("Date answered"),
        _("Answered by"),
        _("Legal grounds"),
        _("How to resolve the objection"),
        _("Remark"),
        _("Questions and late answers"),
        _("Current status of the decision"),
    ]
    rows = []
    listed = []
    for row in reviews.rows:
        in_budget = reviews.find_share(row.line.review)
        listed.append(in_budget)
        rows.append(_cells(row) + (_budget_cells(*in_budget) if in_budget else [""] * len(BUDGET_HEAD)))
    # With the shares that were not reviewed in this year, the last columns add up to each budget's totals.
    for budget in reviews.budgets:
        for share in budget.shares:
            if (budget, share) not in listed:
                cells = _unreviewed_cells(reviews, share)
                rows.append(cells + [""] * (len(head) - len(cells)) + _budget_cells(budget, share))
    return send_table(_file_name(reviews), [*head, *map(str, BUDGET_HEAD)], rows)


def _unreviewed_cells(reviews: DepartmentYear, share: DecidedShare) -> list[Cell]:
    decision = share.decision
    of_decision: list[Cell] = [decision.number, decision.shown_title, day_here(decision.decided_at)]
    if decision.vote_id in reviews.hidden:
        of_decision = ["", "", ""]
    return [reviews.department.name, *of_decision, share.code, share.title, "", get_cluster().currency]


def _budget_cells(budget: BudgetYear, share: DecidedShare) -> list[Cell]:
    currency = get_cluster().currency
    amounts = [amount_cell(minor, currency) for minor in (share.minor, share.replaced, share.stands)]
    spent = amount_cell(share.spent, currency) if budget.shows_spending else ""
    return [str(budget.year), *amounts, spent]


def _cells(row: YearRow) -> list[Cell]:
    """Return a row of the year as the cells of its spreadsheet."""
    review = row.line.review
    amount: Cell = ""
    currency = ""
    # A standard is reviewed without any money.
    if review.minor:
        currency = get_cluster().currency
        amount = amount_cell(review.minor, currency)
    ground = str(GROUNDS[review.ground]) if review.ground else ""
    return [
        row.line.department,
        row.line.number,
        row.line.decision_title,
        row.decided_on,
        review.subject_code,
        review.subject_title,
        amount,
        currency,
        row.informed_on or "",
        row.last_day or "",
        str(name_state(row.line)),
        row.ended_on or "",
        review.answered_by,
        ground,
        review.remedy,
        review.remark,
        "\n".join(_notes(row)),
        _status_today(row),
    ]


def _notes(row: YearRow) -> list[str]:
    """Write out the letters about a line, as far as the other columns do not hold them."""
    answer = find_answer(row.letters, row.line.id)
    notes = []
    for letter in row.letters:
        is_in_columns = letter is answer and not (letter.reference or letter.is_entered)
        if not is_in_columns and any(part.review_id == row.line.id for part in letter.parts):
            notes.append(" · ".join(write_out(letter, [row.line])))
    return notes


def _status_today(row: YearRow) -> str:
    """Say whether the decision has since been annulled, replaced, revoked or suspended, or return ""."""
    if row.annulled_on is not None:
        return str(_("Annulled on %(day)s", day=formats.current().day(row.annulled_on)))
    return str(ACTS[row.status.kind]) if row.status.kind else ""


def _file_name(reviews: DepartmentYear) -> str:
    # A sheet has no other place to say that rows are missing.
    ending = "" if reviews.complete else "-incomplete"
    return f"reviews-{reviews.department.code}-{reviews.year}{ending}"


def _context(reviews: DepartmentYear) -> dict[str, Any]:
    cluster = get_cluster()
    return {
        "language": cluster.locale,
        "currency": cluster.currency,
        "sender": sender_on(today_here()),
        "found": reviews,
        "now": clock.now(),
        "states": STATES,
        "name_state": name_state,
        "reservations": list_reservations({row.line.number for row in reviews.rows}),
        "flag_reservation": flag_reservation,
        "write_out": write_out,
        "list_tellings": list_tellings,
        "since": _status_today,
    }


@bp.get(YEAR)
@allow(may_read_reviews, year=_check_year, department=get_department_by_id)
def print_year(year: int, department: Department) -> Response:
    reviews = get_year(actor(), department, year)
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(reviews)))


@bp.get(f"{YEAR}/pdf")
@allow(may_read_reviews, year=_check_year, department=get_department_by_id)
def year_pdf(year: int, department: Department) -> Response:
    reviews = get_year(actor(), department, year)
    document = Document(render_document(TEMPLATE, **_context(reviews)))
    instead = url_for("reviews.print_year", year_id=year, department_id=department.id)
    return send_pdf(document, _file_name(reviews), instead)
