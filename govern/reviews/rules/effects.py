"""What a decision may be used for, given the reviews of its subjects."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum

from govern.kernel.clock import local_day
from govern.reviews.rules.clock import OPEN, ReviewState, StoredReview


class EffectState(StrEnum):
    """What a decision, or one subject of it, may be used for now."""

    EFFECTIVE = "effective"
    UNDER_REVIEW = "under_review"
    OBJECTED = "objected"
    VOID = "void"


@dataclass(frozen=True, slots=True)
class SubjectEffect:
    """One subject's state; ``at``: since when effective or objected, until when under review (None: not known)."""

    state: EffectState
    at: datetime | None = None
    first_at: datetime | None = None
    """When it first took effect, where that is stored."""
    suspensions: tuple[tuple[datetime, datetime | None], ...] = ()
    """From when and until when objections have held it since."""

    @property
    def since(self) -> datetime | None:
        """When the reviews first let it pass; None if they have not, or there were none."""
        if self.first_at is None and self.state is EffectState.EFFECTIVE:
            return self.at
        return self.first_at

    @property
    def is_suspended(self) -> bool:
        return self.state is not EffectState.EFFECTIVE and self.first_at is not None

    def is_suspended_on(self, day: date, zone: str) -> bool:
        """Return whether an objection held it at the end of a day."""
        for from_at, lifted_at in self.suspensions:
            was_lifted = lifted_at is not None and local_day(lifted_at, zone) <= day
            if local_day(from_at, zone) <= day and not was_lifted:
                return True
        return False


@dataclass(frozen=True, slots=True)
class Effect:
    """What a decision may be used for, subject by subject; subjects no department shares are effective at once.

    ``total``: how many it has, with those.
    """

    subjects: Mapping[str, SubjectEffect] = field(default_factory=dict)
    total: int = 0

    def of(self, code: str) -> SubjectEffect:
        """Return the effect of the subject with this code. One without a review is effective."""
        return self.subjects.get(code, SubjectEffect(EffectState.EFFECTIVE))

    @property
    def in_force(self) -> int:
        """How many of the decision's subjects are effective."""
        held_up = [subject for subject in self.subjects.values() if subject.state is not EffectState.EFFECTIVE]
        return self.total - len(held_up)

    @property
    def overall(self) -> SubjectEffect:
        """The worst of all subjects: void before objected before under review before effective."""
        return worst(self.subjects.values())


def worst(parts: Iterable[SubjectEffect]) -> SubjectEffect:
    """Return the most restrictive of these effects, with the latest instant of those that have that state."""
    effects = list(parts)
    for state in (EffectState.VOID, EffectState.OBJECTED, EffectState.UNDER_REVIEW, EffectState.EFFECTIVE):
        instants = [effect.at for effect in effects if effect.state is state]
        if not instants:
            continue
        known = [instant for instant in instants if instant is not None]
        if len(known) < len(instants):
            # One clock has no end yet, so nobody knows when the last of them ends.
            return SubjectEffect(state)
        return SubjectEffect(state, max(known))
    return SubjectEffect(EffectState.EFFECTIVE)


def effect_of(review: StoredReview, state: ReviewState) -> SubjectEffect:
    """Return what one review in this state means for its subject."""
    if state is ReviewState.OBJECTED:
        return SubjectEffect(EffectState.OBJECTED, review.answered_at)
    if state is ReviewState.WITHDRAWN:
        return SubjectEffect(EffectState.VOID, review.withdrawn_at)
    if state is ReviewState.RUNNING and review.silence_agrees:
        return SubjectEffect(EffectState.UNDER_REVIEW, review.ends_at)
    if state in OPEN:
        return SubjectEffect(EffectState.UNDER_REVIEW)
    return SubjectEffect(EffectState.EFFECTIVE, review.answered_at or review.ends_at)
