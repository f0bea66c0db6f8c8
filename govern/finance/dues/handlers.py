"""What other parts set off in dues: documents for the pages and the worker, and tariffs that a motion adopted."""

from collections.abc import Sequence
from datetime import date
from typing import Any, Protocol

from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_decided, withdraw_decided
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import is_discount
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.dues.queries.statements import Statement
from govern.finance.invoices.actions import send_invoices
from govern.finance.invoices.queries.papers import party_of, sender_on
from govern.kernel.actor import Actor
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions import ExportProgress, Maker
from govern.web import pdf
from govern.web.pdf import render_document, render_print

# --- What an adopted motion does to dues.

TARIFF = "tariff"
ADOPTED = "adopted"


class Decided(Protocol):
    """What is read of a decision."""

    number: str
    outcome: str


class Subject(Protocol):
    """What is read of a subject of the motion: for a drafted tariff its kind and the draft's key as its code."""

    @property
    def kind(self) -> str:
        """What it is."""

    @property
    def code(self) -> str:
        """Which one."""


def adopt_tariffs(decision: Decided, _vote: object, _profile: object, subjects: Sequence[Subject]) -> None:
    """Put every drafted tariff in force that an adopted motion names."""
    if decision.outcome != ADOPTED:
        return
    for subject in subjects:
        if subject.kind == TARIFF and subject.code.isascii() and subject.code.isdigit():
            adopt_decided(int(subject.code), number=decision.number)


def withdraw_tariffs(actor: Actor, decision: Decided, _reason: str) -> list[str]:
    """Take what an annulled decision had put in force out of force."""
    return withdraw_decided(actor, number=decision.number)


# --- Statements and receipts as HTML and PDF, and the runs of a year for the worker.

INVOICES_A_STEP = 50


def _statement_context(found: Statement) -> dict[str, Any]:
    return {"found": found, "sender": found.sender, "currency": get_cluster().currency}


def statement_print(found: Statement, notice: str = "") -> str:
    language = get_cluster().locale
    return render_print("dues/documents/statement.html", language=language, notice=notice, **_statement_context(found))


def statement_document(found: Statement) -> pdf.Document:
    html = render_document("dues/documents/statement.html", language=get_cluster().locale, **_statement_context(found))
    return pdf.Document(html)


def _receipt_context(payment: Payment) -> dict[str, Any]:
    return {
        "payment": payment,
        "credited": is_discount(payment.id),
        "sender": sender_on(payment.received_on),
        "party": party_of(payment.member_id),
    }


def receipt_print(payment: Payment, notice: str = "") -> str:
    language = get_cluster().locale
    return render_print("dues/documents/receipt.html", language=language, notice=notice, **_receipt_context(payment))


def receipt_document(payment: Payment) -> pdf.Document:
    html = render_document("dues/documents/receipt.html", language=get_cluster().locale, **_receipt_context(payment))
    return pdf.Document(html)


def next_invoices(step: ExportProgress) -> int:
    """Issue some invoices of the year's run, for an export of kind ``YEARS_RUN``; a second run finds nothing to do."""
    issued_on = date.fromisoformat(step.arguments["issued_on"])
    return len(issue_invoices(step.actor, step.arguments["year"], issued_on=issued_on, most=INVOICES_A_STEP))


def next_mails(step: ExportProgress) -> int:
    """Send some invoices of the year that nobody has sent, for an export of kind ``YEARS_MAIL``."""
    on = today_here()
    return len(send_invoices(step.actor, list_unsent(step.arguments["year"], on, limit=INVOICES_A_STEP), on=on))


def next_bills(step: ExportProgress) -> int:
    """Issue some invoices of the year and send them, for an export of kind ``YEARS_BILLS``."""
    return max(next_invoices(step), next_mails(step))


YEARS_RUN, YEARS_MAIL, YEARS_BILLS = "dues.years_run", "dues.years_mail", "dues.years_bills"
MAKERS = {
    YEARS_BILLS: Maker(write=next_bills),
    YEARS_RUN: Maker(write=next_invoices),
    YEARS_MAIL: Maker(write=next_mails),
}
"""What the worker does in steps for dues."""
