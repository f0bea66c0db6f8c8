"""Keep files, and do in steps what takes minutes. Actions flush and never commit."""

import json
import zipfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from io import BytesIO
from typing import Any

from sqlalchemy import ColumnElement, delete, select, update

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import GovernError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.services.files import signals
from govern.services.files.models import ExportJob, ExportPart, FileContent, StoredFile
from govern.services.files.rules import KEPT_MADE, PDF, ZIP, Checked, clean_name
from govern.services.jobs.actions import enqueue

STEP_JOB = "files.step"
FIRST_TIME = (1980, 1, 1, 0, 0, 0)
"""The time of every file in a zip, so that equal parts make equal bytes."""


@dataclass(frozen=True, slots=True)
class ExportFile:
    name: str
    content: bytes


@dataclass(frozen=True, slots=True)
class ExportProgress:
    """Where an export stands: its arguments, how much is done, and who asked."""

    arguments: Mapping[str, Any]
    done: int
    total: int
    actor: Actor


@dataclass(frozen=True, slots=True)
class Maker:
    """How a kind of export is made, some units at a time.

    ``make``: files of the next units, outside the write transaction. ``write``: what is written instead of files,
    inside it; returns how many units that were (0 ends the export). ``alone``: it makes one PDF, kept without a zip.
    """

    make: Callable[[ExportProgress], Sequence[ExportFile]] | None = None
    write: Callable[[ExportProgress], int] | None = None
    alone: bool = False


def put_file(actor: Actor, checked: Checked) -> StoredFile:
    """Keep an upload that ``rules.check_upload`` has seen; equal contents are kept once."""
    file = _store(actor.user_id, checked.name, checked.media_type, checked.content)
    after = {"name": file.name, "sha256": file.sha256, "size": file.size}
    record(actor, "file.stored", "file", file.id, after=after)
    return file


def keep_made(name: str, media_type: str, content: bytes) -> StoredFile:
    return _store(0, clean_name(name, media_type), media_type, content)


def copy_file(file: StoredFile) -> StoredFile:
    """The same content for another place, to be dropped apart from the first."""
    copy = StoredFile(**{name: getattr(file, name) for name in ("sha256", "name", "media_type", "size", "user_id")})
    copy.stored_at = clock.now()
    db.session.add(copy)
    db.session.flush()
    return copy


def _store(user_id: int, name: str, media_type: str, content: bytes) -> StoredFile:
    [digest] = keep_contents([content])
    file = StoredFile(
        sha256=digest, name=name, media_type=media_type, size=len(content), user_id=user_id, stored_at=clock.now()
    )
    db.session.add(file)
    db.session.flush()
    return file


def keep_contents(contents: Sequence[bytes]) -> list[str]:
    """Keep bytes under their SHA-256, each once, and return those hashes in the same order."""
    digests = [sha256_hex(content) for content in contents]
    rows = [
        {"sha256": digest, "size": len(content), "content": content}
        for digest, content in zip(digests, contents, strict=True)
    ]
    db.session.execute(upsert_into(FileContent).values(rows).on_conflict_do_nothing())
    return digests


def drop_file(file: StoredFile) -> None:
    """Forget a file and, when no other file has the same content, its bytes."""
    digest = file.sha256
    db.session.delete(file)
    db.session.flush()
    if db.session.scalar(select(StoredFile.id).where(StoredFile.sha256 == digest).limit(1)) is None:
        db.session.execute(delete(FileContent).where(FileContent.sha256 == digest))


def start_export(  # noqa: PLR0913 - what an export is
    actor: Actor,
    kind: str,
    title: str,
    *,
    arguments: Mapping[str, Any],
    total: int,
    back: str = "/",
    for_staff: bool = False,
) -> ExportJob:
    """Queue work of ``total`` units; ``arguments`` are plain JSON values, ``back`` the path of the page it came from.

    ``for_staff``: the whole secretariat sees it. RuleBrokenError when there is nothing to do.
    """
    if total <= 0:
        raise RuleBrokenError(_("There is nothing to do."))
    title = in_cluster_language(title)
    export = ExportJob(
        kind=kind,
        title=title,
        arguments=json.dumps(dict(arguments)),
        back=back,
        user_id=actor.user_id,
        hat_key=actor.capacity_key,
        name=actor.name,
        label=actor.label,
        for_staff=for_staff,
        asked_at=clock.now(),
        total=total,
    )
    db.session.add(export)
    db.session.flush()
    record(actor, "making.started", "making", export.id, after={"kind": kind, "title": title, "total": total})
    _queue(export.id, 0)
    return export


def cancel_export(actor: Actor, export: ExportJob) -> None:
    """Stop after the present step; what is done stays done. RuleBrokenError when it has ended."""
    db.session.refresh(export, with_for_update=True)
    if export.ended_at is not None:
        raise RuleBrokenError(_("This has ended already."))
    export.cancelled = True
    _end(export)
    record(actor, "making.cancelled", "making", export.id, after={"done": export.done, "total": export.total})


def _queue(export_id: int, done: int) -> None:
    enqueue(f"making:{export_id}:{done}", STEP_JOB, {"making": export_id, "done": done})


def step(arguments: dict[str, Any]) -> Callable[[], None]:
    """One step of an export, for ``jobs.slow_handler``: make files while reading, then write in one transaction."""
    export = db.session.get(ExportJob, arguments["making"])
    if export is None or export.ended_at is not None:
        return lambda: None
    made_by = signals.makers.get(export.kind)
    key, now = export.id, _step_of(export)
    if made_by.make is None:
        return lambda: _advance(key, [])
    try:
        parts = made_by.make(now)
    except GovernError as error:
        told = in_cluster_language(error)
        return lambda: _fail(key, told)
    return lambda: _advance(key, parts)


def _step_of(export: ExportJob) -> ExportProgress:
    actor = Actor(user_id=export.user_id, name=export.name, capacity_key=export.hat_key, label=export.label)
    return ExportProgress(json.loads(export.arguments), export.done, export.total, actor)


def _locked(export_id: int) -> ExportJob | None:
    """The export while nobody else changes it; None once it has ended."""
    export = db.session.get(ExportJob, export_id, with_for_update=True, populate_existing=True)
    return export if export is not None and export.ended_at is None else None


def _advance(export_id: int, parts: Sequence[ExportFile]) -> None:
    export = _locked(export_id)
    if export is None:
        return
    write = signals.makers.get(export.kind).write
    try:
        with db.session.begin_nested():  # what a refused step wrote is taken back, what earlier ones wrote stays
            count = write(_step_of(export)) if write is not None else len(parts)
    except GovernError as error:
        _fail(export_id, in_cluster_language(error))
        return
    for position, part in enumerate(parts, export.done):
        db.session.add(ExportPart(making_id=export_id, position=position, name=part.name, content=part.content))
    export.done += count
    db.session.flush()
    if count and export.done < export.total:
        _queue(export_id, export.done)
    else:
        _end(export)


def _fail(export_id: int, fault: str) -> None:
    export = _locked(export_id)
    if export is not None:
        export.fault = fault
        _end(export)


def _end(export: ExportJob) -> None:
    parts = select(ExportPart).where(ExportPart.making_id == export.id).order_by(ExportPart.position)
    if not export.cancelled and not export.fault and (found := db.session.scalars(parts).all()):
        name, media_type, content = found[0].name, PDF, found[0].content
        if not signals.makers.get(export.kind).alone:
            name, media_type = f"{export.title}.zip", ZIP
            content = zipped([ExportFile(one.name, one.content) for one in found])
        export.file_id = keep_made(name, media_type, content).id
    export.ended_at = clock.now()
    db.session.flush()
    db.session.execute(delete(ExportPart).where(ExportPart.making_id == export.id))


def zipped(parts: Sequence[ExportFile]) -> bytes:
    """One zip of ``parts``; equal parts give equal bytes."""
    out = BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for part in parts:
            archive.writestr(zipfile.ZipInfo(part.name, FIRST_TIME), part.content, zipfile.ZIP_DEFLATED, 1)
    return out.getvalue()


def forget_made(_arguments: Mapping[str, Any]) -> None:
    """Daily job: the files of exports that ended a month ago are dropped; they can be made again."""
    _drop_made(ExportJob.ended_at < clock.now() - KEPT_MADE)


def forget_kind(kind: str) -> None:
    """Drop what was made of this kind, and what is being made: something in it had to go."""
    running = update(ExportJob).where(ExportJob.kind == kind, ExportJob.ended_at.is_(None))
    db.session.execute(running.values(cancelled=True, ended_at=clock.now()))
    _drop_made(ExportJob.kind == kind)


def _drop_made(which: ColumnElement[bool]) -> None:
    for export in db.session.scalars(select(ExportJob).where(which, ExportJob.file_id.is_not(None))).all():
        file = db.session.get(StoredFile, export.file_id)
        db.session.execute(update(ExportJob).where(ExportJob.id == export.id).values(file_id=None))
        if file is not None:
            drop_file(file)
