"""Revising the text of an edition: as a draft, during its discussion, and after its vote was given up.

A motion takes a revised text only once nothing about it is left to ask. Until then the text waits beside the edition,
and members go on discussing the one that they know.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import read_paper
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.actions.editions import (
    name_subject,
    note_stated_numbers,
    revise_edition,
    store_edition,
    title_of_motion,
)
from govern.standards.actions.files import erase_other_files
from govern.standards.models import Edition, Revision, UndoPoint
from govern.standards.queries.amendments import (
    AdoptedAmendment,
    list_lapsing,
    list_missing_from_checklist,
    list_threatened,
    read_last_moved,
)
from govern.standards.queries.documents import find_edition_paper, with_amendments
from govern.standards.queries.editions import Course, Draft, find_earlier, list_courses
from govern.standards.queries.revisions import (
    annotate,
    find_last_seen,
    find_previous_text,
    propose_origins,
    text_to_store,
)
from govern.standards.queries.stated_numbers import StatedNumbers, follows_file, read_stated_numbers
from govern.standards.rules.blocks import Block, read_blocks, without_asides, write_blocks
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.corrections import LineCorrection, follow, read_corrections, with_blocks
from govern.standards.rules.document import is_whole
from govern.standards.rules.faults import still_open
from govern.standards.rules.lineage import Correction, hand_on_proofs
from govern.standards.rules.pairing import follow_passages
from govern.standards.rules.reading import Reading
from govern.standards.rules.revision_notes import OfMotion, read_notes, with_notes
from govern.texts.asides import Aside
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, lock_motion
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.main_document import MainDocument, document_of, with_document, without_document


@dataclass(frozen=True, slots=True)
class Decisions:
    """What the drafter has answered on the page of a revision. Amendments are named by id.

    ``lapsing`` are the undecided ones of which the page said that they would lapse.
    """

    corrections: Mapping[str, Correction] = field(default_factory=dict)
    keep: Collection[int] = ()
    undo: Collection[int] = ()
    lapsing: Collection[int] = ()
    confirmed: bool = False


@dataclass(frozen=True, slots=True)
class Corrected:
    """The paragraphs of a draft before and after a correction, and what is then kept beside them."""

    before: Sequence[Block]
    blocks: Sequence[Block]
    corrections: Sequence[LineCorrection]
    asides: Sequence[Aside]


def bring_text(actor: Actor, draft: Draft, reading: Reading) -> None:
    """Put a whole typed text in the place of the draft's. That of a motion waits to be confirmed."""
    document = document_of(draft.text)
    if document and (draft.motion or _has_own_amendments(draft, document)):
        raise InputError(
            _("A document for this edition has already been shared with members. To replace it, upload a file.")
        )
    replace_text(actor, draft, follow_reading(draft, reading), reading.stated_edition)


def _has_own_amendments(draft: Draft, document: MainDocument) -> bool:
    another_file = replace(document, sha256="")
    return bool(with_amendments(list_courses(today_here()), draft, another_file).amendments)


def follow_reading(draft: Draft, reading: Reading) -> str:
    """Return the text that was read, with the codes, sources, proofs and corrections of the one that it replaces."""
    # This supplies the sources and proofs that a wrong file has put out of the draft.
    fallback = ""
    earlier = find_earlier(list_courses(today_here()), draft.edition)
    if draft.motion and (draft.is_waiting or is_whole(draft.text)):
        fallback = split(draft.motion.text).words
    if earlier and (not fallback or is_whole(fallback)):
        fallback = earlier.text
    # A motion has no corrections beside its text, but the draft that it was made from still has them.
    corrections = read_corrections(draft.text) or read_corrections(draft.edition.text)
    if earlier and not corrections:
        corrections = read_corrections(earlier.edition.text)
    # The one clause for a whole document has nothing to hand on.
    current, fallback = ["" if is_whole(text) else text for text in (draft.text, fallback)]
    return reading.following(current, fallback, corrections).text


def replace_text(actor: Actor, draft: Draft, text: str, stated_edition: str) -> None:
    """Store a whole new text, with its own document or none. ``stated_edition`` is the number that it gives itself."""
    previous = draft.text
    _store(actor, draft, annotate(draft.edition, text, without_document(previous)))
    _keep_previous_text(draft, previous)
    _erase_unused_files(actor, draft)
    confirmed = read_stated_numbers(draft.edition).confirmed if draft.motion else stated_edition
    note_stated_numbers(actor, draft.edition, StatedNumbers(confirmed, stated_edition))


def _erase_unused_files(actor: Actor, draft: Draft) -> None:
    erase_other_files(actor, draft.edition, draft.text, draft.motion.text if draft.motion else "")


def correct_draft(actor: Actor, draft: Draft, corrected: Corrected, decisions: Decisions) -> None:
    """Store a draft whose lines were corrected. That of a motion waits to be confirmed."""
    # The marks on the page name clauses by the codes that they had before the correction.
    previous = text_to_store(with_blocks(draft.text, corrected.before))
    previous = annotate(draft.edition, previous, draft.text, decisions.corrections)
    corrections = follow(corrected.corrections, corrected.blocks, corrected.blocks)
    text = text_to_store(write_blocks(corrected.blocks, [*corrected.asides, *corrections]))
    text = annotate(draft.edition, text, previous)
    _store(actor, draft, _settle_amendments(draft, text, decisions))
    _keep_previous_text(draft, previous)


def _keep_previous_text(draft: Draft, previous: str) -> None:
    point = draft.edition.undo_point or UndoPoint()
    point.text_before = previous
    point.hash_after = sha256_hex(draft.text.encode())
    draft.edition.undo_point = point
    db.session.flush()


def undo_correction(actor: Actor, draft: Draft) -> None:
    """Put the draft back as it was before its last correction."""
    previous = find_previous_text(draft)
    # The file of a text that another document has replaced is not kept.
    if previous is None or document_of(previous) != document_of(draft.text):
        raise RuleBrokenError(_("The draft has changed since this correction, so it cannot be undone here."))
    draft.edition.undo_point = None
    _store(actor, draft, previous)


def write_draft(actor: Actor, draft: Draft, blocks: Sequence[Block], decisions: Decisions | None = None) -> None:
    """Replace the paragraphs of a draft. If that changes a motion, notice of it must be given again."""
    decisions = decisions or Decisions()
    _check_codes(draft, blocks)
    blocks = _with_proofs_handed_on(draft, blocks, decisions)
    text = draft.text
    # The same paragraphs may be laid out differently when they are written anew, which would be a change.
    if [block.stored for block in blocks] != [block.stored for block in read_blocks(text)]:
        text = text_to_store(with_blocks(text, blocks))
    if draft.motion:
        lock_motion(draft.motion.id)
    if document := document_of(draft.text):
        text = with_document(text, with_amendments(list_courses(today_here()), draft, document))
    text = annotate(draft.edition, text, draft.text, decisions.corrections)
    text = _settle_amendments(draft, text, decisions)
    if draft.motion and _is_ready(draft, text, decisions):
        _publish(actor, draft.edition, draft.motion, without_asides(text))
        draft.edition.revision = None
        db.session.flush()
        _erase_unused_files(actor, draft)
        _confirm_number(actor, draft)
    elif text != draft.text:
        _store(actor, draft, text)


def _confirm_number(actor: Actor, draft: Draft) -> None:
    """Let the number follow a revised file. That waits for its text, because a new number ends the notice too."""
    edition = draft.edition
    stated = read_stated_numbers(edition)
    if follows_file(edition, stated):
        set_number_and_start(actor, draft, label=stated.latest, from_on=edition.from_on, months=edition.months)
    note_stated_numbers(actor, edition, StatedNumbers(stated.latest, stated.latest))


def _check_codes(draft: Draft, blocks: Sequence[Block]) -> None:
    counts = Counter(block.clause.code for block in blocks if block.clause)
    counts_before = Counter(clause.code for clause in read_clauses(draft.text))
    for code, count in counts.items():
        # A code that was there twice before is let through, or such a text could not be edited at all.
        if count > 1 and count > counts_before[code]:
            raise InputError(_("The code %(code)s is already in use. Choose another one.", code=code))


def _with_proofs_handed_on(draft: Draft, blocks: Sequence[Block], decisions: Decisions) -> Sequence[Block]:
    earlier = find_earlier(list_courses(today_here()), draft.edition)
    if earlier is None or not decisions.corrections:
        return blocks
    paired = {}
    for code, proposed in propose_origins(earlier, blocks, draft.text).items():
        was = decisions.corrections.get(code, Correction()).was
        if was and was != proposed.was:
            paired[code] = was
    return hand_on_proofs(read_blocks(earlier.text), blocks, paired)


def _settle_amendments(draft: Draft, text: str, decisions: Decisions) -> str:
    """Return the text with the amendments put back that are to be kept, and a note of those that it undoes."""
    courses = list_courses(today_here())
    if decisions.confirmed:
        # These stay listed in front of the document, so there is nothing to ask.
        for missing in list_missing_from_checklist(courses, draft.edition, text):
            text = _restore(courses, draft, text, missing)
    for threatened in list_threatened(courses, draft.edition, text):
        if threatened.amendment.id in decisions.keep:
            text = _restore(courses, draft, text, threatened)
        elif threatened.amendment.id in decisions.undo:
            notes = read_notes(text)
            text = with_notes(text, replace(notes, undone=notes.undone | {threatened.name}))
    return text


def _restore(courses: Sequence[Course], draft: Draft, text: str, adopted: AdoptedAmendment) -> str:
    blocks = adopted.amended.restore(read_blocks(text), read_last_moved(courses, draft.edition))
    return annotate(draft.edition, text_to_store(with_blocks(text, blocks)), text)


def _is_ready(draft: Draft, text: str, decisions: Decisions) -> bool:
    """Return whether a motion can take this text without a further question."""
    if draft.is_waiting and not decisions.confirmed:
        return False
    if still_open(read_blocks(text)) or list_threatened(list_courses(today_here()), draft.edition, text):
        return False
    return all(amendment.id in decisions.lapsing for amendment in list_lapsing(draft.motion, text))


def _store(actor: Actor, draft: Draft, text: str) -> None:
    """Keep a text where only those who draft it can see it."""
    edition = draft.edition
    if draft.motion is None:
        revise_edition(actor, edition, label=edition.label, text=text, from_on=edition.from_on, months=edition.months)
        return
    revision = edition.revision or Revision()
    revision.text = text_to_store(text)
    edition.revision = revision
    db.session.flush()
    after = {"text_hash": sha256_hex(revision.text.encode())}
    record(actor, "edition.revision_drafted", "edition", edition.id, after=after)


def _publish(actor: Actor, edition: Edition, motion: Motion, text: str) -> None:
    """Make the text the next version of the motion. Comments and undecided amendments move with their clauses."""
    current = split(motion.text).words
    if seen := find_last_seen(motion):
        text = _as_it_went_out(with_notes(text, replace(read_notes(text), seen=seen)), seen)
    if text != current:
        paper = find_edition_paper(edition, text)
        revise_motion(
            actor,
            motion,
            title=motion.title,
            text=text,
            mover=motion.mover,
            subjects=subjects_of(motion.id),
            successors=follow_passages(current, text),
            file=read_paper(paper) if paper else None,
        )


def _as_it_went_out(text: str, seen: OfMotion) -> str:
    """Return to the letter a version with the same content, as noticed or as amended, so that its notice holds."""
    for version in list_versions_of(get_motion(seen.motion_id)):
        words = split(version.text).words
        if version.number < seen.number or document_of(words) != document_of(text):
            continue
        if read_blocks(words) == read_blocks(text) and replace(read_notes(words), seen=seen) == read_notes(text):
            return words
    return text


def discard_revision(actor: Actor, draft: Draft) -> None:
    """Drop the revised text that waits beside a motion, if there is one."""
    if draft.is_waiting:
        draft.edition.revision = None
        db.session.flush()
        record(actor, "edition.revision_discarded", "edition", draft.edition.id)
        _erase_unused_files(actor, draft)
        confirmed = read_stated_numbers(draft.edition).confirmed
        note_stated_numbers(actor, draft.edition, StatedNumbers(confirmed, confirmed))


def set_number_and_start(actor: Actor, draft: Draft, *, label: str, from_on: date | None, months: int | None) -> None:
    """Change what the title of an edition's motion says. Notice of it must then be given again."""
    edition = draft.edition
    if (label, from_on, months) == (edition.label, edition.from_on, edition.months):
        return
    store_edition(actor, edition, label=label, text=edition.text, from_on=from_on, months=months)
    if motion := draft.motion:
        subjects = [name_subject(edition, each) if each.kind == "standard" else each for each in subjects_of(motion.id)]
        words = split(motion.text).words
        revise_motion(actor, motion, title=title_of_motion(edition), text=words, mover=motion.mover, subjects=subjects)
