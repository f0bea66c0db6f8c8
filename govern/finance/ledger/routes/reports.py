"""The reports of the books as pages."""

from flask import request
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.finance.ledger.forms.books import KINDS
from govern.finance.ledger.models import Account, Entry, Leg
from govern.finance.ledger.queries import reports
from govern.finance.ledger.queries.balances import run
from govern.finance.ledger.queries.cash import cash_by_fund
from govern.finance.ledger.queries.chart import get_account, list_funds
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.queries.periods import closed_through, first_booked_on
from govern.finance.ledger.queries.reports import balance_sheets, year_balance
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.routes.spans import day_of, name_of_span, span_of
from govern.finance.ledger.rules.access import may_manage_books, may_read_books
from govern.finance.ledger.rules.chart import AccountKind
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.paging import cut, keyset

SIDES = {
    AccountKind.ASSET: _l("Assets"),
    AccountKind.LIABILITY: _l("Liabilities"),
    AccountKind.EQUITY: _l("Equity"),
}


@bp.get("/")
@allow(may_read_books)
def index() -> Response:
    """Show the trial balance of the books on the day and for the fund that the address names."""
    on = day_of("on", today_here())
    fund = request.args.get("fund", "")
    balances = year_balance(on, fund)
    # The page offers the documents of one year. For today that is the last year, if the books go back that far.
    began_on = first_booked_on() or on
    ended = on == today_here() and began_on.year < on.year
    return page(
        "ledger/index.html",
        balances=balances,
        debts=[debt for debt in list_debts() if debt.is_sure] if on == today_here() else [],
        currency=get_cluster().currency,
        year=on.year - 1 if ended else on.year,
        kinds=KINDS,
        on=on,
        fund=fund,
        funds=list_funds(),
        closed=closed_through(),
        manages=may_manage_books(actor()),
    )


@bp.get("/balance-sheet")
@allow(may_read_books)
def balance_sheet() -> Response:
    """What the cluster owns and owes on a day, beside 1 January; of all funds or one."""
    on = day_of("on", today_here())
    fund = request.args.get("fund", "")
    return page(
        "ledger/balance_sheet.html",
        sheets=balance_sheets(year_balance(on, fund), str(_("Result for %(year)s", year=on.year))),
        kinds=SIDES,
        on=on,
        fund=fund,
        funds=list_funds(),
    )


@bp.get("/journal")
@allow(may_read_books)
def journal() -> Response:
    """Show the entries of the books with their legs, page by page, for the period and fund in the address."""
    span = span_of()
    statement, backwards = keyset(reports.select_journal(span), Entry.id)
    found = cut(run(statement), backwards=backwards)
    return page(
        "ledger/journal.html",
        fragment="list",
        found=found,
        legs=reports.legs_of_entries([row.id for row in found.rows]),
        span=span,
        time=name_of_span(span.first, span.last),
        funds=list_funds(),
    )


@bp.get("/accounts/<string:account_id>")
@allow(may_read_books, account=get_account)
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
        time=name_of_span(span.first, span.last),
        sums=reports.sums_of_account(account, span),
        funds=list_funds(),
        kinds=KINDS,
        currency=get_cluster().currency,
        manages=may_manage_books(actor()),
    )


@bp.get("/income")
@allow(may_read_books)
def income() -> Response:
    """Show income and expense by fund for the period in the address, and which of it belongs to other years."""
    span = span_of()
    return page(
        "ledger/income.html",
        rows=reports.income_by_fund(span),
        elsewhere=reports.income_of_other_years(span),
        span=span,
        time=name_of_span(span.first, span.last),
        funds=list_funds(),
    )


@bp.get("/cash")
@allow(may_read_books)
def cash() -> Response:
    on = day_of("on", today_here())
    return page("ledger/cash.html", rows=cash_by_fund(on), on=on)
