"""The minutes of a meeting, their corrections, and the earlier texts of each item."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from sqlalchemy import func, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.meetings.models import (
    ActionItem,
    AgendaItem,
    Attendance,
    Correction,
    Meeting,
    MinutesDocument,
    MinuteVersion,
    Objection,
)
from govern.meetings.queries.attendance import list_with_movements
from govern.meetings.queries.document import latest_by_item, list_minuted_documents, may_see_document
from govern.meetings.queries.hidden_items import guarded_items
from govern.meetings.queries.item_lines import ItemLine, list_item_lines
from govern.meetings.queries.objections import objections_of
from govern.meetings.rules.lifecycle import MinutesState


def list_versions(item_id: int) -> Sequence[MinuteVersion]:
    statement = select(MinuteVersion).where(MinuteVersion.item_id == item_id).order_by(MinuteVersion.id.desc())
    return db.session.scalars(statement).all()


def get_version(item_id: int, version_id: int) -> MinuteVersion:
    """Return an earlier text of this item, or raise NotFoundError."""
    found = db.session.get(MinuteVersion, version_id)
    if found is None or found.item_id != item_id:
        raise NotFoundError
    return found


def list_set_aside(items: Collection[AgendaItem]) -> list[tuple[int, str]]:
    """Return (position, writer) for each item whose minutes lack the last text that somebody typed for it.

    That happens when two people wrote at once and the later text was only kept as a version.
    """
    items_by_id = {item.id: item for item in items}
    statement = select(MinuteVersion).where(MinuteVersion.item_id.in_(items_by_id)).order_by(MinuteVersion.id)
    last_versions = {version.item_id: version for version in db.session.scalars(statement)}
    set_aside = []
    for item_id, version in last_versions.items():
        item = items_by_id[item_id]
        if version.text not in item.minute:
            set_aside.append((item.position, version.by))
    return set_aside


# What the earliest minutes did not have stands below only where there is some, so that they keep their hash.


@dataclass(frozen=True, slots=True)
class Minutes:
    """Everything minutes consist of, in order."""

    meeting: Meeting
    lines: Sequence[ItemLine]
    attendance: Sequence[Attendance]
    corrections: Sequence[Correction] = field(default=())
    objections: Mapping[int, Sequence[Objection]] = field(default_factory=dict)
    documents: Sequence[MinutesDocument] = ()
    """Every version, the oldest first. The hash needs them all; pages show only those that are ``readable``."""
    readable: Sequence[MinutesDocument] = ()

    @property
    def current(self) -> dict[int | None, MinutesDocument]:
        """The latest readable version of each item's own document and, under None, of the main one."""
        return latest_by_item(self.readable)

    @property
    def document(self) -> MinutesDocument | None:
        return self.current.get(None)

    @property
    def is_whole(self) -> bool:
        """Whether the reader may read every item."""
        return not any(line.hidden for line in self.lines)


def get_correction(correction_id: int) -> Correction:
    return fetch(Correction, correction_id)


def get_agreed(agreed_id: int) -> ActionItem:
    return fetch(ActionItem, agreed_id)


def list_corrections(meeting_id: int) -> Sequence[Correction]:
    """Return the corrections and addenda of a meeting, the oldest first."""
    statement = select(Correction).where(Correction.meeting_id == meeting_id).order_by(Correction.id)
    return db.session.scalars(statement).all()


def has_attendance_correction(meeting_id: int) -> bool:
    """Return whether a correction to the attendance was accepted, which opens the register again."""
    statement = select(Correction.id).where(
        Correction.meeting_id == meeting_id,
        Correction.item_id.is_(None),
        ~Correction.of_document,
        Correction.accepted.is_(True),
    )
    return db.session.scalar(statement.limit(1)) is not None


def get_minutes(actor: Actor, meeting: Meeting) -> Minutes:
    """Return the minutes of a meeting as the actor may see them."""
    lines = list_item_lines(actor, meeting.id)
    attendance = list_with_movements(meeting.id)
    objections = objections_of([line.item.id for line in lines])
    corrections: Sequence[Correction] = ()
    if meeting.minutes_state is not MinutesState.DRAFT:
        corrections = list_corrections(meeting.id)
    hidden = {line.item.id for line in lines if line.hidden}
    documents = list_minuted_documents(meeting)
    readable = [each for each in documents if may_see_document(actor, each, hidden)]
    return Minutes(meeting, lines, attendance, corrections, objections, documents, readable)


def list_changed_guarded_items(meeting: Meeting, since: datetime) -> set[int]:
    """Return the keys of the items that somebody may not read, and whose minutes have changed since then."""
    known_since = func.coalesce(Correction.sent_at, Correction.answered_at)
    corrected = select(Correction.item_id).where(
        Correction.meeting_id == meeting.id, Correction.accepted.is_(True), known_since >= since
    )
    replaced = select(MinutesDocument.item_id).where(
        MinutesDocument.meeting_id == meeting.id, MinutesDocument.sent_at >= since
    )
    statement = select(AgendaItem.id).where(AgendaItem.id.in_(corrected.union(replaced)), guarded_items())
    return set(db.session.scalars(statement))
