"""The state of a decision, out of its outcome, its annulment, the acts of the register and its reviews. Pure."""

from enum import StrEnum

from govern.reviews.rules import EffectState
from govern.voting.votes.rules.register import TAKES_EFFECT, ActKind


class DecisionState(StrEnum):
    """What a decision may be used for now; NONE: nothing was adopted or chosen."""

    IN_FORCE = "effective"
    UNDER_REVIEW = "under_review"
    OBJECTED = "objected"
    STAYED = "stayed"
    SUPERSEDED = "superseded"
    RESCINDED = "rescinded"
    ANNULLED = "annulled"
    NONE = "none"


BY_ACT = {
    ActKind.RESCINDED: DecisionState.RESCINDED,
    ActKind.SUPERSEDED: DecisionState.SUPERSEDED,
    ActKind.STAYED: DecisionState.STAYED,
}
BY_REVIEW = {
    EffectState.EFFECTIVE: DecisionState.IN_FORCE,
    EffectState.UNDER_REVIEW: DecisionState.UNDER_REVIEW,
    EffectState.OBJECTED: DecisionState.OBJECTED,
    EffectState.VOID: DecisionState.ANNULLED,
}


def state_of(outcome: str, *, annulled: bool, act: ActKind | None, effect: EffectState) -> DecisionState:
    """Annulled before any act of the register, acts before what reviews say."""
    if annulled:
        return DecisionState.ANNULLED
    if outcome not in TAKES_EFFECT:
        return DecisionState.NONE
    return BY_ACT[act] if act in BY_ACT else BY_REVIEW[effect]
