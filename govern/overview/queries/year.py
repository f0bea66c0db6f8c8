"""The year as one list, read from the record: nothing of it is stored."""

from datetime import date, timedelta
from typing import Any

from sqlalchemy import and_, case, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import in_year
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff
from govern.finance.dues.queries.needs import waiting_for
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.models import Closing, Entry
from govern.kernel import clock
from govern.kernel.actor import STAFF_ROLES, VOTING_ROLES, Role
from govern.meetings.models import Meeting
from govern.meetings.rules.course import MinutesState
from govern.meetings.rules.planning import NOTICE_DAYS
from govern.overview import signals
from govern.overview.rules.year import Part, Topic
from govern.people.accounts.models import Appointment
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.people.members.models import Category, Member, UnitReport
from govern.people.members.queries.payers import belongs_in
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import get_cluster


def list_parts(year: int, today: date) -> list[Part]:
    """What the year consists of, by day. Three statements, four with budgets."""
    counts = db.session.execute(_counts(year, today)).one()
    assemblies = _assemblies(year)
    found = [*_money(year, counts, assemblies[0].due_on), *assemblies, *_people(year, today, counts)]
    if list_lines := signals.budget_lines.find():
        lines = list_lines(year, today)
        found.append(Part(Topic.BUDGET, date(year, 1, 1), done=bool(lines), count=len(lines)))
    return sorted(found, key=lambda part: part.due_on)


def _counts(year: int, today: date) -> Any:
    def count(*where: Any, what: Any = None) -> Any:
        return select(func.count(what) if what is not None else func.count()).where(*where).scalar_subquery()

    reported = exists().where(UnitReport.member_id == Member.id, UnitReport.year == year).correlate(Member)
    has_figure = exists().where(Category.id == Member.category_id, Category.unit != "").correlate(Member)
    has_to = Appointment.role.in_([*VOTING_ROLES, *STAFF_ROLES, Role.LIAISON])
    holds = and_(
        Appointment.valid_from <= today,
        or_(Appointment.valid_to.is_(None), Appointment.valid_to >= today),
        Appointment.ended_at.is_(None),
        Appointment.awaits.is_(None),
    )
    confirmed = select(InterestConfirmation.user_id).where(InterestConfirmation.valid_until > clock.now())
    told = and_(AuditEntry.action == "interests.confirmed", in_year(AuditEntry.at, year, get_cluster().zone))
    return select(
        count(belongs_in(year), what=Member.id).label("members"),
        count(belongs_in(year), or_(has_figure, reported), what=Member.id).label("to_report"),
        count(belongs_in(year), reported, what=Member.id).label("reported"),
        count(waiting_for(year), what=Member.id).label("unbilled"),
        count(Tariff.from_year <= year, what=Tariff.id).label("tariffs"),
        count(Assessment.year == year, what=Assessment.id).label("assessed"),
        select(func.min(Invoice.issued_on)).where(Invoice.fiscal_year == year).scalar_subquery().label("issued_on"),
        select(func.max(Closing.last_on)).where(Closing.reopened_at.is_(None)).scalar_subquery().label("closed"),
        select(func.min(Entry.booked_on)).scalar_subquery().label("first_entry"),
        count(what=InterestDuty.id).label("asked"),
        count(has_to, holds, what=Appointment.user_id.distinct()).label("people"),
        count(has_to, holds, Appointment.user_id.in_(confirmed), what=Appointment.user_id.distinct()).label("sure"),
        count(told, what=AuditEntry.user_id.distinct()).label("told"),
    )


def _money(year: int, counts: Any, assembly_on: date) -> list[Part]:
    """Dues of the year, and the accounts of the one before, which the assembly approves."""
    first, found = date(year, 1, 1), list[Part]()
    billed = bool(counts.issued_on) and not counts.unbilled
    if counts.tariffs and counts.to_report:
        done = billed or counts.reported == counts.to_report
        found.append(Part(Topic.FIGURES, first - timedelta(days=1), done, counts.reported, counts.to_report))
    if counts.tariffs:
        found.append(Part(Topic.INVOICES, first, billed, counts.members - counts.unbilled, counts.members))
    if counts.first_entry and counts.first_entry < first:
        closed = counts.closed is not None and counts.closed >= first - timedelta(days=1)
        found.append(Part(Topic.ACCOUNTS, assembly_on, closed))
    return found


def _assemblies(year: int) -> list[Part]:
    """Those of the year; one to be planned where there is none."""
    zone = get_cluster().zone
    statement = (
        select(Meeting)
        .join(Body, Body.id == Meeting.body_id)
        .where(Body.kind == BodyKind.ASSEMBLY, Meeting.cancelled_at.is_(None), in_year(Meeting.starts_at, year, zone))
        .order_by(Meeting.starts_at)
    )
    rows = db.session.scalars(statement).all()
    return [_assembly(row, zone) for row in rows] or [Part(Topic.ASSEMBLY, date(year, 12, 31), done=False)]


def _assembly(row: Meeting, zone: str) -> Part:
    on = clock.local_day(row.starts_at, zone)
    notice = timedelta(days=NOTICE_DAYS[BodyKind.ASSEMBLY])
    due_on = on if row.called_at else on - notice
    done = row.minutes_state == MinutesState.APPROVED
    return Part(Topic.ASSEMBLY, due_on, done, on=on, key=row.id, title=row.title, count=bool(row.called_at))


def _people(year: int, today: date, counts: Any) -> list[Part]:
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
    found = [Part(Topic.TERMS, first, terms == filled, filled, terms)] if terms else []
    if counts.asked and year == today.year:
        found.append(
            Part(Topic.INTERESTS, date(year, 12, 31), counts.sure == counts.people, counts.sure, counts.people)
        )
    elif counts.told:
        found.append(Part(Topic.INTERESTS, date(year, 12, 31), done=True, count=counts.told, whole=counts.told))
    return found
