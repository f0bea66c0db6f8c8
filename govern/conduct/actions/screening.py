"""Keeping a withheld name from the member: holding papers, covering words, and passing them on."""

from collections.abc import Sequence
from datetime import date

from govern.conduct.actions.changes import StepInProgress, wake_case
from govern.conduct.actions.hearing import ask_to_answer
from govern.conduct.models import Case, CaseEntry
from govern.conduct.queries.cases import CaseReading
from govern.conduct.queries.papers import KNOWING, Paper, list_for_member, list_papers, list_unpassed, list_warnings
from govern.conduct.rules.terms import Side, Stance, Step
from govern.conduct.rules.withholding import find_words, list_name_parts
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import names_in


def hold(case: Case, entry: CaseEntry) -> None:
    """Keep a new entry of a complainant whose name is withheld from the member, until the secretariat has seen it."""
    if case.is_withheld and case.told and entry in list_for_member(case):
        entry.held = True
        wake_case(case)


def mark_as_letter(case: Case, entry: CaseEntry, entered_by: str, dated_on: date | None) -> None:
    """Say who entered a party's letter, and hold back a scan that would show a withheld name."""
    entry.entered_by = entered_by
    entry.dated_on = dated_on
    if entry.is_complainants and case.hides_scans:
        for file in entry.files:
            file.held_back = True


def release(move: StepInProgress, seen: int) -> list[CaseEntry]:
    """Let the member read what the secretariat had on its page, up to the entry ``seen``. Return those entries."""
    passed = []
    for paper in list_unpassed(move.case):
        if paper.entry.id <= seen or paper.entry.step is Step.COMPLAIN:
            paper.entry.held = None
            passed.append(paper)
        else:
            paper.entry.held = True
    check_withheld(move, passed)
    return [paper.entry for paper in passed]


def pass_on(move: StepInProgress, *, seen: int) -> None:
    """Pass on what was held. The member's days to answer an appeal begin only when it can read that."""
    passed = release(move, seen)
    if not passed:
        raise InputError(_("The complainant has sent something new. Read it, then submit this form again."))
    has_appeal = any(entry.step in {Step.APPEAL, Step.LETTER} for entry in passed)
    if has_appeal and move.case.complainant_says is Stance.APPEALS:
        ask_to_answer(move.case, frozenset({Side.MEMBER}))


def check_withheld(move: StepInProgress, papers: Sequence[Paper]) -> None:
    """Refuse papers for the member that have the whole withheld name or address, and ask about any part of them."""
    case = move.case
    if case.is_withheld and any(names_in(paper.text, [case.name, case.email]) for paper in papers):
        raise InputError(
            _("The member must not find out who complained. Redact the name and address, or leave them out.")
        )
    move.doubts.extend(list_warnings(case, papers))


def cover(move: StepInProgress, *, words: Sequence[str], file_ids: Sequence[int]) -> None:
    """Set the words and files that member and benches do not get. The words are covered in later papers too."""
    case = move.case
    # A part of the name can be covered before anybody has written it.
    known = [*case.covered_words, *list_name_parts(case.name, "")]
    check_found(case, [word for word in words if word not in known])
    uncovered = [word for word in case.covered_words if word not in words]
    case.covered = "\n".join(words)
    freed = []
    for entry in list_for_member(case):
        for file in entry.files:
            if file.held_back and file.id not in file_ids:
                freed.append(file)
            file.held_back = file.id in file_ids
    if not case.told:
        return
    # What is uncovered in papers that were passed on reaches the member at once.
    exposed = []
    for entry, text, files in list_papers(CaseReading(case, Side.MEMBER)):
        has_new_words = entry.side in KNOWING and find_words(text, uncovered)
        exposed.append(Paper(entry, text if has_new_words else "", [file for file in files if file in freed]))
    check_withheld(move, exposed)
    if any(paper.text or paper.files for paper in exposed):
        move.entry.step = Step.UNCOVER


def check_found(case: Case, words: Sequence[str]) -> None:
    """Refuse words that neither complainant nor secretariat wrote, so that a typing error does not pass unseen."""
    written = "\n".join(entry.text for entry in case.entries if entry.side in KNOWING)
    found = find_words(written, words)
    if missing := [word for word in words if word not in found]:
        raise InputError(
            _(
                "These words were not found: %(words)s. Copy whole words from the text, and put each passage on its "
                "own line.",
                words=missing,
            )
        )
