"""The pages of the bank: accounts, imports of files and of past payments, and the lines that wait to be booked."""

import json
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from flask_wtf import FlaskForm
from werkzeug.utils import secure_filename
from werkzeug.wrappers import Response

from govern.bankfiles.archive import pack
from govern.bankfiles.headings import enough
from govern.bankfiles.reading import is_table
from govern.bankfiles.table import likely_columns
from govern.finance.banking import rules
from govern.finance.banking.actions import booking
from govern.finance.banking.actions import imports as accounts_actions
from govern.finance.banking.actions import past as actions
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
from govern.finance.banking.actions.imports import (
    add_account,
    confirm_import,
    discard_import,
    map_statement,
    undo_import,
    upload_statement,
)
from govern.finance.banking.forms import (
    BANK_FIELDS,
    PAST_FIELDS,
    AccountForm,
    AsideForm,
    ImportForm,
    LineForm,
    OtherForm,
    PastForm,
    RecordForm,
    ReturnForm,
    StatementForm,
    account_names,
)
from govern.finance.banking.models import BankAccount, BankImport, PastImport
from govern.finance.banking.queries import imports as queries
from govern.finance.banking.queries.accounts import find_agreement, get_account, list_account_rows, list_accounts
from govern.finance.banking.queries.imports import Preview, get_import, list_imports, preview_of, table_of
from govern.finance.banking.queries.lines import (
    PER_PAGE,
    LineRow,
    collector,
    count_open,
    list_bookings,
    list_open,
    list_refunds,
    load_row,
    next_open,
    proposals,
    received_of,
    returnable,
)
from govern.finance.banking.rules.matching import ProposedBooking
from govern.finance.banking.rules.past import HEADINGS, PastPlan, understood
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.forecast import Effect, Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.routes.recoveries import flash_recovery
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.queries.balances import list_choices, offer_uses
from govern.finance.ledger.rules import DUES_FUND, Use
from govern.kernel import messages
from govern.kernel.currency import major_text
from govern.kernel.errors import InputError
from govern.kernel.messages import unpacked
from govern.people.members.queries.register import list_names
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here, written_here
from govern.tables.headings import columns_by
from govern.tables.sheet import Sheet, read_sheet
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.columns import columns_kept, columns_page
from govern.web.forms import PlainForm, attempt, flash_message, int_value, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first

bp = Blueprint("banking", __name__, url_prefix="/bank")


ENTRIES_SHOWN = 200


def _at(run: BankImport) -> Response:
    return redirect(url_for("banking.show_import", run_id=run.id), code=303)


@bp.get("/")
@allow(rules.may_read_bank)
def index() -> Response:
    return _index_page(StatementForm(formdata=None))


def _index_page(form: StatementForm) -> Response:
    rows = list_account_rows()
    form.offer([row.account for row in rows])
    manages = rules.may_manage_bank(actor())
    return page(
        "banking/index.html",
        billed="" if rows else sender_on(today_here()).iban,
        form=form,
        rows=rows,
        agreement=find_agreement(rows),
        runs=list_imports(),
        waiting=count_open(),
        manages=manages,
    )


@bp.post("/imports")
@allow(rules.may_manage_bank)
@reads_first
def upload() -> Response:
    form = StatementForm().offer(list_accounts())
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload(form))):
        return _at(run)
    return _index_page(form)


def _upload(form: StatementForm) -> BankImport:
    files = [(secure_filename(file.filename or "") or "statement", file.read()) for file in form.file.data]
    given = {"account_id": form.account.data} if form.account.data else {}
    (name, content), others = files[0], len(files) - 1
    if others:
        name, content = f"{name} + {others}", pack(files)
    return upload_statement(actor(), file_name=name, content=content, given=given)


@bp.get("/imports/<int:run_id>")
@allow(rules.may_read_bank, run=get_import)
def show_import(run: BankImport) -> Response:
    """The preview before, the result after."""
    return _import_page(run, ImportForm(formdata=None))


def _import_page(run: BankImport, form: ImportForm) -> Response:
    manages, warnings = rules.may_manage_bank(actor()), unpacked(json.loads(run.warnings))
    preview: Preview | None = None
    if run.content is not None:
        try:
            preview = preview_of(run.content, json.loads(run.mapping))
            warnings = preview.warnings
        except InputError as unclear:
            if manages and is_table(run.content):
                return _columns_page(run, unclear.faults)
            warnings = unclear.faults
    return page(
        "banking/import.html",
        form=form,
        run=run,
        preview=preview,
        warnings=warnings,
        manages=manages,
        most=ENTRIES_SHOWN,
    )


@bp.route("/imports/<int:run_id>/columns", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=get_import)
@reads_first
def columns(run: BankImport) -> Response:
    form = PlainForm()
    account = request.form.get("account", 0, type=int)
    chosen = {"account_id": account} if account else {}

    def keep(given: dict[str, str], name: str) -> None:
        map_statement(actor(), run, given | chosen, name=name)

    if columns_kept(form, keep, lambda written: table_of(run.content, written).headings if run.content else ()):
        return _at(run)
    return _columns_page(run, [], form)


def _columns_page(run: BankImport, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    if run.content is None:
        return _at(run)
    given = json.loads(run.mapping)
    table = table_of(run.content, given)
    accounts = list_accounts()
    choice = (_("Account"), "account", account_names(accounts), given.get("account_id", 0))
    taken = {place: name for name, places in table.columns.items() for place in places}
    return columns_page(
        form or PlainForm(formdata=None),
        Sheet(table.headings, tuple((row, tuple(cells)) for row, cells in table.rows)),
        taken if enough(table.columns) else likely_columns(table),
        given,
        choices=[choice] if len(accounts) > 1 else [],
        fields=BANK_FIELDS,
        file_name=run.file_name,
        crumbs=[(_("Bank"), url_for("banking.index"))],
        action=url_for("banking.columns", run_id=run.id),
        back=url_for("banking.index"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/imports/<int:run_id>/confirm")
@allow(rules.may_manage_bank, run=get_import)
@reads_first
def confirm(run: BankImport) -> Response:
    form = ImportForm()
    act = partial(confirm_import, actor(), run, with_alike=form.with_alike.data)
    added = attempt(form, act) if form.validate_on_submit() else None
    if added is None:
        return _import_page(run, form)
    flash_message(ngettext("%(num)s transaction added.", "%(num)s transactions added.", added))
    return redirect(url_for("banking.queue"), code=303) if added else _at(run)


@bp.post("/imports/<int:run_id>/discard")
@allow(rules.may_manage_bank, run=get_import)
def discard(run: BankImport) -> Response:
    form = ImportForm()
    if submitted(form, lambda: discard_import(actor(), run), _("The import is cancelled. Nothing was changed.")):
        return redirect(url_for("banking.index"), code=303)
    return _import_page(run, form)


@bp.route("/imports/<int:run_id>/undo", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=get_import)
def undo(run: BankImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: undo_import(actor(), run), _("The import is undone.")):
        return _at(run)
    return page("banking/undo.html", form=form, run=run)


@bp.route("/accounts/new", methods=["GET", "POST"])
@allow(rules.may_manage_bank)
def new_account() -> Response:
    form = AccountForm()

    def act() -> None:
        add_account(
            actor(), name=text_value(form.name), number=text_value(form.number), currency=get_cluster().currency
        )

    if submitted(form, act, _("Bank account added")):
        return redirect(url_for("banking.index"), code=303)
    return page("banking/new_account.html", form=form)


@bp.route("/accounts/<int:account_id>/close", methods=["GET", "POST"])
@allow(rules.may_manage_bank, account=get_account)
def close_account(account: BankAccount) -> Response:
    form = PlainForm()
    if submitted(
        form,
        lambda: accounts_actions.close_account(actor(), account, on=today_here()),
        _("The account is closed. Its transactions stay."),
    ):
        return redirect(url_for("banking.index"), code=303)
    return page("banking/close_account.html", form=form, account=account)


ROWS_SHOWN = 200


def _to_past_import(run: PastImport) -> Response:
    return redirect(url_for("banking.show_past", run_id=run.id), code=303)


@bp.route("/past-payments", methods=["GET", "POST"])
@allow(rules.may_manage_bank)
@reads_first
def past_imports() -> Response:
    form = PastForm()
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload_past(form))):
        return _to_past_import(run)
    return page("banking/past_imports.html", form=form, runs=queries.list_past_imports())


def _upload_past(form: PastForm) -> PastImport:
    name = secure_filename(form.file.data.filename or "") or "payments"
    return actions.upload_past(actor(), file_name=name, content=form.file.data.read())


@bp.get("/past-payments/<int:run_id>")
@allow(rules.may_manage_bank, run=queries.get_past_import)
def show_past(run: PastImport) -> Response:
    """The check before, the result after."""
    return _past_page(run, RecordForm(formdata=None))


def _past_page(run: PastImport, form: RecordForm) -> Response:
    plan: PastPlan | None = None
    if run.content is not None:
        try:
            plan = queries.plan_of(run.content, json.loads(run.mapping), today=today_here())
        except InputError as unclear:  # the columns cannot be told: somebody has to say which is which
            return _past_columns_page(run, unclear.faults)
    currency = get_cluster().currency
    refused = [{"row": row, "field": field, "why": why} for row, field, why in unpacked(json.loads(run.refused_rows))]
    return page(
        "banking/past_import.html", form=form, run=run, plan=plan, refused=refused, currency=currency, most=ROWS_SHOWN
    )


@bp.route("/past-payments/<int:run_id>/columns", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=queries.get_past_import)
@reads_first
def past_columns(run: PastImport) -> Response:
    form = PlainForm()

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        return read_sheet(run.content, understood, written_here(written)).headers if run.content else ()

    if columns_kept(form, lambda given, name: actions.map_past(actor(), run, given, name=name), headers):
        return _to_past_import(run)
    return _past_columns_page(run, [], form)


def _past_columns_page(run: PastImport, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    if run.content is None:
        return _to_past_import(run)
    given = json.loads(run.mapping)
    sheet = read_sheet(run.content, understood, written_here(given))
    return columns_page(
        form or PlainForm(formdata=None),
        sheet,
        columns_by(sheet.headers, HEADINGS, given),
        given,
        fields=PAST_FIELDS,
        file_name=run.file_name,
        crumbs=[(_("Bank"), url_for("banking.index")), (_("Past payments"), url_for("banking.past_imports"))],
        action=url_for("banking.past_columns", run_id=run.id),
        back=url_for("banking.past_imports"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/past-payments/<int:run_id>/record")
@allow(rules.may_manage_bank, run=queries.get_past_import)
@reads_first
def record_past(run: PastImport) -> Response:
    form = RecordForm()
    plan = attempt(form, lambda: _record(run, form)) if form.validate_on_submit() else None
    if plan is None:
        return _past_page(run, form)
    flash_message(ngettext("%(num)s payment recorded.", "%(num)s payments recorded.", len(plan.created)))
    if recovered := queries.sum_recovered(run):
        amount = formats.current().money(recovered, get_cluster().currency)
        flash_message(_("%(amount)s of them pays debts that were written off.", amount=amount), kind="info")
    return _to_past_import(run)


def _record(run: PastImport, form: RecordForm) -> PastPlan:
    today = today_here()
    try:
        return actions.record_past(actor(), run, today=today, skip_refused=bool(form.skip_refused.data))
    except InputError as refused:  # the page names every row below; above it the number is enough
        message = ngettext(
            "%(num)s row has an error. Correct the table, or go on without this row.",
            "%(num)s errors. Correct the table, or go on without these rows.",
            len(refused.faults),
        )
        raise InputError(message) from None


@bp.post("/past-payments/<int:run_id>/discard")
@allow(rules.may_manage_bank, run=queries.get_past_import)
def discard_past(run: PastImport) -> Response:
    form = RecordForm()
    if submitted(form, lambda: actions.discard_past(actor(), run), _("The import is cancelled. Nothing was changed.")):
        return redirect(url_for("banking.past_imports"), code=303)
    return _past_page(run, form)


@bp.route("/past-payments/<int:run_id>/undo", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=queries.get_past_import)
def undo_past(run: PastImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.undo_past(actor(), run), _("The import is undone.")):
        return _to_past_import(run)
    return page("banking/past_undo.html", form=form, run=run)


def _members_by_id() -> dict[int, Any]:
    return {member.id: member for member in list_names()}


@bp.get("/queue")
@allow(rules.may_manage_bank)
def queue() -> Response:
    after = request.args.get("after", 0, type=int)
    rows = list_open(after=max(after, 0))
    shown = rows[:PER_PAGE]
    found, names = proposals(shown), _members_by_id()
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


def _book_as(line: LineRow, form: FlaskForm, act: Callable[[], None], done: str) -> Response:
    """Go on to the next line once ``act`` has booked this one, or show why it was refused."""
    if submitted(form, act, done):
        return _onward(line)
    return _line_page(load_row(line.line.id), form)


@bp.get("/lines/<int:line_id>")
@allow(rules.may_manage_bank, line=load_row)
def line(line: LineRow) -> Response:
    """One line: its proposal, whose money it is, or what else it is."""
    return _line_page(line)


def _line_page(row: LineRow, form: FlaskForm | None = None) -> Response:
    proposal, names = proposals([row]).get(row.line.id), _members_by_id()
    mine = form if isinstance(form, LineForm) else _filled(row, proposal, names)
    returns = returnable(row) if row.line.amount_minor < 0 else []
    return page(
        "banking/line.html",
        form=form if form is not None else mine,
        line_form=mine,
        aside=form if isinstance(form, AsideForm) else AsideForm(formdata=None),
        row=row,
        proposal=proposal,
        names=names,
        bookings=list_bookings(row.line),
        returns=returns,
        effects=_effects([found.Payment for found in returns if found.Payment.reversed_on is None]),
        refunds=list_refunds(row),
        batch=collector().waiting(received_of(row).text),
    )


def _effects(payments: list[Payment]) -> dict[int, Effect]:
    """Return by payment what it would do to book it as returned."""
    if not payments:
        return {}
    forecast = Forecast({payment.member_id for payment in payments}, today_here())
    return {payment.id: forecast.of_money(payment.member_id, -payment.amount_minor) for payment in payments}


def _filled(row: LineRow, proposal: ProposedBooking | None, names: Mapping[int, Any]) -> LineForm:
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
    done = _("The payment is booked. It pays the oldest dues first.") if came_in else _("Saved.")
    return _book_as(line, form, lambda: _book(line, form), done)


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
    named = "; ".join(text for text, _minor in parts)
    payments = book_payment(
        actor(),
        line.line,
        payers,
        reason=reason,
        kept_minor=kept,
        withheld_minor=withheld,
        another=form.another.data,
        named=named,
    )
    for payment in payments:
        flash_recovery(payment, f"{received_of(line).text}; {named}")


@bp.post("/lines/<int:line_id>/aside")
@allow(rules.may_manage_bank, line=load_row)
def aside(line: LineRow) -> Response:
    form = AsideForm()
    act = partial(set_aside, actor(), line.line, reason=text_value(form.reason))
    return _book_as(line, form, act, _("The transaction is marked as not ours."))


@bp.route("/lines/<int:line_id>/other", methods=["GET", "POST"])
@allow(rules.may_manage_bank, line=load_row)
def other(line: LineRow) -> Response:
    form = OtherForm()

    def act() -> None:
        account, fund = text_value(form.account), text_value(form.fund) or DUES_FUND
        key = text_value(form.use)
        use = Use(key, line.line.counterparty, text_value(form.invoice)) if key else None
        book_other(actor(), line.line, account=account, fund=fund, text=text_value(form.text), use=use)

    if submitted(form, act, _("Bank transaction booked")):
        return _onward(line)
    uses = offer_uses() if line.line.amount_minor < 0 else []
    return page("banking/other.html", form=form.offer(*list_choices(), uses), row=line)


@bp.post("/lines/<int:line_id>/charge")
@allow(rules.may_manage_bank, line=load_row)
def charge(line: LineRow) -> Response:
    return _book_as(line, PlainForm(), lambda: book_charge(actor(), line.line), _("The charge is booked."))


@bp.post("/lines/<int:line_id>/return")
@allow(rules.may_manage_bank, line=load_row)
def return_payment(line: LineRow) -> Response:
    form = ReturnForm()

    def act() -> None:
        book_return(actor(), line.line, get_payment(int_value(form.payment)), reason=text_value(form.reason))

    return _book_as(line, form, act, _("The payment is taken back; what it paid is owed again."))


@bp.post("/lines/<int:line_id>/take-back")
@allow(rules.may_manage_bank, line=load_row)
def take_back(line: LineRow) -> Response:
    form = PlainForm()
    if submitted(
        form, lambda: booking.take_back(actor(), line.line, on=today_here()), _("The transaction is open again.")
    ):
        return redirect(url_for("banking.line", line_id=line.line.id), code=303)
    return _line_page(load_row(line.line.id), form)
