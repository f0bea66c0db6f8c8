"""Undoing the mistaken entry of a letter. It stays in the case, but only the secretariat reads it."""

from govern.conduct.actions.appeals import return_to_ruling
from govern.conduct.actions.changes import StepInProgress, set_stance
from govern.conduct.actions.hearing import ask_to_answer
from govern.conduct.actions.notices import give_news, give_notice
from govern.conduct.models import Case, CaseEntry
from govern.conduct.rules.terms import BENCHES, RESPONSES, Circle, Occasion, Side, State, Step
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

_ASKING_ANEW = frozenset({Step.ADMIT, Step.CLAUSES, Step.BACK, Step.REOPEN, Step.TAKE_OVER, Step.SUCCEED})


def undo_letter(move: StepInProgress, *, letter_id: int) -> None:
    """Hide a letter and undo what it did, unless a ruling has come since. Its party loses no days by this."""
    case = move.case
    letter = next((entry for entry in case.entered_letters if entry.id == letter_id), None)
    if letter is None or letter.side is None:
        raise InputError(_("Choose a letter."))
    letter.circle = Circle.OFFICE
    letter.held = None
    since = case.entries[case.entries.index(letter) :]
    if not any(entry.step is Step.RULE for entry in since):
        _undo(move, letter, letter.side)
    # The other party may hold a copy with it. Had the letter been right after all, its writer must hear too.
    give_news(case, move.entry)


def _undo(move: StepInProgress, letter: CaseEntry, side: Side) -> None:
    case = move.case
    if letter.step is Step.PROVE:
        case.proved = False
    elif letter.step in RESPONSES:
        is_answered = _has_other_answer(case)
        if case.state in BENCHES:
            ask_to_answer(case, frozenset({side}))
        case.answered = is_answered
    elif letter.step is Step.APPEAL and case.state is State.APPEAL:
        set_stance(case, side, None)
        # The letter may have been the only sign that the party knew of the ruling.
        if case.appealed is None or case.appealed.final_on is None:
            give_notice(case, move.entry, [side], Occasion.APPEAL)
        return_to_ruling(case)


def _has_other_answer(case: Case) -> bool:
    for entry in reversed(case.entries):
        if entry.step in _ASKING_ANEW:
            return False
        if entry.step in {Step.ANSWER, Step.LAST_WORD} and not entry.is_undone:
            return True
    return False
