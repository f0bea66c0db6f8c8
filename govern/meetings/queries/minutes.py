"""What minutes consist of, who approves and signs them, and their earlier texts."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.meetings.models import (
    ActionItem,
    AgendaItem,
    Attendance,
    Correction,
    Meeting,
    MinuteVersion,
    Objection,
)
from govern.meetings.queries.meetings import (
    Minutes,
    agreed_by_item,
    get_meeting,
    list_attendance,
    list_corrections,
    list_items,
    list_with_movements,
    objections_of,
)
from govern.meetings.rules.lifecycle import MinutesState, Outcome
from govern.meetings.rules.minutes import minutes_hash, who_presided
from govern.people.accounts.queries.terms import list_posts_of
from govern.services.audit.queries import compare_with_entries
from govern.services.cluster.queries import today_here
from govern.voting.votes.queries.votes import VoteDetail, list_embedded
from govern.voting.votes.rules.lifecycle import VoteState

# --- What approved minutes consist of, and whether they still do.

IN_ATTENDANCE = ("name", "organisation", "presence")
IN_AGREED = ("task_id", "title", "owner", "due_on")
IN_CORRECTION = ("item_id", "by", "text", "at", "accepted", "answer", "answered_by", "answered_at")


def content_of(meeting: Meeting) -> dict[str, object]:
    """The canonical content of the minutes: what the hash of approved minutes is taken of."""
    items = list_items(meeting.id)
    keys = [item.id for item in items]
    agreed, objections = agreed_by_item(keys), objections_of(keys)
    votes = list_embedded({item.vote_id for item in items if item.vote_id is not None})
    decisions = {key: _decision(vote.sheet, meeting.approved_at) for key, vote in votes.items()}
    attendance = list_with_movements(meeting.id)
    told = [
        _item(item, decisions.get(item.vote_id or 0), agreed.get(item.id, ()))
        | _more(item, objections.get(item.id, ()))
        for item in items
    ]
    return _content(meeting, told, attendance, list_corrections(meeting.id))


def is_altered(found: Minutes) -> bool:
    """Whether approved minutes no longer say what was approved; looks at what the page has read. No statement."""
    meeting = found.meeting
    if meeting.minutes_state is not MinutesState.APPROVED:
        return False
    told = [
        _item(line.item, _decision(line.vote, meeting.approved_at), line.agreed)
        | _more(line.item, found.objections.get(line.item.id, ()))
        for line in found.lines
    ]
    content = _content(meeting, told, found.attendance, found.corrections)
    return minutes_hash(content) != meeting.minutes_hash


def _content(
    meeting: Meeting,
    items: Sequence[dict[str, object]],
    attendance: Sequence[Attendance],
    corrections: Sequence[Correction],
) -> dict[str, object]:
    return _ending(meeting) | {
        "meeting": meeting.id,
        "body": meeting.body_id,
        "title": meeting.title,
        "place": meeting.place_in_minutes,
        "mode": meeting.mode,
        "starts_at": meeting.starts_at,
        "ends_at": meeting.ends_at,
        "called_at": meeting.called_at,
        "circulated_at": meeting.circulated_at,
        "corrections_until": meeting.corrections_until,
        "approved_at": meeting.approved_at,
        "approved_by": meeting.approved_by,
        "attendance": [_person(row) for row in attendance],
        "items": items,
        "corrections": [_plain(row, IN_CORRECTION) for row in corrections if not row.addendum],
    }


def _ending(meeting: Meeting) -> dict[str, object]:
    """What earlier minutes do not have stands here only where there is some, so that they keep their hash."""
    more: dict[str, object] = {"ended_at": meeting.ended_at, "approved_in": meeting.approved_in_id}
    more |= {"recorded": meeting.recorded or None}
    return _statement(meeting) | {name: value for name, value in more.items() if value is not None}


def _person(row: Attendance) -> dict[str, object]:
    moved = {"movements": [{"at": each.at, "here": each.here} for each in row.movements]} if row.movements else {}
    return _plain(row, IN_ATTENDANCE) | moved | ({"duty": row.duty} if row.duty else {})


def _decision(vote: VoteDetail | None, approved_at: datetime | None) -> dict[str, str] | None:
    """What is declared later belongs to the meeting that took up an item which this one had not reached."""
    decision = vote.decision if vote else None
    if decision is None or (approved_at is not None and decision.declared_at > approved_at):
        return None
    return {"number": decision.number, "result_hash": decision.result_hash}


def _statement(meeting: Meeting) -> dict[str, object]:
    """Nothing where it was not read, so that minutes approved before keep their hash."""
    read_at = meeting.statement_read_at
    return {"statement": meeting.statement, "statement_read_at": read_at} if read_at is not None else {}


def _more(item: AgendaItem, objections: Sequence[Objection]) -> dict[str, object]:
    """What few items have; where it is missing the content reads as it did before these were kept."""
    objected: dict[str, object] = (
        {"objections": [{"by": each.by, "at": each.at} for each in objections]} if objections else {}
    )
    late: dict[str, object] = {"agreed_by": item.agreed_by} if item.agreed_by else {}
    return objected | late | ({"outcome": item.outcome} if item.outcome else {})


def _plain(row: Attendance | Correction | ActionItem, names: Sequence[str]) -> dict[str, object]:
    return {name: getattr(row, name) for name in names}


def _item(item: AgendaItem, decision: dict[str, str] | None, agreed: Sequence[ActionItem]) -> dict[str, object]:
    return {
        "position": item.position,
        "title": item.title,
        "purpose": item.purpose,
        "kind": item.kind,
        "minute": item.minute,
        "vote": item.vote_id,
        "decision": decision,
        "agreed": [_plain(row, IN_AGREED) for row in agreed],
    }


def list_undeclared_items(meeting_id: int) -> Sequence[int]:
    """Positions of the items whose vote was not withdrawn and has led to no decision yet."""
    items = list_items(meeting_id)
    votes = list_embedded({item.vote_id for item in items if item.vote_id is not None})
    ended = {VoteState.DECLARED, VoteState.WITHDRAWN}
    waiting = {vote_id for vote_id, vote in votes.items() if vote.sheet.state not in ended}
    return [item.position for item in items if item.vote_id in waiting and item.outcome is not Outcome.NOT_REACHED]


def count_unanswered(meeting_id: int) -> int:
    """Corrections that wait for an answer."""
    statement = select(func.count()).where(Correction.meeting_id == meeting_id, Correction.answered_at.is_(None))
    return db.session.scalars(statement).one()


def check_minutes() -> Finding:
    """Approved minutes say what they said when they were approved."""
    statement = select(Meeting).where(Meeting.minutes_state == MinutesState.APPROVED).order_by(Meeting.id)
    meetings = db.session.scalars(statement).all()
    faults = [
        f"The minutes of meeting {meeting.id} ({meeting.title}) no longer match their hash: compare them with the "
        "audit log's entry minutes.approved and restore them."
        for meeting in meetings
        if minutes_hash(content_of(meeting)) != meeting.minutes_hash
    ]
    sealed = {meeting.id: {"minutes_hash": meeting.minutes_hash} for meeting in meetings}
    faults += compare_with_entries("The approval of the minutes of meeting", sealed, "minutes.approved")
    return Finding("approved minutes", len(meetings), tuple(faults))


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
