"""What a department's money was used for: what it was told, and what it will be told next."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import Row, func, select

from govern.budgets.models import Booking, Limit, Statement, StatementBooking
from govern.budgets.queries.plans import Line, read_years
from govern.budgets.queries.spending import find_twice, get_cost, select_costs
from govern.budgets.rules.limits import kind_of, same_cost
from govern.budgets.rules.spending import PROOFS, USUAL, proof_key
from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Fund, Promise
from govern.finance.ledger.queries.balances import COSTS
from govern.finance.ledger.queries.promises import list_payments, paid_by
from govern.kernel.errors import NotFoundError
from govern.overview.rules.costs import cost_key
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import papers_of
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_department_by_id, today_here


@dataclass(frozen=True, slots=True)
class Account:
    """What a department promised and paid, and what was used of its money, in minor units; its statements by day.

    ``paid``: as the books say; ``marked``: what was ticked as received beyond that. ``cut``: by year and line, what its
    statements charged beyond its share of today. ``stray``: costs paid from its funds for no line that it shares.
    """

    department: Department
    promised: int
    paid: int
    marked: int
    stray: int
    cut: Mapping[tuple[int, str], int]
    statements: Sequence[tuple[Statement, int]]

    @property
    def told(self) -> int:
        """What its statements charged."""
        return sum(minor for _statement, minor in self.statements)

    @property
    def used(self) -> int:
        return self.told - sum(self.cut.values())

    @property
    def department_id(self) -> int:
        """Whose it is."""
        return self.department.id


@dataclass(frozen=True, slots=True)
class Claim:
    """A cost that the department was not told of yet. ``minor``: its share; ``missing``: proofs its agreement asks for.

    ``twice``: the same invoice of the same supplier is booked more than once.
    """

    cost: Row[*tuple[Any, ...]]
    line: Line
    minor: int
    papers: Sequence[Attachment]
    missing: Sequence[str]
    twice: bool

    @property
    def doubtful(self) -> bool:
        """Better left for a later statement."""
        return bool(self.missing) or self.twice


def get_account(department_id: int) -> Account:
    """The account of a department, or NotFoundError."""
    department = get_department_by_id(department_id)
    promises = db.session.scalars(select(Promise).where(Promise.department_id == department_id)).all()
    minor = select(func.coalesce(func.sum(StatementBooking.minor), 0))
    told = select(Statement, minor.where(StatementBooking.statement_id == Statement.id).scalar_subquery())
    rows = db.session.execute(told.where(Statement.department_id == department_id).order_by(Statement.id)).all()
    paid, (costs, shares) = paid_by(department_id, list_payments()), _told_before(department_id)
    own = select(Booking.year, Booking.line, func.sum(COSTS.c.minor)).select_from(COSTS)
    own = own.join(Fund, Fund.code == COSTS.c.fund_code).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    drawn = db.session.execute(
        own.where(Fund.department_id == department_id).group_by(Booking.year, Booking.line)
    ).all()
    years = {year for year, _code in costs} | {year for year, _code, _minor in drawn if year}
    found = read_years(years, today_here())
    lines = {(year, each.code): each for year in found for each in found[year] if department_id in each.shares}
    due = {place: lines[place].part_of(costs[place], department_id) if place in lines else 0 for place in shares}
    return Account(
        department,
        promised=sum(one.amount_minor for one in promises),
        paid=paid,
        marked=max(0, sum(one.amount_minor for one in promises if one.delivered_on) - paid),
        stray=sum(int(minor) for year, code, minor in drawn if (year, code) not in lines),
        cut={place: shares[place] - due[place] for place in shares if shares[place] > due[place]},
        statements=[(statement, int(used)) for statement, used in rows],
    )


def get_statement(statement_id: int) -> Statement:
    """The statement as it was sent, or NotFoundError."""
    return fetch(Statement, statement_id)


def list_claims(department: int, until: date, chosen: Collection[int] | None = None) -> list[Claim]:
    """What the department is told next: every cost on its lines up to a day, or the ``chosen`` ones.

    Shares follow what it was told before, so that they sum up to its share of the line to the minor unit.
    """
    known = select(StatementBooking.leg_id).where(StatementBooking.department_id == department)
    rows = db.session.execute(select_costs().where(Booking.leg_id.not_in(known), COSTS.c.booked_on <= until)).all()
    lines = {
        (year, line.code): line
        for year, some in read_years({row.Booking.year for row in rows}, until).items()
        for line in some
        if department in line.shares
    }
    parts = [(row.reverses_id or row.entry_id, row.Booking.year, row.Booking.line) for row in rows]
    untold = Counter[tuple[int, int, str]]()  # nothing where an entry and its reversal are both untold
    for part, row in zip(parts, rows, strict=True):
        untold[part] += row.minor
    rows = [row for part, row in zip(parts, rows, strict=True) if part[1:] in lines and untold[part]]
    rows = [row for row in rows if chosen is None or row.id in chosen]
    total, told = _told_before(department)
    papers = {paper.on_id: paper for paper in papers_of("proof", *(proof_key(r.id, p) for r in rows for p in PROOFS))}
    agreed = select(Limit).where(Limit.department_id == department).order_by(Limit.from_year, Limit.id)
    asked = db.session.scalars(agreed).all()
    found, twice = [], find_twice()
    for row in rows:
        place = row.Booking.year, row.Booking.line
        line = lines[place]
        held = [one for one in asked if one.from_year <= place[0] and (not one.cost or same_cost(one.cost, line.cost))]
        latest = {(cost_key(kind_of(one.cost)), one.on_total): one.proofs for one in held}
        wanted = set(" ".join(latest.values()).split()) or USUAL
        there = [proof for proof in PROOFS if proof_key(row.id, proof) in papers]
        has = {*there, *(["invoice"] if row.file_id else [])}
        missing = [] if row.reverses_id else [proof for proof in PROOFS if proof in wanted and proof not in has]
        shown = [papers[proof_key(row.id, proof)] for proof in there]
        found.append(Claim(row, line, 0, shown, missing, twice=row.id in twice))
    found.sort(key=lambda claim: claim.doubtful)  # what is told first takes its share first
    for at, claim in enumerate(found):
        place = claim.cost.Booking.year, claim.line.code
        total[place] += claim.cost.minor
        share = claim.line.part_of(total[place], department) - told[place]
        told[place] += share
        found[at] = replace(claim, minor=share)
    return found


def _told_before(department: int) -> tuple[Counter[tuple[int, str]], Counter[tuple[int, str]]]:
    """By line: the costs the department was told of, and its share of them."""
    columns = (Booking.year, Booking.line, COSTS.c.minor, StatementBooking.minor)
    told = select(*columns).join(COSTS, COSTS.c.id == Booking.leg_id).join(StatementBooking)
    costs, shares = Counter[tuple[int, str]](), Counter[tuple[int, str]]()
    for year, line, minor, share in db.session.execute(told.where(StatementBooking.department_id == department)):
        costs[year, line] += minor
        shares[year, line] += share
    return costs, shares


def get_proof(key: int) -> tuple[Row[*tuple[Any, ...]], str]:
    """The cost and the kind of proof that papers hang on, or NotFoundError."""
    leg_id, place = divmod(key, proof_key(1, PROOFS[0]))
    if place >= len(PROOFS):
        raise NotFoundError
    return get_cost(leg_id), PROOFS[place]


def was_told(leg_id: int) -> bool:
    """Whether a department was told of the cost."""
    return bool(db.session.scalar(select(func.count()).where(StatementBooking.leg_id == leg_id)))
