"""Fix the wording of documents."""

from collections.abc import Sequence
from itertools import batched

import structlog
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.services.cluster.queries import find_logo, get_cluster
from govern.services.documents import signals
from govern.services.documents.actions.signatures import ask_for_seals
from govern.services.documents.models import IssuedDocument
from govern.services.documents.queries.issued import list_unfixed, without_fixed
from govern.services.documents.rules.wording import pack_wording
from govern.services.files.actions.storage import keep_contents, store_generated_file
from govern.services.files.models import StoredFile

log = structlog.get_logger()
AT_ONCE = 200
"""So many wordings are held in memory."""


def fix_documents(kind: str, subject_ids: Sequence[int]) -> None:
    """Store what the documents of these subjects say now. Call it last in the action that issues them.

    One that is fixed already stays as it is.
    """
    logo_id = _keep_logo()
    for batch in batched(subject_ids, AT_ONCE, strict=False):
        unfixed = without_fixed(kind, batch)
        drafted = signals.kinds.get(kind).draft(unfixed)
        wordings = {subject_id: wording for subject_id, wording in drafted.items() if not wording.disproved}
        if not wordings:
            continue
        digests = keep_contents([pack_wording(wording) for wording in wordings.values()])
        for subject_id, digest in zip(wordings, digests, strict=True):
            document = IssuedDocument(
                kind=kind, subject_id=subject_id, wording_sha256=digest, logo_id=logo_id, fixed_at=clock.now()
            )
            db.session.add(document)
        db.session.flush()
    if signals.kinds.get(kind).to_seal is not None:
        ask_for_seals()


def fix_earlier_documents() -> None:
    """Fix the documents that an earlier version issued; for the end of every upgrade."""
    for kind in signals.kinds.all():
        for batch in batched(list_unfixed(kind), AT_ONCE, strict=False):
            if not _try_to_fix(kind, batch):
                for subject_id in batch:
                    _try_to_fix(kind, [subject_id])


def _try_to_fix(kind: str, subject_ids: Sequence[int]) -> bool:
    """Fix these documents and tell whether that worked.

    A damaged record must not stop the upgrade: its document stays unfixed, and ``govern check`` says so.
    """
    try:
        with db.session.begin_nested():
            fix_documents(kind, subject_ids)
    except Exception as error:  # a row that was altered by hand can raise anything
        log.warning("documents not fixed", kind=kind, first=subject_ids[0], error=type(error).__name__)
        return False
    return True


def _keep_logo() -> int | None:
    """Return the stored file of today's logo, which all documents issued under it share."""
    if get_cluster().logo_sha256 is None:
        return None
    logo = find_logo() or b""
    used = select(StoredFile.id).join(IssuedDocument, IssuedDocument.logo_id == StoredFile.id)
    file_id = db.session.scalar(used.where(StoredFile.sha256 == sha256_hex(logo)).limit(1))
    if file_id is not None:
        return file_id
    return store_generated_file("logo.png", "image/png", logo).id
