"""How the text of an edition stands to the edition before it, and to the draft that members saw last."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from govern import texts
from govern.people.members.queries.categories import list_categories
from govern.services.cluster.queries import today_here
from govern.standards.models import Edition
from govern.standards.queries.amendments import AdoptedAmendment, list_undone
from govern.standards.queries.editions import (
    AdoptedEdition,
    Course,
    find_course,
    find_earlier,
    find_followed,
    list_adopted,
    list_attempts,
    list_courses,
)
from govern.standards.queries.laws import list_instruments
from govern.standards.rules.blocks import Block, clause_block, read_blocks
from govern.standards.rules.changes import Change, list_changes, lost_references
from govern.standards.rules.clauses import spell_out
from govern.standards.rules.levels import Level
from govern.standards.rules.lineage import Correction, correct, trace
from govern.standards.rules.revision_notes import OfMotion, Origin, read_notes, with_notes, without_notes
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.motions import count_versions, get_version_text
from govern.voting.votes.queries.votes import get_motion, votes_of
from govern.voting.votes.rules.figures import split


def text_to_store(text: str) -> str:
    """Return the text with a legend of its codes, because whoever reads it on paper has no list of them."""
    names = {category.code: category.name for category in list_categories()}
    names |= {code: law.title for code, law in list_instruments().items()}
    text = texts.tidy(text)
    return with_notes(spell_out(without_notes(text), names), read_notes(text))


def propose_origins(earlier: AdoptedEdition, blocks: Sequence[Block], previous: str) -> dict[str, Origin]:
    """Return where each clause comes from, with what was decided in the ``previous`` version of the draft."""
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
    """Return the next version of an edition's text with its notes, which carry on from those of the ``previous``."""
    courses = list_courses(today_here())
    earlier = find_earlier(courses, edition)
    blocks = _with_open_as_clauses(text)
    notes = replace(read_notes(previous), follows="", origins={})
    if earlier:
        proposed = propose_origins(earlier, blocks, previous)
        origins = correct(read_blocks(earlier.text), blocks, proposed, corrections or {})
        notes = replace(notes, follows=earlier.edition.label, origins=origins)
    undone = [each.name for each in list_undone(courses, edition, previous) if not each.amended.is_kept_in(blocks)]
    return with_notes(text, replace(notes, undone=frozenset(undone)))


def annotate_amended(motion: Motion, words: str) -> str:
    """Bring the notes up to date with an amendment, which so resets the mark of what it changes."""
    previous = split(motion.text).words
    if without_notes(previous) == previous:
        return words
    course = find_course(list_courses(today_here()), motion.id)
    return annotate(course.edition, words, previous) if course else words


def find_last_seen(motion: Motion) -> OfMotion | None:
    """Return the version of a prepared text that members could read last, or None if they have seen none."""
    version = count_versions(motion)
    if any(vote.announced_at or vote.opens_at for vote in votes_of(motion.id)):
        return OfMotion(version, motion.id)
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

    def __bool__(self) -> bool:
        return bool(self.earlier or self.since_draft or self.undone)


def compare_motion(courses: Sequence[Course], motion_id: int, text: str) -> Comparison | None:
    """Compare the text of a motion as its notes say, or return None if it is no edition."""
    course = find_course(courses, motion_id)
    if course is None:
        return None
    edition = course.edition
    words = split(text).words
    replaced = find_earlier(courses, edition)
    earlier = find_followed(list_adopted(courses), edition, words) or replaced
    changes = list_changes(earlier.text, words, earlier.edition.label) if earlier else ()
    seen = read_notes(words).seen
    since_draft: Sequence[Change] = ()
    # Notes could be typed into a plain motion, and must not open the text of just any other.
    if seen and seen.motion_id in list_attempts(courses, edition):
        since_draft = list_changes(words_of_version(seen), words)
    is_overtaken = earlier and replaced and replaced is not earlier and replaced.adopted_on >= earlier.adopted_on
    return Comparison(
        earlier=earlier,
        changes=changes,
        since_draft=since_draft,
        undone=list_undone(courses, edition, words),
        lost=list(lost_references(changes or since_draft, read_blocks(words))),
        overtaking=replaced if is_overtaken else None,
    )
