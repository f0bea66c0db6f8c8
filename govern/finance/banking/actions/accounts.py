"""Adding, splitting and closing the cluster's bank accounts."""

from datetime import date

from sqlalchemy import func, select

from govern.database import start_writing
from govern.extensions import db
from govern.finance.banking.models import BankAccount
from govern.finance.banking.queries.accounts import last_booked_day, list_free_ledger_accounts
from govern.finance.banking.rules.account_numbers import plain_number
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.actions import chart
from govern.finance.ledger.actions.manual_entries import OPENING, book_by_hand
from govern.finance.ledger.models import Account
from govern.finance.ledger.queries.chart import get_account as get_ledger_account
from govern.finance.ledger.queries.chart import used_accounts
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.chart import BANK, fit_name
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.editing import change_and_record
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion


def add_account(actor: Actor, *, name: str, number: str, currency: str, ledger_account: str = "") -> BankAccount:
    """Add an account; ``number`` best its IBAN (check digits are checked).

    It gets a ledger account of its own, unless ``ledger_account`` names a free one.
    One that was closed is used again, with its transactions. RuleBrokenError when the account is there already.
    """
    plain = plain_number(number)
    account = db.session.scalar(select(BankAccount).where(BankAccount.number == plain))
    if account is None:
        account = BankAccount(number=plain, ledger_account=_choose_ledger_account(actor, name, ledger_account))
    elif account.closed_on is None:
        raise RuleBrokenError(_("Account %(plain)s already exists.", plain=plain))
    else:
        chart.reopen_account(actor, get_ledger_account(account.ledger_account))
    account.name = name
    account.currency = currency
    account.closed_on = None
    db.session.add(account)
    db.session.flush()
    after = {"name": name, "number": plain, "currency": currency, "ledger_account": account.ledger_account}
    record(actor, "bank_account.added", "bank_account", account.id, after=after)
    return account


def _choose_ledger_account(actor: Actor, name: str, wanted: str) -> str:
    if wanted:
        if wanted not in [free.code for free in list_free_ledger_accounts()]:
            raise InputError(_("There is no open account with the code %(code)s.", code=wanted))
        return wanted
    if not _count_booking_on(BANK):
        return BANK
    return chart.add_money_account(actor, name).code


def _count_booking_on(code: str) -> int:
    return db.session.scalars(select(func.count()).where(BankAccount.ledger_account == code)).one()


def split_account(actor: Actor, account: BankAccount, *, on: date, balance_minor: int) -> None:
    """Give an account that shares a ledger account its own, with the bank's balance at the end of ``on``."""
    lock_accounts()
    db.session.refresh(account)
    _check_split(account, on)
    shared = account.ledger_account
    own = chart.add_money_account(actor, account.name).code
    changes = {"ledger_account": own, "shared_account": shared, "shared_until": on}
    change_and_record(actor, "bank_account.split", account, changes)
    if balance_minor:
        # No money moves at the bank. As the opening balance of the new account, the entry awaits no line.
        book_by_hand(
            actor,
            booked_on=on,
            text=compose_text("split", text=account.name),
            document=account.number,
            legs=[LegDraft(own, balance_minor), LegDraft(shared, -balance_minor)],
            source=OPENING,
        )


def _check_split(account: BankAccount, on: date) -> None:
    if _count_booking_on(account.ledger_account) == 1:
        raise RuleBrokenError(_("This bank account already has its own ledger account."))
    if on >= today_here():
        raise RuleBrokenError(_("Choose a date before today, so that the balance is final."))
    booked_until = last_booked_day(account)
    if booked_until is not None and on < booked_until:
        raise RuleBrokenError(
            _(
                "This account's transactions are recorded up to %(day)s. Choose that date or a later one.",
                day=booked_until,
            )
        )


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
    if unused := _find_unused_ledger_account(account):
        chart.rename_account(actor, unused, name=fit_name(name))
    change_and_record(actor, "bank_account.renamed", account, {"name": name})


def _find_unused_ledger_account(account: BankAccount) -> Account | None:
    """Return the ledger account that was added for this account, while nothing is booked on it."""
    own = get_ledger_account(account.ledger_account)
    if own.code == BANK or own.closed_on or own.name != fit_name(account.name) or own.code in used_accounts():
        return None
    return own


def delete_account(actor: Actor, account: BankAccount) -> None:
    delete_unused(Deletion(account, account.name, parts=["quiet_account"]))
    if unused := _find_unused_ledger_account(account):
        chart.close_account(actor, unused, on=today_here())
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
