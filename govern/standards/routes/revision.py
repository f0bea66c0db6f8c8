"""What the page of a draft shows and asks about its changes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from flask import request

from govern.services.cluster.queries import has_data, today_here
from govern.services.cluster.rules.settings import Extra
from govern.standards.forms.revision import read_correction
from govern.standards.queries.amendments import (
    list_adopted_amendments,
    list_lapsing,
    list_missing_from_checklist,
    list_threatened,
    list_undone,
)
from govern.standards.queries.editions import Course, Draft, find_course, find_earlier
from govern.standards.queries.questions import get_catalogue
from govern.standards.queries.revisions import (
    Comparison,
    find_last_seen,
    find_previous_text,
    propose_origins,
    words_of_version,
)
from govern.standards.queries.stakes import count_stakes
from govern.standards.queries.stated_numbers import read_stated_numbers
from govern.standards.routes.notation import editor, wording
from govern.standards.rules.access import may_manage_standards
from govern.standards.rules.blocks import Block, read_blocks, write_blocks
from govern.standards.rules.changes import Change, compare_blocks, lost_references
from govern.standards.rules.clauses import Clause
from govern.standards.rules.definitions import ChangedTerms
from govern.standards.rules.document import is_checklist, is_whole
from govern.standards.rules.lineage import Correction
from govern.standards.rules.marks import Substantial, asks_the_same, find_substantial
from govern.standards.rules.pairing import clauses_by_code, is_similar
from govern.standards.rules.revision_notes import Origin, read_notes, with_notes
from govern.voting.discussion.rules.amendments import is_to_document
from govern.voting.votes.queries.motions import find_version_at
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.main_document import document_of, with_document
from govern.web.access import actor


@dataclass(frozen=True, slots=True)
class MarkField:
    """The choices about one clause, beside the ``old`` one that it is taken for. ``term``: a changed one it uses."""

    at: int
    clause: Clause
    old: Clause | None
    was: str
    answer_again: bool
    term: str
    is_in_doubt: bool
    """Its words did not tell which clause it was."""

    @property
    def is_unchanged(self) -> bool:
        return self.old is not None and asks_the_same(self.old, self.clause)

    @property
    def is_proposed(self) -> bool:
        return self.answer_again or bool(self.term)

    @property
    def substantial(self) -> Substantial | None:
        return find_substantial(self.old, self.clause) if self.old else None


def describe_revision(
    courses: Sequence[Course], draft: Draft, blocks: Sequence[Block], *, was_sent: bool
) -> dict[str, Any]:
    """Return the template values for the draft as it would be with these ``blocks`` confirmed."""
    edition = draft.edition
    notes = read_notes(draft.text)
    document = document_of(draft.text)
    text = with_document(with_notes(write_blocks(blocks), notes), document)
    seen_text = _find_seen_text(courses, draft)
    since_draft = compare_blocks(read_blocks(seen_text), blocks) if seen_text and not is_whole(seen_text) else ()
    earlier = find_earlier(courses, edition)
    comparison = Comparison(
        earlier, (), since_draft, list_undone(courses, edition, text), (), has_document=bool(document)
    )
    values: dict[str, Any] = {
        "threatened": list_threatened(courses, edition, text),
        "put_back": list_missing_from_checklist(courses, edition, text),
        "lapsing": list_lapsing(draft.motion, text) if draft.is_waiting else [],
        "confirmed_blocks": blocks,
        "replaced": _list_replaced(draft, seen_text, earlier.text if earlier else ""),
    }
    if earlier:
        old_blocks = read_blocks(earlier.text)
        origins = propose_origins(earlier, blocks, draft.text)
        comparison = replace(comparison, changes=compare_blocks(old_blocks, blocks, origins))
        values["mark_fields"] = _list_fields(old_blocks, blocks, origins, was_sent=was_sent)
        values["follows_whole"] = is_whole(earlier.text)
        values["has_unsaved_marks"] = bool(draft.motion) and notes.follows != earlier.edition.label
        if comparison.changes and may_manage_standards(actor()):
            clauses = clauses_by_code(blocks)
            heirs = {origin.was: clauses[code] for code, origin in origins.items() if origin.keeps_answers}
            values["stakes"] = count_stakes(get_catalogue(today_here(), courses), earlier, heirs)
    lost = list(lost_references(comparison.changes or since_draft, blocks))
    return values | {"comparison": replace(comparison, lost=lost)}


def _list_replaced(draft: Draft, *compared: str) -> list[Change]:
    """Return the paragraphs whose words a new text has just replaced, because they may have been typed in Govern.

    Those that stand in one of the ``compared`` texts are left out: the page shows these changes already.
    """
    previous = find_previous_text(draft) if "replaced" in request.args else None
    if not previous or is_whole(previous):
        return []
    new_blocks = read_blocks(draft.text)
    shown = {block.words for text in compared for block in read_blocks(text)}
    shown.update(block.words for block in new_blocks)
    changes = compare_blocks(read_blocks(previous), new_blocks)
    return [change for change in changes if change.old and change.old.words not in shown]


def _find_seen_text(courses: Sequence[Course], draft: Draft) -> str:
    """Return the last draft that members saw. If they saw none, a new file is still compared with the motion."""
    if draft.motion is None or is_whole(draft.text):
        return ""
    course = find_course(courses, draft.motion.id)
    if course and course.vote and course.vote.announced_at:
        noticed = find_version_at(draft.motion.id, course.vote.announced_at)
        return split(noticed.text if noticed else draft.motion.text).words
    seen = find_last_seen(draft.motion)
    return words_of_version(seen) if seen else split(draft.motion.text).words


def _list_fields(
    earlier: Sequence[Block], blocks: Sequence[Block], origins: Mapping[str, Origin], *, was_sent: bool
) -> dict[int, MarkField]:
    """Return the choices by index. Those that were just refused are shown again."""
    old_clauses = clauses_by_code(earlier)
    are_any_gone = bool(old_clauses.keys() - {origin.was for origin in origins.values()})
    terms = ChangedTerms(earlier, blocks)
    fields = {}
    for at, block in enumerate(blocks):
        clause = block.clause
        if clause is None:
            continue
        origin = origins[clause.code]
        old = old_clauses.get(origin.was)
        sent = read_correction(at) if was_sent else Correction()
        fields[at] = MarkField(
            at=at,
            clause=clause,
            old=old,
            was=origin.was if sent.was is None else sent.was,
            answer_again=not origin.keeps_answers if sent.answer_again is None else sent.answer_again,
            term=terms.find_in(clause.words),
            is_in_doubt=not is_similar(old.words, clause.words) if old else are_any_gone,
        )
    return fields


def describe_before_opening(vote: VoteDetail) -> dict[str, Any]:
    """Return what the pages that open a vote ask to be checked in a standard."""
    values: dict[str, Any] = {"marks_href": _find_marks_to_check(vote), "other_number": "", "checklist_href": None}
    course = find_course(wording().courses, vote.motion.id) if has_data(Extra.STANDARDS) else None
    if course and course.is_editable:
        if is_checklist(vote.motion.text) and _has_amendment_in_free_words(vote):
            values["checklist_href"] = editor(vote.motion)
        stated = read_stated_numbers(course.edition).confirmed
        if stated != course.edition.label:
            values |= {"other_number": stated, "edition": course.edition}
    return values


def _has_amendment_in_free_words(vote: VoteDetail) -> bool:
    return any(is_to_document(adopted.amendment) for adopted in list_adopted_amendments([vote.motion.id]))


def _find_marks_to_check(vote: VoteDetail) -> str | None:
    """Return the way to the marks if an amendment may have changed a meaning."""
    if read_notes(vote.motion.text).follows:
        for adopted in list_adopted_amendments([vote.motion.id]):
            if any(change.rewords_explanation for change in adopted.amended.changes):
                return editor(vote.motion)
    return None
