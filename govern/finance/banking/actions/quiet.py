"""An account without transactions has no new statement, so a person vouches for it."""

from govern.extensions import db
from govern.finance.banking.models import QuietAccount
from govern.finance.banking.queries.accounts import list_accounts
from govern.finance.dues.actions.accounts import lock_accounts
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def confirm_quiet(actor: Actor, name: str) -> None:
    """Note that up to today no unrecorded money has come into the account of this name."""
    lock_accounts()
    today = today_here()
    accounts = [account for account in list_accounts() if account.name == name]
    if not accounts:
        raise RuleBrokenError(_("This account has been renamed or closed. Try again."))
    for account in accounts:
        db.session.merge(QuietAccount(account_id=account.id, until_on=today))
        record(actor, "bank_account.quiet", "bank_account", account.id, after={"on": today})
    db.session.flush()
