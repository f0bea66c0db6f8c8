"""The lists of what the cluster did in the year before a day: votes, meetings, tasks and goals."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, case, distinct, exists, func, select, true

from govern.database import Folded
from govern.extensions import db
from govern.insights.rules.figures import Item
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.meetings.models import Attendance, Meeting
from govern.meetings.rules.lifecycle import CAME, Presence
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster
from govern.tasks.models import Goal, Task
from govern.tasks.queries.tasks import COUNTS_AS_DONE, DUE_ORDER, counts_between
from govern.tasks.rules import TO_DO, TaskState
from govern.voting.votes.models import Decision, Elector, Vote
from govern.voting.votes.queries.electors import TOOK_PART

YEAR = timedelta(days=365)
GIVEN_UP = (TaskState.DECLINED, TaskState.CANCELLED)


def in_the_year(column: Any, day: date) -> ColumnElement[bool]:
    """Return the condition that an instant lies in the year that ends with ``day``, and has passed."""
    zone = get_cluster().zone
    return and_(column >= clock.end_of_day(day - YEAR, zone), column < min(clock.now(), clock.end_of_day(day, zone)))


def _title() -> ColumnElement[str]:
    """Return the title of a decision as every reader of figures may see it: a confidential one has none."""
    return case((Vote.confidential, str(_("Confidential"))), else_=Decision.title)


def read_decisions(day: date) -> Sequence[Row[int, str, str]]:
    """Return (vote id, number, title) of the decisions of the year that were not annulled."""
    statement = select(Decision.vote_id, Decision.number, _title()).join(Vote, Vote.id == Decision.vote_id)
    counts = in_the_year(Decision.decided_at, day), Vote.annulled_at.is_(None), Vote.amends_id.is_(None)
    return db.session.execute(statement.where(*counts).order_by(Decision.id.desc())).all()


def list_decisions(day: date) -> Sequence[Item]:
    return [Item(f"{number} · {title}", kind="decision", key=number) for _vote, number, title in read_decisions(day)]


def list_turnout(day: date) -> Sequence[Item]:
    """Return the assembly's votes outside meetings, each with how many voted of those that could."""
    statement = (
        select(Decision.number, _title(), func.count().filter(TOOK_PART), func.count())
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Body, Body.id == Vote.body_id)
        .join(Elector, Elector.vote_id == Vote.id)
        .where(Body.kind == BodyKind.ASSEMBLY, Vote.room.is_(None), Elector.entitled, Elector.recused.is_(False))
        .where(Decision.numbered, in_the_year(Decision.decided_at, day))
        .group_by(Decision.id, Decision.number, Decision.title, Vote.confidential)
        .order_by(Decision.id.desc())
    )
    rows = db.session.execute(statement)
    return [Item(f"{number} · {title}", part, whole, "decision", number) for number, title, part, whole in rows]


def took_place(day: date) -> ColumnElement[bool]:
    """Return the condition that a meeting took place in the year that ends with ``day``."""
    return and_(Meeting.cancelled_at.is_(None), Meeting.called_at.is_not(None), in_the_year(Meeting.ends_at, day))


def list_meetings(day: date) -> Sequence[Item]:
    """Return the meetings of the year."""
    return [replace(meeting, part=1, whole=1) for meeting in _meetings(day)]


def list_attendance(day: date) -> Sequence[Item]:
    """Return the assemblies of the year, each with how many of the invited members came."""
    return _meetings(day, Body.kind == BodyKind.ASSEMBLY)


def list_contacts(day: date) -> Sequence[Item]:
    """Return the meetings of the year, each counting for every member that came."""
    return [replace(meeting, whole=meeting.part) for meeting in _meetings(day)]


def _meetings(day: date, *which: ColumnElement[bool]) -> Sequence[Item]:
    """Return the meetings of the year, the newest first, each with the members that came out of those invited."""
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
        .where(took_place(day), *which)
        .group_by(Meeting.id, Body.name, Meeting.starts_at)
        .order_by(Meeting.starts_at.desc())
    )
    zone = get_cluster().zone
    meetings = []
    for row in db.session.execute(statement):
        # A meeting is named by its body and day, because not every reader of figures may read its title.
        title = _("%(body)s, %(day)s", body=row.name, day=clock.local_day(row.starts_at, zone))
        meetings.append(Item(title=title, part=row.came, whole=row.invited, kind="meeting", key=row.id))
    return meetings


def list_committees(day: date) -> Sequence[Item]:
    """Return the committees. Those that met in the year count."""
    met = exists().where(Meeting.body_id == Body.id, took_place(day))
    statement = select(Body.id, Body.name, met).where(Body.kind == BodyKind.COMMITTEE)
    rows = db.session.execute(statement.order_by(Folded(Body.name)))
    return [Item(name, int(part), 1, "body", key) for key, name, part in rows]


def _tasks(which: ColumnElement[bool], counts: ColumnElement[bool], *, goals: bool = False) -> Sequence[Item]:
    """Return the tasks, or only the goals, that meet ``which`` and were not given up. ``counts`` says which count."""
    statement = select(Task.id, Task.title, counts).where(which, Task.state.not_in(GIVEN_UP))
    # A shared task counts once. Its parts would also name, to those who read the figure, who has not finished.
    statement = statement.where(Task.parent_id.is_(None))
    if goals:
        statement = statement.where(exists().where(Goal.task_id == Task.id))
    rows = db.session.execute(statement.order_by(DUE_ORDER.desc(), Task.id))
    return [Item(title, int(part), 1, "task", key) for key, title, part in rows]


def was_due(day: date) -> ColumnElement[bool]:
    """Return the condition that a task was due in the year before ``day``. What is due today is not late yet."""
    return counts_between(day - YEAR, day - timedelta(days=1))


def list_done_tasks(day: date) -> Sequence[Item]:
    """Return the tasks that were due in the year. Those that are done count."""
    return _tasks(was_due(day), COUNTS_AS_DONE)


def list_own_work(day: date) -> Sequence[Item]:
    """Return the tasks that were due in the year and are done. Those of members and bodies count."""
    theirs = Task.member_id.is_not(None) | Task.body_id.is_not(None) | (Task.circle != "")
    return _tasks(was_due(day) & COUNTS_AS_DONE, theirs)


def list_planned_tasks(day: date) -> Sequence[Item]:
    """Return the tasks that are still to be done. Those that are not late count."""
    return _tasks(Task.state.in_(TO_DO), day <= DUE_ORDER)


def list_goals(_day: date) -> Sequence[Item]:
    """Return the goals, each of which has a measure and a judge."""
    return _tasks(true(), true(), goals=True)


def list_agreed_goals(_day: date) -> Sequence[Item]:
    """Return the goals. Those that came out of a meeting or a decision count."""
    return _tasks(true(), Task.source_kind != "", goals=True)


def list_judged_goals(day: date) -> Sequence[Item]:
    """Return the goals whose day is over. Those that were judged count."""
    judged = exists().where(Goal.task_id == Task.id, Goal.met.is_not(None))
    return _tasks(Task.due_on < day, judged, goals=True)
