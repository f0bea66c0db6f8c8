"""What a department's money was used for: what its statements have said, and what the next one will."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Row, func, select

from govern.budgets.models import Booking, Limit, Statement, StatementBooking
from govern.budgets.queries.grants import Grant, get_grant, is_contested_on, name_line
from govern.budgets.queries.plans import BudgetLine, list_years, read_shared_lines, read_years
from govern.budgets.queries.spending import find_twice, get_cost, select_costs
from govern.budgets.rules.limits import kind_of, same_cost
from govern.budgets.rules.spending import PLACES, PROOFS, USUAL, proof_key
from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.queries.bank_days import find_bank_days
from govern.finance.ledger.models import Entry, EntryCorrection, Fund, Leg, Promise
from govern.finance.ledger.queries.corrections import is_standing
from govern.finance.ledger.queries.costs import COSTS
from govern.kernel.errors import NotFoundError
from govern.overview.rules.costs import cost_key
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import papers_of
from govern.services.cluster.models import Department
from govern.services.cluster.queries import today_here


class Correction(NamedTuple):
    """What a changed line adds to the share of costs that a department was told of; below 0 what it takes back."""

    year: int
    code: str
    title: str
    minor: int


@dataclass(frozen=True, slots=True)
class Account:
    """What a department agreed and promised, in minor units; its grant; its statements, with what each charged.

    ``agreed``: its shares of the budget by year. ``marked``: what was ticked as received beyond what the books show.
    ``corrections``: for its next statement. ``stray``: costs paid from its funds for no line it shares.
    """

    grant: Grant
    agreed: Mapping[int, int]
    promised: int
    marked: int
    stray: int
    corrections: Sequence[Correction]
    statements: Sequence[tuple[Statement, int]]

    @property
    def charged(self) -> int:
        """Return what its statements have charged."""
        return sum(minor for _statement, minor in self.statements)

    @property
    def claimed(self) -> int:
        """Return what it has been charged once the corrections are made."""
        return self.charged + sum(correction.minor for correction in self.corrections)

    @property
    def department(self) -> Department:
        return self.grant.department

    @property
    def department_id(self) -> int:
        return self.department.id

    @property
    def shared_years(self) -> list[int]:
        """Return the years of the budgets in which it has a share."""
        return sorted({year for (year, _code), line in self.grant.lines.items() if self.department_id in line.payers})


@dataclass(frozen=True, slots=True)
class Claim:
    """A cost that the department was not told of yet. ``minor``: its share; ``missing``: proofs its agreement asks for.

    ``twice``: the same invoice of the same supplier is booked more than once.
    ``bank_day``: when the bank paid it. ``replaces_claimed``: it corrects a cost that is in a statement.
    """

    cost: Row[*tuple[Any, ...]]
    line: BudgetLine
    minor: int
    papers: Sequence[Attachment]
    missing: Sequence[str]
    twice: bool
    bank_day: date | None
    replaces_claimed: bool

    @property
    def line_name(self) -> str:
        return name_line(self.cost.Booking.year, self.line)

    @property
    def is_refund(self) -> bool:
        """Return whether it gives money back or reverses an entry."""
        return self.cost.minor < 0 or self.cost.reverses_id is not None

    @property
    def is_automatic(self) -> bool:
        """Return whether nobody chooses it, because it mends a cost that is claimed."""
        return self.is_refund or (self.replaces_claimed and not self.twice and not self.is_contested)

    @property
    def doubtful(self) -> bool:
        """Return whether the cost is better left for a later statement."""
        return not self.is_automatic and (bool(self.missing) or self.twice or self.is_contested)

    @property
    def is_contested(self) -> bool:
        """Return whether an objection keeps it out of statements."""
        return not self.is_refund and is_contested_on(self.line, self.cost.booked_on)


def get_account(department_id: int) -> Account:
    """Return what a department has agreed to, promised, paid and used. Raise NotFoundError for an unknown one."""
    grant = get_grant(department_id)
    promises = db.session.scalars(select(Promise).where(Promise.department_id == department_id)).all()
    statements = _list_statements(department_id)
    drawn_from_funds = db.session.execute(
        select(Booking.year, Booking.line, func.sum(COSTS.c.minor))
        .select_from(COSTS)
        .join(Fund, Fund.code == COSTS.c.fund_code)
        .outerjoin(Booking, Booking.leg_id == COSTS.c.id)
        .where(Fund.department_id == department_id)
        .group_by(Booking.year, Booking.line)
    ).all()
    shared = {place: line for place, line in grant.lines.items() if department_id in line.payers}
    ticked_as_received = sum(promise.amount_minor for promise in promises if promise.delivered_on)
    return Account(
        grant,
        agreed=grant.agreed,
        promised=sum(promise.amount_minor for promise in promises),
        marked=max(0, ticked_as_received - grant.figures_on(today_here()).paid),
        stray=sum(int(minor) for year, code, minor in drawn_from_funds if (year, code) not in shared),
        corrections=_find_corrections(department_id, grant.lines, [statement for statement, _minor in statements]),
        statements=statements,
    )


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
    return _find_corrections(department, read_shared_lines(list_years(), today_here()), sent)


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
    """Return the costs for a department's next statement with its share of each, up to a day.

    With ``chosen``, return only those, and the refunds and corrections that go with them or with earlier statements.
    """
    reported = select(StatementBooking.leg_id).where(StatementBooking.department_id == department)
    costs = db.session.execute(select_costs().where(Booking.leg_id.not_in(reported), COSTS.c.booked_on <= until)).all()
    adopted = _read_lines({cost.Booking.year for cost in costs}, until)
    shared = {place: line for place, line in adopted.items() if department in line.payers}
    costs = [cost for cost in _without_cancelled(costs) if _place_of(cost) in shared]
    spent, _charged = _sum_reported(department)
    claims = _read_claims(department, costs, shared)
    if chosen is not None:
        claims = [claim for claim in claims if claim.is_automatic or claim.cost.id in chosen]
    # Doubtful costs are likely to be left out, so they take their share last and do not change the others'.
    going = [claim for claim in claims if not claim.is_refund and (chosen is not None or not claim.doubtful)]
    claimed_places = {*spent, *(_place_of(claim.cost) for claim in going)}
    going.sort(key=lambda claim: claim.doubtful)
    # A refund waits only while nothing of its line is claimed.
    going += [claim for claim in claims if claim.is_refund and _place_of(claim.cost) in claimed_places]
    going_ids = {claim.cost.id for claim in going}
    waiting = [claim for claim in claims if chosen is None and claim.cost.id not in going_ids]
    waiting.sort(key=lambda claim: claim.is_refund)
    with_shares = []
    for claim in going + waiting:
        # Each share is the growth of the share in all costs so far, so that rounding never adds up to a difference.
        place = _place_of(claim.cost)
        before = claim.line.part_of(spent[place], department)
        spent[place] += claim.cost.minor
        with_shares.append(replace(claim, minor=claim.line.part_of(spent[place], department) - before))
    return with_shares


def _read_claims(
    department: int, costs: Sequence[Row[*tuple[Any, ...]]], lines: Mapping[tuple[int, str], BudgetLine]
) -> list[Claim]:
    """Return the costs with what proves them, and as yet without their shares."""
    keys = [proof_key(cost.id, proof) for cost in costs for proof in PROOFS]
    papers: dict[int, list[Attachment]] = defaultdict(list)
    for paper in papers_of("proof", *keys):
        papers[paper.on_id].append(paper)
    limits = db.session.scalars(
        select(Limit).where(Limit.department_id == department).order_by(Limit.from_year, Limit.id)
    ).all()
    twice = find_twice()
    bank_days = find_bank_days({cost.entry_id for cost in costs})
    replacements = _find_replacements_of_claimed(department)
    claims = []
    for cost in costs:
        line = lines[_place_of(cost)]
        present = {proof for proof in PROOFS if papers[proof_key(cost.id, proof)]}
        if cost.entry_id in bank_days:
            present.add("payment")
        claim = Claim(
            cost=cost,
            line=line,
            minor=0,
            papers=[paper for proof in PROOFS for paper in papers[proof_key(cost.id, proof)]],
            missing=_missing_proofs(cost, line, present, limits),
            twice=cost.id in twice,
            bank_day=bank_days.get(cost.entry_id),
            replaces_claimed=cost.entry_id in replacements,
        )
        claims.append(claim)
    return claims


def _find_replacements_of_claimed(department: int) -> set[int]:
    """Return the entries that replace one in a department's statements, also after several corrections."""
    claimed = select(Leg.entry_id).join(StatementBooking, StatementBooking.leg_id == Leg.id)
    claimed = claimed.where(StatementBooking.department_id == department)
    step = select(EntryCorrection.replacement_id)
    found = step.where(EntryCorrection.entry_id.in_(claimed)).cte(recursive=True)
    found = found.union(step.join(found, found.c.replacement_id == EntryCorrection.entry_id))
    return set(db.session.scalars(select(found.c.replacement_id)))


def list_refunds_without_line(since: date) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the refunds that no statement can include, on accounts whose other costs have budget lines."""
    accounts = select(Leg.account_code).join(Booking, Booking.leg_id == Leg.id)
    statement = (
        select(COSTS)
        .join(Entry, Entry.id == COSTS.c.entry_id)
        .where(COSTS.c.minor < 0, COSTS.c.booked_on >= since, is_standing())
        .where(COSTS.c.id.not_in(select(Booking.leg_id)), COSTS.c.account_code.in_(accounts))
        .order_by(COSTS.c.booked_on, COSTS.c.id)
    )
    return db.session.execute(statement).all()


def _place_of(cost: Row[*tuple[Any, ...]]) -> tuple[int, str]:
    return cost.Booking.year, cost.Booking.line


def _without_cancelled(costs: Sequence[Row[*tuple[Any, ...]]]) -> list[Row[*tuple[Any, ...]]]:
    """Leave out each cost whose reversal is among these too: the department need not hear of either."""
    alike = defaultdict(list)
    for cost in costs:
        alike[cost.entry_id, _place_of(cost), cost.minor].append(cost.id)
    cancelled: set[int] = set()
    for cost in costs:
        originals = alike[cost.reverses_id, _place_of(cost), -cost.minor]
        if originals and originals[-1] not in cancelled:
            cancelled |= {cost.id, originals.pop()}
    return [cost for cost in costs if cost.id not in cancelled]


def _missing_proofs(
    cost: Row[*tuple[Any, ...]], line: BudgetLine, attached: Collection[str], limits: Sequence[Limit]
) -> list[str]:
    """Return the papers that the department's agreement asks for, and that a cost lacks. A refund needs none."""
    if cost.reverses_id or cost.minor < 0:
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
