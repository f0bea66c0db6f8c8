"""What a new installation needs before it can work, in the order in which it is done. Pure."""

from dataclasses import dataclass
from enum import StrEnum

from govern.services.cluster.rules.settings import Past


class SetupStep(StrEnum):
    EXTRAS = "extras"
    MEMBERS = "members"
    CATEGORIES = "categories"
    PEOPLE = "people"
    TARIFF = "tariff"
    BILLING = "billing"
    RULES = "rules"
    PROFILE = "profile"
    DEPARTMENTS = "departments"
    HOLIDAYS = "holidays"


SKIPPABLE = frozenset({SetupStep.HOLIDAYS, SetupStep.TARIFF, SetupStep.DEPARTMENTS, SetupStep.EXTRAS})
"""The steps that a cluster may not need: it may have no deadlines in working days, no dues, or no departments."""
FOR_MINISTRIES = frozenset({SetupStep.DEPARTMENTS, SetupStep.HOLIDAYS})
"""The steps that only a cluster which works with ministries is shown."""
ONLY_IF_OPEN = frozenset({SetupStep.CATEGORIES})
"""The steps that founding usually does by itself, so that nobody has done them."""
DAYS_OF_SETTING_UP = 365


@dataclass(frozen=True, slots=True)
class SetupCounts:
    """What the installation has so far."""

    has_profile: bool
    has_chosen_extras: bool
    holidays: int
    categories_without_college: int
    members: int
    members_without_delegate: int
    tariffs: int
    senders: int
    bodies: int
    voting_rules: int
    departments: int
    default_rules: int = 0


@dataclass(frozen=True, slots=True)
class StepState:
    """A step that is still to do; ``left``: how many things stand in the way, if known.

    These are categories without a college, members without a delegate, or the body that a rule needs first.
    """

    step: SetupStep
    left: int = 0


def list_open_steps(counts: SetupCounts, skipped: frozenset[str]) -> list[StepState]:
    """Return the steps that are neither done nor skipped. Nobody ticks a step off: it follows from ``counts``."""
    if SetupStep.TARIFF in skipped:
        # Without dues there is no invoice that needs a bank account.
        skipped |= {SetupStep.BILLING}
    is_done = {
        SetupStep.PROFILE: counts.has_profile,
        SetupStep.HOLIDAYS: counts.holidays > 0,
        SetupStep.CATEGORIES: counts.categories_without_college == 0,
        SetupStep.EXTRAS: counts.has_chosen_extras,
        SetupStep.MEMBERS: counts.members > 0,
        SetupStep.PEOPLE: counts.members > 0 and counts.members_without_delegate == 0,
        SetupStep.TARIFF: counts.tariffs > 0,
        SetupStep.BILLING: counts.senders > 0,
        # A rule that Govern gave must be compared with the statutes. That page then notes the step as done.
        SetupStep.RULES: counts.bodies > 0 and counts.voting_rules > 0 and counts.default_rules == 0,
        SetupStep.DEPARTMENTS: counts.departments > 0,
    }
    left = {
        SetupStep.CATEGORIES: counts.categories_without_college,
        SetupStep.PEOPLE: counts.members_without_delegate,
        SetupStep.RULES: 1 if counts.bodies == 0 else 0,
    }
    open_steps = [step for step in SetupStep if not is_done[step] and step not in skipped]
    return [StepState(step, left.get(step, 0)) for step in open_steps]


@dataclass(frozen=True, slots=True)
class Setup:
    """The steps that are left, and the answer about the cluster's past; None until there is one."""

    steps: list[StepState]
    past: Past | None
    total: int
    """How many steps this cluster has, with those that are done or skipped."""

    @property
    def done(self) -> int:
        return self.total - len(self.steps)

    def is_open(self, step: str) -> bool:
        return any(state.step == step for state in self.steps)


def count_steps(open_steps: list[StepState], *, has_ministries: bool) -> int:
    steps = set(SetupStep) - ONLY_IF_OPEN
    if not has_ministries:
        steps -= FOR_MINISTRIES
    return len(steps | {state.step for state in open_steps})


def past_of(stored: frozenset[str]) -> Past | None:
    """Return the answer that has come furthest: a cluster that called itself new can still move in."""
    return next((past for past in reversed(Past) if past in stored), None)
