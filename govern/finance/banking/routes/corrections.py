"""Correct: the form of a booking again, filled in. Also the page for a payment that the bank has returned."""

from collections.abc import Callable, Collection, Sequence
from datetime import date
from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.finance.banking.actions.corrections import NeedlessFeesError, correct_line, correct_typed, record_return
from govern.finance.banking.actions.kept_fees import check_kept_fee
from govern.finance.banking.actions.posting import Origin, Posted
from govern.finance.banking.forms.booking import BookingForm, TypedForm
from govern.finance.banking.queries.bookings import find_booking_of, find_line_of, find_typed, list_booked_parts
from govern.finance.banking.queries.candidates import list_unconfirmed_for
from govern.finance.banking.queries.lines import LineRow, count_open, get_collector, load_row, received_of
from govern.finance.banking.queries.offers import list_offers
from govern.finance.banking.queries.unconfirmed import list_unconfirmed, select_cleared
from govern.finance.banking.routes.lines import flash_recoveries
from govern.finance.banking.routes.open_lines import members_by_id
from govern.finance.banking.rules.access import may_manage_bank
from govern.finance.banking.rules.parts import EntryPart, MemberPart, Part, ReturnPart
from govern.finance.dues.forms.payments import UndoForm
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import list_activations, was_refunded
from govern.finance.dues.queries.first_dues import owes_first_dues
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.recoveries import list_recoveries_of
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.queries.entries import find_voucher, get_entry
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules import costs
from govern.finance.ledger.rules.access import may_manage_books
from govern.kernel.errors import InputError
from govern.people.members.queries.register import get_card, get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form
from govern.web.forms import date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page

bp = Blueprint("corrections", __name__)
MOST_NAMED = 3
"""How many entries a message names. Bank lists them all."""


@bp.get("/bank/entries/<int:entry_id>/correct")
@allow(may_manage_books, entry=get_entry)
def correct(entry: Entry) -> Response:
    """Lead to the form that corrects whatever made an entry."""
    line_id = find_line_of(entry.id)
    if line_id and may_manage_bank(actor()):
        return redirect(url_for(".line", line_id=line_id))
    if entry.source == costs.SOURCE and find_voucher(entry):
        return redirect(url_for("ledger.correct_cost", entry_id=entry.id))
    if find_voucher(entry):
        return redirect(url_for("ledger.correct", entry_id=entry.id))
    # The charges that were typed with a returned debit are corrected with it.
    payment_id, charges_id = get_collector().charge_entries().subquery().c
    of_charges = select(Payment.reversal_entry_id).where(Payment.id == payment_id, charges_id == entry.id)
    return redirect(url_for(".typed", entry_id=db.session.scalar(of_charges) or entry.id))


def _saved(form: BookingForm, read: Callable[[], list[Part]], save: Callable[..., list[Posted]], text: str) -> bool:
    """Do what the pressed button says, and return whether the correction is made. ``text`` is the payer's."""
    if "more" in request.form:
        form.add_row()
        return False
    is_reversal = "reverse" in request.form

    def act() -> None:
        parts = [] if is_reversal else read()
        if not parts and not is_reversal:
            raise InputError(_("Enter a member or choose an account."))
        waiting = count_open()
        after_id = last_entry_id()
        try:
            posted = save(parts, cancel_fees=form.fees_to_cancel())
        except NeedlessFeesError as question:
            form.ask_about(question.fees)
            raise
        flash_recoveries(posted, parts, text)
        _point_out_new_members(after_id)
        if count_open() > waiting:
            reopened = _("A bank transaction needs to be matched again.")
            flash_message(reopened, kind="info", href=url_for("banking.queue"), href_text=_("Payments to match"))

    return submitted(form, act, _("Entry corrected"))


def _point_out_new_members(after_id: int) -> None:
    """Say what became of members that a payment had made active, which is now reversed."""
    for member_id in {change.member_id for change in list_activations(after_id) if owes_first_dues(change)}:
        member = get_member(member_id)
        if member.status is MemberStatus.ADMITTED:
            flash_message(
                _("%(name)s will not become an active member until it has paid its first dues.", name=member.name),
                kind="info",
            )
        elif member.status is MemberStatus.ACTIVE:
            warning = _(
                "%(name)s became an active member as a result of this payment and is still active. Check its status.",
                name=member.name,
            )
            flash_message(warning, kind="warn")


def _correction_page(form: BookingForm, parts: Sequence[Part], day: date, **values: Any) -> Response:
    form.prepare()
    payers = [part.member_id for part in parts if isinstance(part, MemberPart) and part.minor > 0]
    return page(
        "banking/correct.html",
        form=form,
        names=members_by_id(),
        currency=get_cluster().currency,
        day=day,
        booking_day=first_bookable_day(day),
        refunded=len(payers) == 1 and was_refunded(payers[0]),
        **values,
    )


@bp.route("/bank/lines/<int:line_id>/correct", methods=["GET", "POST"])
@allow(may_manage_bank, line=load_row)
def line(line: LineRow) -> Response:
    back = url_for("banking.line", line_id=line.line.id)
    booked_parts = list_booked_parts(line.line)
    if not booked_parts:
        return redirect(back, code=303)
    parts = [booked.part for booked in booked_parts if booked.part]
    confirmed = [part.entry_id for part in parts if isinstance(part, EntryPart)]
    newest_id = max(booking.id for booked in booked_parts for booking in booked.bookings)
    form = BookingForm(seen=str(newest_id))
    form.offer(list_offers(line, parts, list_unconfirmed_for([line]), list_debts(), is_booked=True))
    form.prefilled = parts

    def save(right: Sequence[Part], cancel_fees: Collection[int] | None) -> list[Posted]:
        form.check_seen(newest_id)
        payments = {booking.payment_id for booked in booked_parts for booking in booked.bookings} - {None}
        if not right and len(payments) > 1:
            form.ask_once(
                _("This transaction covers several members. To reverse it for all of them, press the button again.")
            )
        check_kept_fee(actor(), right, booked=parts)
        return correct_line(actor(), line.line, right, cancel_fees=cancel_fees)

    if not form.is_submitted():
        form.fill(parts, line.line.amount_minor)
    elif _saved(form, lambda: form.read_line(line.line), save, received_of(line).text):
        _point_out_unconfirmed(confirmed)
        return redirect(back, code=303)
    return _correction_page(
        form, parts, line.movement.booked_on, row=line, confirmed=confirmed, minor=line.line.amount_minor, back=back
    )


def _point_out_unconfirmed(entry_ids: Sequence[int]) -> None:
    """Say that typed money still counts, although its line has let go of it."""
    without_line = Entry.id.not_in(select(select_cleared().subquery().c.entry_id))
    for entry in list_unconfirmed(Entry.id.in_(entry_ids), without_line, others_from=date.min)[:MOST_NAMED]:
        text = _("This entry is still in the accounts: %(text)s. If it is wrong, correct it too.", text=str(entry.text))
        flash_message(text, kind="warn", href=url_for(".correct", entry_id=entry.entry_id), href_text=_("Correct"))


@bp.route("/dues/entries/<int:entry_id>/correct", methods=["GET", "POST"])
@allow(may_manage_dues, entry=get_entry)
def typed(entry: Entry) -> Response:
    if line_id := find_line_of(entry.id):
        return redirect(url_for(".line", line_id=line_id), code=303)
    found = find_typed(entry.id)
    if found is None:
        flash_message(_("This entry cannot be reversed, or has already been reversed."), kind="warn")
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    back = url_for("members.show", member_id=found.member_id, _anchor="dues")
    form = TypedForm(on=found.day, account=found.account, reference=found.reference)

    def save(parts: Sequence[Part], cancel_fees: Collection[int] | None) -> list[Posted]:
        origin = Origin(text_value(form.account), date_value(form.on), text_value(form.reference))
        return correct_typed(actor(), entry.id, parts, origin, cancel_fees=cancel_fees)

    if not form.is_submitted():
        form.fill([found.part], found.part.minor, with_amounts=True)
        if isinstance(found.part, ReturnPart) and found.part.charges_minor:
            form.charges.data = amount_for_form(found.part.charges_minor, get_cluster().currency)
    elif _saved(form, lambda: form.read_typed(found), save, text_value(form.reference)):
        return redirect(back, code=303)
    return _correction_page(
        form,
        [found.part],
        found.day,
        typed=found,
        confirming=find_booking_of(entry.id),
        is_return=isinstance(found.part, ReturnPart),
        minor=found.part.minor,
        back=back,
    )


@bp.route("/dues/payments/<int:payment_id>/return", methods=["GET", "POST"])
@allow(may_manage_dues, payment=get_payment)
def return_payment(payment: Payment) -> Response:
    """Record that the bank has taken a payment back. That is new money, and no correction."""
    form = prefilled(UndoForm, on=today_here())

    def act() -> None:
        key = form.key("reversal", actor().user_id, payment.id)
        record_return(actor(), payment, on=date_value(form.on), reason=text_value(form.reason), key=key)

    if submitted(form, act, _("The payment has been reversed, so the amount it covered is outstanding again.")):
        return redirect(url_for("members.show", member_id=payment.member_id, _anchor="dues"), code=303)
    # The page forecasts the effect on the vote. What went to a written-off debt paid no invoice, so is not owed again.
    recovered = sum(recovery.amount_minor for recovery in list_recoveries_of(payment))
    forecast = Forecast([payment.member_id], today_here())
    return page(
        "banking/return_payment.html",
        form=form,
        payment=payment,
        card=get_card(payment.member_id),
        refunded=was_refunded(payment.member_id),
        recovered=recovered,
        effect=forecast.of_return(payment, payment.amount_minor - recovered),
    )


@bp.get("/dues/payments/<int:payment_id>/reverse")
@allow(may_manage_dues, payment=get_payment)
def reverse_payment(payment: Payment) -> Response:
    """Lead to the correction of a payment, or of its return."""
    return redirect(url_for(".correct", entry_id=payment.reversal_entry_id or payment.entry_id))
