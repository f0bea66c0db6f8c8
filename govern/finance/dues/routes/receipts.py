"""The receipt for a payment: reading it, and mailing it to those who pay."""

from collections.abc import Sequence

from flask import make_response, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.actions.receipts import send_receipts
from govern.finance.dues.handlers.receipts import RECEIPT, receipt_document, receipt_paper
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.rules.access import may_read_invoice
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message
from govern.web.pdf import render_print


@bp.get("/payments/<int:payment_id>/receipt")
@allow(may_read_invoice, payment=get_payment)
def receipt(payment: Payment) -> Response:
    instead = url_for("dues.print_receipt", payment_id=payment.id)
    return send_pdf(receipt_document(payment), f"receipt-{payment.id}", instead)


@bp.get("/payments/<int:payment_id>/receipt/print")
@allow(may_read_invoice, payment=get_payment)
def print_receipt(payment: Payment) -> Response:
    return make_response(render_print(RECEIPT, notice=why_no_pdf(), **receipt_paper(payment)))


@bp.post("/payments/<int:payment_id>/receipt/send")
@allow(may_manage_dues, payment=get_payment)
def send_receipt(payment: Payment) -> Response:
    """Mail a receipt, also for a second time, and return to the page of the ``invoice`` that offered it."""
    form = PlainForm()
    if form.validate_on_submit():
        attempt(form, lambda: send_and_say([payment]))
    for errors in form.errors.values():
        flash_message(errors[0], kind="warn")
    if invoice_id := request.form.get("invoice", type=int):
        return redirect(url_for("dues.invoice", invoice_id=invoice_id), code=303)
    return redirect(url_for("dues.statement", member_id=payment.member_id), code=303)


def send_and_say(payments: Sequence[Payment]) -> None:
    """Mail the receipts, say how many are on their way, and name the members that have no address."""
    unreached = send_receipts(actor(), payments)
    if mailed := len(payments) - len(unreached):
        flash_message(ngettext("%(num)s receipt is on its way.", "%(num)s receipts are on their way.", mailed))
    if unreached:
        names = ", ".join(dict.fromkeys(payment.member.name for payment in unreached))
        text = _("There is no email address for %(names)s. Print the receipt from the invoice's page.", names=names)
        flash_message(text, kind="warn")
