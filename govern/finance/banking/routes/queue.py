"""The queue of lines nobody has booked, one key a line."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.banking import rules
from govern.finance.banking.actions import booking
from govern.finance.banking.actions.booking import (
    book_charge,
    book_chosen,
    book_other,
    book_payment,
    book_proposal,
    book_return,
    set_aside,
    start_booking,
)
from govern.finance.banking.forms import AsideForm, LineForm, OtherForm, ReturnForm
from govern.finance.banking.queries.lines import (
    PER_PAGE,
    LineRow,
    Named,
    list_bookings,
    list_named,
    list_open,
    list_refunds,
    load_row,
    next_open,
    proposals,
    returnable,
)
from govern.finance.banking.routes import bp
from govern.finance.banking.rules.matching import Proposal
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.queries.balances import list_choices, offer_uses
from govern.finance.ledger.rules import DUES_FUND, Use
from govern.kernel import messages
from govern.kernel.currency import major_text
from govern.kernel.errors import InputError
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, accepted, flash_message, submitted, text_value
from govern.web.pages import page


@bp.get("/queue")
@allow(rules.may_manage_bank)
def queue() -> Response:
    after = request.args.get("after", 0, type=int)
    rows = list_open(after=max(after, 0))
    shown = rows[:PER_PAGE]
    found, names = proposals(shown), list_named()
    sure = any(proposal.certain for proposal in found.values())
    likely = sum(1 for proposal in found.values() if proposal.likely)
    older = url_for("banking.queue", after=shown[-1].line.id) if len(rows) > PER_PAGE else None
    return page(
        "banking/queue.html",
        rows=shown,
        found=found,
        sure=sure,
        likely=likely,
        names=names,
        older=older,
        after=after,
    )


@bp.post("/queue")
@allow(rules.may_manage_bank)
def book_certain() -> Response:
    """Book the lines that were ticked on the page, or have the worker book all that are certain."""
    if not PlainForm().validate_on_submit():
        return redirect(url_for("banking.queue"), code=303)
    if "all" in request.form:
        start_booking(actor())
        flash_message(_("The sure matches are being booked. Reload this page to see the rest."))
        return redirect(url_for("banking.queue"), code=303)
    ticked = [text.partition(":") for text in request.form.getlist("line")]
    shown = {int(line): proposed for line, _colon, proposed in ticked if line.isdecimal()}
    count = book_chosen(actor(), shown)
    flash_message(ngettext("%(num)s transaction booked.", "%(num)s transactions booked.", count))
    if left := len(shown) - count:
        refused = ngettext(
            "%(num)s transaction was not booked. Open it to see why.",
            "%(num)s transactions were not booked. Open them to see why.",
            left,
        )
        flash_message(refused, kind="warn")
    return redirect(url_for("banking.queue", after=request.form.get("after", type=int) or None), code=303)


@bp.get("/lines/next")
@allow(rules.may_manage_bank)
def next_line() -> Response:
    """The open line behind the one named, or back to the list when none is left."""
    following = next_open(request.args.get("after", 0, type=int))
    if following is None:
        return redirect(url_for("banking.queue"), code=303)
    return redirect(url_for("banking.line", line_id=following), code=303)


def _onward(line: LineRow) -> Response:
    return redirect(url_for("banking.next_line", after=line.line.id), code=303)


@bp.get("/lines/<int:line_id>")
@allow(rules.may_manage_bank, line=load_row)
def line(line: LineRow) -> Response:
    """One line: its proposal, whose money it is, or what else it is."""
    return _line_page(line)


def _line_page(row: LineRow, form: LineForm | AsideForm | ReturnForm | PlainForm | None = None) -> Response:
    proposal, names = proposals([row]).get(row.line.id), list_named()
    mine = form if isinstance(form, LineForm) else _filled(row, proposal, names)
    return page(
        "banking/line.html",
        form=form if form is not None else mine,
        line_form=mine,
        aside=form if isinstance(form, AsideForm) else AsideForm(formdata=None),
        row=row,
        proposal=proposal,
        names=names,
        bookings=list_bookings(row.line),
        returns=returnable(row) if row.line.amount_minor < 0 else [],
        refunds=list_refunds(row),
    )


def _filled(row: LineRow, proposal: Proposal | None, names: dict[int, Named]) -> LineForm:
    form = LineForm(formdata=None)
    if proposal is not None and proposal.debits:
        return form
    if refunds := list_refunds(row):
        form.member.data = names[refunds[0].member_id].code
    if proposal is not None and len(proposal.parts) == 1:
        form.member.data = names[proposal.parts[0][0]].code
    elif proposal is not None:
        currency = row.movement.currency
        form.parts.data = "\n".join(f"{names[m].code} {major_text(minor, currency)}" for m, minor in proposal.parts)
    return form


@bp.post("/lines/<int:line_id>/book")
@allow(rules.may_manage_bank, line=load_row)
def book(line: LineRow) -> Response:
    """Book it as money of the members named, or as a refund to one."""
    form, came_in = LineForm(), line.line.amount_minor > 0
    if submitted(
        form,
        lambda: _book(line, form),
        _("The payment is booked. It pays the oldest dues first.") if came_in else _("Saved."),
    ):
        return _onward(load_row(line.line.id))
    return _line_page(load_row(line.line.id), form)


def _book(line: LineRow, form: LineForm) -> None:
    if not text_value(form.member) and not text_value(form.parts):
        proposal = proposals([line]).get(line.line.id)
        if proposal is None or not proposal.debits:
            raise InputError(_("Type the name or the code of the member, or the number of its invoice."))
        book_proposal(actor(), line.line, proposal)
        return
    if line.line.amount_minor < 0:
        booking.book_refund(actor(), line.line, get_payer(text_value(form.member)))
        return
    currency = get_cluster().currency
    kept, withheld = (read_amount(text_value(field), currency) or 0 for field in (form.kept, form.withheld))
    parts = form.read_parts(currency) or [(text_value(form.member), line.line.amount_minor + kept)]
    payers = [(get_payer(text).id, minor) for text, minor in parts]
    reason = in_cluster_language(messages.gettext("Chosen by hand"))
    book_payment(
        actor(), line.line, payers, reason=reason, kept_minor=kept, withheld_minor=withheld, another=form.another.data
    )


@bp.post("/lines/<int:line_id>/aside")
@allow(rules.may_manage_bank, line=load_row)
def aside(line: LineRow) -> Response:
    form = AsideForm()
    if form.validate_on_submit() and accepted(
        form, lambda: set_aside(actor(), line.line, reason=text_value(form.reason))
    ):
        flash_message(_("The transaction is marked as not ours."))
        return _onward(load_row(line.line.id))
    return _line_page(load_row(line.line.id), form)


@bp.route("/lines/<int:line_id>/other", methods=["GET", "POST"])
@allow(rules.may_manage_bank, line=load_row)
def other(line: LineRow) -> Response:
    form = OtherForm()

    def act() -> None:
        account, fund = text_value(form.account), text_value(form.fund) or DUES_FUND
        use = (
            Use(text_value(form.use), line.line.counterparty, text_value(form.invoice))
            if text_value(form.use)
            else None
        )
        book_other(actor(), line.line, account=account, fund=fund, text=text_value(form.text), use=use)

    if submitted(form, act, _("Bank transaction booked")):
        return _onward(line)
    uses = offer_uses() if line.line.amount_minor < 0 else []
    return page("banking/other.html", form=form.offer(*list_choices(), uses), row=line)


@bp.post("/lines/<int:line_id>/charge")
@allow(rules.may_manage_bank, line=load_row)
def charge(line: LineRow) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: book_charge(actor(), line.line)):
        flash_message(_("The charge is booked."))
        return _onward(load_row(line.line.id))
    return _line_page(load_row(line.line.id), form)


@bp.post("/lines/<int:line_id>/return")
@allow(rules.may_manage_bank, line=load_row)
def return_payment(line: LineRow) -> Response:
    form = ReturnForm()
    if form.validate_on_submit() and accepted(
        form,
        lambda: book_return(
            actor(), line.line, get_payment(int(form.payment.data or 0)), reason=text_value(form.reason)
        ),
    ):
        flash_message(_("The payment is taken back; what it paid is owed again."))
        return _onward(load_row(line.line.id))
    return _line_page(load_row(line.line.id), form)


@bp.post("/lines/<int:line_id>/take-back")
@allow(rules.may_manage_bank, line=load_row)
def take_back(line: LineRow) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: booking.take_back(actor(), line.line, on=today_here())):
        flash_message(_("The transaction is open again."))
        return redirect(url_for("banking.line", line_id=line.line.id), code=303)
    return _line_page(load_row(line.line.id), form)
