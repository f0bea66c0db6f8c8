"""Giving a party its days to answer while a bench has the case, so that nobody is ruled against unheard."""

from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, enter_state, forget_answers
from govern.conduct.actions.notices import drop_notices, give_notice
from govern.conduct.models import Case
from govern.conduct.queries.days import get_by_laws, last_day
from govern.conduct.queries.submissions import last_submission_id, list_written
from govern.conduct.rules.terms import BENCHES, TO_RESPOND, Occasion, Side, State, Step, read_sides, write_sides
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


def begin_answer(move: StepInProgress) -> None:
    """Give the member its days to answer the complaint. One whose letter came during the talks is not asked again."""
    case = move.case
    if not (case.answered and Side.MEMBER in list_written(case)):
        enter_state(case, State.ANSWER)
        give_notice(case, move.entry, [Side.MEMBER], Occasion.ANSWER)
        return
    enter_state(case, State.PANEL)
    # As after any letter, it keeps its days, so that a wrong entry cannot shut it out.
    case.awaited = write_sides([Side.MEMBER])
    case.due_on = last_day(get_by_laws().answer_days)
    give_notice(case, move.entry, [Side.MEMBER], Occasion.NEWS)


def ask_to_answer(case: Case, sides: frozenset[Side]) -> None:
    """Make the bench wait for these parties, who get as many days as for the first answer."""
    if not sides:
        return
    # The days of a pause are added when it ends, so these count from its beginning.
    due_on = last_day(get_by_laws().answer_days, case.paused_on)
    if case.due_on and (case.awaited or case.state is State.ANSWER):
        # More time that was given is not taken away.
        due_on = max(due_on, case.due_on)
    case.due_on = due_on
    if case.state is not State.APPEAL:
        case.answered = False
    if case.state in BENCHES:
        case.awaited = write_sides(read_sides(case.awaited) | sides)
        case.silent = write_sides(read_sides(case.silent) - sides)
    forget_answers(case)
    step = Step.ASK if Side.MEMBER in sides else Step.ASK_COMPLAINANT
    entry = add_entry(case, CLOCK, step)
    entry.day = due_on
    give_notice(case, entry, sides, Occasion.ANSWER)


def note_answer(case: Case, side: Side | None) -> None:
    """Stop waiting for this party. A late answer counts until the ruling, so the bench confirms its draft again."""
    awaited = read_sides(case.awaited)
    case.awaited = write_sides(awaited - {side})
    case.silent = write_sides(read_sides(case.silent) - {side})
    forget_answers(case)
    if awaited == {side}:
        start_days_of_bench(case)


def check_all_read(case: Case, seen: int) -> None:
    """Refuse the member's answer if something has come since the entry ``seen``, because it counts as answering all."""
    if seen and seen < last_submission_id(case):
        raise InputError(_("Something new has been added to the case. Read it below, then submit this form again."))


def reply(move: StepInProgress, *, seen: int = 0) -> None:
    if move.author.side is Side.MEMBER:
        check_all_read(move.case, seen)
    note_answer(move.case, move.author.side)


def stop_waiting(case: Case) -> None:
    """Let the bench rule without the answers that did not come in time."""
    unanswered = read_sides(case.awaited) - list_written(case)
    case.silent = write_sides(read_sides(case.silent) | unanswered)
    case.awaited = ""
    # An untold complainant delays nothing, and hears of the ruling instead.
    drop_notices(case, TO_RESPOND)
    start_days_of_bench(case)


def start_days_of_bench(case: Case) -> None:
    case.due_on = last_day(get_by_laws().days_for(case.state, case.source), case.paused_on)
