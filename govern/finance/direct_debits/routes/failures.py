"""The pages for one debit that the bank returned or refused."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.direct_debits.actions import outcomes
from govern.finance.direct_debits.forms import RefusalForm, ReturnForm
from govern.finance.direct_debits.models import Debit
from govern.finance.direct_debits.queries.batches import get_debit
from govern.finance.direct_debits.routes.blueprint import bp
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.rules.periods import check_open
from govern.people.members.queries.register import get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, accepted, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page


@bp.route("/debits/returned/<int:debit_id>", methods=["GET", "POST"])
@allow(may_manage_dues, debit=get_debit)
def return_debit(debit: Debit) -> Response:
    form = prefilled(ReturnForm, on=today_here())

    def act() -> None:
        check_open(date_value(form.on), closed_through())
        outcomes.return_debit(
            actor(),
            debit,
            on=date_value(form.on),
            reason=text_value(form.reason),
            charges_minor=read_amount(text_value(form.charges), get_cluster().currency) or 0,
            pass_on=bool(form.pass_on.data),
        )

    if submitted(form, act, _("The payment has been reversed, so the amount it covered is outstanding again.")):
        return redirect(url_for("direct_debits.batch", batch_id=debit.batch_id), code=303)
    invoice = debit.invoice
    card = get_card(debit.mandate.member_id)
    forecast = Forecast([card.member.id], today_here())
    if debit.payment_id is None:
        effect = forecast.of_refused_debit(card.member.id, debit.amount_minor)
    else:
        effect = forecast.of_return(get_payment(debit.payment_id), debit.amount_minor)
    return page("direct_debits/return_debit.html", form=form, debit=debit, invoice=invoice, card=card, effect=effect)


@bp.route("/debits/refused/<int:debit_id>", methods=["GET", "POST"])
@allow(may_manage_dues, debit=get_debit)
def refuse_debit(debit: Debit) -> Response:
    form = prefilled(RefusalForm, on=today_here())

    def act() -> None:
        outcomes.refuse_debit(actor(), debit, on=date_value(form.on), reason=text_value(form.reason))

    if submitted(form, act, _("The debit has been marked as refused. The member still owes the amount.")):
        return redirect(url_for("direct_debits.batch", batch_id=debit.batch_id), code=303)
    member_id = debit.mandate.member_id
    effect = Forecast([member_id], today_here()).of_refused_debit(member_id, debit.amount_minor)
    return page("direct_debits/refuse_debit.html", form=form, debit=debit, effect=effect)


@bp.post("/debits/refused/<int:debit_id>/undo")
@allow(may_manage_dues, debit=get_debit)
def undo_refusal(debit: Debit) -> Response:
    """Let a debit that was marked as refused by mistake wait for the bank again."""
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: outcomes.undo_refusal(actor(), debit)):
        flash_message(_("The debit is now marked as pending again."))
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("direct_debits.batch", batch_id=debit.batch_id), code=303)
