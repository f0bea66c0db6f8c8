"""Take the author's file, and keep it among the attachments of the motion that adopts it."""

from typing import NamedTuple

from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.attachments.actions import Upload, attach_file, copy_papers, erase_version
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import find_place, get_papers, papers_of
from govern.services.cluster.queries import country_here
from govern.services.files.rules.uploads import DOCX, ODT, PDF, TEXT, CheckedUpload, type_of
from govern.services.viewer.actions import keep_rendering
from govern.texts._unseen import describe_unseen, find_unseen
from govern.texts.files import read_document
from govern.texts.pdf_pages import draw_pages
from govern.texts.reading import Reading
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.motions import find_noticed_text
from govern.voting.votes.queries.votes import votes_of
from govern.voting.votes.rules.main_document import LONGEST_DOCUMENT, MainDocument, document_of

PAGES_AT_ONCE = 6
"""So many pages of a PDF are drawn while its sender waits. The worker draws the others."""


class ReadDocument(NamedTuple):
    """A file that can be voted on, with what was read from it."""

    file: CheckedUpload
    reading: Reading

    @property
    def document(self) -> MainDocument:
        return MainDocument(self.file.name, sha256_hex(self.file.content))


def read_main_document(name: str, content: bytes) -> ReadDocument:
    """Read a file, or refuse it with the way on. This is slow, so it comes before the write lock."""
    # For a file of no known type, such as an old Word file, the reader has better advice.
    if type_of(content, name) not in {PDF, DOCX, ODT, TEXT, None}:
        raise InputError(_("Choose a Word, OpenDocument, PDF or text file."))
    reading = read_document(content, LONGEST_DOCUMENT, country_here())
    file = Upload(name, content).checked()
    # Voters get the file whole, and would read in it what Govern does not show.
    if findings := find_unseen(content, reading):
        raise InputError([*describe_unseen(file.name, findings), _advise(file)])
    if file.media_type != PDF:
        return ReadDocument(file, reading)
    first_pages = range(1, min(reading.layout.pages, PAGES_AT_ONCE) + 1)
    return ReadDocument(file, reading._replace(pictures=draw_pages(content, first_pages)))


def _advise(file: CheckedUpload) -> str:
    if file.media_type == PDF:
        return _("Correct the document that this PDF was made from, save it as a new PDF and upload that.")
    return _("Accept or reject the tracked changes, delete any comments and hidden text, and upload the file again.")


def keep_reading(read: ReadDocument) -> None:
    """Store how the file is shown. The caller attaches the file in the same transaction."""
    keep_rendering(read.document.sha256, read.reading.layout, read.reading.pictures)


def put_main_document(actor: Actor, motion: Motion, old_text: str, file: CheckedUpload) -> None:
    """Attach a file as the main document, in the place of the one that the motion's ``old_text`` named."""
    old = find_main_paper(motion.id, old_text)
    sha256 = sha256_hex(file.content)
    same = next((paper for paper in papers_of("motion", motion.id) if paper.sha256 == sha256), None)
    if same is not None:
        # An annex can become the first main document. It cannot also be the next version of another one.
        if old is not None and old is not same:
            raise InputError(_("%(name)s has already been added as “%(title)s”.", name=file.name, title=same.title))
        return
    if old is not None and not _has_gone_out(motion, old):
        earlier_id = old.earlier_id
        erase_version(actor, old)
        old = get_papers([earlier_id])[earlier_id] if earlier_id else None
    attach_file(actor, "motion", motion.id, file, earlier=old)


def carry_annexes(actor: Actor, earlier: Motion, motion_id: int) -> None:
    """Copy the documents of a motion to one that continues it. The main one comes with the text, or is replaced."""
    main = find_main_paper(earlier.id, earlier.text)
    annexes = [paper for paper in papers_of("motion", earlier.id) if paper is not main]
    copy_papers(actor, annexes, find_place("motion", motion_id))


def _has_gone_out(motion: Motion, paper: Attachment) -> bool:
    """Return whether members had notice of this file. It then stays, so that they can compare it with the next."""
    for vote in votes_of(motion.id):
        noticed = document_of(find_noticed_text(vote) or "")
        if vote.announced_at or (noticed and noticed.sha256 == paper.sha256):
            return True
    return False
