"""One invoice: why this amount, its instalments, sending, payment plans."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions import declarations
from govern.finance.dues.actions.sending import send_invoice as send_one
from govern.finance.dues.forms.invoices import PlanForm
from govern.finance.dues.queries.accounts import has_waiting_plan
from govern.finance.dues.queries.asking import ask_invoice
from govern.finance.dues.queries.invoices import InvoiceFilter, list_instalments, list_invoices
from govern.finance.dues.queries.paying import list_payments_for
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import (
    find_replacement,
    find_sending,
    get_invoice,
    list_offers,
    list_related,
    list_replaced,
    may_open_invoice,
)
from govern.finance.invoices.queries.numbers import find_accountant_number
from govern.finance.invoices.queries.papers import parties_of, tax_name_of
from govern.finance.invoices.rules.access import may_name_order
from govern.finance.invoices.rules.claims import NOTES, OPENING, lines_of
from govern.finance.invoices.rules.einvoice import has_e_invoice
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.rules.access import may_read_books
from govern.people.members.queries.register import get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.queries import list_undelivered_addresses
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form
from govern.web.forms import PlainForm, attempt, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.pdf import list_unprintable


def _to(invoice_id: int) -> Response:
    return redirect(url_for("dues.invoice", invoice_id=invoice_id), code=303)


@bp.get("/invoices/<int:invoice_id>")
@allow(may_open_invoice, invoice=get_invoice)
def invoice(invoice: Invoice) -> Response:
    return _invoice_page(invoice, PlainForm(formdata=None))


def _invoice_page(invoice: Invoice, form: PlainForm) -> Response:
    """Show an invoice or note as it stands today: why this amount, its instalments, and how to pay.

    ``form`` only carries the refusal of sending it.
    """
    today = today_here()
    # The list's query works out what is paid and open, so it is asked for this one number.
    rows = list_invoices(actor(), InvoiceFilter(text=invoice.number), on=today)
    related = list_related(invoice)
    card = get_card(invoice.member_id)
    party = parties_of([invoice])[invoice.id]
    row = next(row for row in rows if row.id == invoice.id)
    sending = find_sending(invoice)
    replaced = list_replaced([invoice.id]).get(invoice.id)
    return page(
        "dues/invoice.html",
        form=form,
        title=invoice.document_name,
        related_names=[other.document_name for other in related],
        e_invoice=has_e_invoice(invoice.currency) and invoice.kind != OPENING and not invoice.is_notice,
        accountant_number=find_accountant_number(invoice),
        names_order=may_name_order(actor(), invoice),
        sending=sending,
        undelivered=list_undelivered_addresses(f"invoice-sending:{sending.id}:") if sending else [],
        invoice=invoice,
        tax_name=tax_name_of(invoice),
        row=row,
        payment=ask_invoice(invoice, today).payment if row.to_pay_minor else None,
        card=card,
        party=party,
        unprintable=list_unprintable([get_cluster().name, party.name, party.address]),
        lines=lines_of(invoice.computation),
        parts=list_instalments(invoice, today),
        offers=list_offers([invoice.id])[invoice.id],
        payments=list_payments_for(actor(), invoice, replaced) if row.paid_minor and not row.moved else [],
        recovered=row.recovered_minor,
        proposed=has_waiting_plan(invoice),
        related=related,
        replacement=None if row.live else find_replacement(invoice),
        replaced=replaced,
        # A note is paid under the reference of the invoice that it answers, which is the first related one.
        reference=reference_of((related[0] if invoice.kind in NOTES else invoice).number),
        cluster=get_cluster(),
        today=today,
        manages=may_manage_dues(actor()),
        reads_books=may_read_books(actor()),
    )


@bp.post("/invoices/<int:invoice_id>/send")
@allow(may_manage_dues, invoice=get_invoice)
def send_invoice(invoice: Invoice) -> Response:
    """Mail an invoice to those who get its member's bills, also for a second time."""
    form = PlainForm()
    sent = attempt(form, lambda: send_one(actor(), invoice, on=today_here())) if form.validate_on_submit() else None
    if sent is None:
        return _invoice_page(invoice, form)
    flash_message(_("The invoice will be sent to %(address)s.", address=sent.sent_to))
    return _to(invoice.id)


@bp.route("/invoices/<int:invoice_id>/plan", methods=["GET", "POST"])
@allow(may_manage_dues, invoice=get_invoice)
def plan(invoice: Invoice) -> Response:
    """Propose other instalments; they let the member off what is late, so a second person approves them."""
    form = PlanForm()
    if not form.is_submitted():
        parts = list_instalments(invoice, today_here())
        form.parts.data = "\n".join(
            f"{part.due_on.isoformat()} {amount_for_form(part.amount_minor, invoice.currency)}" for part in parts
        )

    def act() -> None:
        declarations.propose_plan(actor(), invoice, form.read(invoice.currency), document=text_value(form.document))

    if submitted(
        form, act, _("A second person has to approve the payment plan. It will apply from the date it is approved.")
    ):
        return _to(invoice.id)
    return page("dues/plan.html", form=form, invoice=invoice)
