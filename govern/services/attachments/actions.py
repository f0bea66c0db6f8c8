"""Add, replace and take away papers. Actions flush and never commit."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments import queries
from govern.services.attachments.models import Attachment
from govern.services.attachments.rules.places import PACK, SEARCHED, Place, check_annex, check_changing, check_removing
from govern.services.attachments.rules.uploads import LONGEST_TITLE, check_paper, title_of
from govern.services.audit.actions import record
from govern.services.deletions.actions import retire_keys
from govern.services.files.actions.exports import forget_kind
from govern.services.files.actions.storage import copy_file, drop_file, put_file
from govern.services.files.models import StoredFile
from govern.services.files.queries import get_file
from govern.services.files.rules.uploads import CheckedUpload
from govern.services.files.signals import content_erased
from govern.services.jobs.actions.queue import enqueue
from govern.services.viewer.actions import forget_rendering


class Upload:
    """A file as it was sent. It is checked at once, so that this can be done before the write lock is taken."""

    def __init__(self, name: str, content: bytes) -> None:
        self.name = name
        self.content = content
        # A refusal is kept for ``checked``, so that one bad file does not stop the others that came with it.
        self._outcome: CheckedUpload | InputError
        try:
            self._outcome = check_paper(name, content)
        except InputError as refusal:
            self._outcome = refusal

    def checked(self) -> CheckedUpload:
        """Return the file as it can be stored, or raise the InputError that says why it cannot."""
        if isinstance(self._outcome, InputError):
            raise self._outcome
        return self._outcome


class UploadResult(NamedTuple):
    """The outcome of files that were sent together: the new ``papers``, and why each other one was ``refused``."""

    papers: list[Attachment]
    refused: list[str]


def add_papers(actor: Actor, place: Place, files: Sequence[Upload], *, title: str = "") -> UploadResult:
    """Attach every acceptable file to a place, whatever is wrong with the others; InputError when none is acceptable.

    ``title`` applies to a single file only. Without one, a paper is called after its file.
    """
    _lock(place)
    if len(files) != 1:
        title = ""
    present = _papers_by_hash(place)
    had_none = not present
    result = UploadResult(papers=[], refused=[])
    for file in files:
        try:
            checked = _check_new(file, present)
        except InputError as refusal:
            result.refused.extend(refusal.faults)
            continue
        with place.holder.changing(place.thing):
            paper = _store(actor, place.kind, place.key, title, None, put_file(actor, checked))
        present[paper.sha256] = paper
        result.papers.append(paper)
    if not result.papers:
        raise InputError(result.refused or _("Choose a file."))
    if had_none:
        place.holder.on_first_paper(place.thing)
    return result


def add_to_new(actor: Actor, place: Place, files: Sequence[Upload]) -> None:
    """Attach all the files to a thing that is made with them, and may be fixed from then on.

    InputError names each file that cannot be kept, and the caller then rolls back.
    """
    present: dict[str, Attachment] = {}
    refused: list[str] = []
    for file in files:
        try:
            checked = _check_new(file, present)
        except InputError as refusal:
            refused.extend(refusal.faults)
            continue
        paper = _store(actor, place.kind, place.key, "", None, put_file(actor, checked))
        present[paper.sha256] = paper
    if refused:
        raise InputError(refused)


def replace_paper(actor: Actor, place: Place, file: Upload | None, *, title: str) -> Attachment:
    """Add a newer version of ``place.paper``: another file or, without one, another title. The old one stays readable.

    RuleBrokenError when somebody else has replaced or removed it first.
    """
    check_annex(_lock(place))
    paper: Attachment = place.paper
    later = queries.find_later(paper)
    if later is not None:
        raise RuleBrokenError(
            _(
                "%(by)s has replaced this document since you opened the page, so your file has not been added. "
                "Read the new version first, and replace it if your file is more recent.",
                by=later.by,
            )
        )
    if paper.file_id is None:
        raise RuleBrokenError(_("This document has been removed. Add your file as a new document."))
    if file is None:
        if title.strip() in {"", paper.title}:
            raise InputError(_("Choose the new file or enter a different title."))
        stored = get_file(paper.file_id)
    else:
        stored = put_file(actor, _check_new(file, _papers_by_hash(place)))
    with place.holder.changing(place.thing):
        return _store(actor, place.kind, place.key, title or paper.title, paper, stored)


def _papers_by_hash(place: Place) -> dict[str, Attachment]:
    return {paper.sha256: paper for paper in queries.papers_of(place.kind, place.key)}


def take_away(actor: Actor, place: Place, *, reason: str) -> None:
    """Delete the files of all versions of ``place.paper``. Its title, the reason and the fingerprints stay."""
    locked = replace(place, thing=place.holder.lock(place.key))
    check_removing(locked)
    check_annex(locked)
    paper: Attachment = place.paper
    if not reason.strip():
        raise InputError(
            _("Enter a reason for removing the document. Anybody with access to the document will see the reason.")
        )
    by_newest_id = {versions.paper.id: versions for versions in queries.papers_on(place.kind, place.key)}
    if paper.id not in by_newest_id:
        raise RuleBrokenError(
            _("This document has been replaced by a newer version. Remove the latest version instead.")
        )
    if paper.file_id is None:
        raise RuleBrokenError(_("This document has already been removed."))

    versions = (paper, *by_newest_id[paper.id].earlier)
    # A set, because versions that differ only in their title share one file.
    file_ids = {version.file_id for version in versions if version.file_id is not None}
    with place.holder.changing(place.thing):
        for version in versions:
            version.file_id = None
        paper.taken_at = clock.now()
        paper.taken_by = actor.signature
        paper.taken_why = reason.strip()
    db.session.flush()
    _erase_files(file_ids)
    before = {"on": place.id, "title": paper.title, "sha256": [version.sha256 for version in versions]}
    record(actor, "paper.taken_away", "paper", paper.id, before=before, after={"reason": paper.taken_why})


def _erase_files(file_ids: Collection[int]) -> None:
    for file_id in sorted(file_ids):
        file = get_file(file_id)
        sha256 = file.sha256
        drop_file(file)
        forget_rendering(sha256)
    forget_kind(PACK)  # any joined PDF of a meeting's papers may still hold its pages
    content_erased.send()


def attach_file(actor: Actor, kind: str, key: int, file: CheckedUpload, earlier: Attachment | None = None) -> None:
    """Attach a file for the package that owns the thing, which has locked it and checked that it may change."""
    _store(actor, kind, key, "", earlier, put_file(actor, file))


def erase_version(actor: Actor, paper: Attachment) -> None:
    """Delete the newest version of a paper that only its drafters have seen. Nothing of it stays but the log."""
    file_ids = [paper.file_id] if paper.file_id else []
    before = {"on": f"{paper.on_kind}-{paper.on_id}", "sha256": paper.sha256}
    record(actor, "paper.erased", "paper", paper.id, before=before)
    # A link to it must not lead to the next upload.
    retire_keys(db.metadata.tables[Attachment.__tablename__], Attachment.id == paper.id)
    db.session.delete(paper)
    db.session.flush()
    # Versions that differ only in their title share one file.
    if db.session.scalar(select(Attachment.id).where(Attachment.file_id.in_(file_ids)).limit(1)) is None:
        _erase_files(file_ids)


def carry_papers(actor: Actor, kind: str, earlier: int, later: int) -> None:
    """Copy the present papers of one thing to another that continues it. Both are given by their keys."""
    copy_papers(actor, queries.papers_of(kind, earlier), queries.find_place(kind, later))


def copy_papers(actor: Actor, papers: Sequence[Attachment], place: Place) -> None:
    # A motion gets its main document with its text, before the others are copied.
    present = _papers_by_hash(place)
    for paper in papers:
        if paper.file_id is not None and paper.sha256 not in present:
            _store(actor, place.kind, place.key, paper.title, None, copy_file(get_file(paper.file_id)))


def forget_place(kind: str, key: int) -> None:
    """Delete the versions of a thing that is being deleted. Its key may be reused, and must come without them."""
    for paper in queries.list_versions(kind, key):
        db.session.delete(paper)
        db.session.flush()


def _lock(place: Place) -> Place:
    """Lock the place, and raise RuleBrokenError if its papers are fixed, perhaps by somebody who was just faster."""
    locked = replace(place, thing=place.holder.lock(place.key))
    check_changing(locked)
    return locked


def _check_new(file: Upload, present: Mapping[str, Attachment]) -> CheckedUpload:
    """Return the file as it can be stored; InputError if it cannot, or if its hash is among those ``present``."""
    checked = file.checked()
    same = present.get(sha256_hex(checked.content))
    if same is not None:
        raise InputError(_("%(name)s has already been added as “%(title)s”.", name=checked.name, title=same.title))
    return checked


def _store(  # noqa: PLR0913, PLR0917 - a place and a version
    actor: Actor, kind: str, key: int, title: str, earlier: Attachment | None, file: StoredFile
) -> Attachment:
    """Attach a stored file to a place, as a new paper or as the version after ``earlier``, and log it."""
    earlier_id = earlier.id if earlier else None
    paper = Attachment(
        on_kind=kind,
        on_id=key,
        earlier_id=earlier_id,
        title=" ".join(title.split())[:LONGEST_TITLE] or title_of(file.name),
        file_id=file.id,
        name=file.name,
        media_type=file.media_type,
        size=file.size,
        sha256=file.sha256,
        by=actor.signature,
        at=clock.now(),
    )
    db.session.add(paper)
    db.session.flush()
    after = {
        "on": f"{kind}-{key}",
        "title": paper.title,
        "name": paper.name,
        "sha256": paper.sha256,
        "size": paper.size,
    }
    if earlier is None:
        record(actor, "paper.added", "paper", paper.id, after=after)
    else:
        before = {"paper": earlier.id, "title": earlier.title, "sha256": earlier.sha256}
        record(actor, "paper.replaced", "paper", paper.id, before=before, after=after)
    if kind in SEARCHED:
        plan_reading(paper)
    return paper


def plan_reading(paper: Attachment) -> None:
    enqueue(f"paper-text:{paper.id}:{paper.at.isoformat()}", "papers.read_words", {"paper": paper.id})
