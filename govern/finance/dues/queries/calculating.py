"""What members that are assessed already would owe by a tariff and today's figures. Nothing is written."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from govern import tariffs as engine
from govern.finance.dues.models import Assessment, Tariff
from govern.finance.dues.queries.payers import find_payer, list_assessable, sharing_with
from govern.finance.dues.queries.tariffs import reliefs_of_year
from govern.finance.dues.queries.unbilled import list_resuming
from govern.finance.dues.rules.assessment import Assessed, Computation, assess_all, compute_joining_fee
from govern.finance.dues.rules.earlier_billing import less_earlier
from govern.finance.invoices.rules.claims import DUES, Line
from govern.finance.ledger.queries.periods import closed_through
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.cases import belongs

_NO_MEMBER_THEN = _("It is not a member during this year.")
NO_MEMBER = Computation((Line(_NO_MEMBER_THEN, None),), 0)
_FILLS_EVERY_INSTALMENT = 1_000_000


@dataclass(frozen=True, slots=True)
class Calculation:
    """The ``dues`` of a year by member, and a fault for each member that has none.

    ``sharing``: who shares a total. ``resuming``: by member, the day from which Govern bills, where its earlier
    periods were invoiced elsewhere.
    """

    document: engine.Tariff
    year: int
    dues: dict[int, Assessed]
    faults: list[str]
    sharing: Sequence[engine.Payer]
    resuming: Mapping[int, date]

    def dues_of(self, member_id: int) -> Assessed:
        """Return a member's dues and votes; InputError if they cannot be calculated."""
        if member_id not in self.dues:
            raise InputError(self.faults or [_NO_MEMBER_THEN])
        return self.dues[member_id]

    def of(self, member_id: int, kind: str) -> Computation:
        """Return what a bill asks for a member's dues or its joining fee; InputError if that cannot be calculated."""
        dues = self.dues_of(member_id)
        if kind == DUES:
            return less_earlier(self.document, dues.computation, self.resuming.get(member_id))
        return compute_joining_fee(self.document, dues.payer, self.year, self.sharing)


def calculate(document: engine.Tariff, payers: Sequence[engine.Payer], year: int) -> Calculation:
    sharing = sharing_with(document, payers, year)
    assessed, faults = assess_all(document, payers, year, reliefs_of_year(year), among=sharing)
    by_member = {dues.payer.member_id: dues for dues in assessed}
    return Calculation(document, year, by_member, faults, sharing, list_resuming(document, year))


def list_assessed(assessments: Sequence[Assessment], year: int) -> list[engine.Payer]:
    """Return the members of these assessments as they are today, in the same order; also those that have gone."""
    belonging = {}
    if len(assessments) > 1:
        belonging = {payer.member_id: payer for payer in list_assessable(year)}
    payers = []
    for assessment in assessments:
        payer = belonging.get(assessment.member_id) or find_payer(assessment.member_id, year)
        if assessment.joined_on:
            payer = replace(payer, joined_on=min(assessment.joined_on, payer.joined_on or date.max))
        payers.append(payer)
    return payers


def recalculate(document: engine.Tariff, assessments: Sequence[Assessment], year: int) -> Calculation:
    """Calculate these assessments of one year again, also those of members that have gone since."""
    payers = list_assessed(assessments, year)
    calculation = calculate(document, payers, year)
    for payer in payers:
        # It was billed in advance, and has left before the year began.
        if not belongs(document, payer, year):
            calculation.dues[payer.member_id] = Assessed(payer, NO_MEMBER, votes=0)
    return calculation


def due_day_of(tariff: Tariff, document: engine.Tariff, year: int) -> date:
    """Return the day on which the dues of ``year``, or their first instalment, are due."""
    days = [day for day, _minor in engine.instalments_of(document, _FILLS_EVERY_INSTALMENT, year)]
    return min(days, default=date(year, tariff.due_month, tariff.due_day))


def is_closed_year(year: int) -> bool:
    last_closed_day = closed_through()
    return last_closed_day is not None and last_closed_day >= date(year, 12, 31)
