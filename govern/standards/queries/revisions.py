"""How the text of an edition stands to the edition before it, and to the draft that members saw last."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from govern import texts
from govern.kernel.canonical import sha256_hex
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.people.members.queries.categories import list_categories
from govern.services.cluster.queries import today_here
from govern.standards.models import Edition
from govern.standards.queries.amendments import AdoptedAmendment, list_undone
from govern.standards.queries.documents import as_amendments, find_compared_edition
from govern.standards.queries.editions import (
    AdoptedEdition,
    Course,
    Draft,
    find_course,
    find_earlier,
    list_attempts,
    list_courses,
)
from govern.standards.queries.laws import list_instruments
from govern.standards.rules.blocks import Block, clause_block, read_blocks
from govern.standards.rules.changes import Change, list_changes, lost_references
from govern.standards.rules.clauses import spell_out
from govern.standards.rules.document import describe_answering, is_whole, list_answered_changes, trace_whole
from govern.standards.rules.levels import Level
from govern.standards.rules.lineage import Correction, correct, trace
from govern.standards.rules.revision_notes import OfMotion, Origin, read_notes, with_notes, without_notes
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.motions import count_versions, find_noticed_text, find_version_at, get_version_text
from govern.voting.votes.queries.votes import get_motion, votes_of
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.main_document import document_of, with_document


def text_to_store(text: str) -> str:
    """Return the text with a legend of its codes, because whoever reads it on paper has no list of them."""
    names = {category.code: category.name for category in list_categories()}
    names |= {code: law.title for code, law in list_instruments().items()}
    text = texts.tidy(text)
    return with_notes(spell_out(without_notes(text), names), read_notes(text))


def propose_origins(earlier: AdoptedEdition, blocks: Sequence[Block], previous: str) -> dict[str, Origin]:
    """Return where each clause comes from, with what was decided in the ``previous`` version of the draft."""
    if is_whole(earlier.text) or is_whole(previous):
        return trace_whole(earlier.text, document_of(previous), blocks)
    notes = read_notes(previous)
    saved = notes.origins if notes.follows == earlier.edition.label else {}
    return trace(read_blocks(earlier.text), blocks, _with_open_as_clauses(previous), saved)


def _with_open_as_clauses(text: str) -> list[Block]:
    """Return the paragraphs so that a clause keeps its mark while it only waits to be confirmed again."""
    blocks = []
    for block in read_blocks(text):
        if block.pending and block.pending.code:
            blocks.append(clause_block(replace(block.pending, level=block.suggested or Level.AS_WORDED)))
        else:
            blocks.append(block)
    return blocks


def annotate(edition: Edition, text: str, previous: str, corrections: Mapping[str, Correction] | None = None) -> str:
    """Return the next version of an edition's text with its notes, which carry on from those of the ``previous``.

    So does its document, unless the text names one itself.
    """
    document = document_of(text) or document_of(previous)
    text = with_document(text, document)
    previous = with_document(previous, document)
    courses = list_courses(today_here())
    earlier = find_earlier(courses, edition)
    blocks = _with_open_as_clauses(text)
    notes = replace(read_notes(previous), follows="", origins={})
    if earlier:
        proposed = propose_origins(earlier, blocks, previous)
        # Nobody can say that an answer to the whole holds for another document.
        if is_whole(text) or is_whole(earlier.text):
            corrections = None
        origins = correct(read_blocks(earlier.text), blocks, proposed, corrections or {})
        notes = replace(notes, follows=earlier.edition.label, origins=origins)
    undone = [each.name for each in list_undone(courses, edition, previous) if not each.amended.is_kept_in(blocks)]
    return with_notes(text, replace(notes, undone=frozenset(undone)))


def annotate_amended(motion: Motion, words: str) -> str:
    """Bring the notes up to date with an amendment, which so resets the mark of what it changes."""
    previous = split(motion.text).words
    document = document_of(words)
    if document and document == document_of(previous):
        # The document prevails over its clauses, so a change to one of them has to stand in front of it too.
        words = with_document(words, document.amended(*as_amendments(list_changes(previous, words), document.sha256)))
    if without_notes(previous) == previous:
        return words
    course = find_course(list_courses(today_here()), motion.id)
    return annotate(course.edition, words, previous) if course else words


def find_previous_text(draft: Draft) -> str | None:
    """Return a draft's text before it was corrected or replaced, or None if it has changed again since."""
    point = draft.edition.undo_point
    if point is None or point.hash_after != sha256_hex(draft.text.encode()):
        return None
    return point.text_before


def find_last_seen(motion: Motion) -> OfMotion | None:
    """Return the last version of a text that was sent to members, or None. An amendment is sent to nobody."""
    version = count_versions(motion)
    for vote in reversed(votes_of(motion.id)):
        if vote.opens_at:
            return OfMotion(version, motion.id)
        if vote.announced_at:
            noticed = find_version_at(motion.id, vote.announced_at)
            return OfMotion(noticed.number if noticed else version, motion.id)
    if version == 1 and motion.follows_id:
        return find_last_seen(get_motion(motion.follows_id))
    return read_notes(motion.text).seen


def words_of_version(version: OfMotion) -> str:
    return split(get_version_text(version.motion_id, version.number)).words


@dataclass(frozen=True, slots=True)
class Comparison:
    """What voters read first: the ``changes`` against the ``earlier`` edition, and those since the previous draft.

    ``overtaking`` is an edition that was adopted after the two were compared.
    """

    earlier: AdoptedEdition | None
    changes: Sequence[Change]
    since_draft: Sequence[Change]
    undone: Sequence[AdoptedAmendment]
    lost: Sequence[tuple[Block, str]]
    overtaking: AdoptedEdition | None = None
    has_document: bool = False
    """The changes are only those of what members answer, so no count of them is complete."""
    notes: Sequence[str] = ()
    """What becomes of members' answers, where the changes do not show it."""

    @property
    def edition_heading(self) -> str:
        label = self.earlier.edition.label if self.earlier else ""
        if self.has_document:
            return _("Checklist: changes since edition %(label)s", label=label)
        return ngettext(
            "%(num)s change since edition %(label)s",
            "%(num)s changes since edition %(label)s",
            len(self.changes),
            label=label,
        )

    @property
    def draft_heading(self) -> str:
        if self.has_document:
            return _("Checklist: changes since the previous draft")
        count = len(self.since_draft)
        return ngettext("%(num)s change since the previous draft", "%(num)s changes since the previous draft", count)

    def __bool__(self) -> bool:
        if self.has_document:
            return bool(self.changes or self.since_draft or self.notes or self.overtaking)
        return bool(self.earlier or self.since_draft or self.undone)


def compare_motion(courses: Sequence[Course], motion_id: int, text: str) -> Comparison | None:
    """Compare the text of a motion as its notes say, or return None if it is no edition."""
    course = find_course(courses, motion_id)
    if course is None:
        return None
    edition = course.edition
    words = split(text).words
    replaced = find_earlier(courses, edition)
    earlier = find_compared_edition(courses, motion_id, words)
    changes = list_answered_changes(earlier.text, words, earlier.edition.label) if earlier else ()
    seen_text = _find_seen_words(courses, course, motion_id, words)
    since_draft = list_answered_changes(seen_text, words) if seen_text else ()
    is_overtaken = earlier and replaced and replaced is not earlier and replaced.adopted_on >= earlier.adopted_on
    return Comparison(
        earlier=earlier,
        changes=changes,
        since_draft=since_draft,
        undone=list_undone(courses, edition, words),
        lost=list(lost_references(changes or since_draft, read_blocks(words))),
        overtaking=replaced if is_overtaken else None,
        has_document=document_of(words) is not None,
        notes=describe_answering(earlier.text if earlier else "", seen_text, words),
    )


def _find_seen_words(courses: Sequence[Course], course: Course, motion_id: int, words: str) -> str:
    """Return the draft that members were sent before this text, or "" if there was none."""
    seen = read_notes(words).seen
    # Notes could be typed into a plain motion, and must not open the text of just any other.
    if seen and seen.motion_id in list_attempts(courses, course.edition):
        return words_of_version(seen)
    # Amendments alone leave no note. Those to a document are listed in front of it.
    vote = course.vote
    if vote is None or vote.motion_id != motion_id or vote.declared_at or document_of(words):
        return ""
    return split(find_noticed_text(vote) or "").words
