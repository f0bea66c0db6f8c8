"""What the cluster did in the year before a day: votes, meetings, tasks and goals, as lists that are counted."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, case, distinct, exists, func, select, true

from govern.bodies.models import Body
from govern.bodies.rules import BodyKind
from govern.cluster.queries import get_cluster
from govern.extensions import db
from govern.insights.queries.members import YEAR
from govern.insights.rules.figures import Item
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.meetings.queries import Attendance, Meeting
from govern.meetings.rules import CAME, Presence
from govern.tasks.queries import Goal, Task
from govern.tasks.rules import TO_DO, TaskState
from govern.votes.queries import Decision, Elector, Vote
from govern.votes.queries.own import TOOK_PART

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
    """The decisions of the year."""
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
    zone = get_cluster().zone
    return [_meeting(row, zone, *count(row)) for row in db.session.execute(statement)]


def _meeting(row: Any, zone: str, part: int, whole: int) -> Item:
    title = _("%(body)s, %(day)s", body=row.name, day=clock.local_day(row.starts_at, zone))
    return Item(title, part, whole, "meeting", row.id)


def groups(day: date) -> Sequence[Item]:
    """Committees; those that met count."""
    met = exists().where(Meeting.body_id == Body.id, held(day))
    statement = select(Body.id, Body.name, met).where(Body.kind == BodyKind.COMMITTEE)
    rows = db.session.execute(statement.order_by(Body.name))
    return [Item(name, int(part), 1, "body", key) for key, name, part in rows]


def _tasks(which: ColumnElement[bool], counts: ColumnElement[bool], *, goals: bool = False) -> Sequence[Item]:
    is_goal = exists().where(Goal.task_id == Task.id)
    statement = select(Task.id, Task.title, counts).where(which, Task.state.not_in(GIVEN_UP))
    if goals:
        statement = statement.where(is_goal)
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
    """The full years since the cluster was founded."""
    founded = get_cluster().founded_on
    if founded is None:
        return []
    full = day.year - founded.year - ((day.month, day.day) < (founded.month, founded.day))
    return [Item(_("Year %(number)s", number=str(number))) for number in range(1, full + 1)]
