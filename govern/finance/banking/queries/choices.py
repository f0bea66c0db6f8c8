"""What a line can be booked as without opening it: a budget line, a ministry's grant, or an account."""

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from govern.finance.banking.queries.lines import LineRow
from govern.finance.banking.queries.payees import NOT_DUES, is_plain_account
from govern.finance.ledger.queries.chart import Places, account_label, list_places
from govern.finance.ledger.queries.costs import offer_uses
from govern.finance.ledger.rules.chart import BANK_CHARGES, OF_PAYERS
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import uses
from govern.services.cluster.rules.settings import Extra

PAYER = "payer"
LATE_BILLS = timedelta(days=120)
"""For how long the lines of the year before are offered too."""


class Choices(NamedTuple):
    """Names by key. A payer's key is "payer:7", or "payer:7:g-fair" for one of its several funds."""

    lines: dict[str, str]
    payers: dict[str, str]
    accounts: dict[str, str]


def list_choices(rows: Sequence[LineRow]) -> Choices:
    """Return what the list offers. Who keeps no books here only has to get other money out of the way."""
    places = list_places(is_plain_account())
    accounts = {account.code: account.name for account in places.accounts}
    if not uses(Extra.BOOKS):
        charges = {code: name for code, name in accounts.items() if code == BANK_CHARGES}
        return Choices({}, {}, {NOT_DUES: _("Not dues (set aside)"), **charges})
    days = [row.movement.booked_on for row in rows]
    years = {day.year for day in days} | {(day - LATE_BILLS).year for day in days}
    payers = offer_payers(places)
    # The grants of others are booked on the line's own page.
    hidden = OF_PAYERS if payers else ()
    labels = {code: account_label(code, name) for code, name in accounts.items() if code not in hidden}
    return Choices(dict(offer_uses(years)), payers, labels)


def offer_payers(places: Places) -> dict[str, str]:
    """Return the payers by key; one that has several open funds comes once for each."""
    payers: dict[str, str] = {}
    for payer in places.payers:
        key = f"{PAYER}:{payer.department_id}"
        funds = [fund for fund in places.funds if fund.department_id == payer.department_id]
        if len(funds) > 1:
            payers |= {f"{key}:{fund.code}": f"{payer.name}, {fund.name}" for fund in funds}
        else:
            payers[key] = payer.name
    return payers
