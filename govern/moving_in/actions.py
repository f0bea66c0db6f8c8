"""Upload a table, say what its columns hold, import it as a whole, and undo that."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from sqlalchemy import select

from govern.database import start_writing
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.moving_in.models import TableImport
from govern.moving_in.queries import Upload, plan_upload, read_table, read_upload, waiting_content
from govern.moving_in.signals import Made, Options, TableKind
from govern.services.audit.actions import record
from govern.tables.headings import check_map, said_columns

KEPT_WAITING = timedelta(days=7)


def upload_table(kind: TableKind[Any], *, file_name: str, content: bytes) -> TableImport:
    """Keep a file for its preview; InputError when it holds no table."""
    read_table(kind, content, {})
    return start_run(kind.key, file_name=file_name, content=content)


def start_run(key: str, *, file_name: str, content: bytes) -> TableImport:
    digest = sha256_hex(content)
    start_writing()
    run = TableImport(kind=key, file_name=file_name, file_hash=digest, uploaded_at=clock.now(), content=content)
    db.session.add(run)
    db.session.flush()
    return run


def map_columns(upload: Upload, given: Mapping[str, str]) -> None:
    """Store which column holds what, and how the file writes days, amounts and letters."""
    check_map(given, upload.kind.labels)
    sheet = read_table(upload.kind, waiting_content(upload.run), given)
    said_columns(sheet.headers, upload.kind.labels, given)  # only to refuse a map that does not fit the file
    lock_waiting(upload.run)
    upload.run.mapping = canonical_text(dict(given))
    upload.run.answers = "{}"


def answer_proposals(actor: Actor, upload: Upload, chosen: Mapping[str, str]) -> None:
    """Store what was chosen on the preview, by the name of each field. InputError if the choices do not go together."""
    sheet = read_upload(upload)
    lock_waiting(upload.run)
    plan = plan_upload(actor, upload, sheet)
    answers = {}
    for proposal in plan.proposals:
        answer = proposal.answers.get(chosen.get(proposal.field_name, proposal.chosen))
        if answer is None:
            raise InputError(_("%(label)s: choose one.", label=proposal.label))
        answers[str(proposal.row)] = dict(answer.cells)
    upload.run.answers = canonical_text(answers)
    db.session.flush()
    labels = {proposal.row: proposal.label for proposal in plan.proposals}
    faults = [fault for fault in plan_upload(actor, upload, sheet).faults if fault.row in labels]
    if faults:
        raise InputError([f"{labels[fault.row]}: {fault.why}" for fault in faults])


def lock_waiting(run: TableImport) -> None:
    """Begin to write. The file was read without the lock, so refuse if it was imported or cancelled meanwhile."""
    start_writing()
    # All runs of the kind, or two uploads of one file could both find their rows new.
    of_kind = select(TableImport.id).where(TableImport.kind == run.kind).order_by(TableImport.id)
    db.session.execute(of_kind.with_for_update())
    db.session.expire(run)
    waiting_content(run)


def import_table(actor: Actor, upload: Upload, options: Options, *, skip_faulty: bool = False) -> None:
    """Store the new rows of a file, all of them or none."""
    sheet = read_upload(upload)
    lock_waiting(upload.run)
    plan = plan_upload(actor, upload, sheet)
    faulty_rows = {fault.row for fault in plan.faults}
    if faulty_rows and not skip_faulty:
        raise InputError(
            ngettext(
                "%(num)s row has an error. Correct the file, or continue without this row.",
                "%(num)s rows have errors. Correct the file, or continue without these rows.",
                len(faulty_rows),
            )
        )
    if not plan.items:
        raise RuleBrokenError(_("There is nothing new to import."))
    made = upload.kind.store(actor, upload.run, plan.items, options)
    mark_imported(actor, upload.run, made, len(plan.items))


def mark_imported(actor: Actor, run: TableImport, made: Made, row_count: int) -> None:
    run.made = canonical_text({name: list(ids) for name, ids in made.items()})
    run.row_count = row_count
    run.content = None
    run.imported_at = clock.now()
    db.session.flush()
    after = {"kind": run.kind, "file": run.file_name, "sha256": run.file_hash, "rows": row_count}
    record(actor, "table.imported", "table_import", run.id, after=after)


def cancel_import(run: TableImport) -> None:
    lock_waiting(run)
    run.content = None


def undo_import(actor: Actor, upload: Upload) -> None:
    """Take back all that a file brought in. After a refusal the caller rolls back, so nothing is undone by half."""
    mark_undone(actor, upload.run)
    upload.kind.undo(actor, upload.run)


def mark_undone(actor: Actor, run: TableImport) -> None:
    db.session.refresh(run, with_for_update=True)
    if run.imported_at is None or run.undone_at is not None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    run.undone_at = clock.now()
    db.session.flush()
    record(actor, "table.undone", "table_import", run.id, after={"kind": run.kind, "file": run.file_name})


def drop_forgotten_uploads(_arguments: Mapping[str, Any]) -> None:
    """Daily job: cancel the uploads that nobody imported, since they hold names and account numbers."""
    is_old = TableImport.uploaded_at < clock.now() - KEPT_WAITING
    for run in db.session.scalars(select(TableImport).where(is_old, TableImport.content.is_not(None))):
        run.content = None
