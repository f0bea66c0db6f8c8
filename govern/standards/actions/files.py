"""Keep the file of an edition that is its author's document."""

from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.services.attachments.actions import attach_file, erase_version
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import find_version, list_versions, read_paper
from govern.services.files.rules.uploads import CheckedUpload
from govern.standards.models import Edition
from govern.standards.queries.documents import EDITION_PLACE
from govern.voting.votes.rules.main_document import document_of


def keep_file(actor: Actor, edition: Edition, file: CheckedUpload) -> None:
    if find_version(EDITION_PLACE, edition.id, sha256_hex(file.content)) is None:
        attach_file(actor, EDITION_PLACE, edition.id, file)


def copy_file(actor: Actor, edition: Edition, paper: Attachment | None) -> None:
    """Give an edition the file of the text that it begins with, if that has one."""
    if paper is not None:
        keep_file(actor, edition, read_paper(paper))


def erase_other_files(actor: Actor, edition: Edition, *texts: str) -> None:
    """Erase the files that none of these texts names. Whoever reads an adopted edition may read all that it keeps."""
    named = {document.sha256 for document in map(document_of, texts) if document}
    for paper in list_versions(EDITION_PLACE, edition.id):
        if paper.sha256 not in named:
            erase_version(actor, paper)
