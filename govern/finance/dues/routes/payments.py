"""Recording money that came in, and taking a payment back."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues import rules
from govern.finance.dues.actions import payments
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.forms import PaymentForm
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import InvoiceFilter, InvoiceRow, get_payment, list_invoices
from govern.finance.dues.routes import bp
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.forms import ReasonForm
from govern.kernel.currency import major_text
from govern.people.members.queries.register import get_card, list_names
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import minor_typed
from govern.web.forms import attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page


@bp.route("/payments/new", methods=["GET", "POST"])
@allow(rules.may_manage_dues)
def new_payment() -> Response:
    """Record money that came in; it settles the oldest first. ``?invoice=`` fills in what is open of it."""
    form = prefilled(PaymentForm, received_on=today_here())
    if not form.is_submitted() and (rows := _row_of(request.args.get("invoice", ""))):
        form.member.data = form.reference.data = rows[0].number
        form.amount.data = major_text(rows[0].open_minor, rows[0].currency)

    def act() -> Payment:
        return record_payment(
            actor(),
            get_payer(text_value(form.member)),
            received_on=date_value(form.received_on),
            amount_minor=minor_typed(text_value(form.amount), get_cluster().currency),
            reference=text_value(form.reference),
            key=form.key("payment", actor().user_id),
        )

    if form.validate_on_submit() and (payment := attempt(form, act)):
        flash_message(_("The payment is recorded."))
        return redirect(url_for("members.show", member_id=payment.member_id) + "#dues", code=303)
    return page("dues/new_payment.html", form=form, members=list_names(), currency=get_cluster().currency)


def _row_of(number: str) -> list[InvoiceRow]:
    if not number:
        return []
    found = list_invoices(actor(), InvoiceFilter(text=number))
    return [row for row in found if row.number == number]


@bp.route("/payments/<int:payment_id>/reverse", methods=["GET", "POST"])
@allow(rules.may_manage_dues, payment=get_payment)
def reverse_payment(payment: Payment) -> Response:
    """Take a payment back by a reversing entry."""
    form = prefilled(ReasonForm, on=today_here())

    def act() -> None:
        key = form.key("reversal", actor().user_id, payment.id)
        payments.reverse_payment(actor(), payment, on=date_value(form.on), reason=text_value(form.reason), key=key)

    if submitted(form, act, _("The payment is taken back; what it paid is owed again.")):
        return redirect(url_for("members.show", member_id=payment.member_id) + "#dues", code=303)
    return page("dues/reverse_payment.html", form=form, payment=payment, card=get_card(payment.member_id))
