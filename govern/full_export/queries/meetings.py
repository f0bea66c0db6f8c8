"""The minutes and the documents of meetings, in folders by body and year and named by their day."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from functools import partial
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from sqlalchemy import Select, exists, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.full_export.rules.contents import Download, KeptFile, short_name
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, Meeting, MinutesDocument, OldMinutes
from govern.meetings.rules.document import MINUTES_FILE
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.old_minutes import OLD_MINUTES
from govern.meetings.rules.seal import EXTRACT_DOCUMENT, MINUTES_DOCUMENT
from govern.people.bodies.models import Body
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import day_here
from govern.services.documents.models import IssuedDocument, SignedFile
from govern.services.files.models import StoredFile
from govern.services.files.queries import content_of, get_file
from govern.voting.votes.rules.access import is_record_keeper

AGENDA_ITEM = "agenda_item"
PLACES = (AGENDA_ITEM, MINUTES_FILE, OLD_MINUTES)
"""The kinds of places whose papers are filed here, and not with the other attachments."""
DOCUMENTS = (MINUTES_DOCUMENT, EXTRACT_DOCUMENT)
"""The same for the kinds of documents that people sign."""


class Sitting(NamedTuple):
    """A meeting, held with Govern or before it, as it is filed."""

    body: str
    day: date
    title: str

    @property
    def folder(self) -> str:
        return f"minutes/{short_name(self.body)}/{self.day.year}"

    @property
    def name(self) -> str:
        # Old minutes are called after their file, which often has the day already.
        title = self.title.replace(self.day.isoformat(), "").strip(" -_")
        return f"{self.day} {title or self.body}"

    @property
    def own_folder(self) -> str:
        """The folder of its documents, beside its minutes."""
        return f"{self.folder}/{short_name(self.name)}"


def list_meeting_files(actor: Actor) -> list[Download | KeptFile]:
    """Return all minutes and the documents of all meetings, by body and day."""
    sittings = {}
    statement = select(Meeting.id, Meeting.title, Meeting.starts_at, Body.name).join(Body, Body.id == Meeting.body_id)
    for row in db.session.execute(statement):
        sittings[row.id] = Sitting(row.name, day_here(row.starts_at), row.title)
    parts: list[Download | KeptFile] = [*_list_minutes(sittings), *_list_old_minutes(), *_list_papers(sittings)]
    parts += _list_documents(sittings)
    if is_record_keeper(actor):
        parts += _list_signed_files(sittings)
    return sorted(parts, key=lambda part: (part.folder.split("/")[1], str(part.title)))


def _list_minutes(sittings: dict[int, Sitting]) -> Iterator[Download]:
    """Yield the minutes of every meeting that has begun. Those that are not approved say so themselves."""
    has_minutes = or_(Meeting.starts_at <= clock.now(), Meeting.minutes_state != MinutesState.DRAFT)
    statement = select(Meeting.id).where(has_minutes, Meeting.cancelled_at.is_(None))
    for meeting_id in db.session.scalars(statement.order_by(Meeting.starts_at, Meeting.id)):
        sitting = sittings[meeting_id]
        yield Download(sitting.folder, sitting.name, "meetings.minutes_pdf", {"meeting_id": meeting_id}, sitting.name)


def _list_documents(sittings: dict[int, Sitting]) -> Iterator[Download]:
    """Yield each version of the secretary's own files, named with the day of its upload."""
    statement = select(MinutesDocument.id, MinutesDocument.meeting_id, MinutesDocument.uploaded_at, StoredFile.name)
    for row in db.session.execute(statement.join(MinutesDocument.file).order_by(MinutesDocument.id)):
        sitting = sittings[row.meeting_id]
        name = f"{short_name(PurePosixPath(row.name).stem)} ({day_here(row.uploaded_at)})"
        yield Download(
            sitting.own_folder, f"{sitting.name}: {name}", "meetings.download_document", {"document_id": row.id}, name
        )


def _list_old_minutes() -> Iterator[Download]:
    statement = _select_papers(OLD_MINUTES).add_columns(OldMinutes.held_on, Body.name)
    statement = statement.join(OldMinutes, OldMinutes.id == Attachment.on_id).join(Body, Body.id == OldMinutes.body_id)
    for row in db.session.execute(statement):
        sitting = Sitting(row.name, row.held_on, row.title)
        yield _download(row, sitting.folder, sitting.name)


def _list_papers(sittings: dict[int, Sitting]) -> Iterator[Download]:
    """Yield the papers of agenda items, and the files from which minutes were read."""
    of_items = _select_papers(AGENDA_ITEM).add_columns(AgendaItem.meeting_id, AgendaItem.position)
    for row in db.session.execute(of_items.join(AgendaItem, AgendaItem.id == Attachment.on_id)):
        yield _in_own_folder(row, sittings[row.meeting_id], f"{row.position:02} {row.title}")
    for row in db.session.execute(_select_papers(MINUTES_FILE).where(Attachment.on_id.in_(select(Meeting.id)))):
        yield _in_own_folder(row, sittings[row.on_id], row.title)


def _select_papers(kind: str) -> Select[*tuple[Any, ...]]:
    later = aliased(Attachment)
    is_replaced = exists().where(later.earlier_id == Attachment.id).label("is_replaced")
    statement = select(Attachment.id, Attachment.on_id, Attachment.title, is_replaced).select_from(Attachment)
    return statement.where(Attachment.on_kind == kind, Attachment.file_id.is_not(None)).order_by(Attachment.id)


def _in_own_folder(paper: Any, sitting: Sitting, name: str) -> Download:
    download = _download(paper, sitting.own_folder, name)
    return replace(download, title=f"{sitting.name}: {download.title}")


def _download(paper: Any, folder: str, name: str) -> Download:
    name = short_name(name)
    if paper.is_replaced:
        name = str(_("%(title)s (earlier version)", title=name))
    return Download(folder, name, "attachments.show", {"paper_id": paper.id}, name)


def _list_signed_files(sittings: dict[int, Sitting]) -> Iterator[KeptFile]:
    """Yield the files that people signed: extracts too, and minutes that were corrected afterwards."""
    statement = (
        select(StoredFile.id, StoredFile.name, IssuedDocument.subject_id)
        .join(SignedFile, SignedFile.file_id == StoredFile.id)
        .join(IssuedDocument, IssuedDocument.id == SignedFile.document_id)
        .where(IssuedDocument.kind.in_(DOCUMENTS), ~SignedFile.is_seal, SignedFile.withdrawn_at.is_(None))
    )
    for row in db.session.execute(statement.order_by(SignedFile.id)):
        sitting = sittings[row.subject_id]
        signed = str(_("Signed"))
        name = PurePosixPath(row.name)
        read = partial(read_stored_file, row.id)
        yield KeptFile(sitting.own_folder, f"{sitting.name}: {signed}", f"{name.stem} ({signed}){name.suffix}", read)


def read_stored_file(file_id: int) -> bytes:
    return content_of(get_file(file_id))
