"""The documents of editions, and the amendments that stand in front of them."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import find_version, papers_of
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.standards.models import Edition
from govern.standards.queries.amendments import list_adopted_amendments
from govern.standards.queries.editions import (
    AdoptedEdition,
    Course,
    Draft,
    find_course,
    find_earlier,
    find_followed,
    list_adopted,
    list_attempts,
    list_courses,
)
from govern.standards.rules.changes import Change
from govern.standards.rules.document import word_changes
from govern.standards.rules.revision_notes import read_notes
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.main_document import FileComparison, compare_files
from govern.voting.votes.rules.main_document import DocumentAmendment, MainDocument, document_of

EDITION_PLACE = "edition"
"""An edition keeps its own copy of its file, because more people read a standard than its vote."""


def find_edition_paper(edition: Edition, text: str) -> Attachment | None:
    """Return the file that this text of an edition names, or None for a typed text."""
    document = document_of(text)
    return find_version(EDITION_PLACE, edition.id, document.sha256) if document else None


def list_annexes(adopted: AdoptedEdition) -> list[Attachment]:
    """Return the other documents of the motion that adopted an edition. A vote on paper has only its proofs."""
    if adopted.decision_id is None or adopted.recorded_on:
        return []
    decided = select(Vote.motion_id).join(Decision, Decision.vote_id == Vote.id)
    motion_id = db.session.scalars(decided.where(Decision.id == adopted.decision_id)).one()
    main = document_of(adopted.text)
    return [paper for paper in papers_of("motion", motion_id) if main is None or paper.sha256 != main.sha256]


def compare_with_edition(earlier: AdoptedEdition, text: str, paper: Attachment | None) -> FileComparison | None:
    """Compare the document of a text, which is this attachment, with the edition that it would replace."""
    heading = _("The document has changed since edition %(label)s", label=earlier.edition.label)
    return compare_files(heading, earlier.text, find_edition_paper(earlier.edition, earlier.text), text, paper)


def is_replaced_by_vote(vote: Vote, paper: Attachment) -> bool:
    """Return whether a paper is the file of the edition with which the ballot compares its document."""
    if paper.on_kind != EDITION_PLACE:
        return False
    earlier = find_compared_edition(list_courses(today_here()), vote.motion_id, vote.text)
    return earlier is not None and earlier.edition.id == paper.on_id


def find_compared_edition(courses: Sequence[Course], motion_id: int, text: str) -> AdoptedEdition | None:
    """Return the edition with which the text of a motion is compared: the one that it names, or else replaces."""
    course = find_course(courses, motion_id)
    if course is None:
        return None
    return find_followed(list_adopted(courses), course.edition, text) or find_earlier(courses, course.edition)


def as_amendments(changes: Iterable[Change], sha256: str = "") -> list[DocumentAmendment]:
    """Return changes to clauses as amendments that prevail over a document. ``sha256``: of the file, if any."""
    return [
        DocumentAmendment(in_cluster_language(where), in_cluster_language(what), sha256)
        for where, what in word_changes(changes)
    ]


def with_amendments(courses: Sequence[Course], draft: Draft, document: MainDocument) -> MainDocument:
    """Return a document for the draft, behind all that members have adopted for this edition.

    The amendments to the edition before it were to that edition's file, and stay only as long as that file does.
    """
    # The motion may have been amended while a revised file was waiting.
    text = draft.motion.text if draft.motion else draft.text
    current = document_of(text)
    earlier = find_earlier(courses, draft.edition)
    earlier_document = document_of(earlier.text) if earlier else None
    if current is None:
        amendments = _list_of_typed_text(courses, draft.edition, text)
    elif earlier_document and earlier_document.sha256 == current.sha256:
        amendments = [each for each in current.amendments if each not in earlier_document.amendments]
    else:
        amendments = list(current.amendments)
    if earlier_document and earlier_document.sha256 == document.sha256:
        amendments = [*earlier_document.amendments, *amendments]
    return replace(document, amendments=tuple(amendments))


def _list_of_typed_text(courses: Sequence[Course], edition: Edition, text: str) -> list[DocumentAmendment]:
    undone = read_notes(text).undone
    amendments = []
    for adopted in list_adopted_amendments(list_attempts(courses, edition)):
        if adopted.name not in undone:
            amendments += as_amendments(adopted.amended.changes)
    return amendments
