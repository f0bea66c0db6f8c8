"""What the parties write, settle and answer before a ruling."""

from govern.conduct.actions.changes import StepInProgress, close_case, enter_state, set_stance
from govern.conduct.actions.hearing import begin_answer, check_all_read, note_answer
from govern.conduct.actions.notices import drop_notices, give_news, give_notice
from govern.conduct.queries.position import position_of
from govern.conduct.rules.terms import PARTIES, Occasion, Outcome, Side, Source, Stance, State, Step, own_circle


def write(move: StepInProgress, *, private: bool = False, arrangement: bool = False) -> None:
    if arrangement:
        move.entry.step = Step.ARRANGE
    if private and move.author.side is not None:
        move.entry.circle = own_circle(move.author.side)
    # The secretariat or a bench may be asking for something. What an opponent writes is followed by a last word.
    if move.author.side not in PARTIES:
        give_news(move.case, move.entry)


def show_name(move: StepInProgress) -> None:
    move.case.name_shown = True


def settle(move: StepInProgress) -> None:
    """Record that a party has settled. The case closes once both have said so."""
    set_stance(move.case, move.author.side, Stance.SETTLED)
    if not position_of(move.case).without(Stance.SETTLED):
        close_case(move.case, Outcome.SETTLED)


def disagree(move: StepInProgress) -> None:
    """Record that the parties have not agreed: any settlement is off, and talks give way to the member's answer."""
    for side in PARTIES:
        set_stance(move.case, side, None)
    if move.case.state is State.TALKS:
        begin_answer(move)


def answer(move: StepInProgress, *, seen: int = 0) -> None:
    """Record the member's answer. A late one counts until the ruling, so the panel must confirm its draft again."""
    check_all_read(move.case, seen)
    move.case.answered = True
    note_answer(move.case, Side.MEMBER)
    if move.case.state is State.ANSWER:
        enter_state(move.case, State.PANEL)


def reopen(move: StepInProgress) -> None:
    move.case.answered = False
    # Nobody needs to hear any more that it was closed.
    drop_notices(move.case, {Occasion.RESULT})
    if move.case.clause:
        begin_answer(move)
    else:
        enter_state(move.case, State.RECEIVED)


def take_over(move: StepInProgress) -> None:
    """Open a withdrawn case again as the secretariat's own. The complainant still reads it, and is no party."""
    move.case.source = Source.OFFICE
    reopen(move)


def end(move: StepInProgress) -> None:
    """Close the case early. A breach that is already final stays its outcome."""
    case = move.case
    close_case(case, Outcome.BREACH if case.rung and case.source is not Source.SANCTION else Outcome.ENDED)
    drop_notices(case, {Occasion.APPEAL})
    give_notice(case, move.entry, [Side.COMPLAINANT], Occasion.RESULT)
