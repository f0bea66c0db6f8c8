"""What is sealed of approved minutes, and whether they still match their hash."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from json import loads
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.kernel.findings import Finding, of_certified_rows
from govern.meetings.models import (
    ActionItem,
    AgendaItem,
    Attendance,
    Correction,
    ItemDecision,
    Meeting,
    MinutesDocument,
)
from govern.meetings.queries.approval import find_writer, list_approved_by
from govern.meetings.queries.attendance import find_replaced, list_handovers, list_with_movements, vote_of
from govern.meetings.queries.conflicts import conflicts_of_meeting
from govern.meetings.queries.decided import decided_by_item
from govern.meetings.queries.decided_corrections import list_unprinted
from govern.meetings.queries.document import (
    latest_by_item,
    list_marked_entries,
    list_minuted_documents,
    list_page_files,
    list_touched_entries,
)
from govern.meetings.queries.item_lines import ItemLine, VoteLine, agreed_by_item, votes_by_item
from govern.meetings.queries.meetings import day_of_meeting, list_items
from govern.meetings.queries.minutes import Minutes, list_corrections
from govern.meetings.queries.objections import objections_of
from govern.meetings.queries.particulars import list_particulars
from govern.meetings.queries.presence import count_came
from govern.meetings.queries.reach import facts_of_notice
from govern.meetings.queries.roll_calls import count_everybody, count_roll_call, list_roll_calls, name_unlisted, time_of
from govern.meetings.rules import seal
from govern.meetings.rules.lifecycle import CAME, MinutesState, Outcome
from govern.meetings.rules.presence import list_voters
from govern.meetings.rules.roll_calls import end_of_minute, read_electorate
from govern.people.bodies.rules import BodyKind
from govern.services.audit.queries.payloads import compare_with_entries, read_afterwards
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.votes.rules.results import winners_of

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
SENTENCE_ENDS = (".", "!", "?", "…", "؟")
CLOSING_MARKS = "\"'”»)"


def read_whole(meeting: Meeting) -> Minutes:
    """Return the minutes with nothing hidden, as their hash covers them."""
    items = list_items(meeting.id)
    item_ids = [item.id for item in items]
    agreed = agreed_by_item(item_ids)
    votes = votes_by_item(item_ids)
    decided = decided_by_item(meeting.id)
    conflicts = conflicts_of_meeting(meeting.id)
    return Minutes(
        meeting=meeting,
        lines=[
            ItemLine(
                item,
                votes.get(item.id, ()),
                hidden=False,
                agreed=agreed.get(item.id, ()),
                decided=decided.get(item.id, ()),
                conflicts=conflicts.get(item.id, ()),
            )
            for item in items
        ],
        attendance=list_with_movements(meeting.id),
        corrections=list_corrections(meeting.id),
        objections=objections_of(item_ids),
        documents=list_minuted_documents(meeting),
    )


def facts_of(minutes: Minutes) -> dict[str, Any]:
    """Return what the minutes say that no row of the meeting holds: names, quorums, proxies, and how people voted.

    These can change later, so the approval stores them, and approved minutes give the stored ones. Minutes that an
    earlier release sealed have no ``roll_calls``, ``votes`` or ``writer``.
    """
    meeting = minutes.meeting
    if meeting.sealed_facts is not None:
        return dict(loads(meeting.sealed_facts))

    facts: dict[str, Any] = {"cluster": get_cluster().name, "body": meeting.body.name, "quorum": [], "represented": []}
    # Minutes of version 1 say none of the rest.
    if meeting.minutes_version == 1:
        return facts
    if writer := find_writer(meeting, minutes.attendance):
        facts["writer"] = writer.name
    if meeting.short_notice and not meeting.short_notice.rstrip(CLOSING_MARKS).endswith(SENTENCE_ENDS):
        # Another sentence follows the reason. Minutes that were sealed without this key keep their words.
        facts["stop_after_short_notice"] = True
    # Quorum and proxies are not repeated under each vote. Minutes sealed without this key keep their words.
    facts["said_once"] = True
    if meeting.moves and meeting.moves == meeting.same_day_moves:
        facts["kept_its_day"] = True
    if meeting.reconvened:
        facts["reconvened"] = True
    if meeting.second_call_unannounced:
        facts["second_call_unannounced"] = True
    facts |= facts_of_notice(meeting)
    if closed := [line.item.position for line in minutes.lines if line.confidential]:
        # Whoever passes the minutes on must see this. Minutes that were sealed without the key keep their words.
        facts["closed_items"] = closed
    # Names get no brackets inside brackets, and the day of approval is that of the approving meeting.
    facts["plain_head"] = True
    if meeting.has_document and (approved := list_approved_by(meeting)):
        facts["approved_minutes"] = [day_of_meeting(earlier).isoformat() for earlier in approved]

    if touched := list_touched_entries(list_marked_entries(minutes.lines), latest_by_item(minutes.documents).values()):
        # These may now say something else than the document, and neither the sheet nor an extract may hide that.
        facts["reworded_tasks"] = [entry.id for entry in touched if isinstance(entry, ActionItem)]

    if unprinted := [key for line in minutes.lines for key in list_unprinted(line.decided)]:
        # The words of a corrected decision stay in the register alone. Minutes sealed without this key keep them.
        facts["unprinted_decisions"] = unprinted

    if substitutes := [[line.name, holder.name] for line in minutes.attendance if (holder := find_replaced(line))]:
        facts["substitutes"] = substitutes
    # The list of a meeting that was recorded afterwards may be names alone, of which no quorum can be counted.
    names_voters = any(vote_of(meeting.body_kind, line) for line in minutes.attendance)
    if not meeting.recorded or (meeting.has_document and names_voters):
        facts |= _count_attendance(meeting, minutes.attendance)
    ended = [vote.vote for line in minutes.lines for vote in line.votes if is_minuted(meeting, line, vote)]
    facts["votes"] = list_particulars(meeting, ended)
    return facts


def _count_attendance(meeting: Meeting, attendance: Sequence[Attendance]) -> dict[str, Any]:
    """Return who was represented, and the figures of the opening and of the second call."""
    roll_calls = list_roll_calls(meeting.id)
    if roll_calls:
        overall, proxies = count_everybody(meeting, roll_calls[-1], attendance)
        voters = set(read_electorate(roll_calls[-1].electorate).voters)
    else:
        count = count_came(meeting, attendance)
        overall, proxies = list(count.quorums), list(count.proxies)
        voters = set(list_voters(count.roll))

    moments: list[dict[str, Any]] = []
    for roll_call in roll_calls:
        quorums = count_roll_call(meeting, roll_call, attendance)
        # No meeting opens with nobody there: the list was begun later, and tells nothing of that moment.
        if quorums[0].here:
            at = time_of(meeting, roll_call).isoformat()
            moments.append({"call": roll_call.call, "at": at, "quorum": [list(quorum) for quorum in quorums]})
    proxies.sort(key=lambda proxy: proxy.member)
    represented = [[proxy.member_id, proxy.member, proxy.holder] for proxy in proxies if proxy.in_use]
    # Late is whoever the first count missed. Minutes that were sealed without this key keep their words.
    facts: dict[str, Any] = {"quorum": [], "represented": represented, "roll_calls": moments, "late_after": None}
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        seated = [line for line in attendance if line.seat_id and line.presence in CAME]
        seated = [line for line in seated if not find_replaced(line)]
        if without_vote := [line.name for line in seated if voters.isdisjoint({line.seat_id, line.voting_seat_id})]:
            facts["without_vote"] = without_vote
    voters -= {proxy.member_id for proxy in proxies if proxy.in_use}
    if unlisted := name_unlisted(meeting, voters, attendance):
        facts["unlisted"] = unlisted
    if handovers := list_handovers(meeting, attendance):
        facts["handovers"] = [list(handover) for handover in handovers]
    if moments:
        facts["late_after"] = end_of_minute(datetime.fromisoformat(moments[0]["at"])).isoformat()
    else:
        # All that is known is who took part.
        facts["quorum"] = [list(quorum) for quorum in overall]
    return facts


def is_minuted(meeting: Meeting, line: ItemLine, vote: VoteLine) -> bool:
    """Return whether the vote belongs in the minutes: it was declared, or lacked its quorum, before their approval."""
    ended = vote.vote.withdrawn_at if vote.vote.inquorate else vote.vote.declared_at
    if ended is None or vote.moved or line.item.outcome is Outcome.NOT_REACHED:
        return False
    return meeting.approved_at is None or ended <= meeting.approved_at


def hash_of(found: Minutes) -> str:
    """Return the hash of approved minutes as they read now."""
    if found.meeting.minutes_version == 1:
        return seal.hash_of_first(_first_version(found))
    return seal.hash_of(parts_of(found))


def is_altered(found: Minutes) -> bool:
    """Return whether approved minutes no longer say what was approved."""
    return found.meeting.minutes_state is MinutesState.APPROVED and hash_of(found) != found.meeting.minutes_hash


def check_minutes() -> Finding:
    """Verify all approved minutes against their hash, and that hash against the audit log."""
    statement = select(Meeting).where(Meeting.minutes_state == MinutesState.APPROVED).order_by(Meeting.id)
    meetings = db.session.scalars(statement).all()
    faults = [
        f"The minutes of meeting {meeting.id} ({meeting.title}) no longer match their hash: compare them with the "
        "audit log's entry minutes.approved and restore them."
        for meeting in meetings
        if is_altered(read_whole(meeting))
    ]
    for document in db.session.scalars(select(MinutesDocument).execution_options(yield_per=20)):
        if sha256_hex(document.rendering.encode()) != document.rendering_sha256:
            faults.append(
                f"Document {document.id} of meeting {document.meeting_id} no longer reads as it was uploaded."
            )
    sealed = {meeting.id: {"minutes_hash": meeting.minutes_hash} for meeting in meetings}
    # Minutes that were recorded by mistake are rightly missing, if the log has undone the very ones that it sealed.
    undone = {int(key): after for key, after in read_afterwards(["minutes.undone"])}
    faults += compare_with_entries("The approval of the minutes of meeting", undone | sealed, "minutes.approved")
    return Finding("approved minutes", len(meetings), tuple(of_certified_rows(faults)))


def parts_of(minutes: Minutes) -> seal.Parts:
    """Return the salted parts from which the hash of approved minutes of version 2 is made."""
    meeting = minutes.meeting
    facts = facts_of(minutes)
    salt = facts.pop("salt")
    represented = facts.pop("represented")
    where_set: dict[str, Any] = {
        key: facts.pop(key) for key in ("unlisted", "handovers", "without_vote") if key in facts
    }
    # Every extract shows the head, so what is known of a vote goes with its own item.
    particulars = facts.pop("votes", {})
    reworded_decisions = facts.pop("reworded_decisions", ())
    reworded_tasks = facts.pop("reworded_tasks", ())
    unprinted = facts.pop("unprinted_decisions", ())
    duties = {row.duty.value: row.name for row in minutes.attendance if row.duty}
    parts = {
        seal.HEAD: _head(meeting) | _plain(meeting, IN_NOTICE) | facts | {"duties": duties},
        "attendance": {"people": [_person(row) for row in minutes.attendance], "represented": represented, **where_set},
        "corrections": {"asked": _corrections(minutes)},
    }
    for line in minutes.lines:
        minuted = [vote for vote in line.votes if is_minuted(meeting, line, vote)]
        votes = [_vote(meeting, vote) | particulars.get(str(vote.vote.id), {}) for vote in minuted]
        printed = [decided for decided in line.decided if decided.id not in unprinted]
        part = _item(minutes, replace(line, decided=printed)) | {"votes": votes}
        reworded = [decided.title for decided in line.decided if decided.id in reworded_decisions]
        reworded += [agreed.title for agreed in line.agreed if agreed.id in reworded_tasks]
        if reworded:
            part["reworded"] = reworded
        parts[seal.item_part(line.item.position)] = part
    if meeting.other_text:
        parts[seal.OTHER_TEXT] = {"text": meeting.other_text}
    positions: dict[int | None, int] = {line.item.id: line.item.position for line in minutes.lines}
    for item_id, document in latest_by_item(minutes.documents).items():
        parts[seal.document_part(positions.get(item_id))] = _document(document)
    return seal.salt_parts(parts, salt)


def _document(document: MinutesDocument) -> dict[str, object]:
    """Return what is sealed of a document: the hashes of its file, of its rendering, and of its pictures."""
    return {
        "file": document.file.sha256,
        "rendering": sha256_hex(document.rendering.encode()),
        "pages": [picture.sha256 for picture in list_page_files(document)],
    }


def _vote(meeting: Meeting, line: VoteLine) -> dict[str, object]:
    """Return what is sealed of a vote. One without a decision is in the minutes because it lacked its quorum."""
    # A later annulment must not change the hash.
    annulled_at = line.vote.annulled_at
    annulled_before_approval = bool(annulled_at and meeting.approved_at and annulled_at <= meeting.approved_at)
    sealed: dict[str, object] = {
        "vote": line.vote.id,
        "title": line.detail.motion.title,
        "text": line.vote.text,
        "options": list(line.options),
        "rule_hash": line.vote.rule_hash,
        "number": None,
        "outcome": NO_QUORUM,
        "winners": [],
        "result": None,
        "result_hash": None,
        "annulled": annulled_before_approval,
        # Why somebody was recused is not for every reader; the vote's frozen roll holds the ground.
        "recused": [name for name, _ground in line.notes.recused],
        "proxies": [list(proxy) for proxy in line.notes.proxies],
    }
    if line.vote.notice_waived:
        # Only then, so that minutes sealed before this could happen keep their hash.
        sealed["notice_waived"] = True
    decision = line.detail.decision
    if decision is not None:
        sealed["number"] = line.detail.number
        sealed["outcome"] = decision.outcome
        if decision.advisory:
            sealed["advisory"] = True
        sealed["result"] = decision.result
        sealed["result_hash"] = decision.result_hash
        if corrections := decision.count_corrections:
            # Without the hands by name, because an extract goes to outsiders.
            sealed["count_corrections"] = [
                {"on": made["on"], "reason": made["reason"], "result": made["result"]} for made in corrections
            ]
        if result := loads(decision.result):
            sealed["winners"] = list(winners_of(result))
    return sealed


def _first_version(found: Minutes) -> dict[str, object]:
    """Return the content that the hash of approved minutes covers in the first format of the seal.

    Minutes that were sealed in that format must keep their hash, so nothing may be added here.
    """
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
    """Return what version 1 seals of an item's decision, or None if there was none at the approval.

    A decision declared later belongs to the meeting that took up an item which this one had not reached.
    """
    decision = line.votes[0].detail.decision if line.votes else None
    if decision is None or (meeting.approved_at is not None and decision.declared_at > meeting.approved_at):
        return None
    return {"number": decision.number, "result_hash": decision.result_hash}


def _head(meeting: Meeting) -> dict[str, object]:
    """Return what is sealed of the meeting itself."""
    head = _plain(meeting, IN_HEAD)
    head["meeting"] = meeting.id
    head["place"] = meeting.place_in_minutes
    # The earliest minutes had none of the following. They appear only where set, so that those keep their hash.
    if meeting.statement_read_at:
        head |= _plain(meeting, ("statement", "statement_read_at"))
    if meeting.opened_at is not None:
        head["opened_at"] = meeting.opened_at
    if meeting.times_corrected_on is not None:
        head["times_corrected_on"] = meeting.times_corrected_on
    if meeting.ended_at is not None:
        head["ended_at"] = meeting.ended_at
    if meeting.approved_in_id is not None:
        head["approved_in"] = meeting.approved_in_id
    if meeting.corrected_for_id is not None:
        head["as_corrected"] = True
    if meeting.recorded:
        head["recorded"] = True
    return head


def _person(row: Attendance) -> dict[str, object]:
    """Return what is sealed of one line of the attendance list."""
    person = _plain(row, IN_ATTENDANCE)
    # These appear only where set, so that minutes from before they existed keep their hash.
    if row.movements:
        person["movements"] = [{"at": movement.at, "here": movement.here} for movement in row.movements]
    if row.duty:
        person["duty"] = row.duty
    return person


def _item(minutes: Minutes, line: ItemLine) -> dict[str, object]:
    """Return what is sealed of an agenda item, apart from its votes."""
    item = line.item
    sealed = _plain(item, ("position", "title", "purpose", "kind", "minute"))
    sealed["agreed"] = [_plain(row, IN_AGREED) for row in line.agreed]
    # These appear only where set, so that minutes from before they existed keep their hash.
    if objections := minutes.objections.get(item.id):
        sealed["objections"] = [{"by": objection.by, "at": objection.at} for objection in objections]
    if item.agreed_by:
        sealed["agreed_by"] = item.agreed_by
    if item.unannounced:
        sealed["unannounced"] = True
    if line.conflicts:
        sealed["conflicts"] = [conflict.name for conflict in line.conflicts]
    if item.outcome:
        sealed["outcome"] = item.outcome
    if line.decided:
        sealed["decided"] = [_decided(decided) for decided in line.decided]
    return sealed


def _decided(decided: ItemDecision) -> dict[str, object]:
    """Return what is sealed of a recorded decision. After the approval it can no longer be undone."""
    decision = decided.decision
    sealed: dict[str, object] = {
        "number": decision.number if decision else None,
        "title": decided.title,
        "text": decided.text,
        "mover": decided.mover,
        "result": decided.stated,
        "confirmed_by": decision.declared_by if decision else None,
        "annulled": decided.annulled_at is not None,
    }
    if decided.replaces_number:
        sealed["replaces"] = decided.replaces_number
    return sealed


def _corrections(found: Minutes) -> list[dict[str, object]]:
    """Return what is sealed of the corrections. Addenda come after the seal, and are no part of it."""
    return [_plain(row, IN_CORRECTION) for row in found.corrections if not row.addendum]


def _plain(row: AgendaItem | Meeting | Attendance | Correction | ActionItem, names: Sequence[str]) -> dict[str, object]:
    return {name: getattr(row, name) for name in names}
