"""What the comparison of books and bank means for closing a period."""

from datetime import date

from govern.finance.banking.models import BankMovement
from govern.finance.banking.queries.accounts import list_account_rows
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.lines import count_open
from govern.finance.banking.rules.comparison import Comparison
from govern.finance.ledger.rules.periods import ClosingPoint, Workings
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext


def closing_points(last_on: date) -> list[ClosingPoint]:
    """Return what the treasurer should know of the bank before closing a period. None of it stops the closing."""
    comparisons = list_comparisons(last_on)
    if not comparisons:
        return []
    points = []
    for comparison in comparisons:
        doubt = describe_doubt(comparison)
        has_figures = comparison.on or comparison.unconfirmed
        point = ClosingPoint(
            doubt or _describe_agreement(comparison),
            holds=not doubt,
            compared_account=comparison.code if comparison.on == last_on else "",
            lacking_account="" if has_figures else comparison.code,
            workings=Workings("banking/comparison.html", comparison) if has_figures else None,
        )
        points.append(point)
    if last_days := [row.last_day for row in list_account_rows() if row.last_day]:
        text = _("Bank statements have been imported up to %(day)s.", day=min(last_days))
        points.append(ClosingPoint(text, holds=min(last_days) >= last_on))
    points.append(_describe_open_lines(last_on))
    return points


def describe_doubt(comparison: Comparison) -> str:
    """Say why the bank does not vouch for the books of an account, or return an empty text."""
    name = comparison.name
    if comparison.on is None:
        return _("%(name)s: not reconciled. %(why)s", name=name, why=comparison.obstacle)
    if comparison.unexplained_minor:
        return _(
            "%(name)s: there is a difference of %(amount)s between the accounts and the bank as of %(day)s.",
            name=name,
            amount=Money(abs(comparison.unexplained_minor), comparison.currency),
            day=comparison.on,
        )
    if comparison.unconfirmed:
        return ngettext(
            "%(name)s: %(num)s entry of %(amount)s is not yet on a statement.",
            "%(name)s: %(num)s entries totalling %(amount)s are not yet on a statement.",
            len(comparison.unconfirmed),
            name=name,
            amount=Money(sum(money.minor for money in comparison.unconfirmed), comparison.currency),
        )
    return ""


def _describe_agreement(comparison: Comparison) -> str:
    if comparison.books_minor == comparison.bank_minor:
        return _("%(name)s: the accounts agree with the bank as of %(day)s.", name=comparison.name, day=comparison.on)
    return _(
        "%(name)s: the accounts agree with the bank as of %(day)s, apart from an explained difference of %(amount)s.",
        name=comparison.name,
        day=comparison.on,
        amount=Money(abs(comparison.books_minor - comparison.bank_minor), comparison.currency),
    )


def _describe_open_lines(last_on: date) -> ClosingPoint:
    waiting = count_open(BankMovement.booked_on <= last_on)
    if waiting:
        text = ngettext(
            "%(num)s bank transaction in this period has not been matched.",
            "%(num)s bank transactions in this period have not been matched.",
            waiting,
        )
    else:
        text = _("Every bank transaction has been matched.")
    return ClosingPoint(text, not waiting)
