"""Adding and closing the cluster's bank accounts."""

from datetime import date

from sqlalchemy import select

from govern.database import start_writing
from govern.extensions import db
from govern.finance.banking.models import BankAccount
from govern.finance.banking.rules.account_numbers import plain_number
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.queries.chart import get_account as get_ledger_account
from govern.finance.ledger.rules.chart import BANK, AccountKind
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.editing import change_and_record
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion


def add_account(actor: Actor, *, name: str, number: str, currency: str, ledger_account: str = BANK) -> BankAccount:
    """Add an account; ``number`` best its IBAN (check digits are checked), ``ledger_account`` an asset of the chart.

    One that was closed is used again, with its transactions. RuleBrokenError when the account is there already.
    """
    plain = plain_number(number)
    account = db.session.scalar(select(BankAccount).where(BankAccount.number == plain)) or BankAccount(number=plain)
    if account.id is not None and account.closed_on is None:
        raise RuleBrokenError(_("Account %(plain)s already exists.", plain=plain))
    try:
        kind = get_ledger_account(ledger_account).kind
    except NotFoundError:
        raise InputError(
            _("There is no account %(ledger_account)s in the chart of accounts.", ledger_account=ledger_account)
        ) from None
    if kind != AccountKind.ASSET:
        raise InputError(
            _(
                "Account %(ledger_account)s in the chart of accounts is not a bank or cash account.",
                ledger_account=ledger_account,
            )
        )
    account.name = name
    account.currency = currency
    account.ledger_account = ledger_account
    account.closed_on = None
    db.session.add(account)
    db.session.flush()
    after = {"name": name, "number": plain, "currency": currency, "ledger_account": ledger_account}
    record(actor, "bank_account.added", "bank_account", account.id, after=after)
    return account


def add_billed_account(actor: Actor) -> None:
    """Add the account that invoices name while there is no account, so that nobody types it twice."""
    sender = sender_on(today_here())
    any_account = select(BankAccount.id).limit(1)
    if not sender.iban or db.session.scalar(any_account) is not None:
        return
    start_writing()
    # Another upload may have added it before this one got the lock.
    if db.session.scalar(any_account) is None:
        add_account(
            actor, name=in_cluster_language(_("Main account")), number=sender.iban, currency=get_cluster().currency
        )


def rename_account(actor: Actor, account: BankAccount, *, name: str) -> None:
    change_and_record(actor, "bank_account.renamed", account, {"name": name})


def delete_account(actor: Actor, account: BankAccount) -> None:
    delete_unused(Deletion(account, account.name))
    record(
        actor,
        "bank_account.deleted",
        "bank_account",
        account.id,
        before={"name": account.name, "number": account.number},
    )


def close_account(actor: Actor, account: BankAccount, *, on: date) -> None:
    """Stop using an account from ``on``. What was imported stays."""
    if account.closed_on is not None:
        raise RuleBrokenError(_("This account has already been closed."))
    account.closed_on = on
    db.session.flush()
    record(actor, "bank_account.closed", "bank_account", account.id, after={"on": on})
