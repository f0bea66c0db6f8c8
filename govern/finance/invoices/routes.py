"""Invoices and credit notes as page to print, PDF and e-invoice; who bills. Their addresses are those of dues."""

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.invoices.actions.accountant import set_accountant_number
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.issuing import name_order
from govern.finance.invoices.forms import AccountantNumberForm, BillingForm, OrderForm
from govern.finance.invoices.handlers.papers import e_invoice_file, get_copy
from govern.finance.invoices.handlers.payment_codes import payment_code
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.accountant import find_next_unnumbered
from govern.finance.invoices.queries.invoices import find_order, get_invoice, may_open_invoice
from govern.finance.invoices.queries.numbers import find_accountant_number
from govern.finance.invoices.queries.papers import list_billings, parties_of, sender_on
from govern.finance.invoices.rules.access import may_manage_billing, may_name_order
from govern.finance.invoices.rules.sender import SEPA_CURRENCY
from govern.finance.invoices.rules.tax import rate_text
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.documents.routes.copies import send_copy, send_print
from govern.services.files.routes import send
from govern.services.files.rules.uploads import XML
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted, text_value
from govern.web.pages import page

bp = Blueprint("invoices", __name__, url_prefix="/dues")
bp.add_app_template_filter(rate_text, "tax_rate")
bp.add_app_template_global(payment_code)


@bp.get("/invoices/<int:invoice_id>/print")
@allow(may_open_invoice, invoice=get_invoice)
def print_invoice(invoice: Invoice) -> Response:
    """The invoice as it was issued, to be printed from the browser."""
    return send_print(get_copy(invoice))


@bp.get("/invoices/<int:invoice_id>/pdf")
@allow(may_open_invoice, invoice=get_invoice)
def pdf(invoice: Invoice) -> Response:
    instead = url_for("invoices.print_invoice", invoice_id=invoice.id)
    return send_copy(get_copy(invoice), instead)


@bp.get("/invoices/<int:invoice_id>/e-invoice")
@allow(may_open_invoice, invoice=get_invoice)
def e_invoice(invoice: Invoice) -> Response:
    name, content = e_invoice_file(invoice)
    return send(name, XML, content)


@bp.route("/invoices/<int:invoice_id>/order", methods=["GET", "POST"])
@allow(may_name_order, invoice=get_invoice)
def order(invoice: Invoice) -> Response:
    form = editing(OrderForm, purchase_order=find_order(invoice))
    if form.validate_on_submit():
        name_order(actor(), invoice, text_value(form.purchase_order))
        flash_message(_("The purchase order number has been added to the invoice."))
        return redirect(url_for("dues.invoice", invoice_id=invoice.id), code=303)
    return page("invoices/order.html", form=form, invoice=invoice)


@bp.route("/invoices/<int:invoice_id>/tax-invoice", methods=["GET", "POST"])
@allow(may_manage_billing, invoice=get_invoice)
def accountant_number(invoice: Invoice) -> Response:
    """Enter the number of the accountant's invoice, and go on to the next notice that lacks one if asked to."""
    form = editing(AccountantNumberForm, number=find_accountant_number(invoice))
    following = find_next_unnumbered(invoice)
    if submitted(form, lambda: set_accountant_number(actor(), invoice, text_value(form.number)), _("Saved.")):
        if following is not None and "onward" in request.form:
            return redirect(url_for("invoices.accountant_number", invoice_id=following.id), code=303)
        return redirect(url_for("dues.invoice", invoice_id=invoice.id), code=303)
    party = parties_of([invoice])[invoice.id]
    return page("invoices/accountant_number.html", form=form, invoice=invoice, party=party, following=following)


@bp.route("/billing", methods=["GET", "POST"])
@allow(may_manage_billing)
def billing() -> Response:
    """Set what stands on invoices from today on; older ones stay as they are."""
    stored = BillingForm(formdata=None)
    today = today_here()
    before = sender_on(today)
    stored.fill(before)
    form = (BillingForm() if stored.is_submitted() else stored).guard(stored)
    if submitted(
        form,
        lambda: set_billing(actor(), form.read(before), from_day=today),
        _("Your changes have been saved and will apply to new invoices."),
    ):
        if before.pay_to and sender_on(today).pay_to not in ("", before.pay_to):
            return redirect(url_for("dues.new_account"), code=303)
        return redirect(url_for("invoices.billing"), code=303)
    return page("invoices/billing.html", form=form, known=list_billings(), sepa=get_cluster().currency == SEPA_CURRENCY)
