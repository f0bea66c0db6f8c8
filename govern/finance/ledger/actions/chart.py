"""Add, rename and close accounts and funds. Neither is ever removed, because entries refer to them."""

from datetime import date
from itertools import count

from sqlalchemy import ColumnElement, insert, select, true

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Fund, Leg
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.cash import cash_by_fund
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.queries.promises import list_promises
from govern.finance.ledger.rules.chart import (
    BANK,
    CASH,
    CHART,
    DUES_FUND,
    RESULT,
    AccountKind,
    FundKind,
    check_code,
    check_name,
    fit_name,
)
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, get_department_by_id, in_cluster_language
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion


def add_account(actor: Actor, *, code: str, name: str, kind: AccountKind, cash: bool = False) -> Account:
    """Add an account of the cluster's own. With ``cash`` it holds money, and counts in the money of its funds."""
    code = check_code(code)
    name = check_name(name)
    if db.session.get(Account, code) is not None:
        raise RuleBrokenError(_("Account %(plain)s already exists.", plain=code))
    if cash and kind is not AccountKind.ASSET:
        raise RuleBrokenError(_("Only an asset account can be a bank or cash account."))
    account = Account(code=code, name=name, kind=kind.value, cash=cash)
    db.session.add(account)
    db.session.flush()
    record(actor, "account.added", "account", code, after={"name": name, "kind": kind.value, "cash": cash})
    return account


def add_money_account(actor: Actor, name: str) -> Account:
    """Add an account for a bank or a payment provider, with the first free code after that of the first bank."""
    taken = set(db.session.scalars(select(Account.code)))
    code = next(str(number) for number in count(int(BANK)) if str(number) not in taken)
    return add_account(actor, code=code, name=fit_name(name), kind=AccountKind.ASSET, cash=True)


def reopen_account(actor: Actor, account: Account) -> None:
    if account.closed_on is not None:
        account.closed_on = None
        db.session.flush()
        record(actor, "account.opened", "account", account.code)


def rename_account(actor: Actor, account: Account, *, name: str) -> None:
    """Rename an account. The database refuses that once the account was booked on in a closed period."""
    before = {"name": account.name}
    account.name = check_name(name)
    db.session.flush()
    record(actor, "account.renamed", "account", account.code, before=before, after={"name": account.name})


def close_account(actor: Actor, account: Account, *, on: date) -> None:
    """Close an account for entries by hand. It is never removed, because earlier entries refer to it."""
    if account.closed_on is not None:
        raise RuleBrokenError(_("This account has already been closed."))
    # These are the standard accounts that every cluster has.
    if account.code in {code for code, _name, _kind in CHART}:
        raise RuleBrokenError(_("This account is required and cannot be closed."))
    if account.code in signals.bank_accounts.get()(on):
        raise RuleBrokenError(
            _("A bank account is linked to this account. Close the bank account first, under Dues > Payments.")
        )
    # Income and expense begin every year with 0, so their balance does not have to be booked away.
    if account.kind not in RESULT:
        _check_empty(balance_of(account.code))
    account.closed_on = on
    db.session.flush()
    record(actor, "account.closed", "account", account.code, after={"on": on})


def _check_empty(balance_minor: int) -> None:
    """Refuse to close what still has a balance: nobody could book it away afterwards."""
    if balance_minor:
        balance = Money(balance_minor, get_cluster().currency)
        raise RuleBrokenError(_("There is still a balance of %(amount)s. Transfer it first.", amount=balance))


def add_fund(actor: Actor, *, code: str, name: str, kind: FundKind, department_id: int | None = None) -> Fund:
    """Add a fund. If it belongs to a department, its income counts as what that department has paid."""
    code = check_code(code).lower()
    name = check_name(name)
    if db.session.get(Fund, code) is not None:
        raise RuleBrokenError(_("Fund %(plain)s already exists.", plain=code))
    fund = Fund(code=code, name=name, kind=kind.value, department_id=department_id)
    db.session.add(fund)
    db.session.flush()
    record(actor, "fund.added", "fund", code, after={"name": name, "kind": kind.value, "department": department_id})
    return fund


def open_grant_fund(actor: Actor, department_id: int) -> str:
    """Return the code of a department's open fund, and add one if it has none."""
    statement = select(Fund.code).where(Fund.department_id == department_id, Fund.closed_on.is_(None))
    if code := db.session.scalar(statement.order_by(Fund.code).limit(1)):
        return code
    taken = set(db.session.scalars(select(Fund.code)))
    code = next(f"g-{number}" for number in count(1) if f"g-{number}" not in taken)
    name = fit_name(get_department_by_id(department_id).name)
    return add_fund(actor, code=code, name=name, kind=FundKind.GRANT, department_id=department_id).code


def rename_fund(actor: Actor, fund: Fund, *, name: str) -> None:
    _check_name_is_open(Leg.fund_code == fund.code)
    before = {"name": fund.name}
    fund.name = check_name(name)
    db.session.flush()
    record(actor, "fund.renamed", "fund", fund.code, before=before, after={"name": fund.name})


def _check_name_is_open(is_booked_on: ColumnElement[bool]) -> None:
    """Say in words what the database would refuse: a new name for what was booked on in a closed period."""
    closed = select(Leg.id).join(Entry).where(is_booked_on, Entry.booked_on <= (closed_through() or date.min))
    if db.session.scalar(closed.limit(1)) is not None:
        raise RuleBrokenError(
            _("This name is used in entries in a closed period. To change the name, reopen the period.")
        )


def deletion_of_fund(fund: Fund) -> Deletion:
    uses = [(_("Dues"), true())] if fund.code == DUES_FUND else []
    return Deletion(fund, fund.name, uses=uses)


def delete_fund(actor: Actor, fund: Fund) -> None:
    delete_unused(deletion_of_fund(fund))
    record(actor, "fund.deleted", "fund", fund.code, before={"name": fund.name})


def close_fund(actor: Actor, fund: Fund, *, on: date) -> None:
    """Close a fund for entries by hand, once it holds no money and none is promised for it."""
    if fund.code == DUES_FUND:
        raise RuleBrokenError(_("This fund cannot be closed because dues are recorded in it."))
    if fund.closed_on is not None:
        raise RuleBrokenError(_("This fund has already been closed."))
    _check_empty(sum(row.minor for row in cash_by_fund(date.max) if row.fund_code == fund.code))
    for promised in list_promises(actor, on):
        if promised.promise.fund_code == fund.code and not promised.came_on:
            raise RuleBrokenError(
                _("A grant for this fund is still outstanding. Close the fund once the money has arrived.")
            )
    fund.closed_on = on
    db.session.flush()
    record(actor, "fund.closed", "fund", fund.code, after={"on": on})


def seed_chart(actor: Actor) -> None:
    """Add those accounts of the standard chart that the books lack, named in the cluster's language."""
    existing = set(db.session.scalars(select(Account.code)))
    missing: list[dict[str, str | bool]] = [
        {"code": code, "name": in_cluster_language(name), "kind": kind, "cash": code in CASH}
        for code, name, kind in CHART
        if code not in existing
    ]
    if missing:
        db.session.execute(insert(Account), missing)
        record(actor, "accounts.added", "chart", "accounts", after={str(row["code"]): row["name"] for row in missing})
        _name_dues_fund(actor)


def _name_dues_fund(actor: Actor) -> None:
    """The fund comes with the database, before the cluster has a language."""
    fund = db.session.get_one(Fund, DUES_FUND)
    name = in_cluster_language(_("Dues"))
    if fund.name == "Dues" and name != fund.name and closed_through() is None:
        rename_fund(actor, fund, name=name)
