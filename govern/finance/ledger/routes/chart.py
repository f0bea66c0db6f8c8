"""The chart of accounts and the funds."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.ledger import actions, rules
from govern.finance.ledger.forms import AccountForm, FundForm, NameForm
from govern.finance.ledger.models import Account, Fund
from govern.finance.ledger.queries.balances import get_account, get_fund, list_accounts, list_funds, used_accounts
from govern.finance.ledger.routes import bp
from govern.finance.ledger.routes.reports import FUND_KINDS, KINDS
from govern.finance.ledger.rules import AccountKind, FundKind
from govern.services.cluster.queries import list_payers, today_here
from govern.web.access import actor, allow
from govern.web.forms import editing, run_and_flash, submitted, text_value
from govern.web.pages import page


def _chart(form: AccountForm) -> Response:
    return page(
        "ledger/chart.html",
        form=form.offer(KINDS),
        accounts=list_accounts(),
        used=used_accounts(),
        kinds=KINDS,
        keeps=rules.may_manage_books(actor()),
    )


@bp.get("/accounts")
@allow(rules.may_read_books)
def chart() -> Response:
    return _chart(AccountForm(formdata=None))


@bp.post("/accounts")
@allow(rules.may_manage_books)
def create_account() -> Response:
    form = AccountForm().offer(KINDS)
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
    form, code = editing(NameForm, name=account.name), account.code
    if submitted(form, lambda: actions.rename_account(actor(), account, name=text_value(form.name)), _("Saved.")):
        return redirect(url_for("ledger.account", account_id=code), code=303)
    return page("ledger/edit_account.html", form=form, account=account)


@bp.post("/accounts/<string:account_id>/close")
@allow(rules.may_manage_books, account=get_account)
def close_account(account: Account) -> Response:
    code = account.code
    run_and_flash(lambda: actions.close_account(actor(), account, on=today_here()), _("Account closed"))
    return redirect(url_for("ledger.account", account_id=code), code=303)


def _funds(form: FundForm) -> Response:
    return page(
        "ledger/funds.html",
        form=form,
        funds=list_funds(),
        departments={one.id: one.name for one in list_payers()},
        kinds=FUND_KINDS,
        keeps=rules.may_manage_books(actor()),
    )


@bp.get("/funds")
@allow(rules.may_read_books)
def funds() -> Response:
    return _funds(FundForm(formdata=None).offer(FUND_KINDS, list_payers()))


@bp.post("/funds")
@allow(rules.may_manage_books)
def create_fund() -> Response:
    form = FundForm().offer(FUND_KINDS, list_payers())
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
