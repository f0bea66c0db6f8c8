"""Where the bank's balance differs from the books', as the annual accounts print it: in sums, without any entry."""

from collections.abc import Mapping, Sequence
from datetime import date

from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.rules.comparison import Comparison
from govern.finance.ledger.queries.balances import Balance
from govern.overview.rules.accounts import BankDifference


def list_bank_differences(last: date, cash: Sequence[Balance], typed: Mapping[str, int]) -> list[BankDifference]:
    """Return the accounts whose balance on ``last`` the bank does not confirm.

    ``typed``: by account, the real balances that were given at the closing because no statement has them.
    """
    differences = []
    for comparison in list_comparisons(last):
        if comparison.code in typed:
            continue
        if comparison.on is None or comparison.on.year < last.year:
            differences.append(BankDifference(comparison.name))
        elif comparison.on < last or comparison.bank_minor != comparison.books_minor or comparison.unexplained_minor:
            differences.append(_in_sums(comparison))
    names = {account.code: account.name for account in cash}
    balances = {account.code: account.balance for account in cash}
    for code, real in typed.items():
        books = balances.get(code, 0)
        if real != books:
            differences.append(BankDifference(names.get(code, code), last, real, unexplained=books - real, books=books))
    return differences


def _in_sums(comparison: Comparison) -> BankDifference:
    return BankDifference(
        comparison.name,
        comparison.on,
        bank=comparison.bank_minor,
        waiting=comparison.waiting_minor,
        later=comparison.later_minor,
        aside=comparison.aside_minor,
        unconfirmed=comparison.unconfirmed_minor,
        brought=comparison.brought_minor,
        unexplained=comparison.unexplained_minor,
        books=comparison.books_minor,
    )
