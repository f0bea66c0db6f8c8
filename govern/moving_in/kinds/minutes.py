"""Many files of old minutes at once. They are no table, but wait, come in and are undone as one run."""

import io
import zipfile
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from govern.database import fetch
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.meetings.actions.old_minutes import file_old_minutes, remove_old_minutes
from govern.meetings.queries.old_minutes import get_old_minutes, list_filed_hashes
from govern.meetings.rules.old_minutes import Readers
from govern.moving_in.actions import lock_waiting, mark_imported, mark_undone, start_run
from govern.moving_in.models import TableImport
from govern.moving_in.queries import waiting_content
from govern.services.attachments.actions import Upload
from govern.services.cluster.queries import in_cluster_language

MINUTES = "minutes"
MOST_FILES = 200


class PastMeeting(NamedTuple):
    """Who met, and when."""

    body_id: int
    on: date


def get_minutes_run(run_id: int) -> TableImport:
    run = fetch(TableImport, run_id)
    if run.kind != MINUTES:
        raise NotFoundError
    return run


def upload_minutes(files: Sequence[Upload]) -> TableImport:
    """Keep the new files for the preview, in one ZIP under their hashes, and note why each other one is left out."""
    if len(files) > MOST_FILES:
        raise InputError(_("Choose at most %(most)s files at a time.", most=MOST_FILES))
    filed = list_filed_hashes()
    names: dict[str, str] = {}
    left_out = []
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for file in files:
            try:
                name = file.checked().name
            except InputError as refusal:
                left_out.append(str(refusal))
                continue
            digest = sha256_hex(file.content)
            if digest in filed:
                left_out.append(str(_("%(name)s is already in Govern.", name=name)))
            elif digest in names:
                left_out.append(str(_("%(name)s is a copy of %(other)s.", name=name, other=names[digest])))
            else:
                names[digest] = name
                archive.writestr(digest, file.content)
    if not names:
        raise InputError(left_out)
    title = in_cluster_language(ngettext("%(num)s file", "%(num)s files", len(names)))
    run = start_run(MINUTES, file_name=title, content=packed.getvalue())
    run.mapping = canonical_text({"names": names, "left_out": left_out})
    return run


def import_minutes(actor: Actor, run: TableImport, meetings: Mapping[str, PastMeeting], readers: Readers) -> None:
    """File the waiting minutes, all or none. ``meetings`` has the meeting of each file under its hash."""
    names = run.given["names"]
    with zipfile.ZipFile(io.BytesIO(waiting_content(run))) as archive:
        files = {digest: Upload(names[digest], archive.read(digest)) for digest in meetings}
    lock_waiting(run)
    filed = list_filed_hashes()
    ids = []
    for digest, held in meetings.items():
        if digest not in filed:
            minutes = file_old_minutes(actor, files[digest], body_id=held.body_id, held_on=held.on, readers=readers)
            ids.append(minutes.id)
    if not ids:
        raise RuleBrokenError(_("There is nothing new to import."))
    mark_imported(actor, run, {"minutes": ids}, len(ids))


def undo_minutes(actor: Actor, run: TableImport) -> None:
    mark_undone(actor, run)
    for minutes_id in run.ids_of("minutes"):
        remove_old_minutes(actor, get_old_minutes(minutes_id))
