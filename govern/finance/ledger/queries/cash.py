"""The money of each fund, once grants have paid their share of the costs."""

from dataclasses import dataclass, replace
from datetime import date

from govern.finance.ledger.queries.chart import get_fund
from govern.finance.ledger.queries.grants import list_shared_grants
from govern.finance.ledger.queries.reports import list_booked_cash
from govern.finance.ledger.rules.chart import DUES_FUND
from govern.finance.ledger.rules.grants import toward
from govern.services.cluster.queries import get_cluster


@dataclass(slots=True)
class FundCash:
    """What a fund has on an account, in minor units. ``for_shares``: the part that is for payers' shares of costs."""

    fund_code: str
    fund_name: str
    code: str
    name: str
    currency: str
    minor: int
    for_shares: int = 0


def cash_by_fund(on: date) -> list[FundCash]:
    """Return the money in bank and cash on a day, by fund and account.

    Costs are booked to the fund of dues, so what a payer has used of its grant belongs to that fund.
    """
    rows = [
        FundCash(row.fund_code, row.fund_name, row.code, row.name, row.currency, int(row.minor))
        for row in list_booked_cash(on)
    ]
    currency = get_cluster().currency
    for grant in list_shared_grants([on]):
        for fund, part in grant.by_fund().items():
            of_fund = [row for row in rows if row.fund_code == fund and row.currency == currency]
            # Costs that were booked to the fund itself, and transfers by hand, have taken their money already.
            due = toward(sum(row.minor for row in of_fund) - part.unspent, part.used)
            for row in of_fund:
                moved = toward(due, row.minor)
                due -= moved
                _move_to_dues(rows, row, moved)
    return rows


def _move_to_dues(rows: list[FundCash], row: FundCash, minor: int) -> None:
    if not minor:
        return
    place = DUES_FUND, row.code, row.currency
    dues = next((each for each in rows if (each.fund_code, each.code, each.currency) == place), None)
    if dues is None:
        dues = replace(row, fund_code=DUES_FUND, fund_name=get_fund(DUES_FUND).name, minor=0, for_shares=0)
        rows.insert(0, dues)
    for each, change in ((row, -minor), (dues, minor)):
        each.minor += change
        each.for_shares += change
