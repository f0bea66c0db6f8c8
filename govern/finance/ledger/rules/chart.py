"""The chart of accounts and the funds: their kinds, their codes, and those that every cluster has. Pure."""

import re
from enum import StrEnum

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


class AccountKind(StrEnum):
    """What an account holds; assets and expenses grow by debits, the others by credits."""

    ASSET = "asset"
    LIABILITY = "liability"
    INCOME = "income"
    EXPENSE = "expense"
    EQUITY = "equity"


class FundKind(StrEnum):
    GENERAL = "general"
    GRANT = "grant"
    JOINT = "joint"


DUES_FUND = "dues"
"""The fund everything belongs to that names no other; every installation has it."""
BANK = "1000"
CASH_IN_HAND = "1010"
RECEIVABLES = "1100"
TAX_WITHHELD = "1101"
OTHER_RECEIVABLES = "1200"
BETWEEN_FUNDS = "1900"
PAYABLES = "2000"
PREPAYMENTS = "2100"
LATER_DUES = "2101"
TAX_ON_DUES = "2102"
GRANTS_IN_ADVANCE = "2200"
OPENING_BALANCES = "3000"
DUES_INCOME = "4000"
EARLY_DISCOUNTS = "4050"
JOINING_FEES = "4100"
GRANTS = "4200"
PROJECTS = "6300"
BANK_CHARGES = "6800"
WRITTEN_OFF = "6801"
OTHER_EXPENSES = "6900"
CHARGES_PASSED_ON = "4800"
CHART = (
    (BANK, _("Bank"), AccountKind.ASSET),
    (CASH_IN_HAND, _("Cash in hand"), AccountKind.ASSET),
    (RECEIVABLES, _("Receivables from members"), AccountKind.ASSET),
    (TAX_WITHHELD, _("Tax withheld by members"), AccountKind.ASSET),
    (OTHER_RECEIVABLES, _("Other receivables"), AccountKind.ASSET),
    (BETWEEN_FUNDS, _("Inter-fund transfers"), AccountKind.ASSET),
    (PAYABLES, _("Payables"), AccountKind.LIABILITY),
    (PREPAYMENTS, _("Prepayments by members"), AccountKind.LIABILITY),
    (LATER_DUES, _("Dues for future years"), AccountKind.LIABILITY),
    (TAX_ON_DUES, _("Tax on dues"), AccountKind.LIABILITY),
    (GRANTS_IN_ADVANCE, _("Grants received in advance"), AccountKind.LIABILITY),
    (OPENING_BALANCES, _("Opening balances"), AccountKind.EQUITY),
    (DUES_INCOME, _("Dues"), AccountKind.INCOME),
    (EARLY_DISCOUNTS, _("Discounts for early payment"), AccountKind.INCOME),
    (JOINING_FEES, _("Joining fees"), AccountKind.INCOME),
    (GRANTS, _("Grants"), AccountKind.INCOME),
    ("4300", _("Contributions to joint campaigns"), AccountKind.INCOME),
    (CHARGES_PASSED_ON, _("Charges passed on to members"), AccountKind.INCOME),
    ("4900", _("Other income"), AccountKind.INCOME),
    ("6000", _("Staff"), AccountKind.EXPENSE),
    ("6100", _("Meetings and travel"), AccountKind.EXPENSE),
    ("6200", _("External services"), AccountKind.EXPENSE),
    (PROJECTS, _("Projects and campaigns"), AccountKind.EXPENSE),
    (BANK_CHARGES, _("Bank charges"), AccountKind.EXPENSE),
    (WRITTEN_OFF, _("Debts written off"), AccountKind.EXPENSE),
    (OTHER_EXPENSES, _("Other expenses"), AccountKind.EXPENSE),
)
"""The accounts a new cluster has; (code, name, kind), named in its language.

Receivables and prepayments are kept per member.
"""
CASH = frozenset({BANK, CASH_IN_HAND})
KEPT_BY_DUES = frozenset({RECEIVABLES, PREPAYMENTS, LATER_DUES})
"""Accounts whose balance is what invoices and payments say; nobody books on them by hand."""
OF_PAYERS = (GRANTS, GRANTS_IN_ADVANCE)
"""Booked on these without its payer, a ministry's money would count as nobody's."""
NO_PAYABLES = (PREPAYMENTS, LATER_DUES, TAX_ON_DUES, GRANTS_IN_ADVANCE)
"""The liabilities that are no unpaid costs."""
RESULT = (AccountKind.INCOME, AccountKind.EXPENSE)
CODE = re.compile(r"[A-Z0-9][A-Z0-9-]{0,11}")
LONGEST_NAME = 80


def check_code(code: str) -> str:
    """Return the typed code of an account or fund in capitals; InputError when it is no valid code."""
    plain = code.strip().upper()
    if not CODE.fullmatch(plain):
        raise InputError(_("A code can have up to 12 capital letters, digits or hyphens, such as 6210 or G-TOURISM."))
    return plain


def fit_name(name: str) -> str:
    """Return the name of something else, such as a bank account, as the chart can hold it."""
    return " ".join(name.split())[:LONGEST_NAME].rstrip()


def check_name(name: str) -> str:
    """Return a typed name with single blanks; InputError when it is empty or does not fit on a line."""
    plain = " ".join(name.split())
    if not plain or len(plain) > LONGEST_NAME:
        raise InputError(_("Enter a name of %(longest_name)s characters or fewer.", longest_name=LONGEST_NAME))
    return plain
