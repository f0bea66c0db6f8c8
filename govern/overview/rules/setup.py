"""What a new installation needs before it can work, in the order in which it is done. Pure."""

from dataclasses import dataclass
from enum import StrEnum


class Step(StrEnum):
    """One step of the set-up list."""

    PROFILE = "profile"
    HOLIDAYS = "holidays"
    CATEGORIES = "categories"
    MEMBERS = "members"
    PEOPLE = "people"
    TARIFF = "tariff"
    BILLING = "billing"
    RULES = "rules"
    DEPARTMENTS = "departments"


SKIPPABLE = frozenset({Step.HOLIDAYS, Step.TARIFF, Step.DEPARTMENTS})
"""Steps a cluster may not need: no working-day deadlines, no dues, no public department."""


@dataclass(frozen=True, slots=True)
class Counts:
    """What there is. ``vacant``: active members without a delegate.

    ``loose``: categories without a college, where the members vote in colleges.
    """

    described: bool
    holidays: int
    categories: int
    loose: int
    members: int
    vacant: int
    tariffs: int
    senders: int
    bodies: int
    profiles: int
    departments: int


@dataclass(frozen=True, slots=True)
class StepState:
    """A step and whether it is done (or said not to be needed); ``left``: how many things stand in the way, if known.

    These are categories without a college, members without a delegate, or the body that a rule needs first.
    """

    step: Step
    done: bool
    skipped: bool
    left: int = 0


def steps_of(counts: Counts, skipped: frozenset[str]) -> list[StepState]:
    """All steps with their state, derived from what there is. Without dues no invoice needs a bank account."""
    skipped |= {Step.BILLING} if Step.TARIFF in skipped else set()
    done = {
        Step.PROFILE: counts.described,
        Step.HOLIDAYS: counts.holidays > 0,
        Step.CATEGORIES: counts.categories > 0 and counts.loose == 0,
        Step.MEMBERS: counts.members > 0,
        Step.PEOPLE: counts.members > 0 and counts.vacant == 0,
        Step.TARIFF: counts.tariffs > 0,
        Step.BILLING: counts.senders > 0,
        Step.RULES: counts.bodies > 0 and counts.profiles > 0,
        Step.DEPARTMENTS: counts.departments > 0,
    }
    left = {Step.CATEGORIES: counts.loose, Step.PEOPLE: counts.vacant, Step.RULES: int(counts.bodies == 0)}
    return [
        StepState(step, done[step] or step in skipped, step in skipped and not done[step], left.get(step, 0))
        for step in Step
    ]


def is_over(states: list[StepState]) -> bool:
    """Nothing is left to do, so the list goes."""
    return all(state.done for state in states)
