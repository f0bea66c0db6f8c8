"""What each payer has paid, was repaid and has used. Every page and paper reads these figures from here."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import chain
from typing import NamedTuple

from sqlalchemy import func, or_, select

from govern.budgets.models import Booking, Budget, StatementBooking
from govern.budgets.queries.plans import BudgetLine, list_suspended_shares, read_shared_lines
from govern.extensions import db
from govern.finance.ledger.queries.costs import COSTS
from govern.finance.ledger.queries.grants import list_payments
from govern.finance.ledger.rules.grants import Payment, SharedGrant
from govern.overview.rules.grants import GrantFigures, GrantSummary
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, list_payers, today_here
from govern.voting.votes.models import Decision, Subject, SubjectShare, Vote
from govern.voting.votes.rules.figures import BUDGET_LINE

Place = tuple[int, str]
"""The year and code of a budget line."""


class GrantYear(NamedTuple):
    """What was paid, repaid and used in a year, and what was unspent or owed at its end."""

    year: int
    paid: int
    repaid: int
    used: int
    unspent: int
    owed: int


@dataclass(frozen=True, slots=True)
class Grant:
    """A payer's money in the books, in minor units, from which its figures on any day follow.

    ``costs``: by line and day, those that it shares. ``first_year``: of the first budget in which it had a share.
    """

    department: Department
    payments: Sequence[Payment]
    lines: Mapping[Place, BudgetLine]
    costs: Mapping[Place, Mapping[date, int]]
    first_year: int | None

    def is_for_shares(self, year: int) -> bool:
        """Return whether its money of a year is for shares in budget lines. That may be paid the year before."""
        return self.first_year is not None and year >= self.first_year - 1

    @property
    def agreed(self) -> dict[int, int]:
        """Return the sum of its agreed shares for each year that has any."""
        by_year = Counter[int]()
        for (year, _code), line in self.lines.items():
            if self.department.id in line.payers:
                by_year[year] += line.agreed_share(self.department.id)
        return {year: minor for year, minor in sorted(by_year.items()) if minor > 0}

    @property
    def held(self) -> int:
        """Return what is decided of its shares, and not agreed because of a review or an objection."""
        payer = self.department.id
        lines = [line for line in self.lines.values() if not line.is_stayed]
        return sum(max(0, line.shares.get(payer, 0) - line.agreed_share(payer)) for line in lines)

    def share_by_line(self, day: date) -> dict[Place, int]:
        """Return what it bears of the costs booked up to a day."""
        shares = {}
        for place, by_day in self.costs.items():
            spent = sum(minor for on, minor in by_day.items() if on <= day)
            shares[place] = self.lines[place].part_of(spent, self.department.id)
        return shares

    def payments_until(self, day: date) -> list[Payment]:
        return [payment for payment in self.payments if payment.entry.on <= day]

    def figures_on(self, day: date) -> GrantFigures:
        payments = self.payments_until(day)
        # No cost measures a grant for running the cluster, so it is used as far as the books take it as income.
        for_running = sum(each.entry.income for each in payments if not self.is_for_shares(each.entry.on.year))
        return GrantFigures(
            self.department.id,
            self.department.name,
            paid=sum(payment.paid for payment in payments),
            repaid=sum(payment.repaid for payment in payments),
            used=for_running + sum(self.share_by_line(day).values()),
        )

    def list_years(self, day: date) -> list[GrantYear]:
        """Return the years up to a day in which anything was booked for it."""
        days = {payment.entry.on for payment in self.payments}.union(*self.costs.values())
        years = []
        before = self.figures_on(date.min)
        for year in sorted({on.year for on in days if on <= day}):
            end = self.figures_on(min(day, date(year, 12, 31)))
            in_year = end.paid - before.paid, end.repaid - before.repaid, end.used - before.used
            years.append(GrantYear(year, *in_year, end.unspent, end.owed))
            before = end
        return years

    def find_disputed(self, day: date) -> dict[str, int]:
        """Return what it has used of each line that an objection holds, by the name of the line."""
        disputed = {}
        for (year, code), minor in sorted(self.share_by_line(day).items()):
            line = self.lines[year, code]
            if minor and line.is_disputed:
                disputed[name_line(year, line)] = minor
        return disputed


def name_line(year: int, line: BudgetLine) -> str:
    return f"{year} {line.code} {line.title}"


def get_grant(department_id: int) -> Grant:
    """Return the grant of a payer, or raise NotFoundError."""
    [grant] = read_grants([get_department_by_id(department_id)])
    return grant


def summarise_grant(department_id: int, day: date) -> GrantSummary | None:
    """Return a payer's money up to a day, or None while nothing is decided, paid or used."""
    grant = get_grant(department_id)
    figures = grant.figures_on(day)
    if not (grant.agreed or grant.held or figures.paid or figures.repaid or figures.used):
        return None
    return GrantSummary(figures, grant.agreed, grant.held, list_suspended_shares(department_id, day))


def list_shared_grants(days: Sequence[date]) -> list[SharedGrant]:
    """Return, for one day after the other, what is unspent of each grant that is for shares in budget lines."""
    grants = read_grants(list_payers(ended=True))
    shared = []
    for day in days:
        for grant in grants:
            if grant.is_for_shares(day.year):
                figures = grant.figures_on(day)
                payments = grant.payments_until(day)
                shared.append(SharedGrant(figures.department_id, figures.name, day, figures.unspent, payments))
    return shared


def list_grant_figures(day: date) -> list[GrantFigures]:
    """Return the figures of each payer that has paid or used anything up to a day."""
    figures = [grant.figures_on(day) for grant in read_grants(list_payers(ended=True))]
    return [each for each in figures if each.paid or each.repaid or each.used]


def read_grants(departments: Sequence[Department]) -> list[Grant]:
    """Return the grant of each of these payers, with the budget lines as they are today."""
    shared_years: dict[int, set[int]] = defaultdict(set)
    for payer_id, year in db.session.execute(_SHARED_YEARS):
        shared_years[payer_id].add(year)
    lines = read_shared_lines(set(chain.from_iterable(shared_years.values())), today_here())
    booked, claimed = _sum_costs()
    payments = list_payments()
    grants = []
    for department in departments:
        own = claimed[department.id]
        costs = {}
        for place, line in lines.items():
            if department.id in line.payers and place in booked:
                costs[place] = _without_contested(line, booked[place], own.get(place, Counter()))
        # What was claimed once was for a share, even if the decision on it has fallen since.
        years = shared_years[department.id] | {year for year, _code in own}
        paid = [payment for payment in payments if payment.entry.department_id == department.id]
        grants.append(Grant(department, paid, lines, costs, min(years, default=None)))
    return grants


# Money that was paid for a share does not become a grant for running the cluster when the decision falls.
# Only a record from paper that was undone is taken as a mistake.
_SHARED_YEARS = (
    select(SubjectShare.department_id, Budget.year)
    .join_from(SubjectShare, Subject)
    .join(Budget, Budget.motion_id == Subject.motion_id)
    .join(Vote, Vote.motion_id == Subject.motion_id)
    .join(Decision, Decision.vote_id == Vote.id)
    .where(Subject.kind == BUDGET_LINE, SubjectShare.minor > 0, Decision.outcome == "adopted", ~Decision.advisory)
    .where(or_(Vote.annulled_at.is_(None), ~Vote.recorded))
    .distinct()
)
_KEYS = Booking.year, Booking.line, COSTS.c.booked_on
_BOOKED = select(*_KEYS, func.sum(COSTS.c.minor)).join(COSTS, COSTS.c.id == Booking.leg_id).group_by(*_KEYS)
_CLAIMED = (
    _BOOKED.join(StatementBooking, StatementBooking.leg_id == Booking.leg_id)
    .add_columns(StatementBooking.department_id)
    .group_by(StatementBooking.department_id)
)


def _sum_costs() -> tuple[dict[Place, Counter[date]], dict[int, dict[Place, Counter[date]]]]:
    """Return the costs by line and day: all of them, and by payer those that are in its statements."""
    booked: dict[Place, Counter[date]] = defaultdict(Counter)
    for year, code, on, minor in db.session.execute(_BOOKED):
        booked[year, code][on] = int(minor)
    claimed: dict[int, dict[Place, Counter[date]]] = defaultdict(lambda: defaultdict(Counter))
    for year, code, on, minor, payer_id in db.session.execute(_CLAIMED):
        claimed[payer_id][year, code][on] = int(minor)
    return booked, claimed


def _without_contested(line: BudgetLine, booked: Counter[date], claimed: Counter[date]) -> dict[date, int]:
    """Return a line's costs by day without those that an objection keeps out of statements: nobody owes those."""
    costs = {}
    kept_out = 0
    for on, minor in sorted(booked.items()):
        costs[on] = minor
        if is_contested_on(line, on):
            # A refund or a reversal first lowers what is kept out.
            change = max(minor - claimed[on], -kept_out)
            kept_out += change
            costs[on] -= change
    return costs


def is_contested_on(line: BudgetLine, day: date) -> bool:
    """Return whether an objection keeps a line's costs of a day out of statements."""
    if not line.is_disputed:
        return False
    if line.effect.is_suspended:
        # What was booked before a suspension stands.
        return line.effect.is_suspended_on(day, get_cluster().zone)
    # Either the line never took effect, or the members have given up the share that was objected to.
    return True
