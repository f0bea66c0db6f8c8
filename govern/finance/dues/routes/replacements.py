"""Correct one invoice, or all of a year that differ from the tariff."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug import Response

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.replacing import MOST_AT_ONCE, correct_invoice, correct_together, keep_invoices
from govern.finance.dues.forms.invoices import ReasonForm, ReplacementForm
from govern.finance.dues.models import YearToCorrect
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.queries.differences import list_differences, list_lacking
from govern.finance.dues.queries.discounts import find_earned_offer
from govern.finance.dues.queries.replacements import Basis, Replacements, check_correctable, plan_replacements, sum_open
from govern.finance.dues.queries.tariffs import engine_of, is_by_periods, tariff_of_year
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.sending import remind_of_accountant, say_sent
from govern.finance.dues.routes.years import possible_year
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.billing import AMOUNTS_CHANGED, time_to_pay
from govern.finance.dues.rules.periods import earliest_due_day
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice, is_cancelled
from govern.finance.invoices.queries.papers import party_of
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.actions.register import change_member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page


@bp.route("/invoices/<int:invoice_id>/correct", methods=["GET", "POST"])
@allow(may_manage_dues, invoice=get_invoice)
def correct(invoice: Invoice) -> Response:
    """Show what would replace an invoice, and then issue and send it."""
    member = get_member(invoice.member_id)
    form = ReplacementForm(obj=member)

    def act() -> Invoice:
        if form.basis.data not in list(Basis):
            raise InputError(AMOUNTS_CHANGED)
        change_member(actor(), member, **form.billing_values())
        return correct_invoice(
            actor(),
            invoice,
            Basis(form.basis.data),
            reason=text_value(form.reason),
            on=today_here(),
            key=form.key("correction", actor().user_id, invoice.id),
            seen=request.form.getlist("seen"),
        )

    if form.is_submitted() and is_cancelled(invoice):
        form.reason.validators = []  # its credit note has given one
    if form.validate_on_submit() and (result := attempt(form, act)):
        say_sent([result])
        remind_of_accountant([result])
        return redirect(url_for("dues.invoice", invoice_id=result.id), code=303)
    return _correction_page(invoice, form)


def _correction_page(invoice: Invoice, form: ReplacementForm) -> Response:
    """Show the replacements to choose from."""
    try:
        check_correctable(invoice)
    except RuleBrokenError as refused:
        return page("dues/correct.html", form=form, invoice=invoice, refusal=str(refused))
    today = today_here()
    planned = plan_replacements(invoice, today)
    payer_id = payer_of(invoice.member_id, today)
    paid_minor = 0
    if unchanged := planned.bills.get(Basis.SAME):
        paid_minor = unchanged.draft.amount_minor - sum_open(invoice, today)
    form.basis.choices = _name_choices(planned)
    if form.basis.data not in planned.bills:
        # Where there is a choice, only she knows whether the address was wrong or the amount.
        form.basis.data = next(iter(planned.bills)).value if len(planned.bills) == 1 else None
    return page(
        "dues/correct.html",
        form=form,
        invoice=invoice,
        refusal="",
        planned=planned,
        today=today,
        contacts=contacts_of([payer_id], today).get(payer_id, []),
        paid_minor=paid_minor,
        party=party_of(invoice.member_id),
        earned=None if Basis.SAME in planned.bills else find_earned_offer(invoice),
    )


def _name_choices(planned: Replacements) -> dict[str, str]:
    names = {
        Basis.SAME: _("Keep the same amount"),
        Basis.TARIFF: _("Recalculate"),
        Basis.NEW_TAX: _("Recalculate with the current tax rate"),
    }
    return {basis.value: names[basis] for basis in planned.bills}


@bp.route("/years/<int:year_id>/differences", methods=["GET", "POST"])
@allow(may_manage_dues, year=possible_year)
def differences(year: int) -> Response:
    """List the invoices that differ from the tariff, and correct or keep those that are ticked."""
    form = ReasonForm()
    ticked = set(request.form.getlist("bill"))
    keeps = request.form.get("do") == "keep"
    action = keep_invoices if keeps else correct_together
    results = None
    if form.validate_on_submit():
        results = attempt(form, lambda: action(actor(), year, ticked, reason=text_value(form.reason)))
    if results:
        if keeps:
            flash_message(_("Saved."))
        else:
            say_sent(results)
            remind_of_accountant(results)
        endpoint = "dues.differences" if db.session.get(YearToCorrect, year) else "dues.year"
        return redirect(url_for(endpoint, year_id=year), code=303)

    found = list_differences(year)
    # Most clusters that share out a total do not bill everybody again when somebody joins.
    shares_total = bool(found) and engine.shares_totals(engine_of(tariff_of_year(year)))
    if not form.is_submitted() and not shares_total:
        ticked = {one.fingerprint for one in found if one.is_plain}
    return page(
        "dues/differences.html",
        form=form,
        year=year,
        rows=found[:MOST_AT_ONCE],
        total=len(found),
        lacking=list_lacking(year),
        ticked=ticked,
        shares_total=shares_total,
        increase_due_on=earliest_due_day(today_here()) if is_by_periods(year) else time_to_pay(today_here()),
    )
