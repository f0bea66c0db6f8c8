"""The page that reduces a debt."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.forgiving import finish_alone, get_leeway, reduce_debt
from govern.finance.dues.forms.reductions import ReduceForm
from govern.finance.dues.models import Relief
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.queries.declarations import get_relief
from govern.finance.dues.queries.discounts import find_earned_offer
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.reductions import Reduction, find_short_payment, list_waiting
from govern.finance.dues.queries.small_amount import list_family
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.sending import remind_of_accountant
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.reductions import Cause, Verdict, explain_own_member
from govern.finance.dues.rules.standing import sum_up
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice, list_related, remainder_of
from govern.finance.invoices.rules.claims import NOTES
from govern.kernel.errors import InputError, NotFoundError
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.forms import attempt, flash_message, run_and_flash, text_value
from govern.web.pages import page


@bp.route("/statements/<int:member_id>/reduce", methods=["GET", "POST"])
@allow(may_manage_dues, member=get_member)
def reduce(member: Member) -> Response:
    """Ask why a member is to pay less, and book that or ask a second person. ``?invoice=`` fixes the bill."""
    invoice = None
    if "invoice" in request.args:
        invoice = _find_bill(member, request.args["invoice"])
        if invoice is None:
            raise NotFoundError
    form = ReduceForm()

    def act() -> Response:
        # Whoever reads the payment that came short must hold the lock already.
        lock_accounts()
        reduction = _read(form, member, invoice)
        key = form.key(f"reduce {request.full_path}", actor().user_id)
        if reduce_debt(actor(), reduction, key=key) is Verdict.WAITS:
            flash_message(
                _("The amount will remain outstanding until a second person approves the reduction."), kind="warn"
            )
            return redirect(url_for("dues.reliefs"), code=303)
        flash_message(_("The debt has been reduced."))
        point_out_credit_note(reduction)
        return redirect(_back_href(member, invoice), code=303)

    if form.validate_on_submit() and (answer := attempt(form, act)):
        return answer
    return _reduction_page(form, member, invoice)


def _find_bill(member: Member, key: str) -> Invoice | None:
    """Return the member's bill with this key. It may be cancelled: the action says so, unless the form did that."""
    if not key.isascii() or not key.isdecimal():
        return None
    invoice = get_invoice(int(key))
    today = today_here()
    is_theirs = invoice.member_id == member.id or payer_of(invoice.member_id, today) == payer_of(member.id, today)
    return invoice if is_theirs and invoice.kind not in NOTES else None


def _read(form: ReduceForm, member: Member, invoice: Invoice | None) -> Reduction:
    if invoice is None and form.bill.data:
        invoice = _find_bill(member, form.bill.data)
        if invoice is None:
            raise InputError(_("Choose the invoice."))
    cause = Cause(form.cause.data)
    minor = minor_typed(text_value(form.amount), get_cluster().currency)
    payment = find_short_payment(list_family(member.id), invoice) if cause is Cause.BANK_FEE else None
    return Reduction(cause, member, minor, text_value(form.reason), invoice, payment)


def point_out_credit_note(reduction: Reduction) -> None:
    """Say so if the accountant has issued a tax invoice for the bill that has just been lowered."""
    if reduction.cause is Cause.CREDIT and reduction.invoice is not None:
        remind_of_accountant([max(list_related(reduction.invoice), key=lambda note: note.id)])


def _back_href(member: Member, invoice: Invoice | None) -> str:
    if invoice is None:
        return url_for("dues.statement", member_id=member.id)
    return url_for("dues.invoice", invoice_id=invoice.id)


def _reduction_page(form: ReduceForm, member: Member, invoice: Invoice | None) -> Response:
    today = today_here()
    currency = get_cluster().currency
    forecast = Forecast([member.id], today)
    # The forecast has read the mergers already.
    payer_id = forecast.heirs.get(member.id, member.id)
    family = forecast.facts.keys()
    items = [item for item in list_open_items(today, payer_id) if invoice is None or item.invoice_id == invoice.id]
    bills = list(dict.fromkeys(item.invoice for item in items))
    if invoice is None and len(bills) == 1:
        invoice = bills[0]
    payment = find_short_payment(family, invoice)
    left_minor = remainder_of(invoice).amount_minor if invoice else 0
    if not form.is_submitted():
        # Of a bill in instalments, only the late ones are proposed.
        minor = sum_up(items, today).overdue_minor
        form.amount.data = amount_for_form(minor, currency) if minor else ""
    form.offer_bills(bills)
    form.offer_causes(is_unpaid=bool(items), has_payment=payment is not None)
    leeway = get_leeway(actor(), payer_id, family)
    return page(
        "dues/reduce.html",
        form=form,
        member=member,
        invoice=invoice,
        back=_back_href(member, invoice),
        payment=payment,
        left_minor=left_minor,
        open_minor=sum(item.open_minor for item in items),
        first_due_on=items[0].due_on if invoice and len(items) > 1 else None,
        waiting_minor=sum(relief.amount_minor for relief in list_waiting() if relief.member_id in family),
        leeway=leeway,
        refusal=explain_own_member(member.name) if leeway.judge(1) is Verdict.REFUSED else "",
        effect=forecast.of_credit_note(invoice, left_minor) if invoice else forecast.of_write_off(member.id),
        earned=find_earned_offer(invoice) if invoice else None,
        currency=currency,
    )


@bp.post("/reliefs/<int:relief_id>/alone")
@allow(may_manage_dues, relief=get_relief)
def reduce_alone(relief: Relief) -> Response:
    """Book one's own request, which nobody is left to answer."""

    def act() -> None:
        point_out_credit_note(finish_alone(actor(), relief))

    run_and_flash(act, _("The debt has been reduced."))
    return redirect(url_for("dues.reliefs"), code=303)
