"""What a department has used, owes and paid."""

from datetime import date
from json import loads
from typing import Any

from flask import make_response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.budgets import rules
from govern.budgets.actions import send_statement
from govern.budgets.forms import PROOF_NAMES
from govern.budgets.models import Statement
from govern.budgets.queries.statements import Account, get_account, get_proof, get_statement, list_claims, was_told
from govern.budgets.routes import bp
from govern.budgets.rules import may_read_account, proof_key
from govern.finance.invoices.queries.billing import sender_on
from govern.finance.ledger.rules import may_read_books
from govern.services.attachments.queries import papers_of
from govern.services.attachments.rules import Holder
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.documents import render_document, render_print
from govern.web.forms import PlainForm, attempt, flash_message
from govern.web.pages import page
from govern.web.pdf import Attachment, Document

TEMPLATE = "budgets/statement.html"


@bp.get("/departments/<int:department_id>")
@allow(may_read_account, department=get_account)
def account(department: Account) -> Response:
    """Promised, paid, used and owed, with every statement."""
    manages = rules.may_manage(actor())
    return page("budgets/account.html", account=department, manages=manages, currency=get_cluster().currency)


@bp.get("/departments/<int:department_id>/next")
@allow(rules.may_manage)
def next_statement(department_id: int) -> Response:
    """The costs the department was not told of yet; those that are in doubt are left out."""
    return _next(department_id, PlainForm(formdata=None))


def _next(department_id: int, form: PlainForm) -> Response:
    claims = list_claims(department_id, today_here())
    return page("budgets/next_statement.html", form=form, claims=claims, department_id=department_id, names=PROOF_NAMES)


@bp.post("/departments/<int:department_id>/next")
@allow(rules.may_manage, department=get_account)
def send(department: Account) -> Response:
    """Tell it of those that were chosen."""
    form, key = PlainForm(), department.department_id
    chosen = {int(cost) for cost in request.form.getlist("cost") if cost.isdecimal()}
    if form.validate_on_submit() and attempt(
        form, lambda: send_statement(actor(), department, until=today_here(), chosen=chosen)
    ):
        flash_message(_("The statement is sent. Costs you left out are proposed again next time."))
        return redirect(url_for(".account", department_id=key), code=303)
    return _next(key, form)


def _context(statement: Statement) -> dict[str, Any]:
    cluster = get_cluster()
    context = {"told": loads(statement.content), "sender": sender_on(statement.to_on), "statement": statement}
    context |= {"names": PROOF_NAMES, "read_day": date.fromisoformat}
    return context | {"language": cluster.locale, "currency": cluster.currency}


@bp.get("/statements/<int:statement_id>")
@allow(may_read_account, statement=get_statement)
def statement(statement: Statement) -> Response:
    """The statement as it was sent, to be read and printed."""
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(statement)))


@bp.get("/statements/<int:statement_id>/pdf")
@allow(may_read_account, statement=get_statement)
def statement_pdf(statement: Statement) -> Response:
    """The same as one PDF that holds the proofs."""
    context = _context(statement)
    files = [get_file(key) for key in sorted({key for cost in context["told"]["costs"] for key in cost["files"]})]
    proofs = [Attachment(f"{file.id}-{file.name}", content_of(file), file.name, "Supplement") for file in files]
    document = Document(render_document(TEMPLATE, **context), proofs)
    return send_pdf(document, f"statement-{statement.id}", url_for(".statement", statement_id=statement.id))


def _why_fixed(found: Any) -> str:
    fixed = was_told(found[0].id) and papers_of("proof", proof_key(found[0].id, found[1]))
    return _("This proof is part of a statement to a department. It cannot be removed.") if fixed else ""


PROOFS = Holder(
    find=get_proof,
    lock=get_proof,
    reads=lambda actor, _found: may_read_books(actor),
    adds=lambda actor, _found: rules.may_manage(actor),
    fixed=_why_fixed,
    name=lambda found: str(found[0].text),
    href=lambda found: url_for("budgets.cost", cost_id=found[0].id),
)
"""Papers that prove a cost, as govern.services.attachments asks about them."""
