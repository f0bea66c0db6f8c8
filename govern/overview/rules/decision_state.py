"""The state of a decision, from its outcome, its annulment, the entries of the register and its reviews. Pure."""

from enum import StrEnum

from govern.reviews.rules.effects import EffectState
from govern.voting.votes.rules.decisions import TAKES_EFFECT, ActKind


class DecisionState(StrEnum):
    """What a decision may be used for now; NONE: nothing was adopted or chosen."""

    IN_FORCE = "effective"
    UNDER_REVIEW = "under_review"
    OBJECTED = "objected"
    STAYED = "stayed"
    SUPERSEDED = "superseded"
    RESCINDED = "rescinded"
    ANNULLED = "annulled"
    STEP = "amendment"
    ADVICE = "advice"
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


def decision_state_of(  # noqa: PLR0913 - all that a state rests on
    outcome: str,
    *,
    annulled: bool,
    act: ActKind | None,
    effect: EffectState,
    amends: bool = False,
    advisory: bool = False,
) -> DecisionState:
    """Return the state of a decision. ``act`` is the entry of the register in force, ``effect`` what reviews say."""
    if annulled:
        return DecisionState.ANNULLED
    if amends:
        return DecisionState.STEP
    if advisory:
        return DecisionState.ADVICE
    if outcome not in TAKES_EFFECT:
        return DecisionState.NONE
    # A decision that was revoked, replaced or suspended does not apply, whatever the departments answered.
    if act in BY_ACT:
        return BY_ACT[act]
    return BY_REVIEW[effect]
