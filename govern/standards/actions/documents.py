"""Make the author's file the text of an edition, and choose how members answer it."""

from dataclasses import replace
from typing import NamedTuple

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.categories import list_categories
from govern.services.attachments.rules.uploads import title_of
from govern.services.cluster.queries import country_here, in_cluster_language, today_here
from govern.services.files.rules.uploads import CheckedUpload
from govern.standards.actions.files import keep_file
from govern.standards.actions.revising import follow_reading, replace_text
from govern.standards.queries.documents import with_amendments
from govern.standards.queries.editions import Draft, find_earlier, list_adopted, list_courses
from govern.standards.queries.stated_numbers import read_stated_numbers
from govern.standards.rules.blocks import write_blocks
from govern.standards.rules.document import WHOLE_WORDS, whole_blocks, with_audience_of_whole
from govern.standards.rules.reading import LONGEST, Reading, find_stated_edition, read_standard
from govern.texts.files import read_file
from govern.voting.votes.actions.main_document import ReadDocument, keep_reading
from govern.voting.votes.rules.main_document import MainDocument, document_of, with_document

FIRST_PARAGRAPHS = 8
"""Among these a document may give its number."""


class NewDocument(NamedTuple):
    """A file that was brought, with its ``checklist`` if members are to answer it clause by clause."""

    read: ReadDocument
    checklist: Reading | None = None

    @property
    def title(self) -> str:
        """Propose the name of the file. A first heading is more often the organisation, or a chapter."""
        return title_of(self.read.file.name)

    @property
    def stated_edition(self) -> str:
        if self.checklist is not None:
            return self.checklist.stated_edition
        top = self.read.reading.layout.pieces[:FIRST_PARAGRAPHS]
        return find_stated_edition(piece.words for piece in top)


def read_checklist(file: CheckedUpload) -> Reading:
    """Read the clauses of a file, or refuse one that has none, such as a scan. This comes before the write lock."""
    try:
        reading = read_standard(read_file(file.content, LONGEST, country_here()))
        reading.check()
    except InputError as refusal:
        why = _(
            "Govern cannot create a checklist from %(name)s. Members can give a single answer for the whole "
            "standard instead.",
            name=file.name,
        )
        raise InputError([why, *refusal.faults]) from None
    return reading


def bring_document(actor: Actor, draft: Draft, new: NewDocument) -> None:
    """Put a file in the place of the draft's text. For a motion, it waits to be confirmed."""
    keep_reading(new.read)
    keep_file(actor, draft.edition, new.read.file)
    document = new.read.document.in_place_of(document_of(draft.text))
    replace_text(actor, draft, _write(draft, document, new.checklist), new.stated_edition)


def choose_answering(actor: Actor, draft: Draft, sha256: str, checklist: Reading | None) -> None:
    """Let members answer the ``checklist`` that was read from the file with this hash, or else the whole."""
    document = document_of(draft.text)
    if document is None or document.sha256 != sha256:
        raise RuleBrokenError(_("Somebody else has changed this draft. Check your answers and submit them again."))
    if document.has_checklist != (checklist is not None):
        replace_text(actor, draft, _write(draft, document, checklist), read_stated_numbers(draft.edition).latest)


def _write(draft: Draft, document: MainDocument, checklist: Reading | None) -> str:
    courses = list_courses(today_here())
    document = with_amendments(courses, draft, replace(document, has_checklist=checklist is not None))
    if checklist is not None:
        categories = {category.code: category.name for category in list_categories()}
        editions = [adopted for adopted in list_adopted(courses) if adopted.standard.id == draft.standard.id]
        taken = {clause.code for adopted in editions for clause in adopted.clauses}
        text = with_audience_of_whole(follow_reading(draft, checklist), draft.text, categories, taken)
        return with_document(text, document)
    earlier = find_earlier(courses, draft.edition)
    before = [draft.text, draft.motion.text if draft.motion else "", earlier.text if earlier else ""]
    return with_document(write_blocks(whole_blocks(in_cluster_language(WHOLE_WORDS), *before)), document)
