"""The year as the record shows it: its steps, its books, and what each member gave and had."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import and_, case, exists, func, or_, select, true
from sqlalchemy.orm import aliased

from govern.database import in_year
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff
from govern.finance.dues.queries.pending import waiting_for
from govern.finance.dues.queries.statements import Heading, Statement, get_statement
from govern.finance.dues.queries.tariffs import find_share
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules import OPENING, Sender
from govern.finance.ledger.models import Closing, Entry
from govern.finance.ledger.queries.balances import Balance
from govern.finance.ledger.queries.reports import (
    Position,
    Span,
    balance_sheets,
    closed_through,
    income_elsewhere,
    list_lines,
    owed_by_member,
    year_balance,
)
from govern.finance.ledger.rules import AccountKind
from govern.kernel import clock
from govern.kernel.actor import STAFF_ROLES, VOTING_ROLES, Role
from govern.meetings.models import Meeting
from govern.meetings.queries.lists import attendance
from govern.meetings.rules.lifecycle import MinutesState
from govern.overview import signals
from govern.overview.rules import Topic, YearPart
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.signed_in import agreed_on
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.people.members.models import Category, Member, UnitReport
from govern.people.members.queries.membership import belongs_in
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import get_cluster
from govern.tasks.queries import tasks_done
from govern.voting.votes.queries.lists import participation

# --- The year as one list, read from the record: nothing of it is stored.


def list_parts(year: int, today: date) -> list[YearPart]:
    """What the year consists of, by day. Three statements, four with budgets."""
    counts = db.session.execute(_counts(year, today)).one()
    assemblies = _assemblies(year)
    found = [*_money(year, counts, assemblies[0].due_on), *assemblies, *_people(year, today, counts)]
    if list_lines := signals.budget_lines.find():
        lines, due_on = list_lines(year, today), date(year, 1, 1)
        if lines or due_on >= _founded_on(counts.begun_at):
            found.append(YearPart(Topic.BUDGET, due_on, done=bool(lines), count=len(lines)))
    return sorted(found, key=lambda part: part.due_on)


def _founded_on(begun_at: datetime | None) -> date:
    """The day of the founding; where nobody gave it, that of the first entry in the log."""
    cluster = get_cluster()
    return cluster.founded_on or (clock.local_day(begun_at, cluster.zone) if begun_at else date.min)


def _counts(year: int, today: date) -> Any:
    def count(*where: Any, what: Any = None) -> Any:
        return select(func.count(what) if what is not None else func.count()).where(*where).scalar_subquery()

    reported = exists().where(UnitReport.member_id == Member.id, UnitReport.year == year).correlate(Member)
    has_figure = exists().where(Category.id == Member.category_id, Category.unit != "").correlate(Member)
    has_to = Appointment.role.in_([*VOTING_ROLES, *STAFF_ROLES, Role.LIAISON])
    holds = agreed_on(today)
    confirmed = select(InterestConfirmation.user_id).where(InterestConfirmation.valid_until > clock.now())
    told = and_(AuditEntry.action == "interests.confirmed", in_year(AuditEntry.at, year, get_cluster().zone))
    return select(
        select(AuditEntry.at).order_by(AuditEntry.id).limit(1).scalar_subquery().label("begun_at"),
        count(belongs_in(year), what=Member.id).label("members"),
        count(belongs_in(year), or_(has_figure, reported), what=Member.id).label("to_report"),
        count(belongs_in(year), reported, what=Member.id).label("reported"),
        count(waiting_for(year), what=Member.id).label("unbilled"),
        count(Tariff.from_year <= year, what=Tariff.id).label("tariffs"),
        count(Assessment.year == year, what=Assessment.id).label("assessed"),
        select(func.min(Invoice.issued_on))
        .where(Invoice.fiscal_year == year, Invoice.kind != OPENING)
        .scalar_subquery()
        .label("issued_on"),
        select(func.max(Closing.last_on)).where(Closing.reopened_at.is_(None)).scalar_subquery().label("closed"),
        select(func.min(Entry.booked_on)).scalar_subquery().label("first_entry"),
        count(what=InterestDuty.id).label("asked"),
        count(has_to, holds, what=Appointment.user_id.distinct()).label("people"),
        count(has_to, holds, Appointment.user_id.in_(confirmed), what=Appointment.user_id.distinct()).label("sure"),
        count(told, what=AuditEntry.user_id.distinct()).label("told"),
    )


def _money(year: int, counts: Any, assembly_on: date) -> list[YearPart]:
    """Dues of the year, and the accounts of the one before, which the assembly approves."""
    first, found = date(year, 1, 1), list[YearPart]()
    billed = bool(counts.issued_on) and not counts.unbilled
    if counts.tariffs and counts.to_report:
        done = billed or counts.reported == counts.to_report
        found.append(YearPart(Topic.FIGURES, first - timedelta(days=1), done, counts.reported, counts.to_report))
    if counts.tariffs:
        found.append(YearPart(Topic.INVOICES, first, billed, counts.members - counts.unbilled, counts.members))
    if counts.first_entry and counts.first_entry < first:
        closed = counts.closed is not None and counts.closed >= first - timedelta(days=1)
        found.append(YearPart(Topic.ACCOUNTS, assembly_on, closed))
    return found


def _assemblies(year: int) -> list[YearPart]:
    """Those of the year; one to be planned where there is none."""
    zone = get_cluster().zone
    statement = (
        select(Meeting)
        .join(Body, Body.id == Meeting.body_id)
        .where(Body.kind == BodyKind.ASSEMBLY, Meeting.cancelled_at.is_(None), in_year(Meeting.starts_at, year, zone))
        .order_by(Meeting.starts_at)
    )
    rows = db.session.scalars(statement).all()
    return [_assembly(row, zone) for row in rows] or [YearPart(Topic.ASSEMBLY, date(year, 12, 31), done=False)]


def _assembly(row: Meeting, zone: str) -> YearPart:
    on = clock.local_day(row.starts_at, zone)
    notice = timedelta(days=row.body.notice_days)
    due_on = on if row.called_at else on - notice
    done = row.minutes_state == MinutesState.APPROVED
    return YearPart(Topic.ASSEMBLY, due_on, done, on=on, key=row.id, title=row.title, count=bool(row.called_at))


def _people(year: int, today: date, counts: Any) -> list[YearPart]:
    """Terms of seats that end in the year, and the yearly confirmations of interests."""
    later, last = aliased(Appointment), func.coalesce(Appointment.valid_to, Appointment.term_to)
    followed = exists().where(later.seat_id == Appointment.seat_id, later.valid_from > Appointment.valid_from)
    ending = and_(Appointment.seat_id.is_not(None), Appointment.ended_at.is_(None), in_year(last, year, ""))
    statement = select(
        func.count(Appointment.seat_id.distinct()),
        func.count(case((followed, Appointment.seat_id)).distinct()),
        func.min(last),
    ).where(ending)
    terms, filled, first = db.session.execute(statement).one()
    found = [YearPart(Topic.TERMS, first, terms == filled, filled, terms)] if terms else []
    if counts.asked and year == today.year:
        found.append(
            YearPart(Topic.INTERESTS, date(year, 12, 31), counts.sure == counts.people, counts.sure, counts.people)
        )
    elif counts.told:
        found.append(YearPart(Topic.INTERESTS, date(year, 12, 31), done=True, count=counts.told, whole=counts.told))
    return found


# --- The books of a year as the assembly and its auditors read them, out of ledger, register and billing.


@dataclass(frozen=True, slots=True)
class Booked:
    """An account with what was booked on it in the year. ``sign``: -1 where credits make it grow."""

    account: Balance
    sign: int
    lines: Sequence[Any]


@dataclass(frozen=True, slots=True)
class YearPaper:
    """Everything of a year until ``last``, in minor units of ``currency``; rows as the queries of the ledger give them.

    ``owed``: (member, what it owes; below 0 its credit).
    """

    year: int
    last: date
    currency: str
    closed: bool
    sender: Sender
    balances: Sequence[Balance]
    sheet: dict[AccountKind, list[Position]]
    budget: Sequence[Any]
    elsewhere: Sequence[Any]
    owed: Sequence[Any]
    booked: Sequence[Booked]


def list_budget_lines(year: int, day: date) -> Sequence[Any]:
    """The budget of a year as it stood on a day; nothing in an installation without budgets."""
    list_planned = signals.budget_lines.find()
    return list_planned(year, day) if list_planned else []


def read_year(year: int, today: date, result: str) -> YearPaper:
    """The year until its end or ``today``; ``result``: what the balance sheet calls the result of the year."""
    last, currency = min(date(year, 12, 31), today), get_cluster().currency
    span, through = Span(date(year, 1, 1), last), closed_through()
    balances = [row for row in year_balance(last) if row.currency == currency]
    lines: dict[str, list[Any]] = defaultdict(list)
    for line in list_lines(span):
        if line.currency == currency:
            lines[line.account_code].append(line)
    return YearPaper(
        year=year,
        last=last,
        currency=currency,
        closed=through is not None and through >= date(year, 12, 31),
        sender=sender_on(last),
        balances=balances,
        sheet=balance_sheets(balances, result).get(currency, {}),
        budget=list_budget_lines(year, last),
        elsewhere=income_elsewhere(span),
        owed=owed_by_member(last),
        booked=[
            Booked(row, 1 if row.kind in {AccountKind.ASSET, AccountKind.EXPENSE} else -1, lines[row.code])
            for row in balances
            if row.code
        ],
    )


# --- What a member gave to the cluster in a year, and what it had of it.


@dataclass(frozen=True, slots=True)
class Contribution:
    """A member's year. Pairs are (how many, of how many); amounts in minor units of ``currency``.

    ``sums``: what it owes more by the lines of its statement under each heading, below 0 less.
    """

    year: int
    currency: str
    statement: Statement
    sums: Counter[Heading]
    relieved_minor: int
    weight: int
    votes: tuple[int, int]
    meetings: tuple[int, int]
    excused: int
    tasks: tuple[int, int]


def get_contribution(member: Member, year: int) -> Contribution:
    """The year until today, or the whole of a past one."""
    cluster = get_cluster()
    first, last = date(year, 1, 1), date(year, 12, 31)
    since, until = clock.start_of_day(first, cluster.zone), clock.end_of_day(last, cluster.zone)
    statement = get_statement(member, first, min(last, max(first, clock.today(cluster.zone))))
    share = find_share(member.id, year)
    votes = participation(member.id, since, until).subquery("votes")
    came = attendance(member.id, since, until).subquery("meetings")
    tasks = tasks_done(member.id, first, last).subquery("tasks")
    columns = (votes.c.done, votes.c.given, came.c.done, came.c.given, tasks.c.done, tasks.c.given, came.c.excused)
    together = votes.join(came, true()).join(tasks, true())  # one row each
    row = db.session.execute(select(*columns).select_from(together)).one()
    sums = Counter[Heading]()
    for line, _balance in statement.movements:
        sums[line.heading] += line.minor
    return Contribution(
        year=year,
        currency=cluster.currency,
        statement=statement,
        sums=sums,
        relieved_minor=share.assessment.relieved_minor if share else 0,
        weight=share.votes if share else 0,
        votes=(row[0], row[1]),
        meetings=(row[2], row[3]),
        excused=row[6],
        tasks=(row[4], row[5]),
    )


def holds_amounts() -> bool:
    return any(db.session.scalar(select(model.id).limit(1)) is not None for model in (Entry, Tariff))
