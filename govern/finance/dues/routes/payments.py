"""A member's account: its statement; payments, refunds, tax withheld, and taking each back."""

from datetime import date
from typing import Any

from flask import make_response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions import movements
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.deductions import settle_difference
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.forms.payments import MovementForm, PaymentForm, RefundForm, UndoForm
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.dues.queries.accounts import get_movement, standing_of
from govern.finance.dues.queries.entries import find_proof
from govern.finance.dues.queries.forecast import Effect, Forecast
from govern.finance.dues.queries.invoices import (
    InvoiceFilter,
    InvoiceRow,
    get_payment,
    list_invoices,
    sum_movements,
    with_expected,
)
from govern.finance.dues.queries.naming import list_named, list_open_parts
from govern.finance.dues.queries.recoveries import find_debtor, list_recoverable
from govern.finance.dues.queries.statements import NAMES, Statement, get_statement
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.marking import back_to_list, day_received, list_arguments, pointing_out_fees
from govern.finance.dues.routes.receipts import send_and_say
from govern.finance.dues.routes.recoveries import flash_recovery
from govern.finance.dues.rules.access import may_manage_dues, may_read_dues_of, may_read_ledger
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.differences import find_shortfall
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.routes.spans import day_of
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs
from govern.people.members.queries.register import Card, get_card, get_member, list_names
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.services.jobs.actions.submissions import find_made
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.forms import attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.pdf import Document, render_document, render_print

STATEMENT = "dues/documents/statement.html"


@bp.route("/payments/new", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_payment() -> Response:
    """Record money that came in, and ask about any that is missing. ``?invoice=`` fills in what it asks for."""
    form = prefilled(PaymentForm, received_on=day_received())
    if not form.is_submitted() and (row := _row_of(request.args.get("invoice", ""))):
        # The field for the payer also takes the number of an invoice.
        form.member.data = form.reference.data = row.number
        form.amount.data = amount_for_form(row.expected_minor, row.currency)

    def act() -> Payment:
        member = get_payer(text_value(form.member))
        minor = minor_typed(text_value(form.amount), get_cluster().currency)
        day = date_value(form.received_on)
        account = text_value(form.account)
        key = form.key("payment", actor().user_id)
        # Two people who type the same payment at once must see each other's.
        lock_accounts()
        if earlier_id := find_made(key):
            return get_payment(earlier_id)
        form.ask_if_known(key, account, minor, day, member.id)
        text = f"{text_value(form.reference)}; {text_value(form.member)}"
        short_minor = find_shortfall(list_open_parts([member.id])[member.id], text, minor, day)
        difference = form.read_difference(short_minor, get_cluster().currency)
        payment = record_payment(
            actor(),
            member,
            received_on=day,
            amount_minor=minor,
            reference=text_value(form.reference),
            into=account,
            key=key,
            named=text_value(form.member),
        )
        with pointing_out_fees():
            settle_difference(actor(), payment, short_minor, difference)
        if form.receipt.data:
            send_and_say([payment])
        return payment

    if form.validate_on_submit() and (payment := attempt(form, act)):
        flash_message(_("Payment recorded"))
        flash_recovery(payment, f"{payment.reference}; {form.member.data}")
        if "list" in request.args:
            return back_to_list(day_received())
        return redirect(url_for("members.show", member_id=payment.member_id) + "#dues", code=303)
    return page(
        "dues/new_payment.html", form=form, kept=list_arguments(), members=list_names(), currency=get_cluster().currency
    )


def _row_of(number: str) -> InvoiceRow | None:
    found = list_invoices(actor(), InvoiceFilter(text=number)) if number else []
    # The newest, because an undone import may have had the number before.
    numbered = with_expected([row for row in found if row.number == number], day_received())
    return max(numbered, key=lambda row: row.id, default=None)


def _to_statement(member_id: int) -> Response:
    return redirect(url_for("dues.statement", member_id=member_id), code=303)


def _movement_page(form: UndoForm, member: Member, **words: Any) -> Response:
    return page("dues/movement.html", form=form, member=member, currency=get_cluster().currency, **words)


@bp.route("/statements/<int:member_id>/refund", methods=["GET", "POST"])
@allow(may_manage_dues, member=get_member)
def refund(member: Member) -> Response:
    """Record that a member's credit was paid back. The form proposes all of it."""
    today = today_here()
    currency = get_cluster().currency
    form = prefilled(RefundForm, on=today, amount=amount_for_form(standing_of(member.id, today).credit_minor, currency))

    def act() -> None:
        minor = minor_typed(text_value(form.amount), currency)
        day = date_value(form.on)
        account = text_value(form.account)
        key = form.key("refund", actor().user_id, member.id)
        lock_accounts()
        form.ask_if_known(key, account, -minor, day, member.id)
        movements.refund(
            actor(), member, on=day, amount_minor=minor, reason=text_value(form.reason), key=key, out_of=account
        )

    if submitted(form, act, _("Saved.")):
        return _to_statement(member.id)
    lead = _(
        "Use this when the cluster has refunded a member's credit. Govern will recognise the refund on the bank "
        "statement."
    )
    # The page points out a written-off debt of this member, if there is one.
    debtor = find_debtor(member.id)
    # Only credit is paid back, so no debt comes of it and the forecast is that of no change.
    effect = Forecast([member.id], today).of_money(member.id, minor=0)
    return _movement_page(
        form,
        member,
        title=_("Refund to a member"),
        lead=lead,
        submit=_("Record a refund"),
        debtor=debtor,
        effect=effect,
    )


@bp.route("/statements/<int:member_id>/withheld", methods=["GET", "POST"])
@allow(may_manage_dues, member=get_member)
def withheld(member: Member) -> Response:
    """Record a part of the dues that the member paid to the tax office instead of the cluster."""
    form = prefilled(MovementForm, on=today_here())

    def act() -> None:
        minor = minor_typed(text_value(form.amount), get_cluster().currency)
        key = form.key("record_withheld", actor().user_id, member.id)
        reason = text_value(form.reason)
        movements.record_withheld(actor(), member, on=date_value(form.on), amount_minor=minor, reason=reason, key=key)

    if submitted(form, act, _("Saved.")):
        return _to_statement(member.id)
    lead = _(
        "Use this if the member withheld part of its dues and paid it to the tax office. "
        "That amount is treated as paid."
    )
    return _movement_page(
        form, member, title=_("Tax withheld by the payer"), lead=lead, submit=_("Record tax withheld")
    )


@bp.route("/movements/<int:movement_id>/reverse", methods=["GET", "POST"])
@allow(may_manage_dues, movement=get_movement)
def reverse_movement(movement: AccountMovement) -> Response:
    """Take back a movement of a member's account, such as a refund or a write-off, by adding its opposite."""
    day = today_here()
    is_money = movement.kind in (MovementKind.REFUND, MovementKind.WITHHELD, MovementKind.BANK_FEE)
    if is_money:
        # Money is recorded again on the day it moved. With a later reversal it would count twice in between.
        day = first_bookable_day(movement.on)
    form = prefilled(UndoForm, on=day)
    member = get_member(movement.member_id)

    def act() -> None:
        movements.reverse_movement(actor(), movement, on=date_value(form.on), reason=text_value(form.reason))

    if submitted(form, act, _("The entry has been reversed.")):
        return _to_statement(member.id)
    amount = formats.current().money(abs(movement.amount_minor), get_cluster().currency)
    title = _("Reverse: %(what)s, %(amount)s", what=NAMES[movement.kind], amount=amount)
    lead = _("The entry will stay on the statement, and a reversing entry will be added.")
    if is_money:
        lead += " " + _(
            "The original entry will remain in effect until the date below. "
            "If you are correcting a mistake, leave the date unchanged."
        )
    if movement.kind is MovementKind.RECOVERY:
        lead = _(
            "The money will then go towards unpaid invoices or be held as credit, and the debt will count as a "
            "loss again."
        )
    return _movement_page(form, member, title=title, lead=lead, submit=_("Reverse"), effect=_undoing(movement))


def _undoing(movement: AccountMovement) -> Effect | None:
    """Forecast what taking a movement back would do to the member's vote; None if it cannot be taken back."""
    if not movement.can_be_reversed:
        return None
    recovered = 0
    # What was recovered of a written-off debt then pays the invoice, and is not owed again.
    if movement.kind is MovementKind.WRITE_OFF and movement.invoice_id is not None:
        of_invoice = sum_movements(get_invoice(movement.invoice_id), MovementKind.RECOVERY)
        recovered = min(of_invoice, -movement.amount_minor)
    return Forecast([movement.member_id], today_here()).of_undoing(movement, recovered)


def _statement(card: Card) -> Statement:
    """The time the address asks for; without one, this year until today."""
    today = today_here()
    first = day_of("first", date(today.year, 1, 1))
    last = day_of("last", today)
    return get_statement(card.member, min(first, last), max(first, last))


@bp.get("/statements/<int:member_id>")
@allow(may_read_dues_of, member=get_card)
def statement(member: Card) -> Response:
    """Show a member's statement of account: every movement with the balance after it, and what is open."""
    own = not may_read_ledger(actor())
    # If it has a written-off debt, the secretariat is offered to count payments towards that.
    debtor = find_debtor(member.member.id) if may_manage_dues(actor()) else None
    found = _statement(member)
    paid = [line.entry_id for line, _balance in found.movements if line.payment_id and line.entry_id]
    return page(
        "dues/statement.html",
        card=member,
        found=found,
        named=list_named(paid),
        own=own,
        absorbed=list_heirs(today_here()),
        recoverable=list_recoverable(member.member.id, debtor),
        standing=standing_of(member.member.id, today_here()),
        manages=may_manage_dues(actor()),
        currency=get_cluster().currency,
    )


def _statement_paper(found: Statement) -> dict[str, Any]:
    cluster = get_cluster()
    return {"language": cluster.locale, "found": found, "sender": found.sender, "currency": cluster.currency}


@bp.get("/statements/<int:member_id>/print")
@allow(may_read_dues_of, member=get_card)
def print_statement(member: Card) -> Response:
    return make_response(render_print(STATEMENT, notice=why_no_pdf(), **_statement_paper(_statement(member))))


@bp.get("/statements/<int:member_id>/pdf")
@allow(may_read_dues_of, member=get_card)
def statement_pdf(member: Card) -> Response:
    """Send a member's statement of account as a PDF, or lead to the page to print where the server can make none."""
    found = _statement(member)
    first = found.first.isoformat()
    last = found.last.isoformat()
    print_href = url_for("dues.print_statement", member_id=member.member.id, first=first, last=last)
    name = f"statement-{found.party.code}-{found.first}-{found.last}"
    return send_pdf(Document(render_document(STATEMENT, **_statement_paper(found))), name, print_href)


def proof_href(entry_id: int) -> str | None:
    """The invoice, receipt or statement that an entry of the books was posted for."""
    found = find_proof(entry_id)
    if found is None:
        return None
    kind, key = found
    endpoint = {"invoice": "dues.invoice", "payment": "dues.print_receipt", "member": "dues.statement"}[kind]
    arguments: dict[str, Any] = {f"{kind}_id": key}
    return url_for(endpoint, **arguments)
