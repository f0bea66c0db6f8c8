"""How far members took part in a year, and whom the secretariat should speak with."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, distinct, func, or_, select

from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.dues.queries.accounts import list_late
from govern.finance.invoices.models import Invoice
from govern.insights.models import Engagement
from govern.insights.queries.activity import GIVEN_UP, in_the_year, took_place, was_due
from govern.insights.rules.engagement import NEVER, Frequency, TakingPart
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.reach import MEETING_TOPIC
from govern.meetings.rules.lifecycle import CAME, Presence
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.notifications.queries import failed_to_reach
from govern.tasks.models import Task
from govern.tasks.queries.shared import TASK_TOPIC
from govern.tasks.queries.tasks import COUNTS_AS_DONE
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.electors import TOOK_PART
from govern.voting.votes.queries.reach import had_a_chance
from govern.voting.votes.rules.lifecycle import BY_NUMBERS

QUARTERS = tuple(timedelta(days=days) for days in (0, 91, 182, 273))
"""Before the last day of the year: when it is asked whether dues were overdue, from the first invoice on."""
SUSPENDED = "late, and the vote is suspended"
"""Why a member with overdue dues has no vote, as the roll keeps it."""
REST = timedelta(days=180)
"""So long nobody is reminded of a member again after a talk."""


def measure_engagement(day: date) -> dict[int, TakingPart]:
    """Return how each member of a day took part in the year before it."""
    members = db.session.execute(select(Member.id, Member.joined_on).where(on_the_roll(day))).all()
    votes = _read(_votes(day))
    meetings = _read(_meetings_by_member(day))
    tasks = _read(_tasks_by_member(day))
    # Before the first invoice nobody could be late, so those days would give every member points for nothing.
    billed_since = db.session.scalar(select(func.min(Invoice.issued_on))) or date.max
    sample_days = [day - before for before in QUARTERS]
    late_on = {on: list_late(on) for on in sample_days if on >= billed_since}
    years = {}
    for member_id, joined_on in members:
        years[member_id] = TakingPart(
            votes=votes.get(member_id, NEVER),
            meetings=meetings.get(member_id, NEVER),
            dues=_quarters(member_id, joined_on, late_on),
            tasks=tasks.get(member_id, NEVER),
        )
    return years


def _quarters(member_id: int, joined_on: date | None, late_on: Mapping[date, Mapping[int, Any]]) -> Frequency:
    """Return on how many of the sample days since it joined a member had nothing overdue."""
    days = [on for on in late_on if joined_on is None or joined_on <= on]
    punctual = [on for on in days if member_id not in late_on[on]]
    return Frequency(len(punctual), len(days))


def _read(statement: Select[*tuple[Any, ...]]) -> dict[int, Frequency]:
    return {key: Frequency(int(done), int(given)) for key, done, given in db.session.execute(statement)}


def _votes(day: date) -> Select[*tuple[Any, ...]]:
    """Select for each member in how many votes of the year it took part, and in how many it could have."""
    # A member that lost its vote by not paying has missed that vote.
    could_vote = or_(Elector.entitled, Elector.reason.contains(SUSPENDED))
    # Where only the numbers of a vote in a room were recorded, nobody knows who took part.
    has_names = [Vote.room.is_distinct_from(room) for room in BY_NUMBERS]
    return (
        select(Elector.member_id, func.count().filter(TOOK_PART), func.count())
        .join(Vote, Vote.id == Elector.vote_id)
        .where(Elector.member_id.is_not(None), Elector.seat_id.is_(None), Elector.recused.is_(False))
        .where(could_vote, had_a_chance())
        .where(Vote.withdrawn_at.is_(None), in_the_year(Vote.closes_at, day))
        .where(*has_names)
        .group_by(Elector.member_id)
    )


def _meetings_by_member(day: date) -> Select[*tuple[Any, ...]]:
    came = func.count(distinct(Attendance.meeting_id)).filter(Attendance.presence.in_(CAME))
    had_no_notice = Meeting.posted_on.is_(None) & failed_to_reach(MEETING_TOPIC, Meeting.id, Attendance.member_id)
    return (
        select(Attendance.member_id, came, func.count(distinct(Attendance.meeting_id)))
        .join(Meeting, Meeting.id == Attendance.meeting_id)
        .where(Attendance.member_id.is_not(None), Attendance.presence != Presence.INVITED, took_place(day))
        .where(or_(Attendance.presence.in_(CAME), ~had_no_notice))
        .group_by(Attendance.member_id)
    )


def _tasks_by_member(day: date) -> Select[*tuple[Any, ...]]:
    was_not_told = failed_to_reach(TASK_TOPIC, func.coalesce(Task.parent_id, Task.id), Task.member_id)
    return (
        select(Task.member_id, func.count().filter(COUNTS_AS_DONE), func.count())
        .where(Task.member_id.is_not(None), Task.state.not_in(GIVEN_UP), was_due(day))
        .where(or_(COUNTS_AS_DONE, ~was_not_told))
        .group_by(Task.member_id)
    )


def find_own(actor: Actor) -> Engagement | None:
    """Return what was last measured of the member that somebody acts for, or None."""
    if actor.member_id is None:
        return None
    return db.session.get(Engagement, actor.member_id)


def get_falling(member_id: int) -> Engagement:
    """Return what was last measured of a member that somebody should speak with, or raise NotFoundError."""
    found = fetch(Engagement, member_id)
    if not found.falling:
        raise NotFoundError
    return found


def year_of(row: Engagement) -> TakingPart:
    """Return how a member took part, from its stored counts."""
    return TakingPart(
        votes=Frequency(row.voted, row.could_vote),
        meetings=Frequency(row.came, row.invited),
        dues=Frequency(row.paid, row.asked),
        tasks=Frequency(row.did, row.given),
    )


def needs_a_talk(day: date) -> ColumnElement[bool]:
    rested = or_(Engagement.talked_on.is_(None), Engagement.talked_on < day - REST)
    return and_(Engagement.falling.is_(True), rested)


def list_falling(day: date) -> Sequence[Row[Engagement, str]]:
    """Return (what was measured, name) of the members that somebody should speak with, fewest points first."""
    statement = select(Engagement, Member.name).join(Member, Member.id == Engagement.member_id)
    return db.session.execute(statement.where(needs_a_talk(day)).order_by(Engagement.points, Folded(Member.name))).all()
