"""The one page on which a text is checked, whether it is new or revised."""

from dataclasses import asdict, replace
from typing import Any

from flask import request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import texts
from govern.services.attachments.queries import papers_of
from govern.services.cluster.queries import list_departments, translated_for
from govern.standards.forms.editions import EditionForm
from govern.standards.forms.preview import PreviewForm, name_of, value_of
from govern.standards.queries.documents import compare_with_edition, find_edition_paper, with_amendments
from govern.standards.queries.editions import (
    Draft,
    find_course,
    find_earlier,
    has_namesake,
    is_unused,
    list_adopted,
    list_reviewer_ids,
)
from govern.standards.queries.faults import faults_of
from govern.standards.queries.stated_numbers import follows_file, read_stated_numbers
from govern.standards.routes import labels
from govern.standards.routes.notation import wording
from govern.standards.routes.revision import describe_revision
from govern.standards.rules.access import may_manage_standards
from govern.standards.rules.audiences import CategoryNames
from govern.standards.rules.blocks import Block, read_blocks, with_source
from govern.standards.rules.choices import TEXT, Choice, list_choices, list_questions, resolve, settle
from govern.standards.rules.clauses import Basis, Relation, common_bases, read_clauses
from govern.standards.rules.corrections import read_corrections, read_file_asides
from govern.standards.rules.document import is_checklist
from govern.standards.rules.faults import lacks_source, says_opposite, still_open, stray_duties, turned_round
from govern.standards.rules.lines import is_safe_to_repeat, list_like, list_lines
from govern.texts.asides import Why
from govern.texts.layout import UNKNOWN
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.voting.votes.queries.main_document import compare_files, find_main_paper
from govern.voting.votes.routes.main_document import draw_document
from govern.voting.votes.rules.main_document import document_of, with_document
from govern.web.access import actor
from govern.web.pages import page


def guarded(form: EditionForm, draft: Draft) -> EditionForm:
    """Make the form notice if somebody else changes the draft between its being shown and sent."""
    stored = EditionForm(None, obj=draft.edition)
    whole = "\n\n".join(map(wording().markdown, read_blocks(draft.text)))
    if document := document_of(draft.text):
        whole = f"{document.name} (SHA-256: {document.sha256})\n\n{whole}"
    return form.guard([stored.label, stored.from_on, stored.months], {_("Text"): whole})


def draft_page(draft: Draft, whole: EditionForm | None = None, source: PreviewForm | None = None) -> Response:
    """Show a draft. ``whole`` or ``source`` is the form that was just refused, so that what was typed stays."""
    refused_form = whole or source
    clause_wording = wording()
    edition = draft.edition
    text = draft.text
    blocks = read_blocks(text)
    clauses = read_clauses(text)
    common = common_bases([block.point for block in blocks if block.point])
    if whole is None:
        stored = {"label": edition.label, "from_on": edition.from_on, "months": edition.months}
        whole = guarded(EditionForm(None, data=stored), draft)
    default_source = None if common else find_default_source()
    if source is None:
        # The form has room for one source only.
        basis = asdict(common[0]) if len(common) == 1 else {}
        if default_source:
            basis = asdict(default_source)
        source = PreviewForm(None, data=basis | {"title": draft.standard.title})
    source.offer(clause_wording.laws)
    # The page asks for a missing source once for the whole text, and whom it binds beside its paragraphs.
    unsourced = [clause for clause in clauses if clause.level.is_binding and not clause.bases]
    unsettled = still_open(blocks)
    turned = turned_round(blocks)
    names = CategoryNames(clause_wording.categories)
    asked_elsewhere = {unsettled, *map(lacks_source, unsourced), *map(says_opposite, turned)}
    all_faults = faults_of(
        text, draft.standard.code, clause_wording.laws, clause_wording.courses, clause_wording.categories
    )
    course = None
    if draft.motion:
        course = find_course(clause_wording.courses, draft.motion.id)
    return page(
        "standards/drafts/show.html",
        form=refused_form,
        whole=whole,
        source=source,
        text_hash=texts.hash_of(text),
        draft=draft,
        blocks=blocks,
        unknown_sign=UNKNOWN if any(UNKNOWN in block.text for block in blocks) else "",
        clauses=clauses,
        common=common,
        unsourced=unsourced,
        has_default_source=default_source is not None and source.basis == default_source,
        unsettled=unsettled,
        turned=turned,
        without_partner=[at for at, block in enumerate(blocks) if block.point and names.lacks_partner(block.point)],
        asks_source=bool(unsourced or common or unsettled),
        is_ready=bool(clauses) and not all_faults,
        faults=[fault for fault in all_faults if fault not in asked_elsewhere],
        strays={block.stored for block in stray_duties(blocks)},
        course=course,
        may_record=may_write_bylaws(actor()) and (course is None or course.can_be_recorded),
        may_add_law=may_manage_standards(actor()),
        clause_wording=clause_wording,
        standard_labels=labels,
        **_document(draft),
        **_naming(draft),
        **_numbering(draft),
        **_corrections(draft),
        **_choices(draft, source),
        **describe_revision(clause_wording.courses, draft, _as_proposed(draft, source), was_sent=source.is_for(text)),
    )


def choices_of(draft: Draft) -> dict[int, Choice]:
    return list_choices(read_blocks(draft.text), wording().categories, is_checklist=is_checklist(draft.text))


def _document(draft: Draft) -> dict[str, Any]:
    """Return what the page shows of a draft that is a document: how it differs, and what else its motion has."""
    document = document_of(draft.text)
    if document is None:
        return {"shown_document": None, "is_whole": False}
    courses = wording().courses
    text = with_document(draft.text, with_amendments(courses, draft, document))
    paper = find_edition_paper(draft.edition, text)
    earlier = find_earlier(courses, draft.edition)
    comparisons = [compare_with_edition(earlier, text, paper)] if earlier else []
    annexes = []
    if motion := draft.motion:
        current = document_of(motion.text) or document
        annexes = [
            each for each in papers_of("motion", motion.id) if each.sha256 not in {current.sha256, document.sha256}
        ]
        if draft.is_waiting:
            heading = _("The document has changed since the previous draft")
            old = find_main_paper(motion.id, motion.text)
            comparisons.append(compare_files(heading, motion.text, old, text, paper))
    asks_reviewers = may_manage_standards(actor()) and draft.motion is None and not document.has_checklist
    return {
        "shown_document": draw_document(text, paper, list(filter(None, comparisons)), for_author=True),
        "is_whole": not document.has_checklist,
        "is_same_document": earlier is not None and document_of(earlier.text) == document,
        "annexes": annexes,
        "departments": list_departments() if asks_reviewers else (),
        "reviewer_ids": list_reviewer_ids(draft.standard) if asks_reviewers else (),
    }


def _as_proposed(draft: Draft, form: PreviewForm) -> list[Block]:
    """Return the paragraphs as they would be if the page were confirmed, which is how their changes are shown."""
    blocks = read_blocks(draft.text)
    offered = resolve(choices_of(draft))
    audiences = {at: replace(audience, doubt="") for at, audience in offered.items()}
    settled = settle(blocks, audiences, levels={}, taken=taken_codes(draft))
    return with_source(settled, form.basis) if not form.errors and form.basis else settled


def find_default_source() -> Basis | None:
    """Return the source that a text is given unasked: in a cluster that has entered no law, it can rest on none."""
    if wording().laws:
        return None
    with translated_for():
        reason = str(_("the members have set this rule themselves"))
    return Basis(Relation.GAP, reason=reason)


def asks_name(draft: Draft) -> bool:
    """Return whether the preview asks for the name. It does until the standard is first put to the vote."""
    return may_manage_standards(actor()) and draft.motion is None and is_unused(draft.standard)


def _naming(draft: Draft) -> dict[str, Any]:
    """Return what the page needs to ask for the name."""
    if not asks_name(draft):
        return {"asks_name": False}
    hint = None
    if not document_of(draft.text):
        hint = _(
            "Check that this name is correct. The first line of a text is often the organisation's name, or only "
            "part of the title."
        )
    if has_namesake(draft.standard, draft.standard.title):
        hint = _(
            "Another standard has this name. If your text replaces that standard, draft a new edition of it instead."
        )
    return {"asks_name": True, "name_hint": hint}


def _numbering(draft: Draft) -> dict[str, Any]:
    """Return the number that the file gives itself if the edition has another, and whether confirming takes it."""
    stated = read_stated_numbers(draft.edition)
    other_number = stated.latest if stated.latest != draft.edition.label else ""
    return {"other_number": other_number, "takes_number": follows_file(draft.edition, stated)}


def _corrections(draft: Draft) -> dict[str, Any]:
    """Return what the page needs to correct lines. ``?corrected=`` is the number of the correction just made."""
    corrections = read_corrections(draft.text)
    asides = read_file_asides(draft.text)
    number = request.args.get("corrected", -1, type=int)
    latest = corrections[number] if 0 <= number < len(corrections) else None
    count = request.args.get("lines", 0, type=int)
    shown: dict[str, Any] = {}
    if latest:
        shown["corrected"] = number
        if count:
            shown["lines"] = count
    has_no_lost_words = {Why.PICTURE, Why.INSERTED, Why.HYPHEN}
    return {
        "asides": asides,
        "returnable": [(at, words) for at, (why, words) in enumerate(asides) if words and why not in has_no_lost_words],
        "corrections": corrections,
        "latest": latest,
        "latest_count": count,
        "like_lines": list_like(read_blocks(draft.text), latest) if latest and not count else [],
        "are_like_lines_ticked": latest is not None and is_safe_to_repeat(latest),
        "list_lines": list_lines,
        # A refusal then shows the last correction again.
        "correct_url": url_for("standards.correct_lines", draft_id=draft.edition.id, **shown),
    }


def _choices(draft: Draft, form: PreviewForm) -> dict[str, Any]:
    """Return what the page needs to ask whom the text binds. Choices that were just refused are shown again."""
    blocks = read_blocks(draft.text)
    choices = choices_of(draft)
    levels = {}
    if form.is_for(draft.text):
        choices = form.apply_to(choices, wording().categories)
        levels = form.read_levels(blocks)
    return {
        "choices": choices,
        "audiences": resolve(choices),
        "levels": levels,
        "questions": list_questions(choices),
        "whole_text": TEXT,
        "name_of": name_of,
        "value_of": value_of,
    }


def taken_codes(draft: Draft) -> set[str]:
    """Return the codes that the draft, its motion or any adopted edition of its standard, has used."""
    may_come_back = [correction.before for correction in read_corrections(draft.text)]
    taken = {block.point.code for block in (*read_blocks(draft.text), *may_come_back) if block.point}
    if draft.motion:
        taken.update(clause.code for clause in read_clauses(draft.motion.text))
    for adopted in list_adopted(wording().courses):
        if adopted.standard.id == draft.standard.id:
            taken.update(clause.code for clause in adopted.clauses)
    return taken
