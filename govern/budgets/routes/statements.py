"""The pages of a department's money, and its statements of use."""

from datetime import date
from json import loads
from typing import Any

from flask import make_response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.budgets.actions.statements import send_statement
from govern.budgets.forms.spending import PROOF_NAMES
from govern.budgets.models import Statement
from govern.budgets.queries.objections import reservations_on
from govern.budgets.queries.plans import list_suspended_shares
from govern.budgets.queries.statements import (
    Account,
    get_account,
    get_statement,
    list_claims,
    list_corrections,
    list_refunds_without_line,
)
from govern.budgets.routes.blueprint import bp
from govern.budgets.rules.access import may_manage_budgets, may_read_account
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.queries.grants import has_grants_without_payer
from govern.reviews.queries.liaisons import name_reachable
from govern.reviews.routes.reservations import show_reservations
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page
from govern.web.pdf import Attachment, Document, render_document, render_print

TEMPLATE = "budgets/statement.html"


@bp.get("/departments/<int:department_id>")
@allow(may_read_account, department=get_account)
def account(department: Account) -> Response:
    """Show what a department has agreed to, paid, used and owes, with every statement."""
    manages = may_manage_budgets(actor())
    today = today_here()
    return page(
        "budgets/account.html",
        grants_without_payer=has_grants_without_payer(),
        account=department,
        figures=department.grant.figures_on(today),
        years=department.grant.list_years(today),
        disputed=department.grant.find_disputed(today),
        suspended=list_suspended_shares(department.department_id, today),
        manages=manages,
        currency=get_cluster().currency,
    )


@bp.get("/departments/<int:department_id>/next")
@allow(may_manage_budgets)
def next_statement(department_id: int) -> Response:
    """Offer the costs that are in no statement of the department yet. Doubtful ones are not ticked."""
    return _next_statement_page(department_id, PlainForm(formdata=None))


def _next_statement_page(department_id: int, form: PlainForm) -> Response:
    claims = list_claims(department_id, today_here())
    lines = {(claim.line.number, claim.line.code): claim.line for claim in claims}
    return page(
        "budgets/next_statement.html",
        reservations=show_reservations(reservations_on(lines.values())),
        form=form,
        grants_without_payer=has_grants_without_payer(),
        claims=claims,
        stray_refunds=list_refunds_without_line(date(today_here().year - 1, 1, 1)),
        corrections=list_corrections(department_id),
        department_id=department_id,
        names=PROOF_NAMES,
        currency=get_cluster().currency,
    )


@bp.post("/departments/<int:department_id>/next")
@allow(may_manage_budgets, department=get_department_by_id)
def send(department: Department) -> Response:
    """Send a department a statement of the costs that were ticked."""
    form = PlainForm()
    key = department.id
    chosen = {int(cost) for cost in request.form.getlist("cost") if cost.isdecimal()}
    # The email has only a link, which is of no use to a department that never signs in.
    if names := name_reachable(key, invited=False):
        done = _("The statement has been issued. A link to it will be emailed to %(names)s.", names=names)
    else:
        done = _(
            "The statement has been issued. Govern cannot email it to any of the government liaisons, so you will "
            "need to send the PDF yourself."
        )
    if submitted(form, lambda: send_statement(actor(), key, until=today_here(), chosen=chosen), done):
        return redirect(url_for(".account", department_id=key), code=303)
    return _next_statement_page(key, form)


def _context(statement: Statement) -> dict[str, Any]:
    cluster = get_cluster()
    context = {"content": loads(statement.content), "sender": sender_on(statement.to_on), "statement": statement}
    context |= {"names": PROOF_NAMES, "read_day": date.fromisoformat}
    return context | {"language": cluster.locale, "currency": cluster.currency}


@bp.get("/statements/<int:statement_id>")
@allow(may_read_account, statement=get_statement)
def statement(statement: Statement) -> Response:
    """Show a statement as it was sent, to be read and printed."""
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(statement)))


@bp.get("/statements/<int:statement_id>/pdf")
@allow(may_read_account, statement=get_statement)
def statement_pdf(statement: Statement) -> Response:
    """Send a statement as a PDF, with the proofs that it named attached to it."""
    context = _context(statement)
    file_ids: set[int] = set()
    for cost in context["content"]["costs"]:
        file_ids.update(cost["files"])
    files = [get_file(file_id) for file_id in sorted(file_ids)]
    proofs = [Attachment(f"{file.id}-{file.name}", content_of(file), file.name, "Supplement") for file in files]
    document = Document(render_document(TEMPLATE, **context), proofs)
    return send_pdf(document, f"statement-{statement.id}", url_for(".statement", statement_id=statement.id))
