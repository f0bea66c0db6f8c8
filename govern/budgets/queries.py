"""Reads of budgets."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from fractions import Fraction
from typing import Any, NamedTuple

from sqlalchemy import Date, Row, Select, String, cast, func, literal, null, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.budgets.models import Booking, Budget, Limit, Notice, Order, Statement, StatementBooking
from govern.budgets.rules import (
    PROOFS,
    USUAL,
    AgreedLimit,
    Costed,
    Usage,
    Use,
    find_breaches,
    measure,
    part_of,
    proof_key,
    same_cost,
)
from govern.database import Instant, fetch
from govern.extensions import db
from govern.finance.ledger.queries.balances import COSTS
from govern.finance.ledger.queries.reports import list_promises
from govern.kernel.actor import SYSTEM, Actor, Role
from govern.kernel.canonical import digest
from govern.kernel.clock import local_day
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.reviews.queries import ReviewLine, states_of
from govern.reviews.rules import TICK, Effect, EffectState, SubjectEffect
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import papers_of
from govern.services.audit.queries import compare_with_entries, read_afterwards
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.decisions import took_effect, untouched
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import subjects_of
from govern.voting.votes.rules.lifecycle import SubjectDraft

# --- To which year's budget a motion belongs.

_OPENED = select(Vote.id).where(Vote.motion_id == Motion.id, Vote.opens_at.is_not(None)).exists()
_YEAR = re.compile(r"\b2\d{3}\b")


def list_years() -> Sequence[int]:
    """Every year with a budget or a draft of one, the latest first."""
    return db.session.scalars(select(Budget.year).distinct().order_by(Budget.year.desc())).all()


def find_draft(year: int) -> Motion | None:
    """The budget of a year that is being written: no vote on it has opened."""
    return db.session.scalars(_latest_motion(year).where(~_OPENED)).first()


def find_begun(year: int) -> Motion | None:
    """The same, or else the last one that was proposed for a year of which nothing is adopted."""
    adopted = select(Decision.id).join(Vote).join(Budget, Budget.motion_id == Vote.motion_id)
    adopted = adopted.where(Budget.year == year, took_effect())
    return db.session.scalars(_latest_motion(year).where(or_(~_OPENED, ~adopted.exists()))).first()


def _latest_motion(year: int) -> Select[Motion]:
    statement = select(Motion).join(Budget, Budget.motion_id == Motion.id).where(Budget.year == year)
    return statement.order_by(_OPENED, Motion.id.desc()).limit(1)


def year_of(motion: Motion) -> int:
    """The year a motion's lines belong to: that of the budget it follows, the one its title names, or its own."""
    earlier: Motion | None = motion
    while earlier is not None:
        if kept := db.session.get(Budget, earlier.id):
            return kept.year
        earlier = db.session.get(Motion, earlier.follows_id) if earlier.follows_id else None
    named = _YEAR.search(motion.title)
    return int(named[0]) if named else local_day(motion.created_at, get_cluster().zone).year


# --- The lines of a year's budget as they were adopted.

BUDGET_LINE = "budget_line"


@dataclass(frozen=True, slots=True)
class Line:
    """A line with its shares in minor units, by department; ``effect``: whether reviews leave it free to be used.

    ``number``: the decision that set it.
    """

    code: str
    title: str
    cost: str
    own_minor: int
    shares: Mapping[int, int]
    number: str
    effect: SubjectEffect

    @property
    def minor(self) -> int:
        """All shares together."""
        return self.own_minor + sum(self.shares.values())

    @property
    def held_until(self) -> datetime | None:
        """The last instant of the review that holds it, where one does and its end is known."""
        under_review = self.effect.state is EffectState.UNDER_REVIEW
        return self.effect.at - TICK if under_review and self.effect.at else None


def list_lines(year: int, day: date) -> list[Line]:
    """The lines adopted for ``year`` by ``day``; of a line decided twice the later."""
    return read_years({year}, day)[year]


def list_planned(year: int, day: date) -> list[Line]:
    """The same lines whatever reviews say of them."""
    return read_years({year}, day, reviewed=False)[year]


def read_years(years: Collection[int], day: date, *, reviewed: bool = True) -> dict[int, list[Line]]:
    """The lines of each of these years, see list_lines. ``reviewed``: ask reviews too, or else take all as free."""
    statement = (
        select(Budget.year, Subject, SubjectShare.department_id, SubjectShare.minor, Decision.id, Decision.number)
        .join(Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Budget.year.in_(years), Subject.kind == BUDGET_LINE, untouched(day))
        .order_by(Decision.id, Subject.id, SubjectShare.department_id)
    )
    found: dict[tuple[int, str], tuple[Subject, dict[int, int], int, str]] = {}
    for year, subject, department, minor, decision_id, number in db.session.execute(statement):
        place = (year, subject.code)
        if place not in found or found[place][2] != decision_id:
            found[place] = (subject, {}, decision_id, number)
        if department is not None:
            found[place][1][department] = minor
    decisions = {decision_id for _subject, _shares, decision_id, _number in found.values()}
    effects = states_of(decisions) if reviewed else dict.fromkeys(decisions, Effect())
    lines: dict[int, list[Line]] = {year: [] for year in years}
    for (year, code), (one, shares, decision_id, number) in found.items():
        effect = effects[decision_id].of(code)
        lines[year].append(Line(code, one.title, one.cost, one.own_minor, shares, number, effect))
    return lines


# --- What agreements allow in a year, and what of it a motion would break.

PUBLIC = _("Public money")


def get_limit(limit_id: int) -> Limit:
    """The limit, or NotFoundError."""
    return fetch(Limit, limit_id)


def list_limits(year: int) -> list[AgreedLimit]:
    """What holds in ``year``, that of single lines first."""
    statement = select(Limit).options(joinedload(Limit.department)).where(Limit.from_year <= year)
    return _latest_limits(db.session.scalars(statement.order_by(Limit.from_year, Limit.id)))


def _latest_limits(rows: Iterable[Limit]) -> list[AgreedLimit]:
    """Of several limits for the same the last one."""
    found = {}
    for row in rows:
        name = row.department.name if row.department else PUBLIC
        share = Fraction(row.share) if row.share else None
        held = AgreedLimit(
            row.id, row.department_id, name, row.cost, row.on_total, share, row.ceiling_minor, row.document
        )
        found[row.department_id, row.cost.casefold(), row.on_total] = held
    return sorted(found.values(), key=lambda each: (each.on_total, each.payer is None, each.name, each.cost))


def find_public_limit(motion: Motion) -> tuple[Fraction, str] | None:
    """The share of all lines together that departments may pay in the motion's year, and the document."""
    statement = select(Limit.share, Limit.document).where(
        Limit.department_id.is_(None),
        Limit.on_total,
        Limit.cost == "",
        Limit.from_year <= year_of(motion),
    )
    found = db.session.execute(statement.order_by(Limit.from_year.desc(), Limit.id.desc()).limit(1)).one_or_none()
    return (Fraction(found.share), found.document) if found and found.share else None


def measure_reviewed(line: ReviewLine) -> list[Use]:
    """The closest limit of the line under review, and those of all lines where several were decided."""
    budget = db.session.scalar(
        select(Budget).join(Vote, Vote.motion_id == Budget.motion_id).where(Vote.id == line.vote_id)
    )
    if budget is None:
        return []
    lines = [each for each in subjects_of(budget.motion_id) if each.kind == BUDGET_LINE]
    uses = measure(lines, list_limits(budget.year))
    own = [use for use in uses if use.limit.payer in {None, line.review.department_id}]
    on_line = sorted((use for use in own if use.code == line.review.subject_code), key=lambda use: not use.is_broken)
    return on_line[:1] + [use for use in own if not use.code and len(lines) > 1]


def breaches_of(motion: Motion, subjects: Sequence[SubjectDraft]) -> list[Use]:
    """The limits that the motion breaks with these subjects: on its own lines, and on all lines of its year."""
    found = breaches_in(year_of(motion), subjects)
    return [use for use in found if use.code or not _is_alone(motion, subjects)]


def _is_alone(motion: Motion, subjects: Sequence[SubjectDraft]) -> bool:
    """Whether the motion moves one line of a year without a budget: that line is no total."""
    lines = [each for each in subjects if each.kind == BUDGET_LINE]
    return (
        len(lines) == 1
        and db.session.get(Budget, motion.id) is None
        and not list_planned(year_of(motion), today_here())
    )


def breaches_in(year: int, subjects: Sequence[SubjectDraft]) -> list[Use]:
    """The same for the budget of a year."""
    if not any(each.kind == BUDGET_LINE and each.shares for each in subjects):
        return []
    return breaches_with(list_planned(year, today_here()), subjects, list_limits(year))


def breaches_with(plan: Sequence[Line], subjects: Sequence[SubjectDraft], limits: Sequence[AgreedLimit]) -> list[Use]:
    """What breaks ``limits`` once the lines of ``subjects`` take their place in the ``plan`` of a year."""
    touched: dict[str, Costed] = {each.code: each for each in subjects if each.kind == BUDGET_LINE}
    lines = {line.code: line for line in plan} | touched
    return [each for each in find_breaches(list(lines.values()), limits) if not each.code or each.code in touched]


def check_subjects(motion: Motion, subjects: Sequence[SubjectDraft], before: Sequence[SubjectDraft]) -> None:
    """RuleBrokenError with the figures of every limit that is broken, and was not broken ``before``."""
    if found := breaches_of(motion, subjects):
        known = {(each.limit.id, each.code) for each in breaches_of(motion, before)}
        said = [each.say(get_cluster().currency) for each in found if (each.limit.id, each.code) not in known]
        if said:
            raise RuleBrokenError(*said)


def check_opening(_vote: Vote, planned: Opening) -> None:
    """No vote opens on lines that break a limit: two amendments may do together what neither does alone."""
    check_subjects(planned.motion, subjects_of(planned.motion.id), ())


# --- What was ordered and spent of the lines of a year.

LINE, ORDER = "line", "order"


class Ordered(NamedTuple):
    """An order with what was billed of it; ``open_minor``: what is still promised."""

    order: Order
    billed: int

    @property
    def open_minor(self) -> int:
        """Nothing once it is ended; a bill uses up its own order and no more."""
        return 0 if self.order.ended_on else max(0, self.order.minor - self.billed)


class Place(NamedTuple):
    """A line of the budget of a year."""

    year: int
    line: Line

    @property
    def id(self) -> str:
        """How addresses name it."""
        return f"{self.year}-{self.line.code}"


def get_place(line_id: str) -> Place:
    """The line that an address names, such as ``2026-L2``, or NotFoundError."""
    year, _dash, code = line_id.partition("-")
    if year.isascii() and year.isdecimal() and len(year) == len("2026"):
        for line in list_lines(int(year), today_here()):
            if line.code == code:
                return Place(int(year), line)
    raise NotFoundError


def list_orders(year: int, code: str = "") -> list[Ordered]:
    """The orders on the lines of a year, or on one of them, in the order in which they were recorded."""
    billed = (
        select(func.coalesce(func.sum(COSTS.c.minor), 0))
        .join(Booking, Booking.leg_id == COSTS.c.id)
        .where(Booking.order_id == Order.id)
        .scalar_subquery()
    )
    statement = select(Order, billed).where(Order.year == year).order_by(Order.id)
    if code:
        statement = statement.where(Order.line == code)
    return [Ordered(order, int(minor)) for order, minor in db.session.execute(statement)]


def list_usage(year: int, lines: Sequence[Line]) -> Mapping[str, Usage]:
    """Planned, ordered and spent of each line by its code."""
    ordered: Counter[str] = Counter()
    for one in list_orders(year):
        ordered[one.order.line] += one.open_minor
    spent = (
        select(Booking.line, func.sum(COSTS.c.minor))
        .join(COSTS, COSTS.c.id == Booking.leg_id)
        .where(Booking.year == year)
        .group_by(Booking.line)
    )
    paid = {code: int(minor) for code, minor in db.session.execute(spent)}
    return {line.code: Usage(line.minor, ordered[line.code], paid.get(line.code, 0)) for line in lines}


def select_costs() -> Select[*tuple[Any, ...]]:
    """Costs on budget lines with what the books say of them, by day. ``twice``: in how many entries the invoice is."""
    other, books, answers = aliased(Booking), COSTS.alias("books"), COSTS.alias("answers")
    same = [func.lower(getattr(other, name)) == func.lower(getattr(Booking, name)) for name in ("supplier", "invoice")]
    entries = select(func.count(books.c.entry_id.distinct())).join(other, other.leg_id == books.c.id)
    undone = select(answers.c.reverses_id).where(answers.c.reverses_id.is_not(None))
    stands = books.c.reverses_id.is_(None), books.c.entry_id.not_in(undone)
    twice = entries.where(*same, Booking.invoice != "", *stands).correlate(Booking).scalar_subquery()
    costs = select(Booking, *COSTS.c, twice.label("twice")).join(COSTS, COSTS.c.id == Booking.leg_id)
    return costs.order_by(COSTS.c.booked_on, COSTS.c.id)


def list_costs(place: Place) -> Sequence[Row[*tuple[Any, ...]]]:
    """The bookings of a line, by day."""
    statement = select_costs().where(Booking.year == place.year, Booking.line == place.line.code)
    return db.session.execute(statement).all()


def get_order(order_id: int) -> Order:
    """The order, or NotFoundError."""
    return fetch(Order, order_id)


def offer_lines() -> list[tuple[str, str]]:
    """What a cost can be for: lines of three years and of open orders, each with its own."""
    today = today_here()
    years = set(range(today.year - 1, today.year + 2))
    orders: dict[tuple[int, str], list[Order]] = {}
    for order in db.session.scalars(select(Order).where(Order.ended_on.is_(None)).order_by(Order.id)):
        years.add(order.year)
        orders.setdefault((order.year, order.line), []).append(order)
    found = []
    for year, lines in read_years(sorted(years, reverse=True), today).items():
        for line in lines:
            name = f"{year} {line.code}"
            found.append((f"{LINE}:{year}-{line.code}", f"{name} {line.title}"))
            behind = orders.get((year, line.code), ())
            found += [(f"{ORDER}:{one.id}", f"{name} - {one.supplier}: {one.what}") for one in behind]
    return found


def get_cost(leg_id: int) -> Row[*tuple[Any, ...]]:
    """A cost with its Booking, which may be None; or NotFoundError."""
    statement = select(Booking, *COSTS.c).select_from(COSTS).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    found = db.session.execute(statement.where(COSTS.c.id == leg_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_links(entry_id: int) -> list[tuple[str, str]]:
    """(line, path) of what an entry's costs were for, for the page of the entry; "" for those without a line."""
    statement = select(Booking, COSTS.c.id).select_from(COSTS).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    found = db.session.execute(statement.where(COSTS.c.entry_id == entry_id).order_by(COSTS.c.id)).all()
    return [(f"{one.year} {one.line}" if one else "", f"/budgets/costs/{key}") for one, key in found]


# --- Payments on lines that were not free, and who is told of them.

TREASURER = 0
"""In the place of a department."""


class Held(NamedTuple):
    """A payment on a held line; ``told``: the departments that are told of it."""

    cost: Row[*tuple[Any, ...]]
    told: Collection[int]


def get_held(leg_id: int) -> Held:
    """The payment, or NotFoundError."""
    told = db.session.scalars(select(Notice.department_id).where(Notice.leg_id == leg_id)).all()
    if not told:
        raise NotFoundError
    return Held(get_cost(leg_id), told)


def _reads_as(actor: Actor) -> Any:
    """Whose notices wait for this role: a department's, the treasurer's, nobody's."""
    if actor.has(Role.LIAISON):
        return actor.department_id
    return TREASURER if actor.has(Role.TREASURER) else None


def find_notice(actor: Actor, leg_id: int) -> Notice | None:
    """What this role is asked to note, or None where nothing waits for it."""
    receiver = _reads_as(actor)
    notice = db.session.get(Notice, (leg_id, receiver)) if receiver is not None else None
    return notice if notice and not notice.noted_by else None


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Payments on held lines ("held_cost") that the treasurer or the department has not noted yet."""
    receiver = _reads_as(actor)
    if receiver is None:
        return None
    columns: list[Any] = [
        cast(literal("held_cost"), String).label("kind"),
        Notice.leg_id.label("object_id"),
        Booking.line.label("title"),
        COSTS.c.text.label("detail"),
        cast(null(), Instant).label("due_at"),
        cast(null(), Date).label("due_on"),
    ]
    return (
        select(*columns)
        .join(Booking, Booking.leg_id == Notice.leg_id)
        .join(COSTS, COSTS.c.id == Notice.leg_id)
        .where(Notice.department_id == receiver, Notice.noted_by == "")
    )


# --- What a department's money was used for: what it was told, and what it will be told next.


@dataclass(frozen=True, slots=True)
class Account:
    """What a department promised and paid, and what was used of its money, in minor units; its statements by day."""

    department: Department
    promised: int
    paid: int
    used: int
    statements: Sequence[tuple[Statement, int]]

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
    department, today = get_department_by_id(department_id), date.max
    promises = [one.promise for one in list_promises(SYSTEM, today) if one.promise.department_id == department_id]
    minor = select(func.coalesce(func.sum(StatementBooking.minor), 0))
    told = select(Statement, minor.where(StatementBooking.statement_id == Statement.id).scalar_subquery())
    rows = db.session.execute(told.where(Statement.department_id == department_id).order_by(Statement.id)).all()
    return Account(
        department,
        sum(one.amount_minor for one in promises),
        sum(one.amount_minor for one in promises if one.delivered_on),
        sum(int(used) for _statement, used in rows),
        [(statement, int(used)) for statement, used in rows],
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
    found = []
    for row in rows:
        place = row.Booking.year, row.Booking.line
        line = lines[place]
        held = [one for one in asked if one.from_year <= place[0] and (not one.cost or same_cost(one.cost, line.cost))]
        latest = {(one.cost.casefold(), one.on_total): one.proofs for one in held}
        wanted = set(" ".join(latest.values()).split()) or USUAL
        there = [proof for proof in PROOFS if proof_key(row.id, proof) in papers]
        has = {*there, *(["invoice"] if row.file_id else [])}
        missing = [] if row.reverses_id else [proof for proof in PROOFS if proof in wanted and proof not in has]
        shown = [papers[proof_key(row.id, proof)] for proof in there]
        found.append(Claim(row, line, 0, shown, missing, twice=row.twice > 1))
    found.sort(key=lambda claim: claim.doubtful)  # what is told first takes its share first
    for at, claim in enumerate(found):
        place = claim.cost.Booking.year, claim.line.code
        total[place] += claim.cost.minor
        share = part_of(total[place], claim.line.minor, claim.line.shares[department]) - told[place]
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


# --- What ``govern check`` verifies of orders, of what costs were for, and of statements.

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
        if (digest(statement.content), shares.get(statement.id)) != (logged["content"], kept):
            faults.append(f"Statement of use {statement.id} is not what was sent.")
    return Finding("budgets: orders, costs and statements as in the audit log", len(bookings) + len(orders), faults)
