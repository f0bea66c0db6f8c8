"""Set the cluster's seal, and keep or withdraw the signed files of documents."""

from collections.abc import Sequence
from datetime import UTC, datetime
from secrets import token_hex
from typing import NamedTuple

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.documents import keys
from govern.services.documents.models import IssuedDocument, SealFailure, SignedFile
from govern.services.documents.queries.signatures import find_current_file, find_seal, is_sealed, list_versions
from govern.services.documents.rules.signatures import RETRY_AFTER, Seal, Signature, pack_seal, pack_signatures
from govern.services.documents.rules.wording import Copy
from govern.services.files.actions.storage import store_generated_file
from govern.services.files.rules.uploads import PDF
from govern.services.jobs.actions.queue import enqueue

SEAL_JOB = "documents.seal_next"
SIGNED_SINCE = _(
    "The document has been sealed, signed or added to since you downloaded it. "
    "Download the PDF again and sign the new copy."
)


class Signed(NamedTuple):
    """A PDF with the signatures that it adds. ``follows``: the signed file that it was made from, None for the copy."""

    content: bytes
    signatures: Sequence[Signature]
    follows: int | None


def set_seal(actor: Actor, seal: Seal) -> None:
    """Seal with this from now on; documents that are not sealed yet get it too."""
    keys.write_seal_file(pack_seal(seal))
    db.session.execute(delete(SealFailure))
    after = {"holder": seal.holder, "issuer": seal.issuer, "valid_until": seal.valid_until}
    record(actor, "seal.set", "cluster", 1, after=after)
    ask_for_seals()


def remove_seal(actor: Actor) -> None:
    """Seal nothing more; what is sealed stays so."""
    keys.remove_seal_file()
    db.session.execute(delete(SealFailure))
    record(actor, "seal.removed", "cluster", 1)


def ask_for_seals(_arguments: object = None, *, at: datetime | None = None) -> None:
    """Have the worker seal what waits for it, where the cluster has a seal. Also a daily job."""
    if find_seal() is not None:
        enqueue(f"seal:{token_hex(16)}", SEAL_JOB, {}, run_at=at)


def keep_seal(copy: Copy, signed: Signed) -> None:
    """Keep what the worker has sealed, unless another file came first; the worker goes on either way."""
    document = _lock(copy)
    if not is_sealed(document.id) and _follows_current(copy, signed):
        _keep(SYSTEM, document, copy, signed, is_seal=True)
        db.session.execute(delete(SealFailure).where(SealFailure.document_id == document.id))
    ask_for_seals()


def keep_sealed_selection(copy: Copy, signed: Signed) -> None:
    """Keep a selection that was sealed on request, unless another file came first."""
    document = _lock(copy)
    if _follows_current(copy, signed):
        _keep(SYSTEM, document, copy, signed, is_seal=True)


def note_seal_failure(document_id: int, reason: str) -> None:
    """Keep the reason for the administrator, and try again later."""
    db.session.merge(SealFailure(document_id=document_id, at=clock.now(), reason=reason))
    # All failures of one period share one next try.
    period = int(RETRY_AFTER.total_seconds())
    next_try = (int(clock.now().timestamp()) // period + 1) * period
    enqueue(f"seal:again:{next_try}", SEAL_JOB, {}, run_at=datetime.fromtimestamp(next_try, UTC))


def keep_upload(actor: Actor, copy: Copy, signed: Signed) -> None:
    """Keep a file whose signatures were checked; RuleBrokenError when another file came first."""
    document = _lock(copy)
    if not _follows_current(copy, signed):
        raise RuleBrokenError(SIGNED_SINCE)
    _keep(actor, document, copy, signed, is_seal=False)


def withdraw_upload(actor: Actor, copy: Copy, signed_file_id: int) -> None:
    """Stop handing out the file that was uploaded last. A seal that was put on it goes too, and is made again."""
    document = _lock(copy)
    versions = list_versions(copy)
    uploads = [version.id for version in versions if not version.is_seal]
    if not uploads or uploads[-1] != signed_file_id:
        raise RuleBrokenError(_("Only the most recently uploaded file can be withdrawn. Reload the page."))
    for version in versions:
        if version.id >= signed_file_id:
            version.withdrawn_at = clock.now()
    db.session.flush()
    record(actor, "document.signature_withdrawn", "issued_document", document.id, after={"file": signed_file_id})
    ask_for_seals()


def _lock(copy: Copy) -> IssuedDocument:
    if copy.issued.key is None or copy.incomplete:
        raise RuleBrokenError(_("This copy cannot be signed. Ask the administrator to run this command: govern check"))
    return db.session.get_one(IssuedDocument, copy.issued.key, with_for_update=True)


def _follows_current(copy: Copy, signed: Signed) -> bool:
    """Tell whether the file was made from the one that is handed out now, so that no other signature came between."""
    current = find_current_file(copy)
    current_id = current.id if current else None
    return signed.follows == current_id


def _keep(actor: Actor, document: IssuedDocument, copy: Copy, signed: Signed, *, is_seal: bool) -> None:
    file = store_generated_file(f"{copy.issued.wording.file_name}.pdf", PDF, signed.content)
    added_by = "" if is_seal else actor.signature
    signed_file = SignedFile(
        document_id=document.id,
        selection=copy.selection,
        corrections=copy.corrections,
        file_id=file.id,
        is_seal=is_seal,
        signatures=pack_signatures(signed.signatures),
        added_at=clock.now(),
        added_by=added_by,
    )
    db.session.add(signed_file)
    db.session.flush()
    after = {"kind": document.kind, "subject": document.subject_id, "file": signed_file.id, "sha256": file.sha256}
    if is_seal:
        record(actor, "document.sealed", "issued_document", document.id, after=after)
    else:
        record(actor, "document.signed", "issued_document", document.id, after=after)
