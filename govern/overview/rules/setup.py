"""What a new installation needs before it can work, in the order in which it is done. Pure."""

from dataclasses import dataclass
from enum import StrEnum

from govern.services.cluster.rules.settings import Past


class SetupStep(StrEnum):
    MEMBERS = "members"
    CATEGORIES = "categories"
    PEOPLE = "people"
    STATUTES = "statutes"
    BOARD = "board"
    TARIFF = "tariff"
    BILLING = "billing"
    RECORDS = "records"
    DEPARTMENTS = "departments"


TOPICS = (
    (SetupStep.MEMBERS, SetupStep.CATEGORIES, SetupStep.PEOPLE),
    (SetupStep.STATUTES,),
    (SetupStep.BOARD,),
    (SetupStep.TARIFF, SetupStep.BILLING),
    (SetupStep.RECORDS, SetupStep.DEPARTMENTS),
)
"""Members, statutes, board, dues and the rest. Home has one line for each, which is its first open step."""
SKIPPABLE = frozenset({SetupStep.BOARD, SetupStep.TARIFF, SetupStep.DEPARTMENTS})
"""The steps that a cluster may not need: it may have no board, no dues, or no departments."""
DAYS_OF_SETTING_UP = 365


@dataclass(frozen=True, slots=True)
class SetupCounts:
    """What the installation has so far."""

    categories_without_college: int
    members: int
    members_without_delegate: int
    has_statutes: bool
    board_seats: int
    tariffs: int
    senders: int
    lacks_departments: bool


@dataclass(frozen=True, slots=True)
class StepState:
    """A step that is still to do; ``left``: the categories without a college, or members without a delegate."""

    step: SetupStep
    left: int = 0


def list_open_steps(counts: SetupCounts, noted: frozenset[str]) -> list[StepState]:
    """Return the steps that are neither done nor skipped. ``noted``: what was skipped or answered."""
    is_done = {
        SetupStep.MEMBERS: counts.members > 0,
        SetupStep.CATEGORIES: counts.categories_without_college == 0,
        SetupStep.PEOPLE: SetupStep.PEOPLE in noted or (counts.members > 0 and counts.members_without_delegate == 0),
        SetupStep.STATUTES: counts.has_statutes,
        SetupStep.BOARD: SetupStep.BOARD in noted or counts.board_seats > 0,
        SetupStep.TARIFF: SetupStep.TARIFF in noted or counts.tariffs > 0,
        # Without dues there is no invoice that needs a bank account.
        SetupStep.BILLING: SetupStep.TARIFF in noted or counts.senders > 0,
        SetupStep.RECORDS: past_of(noted) is not Past.MOVING_IN,
        SetupStep.DEPARTMENTS: SetupStep.DEPARTMENTS in noted or not counts.lacks_departments,
    }
    left = {
        SetupStep.CATEGORIES: counts.categories_without_college,
        SetupStep.PEOPLE: counts.members_without_delegate,
    }
    return [StepState(step, left.get(step, 0)) for step in SetupStep if not is_done[step]]


@dataclass(frozen=True, slots=True)
class Setup:
    """The steps that are left, and the answer about the cluster's past; None until there is one."""

    steps: list[StepState]
    past: Past | None

    @property
    def shown(self) -> list[StepState]:
        """The first open step of each topic."""
        firsts = (next((state for state in self.steps if state.step in topic), None) for topic in TOPICS)
        return [state for state in firsts if state is not None]

    @property
    def is_at_work(self) -> bool:
        """Whether all is there that a cluster of an earlier release had to set up."""
        return all(state.step in {SetupStep.STATUTES, SetupStep.BOARD} for state in self.steps)

    def is_open(self, step: str) -> bool:
        return any(state.step == step for state in self.steps)


def past_of(stored: frozenset[str]) -> Past | None:
    """Return the answer that has come furthest: a cluster that called itself new can still move in."""
    return next((past for past in reversed(Past) if past in stored), None)
