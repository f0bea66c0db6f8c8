"""The demo story, and as many more rows as wanted of everything that some page lists."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from sqlalchemy import func, insert, select

from bench.browser import Person
from bench.material import sign_in
from govern.extensions import db
from govern.finance.dues.actions.accounts import store_open_items
from govern.finance.dues.models import Assessment, OpenItem, Payment, UnitDeclaration
from govern.finance.dues.queries.accounts import open_on
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.ledger.actions.posting import post_entry
from govern.finance.ledger.rules.chart import BANK, RECEIVABLES
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.models import AgendaItem, Meeting
from govern.people.accounts.models import Appointment, User
from govern.people.members.models import Member, UnitReport
from govern.reviews.models import Review
from govern.services.audit.actions import record, seal
from govern.tasks.models import Task, TaskEvent
from govern.voting.votes.models import Decision, Motion, Vote
from tests.support.long_story.seed import seed_long_story

PERSONAS = {
    "secretariat": (Capacity.STAFF, Role.SECRETARIAT),
    "delegate": (Capacity.MEMBER, Role.DELEGATE),
    "liaison": (Capacity.LIAISON, Role.LIAISON),
    "treasurer": (Capacity.OFFICE, Role.TREASURER),
}
BETWEEN_MEETINGS = timedelta(days=91)
Each = Callable[[int], Any]


@dataclass
class Story:
    """The demo with people of several roles signed in; ``rows`` more of everything have been added so far."""

    people: dict[str, Person] = field(default_factory=dict)
    rows: int = 0

    def grow(self, rows: int) -> None:
        """Add until there are ``rows`` more of everything than the story has; commits."""
        first, count = self.rows + 1, rows - self.rows
        self.rows = rows
        _add(first, count)
        db.session.commit()
        # On a running server the worker keeps the log sealed.
        while seal():
            db.session.commit()
        db.session.commit()


def tell() -> Story:
    """Seed the demo and sign one person of each role in; commits."""
    seed_long_story()
    story = Story()
    for name, (kind, role) in PERSONAS.items():
        wanted = select(Appointment.user_id).where(Appointment.kind == kind, Appointment.role == role)
        user = db.session.scalars(wanted.order_by(Appointment.id).limit(1)).one()
        story.people[name] = sign_in([user])[0]
    db.session.commit()
    return story


def _add(first: int, count: int) -> None:
    numbers = range(first, first + count)
    members = _copies(Member, numbers, code=lambda n: f"B{n:05}", name=lambda n: f"Further member {n}")
    users = _copies(User, numbers, email=lambda n: f"further{n}@example.org", name=lambda n: f"Further person {n}")
    of = {name: dict(zip(numbers, keys, strict=True)) for name, keys in (("member", members), ("user", users))}
    role = select(Appointment).where(Appointment.kind == Capacity.MEMBER, Appointment.role == Role.DELEGATE)
    _copies(Appointment, numbers, role, user_id=of["user"].get, member_id=of["member"].get)
    motions = dict(zip(numbers, _copies(Motion, numbers, title=lambda n: f"Further motion {n}"), strict=True))
    # The first decisions of the demo were taken on paper, and have no count to copy.
    is_counted = Decision.result_hash != ""
    decided = select(Vote).join(Decision, Decision.vote_id == Vote.id).where(is_counted)
    votes = dict(zip(numbers, _copies(Vote, numbers, decided, motion_id=motions.get), strict=True))
    decisions = _copies(
        Decision,
        numbers,
        select(Decision).where(is_counted),
        number=lambda n: f"1990-{n:04}",
        year=lambda _n: 1990,
        sequence=lambda n: n,
        vote_id=votes.get,
        title=lambda n: f"Further decision {n}",
    )
    _copies(Review, numbers, decision_id=dict(zip(numbers, decisions, strict=True)).get)
    own = db.session.scalars(select(Member.id).order_by(Member.id).limit(1)).one()
    meetings = dict(zip(numbers, _meetings(numbers), strict=True))
    items = dict(zip(numbers, _copies(AgendaItem, numbers, meeting_id=meetings.get), strict=True))
    minuted = select(Task).where(Task.source_kind == "agenda_item")
    tasks = _copies(
        Task,
        numbers,
        minuted,
        title=lambda n: f"Further task {n}",
        member_id=lambda n: own if n % 2 else None,
        source_id=items.get,
    )
    _copies(TaskEvent, numbers, task_id=dict(zip(numbers, tasks, strict=True)).get)
    _figures(members)
    _books(numbers, of["member"])
    for member_id in members:
        record(SYSTEM, "member.added", "member", member_id)


def _meetings(numbers: range) -> list[int]:
    """Meetings of earlier times, a few in each year."""
    first = db.session.scalars(select(Meeting).order_by(Meeting.id).limit(1)).one()
    return _copies(
        Meeting,
        numbers,
        title=lambda n: f"Further meeting {n}",
        starts_at=lambda n: first.starts_at - n * BETWEEN_MEETINGS,
        ends_at=lambda n: first.ends_at - n * BETWEEN_MEETINGS,
    )


def _figures(members: list[int]) -> None:
    """Give the further members the figures of the one they are copies of, so that a tariff can work out their dues."""
    original = select(func.min(Member.id)).scalar_subquery()
    for model in (UnitReport, UnitDeclaration):
        for key in db.session.scalars(select(model.id).where(model.member_id == original)).all():
            _copies(model, range(len(members)), select(model).where(model.id == key), member_id=lambda n: members[n])


def _books(numbers: range, member_of: dict[int, int]) -> None:
    """An assessment, an invoice in one part and a payment for each further member, booked."""
    like = db.session.scalars(select(Invoice).order_by(Invoice.id).limit(1)).one()
    year, currency, minor, day = like.fiscal_year, like.currency, like.amount_minor, like.issued_on
    entries = {n: _booked(member_of[n], minor, currency) for n in numbers}
    _copies(Assessment, numbers, member_id=member_of.get, year=lambda _n: year)
    invoices = _copies(
        Invoice,
        numbers,
        number=lambda n: f"B-{n:05}",
        sequence=lambda n: 100_000 + n,
        member_id=member_of.get,
        entry_id=entries.get,
    )
    _copies(Instalment, numbers, invoice_id=dict(zip(numbers, invoices, strict=True)).get)
    _copies(Payment, numbers, member_id=member_of.get, entry_id=entries.get, received_on=lambda _n: day)


def leave_open(count: int) -> None:
    """Give the members, in turn, further invoices until so many are open; their due days spread over a year."""
    members, today = db.session.scalars(select(Member.id)).all(), clock.now().date()
    first = db.session.scalars(select(func.max(Invoice.id))).one()
    there = select(func.count(OpenItem.invoice_id.distinct())).where(open_on(today))
    numbers = range(first, first + count - db.session.scalars(there).one())
    keys = _copies(
        Invoice,
        numbers,
        number=lambda n: f"O-{n:05}",
        sequence=lambda n: 200_000 + n,
        member_id=lambda n: members[n % len(members)],
    )
    _copies(Instalment, numbers, invoice_id=lambda n: keys[n - first], due_on=lambda n: today - timedelta(days=n % 365))
    store_open_items(members)
    db.session.commit()


def _booked(member: int, minor: int, currency: str) -> int:
    legs = [LegDraft(BANK, minor), LegDraft(RECEIVABLES, -minor, member)]
    day = (clock.now() - timedelta(days=30)).date()
    return post_entry(SYSTEM, booked_on=day, text="Further", source="bench", currency=currency, legs=legs).id


def _copies(model: Any, numbers: range, like: Any = None, **each: Each) -> list[int]:
    """Rows like the first one of ``like`` (of the table by default) but for the columns in ``each``; their keys."""
    mapper: Any = model.__mapper__
    key = mapper.primary_key[0].name
    wanted: Any = select(model) if like is None else like
    found = db.session.scalars(wanted.order_by(getattr(model, key)).limit(1)).one()
    same = {column.key: getattr(found, column.key) for column in mapper.column_attrs if column.key != key}
    rows = [same | {name: make(n) for name, make in each.items()} for n in numbers]
    if not rows:
        return []
    statement = insert(model).returning(getattr(model, key), sort_by_parameter_order=True)
    return list(db.session.scalars(statement, rows))
