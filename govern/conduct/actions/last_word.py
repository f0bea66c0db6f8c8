"""Giving the member the last word before a bench, and refusing submissions once the bench has closed them."""

from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, changing, forget_answers
from govern.conduct.actions.hearing import check_all_read, note_answer, start_days_of_bench, stop_waiting
from govern.conduct.actions.notices import give_notice
from govern.conduct.models import Case, CaseEntry
from govern.conduct.queries.days import days_of, last_day
from govern.conduct.queries.submissions import is_submission, last_word_of, list_written
from govern.conduct.rules.last_word import LAST_WORD_DAYS, LastWord, explain_closing
from govern.conduct.rules.procedure import Position
from govern.conduct.rules.terms import Occasion, Side, Step, read_sides
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here


def _is_due(case: Case) -> bool:
    """Return whether the member's days must begin now. They come after any answer for which the bench still waits."""
    return last_word_of(case).owed and not case.awaited


def _has_lapsed(case: Case) -> bool:
    """Return whether days are over in which nobody had to act: a last word, or those that were left after a letter."""
    awaited = read_sides(case.awaited)
    if awaited:
        is_optional = awaited <= list_written(case)
    else:
        is_optional = last_word_of(case).running
    if not is_optional or case.paused_on:
        return False
    due_on = days_of(case).due_on
    return due_on is not None and due_on < today_here()


def follow_days(case: Case) -> None:
    """End a party's days if they have passed, and begin the member's last word if it is due."""
    if not (_is_due(case) or _has_lapsed(case)):
        return
    # Each is asked again under the lock, because somebody else may have been first.
    with changing(case):
        if not _is_due(case) and _has_lapsed(case):
            # Having nothing to add is usual, so the bench need not wait for the secretariat to move the case on.
            add_entry(case, CLOCK, Step.GO_ON)
            stop_waiting(case)
        if _is_due(case):
            _offer_last_word(case)


def _offer_last_word(case: Case) -> None:
    # The days of a pause are added when it ends, so these count from its beginning.
    due_on = last_day(LAST_WORD_DAYS, case.paused_on)
    if case.due_on and last_word_of(case).running:
        # More time that was given is not taken away.
        due_on = max(due_on, case.due_on)
    case.due_on = due_on
    # Whoever agreed with a draft had not read this.
    forget_answers(case)
    entry = add_entry(case, CLOCK, Step.OFFER_LAST_WORD)
    entry.day = due_on
    give_notice(case, entry, [Side.MEMBER], Occasion.LAST_WORD)


def have_last_word(move: StepInProgress, *, seen: int = 0) -> None:
    """Record the member's response. The ruling then no longer says that the member was silent."""
    check_all_read(move.case, seen)
    move.case.answered = True
    note_answer(move.case, Side.MEMBER)


def waive_last_word(move: StepInProgress, *, seen: int = 0) -> None:
    check_all_read(move.case, seen)


def follow_step(case: Case, before: Position) -> None:
    """Give the bench its own days if a step has ended the member's last word, and begin a new one if it is due."""
    has_ended = before.last_word and last_word_of(case) == LastWord()
    if has_ended and case.state is before.state and not case.awaited:
        start_days_of_bench(case)
    if _is_due(case):
        _offer_last_word(case)


def check_submission(before: Position, entry: CaseEntry) -> None:
    """Refuse a new entry that would put something before a bench which has closed submissions."""
    if before.bench is None or not before.submissions_closed or not is_submission(entry):
        return
    # Closing takes away no right to appeal or to answer an appeal, and shuts out nothing that was sent before.
    if entry.step in {Step.APPEAL, Step.REPLY, Step.PASS_ON, Step.UNCOVER, Step.NAME}:
        return
    if entry.step is Step.WRITE:
        raise InputError(explain_closing(entry.side))
    raise InputError(_("The panel is no longer accepting submissions. Leave the note empty."))
