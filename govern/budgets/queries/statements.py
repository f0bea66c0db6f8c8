"""What a department's money was used for: what its statements have said, and what the next one will."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Row, func, select

from govern.budgets.models import Booking, Limit, Statement, StatementBooking
from govern.budgets.queries.plans import BudgetLine, list_years, read_years
from govern.budgets.queries.spending import find_twice, get_cost, select_costs, sum_spent
from govern.budgets.rules.limits import kind_of, same_cost
from govern.budgets.rules.spending import PLACES, PROOFS, USUAL, proof_key
from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Fund, Promise
from govern.finance.ledger.queries.costs import COSTS
from govern.finance.ledger.queries.promises import Payment, list_payments, paid_by
from govern.kernel.errors import NotFoundError
from govern.overview.rules.costs import cost_key
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import papers_of
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here


class Correction(NamedTuple):
    """What a changed line adds to the share of costs that a department was told of; below 0 what it takes back."""

    year: int
    code: str
    title: str
    minor: int


class GrantYear(NamedTuple):
    """What a department paid in a year, and what statements have charged it for that year's budget."""

    year: int
    paid: int
    used: int


@dataclass(frozen=True, slots=True)
class Account:
    """What a department agreed, promised and paid, in minor units; its statements by day, with what each charged.

    ``agreed``: its shares of the budget by year. ``paid``: as the books say; ``marked``: what was ticked as received
    beyond that. ``corrections``: for its next statement. ``stray``: costs paid from its funds for no line it shares.
    ``spent``: its share of all booked costs by year, whether they are in a statement or not.
    ``disputed``: the part of what is used that is for lines which an objection holds, by the name of each line.
    """

    department: Department
    agreed: Mapping[int, int]
    spent: Mapping[int, int]
    promised: int
    paid: int
    marked: int
    stray: int
    corrections: Sequence[Correction]
    statements: Sequence[tuple[Statement, int]]
    years: Sequence[GrantYear]
    disputed: Mapping[str, int]

    @property
    def charged(self) -> int:
        """Return what its statements have charged."""
        return sum(minor for _statement, minor in self.statements)

    @property
    def used(self) -> int:
        """Return what it has been charged once the corrections are made."""
        return self.charged + sum(correction.minor for correction in self.corrections)

    @property
    def department_id(self) -> int:
        return self.department.id


@dataclass(frozen=True, slots=True)
class Claim:
    """A cost that the department was not told of yet. ``minor``: its share; ``missing``: proofs its agreement asks for.

    ``twice``: the same invoice of the same supplier is booked more than once.
    """

    cost: Row[*tuple[Any, ...]]
    line: BudgetLine
    minor: int
    papers: Sequence[Attachment]
    missing: Sequence[str]
    twice: bool

    @property
    def line_name(self) -> str:
        return _name_line(self.cost.Booking.year, self.line)

    @property
    def doubtful(self) -> bool:
        """Return whether the cost is better left for a later statement."""
        return bool(self.missing) or self.twice or self.is_contested

    @property
    def is_contested(self) -> bool:
        """Return whether an objection keeps it out of statements. What was booked before a suspension stands."""
        if self.cost.minor < 0 or not self.line.is_disputed:
            return False
        if self.line.effect.is_suspended:
            return self.line.effect.is_suspended_on(self.cost.booked_on, get_cluster().zone)
        # Either the line never took effect, or the members have given up the share that was objected to.
        return True


def get_account(department_id: int) -> Account:
    """Return what a department has agreed to, promised, paid and used. Raise NotFoundError for an unknown one."""
    department = get_department_by_id(department_id)
    promises = db.session.scalars(select(Promise).where(Promise.department_id == department_id)).all()
    payments = list_payments()
    paid = paid_by(department_id, payments)
    statements = _list_statements(department_id)
    drawn_from_funds = db.session.execute(
        select(Booking.year, Booking.line, func.sum(COSTS.c.minor))
        .select_from(COSTS)
        .join(Fund, Fund.code == COSTS.c.fund_code)
        .outerjoin(Booking, Booking.leg_id == COSTS.c.id)
        .where(Fund.department_id == department_id)
        .group_by(Booking.year, Booking.line)
    ).all()
    lines = _read_lines(list_years(), today_here())
    shared = {place: line for place, line in lines.items() if department_id in line.payers}
    agreed = Counter[int]()
    spent = Counter[int]()
    booked = sum_spent({year for year, _code in shared})
    for (year, code), line in shared.items():
        spent[year] += line.part_of(booked.get((year, code), 0), department_id)
        agreed[year] += line.agreed_share(department_id)
    used = _sum_used(department_id, lines)
    ticked_as_received = sum(promise.amount_minor for promise in promises if promise.delivered_on)
    return Account(
        department,
        agreed={year: minor for year, minor in sorted(agreed.items()) if minor > 0},
        spent=dict(sorted(spent.items())),
        promised=sum(promise.amount_minor for promise in promises),
        paid=paid,
        marked=max(0, ticked_as_received - paid),
        stray=sum(int(minor) for year, code, minor in drawn_from_funds if (year, code) not in shared),
        corrections=_find_corrections(department_id, lines, [statement for statement, _minor in statements]),
        statements=statements,
        years=_list_grant_years(department_id, used, payments),
        disputed=_list_disputed(used, lines),
    )


def _sum_used(department: int, lines: Mapping[tuple[int, str], BudgetLine]) -> dict[tuple[int, str], int]:
    """Return by (year, code) what a department's statements come to once the corrections that are due are made."""
    costs, _charged = _sum_reported(department)
    return {place: lines[place].part_of(spent, department) for place, spent in costs.items() if place in lines}


def _list_disputed(used: Mapping[tuple[int, str], int], lines: Mapping[tuple[int, str], BudgetLine]) -> dict[str, int]:
    disputed = {}
    for (year, code), minor in sorted(used.items()):
        line = lines[year, code]
        if minor and line.is_disputed:
            disputed[_name_line(year, line)] = minor
    return disputed


def _name_line(year: int, line: BudgetLine) -> str:
    return f"{year} {line.code} {line.title}"


def _list_grant_years(
    department: int, used_by_line: Mapping[tuple[int, str], int], payments: Sequence[Payment]
) -> list[GrantYear]:
    paid = Counter[int]()
    for payment in payments:
        if payment.department_id == department:
            paid[payment.on.year] += payment.minor
    used = Counter[int]()
    for (year, _code), minor in used_by_line.items():
        used[year] += minor
    return [GrantYear(year, paid[year], used[year]) for year in sorted({*paid, *used})]


def _list_statements(department: int) -> list[tuple[Statement, int]]:
    """Return each statement of a department with what it charged: the shares of its costs, and its corrections."""
    sum_of_shares = (
        select(func.coalesce(func.sum(StatementBooking.minor), 0))
        .where(StatementBooking.statement_id == Statement.id)
        .scalar_subquery()
    )
    query = select(Statement, sum_of_shares).where(Statement.department_id == department).order_by(Statement.id)
    charged = []
    for statement, shares in db.session.execute(query):
        corrected = sum(correction.minor for correction in _corrections_in(statement))
        charged.append((statement, int(shares) + corrected))
    return charged


def _corrections_in(statement: Statement) -> list[Correction]:
    return [Correction(**correction) for correction in loads(statement.content).get("corrections", ())]


def _read_lines(years: Collection[int], day: date) -> dict[tuple[int, str], BudgetLine]:
    """Return the adopted lines by (year, code)."""
    by_place = {}
    for year, lines in read_years(years, day).items():
        for line in lines:
            by_place[year, line.code] = line
    return by_place


def list_corrections(department: int) -> list[Correction]:
    """Return what a department's next statement corrects, because lines were changed after their costs were sent."""
    sent = [statement for statement, _minor in _list_statements(department)]
    if not sent:
        return []
    return _find_corrections(department, _read_lines(list_years(), today_here()), sent)


def _find_corrections(
    department: int, lines: Mapping[tuple[int, str], BudgetLine], sent: Sequence[Statement]
) -> list[Correction]:
    """Return by how much the shares that were charged differ from what the lines give as they are today."""
    costs, charged = _sum_reported(department)
    for statement in sent:
        for correction in _corrections_in(statement):
            charged[correction.year, correction.code] += correction.minor
    corrections = []
    for (year, code), spent in sorted(costs.items()):
        # If the decision on a line is no longer in force, the department bears nothing of it.
        due = 0
        title = ""
        if line := lines.get((year, code)):
            due = line.part_of(spent, department)
            title = line.title
        if difference := due - charged[year, code]:
            corrections.append(Correction(year=year, code=code, title=title, minor=difference))
    return corrections


def get_statement(statement_id: int) -> Statement:
    return fetch(Statement, statement_id)


def list_claims(department: int, until: date, chosen: Collection[int] | None = None) -> list[Claim]:
    """Return the costs for a department's next statement with its share of each: all up to a day, or the ``chosen``."""
    reported = select(StatementBooking.leg_id).where(StatementBooking.department_id == department)
    costs = db.session.execute(select_costs().where(Booking.leg_id.not_in(reported), COSTS.c.booked_on <= until)).all()
    adopted = _read_lines({cost.Booking.year for cost in costs}, until)
    shared = {place: line for place, line in adopted.items() if department in line.payers}
    costs = [cost for cost in _without_cancelled(costs) if _place_of(cost) in shared]
    if chosen is not None:
        costs = [cost for cost in costs if cost.id in chosen]
    spent, _charged = _sum_reported(department)
    keys = [proof_key(cost.id, proof) for cost in costs for proof in PROOFS]
    papers = {paper.on_id: paper for paper in papers_of("proof", *keys)}
    limits = db.session.scalars(
        select(Limit).where(Limit.department_id == department).order_by(Limit.from_year, Limit.id)
    ).all()
    twice = find_twice()
    claims = []
    for cost in costs:
        line = shared[_place_of(cost)]
        attached = [proof for proof in PROOFS if proof_key(cost.id, proof) in papers]
        claim = Claim(
            cost=cost,
            line=line,
            minor=0,
            papers=[papers[proof_key(cost.id, proof)] for proof in attached],
            missing=_missing_proofs(cost, line, attached, limits),
            twice=cost.id in twice,
        )
        claims.append(claim)
    # Doubtful costs are likely to be left out, so they take their share last and do not change the others'.
    claims.sort(key=lambda claim: claim.doubtful)
    with_shares = []
    for claim in claims:
        # Each share is the growth of the share in all costs so far, so that rounding never adds up to a difference.
        place = _place_of(claim.cost)
        before = claim.line.part_of(spent[place], department)
        spent[place] += claim.cost.minor
        with_shares.append(replace(claim, minor=claim.line.part_of(spent[place], department) - before))
    return with_shares


def _place_of(cost: Row[*tuple[Any, ...]]) -> tuple[int, str]:
    return cost.Booking.year, cost.Booking.line


def _without_cancelled(costs: Sequence[Row[*tuple[Any, ...]]]) -> list[Row[*tuple[Any, ...]]]:
    """Leave out each cost whose reversal is among these too: the department need not hear of either."""
    keys = [(cost.reverses_id or cost.entry_id, _place_of(cost)) for cost in costs]
    balances = Counter[tuple[int, tuple[int, str]]]()
    for key, cost in zip(keys, costs, strict=True):
        balances[key] += cost.minor
    return [cost for key, cost in zip(keys, costs, strict=True) if balances[key]]


def _missing_proofs(
    cost: Row[*tuple[Any, ...]], line: BudgetLine, attached: Collection[str], limits: Sequence[Limit]
) -> list[str]:
    """Return the papers that the department's agreement asks for, and that a cost lacks. A reversal needs none."""
    if cost.reverses_id:
        return []
    latest = {}
    for limit in limits:
        covers_line = not limit.cost or same_cost(limit.cost, line.cost)
        if limit.from_year <= cost.Booking.year and covers_line:
            latest[cost_key(kind_of(limit.cost)), limit.on_total] = limit.proofs
    wanted = set(" ".join(latest.values()).split()) or USUAL
    present = set(attached)
    if cost.file_id:
        # The document of the entry in the books is its invoice.
        present.add("invoice")
    return [proof for proof in PROOFS if proof in wanted and proof not in present]


def _sum_reported(department: int) -> tuple[Counter[tuple[int, str]], Counter[tuple[int, str]]]:
    """Return by (year, code) the costs in a department's statements, and its shares of them."""
    statement = (
        select(Booking.year, Booking.line, COSTS.c.minor, StatementBooking.minor)
        .join(COSTS, COSTS.c.id == Booking.leg_id)
        .join(StatementBooking)
        .where(StatementBooking.department_id == department)
    )
    costs = Counter[tuple[int, str]]()
    shares = Counter[tuple[int, str]]()
    for year, code, minor, share in db.session.execute(statement):
        costs[year, code] += minor
        shares[year, code] += share
    return costs, shares


class Proof(NamedTuple):
    """What papers are attached to: a cost, and the kind of proof that they are for it."""

    cost: Row[*tuple[Any, ...]]
    kind: str


def get_proof(key: int) -> Proof:
    """Return what a ``proof_key`` stands for, or raise NotFoundError."""
    leg_id, place = divmod(key, PLACES)
    if place >= len(PROOFS):
        raise NotFoundError
    return Proof(get_cost(leg_id), PROOFS[place])


def is_in_statement(leg_id: int) -> bool:
    return bool(db.session.scalar(select(func.count()).where(StatementBooking.leg_id == leg_id)))
