"""The pages of the chart of accounts."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.ledger.actions import chart as chart_actions
from govern.finance.ledger.actions.chart import add_account, rename_account
from govern.finance.ledger.forms.books import KINDS, AccountForm, NameForm
from govern.finance.ledger.models import Account
from govern.finance.ledger.queries.chart import get_account, list_accounts, used_accounts
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.rules.access import may_manage_books, may_read_books
from govern.finance.ledger.rules.chart import AccountKind
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import editing, run_and_flash, submitted, text_value
from govern.web.pages import page


def _chart(form: AccountForm) -> Response:
    """Show the chart of accounts, with the ``form`` that adds one."""
    return page(
        "ledger/chart.html",
        form=form,
        accounts=list_accounts(),
        used=used_accounts(),
        kinds=KINDS,
        manages=may_manage_books(actor()),
    )


@bp.get("/accounts")
@allow(may_read_books)
def chart() -> Response:
    return _chart(AccountForm(formdata=None))


@bp.post("/accounts")
@allow(may_manage_books)
def create_account() -> Response:
    form = AccountForm()
    if submitted(form, lambda: _add_account(form), _("Saved.")):
        return redirect(url_for("ledger.chart"), code=303)
    return _chart(form)


def _add_account(form: AccountForm) -> Account:
    kind = AccountKind(form.kind.data)
    return add_account(
        actor(), code=text_value(form.code), name=text_value(form.name), kind=kind, cash=bool(form.cash.data)
    )


@bp.route("/accounts/<string:account_id>/edit", methods=["GET", "POST"])
@allow(may_manage_books, account=get_account)
def edit_account(account: Account) -> Response:
    form = editing(NameForm, name=account.name)
    if submitted(form, lambda: rename_account(actor(), account, name=text_value(form.name)), _("Saved.")):
        return redirect(url_for("ledger.account", account_id=account.code), code=303)
    return page("ledger/edit_account.html", form=form, account=account)


@bp.post("/accounts/<string:account_id>/close")
@allow(may_manage_books, account=get_account)
def close_account(account: Account) -> Response:
    run_and_flash(lambda: chart_actions.close_account(actor(), account, on=today_here()), _("Account closed"))
    return redirect(url_for("ledger.account", account_id=account.code), code=303)
