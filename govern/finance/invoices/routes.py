"""Invoices and credit notes as page to print, PDF and e-invoice; who bills. Their addresses are those of dues."""

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.invoices import queries, rules
from govern.finance.invoices.actions import name_order, set_billing
from govern.finance.invoices.forms import BillingForm, OrderForm
from govern.finance.invoices.handlers import e_invoice_file, get_copy, payment_code
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.papers import list_billings, sender_on
from govern.finance.invoices.rules import title_of
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.documents.routes import send_copy, send_print
from govern.services.files.routes import send
from govern.services.files.rules import XML
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted, text_value
from govern.web.pages import page

bp = Blueprint("invoices", __name__, url_prefix="/dues")
bp.add_app_template_filter(title_of, "invoice_title")
bp.add_app_template_filter(rules.rate_text, "tax_rate")
bp.add_app_template_global(payment_code)


@bp.get("/invoices/<int:invoice_id>/print")
@allow(queries.may_open_invoice, invoice=queries.get_invoice)
def print_invoice(invoice: Invoice) -> Response:
    """The invoice as it was issued, to be printed from the browser."""
    return send_print(get_copy(invoice))


@bp.get("/invoices/<int:invoice_id>/pdf")
@allow(queries.may_open_invoice, invoice=queries.get_invoice)
def pdf(invoice: Invoice) -> Response:
    instead = url_for("invoices.print_invoice", invoice_id=invoice.id)
    return send_copy(get_copy(invoice), instead)


@bp.get("/invoices/<int:invoice_id>/e-invoice")
@allow(queries.may_open_invoice, invoice=queries.get_invoice)
def e_invoice(invoice: Invoice) -> Response:
    name, content = e_invoice_file(invoice)
    return send(name, XML, content)


@bp.route("/invoices/<int:invoice_id>/order", methods=["GET", "POST"])
@allow(rules.may_name_order, invoice=queries.get_invoice)
def order(invoice: Invoice) -> Response:
    form = editing(OrderForm, purchase_order=queries.find_order(invoice))
    if form.validate_on_submit():
        name_order(actor(), invoice, text_value(form.purchase_order))
        flash_message(_("The purchase order is on the invoice."))
        return redirect(url_for("dues.invoice", invoice_id=invoice.id), code=303)
    return page("invoices/order.html", form=form, invoice=invoice)


@bp.route("/billing", methods=["GET", "POST"])
@allow(rules.may_manage_billing)
def billing() -> Response:
    """Set what stands on invoices from today on; older ones stay as they are."""
    stored, today = BillingForm(formdata=None), today_here()
    stored.fill(sender_on(today))
    form = (BillingForm() if stored.is_submitted() else stored).guard(stored)
    if submitted(
        form,
        lambda: set_billing(actor(), form.read(sender_on(today)), from_day=today),
        _("Saved. New invoices use it."),
    ):
        return redirect(url_for("invoices.billing"), code=303)
    return page(
        "invoices/billing.html", form=form, known=list_billings(), sepa=get_cluster().currency == rules.SEPA_CURRENCY
    )
