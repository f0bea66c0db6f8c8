"""URLs of the books: reports, entries by hand, chart and funds, periods."""

from collections.abc import Callable, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import TypeVar

from babel.dates import format_skeleton
from flask import Blueprint, redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.ledger import actions, rules, signals
from govern.finance.ledger.actions import note_delivery, record_promise
from govern.finance.ledger.forms import (
    FUND_KINDS,
    KINDS,
    AccountForm,
    AskForm,
    CloseForm,
    DeliveryForm,
    EntryForm,
    FundForm,
    NameForm,
    PromiseForm,
    ReasonForm,
)
from govern.finance.ledger.models import Account, Closing, Entry, Fund, Leg, Promise
from govern.finance.ledger.queries import reports
from govern.finance.ledger.queries.balances import (
    find_moved,
    find_reversal,
    find_voucher,
    get_account,
    get_entry,
    get_fund,
    get_promise,
    list_accounts,
    list_funds,
    list_promises,
    offer_uses,
    run,
    used_accounts,
)
from govern.finance.ledger.queries.reports import (
    Span,
    balance_sheets,
    begin_of_open,
    closed_through,
    closing_points,
    get_closing,
    list_closings,
    year_balance,
)
from govern.finance.ledger.rules import AccountKind, FundKind, source_of
from govern.kernel import messages
from govern.kernel.currency import major_text
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import get_cluster, in_cluster_language, list_payers, today_here, translated_for
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file, send_table
from govern.services.files.rules import check_upload
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import (
    accepted,
    attempt,
    date_value,
    editing,
    flash_message,
    prefilled,
    run_and_flash,
    submitted,
    text_value,
)
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell
from govern.web.transaction import reads_first

bp = Blueprint("ledger", __name__, url_prefix="/ledger")


A_QUARTER, A_YEAR = 3, 12
"""Months."""


def name_of(first: date, last: date) -> str:
    """ "2026", "Quarter 1 of 2026" or "March 2026" for a whole one; otherwise both days."""
    months = (last.year - first.year) * 12 + last.month - first.month + 1
    whole = first.day == 1 and (last + timedelta(days=1)).day == 1
    if whole and months == 1:
        return str(format_skeleton("yMMMM", first, locale=get_locale()))
    if whole and months == A_QUARTER and first.month % A_QUARTER == 1:
        return str(_("Quarter %(number)s of %(year)s", number=last.month // A_QUARTER, year=last.year))
    if whole and months == A_YEAR and first.month == 1:
        return str(last.year)
    day = formats.current().day
    return str(_("%(first)s to %(last)s", first=day(first), last=day(last)))


def name_of_period(last_on: date, closed_through: date | None) -> str:
    """What a period up to ``last_on`` is called: the year, quarter or month that it is, otherwise by its last day."""
    for months in (A_YEAR, A_QUARTER, 1):
        first = date(last_on.year, last_on.month - (last_on.month - 1) % months, 1)
        is_end = last_on.month % months == 0 and (last_on + timedelta(days=1)).day == 1
        if is_end and closed_through in (None, first - timedelta(days=1)):
            return name_of(first, last_on)
    return str(_("Until %(day)s", day=formats.current().day(last_on)))


SIDES = {
    AccountKind.ASSET: _l("What the cluster owns"),
    AccountKind.LIABILITY: _l("What the cluster owes"),
    AccountKind.EQUITY: _l("Equity"),
}


Day = TypeVar("Day")


def day_of(name: str, otherwise: Day) -> date | Day:
    """The day the address names; ``otherwise`` without one."""
    try:
        return date.fromisoformat(request.args.get(name, ""))
    except ValueError:
        return otherwise


def span_of() -> Span:
    """The time and fund the address asks for; without them until today, from the 1 January before, and all funds."""
    last = day_of("last", today_here())
    first = day_of("first", date(last.year, 1, 1))
    return Span(min(first, last), max(first, last), request.args.get("fund", ""))


@bp.get("/")
@allow(rules.may_read_books)
def index() -> Response:
    on, fund = day_of("on", today_here()), request.args.get("fund", "")
    balances = year_balance(on, fund)
    ended = on == today_here() and any(row.brought for row in balances)  # most wanted is the last year that is over
    return page(
        "ledger/index.html",
        balances=balances,
        currency=get_cluster().currency,
        year=on.year - 1 if ended else on.year,
        kinds=KINDS,
        on=on,
        fund=fund,
        funds=list_funds(),
        closed=closed_through(),
        manages=rules.may_manage_books(actor()),
    )


@bp.get("/balance-sheet")
@allow(rules.may_read_books)
def balance_sheet() -> Response:
    """What the cluster owns and owes on a day, beside 1 January; of all funds or one."""
    on, fund = day_of("on", today_here()), request.args.get("fund", "")
    return page(
        "ledger/balance_sheet.html",
        sheets=balance_sheets(year_balance(on, fund), str(_("Result of %(year)s", year=on.year))),
        kinds=SIDES,
        on=on,
        fund=fund,
        funds=list_funds(),
    )


@bp.get("/journal")
@allow(rules.may_read_books)
def journal() -> Response:
    span = span_of()
    statement, backwards = keyset(reports.select_journal(span), Entry.id)
    found = cut(run(statement), backwards=backwards)
    return page(
        "ledger/journal.html",
        fragment="list",
        found=found,
        legs=reports.legs_of_entries([row.id for row in found.rows]),
        span=span,
        time=name_of(span.first, span.last),
        funds=list_funds(),
    )


@bp.get("/accounts/<string:account_id>")
@allow(rules.may_read_books, account=get_account)
def account(account: Account) -> Response:
    """What was booked on an account in a time, with the balance before and after it."""
    span = span_of()
    statement, backwards = keyset(reports.select_legs(span, account.code), Leg.id)
    found = cut(run(statement), backwards=backwards)
    return page(
        "ledger/account.html",
        fragment="list",
        account=account,
        found=found,
        span=span,
        time=name_of(span.first, span.last),
        sums=reports.sums_of_account(account, span),
        funds=list_funds(),
        kinds=KINDS,
        currency=get_cluster().currency,
        manages=rules.may_manage_books(actor()),
    )


@bp.get("/income")
@allow(rules.may_read_books)
def income() -> Response:
    span = span_of()
    return page(
        "ledger/income.html",
        rows=reports.income_by_fund(span),
        elsewhere=reports.income_elsewhere(span),
        span=span,
        time=name_of(span.first, span.last),
        funds=list_funds(),
    )


@bp.get("/cash")
@allow(rules.may_read_books)
def cash() -> Response:
    on = day_of("on", today_here())
    return page("ledger/cash.html", rows=reports.cash_by_fund(on), on=on)


def _behind(entry: Entry) -> str | None:
    number = entry.source.removeprefix(source_of(""))
    return url_for("ledger.show", entry_id=int(number)) if number.isdecimal() and entry.source != number else None


@bp.get("/entries/<int:entry_id>")
@allow(rules.may_read_books, entry=get_entry)
def show(entry: Entry) -> Response:
    """Both sides of an entry, its document, and what reverses it."""
    legs = reports.legs_of_entries([entry.id])[entry.id]
    is_cost = any(leg.account_kind == AccountKind.EXPENSE for leg in legs)  # dues, whose income can move, have none
    uses = signals.cost_uses.find() if is_cost else None
    return page(
        "ledger/show.html",
        entry=entry,
        legs=legs,
        moved=None if is_cost else find_moved(entry),
        reversed_by=find_reversal(entry),
        voucher=find_voucher(entry),
        proof=signals.entry_proof.get()(entry.id) or _behind(entry),
        manages=rules.may_manage_books(actor()),
        uses=uses.links(entry.id) if uses else [],
        warnings=uses.warnings(entry.id) if uses else [],
    )


Table = tuple[str, Sequence[str], list[list[Cell]]]


def amount_cell(minor: int, currency: str) -> Decimal:
    return Decimal(major_text(minor, currency))


def _trial() -> Table:
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [
            row.code,
            row.name,
            row.kind.value,
            *(amount_cell(n, row.currency) for n in (row.debit, row.credit, row.balance)),
            row.currency,
            amount_cell(row.brought, row.currency),
        ]
        for row in year_balance(on, request.args.get("fund", ""))
    ]
    head = ("account", "name", "kind", "debits", "credits", "balance", "currency", "on 1 January")
    return f"trial-balance-{on}", head, rows


def _balance() -> Table:
    on = day_of("on", today_here())
    sheets = balance_sheets(year_balance(on, request.args.get("fund", "")), f"Result of {on.year}")
    rows: list[list[Cell]] = [
        [kind.value, row.code, row.name, amount_cell(row.before, currency), amount_cell(row.now, currency), currency]
        for currency, sheet in sheets.items()
        for kind, positions in sheet.items()
        for row in positions
    ]
    return f"balance-sheet-{on}", ("kind", "account", "name", "on 1 January", str(on), "currency"), rows


def _lines(name: str = "journal", account: str = "") -> Table:
    span = span_of()
    head = ("entry", "booked on", "text", "source", "account", "name", "fund", "member", "debit", "credit", "currency")
    rows: list[list[Cell]] = [
        [
            row.entry_id,
            row.booked_on,
            row.text,
            row.source,
            row.account_code,
            row.account_name,
            row.fund_name,
            row.member_name or "",
            amount_cell(max(row.minor, 0), row.currency),
            amount_cell(max(-row.minor, 0), row.currency),
            row.currency,
        ]
        for row in reports.list_lines(span, account)
    ]
    return f"{name}-{span.first}-{span.last}", head, rows


def _account() -> Table:
    found = get_account(request.args.get("account", ""))
    return _lines(f"account-{found.code}", found.code)


def _income() -> Table:
    span = span_of()
    rows: list[list[Cell]] = [
        [row.fund_name, row.code, row.name, row.kind, amount_cell(int(row.result), row.currency), row.currency]
        for row in reports.income_by_fund(span)
    ]
    return f"income-{span.first}-{span.last}", ("fund", "account", "name", "kind", "result", "currency"), rows


def _cash() -> Table:
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [row.fund_name, row.code, row.name, amount_cell(int(row.minor), row.currency), row.currency]
        for row in reports.cash_by_fund(on)
    ]
    return f"money-by-fund-{on}", ("fund", "account", "name", "amount", "currency"), rows


REPORTS: dict[str, Callable[[], Table]] = {
    "trial": _trial,
    "balance": _balance,
    "journal": _lines,
    "account": _account,
    "income": _income,
    "cash": _cash,
}


def _report(name: str) -> Callable[[], Table]:
    if name not in REPORTS:
        raise NotFoundError
    return REPORTS[name]


@bp.get("/exports/<string:report_id>")
@allow(rules.may_read_books, report=_report)
def export(report: Callable[[], Table]) -> Response:
    """A report as CSV, or as a workbook (``?file=xlsx``); the address names time, day and fund as on its page."""
    return send_table(*report())


def _chart(form: AccountForm) -> Response:
    return page(
        "ledger/chart.html",
        form=form,
        accounts=list_accounts(),
        used=used_accounts(),
        kinds=KINDS,
        manages=rules.may_manage_books(actor()),
    )


@bp.get("/accounts")
@allow(rules.may_read_books)
def chart() -> Response:
    return _chart(AccountForm(formdata=None))


@bp.post("/accounts")
@allow(rules.may_manage_books)
def create_account() -> Response:
    form = AccountForm()
    if submitted(form, lambda: _add_account(form), _("Saved.")):
        return redirect(url_for("ledger.chart"), code=303)
    return _chart(form)


def _add_account(form: AccountForm) -> Account:
    kind = AccountKind(form.kind.data)
    return actions.add_account(
        actor(), code=text_value(form.code), name=text_value(form.name), kind=kind, cash=bool(form.cash.data)
    )


@bp.route("/accounts/<string:account_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_books, account=get_account)
def edit_account(account: Account) -> Response:
    form = editing(NameForm, name=account.name)
    if submitted(form, lambda: actions.rename_account(actor(), account, name=text_value(form.name)), _("Saved.")):
        return redirect(url_for("ledger.account", account_id=account.code), code=303)
    return page("ledger/edit_account.html", form=form, account=account)


@bp.post("/accounts/<string:account_id>/close")
@allow(rules.may_manage_books, account=get_account)
def close_account(account: Account) -> Response:
    run_and_flash(lambda: actions.close_account(actor(), account, on=today_here()), _("Account closed"))
    return redirect(url_for("ledger.account", account_id=account.code), code=303)


def _funds(form: FundForm) -> Response:
    return page(
        "ledger/funds.html",
        form=form,
        funds=list_funds(),
        departments={one.id: one.name for one in list_payers()},
        kinds=FUND_KINDS,
        manages=rules.may_manage_books(actor()),
    )


@bp.get("/funds")
@allow(rules.may_read_books)
def funds() -> Response:
    return _funds(FundForm(formdata=None).offer(list_payers()))


@bp.post("/funds")
@allow(rules.may_manage_books)
def create_fund() -> Response:
    form = FundForm().offer(list_payers())
    if submitted(form, lambda: _add_fund(form), _("Saved.")):
        return redirect(url_for("ledger.funds"), code=303)
    return _funds(form)


def _add_fund(form: FundForm) -> Fund:
    kind, department = FundKind(form.kind.data), form.department.data or None
    return actions.add_fund(
        actor(), code=text_value(form.code), name=text_value(form.name), kind=kind, department_id=department
    )


@bp.post("/funds/<string:fund_id>/close")
@allow(rules.may_manage_books, fund=get_fund)
def close_fund(fund: Fund) -> Response:
    run_and_flash(lambda: actions.close_fund(actor(), fund, on=today_here()), _("Fund closed"))
    return redirect(url_for("ledger.funds"), code=303)


def _closings_page(form: CloseForm) -> Response:
    last_on, closings = form.last_on.data, list_closings()
    through = max((one.last_on for one in closings if one.reopened_at is None), default=None)
    return page(
        "ledger/closings.html",
        form=form,
        last_on=last_on,
        name=name_of_period(last_on, through) if last_on else "",
        points=closing_points(last_on) if last_on else [],
        closings=closings,
        through=through,
        manages=rules.may_manage_books(actor()),
        me=actor().user_id,
    )


@bp.get("/closings")
@allow(rules.may_read_books)
def closings() -> Response:
    """Closed periods, and what stands before closing the next: up to the day the address names, or the last end."""
    today = today_here()
    last_on = day_of("last_on", rules.last_end(today, begin_of_open() or today))
    return _closings_page(CloseForm(formdata=None, last_on=last_on))


@bp.post("/closings")
@allow(rules.may_manage_books)
def close() -> Response:
    """Close the period up to the day typed; where something does not agree there, show it and ask once more."""
    form = CloseForm()
    if form.validate_on_submit() and (made := attempt(form, lambda: _close(form))):
        ended = made.last_on if made.last_on == date(made.last_on.year, 12, 31) else None
        paper = url_for("overview.accounts_pdf", year_id=ended.year) if ended else None
        told = _("%(name)s is closed.", name=made.name)
        flash_message(told, href=paper, href_text=_("The year on paper"))
        return redirect(url_for("ledger.closings"), code=303)
    return _closings_page(form)


def _close(form: CloseForm) -> Closing:
    last_on, through, today = date_value(form.last_on), closed_through(), today_here()
    points = closing_points(last_on)
    rules.check_closing(points, last_on, today, through)
    form.ask_once(points)
    with translated_for():
        name = name_of_period(last_on, through)
    remarks = text_value(form.remarks)
    return actions.close_period(actor(), name=name, last_on=last_on, today=today, points=points, remarks=remarks)


@bp.get("/closings/<int:closing_id>/reopen")
@allow(rules.may_manage_books, closing=get_closing)
def ask_reopen(closing: Closing) -> Response:
    return page("ledger/reopen.html", form=AskForm(formdata=None), closing=closing)


@bp.post("/closings/<int:closing_id>/ask")
@allow(rules.may_manage_books, closing=get_closing)
def ask_reopen_create(closing: Closing) -> Response:
    """Ask for it; it stays closed until another person reopens it."""
    form = AskForm()
    if form.validate_on_submit() and accepted(
        form, lambda: actions.ask_reopening(actor(), closing, reason=text_value(form.reason))
    ):
        flash_message(_("Another person has to reopen it now."), kind="info")
        return redirect(url_for("ledger.closings"), code=303)
    return page("ledger/reopen.html", form=form, closing=closing)


@bp.post("/closings/<int:closing_id>/reopen")
@allow(rules.may_manage_books, closing=get_closing)
def reopen(closing: Closing) -> Response:
    run_and_flash(
        lambda: actions.reopen_period(actor(), closing), _("%(name)s is open again.", name=closing.name), kind="warn"
    )
    return redirect(url_for("ledger.closings"), code=303)


OPENING = "opening"


def _opening() -> bool:
    return OPENING in {request.args.get("kind"), request.args.get("as")}  # the latter in addresses kept from before


def _entry_page(form: EntryForm) -> Response:
    accounts = [one for one in list_accounts(usable=True) if one.code not in rules.KEPT_BY_DUES]
    form.offer(accounts, list_funds(usable=True), [] if _opening() else offer_uses())
    return page("ledger/new_entry.html", form=form, opening=_opening(), currency=get_cluster().currency)


@bp.get("/entries/new")
@allow(rules.may_manage_books)
def new_entry() -> Response:
    return _entry_page(EntryForm(formdata=None, booked_on=today_here()))


@bp.post("/entries")
@allow(rules.may_manage_books)
@reads_first
def create_entry() -> Response:
    """Post it, or show more lines when those were asked for."""
    form = EntryForm()
    if request.form.get("more"):
        form.more()
        return _entry_page(form)
    if form.validate_on_submit() and (entry := attempt(form, lambda: _book(form))):
        flash_message(_("Entry %(number)s is posted.", number=entry.id))
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    return _entry_page(form)


def _book(form: EntryForm) -> Entry:
    upload = form.file.data
    file = check_upload(upload.filename, upload.read()) if upload and upload.filename else None
    start_writing()
    legs, key = form.read_legs(get_cluster().currency), form.key("entry", actor().user_id or 0)
    on, named = date_value(form.booked_on), text_value(form.document)
    if not named and text_value(form.invoice):
        bill = in_cluster_language(messages.gettext("Invoice %(number)s", number=text_value(form.invoice)))
        named = ", ".join(filter(None, (bill, text_value(form.supplier))))
    if _opening():
        return actions.book_opening(actor(), booked_on=on, document=named, legs=legs, file=file, key=key)
    text = text_value(form.text)
    return actions.book_by_hand(actor(), booked_on=on, text=text, document=named, legs=legs, file=file, key=key)


@bp.get("/entries/<int:entry_id>/document")
@allow(rules.may_read_books, entry=get_entry)
def document(entry: Entry) -> Response:
    voucher = find_voucher(entry)
    if voucher is None or voucher.file_id is None:
        raise NotFoundError
    return send_file(get_file(voucher.file_id))


@bp.route("/entries/<int:entry_id>/reverse", methods=["GET", "POST"])
@allow(rules.may_manage_books, entry=get_entry)
def reverse(entry: Entry) -> Response:
    form = prefilled(ReasonForm, on=today_here())

    def act() -> Entry:
        key = form.key("reversal", actor().user_id or 0, entry.id)
        return actions.reverse_by_hand(
            actor(), entry, booked_on=date_value(form.on), reason=text_value(form.reason), key=key
        )

    if form.validate_on_submit() and (again := attempt(form, act)):
        flash_message(_("The entry is reversed by entry %(number)s.", number=again.id))
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    return page("ledger/reverse.html", form=form, entry=entry)


def _promises_page(form: PromiseForm) -> Response:
    manages = rules.may_manage_books(actor())
    if manages:
        form.offer(list_payers(), list_funds(usable=True))
    return page(
        "ledger/promises.html",
        form=form,
        rows=list_promises(actor(), today_here()),
        currency=get_cluster().currency,
        manages=manages,
        own=actor().department_id is not None,
    )


@bp.get("/promises")
@allow(rules.may_read_promises)
def promises() -> Response:
    return _promises_page(PromiseForm(formdata=None))


@bp.post("/promises")
@allow(rules.may_manage_books)
def create_promise() -> Response:
    form = PromiseForm()
    if submitted(form, lambda: _record(form), _("The promise is recorded. The board and the department see it.")):
        return redirect(url_for("ledger.promises"), code=303)
    return _promises_page(form)


def _record(form: PromiseForm) -> list[Promise]:
    return record_promise(
        actor(),
        department_id=int(form.department.data),
        fund=text_value(form.fund),
        what=text_value(form.what),
        document=text_value(form.document),
        parts=form.read_parts(get_cluster().currency),
    )


@bp.route("/promises/<int:promise_id>/deliver", methods=["GET", "POST"])
@allow(rules.may_manage_books, promise=get_promise)
def deliver(promise: Promise) -> Response:
    form = prefilled(DeliveryForm, on=today_here())

    def act() -> None:
        note_delivery(actor(), promise, on=date_value(form.on), proof=text_value(form.reason), today=today_here())

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("ledger.promises"), code=303)
    return page("ledger/deliver.html", form=form, promise=promise)


@bp.post("/promises/<int:promise_id>/undo")
@allow(rules.may_manage_books, promise=get_promise)
def undo_delivery(promise: Promise) -> Response:
    run_and_flash(lambda: actions.undo_delivery(actor(), promise), _("Saved."))
    return redirect(url_for("ledger.promises"), code=303)
