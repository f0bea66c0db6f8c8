"""Which invoice is paid: marking invoices in the list, and changing the one that a payment names."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from datetime import date
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.actions.marking import Marked, mark_as_paid
from govern.finance.dues.actions.naming import change_named_invoice
from govern.finance.dues.forms.payments import MarkForm, NamedInvoiceForm
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import count_unbooked_fees
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.naming import list_nameable, list_named
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.receipts import send_and_say
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.ledger.routes.spans import day_of
from govern.kernel.errors import InputError
from govern.services.cluster.queries import get_cluster, today_here
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page

LIST_ARGUMENTS = ("show", "year", "q", "category", "after", "before")


def list_arguments() -> dict[str, Any]:
    """Return the filter and the page of the list, which the addresses of its buttons carry along."""
    return {name: request.args[name] for name in LIST_ARGUMENTS if name in request.args}


def day_received() -> date:
    """Return the day for which the address asks to see the amounts: today, or an earlier one."""
    today = today_here()
    return min(day_of("received_on", today), today)


def back_to_list(received_on: date | None = None) -> Response:
    """Return to the list. It stays on an earlier day ``received_on``, since more of that statement may follow."""
    arguments = list_arguments()
    if received_on is not None and received_on < today_here():
        # The bare address shows what is unpaid, but one with arguments has to say so.
        arguments = (arguments or {"show": "open"}) | {"received_on": received_on.isoformat()}
    return redirect(url_for("dues.index", **arguments), code=303)


@bp.post("/invoices/paid")
@allow(may_manage_dues)
def mark_paid() -> Response:
    """Mark the ticked invoices as paid, and show the same list again."""
    form = MarkForm()
    chosen = set(request.form.getlist("invoice", type=int))
    shown = _read_shown(chosen)

    def act() -> Response:
        if not chosen:
            raise InputError(_("Select the invoices first."))
        marked = mark_as_paid(
            actor(),
            chosen,
            shown=shown,
            shown_on=form.shown_on.data,
            received_on=date_value(form.received_on),
            into=text_value(form.account),
            key=form.key("mark_paid", actor().user_id, sorted(chosen)),
        )
        if marked is None:
            flash_message(_("These payments have already been recorded."), kind="info")
            return back_to_list()
        if marked.has_other_amounts:
            return _show_for_day_received(form, chosen, marked)
        _flash_marked(marked)
        _flash_left(marked)
        if form.receipt.data:
            send_and_say(marked.payments)
        return back_to_list(form.received_on.data if shown else None)

    if form.validate_on_submit() and (answer := attempt(form, act)):
        return answer
    for errors in form.errors.values():
        flash_message(_("Nothing has been marked as paid. %(why)s", why=errors[0]), kind="warn")
    return back_to_list()


def _show_for_day_received(form: MarkForm, chosen: set[int], marked: Marked) -> Response:
    """Lead to the list with the amounts of the day received, and with all that was entered."""
    day = date_value(form.received_on)
    other = _(
        "Nothing has been marked as paid yet. The amounts have been updated for %(day)s. Check them, then select "
        "Mark as paid again.",
        day=formats.current().day(day),
    )
    flash_message(other, kind="warn")
    _flash_left(marked)
    if marked.paid_that_month:
        ahead = ngettext(
            "Invoice %(numbers)s has been unticked, because that month's payment is already recorded. "
            "Tick it again if you have received another payment.",
            "These invoices have been unticked, because that month's payment is already recorded: %(numbers)s. "
            "Tick them again if you have received another payment.",
            len(marked.paid_that_month),
            numbers=", ".join(invoice.number for invoice in marked.paid_that_month),
        )
        flash_message(ahead, kind="warn")
    # A stale invoice loses its tick: somebody else may have recorded this very payment.
    ticked = chosen - {invoice.id for invoice in (*marked.stale, *marked.paid_that_month)}
    # The bare address shows what is unpaid, but one with arguments has to say so.
    arguments: dict[str, Any] = list_arguments() or {"show": "open"}
    address = url_for(
        "dues.index",
        **arguments,
        received_on=day.isoformat(),
        account=form.account.data,
        receipt="y" if form.receipt.data else None,
        invoice=sorted(ticked),
    )
    return redirect(address, code=303)


def _read_shown(chosen: Collection[int]) -> dict[int, str]:
    """Return by invoice what the list showed, or nothing for a post without amounts."""
    if not any(name.startswith("shown-") for name in request.form):
        return {}
    return {invoice_id: request.form.get(f"shown-{invoice_id}", "") for invoice_id in chosen}


def _flash_marked(marked: Marked) -> None:
    if marked.payments:
        total_minor = sum(payment.amount_minor for payment in marked.payments)
        done = ngettext(
            "%(num)s payment recorded: %(amount)s received.",
            "%(num)s payments recorded: %(amount)s received.",
            len(marked.payments),
            amount=formats.current().money(total_minor, get_cluster().currency),
        )
        first, *others = marked.payments
        if others:
            flash_message(done)
        else:
            href = url_for("corrections.correct", entry_id=first.entry_id)
            flash_message(f"{first.member.name}: {done}", href=href, href_text=_("Correct"))
    elif not (marked.stale or marked.doubted or marked.just_paid):
        flash_message(_("Everything you selected has already been settled."), kind="info")


def _flash_left(marked: Marked) -> None:
    """Name the invoices that were not marked, with the reason and the way on."""
    if marked.stale:
        changed = ngettext(
            "Invoice %(numbers)s has not been marked as paid. "
            "The amount due has changed since you opened the list. Check the amount, then try again.",
            "These invoices have not been marked as paid: %(numbers)s. "
            "The amounts due have changed since you opened the list. Check the amounts, then try again.",
            len(marked.stale),
            numbers=", ".join(invoice.number for invoice in marked.stale),
        )
        flash_message(changed, kind="warn")
    if marked.just_paid:
        days = [f"{invoice.number} ({formats.current().day(day)})" for invoice, day in marked.just_paid.items()]
        recorded = ngettext(
            "This invoice has not been marked as paid, because a payment is already recorded: %(numbers)s. "
            "Record another payment only if you have received more money.",
            "These invoices have not been marked as paid, because a payment is already recorded: %(numbers)s. "
            "Record another payment only if you have received more money.",
            len(days),
            numbers=", ".join(days),
        )
        href = url_for("dues.new_payment", invoice=next(iter(marked.just_paid)).number, list=1)
        flash_message(recorded, kind="warn", href=href, href_text=_("Record a payment"))
    if marked.doubted:
        doubt = ngettext(
            "Invoice %(numbers)s has not been marked as paid. "
            "The payment may already have been recorded, or a direct debit may be in progress.",
            "These invoices have not been marked as paid: %(numbers)s. "
            "The payment may already have been recorded, or a direct debit may be in progress.",
            len(marked.doubted),
            numbers=", ".join(invoice.number for invoice in marked.doubted),
        )
        href = url_for("dues.new_payment", invoice=marked.doubted[0].number, list=1)
        flash_message(doubt, kind="warn", href=href, href_text=_("Record a payment"))


@contextmanager
def pointing_out_fees() -> Iterator[None]:
    """Say so if a bank's fee that is entered inside has to wait for a second person."""
    before = count_unbooked_fees()
    yield
    if count_unbooked_fees() > before:
        waits = _("The bank fee will remain outstanding until a second person approves the write-off.")
        flash_message(waits, kind="warn", href=url_for("dues.reliefs"), href_text=_("Show"))


@bp.route("/payments/<int:payment_id>/bill", methods=["GET", "POST"])
@allow(may_manage_dues, payment=get_payment)
def named_invoice(payment: Payment) -> Response:
    invoices = {str(invoice.id): invoice for invoice in list_nameable(payment.member_id)}
    named = list_named([payment.entry_id]).get(payment.entry_id)
    form = prefilled(NamedInvoiceForm, invoice=str(named.id) if named else "")
    form.invoice.choices = [
        SelectChoice("", _("Oldest invoice first")),
        *(SelectChoice(key, f"{invoice.number} {invoice.title}") for key, invoice in invoices.items()),
    ]
    back = url_for("dues.statement", member_id=payment.member_id)
    if submitted(form, lambda: change_named_invoice(actor(), payment, invoices.get(form.invoice.data)), _("Saved.")):
        return redirect(back, code=303)
    amount = formats.current().money(payment.amount_minor, payment.currency)
    return page(
        "layouts/form.html",
        form=form,
        title=_("Which invoice is the payment of %(amount)s for?", amount=amount),
        lead=_(
            "The member will be notified by email. If this leaves an older invoice unpaid, the member may lose its "
            "voting rights."
        ),
        crumbs=[(_("Invoices"), url_for("dues.index")), (payment.member.name, back)],
        submit=_("Save"),
        back=back,
    )
