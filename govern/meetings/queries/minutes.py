"""Who approves and signs minutes, their earlier texts, and what is sealed of them."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from json import loads
from typing import Any

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.meetings.models import ActionItem, AgendaItem, Attendance, Correction, Meeting, MinuteVersion
from govern.meetings.queries.meetings import (
    ItemLine,
    Minutes,
    VoteLine,
    agreed_by_item,
    get_meeting,
    list_attendance,
    list_corrections,
    list_items,
    list_with_movements,
    objections_of,
    votes_by_item,
)
from govern.meetings.queries.presence import count_came
from govern.meetings.queries.votes import list_held
from govern.meetings.rules import minutes
from govern.meetings.rules.lifecycle import MinutesState, Outcome
from govern.meetings.rules.minutes import who_presided
from govern.people.accounts.queries.terms import list_posts_of
from govern.services.audit.queries import compare_with_entries
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.rules.roll import NO_QUORUM
from govern.voting.votes.rules.decisions import winners_of
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def list_undeclared_items(meeting_id: int) -> Sequence[int]:
    """Positions of the items with a vote that has opened and has led to no decision yet."""
    running = {VoteState.OPEN, VoteState.CLOSED}
    waiting = (item for vote, item in list_held(meeting_id) if state_of(vote, clock.now()) in running)
    return sorted({item.position for item in waiting if item.outcome is not Outcome.NOT_REACHED})


def count_unanswered(meeting_id: int) -> int:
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


IN_ATTENDANCE = ("name", "organisation", "presence")
IN_AGREED = ("task_id", "title", "owner", "due_on")
IN_CORRECTION = ("item_id", "by", "text", "at", "accepted", "answer", "answered_by", "answered_at")
IN_HEAD = (
    "title",
    "mode",
    "starts_at",
    "ends_at",
    "called_at",
    "circulated_at",
    "corrections_until",
    "approved_at",
    "approved_by",
)
IN_NOTICE = ("notice_days", "short_notice", "unreached", "moves", "second_call_at")


def read_whole(meeting: Meeting) -> Minutes:
    items = list_items(meeting.id)
    keys = [item.id for item in items]
    agreed, votes = agreed_by_item(keys), votes_by_item(keys)
    lines = [ItemLine(item, votes.get(item.id, ()), hidden=False, agreed=agreed.get(item.id, ())) for item in items]
    return Minutes(meeting, lines, list_with_movements(meeting.id), list_corrections(meeting.id), objections_of(keys))


def facts_of(meeting: Meeting, attendance: Sequence[Attendance]) -> dict[str, Any]:
    """What minutes say that no row of the meeting holds: as it was sealed, or as it is counted now.

    ``quorum``: rules.presence.Needed of all who took part; ``represented``: [key, member, holder] each.
    """
    if meeting.sealed_facts is not None:
        return dict(loads(meeting.sealed_facts))
    count = None if meeting.recorded or meeting.minutes_version == 1 else count_came(meeting, attendance)
    used = [proxy for proxy in count.proxies if proxy.in_use] if count else []
    return {
        "cluster": get_cluster().name,
        "body": meeting.body.name,
        "quorum": [list(needed) for needed in count.quorums] if count else [],
        "represented": [
            [each.member_id, each.member, each.holder] for each in sorted(used, key=lambda one: one.member)
        ],
    }


def is_minuted(meeting: Meeting, line: ItemLine, vote: VoteLine) -> bool:
    """Whether the meeting decided by this vote, or failed to for lack of quorum, before its minutes were approved."""
    ended = vote.vote.withdrawn_at if vote.vote.inquorate else vote.vote.declared_at
    if ended is None or vote.moved or line.item.outcome is Outcome.NOT_REACHED:
        return False
    return meeting.approved_at is None or ended <= meeting.approved_at


def hash_of(found: Minutes) -> str:
    """The hash of approved minutes as they read now. No statement."""
    if found.meeting.minutes_version == 1:
        return minutes.hash_of_first(_first_version(found))
    return minutes.hash_of(parts_of(found))


def is_altered(found: Minutes) -> bool:
    """Whether approved minutes no longer say what was approved."""
    return found.meeting.minutes_state is MinutesState.APPROVED and hash_of(found) != found.meeting.minutes_hash


def check_minutes() -> Finding:
    """Approved minutes say what they said when they were approved."""
    statement = select(Meeting).where(Meeting.minutes_state == MinutesState.APPROVED).order_by(Meeting.id)
    meetings = db.session.scalars(statement).all()
    faults = [
        f"The minutes of meeting {meeting.id} ({meeting.title}) no longer match their hash: compare them with the "
        "audit log's entry minutes.approved and restore them."
        for meeting in meetings
        if is_altered(read_whole(meeting))
    ]
    sealed = {meeting.id: {"minutes_hash": meeting.minutes_hash} for meeting in meetings}
    faults += compare_with_entries("The approval of the minutes of meeting", sealed, "minutes.approved")
    return Finding("approved minutes", len(meetings), tuple(faults))


def parts_of(found: Minutes) -> minutes.Parts:
    """The parts of approved minutes of version 2."""
    meeting = found.meeting
    facts = facts_of(meeting, found.attendance)
    salt, represented = facts.pop("salt"), facts.pop("represented")
    duties = {row.duty.value: row.name for row in found.attendance if row.duty}
    parts = {
        minutes.HEAD: _head(meeting) | _plain(meeting, IN_NOTICE) | facts | {"duties": duties},
        "attendance": {"people": [_person(row) for row in found.attendance], "represented": represented},
        "corrections": {"asked": _corrections(found)},
    }
    for line in found.lines:
        votes = [_vote(meeting, vote) for vote in line.votes if is_minuted(meeting, line, vote)]
        parts[minutes.item_part(line.item.position)] = _item(found, line) | {"votes": votes}
    return minutes.salted(parts, salt)


def _vote(meeting: Meeting, line: VoteLine) -> dict[str, object]:
    """Why somebody was recused is not for every reader; the vote's frozen roll holds it."""
    decision, annulled_at = line.sheet.decision, line.vote.annulled_at
    result = loads(decision.result) if decision else None
    return {
        "vote": line.vote.id,
        "title": line.sheet.motion.title,
        "text": line.vote.text,
        "options": list(line.options),
        "rule_hash": line.vote.rule_hash,
        "number": decision.number if decision else None,
        "outcome": decision.outcome if decision else NO_QUORUM,
        "winners": list(winners_of(result)) if result else [],
        "result": decision.result if decision else None,
        "result_hash": decision.result_hash if decision else None,
        "annulled": bool(annulled_at and meeting.approved_at and annulled_at <= meeting.approved_at),
        "recused": [name for name, _ground in line.notes.recused],
        "proxies": [list(each) for each in line.notes.proxies],
    }


def _first_version(found: Minutes) -> dict[str, object]:
    return _head(found.meeting) | {
        "body": found.meeting.body_id,
        "attendance": [_person(row) for row in found.attendance],
        "items": [
            _item(found, line) | {"vote": line.item.vote_id, "decision": _first_decision(found.meeting, line)}
            for line in found.lines
        ],
        "corrections": _corrections(found),
    }


def _first_decision(meeting: Meeting, line: ItemLine) -> dict[str, str] | None:
    """What is declared later belongs to the meeting that took up an item which this one had not reached."""
    decision = line.votes[0].sheet.decision if line.votes else None
    if decision is None or (meeting.approved_at is not None and decision.declared_at > meeting.approved_at):
        return None
    return {"number": decision.number, "result_hash": decision.result_hash}


# What the earliest minutes did not have stands below only where there is some, so that they keep their hash.


def _head(meeting: Meeting) -> dict[str, object]:
    more = {"ended_at": meeting.ended_at, "approved_in": meeting.approved_in_id, "recorded": meeting.recorded or None}
    read = _plain(meeting, ("statement", "statement_read_at")) if meeting.statement_read_at else {}
    head = _plain(meeting, IN_HEAD) | {"meeting": meeting.id, "place": meeting.place_in_minutes}
    return head | read | {name: value for name, value in more.items() if value is not None}


def _person(row: Attendance) -> dict[str, object]:
    moved = {"movements": [{"at": each.at, "here": each.here} for each in row.movements]} if row.movements else {}
    return _plain(row, IN_ATTENDANCE) | moved | ({"duty": row.duty} if row.duty else {})


def _item(found: Minutes, line: ItemLine) -> dict[str, object]:
    item = line.item
    objections = [{"by": each.by, "at": each.at} for each in found.objections.get(item.id, ())]
    more = {"objections": objections, "agreed_by": item.agreed_by, "outcome": item.outcome}
    told: dict[str, object] = {name: getattr(item, name) for name in ("position", "title", "purpose", "kind", "minute")}
    told["agreed"] = [_plain(row, IN_AGREED) for row in line.agreed]
    return told | {name: value for name, value in more.items() if value}


def _corrections(found: Minutes) -> list[dict[str, object]]:
    return [_plain(row, IN_CORRECTION) for row in found.corrections if not row.addendum]


def _plain(row: Meeting | Attendance | Correction | ActionItem, names: Sequence[str]) -> dict[str, object]:
    return {name: getattr(row, name) for name in names}
