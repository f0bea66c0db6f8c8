"""Who may open the overview's pages. Pure."""

from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.rules import holds
from govern.people.bodies.rules import BodyKind
from govern.reviews.rules import EffectState
from govern.voting.votes.rules.access import VoteHead, belongs_to, keeps_record, may_see
from govern.voting.votes.rules.decisions import TAKES_EFFECT, ActKind


def may_open_home(_actor: Actor) -> bool:
    """Everybody who can sign in may see on one page what waits for them."""
    return True


def may_read_register(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the register of decisions, and search in what they may open."""
    return actor.capacity is not Capacity.NONE


class Decided(Protocol):
    @property
    def sheet(self) -> VoteHead:
        """The vote that led to it."""


def may_read_dossier(actor: Actor, decision: Decided) -> bool:
    """Everybody may print a decision and its certificate (one that is closed to others only its body, the secretariat
    and auditors)."""
    return may_see(actor, decision.sheet)


def may_export(actor: Actor, *_objects: object) -> bool:
    """The secretariat and auditors may take a decision out as one file, with every paper and every named ballot."""
    return keeps_record(actor)


def may_see_undelivered(actor: Actor, *_objects: object) -> bool:
    """The secretariat may see which addresses take no mail."""
    return actor.is_staff


def may_read_handover(actor: Actor, post: object) -> bool:
    """Whoever has an office, while it lasts, and the secretariat may read what the next one takes over."""
    return actor.is_staff or holds(actor, post)


def may_open_shelf(actor: Actor) -> bool:
    """Everybody may see the statutes and contracts that they may read."""
    return actor.capacity is not Capacity.NONE


def reads_shelf(actor: Actor, body_id: int, kind: BodyKind) -> bool:
    """The assembly's papers are for everybody; those of another body for its seats, the secretariat and auditors."""
    is_common = kind is BodyKind.ASSEMBLY and may_open_shelf(actor)
    return is_common or keeps_record(actor) or belongs_to(actor, body_id, kind)


SOON_DAYS = 3
"""A need due within so many days is shown in warning colour."""


OLD_DAYS = 60
"""One that is late by more days is folded: what is due now comes first."""


# --- The state of a decision, out of its outcome, its annulment, the acts of the register and its reviews.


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


# --- What a new installation needs before it can work, in the order in which it is done.


class SetupStep(StrEnum):
    MEMBERS = "members"
    CATEGORIES = "categories"
    PEOPLE = "people"
    TARIFF = "tariff"
    BILLING = "billing"
    RULES = "rules"
    EXTRAS = "extras"
    PROFILE = "profile"
    DEPARTMENTS = "departments"
    HOLIDAYS = "holidays"


SKIPPABLE = frozenset({SetupStep.HOLIDAYS, SetupStep.TARIFF, SetupStep.DEPARTMENTS, SetupStep.EXTRAS})
"""Steps a cluster may not need: no working-day deadlines, no dues, no public department, nothing more."""
FOR_MINISTRIES = frozenset({SetupStep.DEPARTMENTS, SetupStep.HOLIDAYS})


@dataclass(frozen=True, slots=True)
class Counts:
    """What there is. ``vacant``: active members without a delegate.

    ``loose``: categories without a college, where the members vote in colleges.
    """

    described: bool
    holidays: int
    extras: bool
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
    """A step that is still to do; ``left``: how many things stand in the way, if known.

    These are categories without a college, members without a delegate, or the body that a rule needs first.
    """

    step: SetupStep
    left: int = 0


def steps_of(counts: Counts, skipped: frozenset[str]) -> list[StepState]:
    """The steps that are left, derived from what there is. Without dues no invoice needs a bank account."""
    skipped |= {SetupStep.BILLING} if SetupStep.TARIFF in skipped else set()
    done = {
        SetupStep.PROFILE: counts.described,
        SetupStep.HOLIDAYS: counts.holidays > 0,
        SetupStep.CATEGORIES: counts.loose == 0,
        SetupStep.EXTRAS: counts.extras,
        SetupStep.MEMBERS: counts.members > 0,
        SetupStep.PEOPLE: counts.members > 0 and counts.vacant == 0,
        SetupStep.TARIFF: counts.tariffs > 0,
        SetupStep.BILLING: counts.senders > 0,
        SetupStep.RULES: counts.bodies > 0 and counts.profiles > 0,
        SetupStep.DEPARTMENTS: counts.departments > 0,
    }
    left = {
        SetupStep.CATEGORIES: counts.loose,
        SetupStep.PEOPLE: counts.vacant,
        SetupStep.RULES: int(counts.bodies == 0),
    }
    return [StepState(step, left.get(step, 0)) for step in SetupStep if not (done[step] or step in skipped)]


# --- What a year of the cluster consists of, and how far each part is.

AHEAD = timedelta(days=60)
"""How long before its day a part is to do."""
PAST = timedelta(days=365)
"""What is late by more has not happened, and nobody is asked for it any more."""


class Topic(StrEnum):
    """A part of the year."""

    BUDGET = "budget"
    FIGURES = "figures"
    INVOICES = "invoices"
    ACCOUNTS = "accounts"
    ASSEMBLY = "assembly"
    TERMS = "terms"
    INTERESTS = "interests"


class PartState(StrEnum):
    DONE = "done"
    LATE = "late"
    TO_DO = "to_do"
    LATER = "later"
    MISSED = "missed"


@dataclass(frozen=True, slots=True)
class YearPart:
    """A part of a year with its day; ``count`` of ``whole`` are done.

    ``on``, ``key``, ``title``: day and meeting of an assembly; ``count`` says then whether it is called.
    """

    topic: Topic
    due_on: date
    done: bool
    count: int = 0
    whole: int = 0
    on: date | None = None
    key: int | None = None
    title: str = ""

    def state(self, today: date) -> PartState:
        """What it is on ``today``."""
        if self.done:
            return PartState.DONE
        if self.due_on < today - PAST:
            return PartState.MISSED
        called = self.topic is Topic.ASSEMBLY and self.count  # its minutes wait for corrections, or for the next one
        if self.due_on < today and not called:
            return PartState.LATE
        return PartState.TO_DO if self.due_on <= today + AHEAD else PartState.LATER
