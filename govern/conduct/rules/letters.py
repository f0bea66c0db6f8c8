"""What a party's letter can be at each point of a case.

A letter only adds to what its party has said. Nothing that gives something up can be entered for a party: accepting,
waiving, settling and withdrawing stay its own steps, and silence does the same for one that never signs in.
"""

from dataclasses import replace
from enum import StrEnum, auto

from govern.conduct.rules.procedure import Position, may_take_step
from govern.conduct.rules.terms import PARTIES, Exclusion, Outcome, Side, Stance, State, Step


class LetterKind(StrEnum):
    """``STATEMENT``: for the assembly, before an exclusion. ``PRIVATE``: a message that is not for the other party."""

    RESPONSE = auto()
    APPEAL = auto()
    PROOF = auto()
    STATEMENT = auto()
    MESSAGE = auto()
    PRIVATE = auto()


def list_possible_letters(at: Position) -> dict[tuple[Side, LetterKind], Step]:
    """Return what can be entered now for which party, each with the step as which it counts."""
    possible = {}
    for side in sorted(at.writers, reverse=True):
        for kind in LetterKind:
            if step := _find_step(at, side, kind):
                possible[side, kind] = step
    return possible


def _find_step(at: Position, side: Side, kind: LetterKind) -> Step | None:
    match kind:
        case LetterKind.RESPONSE:
            return _find_response(at, side)
        case LetterKind.APPEAL:
            return Step.APPEAL if _may_enter_appeal(at, side) else None
        case LetterKind.PROOF:
            return Step.PROVE if may_take_step(at, Step.PROVE, side) else None
        case LetterKind.STATEMENT:
            return Step.PLEAD if may_take_step(at, Step.PLEAD, side) else None
        case LetterKind.MESSAGE:
            is_shut_out = side is Side.COMPLAINANT and at.bench and at.submissions_closed
            return None if is_shut_out else Step.WRITE
        case LetterKind.PRIVATE:
            return Step.WRITE if at.parties == PARTIES else None


def _find_response(at: Position, side: Side) -> Step | None:
    """Return the step of a response. The member's counts from the talks until the ruling, however late it is."""
    # The post also comes during a pause, and a ruling must not call that silence.
    at = replace(at, paused=False)
    for step in (Step.REPLY, Step.LAST_WORD, Step.ANSWER):
        if may_take_step(at, step, side):
            return step
    if side is not Side.MEMBER:
        return None
    if at.state is State.TALKS:
        return Step.ANSWER
    return Step.LAST_WORD if at.bench else None


def _may_enter_appeal(at: Position, side: Side) -> bool:
    """Allow an appeal, even a late one, unless one was heard or the assembly has the case."""
    if at.paused:
        return False
    if at.state is State.APPEAL:
        return side in at.without(Stance.APPEALS)
    ruled = at.state is State.RULED or at.is_final or at.outcome is Outcome.STANDS
    return ruled and not at.heard and at.exclusion is Exclusion.NONE
