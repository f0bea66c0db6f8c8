"""Add, replace and take away papers. Actions flush and never commit."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments import queries
from govern.services.attachments.models import Attachment
from govern.services.attachments.rules import (
    LONGEST_TITLE,
    PACK,
    SEARCHED,
    Place,
    check_changing,
    check_paper,
    title_of,
)
from govern.services.audit.actions import record
from govern.services.files.actions import copy_file, drop_file, forget_kind, put_file
from govern.services.files.models import StoredFile
from govern.services.files.queries import get_file
from govern.services.files.rules import Checked
from govern.services.jobs.actions import enqueue


class Upload:
    """A file as it was sent. It is read here and now, so that this can be done before the write lock is taken."""

    def __init__(self, name: str, content: bytes) -> None:
        """Whatever is wrong with it is told by ``checked``."""
        self.name, self.content = name, content
        self._found: Checked | InputError
        try:
            self._found = check_paper(name, content)
        except InputError as refused:
            self._found = refused

    def checked(self) -> Checked:
        """What can be kept of it, or InputError."""
        if isinstance(self._found, InputError):
            raise self._found
        return self._found


class Added(NamedTuple):
    """What became of files that were sent together; ``refused`` says of each other one why."""

    papers: list[Attachment]
    refused: list[str]


def add_papers(actor: Actor, place: Place, files: Sequence[Upload], *, title: str = "") -> Added:
    """Hang files on a place; those that can be taken are, whatever is wrong with the others.

    ``title``: of a single file, by default its name. InputError when none can be taken.
    """
    _lock(place)
    here = {paper.sha256: paper for paper in queries.papers_of(place.kind, place.key)}
    done = Added([], [])
    for file in files:
        try:
            checked = _check_new(file, here)
        except InputError as refused:
            done.refused.extend(refused.faults)
        else:
            paper = _store(actor, place, title if len(files) == 1 else "", None, put_file(actor, checked))
            here[paper.sha256] = paper
            done.papers.append(paper)
    if not done.papers:
        raise InputError(done.refused or _("Choose a file."))
    return done


def replace_paper(actor: Actor, place: Place, file: Upload | None, *, title: str) -> Attachment:
    """Put another file, or without one another title, in front of the paper that ``place`` names; it stays readable.

    RuleBrokenError when somebody else replaced it first, or took it away.
    """
    _lock(place)
    paper: Attachment = place.paper
    if later := queries.find_later(paper):
        raise RuleBrokenError(
            _(
                "%(by)s has replaced this paper since you opened the page. Your file was not added. Read the new "
                "version first. Replace it if yours is newer.",
                by=later.by,
            )
        )
    if paper.file_id is None:
        raise RuleBrokenError(_("This paper was removed. Add yours as a new one."))
    if file is None and title.strip() in {"", paper.title}:
        raise InputError(_("Choose the new file or write another title."))
    here = {each.sha256: each for each in queries.papers_of(place.kind, place.key)}
    if file is not None:
        return _store(actor, place, title or paper.title, paper, put_file(actor, _check_new(file, here)))
    return _store(actor, place, title, paper, get_file(paper.file_id))


def take_away(actor: Actor, place: Place, *, reason: str) -> None:
    """Delete the files of the paper that ``place`` names, all versions; title, reason and fingerprints stay."""
    _lock(place)
    paper: Attachment = place.paper
    if not reason.strip():
        raise InputError(_("Say why you remove the paper. Its readers will see the reason."))
    line = next((each for each in queries.papers_on(place.kind, place.key) if each.paper.id == paper.id), None)
    if line is None:
        raise RuleBrokenError(_("This paper has been replaced. Remove the newest version."))
    if paper.file_id is None:
        raise RuleBrokenError(_("This paper has already been removed."))
    versions = (line.paper, *line.earlier)
    files = {version.file_id for version in versions if version.file_id is not None}
    for version in versions:
        version.file_id = None
    paper.taken_at, paper.taken_by, paper.taken_why = clock.now(), actor.signature, reason.strip()
    db.session.flush()
    for file_id in sorted(files):
        drop_file(get_file(file_id))
    forget_kind(PACK)
    told = {"on": place.id, "title": paper.title, "sha256": [version.sha256 for version in versions]}
    record(actor, "paper.taken_away", "paper", paper.id, before=told, after={"reason": paper.taken_why})


def carry_papers(actor: Actor, kind: str, earlier: int, later: int) -> None:
    """Hang the papers of one thing, as they stand, on another that goes on with it."""
    place = queries.find_place(kind, later)
    for paper in queries.papers_of(kind, earlier):
        if paper.file_id is not None:
            _store(actor, place, paper.title, None, copy_file(get_file(paper.file_id)))


def forget_place(kind: str, key: int) -> None:
    """The thing goes, and its key may be given anew: what was taken away from it must not stand elsewhere."""
    for paper in queries.list_versions(kind, key):
        db.session.delete(paper)
        db.session.flush()


def _lock(place: Place) -> None:
    """RuleBrokenError when the papers of the place are fixed, also by somebody who was faster."""
    check_changing(replace(place, thing=place.holder.lock(place.key)))


def _check_new(file: Upload, here: Mapping[str, Attachment]) -> Checked:
    """What can be kept of it; InputError also for what is ``here`` already, by its fingerprint."""
    checked = file.checked()
    if (same := here.get(sha256_hex(checked.content))) is not None:
        raise InputError(_("%(name)s is already here, as “%(title)s”.", name=checked.name, title=same.title))
    return checked


def _store(actor: Actor, place: Place, title: str, earlier: Attachment | None, file: StoredFile) -> Attachment:
    paper = Attachment(
        on_kind=place.kind,
        on_id=place.key,
        earlier_id=earlier.id if earlier else None,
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
    before = {"paper": earlier.id, "title": earlier.title, "sha256": earlier.sha256} if earlier else None
    after = {"on": place.id, "title": paper.title, "name": paper.name, "sha256": paper.sha256, "size": paper.size}
    record(actor, "paper.replaced" if earlier else "paper.added", "paper", paper.id, before=before, after=after)
    if place.kind in SEARCHED:
        plan_reading(paper)
    return paper


def plan_reading(paper: Attachment) -> None:
    enqueue(f"paper-words:{paper.id}:{paper.at.isoformat()}", "papers.read_words", {"paper": paper.id})
