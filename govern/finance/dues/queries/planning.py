"""The bills that members get for a year. Whatever issues dues or a joining fee for the first time asks here."""

from collections.abc import Collection, Sequence
from datetime import date

from govern import tariffs as engine
from govern.finance.dues.models import Assessment
from govern.finance.dues.queries.calculating import due_day_of, list_assessed
from govern.finance.dues.queries.payers import sharing_with
from govern.finance.dues.queries.tariffs import engine_of, tariff_of_year
from govern.finance.dues.queries.unbilled import list_resuming
from govern.finance.dues.rules.assessment import Computation, compute_joining_fee, spread
from govern.finance.dues.rules.billing import Bill, YearTerms, plan_bill
from govern.finance.dues.rules.earlier_billing import less_earlier
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.queries.taxes import taxes_of
from govern.finance.invoices.rules.claims import DUES, JOINING, lines_of


def plan_bills(
    year: int,
    assessments: Sequence[Assessment],
    *,
    dues_for: Collection[int],
    joining_for: Collection[int],
    issued_on: date,
) -> list[Bill]:
    """Return the bills of these assessed members, each one's dues before its joining fee. None is for nothing.

    ``dues_for`` and ``joining_for`` are the ids of those among them that are to be asked for each.
    """
    tariff = tariff_of_year(year)
    document = engine_of(tariff)
    terms = YearTerms(document, year, due_day_of(tariff, document, year))
    resuming = list_resuming(document, year)
    payers = list_assessed(assessments, year)
    sharing = sharing_with(document, payers, year) if joining_for else []
    taxes = taxes_of([payer.member_id for payer in payers], sender_on(issued_on))
    bills = []
    for assessment, payer in zip(assessments, payers, strict=True):
        charges = {}
        if payer.member_id in dues_for:
            dues = read_computation(assessment, document, payer)
            charges[DUES] = less_earlier(document, dues, resuming.get(payer.member_id))
        if payer.member_id in joining_for:
            charges[JOINING] = compute_joining_fee(document, payer, year, sharing)
        for kind, computation in charges.items():
            if computation.amount_minor:
                tax = taxes[payer.member_id]
                bills.append(plan_bill(terms, payer.member_id, kind, computation, tax=tax, issued_on=issued_on))
    return bills


def read_computation(assessment: Assessment, document: engine.Tariff, payer: engine.Payer) -> Computation:
    prices = assessment.period_prices
    if not prices and not document.is_yearly:
        # It was assessed before each period had its own price, so all of them cost the same.
        periods = engine.periods_of(document, payer, assessment.year)
        prices = spread(assessment.amount_minor, dict.fromkeys(periods, 1))
    return Computation(tuple(lines_of(assessment.computation)), assessment.amount_minor, prices=prices)
