"""Book money for the ministry that somebody chose, so that it counts as what that ministry has paid."""

from govern.finance.banking.queries.choices import offer_payers
from govern.finance.banking.rules.parts import AccountPart
from govern.finance.ledger.actions.chart import open_grant_fund
from govern.finance.ledger.queries.balances import trial_balance
from govern.finance.ledger.queries.chart import list_places
from govern.finance.ledger.rules.chart import GRANTS, GRANTS_IN_ADVANCE
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


def grant_part(actor: Actor, key: str, minor: int, text: str = "") -> AccountPart:
    """Return a ministry's payment, or below 0 a repayment. Its first one opens its fund."""
    if key not in offer_payers(list_places()):
        raise InputError(_("Enter a member or choose an account."))
    _kind, department_id, *funds = key.split(":")
    fund = funds[0] if funds else open_grant_fund(actor, int(department_id))
    # What a closing has kept out of the result is a debt, and paying it back is no loss of income.
    deferred_minor = sum(row.balance for row in trial_balance(fund=fund) if row.code == GRANTS_IN_ADVANCE)
    account = GRANTS_IN_ADVANCE if deferred_minor <= minor < 0 else GRANTS
    return AccountPart(account, minor, fund, text)
