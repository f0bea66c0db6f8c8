"""What a department's money was used for: what it was told, what it will be told next, and the check of both."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Row, func, select

from govern.budgets.models import Booking, Limit, Order, Statement, StatementBooking
from govern.budgets.queries.plans import BudgetLine, list_years, read_years
from govern.budgets.queries.spending import find_twice, get_cost, select_costs
from govern.budgets.rules.limits import kind_of, same_cost
from govern.budgets.rules.spending import PLACES, PROOFS, USUAL, proof_key
from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Fund, Promise
from govern.finance.ledger.queries.balances import COSTS, list_payments, paid_by
from govern.kernel.canonical import digest
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.overview.rules.costs import cost_key
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import papers_of
from govern.services.audit.queries import compare_with_entries, read_afterwards
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_department_by_id, today_here


class Correction(NamedTuple):
    """What a changed line adds to the share of costs that a department was told of; below 0 what it takes back."""

    year: int
    code: str
    title: str
    minor: int


@dataclass(frozen=True, slots=True)
class Account:
    """What a department agreed, promised and paid, in minor units; its statements by day, with what each charged.

    ``agreed``: its shares of the budget by year. ``paid``: as the books say; ``marked``: what was ticked as received
    beyond that. ``corrections``: for its next statement. ``stray``: costs paid from its funds for no line it shares.
    """

    department: Department
    agreed: Mapping[int, int]
    promised: int
    paid: int
    marked: int
    stray: int
    corrections: Sequence[Correction]
    statements: Sequence[tuple[Statement, int]]

    @property
    def told(self) -> int:
        """What its statements charged."""
        return sum(minor for _statement, minor in self.statements)

    @property
    def used(self) -> int:
        """The same once the corrections are made."""
        return self.told + sum(each.minor for each in self.corrections)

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
    def doubtful(self) -> bool:
        """Better left for a later statement."""
        return bool(self.missing) or self.twice


def get_account(department_id: int) -> Account:
    """The account of a department, or NotFoundError."""
    department = get_department_by_id(department_id)
    promises = db.session.scalars(select(Promise).where(Promise.department_id == department_id)).all()
    paid, statements = paid_by(department_id, list_payments()), _list_statements(department_id)
    own = select(Booking.year, Booking.line, func.sum(COSTS.c.minor)).select_from(COSTS)
    own = own.join(Fund, Fund.code == COSTS.c.fund_code).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    drawn = db.session.execute(
        own.where(Fund.department_id == department_id).group_by(Booking.year, Booking.line)
    ).all()
    lines = _read_lines(list_years(), today_here())
    shared = {place: line for place, line in lines.items() if department_id in line.shares}
    agreed = Counter[int]()
    for (year, _code), line in shared.items():
        agreed[year] += line.agreed_share(department_id)
    return Account(
        department,
        agreed=dict(sorted((+agreed).items())),
        promised=sum(one.amount_minor for one in promises),
        paid=paid,
        marked=max(0, sum(one.amount_minor for one in promises if one.delivered_on) - paid),
        stray=sum(int(minor) for year, code, minor in drawn if (year, code) not in shared),
        corrections=_corrections(department_id, lines, [statement for statement, _minor in statements]),
        statements=statements,
    )


def _list_statements(department: int) -> list[tuple[Statement, int]]:
    """Each with what it charged: the shares of its costs, and its corrections."""
    minor = select(func.coalesce(func.sum(StatementBooking.minor), 0))
    told = select(Statement, minor.where(StatementBooking.statement_id == Statement.id).scalar_subquery())
    rows = db.session.execute(told.where(Statement.department_id == department).order_by(Statement.id))
    return [(one, int(shares) + sum(each.minor for each in _corrections_in(one))) for one, shares in rows]


def _corrections_in(statement: Statement) -> list[Correction]:
    return [Correction(**each) for each in loads(statement.content).get("corrections", ())]


def _read_lines(years: Collection[int], day: date) -> dict[tuple[int, str], BudgetLine]:
    return {(year, line.code): line for year, some in read_years(years, day).items() for line in some}


def list_corrections(department: int) -> list[Correction]:
    """What its next statement corrects, because lines were changed after it was told of their costs."""
    sent = [statement for statement, _minor in _list_statements(department)]
    return _corrections(department, _read_lines(list_years(), today_here()), sent) if sent else []


def _corrections(
    department: int, lines: Mapping[tuple[int, str], BudgetLine], sent: Sequence[Statement]
) -> list[Correction]:
    costs, shares = _told_before(department)
    for statement in sent:
        for each in _corrections_in(statement):
            shares[each.year, each.code] += each.minor
    found = []
    for place, minor in sorted(costs.items()):
        line = lines.get(place)
        if difference := (line.part_of(minor, department) if line else 0) - shares[place]:
            found.append(Correction(*place, line.title if line else "", difference))
    return found


def get_statement(statement_id: int) -> Statement:
    """The statement as it was sent, or NotFoundError."""
    return fetch(Statement, statement_id)


def list_claims(department: int, until: date, chosen: Collection[int] | None = None) -> list[Claim]:
    """What the department is told next: every cost on its lines up to a day, or the ``chosen`` ones.

    Shares follow the costs it was told of before, so that they sum up to its share of the line to the minor unit.
    """
    known = select(StatementBooking.leg_id).where(StatementBooking.department_id == department)
    rows = db.session.execute(select_costs().where(Booking.leg_id.not_in(known), COSTS.c.booked_on <= until)).all()
    adopted = _read_lines({row.Booking.year for row in rows}, until)
    lines = {place: line for place, line in adopted.items() if department in line.shares}
    parts = [(row.reverses_id or row.entry_id, row.Booking.year, row.Booking.line) for row in rows]
    untold = Counter[tuple[int, int, str]]()  # nothing where an entry and its reversal are both untold
    for part, row in zip(parts, rows, strict=True):
        untold[part] += row.minor
    rows = [row for part, row in zip(parts, rows, strict=True) if part[1:] in lines and untold[part]]
    rows = [row for row in rows if chosen is None or row.id in chosen]
    total, _shares = _told_before(department)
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
        before = claim.line.part_of(total[place], department)
        total[place] += claim.cost.minor
        found[at] = replace(claim, minor=claim.line.part_of(total[place], department) - before)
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
    leg_id, place = divmod(key, PLACES)
    if place >= len(PROOFS):
        raise NotFoundError
    return get_cost(leg_id), PROOFS[place]


def was_told(leg_id: int) -> bool:
    return bool(db.session.scalar(select(func.count()).where(StatementBooking.leg_id == leg_id)))


TOLD = ("year", "line", "order_id", "supplier", "invoice", "held")
ORDERED = ("year", "line", "what", "supplier", "minor")


def _values(row: object, names: Iterable[str]) -> dict[str, object]:
    return {name: getattr(row, name) for name in names}


def check_spending() -> Finding:
    """Orders, budget lines of costs and statements are as they were logged; a reversed cost left its line."""
    costs = {row.id: row for row in db.session.execute(select(COSTS))}
    bookings = {one.leg_id: one for one in db.session.scalars(select(Booking).order_by(Booking.leg_id))}
    assigned = {key: _values(one, TOLD) for key, one in bookings.items()}
    faults = compare_with_entries("The budget line of cost", assigned, "cost.assigned")
    faults += [f"Cost {key} has a budget line and is not in the books." for key in bookings if key not in costs]
    undone = {row.reverses_id for row in costs.values()}
    answered = {costs[key].reverses_id for key in bookings if key in costs}
    for key in bookings.keys() & costs.keys():
        if costs[key].entry_id in undone - answered:
            faults.append(f"Cost {key} was reversed and still counts on its budget line.")
    orders = {order.id: _values(order, ORDERED) for order in db.session.scalars(select(Order))}
    faults += compare_with_entries("Order", orders, "order.recorded")
    shares: dict[int, list[dict[str, int]]] = {}
    for one in db.session.scalars(select(StatementBooking).order_by(StatementBooking.leg_id)):
        shares.setdefault(one.statement_id, []).append({"leg_id": one.leg_id, "minor": one.minor})
    said = {int(key): after for key, after in read_afterwards(("statement.sent",))}
    for statement in db.session.scalars(select(Statement).order_by(Statement.id)):
        logged = said.get(statement.id, {"content": "", "shares": []})
        kept = sorted(logged["shares"], key=lambda share: int(share["leg_id"]))
        if (digest(statement.content), shares.get(statement.id, [])) != (logged["content"], kept):
            faults.append(f"Statement of use {statement.id} is not what was sent.")
    return Finding("budgets: orders, costs and statements as in the audit log", len(bookings) + len(orders), faults)
