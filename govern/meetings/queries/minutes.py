"""Who approves and signs minutes, and their earlier texts."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.meetings.models import (
    AgendaItem,
    Attendance,
    Correction,
    Meeting,
    MinuteVersion,
)
from govern.meetings.queries.meetings import (
    get_meeting,
    list_attendance,
)
from govern.meetings.queries.votes import list_held
from govern.meetings.rules.lifecycle import MinutesState, Outcome
from govern.meetings.rules.minutes import who_presided
from govern.people.accounts.queries.terms import list_posts_of
from govern.services.cluster.queries import today_here
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def list_undeclared_items(meeting_id: int) -> Sequence[int]:
    """Positions of the items with a vote that has opened and has led to no decision yet."""
    running = {VoteState.OPEN, VoteState.CLOSED}
    waiting = (item for vote, item in list_held(meeting_id) if state_of(vote, clock.now()) in running)
    return sorted({item.position for item in waiting if item.outcome is not Outcome.NOT_REACHED})


def count_unanswered(meeting_id: int) -> int:
    """Corrections that wait for an answer."""
    statement = select(func.count()).where(Correction.meeting_id == meeting_id, Correction.answered_at.is_(None))
    return db.session.scalars(statement).one()


# --- How minutes end: who signs them, and which meeting approves them.


@dataclass(frozen=True, slots=True)
class SigningCase:
    """Minutes with the account of who signs them, None where any chair of the body may."""

    meeting: Meeting
    signatory: int | None


def get_signing(meeting_id: int) -> SigningCase:
    """The meeting with who signs its minutes, or NotFoundError."""
    meeting = get_meeting(meeting_id)
    return SigningCase(meeting, find_signatory(list_attendance(meeting_id)))


def find_signatory(lines: Sequence[Attendance]) -> int | None:
    """The account of who presided; None where nobody is noted, or that one holds no post any more."""
    presided = who_presided(lines)
    signs = presided is not None and presided.user_id and list_posts_of(presided.user_id, today_here())
    return presided.user_id if presided and signs else None


def list_deciding(meeting: Meeting) -> Sequence[Meeting]:
    """Later meetings of the body that have begun and may approve these minutes, the last first; three at most."""
    statement = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at > meeting.starts_at,
        Meeting.starts_at <= clock.now(),
        Meeting.called_at.is_not(None),
        Meeting.cancelled_at.is_(None),
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at.desc()).limit(3)).all()


def list_to_approve(meeting: Meeting) -> Sequence[Meeting]:
    """Circulated minutes of earlier meetings of the body, which this one may approve; the oldest first."""
    statement = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at < meeting.starts_at,
        Meeting.minutes_state == MinutesState.CIRCULATED,
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at)).all()


# --- Every text that was typed under an agenda item.


def list_versions(item_id: int) -> Sequence[MinuteVersion]:
    """Newest first."""
    statement = select(MinuteVersion).where(MinuteVersion.item_id == item_id).order_by(MinuteVersion.id.desc())
    return db.session.scalars(statement).all()


def get_version(item_id: int, version_id: int) -> MinuteVersion:
    """One of them, or NotFoundError."""
    found = db.session.get(MinuteVersion, version_id)
    if found is None or found.item_id != item_id:
        raise NotFoundError
    return found


def list_set_aside(items: Collection[AgendaItem]) -> list[tuple[int, str]]:
    """(position, writer) where the last text that somebody typed under an item does not stand in its minutes."""
    by_key = {item.id: item for item in items}
    statement = select(MinuteVersion).where(MinuteVersion.item_id.in_(by_key)).order_by(MinuteVersion.id)
    last = {version.item_id: version for version in db.session.scalars(statement)}
    return [(by_key[key].position, each.by) for key, each in last.items() if each.text not in by_key[key].minute]
