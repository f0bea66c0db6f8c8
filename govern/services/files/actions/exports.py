"""Start an export, and let the worker make it step by step."""

import json
import zipfile
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from io import BytesIO
from typing import Any

from sqlalchemy import ColumnElement, delete, select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import GovernError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.services.files import signals
from govern.services.files.actions.storage import drop_file, store_generated_file
from govern.services.files.models import ExportJob, ExportPart, StoredFile
from govern.services.files.rules.exports import KEPT_MADE, ExportFile, ExportProgress
from govern.services.files.rules.uploads import PDF, ZIP
from govern.services.jobs.actions.queue import enqueue

STEP_JOB = "files.step"
FIRST_TIME = (1980, 1, 1, 0, 0, 0)
"""The time of every file in a zip, so that equal parts make equal bytes."""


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
        raise RuleBrokenError(_("There is nothing to process."))
    export = add_export(actor, kind, title, arguments=arguments)
    export.total = total
    export.back = back
    export.for_staff = for_staff
    record(actor, "making.started", "making", export.id, after={"kind": kind, "title": export.title, "total": total})
    _queue(export.id, 0)
    return export


def add_export(actor: Actor, kind: str, title: str, *, arguments: Mapping[str, Any]) -> ExportJob:
    """Store that the actor asked for an export. The caller logs it, and sees to it that it is made."""
    export = ExportJob(
        kind=kind,
        title=in_cluster_language(title),
        arguments=json.dumps(dict(arguments)),
        user_id=actor.user_id,
        hat_key=actor.capacity_key,
        name=actor.name,
        label=actor.label,
        asked_at=clock.now(),
        total=0,
    )
    db.session.add(export)
    db.session.flush()
    return export


def cancel_export(actor: Actor, export: ExportJob) -> None:
    """Stop after the present step; what is done stays done. RuleBrokenError when it has ended."""
    db.session.refresh(export, with_for_update=True)
    if export.ended_at is not None:
        raise RuleBrokenError(_("This process has already ended."))
    export.cancelled = True
    _end(export)
    record(actor, "making.cancelled", "making", export.id, after={"done": export.done, "total": export.total})


def _queue(export_id: int, done: int) -> None:
    enqueue(f"making:{export_id}:{done}", STEP_JOB, {"making": export_id, "done": done})


def step(arguments: dict[str, Any]) -> Callable[[], None]:
    """Slow job: make the next files of an export without the write lock, and return what stores them."""
    export = db.session.get(ExportJob, arguments["making"])
    if export is None or export.ended_at is not None:  # it was cancelled meanwhile
        return lambda: None
    maker = signals.makers.get(export.kind)
    if maker.make is None:  # it makes no files, and does all its work while writing
        return partial(_advance, export.id, [])
    export_id = export.id
    try:
        parts = maker.make(_progress_of(export))
    except GovernError as error:
        return partial(_fail, export_id, in_cluster_language(error))
    return partial(_advance, export_id, parts)


def _progress_of(export: ExportJob) -> ExportProgress:
    actor = Actor(user_id=export.user_id, name=export.name, capacity_key=export.hat_key, label=export.label)
    return ExportProgress(arguments=json.loads(export.arguments), done=export.done, total=export.total, actor=actor)


def _locked(export_id: int) -> ExportJob | None:
    """Lock the export against other changes and return it; None once it has ended."""
    export = db.session.get(ExportJob, export_id, with_for_update=True, populate_existing=True)
    if export is None or export.ended_at is not None:
        return None
    return export


def _advance(export_id: int, parts: Sequence[ExportFile]) -> None:
    """Store the files of one step, or let the maker write; then queue the next step or end the export."""
    export = _locked(export_id)
    if export is None:
        return
    write = signals.makers.get(export.kind).write
    units_done = len(parts)
    if write is not None:
        try:
            with db.session.begin_nested():  # what a refused step wrote is taken back, what earlier ones wrote stays
                units_done = write(_progress_of(export))
        except GovernError as error:
            _fail(export_id, in_cluster_language(error))
            return
    for position, part in enumerate(parts, export.done):
        db.session.add(ExportPart(making_id=export_id, position=position, name=part.name, content=part.content))
    export.done += units_done
    db.session.flush()
    # A step that found nothing to do ends the export, even if fewer units were left than it counted at first.
    if units_done and export.done < export.total:
        _queue(export_id, export.done)
    else:
        _end(export)


def _fail(export_id: int, fault: str) -> None:
    export = _locked(export_id)
    if export is not None:
        export.fault = fault
        _end(export)


def _end(export: ExportJob) -> None:
    """End an export and delete its parts. Unless it was cancelled or has failed, they become its file first."""
    if not export.cancelled and not export.fault:
        _store_result(export)
    export.ended_at = clock.now()
    db.session.flush()
    db.session.execute(delete(ExportPart).where(ExportPart.making_id == export.id))


def _store_result(export: ExportJob) -> None:
    parts = db.session.scalars(
        select(ExportPart).where(ExportPart.making_id == export.id).order_by(ExportPart.position)
    ).all()
    if not parts:
        return
    if signals.makers.get(export.kind).alone:
        file = store_generated_file(parts[0].name, PDF, parts[0].content)
    else:
        archive = zipped([ExportFile(part.name, part.content) for part in parts])
        file = store_generated_file(f"{export.title}.zip", ZIP, archive)
    export.file_id = file.id


def zipped(parts: Sequence[ExportFile]) -> bytes:
    """Return one zip of ``parts``; equal parts give equal bytes."""
    out = BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for part in parts:
            archive.writestr(zipfile.ZipInfo(part.name, FIRST_TIME), part.content, zipfile.ZIP_DEFLATED, 1)
    return out.getvalue()


def forget_made(_arguments: Mapping[str, Any]) -> None:
    """Daily job: drop the files of exports that ended a month ago. They can be made again."""
    _drop_made(ExportJob.ended_at < clock.now() - KEPT_MADE)


def forget_kind(kind: str) -> None:
    """Cancel the running exports of this kind and drop the files of finished ones, because some content had to go."""
    running = update(ExportJob).where(ExportJob.kind == kind, ExportJob.ended_at.is_(None))
    db.session.execute(running.values(cancelled=True, ended_at=clock.now()))
    _drop_made(ExportJob.kind == kind)


def _drop_made(which: ColumnElement[bool]) -> None:
    for export in db.session.scalars(select(ExportJob).where(which, ExportJob.file_id.is_not(None))).all():
        file = db.session.get(StoredFile, export.file_id)
        db.session.execute(update(ExportJob).where(ExportJob.id == export.id).values(file_id=None))
        if file is not None:
            drop_file(file)
