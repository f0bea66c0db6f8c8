"""The figures of how the cluster stands, counted from the record."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    case,
    distinct,
    exists,
    extract,
    func,
    literal,
    or_,
    select,
    true,
)

from govern.conduct.queries import count_breaches
from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.dues.queries.accounts import list_late
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.queries.reports import closed_through, first_booked_on
from govern.insights.models import Engagement, Figure, LineAction, Threshold
from govern.insights.rules import INDICATORS, NEVER, NOTHING, Amount, Item, Measure, Often, TakingPart, action_of
from govern.kernel import clock
from govern.kernel.actor import STAFF_ROLES, Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.meetings.models import Attendance, ItemVote, Meeting
from govern.meetings.rules.lifecycle import CAME, Presence
from govern.overview.queries.search import open_with_tasks
from govern.overview.queries.year import list_budget_lines
from govern.overview.rules.costs import NAMES, Action
from govern.pending import select_item
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import valid_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category, Member
from govern.people.members.queries.composition import is_inside, list_asked, list_counting
from govern.people.members.queries.register import on_the_roll
from govern.reviews.models import Review
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.standards.queries.commitments import list_parties, list_shown
from govern.standards.queries.editions import in_force as standards_in_force
from govern.tasks.models import Goal, Task
from govern.tasks.rules import TO_DO, TaskState
from govern.voting.votes.models import Decision, Elector, Subject, Vote
from govern.voting.votes.queries.electors import TOOK_PART
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.lifecycle import BY_NUMBERS

# --- Who belongs to the cluster and who runs it: lists that are counted.

YEAR = timedelta(days=365)


def on_the_day(day: date) -> Sequence[Item]:
    return _members(day, true())


def inside(day: date) -> Sequence[Item]:
    """Those with a place inside the territory count."""
    return _members(day, is_inside(day))


def reached(day: date) -> Sequence[Item]:
    """Those with somebody who acts for them count."""
    return _members(day, exists().where(Appointment.member_id == Member.id, valid_on(day)))


def kept(day: date) -> Sequence[Item]:
    """Members of a year ago; those that still are count."""
    return _members(day - YEAR, on_the_roll(day))


def _members(day: date, counts: ColumnElement[bool]) -> Sequence[Item]:
    statement = select(Member.id, Member.name, counts).where(on_the_roll(day)).order_by(Folded(Member.name), Member.id)
    rows = db.session.execute(statement)  # NULL too is no: a member that left before its changes were recorded
    return [Item(name, int(part or 0), 1, "member", key) for key, name, part in rows]


def kinds(day: date) -> Sequence[Item]:
    """The categories with how many members each has."""
    statement = (
        select(Category.code, Category.name, func.count())
        .join(Member, Member.category_id == Category.id)
        .where(on_the_roll(day))
        .group_by(Category.code, Category.name)
        .order_by(func.count().desc(), Folded(Category.name))
    )
    return [Item(name, count, count, "category", code) for code, name, count in db.session.execute(statement)]


def public_side(day: date) -> Sequence[Item]:
    """Departments that review decisions, and members that are public bodies."""
    public = (
        select(Member.id, Member.name)
        .where(on_the_roll(day), Member.public_body.is_(True))
        .order_by(Folded(Member.name))
    )
    departments = [Item(department.name) for department in list_departments()]
    return [*departments, *(Item(name, kind="member", key=key) for key, name in db.session.execute(public))]


def board(day: date) -> Sequence[Item]:
    """The seats of the board; those that somebody holds count."""
    held = exists().where(Appointment.seat_id == Seat.id, valid_on(day))
    statement = (
        select(Seat.label, Body.id, held)
        .join(Seat.body)
        .where(Body.kind == BodyKind.BOARD)
        .order_by(Body.id, Seat.position)
    )
    return [Item(label, int(part), 1, "body", body) for label, body, part in db.session.execute(statement)]


def secretariat(day: date) -> Sequence[Item]:
    return _staff(day, valid_on(day))


def secretariat_kept(day: date) -> Sequence[Item]:
    """Those of a year ago; who is still there counts."""
    return _staff(day - YEAR, valid_on(day))


def _staff(day: date, counts: ColumnElement[bool]) -> Sequence[Item]:
    here = select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), counts)
    then = select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), valid_on(day))
    statement = select(User.name, User.id.in_(here)).where(User.id.in_(then)).order_by(Folded(User.name), User.id)
    return [Item(name, int(part)) for name, part in db.session.execute(statement)]


def offering(minimum: Any, day: date) -> Sequence[Item]:
    """The members that offer a service."""
    return [Item(name, kind="member", key=key) for key, name in list_counting(minimum, day)]


# --- What the cluster did in the year before a day: votes, meetings, tasks and goals, as lists that are counted.

GIVEN_UP = (TaskState.DECLINED, TaskState.CANCELLED)


def in_the_year(column: Any, day: date) -> ColumnElement[bool]:
    """Condition: the instant lies in the year that ends with ``day``, and is over."""
    zone = get_cluster().zone
    return and_(column >= clock.end_of_day(day - YEAR, zone), column < min(clock.now(), clock.end_of_day(day, zone)))


def _title() -> ColumnElement[str]:
    return case((Vote.confidential, str(_("Closed to others"))), else_=Decision.title)


def decided(day: date) -> Sequence[Row[int, str, str]]:
    """(vote, number, title) of the decisions of the year that were not annulled."""
    statement = select(Decision.vote_id, Decision.number, _title()).join(Vote, Vote.id == Decision.vote_id)
    counts = in_the_year(Decision.decided_at, day), Vote.annulled_at.is_(None)
    return db.session.execute(statement.where(*counts).order_by(Decision.id.desc())).all()


def decisions(day: date) -> Sequence[Item]:
    return [Item(f"{number} · {title}", kind="decision", key=number) for _vote, number, title in decided(day)]


def turnout(day: date) -> Sequence[Item]:
    """The votes of all members, without those in a meeting: of those that could vote, who did counts."""
    statement = (
        select(Decision.number, _title(), func.count().filter(TOOK_PART), func.count())
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Body, Body.id == Vote.body_id)
        .join(Elector, Elector.vote_id == Vote.id)
        .where(Body.kind == BodyKind.ASSEMBLY, Vote.room.is_(None), Elector.entitled, Elector.recused.is_(False))
        .where(in_the_year(Decision.decided_at, day))
        .group_by(Decision.id, Decision.number, Decision.title, Vote.confidential)
        .order_by(Decision.id.desc())
    )
    rows = db.session.execute(statement)
    return [Item(f"{number} · {title}", part, whole, "decision", number) for number, title, part, whole in rows]


def held(day: date) -> ColumnElement[bool]:
    """Condition: the meeting took place in the year that ends with ``day``."""
    return and_(Meeting.cancelled_at.is_(None), Meeting.called_at.is_not(None), in_the_year(Meeting.ends_at, day))


def meetings(day: date) -> Sequence[Item]:
    """The meetings of the year, by body and day: titles are for those who may read them."""
    return _meetings(day, [], lambda _row: (1, 1))


def attendance(day: date) -> Sequence[Item]:
    """The assemblies: of the members that were invited, who came counts."""
    assembly = [Body.kind == BodyKind.ASSEMBLY]
    return _meetings(day, assembly, lambda row: (row.came, row.invited))


def contacts(day: date) -> Sequence[Item]:
    """All meetings: every member that somebody came for counts."""
    return _meetings(day, [], lambda row: (row.came, row.came))


def _meetings(day: date, which: Sequence[ColumnElement[bool]], count: Any) -> Sequence[Item]:
    came = func.count(distinct(Attendance.member_id)).filter(Attendance.presence.in_(CAME))
    statement = (
        select(
            Meeting.id,
            Body.name,
            Meeting.starts_at,
            came.label("came"),
            func.count(distinct(Attendance.member_id)).label("invited"),
        )
        .join(Body, Body.id == Meeting.body_id)
        .outerjoin(Attendance, and_(Attendance.meeting_id == Meeting.id, Attendance.presence != Presence.INVITED))
        .where(held(day), *which)
        .group_by(Meeting.id, Body.name, Meeting.starts_at)
        .order_by(Meeting.starts_at.desc())
    )
    zone, found = get_cluster().zone, []
    for row in db.session.execute(statement):
        title = _("%(body)s, %(day)s", body=row.name, day=clock.local_day(row.starts_at, zone))
        part, whole = count(row)
        found.append(Item(title, part, whole, "meeting", row.id))
    return found


def groups(day: date) -> Sequence[Item]:
    """Committees; those that met count."""
    met = exists().where(Meeting.body_id == Body.id, held(day))
    statement = select(Body.id, Body.name, met).where(Body.kind == BodyKind.COMMITTEE)
    rows = db.session.execute(statement.order_by(Folded(Body.name)))
    return [Item(name, int(part), 1, "body", key) for key, name, part in rows]


def _tasks(which: ColumnElement[bool], counts: ColumnElement[bool], *, goals: bool = False) -> Sequence[Item]:
    statement = select(Task.id, Task.title, counts).where(which, Task.state.not_in(GIVEN_UP))
    if goals:
        statement = statement.where(exists().where(Goal.task_id == Task.id))
    rows = db.session.execute(statement.order_by(Task.due_on.desc(), Task.id))
    return [Item(title, int(part), 1, "task", key) for key, title, part in rows]


def due(day: date) -> ColumnElement[bool]:
    """Condition: the task was due in the year before ``day``; what is due today is not late yet."""
    return and_(Task.due_on >= day - YEAR, Task.due_on < day)


def done_tasks(day: date) -> Sequence[Item]:
    """Tasks that were due in the year; those that are done count."""
    return _tasks(due(day), Task.state == TaskState.DONE)


def own_work(day: date) -> Sequence[Item]:
    """Tasks done of those due in the year; what members and their bodies did counts, not the secretariat's part."""
    theirs = Task.member_id.is_not(None) | Task.body_id.is_not(None)
    return _tasks(due(day) & (Task.state == TaskState.DONE), theirs)


def planned_tasks(day: date) -> Sequence[Item]:
    """What is still to be done, each with its owner and its day."""
    return _tasks(Task.state.in_(TO_DO), Task.due_on >= day)


def goals(_day: date) -> Sequence[Item]:
    """Goals with a measure and a judge."""
    return _tasks(true(), true(), goals=True)


def agreed_goals(_day: date) -> Sequence[Item]:
    """Goals; those that came out of a meeting or a decision count."""
    return _tasks(true(), Task.source_kind != "", goals=True)


def judged_goals(day: date) -> Sequence[Item]:
    """Goals whose day is over; those that were judged count."""
    judged = exists().where(Goal.task_id == Task.id, Goal.met.is_not(None))
    return _tasks(Task.due_on < day, judged, goals=True)


def years(day: date) -> Sequence[Item]:
    founded = get_cluster().founded_on
    if founded is None:
        return []
    full = day.year - founded.year - ((day.month, day.day) < (founded.month, founded.day))
    return [Item(_("Year %(number)s", number=str(number))) for number in range(1, full + 1)]


# --- How far members took part in a year, and whom the secretariat should speak with.

QUARTERS = tuple(timedelta(days=days) for days in (0, 91, 182, 273))
"""Before the last day of the year: when it is asked whether dues were overdue, from the first invoice on."""
SUSPENDED = "late, and the vote is suspended"
"""Why a member with overdue dues has no vote, as the roll keeps it."""
REST = timedelta(days=180)
"""So long nobody is reminded of a member again after a talk."""


def measure(day: date) -> dict[int, TakingPart]:
    """Each member of ``day`` and how it took part in the year before. Eight statements or a few more."""
    joined = db.session.execute(select(Member.id, Member.joined_on).where(on_the_roll(day))).all()
    votes, came, did = (
        _read(statement) for statement in (_votes(day), _meetings_by_member(day), _tasks_by_member(day))
    )
    billed_since = db.session.scalar(select(func.min(Invoice.issued_on))) or date.max
    late = {on: list_late(on) for before in QUARTERS if (on := day - before) >= billed_since}
    return {
        key: TakingPart(
            votes=votes.get(key, NEVER),
            meetings=came.get(key, NEVER),
            dues=_quarters(key, since, late),
            tasks=did.get(key, NEVER),
        )
        for key, since in joined
    }


def _quarters(member: int, since: date | None, late: Mapping[date, Mapping[int, Any]]) -> Often:
    days = [on for on in late if since is None or since <= on]
    return Often(sum(member not in late[on] for on in days), len(days))


def _read(statement: Select[*tuple[Any, ...]]) -> dict[int, Often]:
    return {key: Often(int(done), int(given)) for key, done, given in db.session.execute(statement)}


def _votes(day: date) -> Select[*tuple[Any, ...]]:
    return (
        select(Elector.member_id, func.count().filter(TOOK_PART), func.count())
        .join(Vote, Vote.id == Elector.vote_id)
        .where(Elector.member_id.is_not(None), Elector.seat_id.is_(None), Elector.recused.is_(False))
        .where(or_(Elector.entitled, Elector.reason.contains(SUSPENDED)))  # who lost its vote by not paying missed it
        .where(Vote.withdrawn_at.is_(None), in_the_year(Vote.closes_at, day))
        .where(*(Vote.room.is_distinct_from(room) for room in BY_NUMBERS))
        .group_by(Elector.member_id)
    )


def _meetings_by_member(day: date) -> Select[*tuple[Any, ...]]:
    came = func.count(distinct(Attendance.meeting_id)).filter(Attendance.presence.in_(CAME))
    return (
        select(Attendance.member_id, came, func.count(distinct(Attendance.meeting_id)))
        .join(Meeting, Meeting.id == Attendance.meeting_id)
        .where(Attendance.member_id.is_not(None), Attendance.presence != Presence.INVITED, held(day))
        .group_by(Attendance.member_id)
    )


def _tasks_by_member(day: date) -> Select[*tuple[Any, ...]]:
    return (
        select(Task.member_id, func.count().filter(Task.state == TaskState.DONE), func.count())
        .where(Task.member_id.is_not(None), Task.state.not_in(GIVEN_UP), due(day))
        .group_by(Task.member_id)
    )


def find_own(actor: Actor) -> Engagement | None:
    """What was measured last of the member that ``actor`` acts for."""
    return db.session.get(Engagement, actor.member_id) if actor.member_id is not None else None


def get_falling(member_id: int) -> Engagement:
    """What was measured last of a member that somebody should speak with, or NotFoundError."""
    found = fetch(Engagement, member_id)
    if not found.falling:
        raise NotFoundError
    return found


def year_of(row: Engagement) -> TakingPart:
    """How the member took part, as it was counted."""
    return TakingPart(
        votes=Often(row.voted, row.could_vote),
        meetings=Often(row.came, row.invited),
        dues=Often(row.paid, row.asked),
        tasks=Often(row.did, row.given),
    )


def _to_talk_with(day: date) -> ColumnElement[bool]:
    rested = or_(Engagement.talked_on.is_(None), Engagement.talked_on < day - REST)
    return and_(Engagement.falling.is_(True), rested)


def list_falling(day: date) -> Sequence[Row[Engagement, str]]:
    """(what was measured, name) of the members that somebody should speak with, fewest points first."""
    statement = select(Engagement, Member.name).join(Member, Member.id == Engagement.member_id)
    return db.session.execute(
        statement.where(_to_talk_with(day)).order_by(Engagement.points, Folded(Member.name))
    ).all()


def pending_items(actor: Actor) -> Select[Any] | None:
    """Kind "engagement", for the secretariat alone: how many members take part less and less."""
    if not actor.is_staff:
        return None
    return (
        select_item("engagement", literal(0), func.count())
        .select_from(Engagement)
        .where(_to_talk_with(today_here()))
        .having(func.count() > 0)
    )


# --- Figures as they were kept, and what is asked of them.

BUDGET = "budget"
"""Kept among the figures: the year of the budget that they tell of."""
EARLIER = 24
"""Months that the page of a figure looks back."""


@dataclass(frozen=True, slots=True)
class Kept:
    """The figures of one day by name, with the thresholds; ``on``: None before the first were counted."""

    on: date | None
    amounts: Mapping[str, Amount]
    thresholds: Mapping[str, int]

    @property
    def budget(self) -> int:
        """The year of the budget that was counted, 0 before."""
        return self.amounts.get(BUDGET, NOTHING).part


def newest() -> Kept:
    rows = db.session.scalars(select(Figure).where(Figure.on == select(func.max(Figure.on)).scalar_subquery())).all()
    amounts = {row.name: Amount(row.part, row.whole) for row in rows}
    return Kept(rows[0].on if rows else None, amounts, find_thresholds())


def find_thresholds() -> Mapping[str, int]:
    return {row.name: row.least for row in db.session.scalars(select(Threshold))}


def list_earlier(name: str) -> Sequence[tuple[date, Amount]]:
    """The last figure of each month, the newest first."""
    last = func.max(Figure.on)
    month = select(last).where(Figure.name == name).group_by(extract("year", Figure.on), extract("month", Figure.on))
    statement = select(Figure).where(Figure.name == name, Figure.on.in_(month)).order_by(Figure.on.desc())
    return [(row.on, Amount(row.part, row.whole)) for row in db.session.scalars(statement.limit(EARLIER))]


# --- The budget by action, and what else money says of a cluster, as lists that are counted.


def chosen_actions() -> Mapping[str, Action]:
    """Code of a budget line -> the action that the secretariat chose for it."""
    return {row.code: row.action for row in db.session.scalars(select(LineAction))}


def list_lines(day: date) -> tuple[int, Sequence[Any]]:
    """The budget of this year, else the next one, else the last, with its year; (this year, nothing) without any."""
    for year in (day.year, day.year + 1, day.year - 1):
        if lines := list_budget_lines(year, day):
            return year, lines
    return day.year, ()


def get_line(code: str) -> str:
    """The code of a line of that budget, or NotFoundError."""
    if all(line.code != code for line in list_lines(today_here())[1]):
        raise NotFoundError
    return code


@dataclass(frozen=True, slots=True)
class OfBudget:
    """A list of the lines of that budget. ``part``: what counts of a line, given the action it serves."""

    part: Callable[[Any, Action | None], int]

    def __call__(self, day: date) -> Sequence[Item]:
        return self.of(*list_lines(day), chosen_actions())

    def of(self, year: int, lines: Sequence[Any], chosen: Mapping[str, Action]) -> Sequence[Item]:
        """Make the list from lines that were read already."""
        return [
            _line(line, year, self.part(line, action_of(line.code, line.cost, chosen)), line.minor) for line in lines
        ]


def spent_on(wanted: Action | None) -> OfBudget:
    """The lines of one action count, or those that have none."""
    return OfBudget(lambda line, action: line.minor if action is wanted else 0)


own_money = OfBudget(lambda line, _action: line.own_minor)


def next_budget(day: date) -> Sequence[Item]:
    """What is decided already for next year."""
    return [_line(line, day.year + 1, line.minor, line.minor) for line in list_budget_lines(day.year + 1, day)]


def _line(line: Any, year: int, part: int, whole: int) -> Item:
    return Item(f"{line.code} · {line.title}", part, whole, "line", f"{year}/{line.code}")


def closed_years(day: date) -> Sequence[Item]:
    """Years with entries in the books that are over; those that are closed count."""
    first, closed = first_booked_on(), closed_through()
    years = range(first.year, day.year) if first else ()
    return [Item(str(year), int(closed is not None and closed >= date(year, 12, 31))) for year in years]


def decided_for(wanted: Action | None, day: date) -> Sequence[Item]:
    """The decisions of the year that touch a budget line of this action; without one those that touch none."""
    served = _served()
    return [
        Item(f"{number} · {title}", int(_serves(served, wanted, vote)), 1, "decision", number)
        for vote, number, title in decided(day)
    ]


def worked_for(wanted: Action | None, day: date) -> Sequence[Item]:
    """The tasks given in the year that came from a vote on a budget line of this action, or from its review."""
    served, kind = _served(), Task.source_kind
    under = (kind == "agenda_item", ItemVote.item_id == Task.source_id, ItemVote.vote_id.in_(list(served)))
    of_item = select(func.max(ItemVote.vote_id)).where(*under).scalar_subquery()
    statement = (
        select(Task.id, Task.title, func.coalesce(of_item, Decision.vote_id), Review.subject_code)
        .outerjoin(Review, (kind == "review") & (Review.id == Task.source_id))
        .outerjoin(
            Decision, ((kind == "decision") & (Decision.id == Task.source_id)) | (Decision.id == Review.decision_id)
        )
        .where(in_the_year(Task.created_at, day), Task.state.not_in(GIVEN_UP))
        .order_by(Task.id.desc())
    )
    return [
        Item(title, int(_serves(served, wanted, vote, code)), 1, "task", key)
        for key, title, vote, code in db.session.execute(statement)
    ]


Served = Mapping[int, Mapping[str, Action | None]]


def _served() -> Served:
    """Vote -> the budget lines it is about, by code, each with its action."""
    chosen = chosen_actions()
    statement = (
        select(Vote.id, Subject.code, Subject.cost)
        .join(Subject, Subject.motion_id == Vote.motion_id)
        .where(Subject.kind == BUDGET_LINE)
    )
    found: dict[int, dict[str, Action | None]] = defaultdict(dict)
    for vote, code, cost in db.session.execute(statement):
        found[vote][code] = action_of(code, cost, chosen)
    return found


def _serves(served: Served, wanted: Action | None, vote: int | None, code: str | None = None) -> bool:
    """Whether what came from this vote, or from one of its lines, is for the action; None: for no action."""
    lines = served.get(vote, {}) if vote is not None else {}
    actions = {lines[code]} if code and code in lines else set(lines.values())
    return wanted in (actions or {None})


# --- Every list that a figure is counted from, by name.


class Period(StrEnum):
    """Which time a list tells of."""

    DAY = "day"
    YEAR = "year"
    BUDGET = "budget"


class Source(NamedTuple):
    """A list: what it holds, how it is counted, of which time, and who makes it for a day."""

    title: Message | str
    measure: Measure
    period: Period
    items: Callable[[date], Sequence[Item]]


def _standards(day: date) -> Sequence[Item]:
    return [Item(held.standard.title) for held in standards_in_force(day)]


def _shown(day: date) -> Sequence[Item]:
    """Of the members that each standard binds, those whose accepted evidence shows that they keep it."""
    return [
        Item(each.held.standard.title, len(each.shown), len(each.bound)) for each in list_shown(day, list_parties(day))
    ]


def _breaches(day: date) -> Sequence[Item]:
    return [Item(clause, found, found) for clause, found in count_breaches(day - YEAR, day).items()]


def _thresholds(_day: date) -> Sequence[Item]:
    """The figures of the label; those that the cluster asks something of count."""
    asked = find_thresholds()
    measured = (indicator for indicator in INDICATORS.values() if indicator.source)
    return [Item(each.name, int(each.source in asked), 1, "figure", each.source) for each in measured]


_COUNT, _SHARE, _PAID = Measure.COUNT, Measure.SHARE, Measure.MONEY_SHARE
_DAY, _YEAR, _BUDGET = Period.DAY, Period.YEAR, Period.BUDGET
SOURCES: Mapping[str, Source] = {
    "members": Source(_("Members"), _COUNT, _DAY, on_the_day),
    "kinds": Source(_("How different the members are from each other"), Measure.VARIETY, _DAY, kinds),
    "territory": Source(_("Members with a place in the territory"), _SHARE, _DAY, inside),
    "members-kept": Source(_("Members of a year ago that stayed"), _SHARE, _YEAR, kept),
    "reached": Source(_("Members with somebody who acts for them"), _SHARE, _DAY, reached),
    "public-side": Source(_("Departments and public bodies that take part"), _COUNT, _DAY, public_side),
    "board": Source(_("Seats of the board that are filled"), _SHARE, _DAY, board),
    "secretariat": Source(_("People in the secretariat"), _COUNT, _DAY, secretariat),
    "secretariat-kept": Source(_("People of the secretariat who stayed"), _SHARE, _YEAR, secretariat_kept),
    "years": Source(_("Full years since the founding"), _COUNT, _DAY, years),
    "decisions": Source(_("Decisions"), _COUNT, _YEAR, decisions),
    "turnout": Source(_("Turnout in votes of the members"), _SHARE, _YEAR, turnout),
    "meetings": Source(_("Meetings held"), _COUNT, _YEAR, meetings),
    "attendance": Source(_("Members who came to the assemblies"), _SHARE, _YEAR, attendance),
    "contacts": Source(_("Times that a member came to a meeting"), _COUNT, _YEAR, contacts),
    "groups": Source(_("Committees that met"), _COUNT, _YEAR, groups),
    "done-tasks": Source(_("Tasks done, of those due"), _SHARE, _YEAR, done_tasks),
    "own-work": Source(_("Tasks done by members and bodies"), _SHARE, _YEAR, own_work),
    "planned-tasks": Source(_("Open tasks that are not late"), _SHARE, _DAY, planned_tasks),
    "goals": Source(_("Goals with a measure and a judge"), _COUNT, _DAY, goals),
    "agreed-goals": Source(_("Goals agreed in a meeting or a vote"), _SHARE, _DAY, agreed_goals),
    "judged-goals": Source(_("Goals that were judged, of those due"), _SHARE, _DAY, judged_goals),
    "standards": Source(_("Standards in force"), _COUNT, _DAY, _standards),
    "standards-shown": Source(_("Standards shown to be kept, by accepted evidence"), _SHARE, _DAY, _shown),
    "own-money": Source(_("Part of the budget that members pay"), _PAID, _BUDGET, own_money),
    "next-budget": Source(_("Budget decided for next year"), Measure.MONEY, _DAY, next_budget),
    "closed-years": Source(_("Years with closed books"), _SHARE, _DAY, closed_years),
    "thresholds": Source(_("Figures with a threshold of your own"), _SHARE, _DAY, _thresholds),
}
OTHER = "other"
"""In the place of an action: what has none."""


def _by_action(action: Action | None) -> Mapping[str, Source]:
    name = action.value if action else OTHER
    title = NAMES[action] if action else _("Not assigned")
    return {
        f"money-{name}": Source(_("Budget: %(action)s", action=title), _PAID, _BUDGET, spent_on(action)),
        f"decisions-{name}": Source(
            _("Decisions: %(action)s", action=title), _COUNT, _YEAR, partial(decided_for, action)
        ),
        f"tasks-{name}": Source(_("Tasks: %(action)s", action=title), _COUNT, _YEAR, partial(worked_for, action)),
    }


BALANCE = {name: source for action in (*Action, None) for name, source in _by_action(action).items()}
FINDINGS = {"breaches": Source(_("Breaches that a panel has found"), _COUNT, _YEAR, _breaches)}
"""Like ``BALANCE`` it takes no threshold: more is not better."""


def list_open(actor: Actor, kind: str) -> frozenset[int]:
    """Keys of the objects of this kind that the actor may open."""
    return frozenset(db.session.scalars(open_with_tasks(actor)[kind]))


def list_sources() -> Mapping[str, Source]:
    """All of them, with a list for each service that the minima of the membership name."""
    services = {
        f"service-{minimum.id}": Source(minimum.label, _COUNT, _DAY, partial(offering, minimum))
        for minimum in list_asked()
    }
    return {**SOURCES, **BALANCE, **FINDINGS, **services}


def find_source(name: str) -> Source:
    """The list with this name, or NotFoundError."""
    found = SOURCES.get(name) or BALANCE.get(name) or FINDINGS.get(name) or list_sources().get(name)
    if found is None:
        raise NotFoundError
    return found
