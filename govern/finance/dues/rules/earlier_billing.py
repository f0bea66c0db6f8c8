"""What is left to bill of a year whose first periods were invoiced before Govern. Pure; minor units."""

from dataclasses import replace
from datetime import date, timedelta

from govern import tariffs as engine
from govern.finance.dues.rules.assessment import Computation
from govern.finance.invoices.rules.claims import Line
from govern.kernel.messages import gettext as _
from govern.tariffs.years import IN_A_YEAR, MONTHS


def list_resuming_days(document: engine.Tariff, year: int) -> list[date]:
    """Return the first day of each period but the first. A yearly tariff has none."""
    size = MONTHS[document.period]
    return [date(year, month + 1, 1) for month in range(size, IN_A_YEAR, size)]


def propose_resuming_day(document: engine.Tariff, year: int, today: date) -> date | None:
    """Return the first day of the running period, or of the next if it is the year's first; None if it is yearly."""
    days = list_resuming_days(document, year)
    begun = [day for day in days if day <= today]
    if begun:
        return begun[-1]
    return days[0] if days else None


def less_earlier(document: engine.Tariff, dues: Computation, resumes_on: date | None) -> Computation:
    """Return what a bill asks of a member's ``dues``. Its votes still go by all of them."""
    if resumes_on is None or not dues.prices:
        return dues
    first = (resumes_on.month - 1) // MONTHS[document.period]
    prices = {period: minor for period, minor in dues.prices.items() if period >= first}
    left_minor = sum(prices.values())
    if left_minor == dues.amount_minor:
        return dues
    text = _("Less the period up to %(day)s, which was charged separately", day=resumes_on - timedelta(days=1))
    lines = (*dues.lines, Line(text, left_minor - dues.amount_minor))
    return replace(dues, lines=lines, amount_minor=left_minor, prices=prices)
