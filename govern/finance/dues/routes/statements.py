"""A member's account as page and document, and receipts for payments."""

from datetime import date
from typing import Any

from flask import make_response, url_for
from werkzeug.wrappers import Response

from govern.finance.dues import handlers, rules
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.statements import Statement, find_proof, get_statement
from govern.finance.dues.routes import bp
from govern.finance.invoices.rules import may_read_invoice
from govern.finance.ledger.routes.reports import day_of
from govern.people.members.queries.register import Card, get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.pages import page


def _statement(card: Card) -> Statement:
    """The time the address asks for; without one, this year until today."""
    today = today_here()
    first, last = day_of("first", date(today.year, 1, 1)), day_of("last", today)
    return get_statement(card.member, min(first, last), max(first, last))


@bp.get("/statements/<int:member_id>")
@allow(rules.may_read_dues_of, member=get_card)
def statement(member: Card) -> Response:
    """Account movements, the balance after each, and what is open."""
    own = not rules.may_read_ledger(actor())
    return page(
        "dues/statement.html",
        card=member,
        found=_statement(member),
        own=own,
        standing=standing_of(member.member.id, today_here()),
        keeps=rules.may_manage_dues(actor()),
        currency=get_cluster().currency,
    )


@bp.get("/statements/<int:member_id>/print")
@allow(rules.may_read_dues_of, member=get_card)
def print_statement(member: Card) -> Response:
    return make_response(handlers.statement_print(_statement(member), why_no_pdf()))


@bp.get("/statements/<int:member_id>/pdf")
@allow(rules.may_read_dues_of, member=get_card)
def statement_pdf(member: Card) -> Response:
    found = _statement(member)
    first, last = found.first.isoformat(), found.last.isoformat()
    instead = url_for("dues.print_statement", member_id=member.member.id, first=first, last=last)
    name = f"statement-{found.party.code}-{found.first}-{found.last}"
    return send_pdf(handlers.statement_document(found), name, instead)


@bp.get("/payments/<int:payment_id>/receipt")
@allow(may_read_invoice, payment=get_payment)
def receipt(payment: Payment) -> Response:
    instead = url_for("dues.print_receipt", payment_id=payment.id)
    return send_pdf(handlers.receipt_document(payment), f"receipt-{payment.id}", instead)


@bp.get("/payments/<int:payment_id>/receipt/print")
@allow(may_read_invoice, payment=get_payment)
def print_receipt(payment: Payment) -> Response:
    return make_response(handlers.receipt_print(payment, why_no_pdf()))


def proof_href(entry_id: int) -> str | None:
    """The invoice, receipt or statement that an entry of the books was posted for."""
    found = find_proof(entry_id)
    if found is None:
        return None
    kind, key = found
    endpoint = {"invoice": "dues.invoice", "payment": "dues.print_receipt", "member": "dues.statement"}[kind]
    arguments: dict[str, Any] = {f"{kind}_id": key}
    return url_for(endpoint, **arguments)
