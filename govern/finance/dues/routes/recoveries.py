"""Money for a debt that was written off: saying what became of it, and counting a payment as that."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions.payments import count_as_recovery
from govern.finance.dues.forms.payments import RecoveryForm
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.recoveries import find_debtor, list_recoverable, list_recoveries_of
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.services.cluster.queries import today_here
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.forms import flash_message, prefilled, submitted, text_value
from govern.web.pages import page


@bp.route("/payments/<int:payment_id>/recovery", methods=["GET", "POST"])
@allow(may_manage_dues, payment=get_payment)
def recovery(payment: Payment) -> Response:
    """Count a recorded payment, or a part of it, towards a debt that was written off."""
    debtor = find_debtor(payment.member_id)
    most = list_recoverable(payment.member_id, debtor)[payment.id]
    form = prefilled(RecoveryForm, amount=amount_for_form(most, payment.currency))

    def act() -> None:
        minor = minor_typed(text_value(form.amount), payment.currency)
        key = form.key("recovery", actor().user_id, payment.id)
        count_as_recovery(actor(), payment, amount_minor=minor, key=key)

    if submitted(form, act, _("The money has been recorded as a recovery of the written-off debt.")):
        return redirect(url_for("dues.statement", member_id=payment.member_id), code=303)
    # What that money had paid is then owed again, which may cost the member its vote.
    effect = Forecast([payment.member_id], today_here()).of_return(payment, most)
    return page("dues/recovery.html", form=form, payment=payment, debtor=debtor, effect=effect)


def flash_recovery(payment: Payment, text: str) -> None:
    """Say what a payment just recorded did to a written-off debt, or ask where its ``text`` leaves that open."""
    money = formats.current().money
    name = payment.member.name
    if recoveries := list_recoveries_of(payment):
        amount = money(sum(movement.amount_minor for movement in recoveries), payment.currency)
        flash_message(
            _(
                "The payment of %(amount)s from %(name)s has been put towards a debt that was written off. "
                "It does not leave the member in credit.",
                amount=amount,
                name=name,
            ),
            kind="info",
            href=url_for("dues.statement", member_id=payment.member_id),
            href_text=_("Statement"),
        )
        return
    debtor = find_debtor(payment.member_id)
    # There is nothing to ask without a written-off debt, or if the payer named its invoices.
    if debtor is None or debtor.named_in(text):
        return
    if list_recoverable(payment.member_id, debtor)[payment.id]:
        amount = money(debtor.lost_minor, payment.currency)
        flash_message(
            _(
                "The payment has been put towards unpaid invoices. Was it meant for the debt of %(amount)s that was "
                "written off for %(name)s?",
                amount=amount,
                name=name,
            ),
            kind="warn",
            href=url_for("dues.recovery", payment_id=payment.id),
            href_text=_("Record as a recovered debt"),
        )
