"""The short form for a cost or a refund, paid or not."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import date
from http import HTTPStatus

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.ledger.actions import costs as actions
from govern.finance.ledger.forms.costs import UNPAID, CostForm
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.booked_costs import find_typed_cost, list_booked_around
from govern.finance.ledger.queries.chart import usual_money_account
from govern.finance.ledger.queries.debts import list_debts, list_payments_in
from govern.finance.ledger.queries.entries import find_voucher, get_entry
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.rules.access import may_manage_books
from govern.finance.ledger.rules.bills import Words, are_other_numbers
from govern.finance.ledger.rules.costs import Same, TypedCost, find_same, list_without_bill
from govern.finance.ledger.rules.debts import Debt, Fit, fit_payment, share_out
from govern.kernel.errors import InputError, NotFoundError
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.rules.uploads import CheckedUpload, check_upload
from govern.services.jobs.actions.submissions import find_made, note_made
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form
from govern.web.forms import attempt, flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import reads_first


@bp.get("/costs/new")
@allow(may_manage_books)
def new_cost() -> Response:
    """Open the form. The address may name a budget line, or an unpaid cost whose payment is to be recorded."""
    today = today_here()
    debt_id = request.args.get("debt", type=int)
    debt = next((debt for debt in list_debts() if debt.leg_id == debt_id), None) if debt_id else None
    if debt is None:
        form = CostForm(formdata=None, on=today, line=request.args.get("line"), refund=request.args.get("refund"))
        return _show(form)
    payment = TypedCost(today, debt.supplier or str(debt.text), debt.minor, usual_money_account(today), debt.invoice)
    form = _filled(payment)
    form.debt.data = str(debt.leg_id)
    _offer_known(form, payment)
    form.tick_likely()
    return _show(form)


@bp.get("/costs/known")
@allow(may_manage_books)
def known_costs() -> Response:
    """Offer what the books may have of a cost while it is typed. A question after sending would lose the scan."""
    form = CostForm(formdata=request.args)
    with suppress(InputError):  # too little is typed yet
        _offer_known(form, form.read())
    if wants_fragment() and form.is_as_shown():
        # To replace the boxes would lose a tick that is made at this moment.
        return Response(status=HTTPStatus.NO_CONTENT)
    form.tick_likely()
    return _show(form, fragment="known")


@bp.post("/costs")
@allow(may_manage_books)
@reads_first
def create_cost() -> Response:
    form = CostForm()

    def record(cost: TypedCost, file: CheckedUpload | None) -> Entry:
        _offer_known(form, cost)
        debts, booked = form.read_known()
        if debts and booked:
            entry = actions.pay_with_booked(actor(), cost, debts, booked, file)
            flash_message(_("Payment recorded"))
        elif debts:
            entry = actions.pay_debts(actor(), cost, debts, file)
            flash_message(_("Payment recorded"))
        elif booked:
            entry = actions.join_booked(actor(), cost, booked, file)
            flash_message(
                pgettext(
                    "tax invoice", "The invoice has been linked to the existing entry, so it is counted only once."
                )
            )
            _point_out_rest(entry)
        else:
            if cost.paid_from and not form.known.choices:
                form.ask_if_known("", cost.paid_from, -cost.minor, cost.on)
            entry = actions.record_cost(actor(), cost, file)
            flash_message(_("Entry %(number)s has been posted.", number=entry.id))
            _point_out_closed(cost.on, entry)
        return entry

    return _receive(form, record)


@bp.route("/entries/<int:entry_id>/cost", methods=["GET", "POST"])
@allow(may_manage_books, entry=get_entry)
@reads_first
def correct_cost(entry: Entry) -> Response:
    """Open the form of a typed cost again, filled in."""
    typed = find_typed_cost(entry)
    if typed is None:
        raise NotFoundError
    if request.method != "POST":
        form = _filled(typed)
        _offer_debts(form, typed)
        form.tick_likely()
        return _show(form, entry)
    form = CostForm()

    def correct(cost: TypedCost, file: CheckedUpload | None) -> Entry:
        _offer_debts(form, typed)
        debts, _booked = form.read_known()
        if typed.deposit_minor:
            cost = replace(cost, deposit_minor=form.read_deposit())
        corrected = actions.correct_cost(actor(), entry, cost, debts, file)
        flash_message(_("Entry corrected"))
        if corrected.id != entry.id:
            _point_out_closed(cost.on, corrected)
        return corrected

    return _receive(form, correct, entry)


def _receive(
    form: CostForm, save: Callable[[TypedCost, CheckedUpload | None], Entry], wrong: Entry | None = None
) -> Response:
    def save_once() -> int:
        # The file is checked before the write lock is taken, so that nobody waits for it.
        file = None
        if form.file.data and form.file.data.filename:
            file = check_upload(form.file.data.filename, form.file.data.read())
        start_writing()
        key = form.key("cost", actor().user_id or 0)
        entry_id = find_made(key)
        if entry_id is None:
            entry_id = save(form.read(), file).id
            note_made(key, entry_id)
        return entry_id

    if form.validate_on_submit() and (entry_id := attempt(form, save_once)):
        return redirect(url_for("ledger.show", entry_id=entry_id), code=303)
    return _show(form, wrong)


def _filled(cost: TypedCost) -> CostForm:
    return CostForm(
        formdata=None,
        refund="1" if cost.minor < 0 else "",
        on=cost.on,
        supplier=cost.supplier,
        amount=amount_for_form(abs(cost.minor), get_cluster().currency),
        deposit=amount_for_form(abs(cost.deposit_minor), get_cluster().currency),
        invoice=cost.invoice,
        line=cost.line,
        account=cost.account,
        paid=cost.paid_from or UNPAID,
    )


def _offer_known(form: CostForm, cost: TypedCost) -> None:
    """Give the form a box for each unpaid cost that this may pay, and for each entry that it may repeat."""
    fit = Fit([], [])
    chosen: list[Debt] = []
    if cost.paid_from:
        debts = list_debts()
        fit = fit_payment(debts, cost.minor, cost.on, Words(cost.supplier, cost.invoice))
        if any(are_other_numbers(cost.invoice, share.debt.invoice) for share in fit.shares):
            fit = Fit(fit.debts, [])
        if chosen := [debt for debt in debts if str(debt.leg_id) == form.debt.data]:
            others = [debt for debt in fit.debts if debt not in chosen]
            fit = Fit(chosen + others, share_out(chosen, cost.minor))
    unpaid_ids = {debt.entry_id for debt in fit.debts}
    booked = [each for each in list_booked_around(cost) if each.entry_id not in unpaid_ids]
    same = find_same(cost, booked)
    if chosen:
        # The form opens with today, but the bank may have shown this payment at any time since the bill.
        since_bill = list_without_bill(booked, {cost.minor}, chosen[0].on)
        same += [Same(each, is_likely=False) for each in since_bill]
    form.offer(fit, same)
    form.require_answer()


def _offer_debts(form: CostForm, typed: TypedCost) -> None:
    """Offer the unpaid costs that an entry may really have paid, such as the bill for a deposit. None is ticked."""
    if typed.paid_from:
        fit = fit_payment(list_debts(), typed.minor, typed.on, Words(typed.supplier, typed.invoice))
        form.offer(Fit(fit.debts, []), [])


def _point_out_rest(entry: Entry) -> None:
    """Say what the payments of a joined bill do not cover."""
    if open_minor := sum(debt.minor for debt in list_debts() if debt.entry_id == entry.id):
        text = _(
            "%(amount)s is still outstanding. If the difference is a discount, correct the amount.",
            amount=formats.current().money(abs(open_minor), get_cluster().currency),
        )
        flash_message(text, kind="info")


def _point_out_closed(day: date, entry: Entry) -> None:
    if entry.booked_on != day:
        written = formats.current().day(entry.booked_on)
        text = _("The period is closed, so the entry has been posted with the date %(day)s.", day=written)
        flash_message(text, kind="info")


def _show(form: CostForm, wrong: Entry | None = None, fragment: str | None = None) -> Response:
    form.prepare()
    voucher = find_voucher(wrong) if wrong else None
    return page(
        "ledger/cost.html",
        fragment=fragment,
        form=form,
        wrong=wrong,
        has_deposit=voucher is not None and bool(voucher.deposit_minor),
        is_paid=wrong is not None and bool(list_payments_in(wrong.id)),
        booking_day=first_bookable_day(wrong.booked_on) if wrong else None,
        currency=get_cluster().currency,
    )
