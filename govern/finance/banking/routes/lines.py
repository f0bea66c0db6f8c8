"""The page of one line, and each way to book it."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.finance.banking.actions import booking, reopening
from govern.finance.banking.actions.booking import book_charge, book_other, book_payment, book_return, set_aside
from govern.finance.banking.actions.proposals import book_proposal
from govern.finance.banking.forms import AsideForm, LineForm, MatchForm, OtherForm, ReturnForm
from govern.finance.banking.queries.entries import list_entries_by_hand
from govern.finance.banking.queries.lines import (
    LineRow,
    get_collector,
    list_bookings,
    list_refunds,
    load_row,
    received_of,
)
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.queries.recorded_returns import reversal_days
from govern.finance.banking.queries.returns import find_day_by_hand, is_clear_return, list_returnable
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.routes.open_lines import members_by_id
from govern.finance.banking.rules.access import may_manage_bank
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.matching import ProposedBooking
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import was_refunded
from govern.finance.dues.queries.forecast import Effect, Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.routes.recoveries import flash_recovery
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.queries.chart import list_choices
from govern.finance.ledger.queries.costs import offer_uses
from govern.finance.ledger.queries.same_money import known_payment_error
from govern.finance.ledger.rules.chart import DUES_FUND
from govern.finance.ledger.rules.entries import Use
from govern.kernel import messages
from govern.kernel.currency import major_text
from govern.kernel.errors import InputError
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, flash_message, int_value, submitted, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment


def _redirect_to_next(line: LineRow) -> Response:
    return redirect(url_for("banking.next_line", after=line.line.id), code=303)


def _book_as(line: LineRow, form: FlaskForm, act: Callable[[], None], done: str) -> Response:
    """Show in place how ``act`` has booked the line, or why it was refused. Without htmx, go on to the next line."""
    if not submitted(form, act, done):
        return _line_page(load_row(line.line.id), form)
    if wants_fragment():
        return redirect(url_for("banking.line", line_id=line.line.id), code=303)
    return _redirect_to_next(line)


def _book_as_new(line: LineRow, form: FlaskForm, act: Callable[[], None], done: str, *, ties: bool = False) -> Response:
    """Book the line like ``_book_as``, but ask first if something recorded by hand may be the same money.

    ``ties`` says that ``act`` itself ties the line to what was recorded for the member, if anything was.
    """
    is_recorded = not ties and find_day_by_hand(line)
    if (is_recorded or list_entries_by_hand(line)) and _is_unanswered(line):
        return _line_page(line, form, asks=True)
    return _book_as(line, form, act, done)


def _is_unanswered(line: LineRow) -> bool:
    return not request.form.get("unmatched") and not list_bookings(line.line)


@bp.get("/lines/<int:line_id>")
@allow(may_manage_bank, line=load_row)
def line(line: LineRow) -> Response:
    return _line_page(line)


def _line_page(row: LineRow, form: FlaskForm | None = None, *, asks: bool = False) -> Response:
    """Show a line with its several forms. ``form`` is the one that was sent and refused, which keeps what was typed."""
    proposal = propose_bookings([row]).get(row.line.id)
    names = members_by_id()
    if isinstance(form, LineForm):
        line_form = form
    else:
        line_form = _prefill_line_form(row, proposal, names)
    if isinstance(form, AsideForm):
        aside_form = form
    else:
        aside_form = AsideForm(formdata=None)
    if form is None:
        form = line_form
    returns = list_returnable(row) if row.line.amount_minor < 0 else []
    not_reversed = [candidate.Payment for candidate in returns if candidate.Payment.reversed_on is None]
    bookings = list_bookings(row.line)
    entries = [] if bookings else list_entries_by_hand(row)
    payers = [made.payment.member_id for made in bookings if made.payment and made.kind == BookingKind.PAYMENT]
    return page(
        "banking/line.html",
        fragment="booking",
        form=form,
        line_form=line_form,
        aside=aside_form,
        row=row,
        proposal=proposal,
        names=names,
        bookings=bookings,
        refunded=len(payers) == 1 and was_refunded(payers[0]),
        entries=entries,
        reversed_on=reversal_days(entries) if entries else {},
        # The answer to the question sends the same form again.
        answer={**request.form.to_dict(), "unmatched": "y"} if asks else None,
        returns=returns,
        effects=_forecast_returns(not_reversed),
        refunds=list_refunds(row),
        batch=get_collector().waiting(received_of(row).text),
    )


def _forecast_returns(payments: list[Payment]) -> dict[int, Effect]:
    """Return by payment what it would do to book it as returned."""
    if not payments:
        return {}
    forecast = Forecast({payment.member_id for payment in payments}, today_here())
    return {payment.id: forecast.of_money(payment.member_id, -payment.amount_minor) for payment in payments}


def _prefill_line_form(row: LineRow, proposal: ProposedBooking | None, names: Mapping[int, Any]) -> LineForm:
    """Return the form filled in with the proposed members, or with the member of a refund that fits."""
    form = LineForm(formdata=None)
    if proposal is not None and proposal.debits:
        # An empty form books the direct debits. A member in it would make the line an ordinary payment.
        return form
    if refunds := list_refunds(row):
        form.member.data = names[refunds[0].member_id].code
    if proposal is None:
        return form
    if len(proposal.parts) == 1:
        form.member.data = names[proposal.first_member_id].code
    else:
        currency = row.movement.currency
        lines = [f"{names[member_id].code} {major_text(minor, currency)}" for member_id, minor in proposal.parts]
        form.parts.data = "\n".join(lines)
    return form


@bp.post("/lines/<int:line_id>/book")
@allow(may_manage_bank, line=load_row)
def book(line: LineRow) -> Response:
    """Book the line as money of the members named, or as a refund to one."""
    form = LineForm()
    if line.line.amount_minor > 0:
        done = _("The payment has been booked. It goes towards the oldest dues first.")
    else:
        done = _("Saved.")
    ties = line.line.amount_minor > 0 or bool(list_refunds(line))
    return _book_as_new(line, form, lambda: _book(line, form), done, ties=ties)


def _book(row: LineRow, form: LineForm) -> None:
    """Book a line as the form says: as our direct debits if it names nobody, otherwise as a refund or as payments."""
    member_text = text_value(form.member)
    if not member_text and not text_value(form.parts):
        proposal = propose_bookings([row]).get(row.line.id)
        if proposal is None or not proposal.debits:
            raise InputError(_("Enter the member's name, code or invoice number."))
        book_proposal(actor(), row.line, proposal)
        return
    if row.line.amount_minor < 0:
        booking.book_refund(actor(), row.line, get_payer(member_text))
        return
    currency = get_cluster().currency
    deducted = read_amount(text_value(form.kept), currency) or 0
    withheld = read_amount(text_value(form.withheld), currency) or 0
    # The member is credited with what it sent, before the banks deducted their charges.
    parts = form.read_parts(currency) or [(member_text, row.line.amount_minor + deducted)]
    payers = [(get_payer(text).id, minor) for text, minor in parts]
    named = "; ".join(text for text, _minor in parts)
    payments = book_payment(
        actor(),
        row.line,
        payers,
        reason=in_cluster_language(messages.gettext("Chosen manually")),
        kept_minor=deducted,
        withheld_minor=withheld,
        another=form.another.data,
        named=named,
    )
    for payment in payments:
        flash_recovery(payment, f"{received_of(row).text}; {named}")


@bp.post("/lines/<int:line_id>/aside")
@allow(may_manage_bank, line=load_row)
def aside(line: LineRow) -> Response:
    form = AsideForm()
    act = partial(set_aside, actor(), line.line, reason=text_value(form.reason))
    return _book_as(line, form, act, _("The transaction has been marked as not ours."))


@bp.route("/lines/<int:line_id>/other", methods=["GET", "POST"])
@allow(may_manage_bank, line=load_row)
def other(line: LineRow) -> Response:
    """Book money that is no member's on an account of the books."""
    form = OtherForm()
    entries = list_entries_by_hand(line)
    recorded_on = find_day_by_hand(line)

    def act() -> None:
        if entries and not form.another.data:
            raise InputError(
                _(
                    "Entry %(number)s already has this amount. Go back and match it, or tick the box if this is a "
                    "different payment.",
                    number=str(entries[0].id),
                )
            )
        if recorded_on and not form.another.data:
            raise known_payment_error(recorded_on)
        use = None
        if budget_line := text_value(form.use):
            use = Use(budget_line, line.line.counterparty, text_value(form.invoice))
        fund = text_value(form.fund) or DUES_FUND
        book_other(actor(), line.line, account=text_value(form.account), fund=fund, text=text_value(form.text), use=use)

    if submitted(form, act, _("Bank transaction booked")):
        return _redirect_to_next(line)
    form.offer(*list_choices(), offer_uses())
    return page("banking/other.html", form=form, row=line, is_known=bool(entries or recorded_on))


@bp.post("/lines/<int:line_id>/match")
@allow(may_manage_bank, line=load_row)
def match(line: LineRow) -> Response:
    """Tie the line to an entry that was written by hand."""
    form = MatchForm()

    def act() -> None:
        booking.match_entry(actor(), line.line, int_value(form.entry))

    return _book_as(line, form, act, _("Bank transaction booked"))


@bp.post("/lines/<int:line_id>/charge")
@allow(may_manage_bank, line=load_row)
def charge(line: LineRow) -> Response:
    return _book_as_new(line, PlainForm(), lambda: book_charge(actor(), line.line), _("The charge has been booked."))


@bp.post("/lines/<int:line_id>/return")
@allow(may_manage_bank, line=load_row)
def return_payment(line: LineRow) -> Response:
    form = ReturnForm()

    def act() -> None:
        book_return(actor(), line.line, get_payment(int_value(form.payment)), reason=text_value(form.reason))
        # On a line of money out, a part above 0 is a correction of the recorded charges.
        if any(made.amount_minor > 0 for made in list_bookings(line.line)):
            warning = _(
                "The bank charged less than you recorded, so the cost has been corrected. If you invoiced the "
                "charges to the member, issue a credit note for the difference."
            )
            flash_message(warning, kind="warn")

    done = _("Bank transaction booked")
    return _book_as_new(line, form, act, done, ties=is_clear_return(line, form.payment.data))


@bp.post("/lines/<int:line_id>/take-back")
@allow(may_manage_bank, line=load_row)
def take_back(line: LineRow) -> Response:
    form = PlainForm()
    if submitted(form, lambda: reopening.take_back(actor(), line.line), _("The transaction has been reopened.")):
        return redirect(url_for("banking.line", line_id=line.line.id), code=303)
    return _line_page(load_row(line.line.id), form)
