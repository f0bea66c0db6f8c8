"""The stages that a cluster goes through, and what each of them requires."""

from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _


class Stage(StrEnum):
    EXPLORING = "exploring"
    FORMING = "forming"
    OPERATING = "operating"
    BLOCKED = "blocked"
    RELAUNCHING = "relaunching"


NEXT_STAGES = {
    Stage.EXPLORING: frozenset({Stage.FORMING}),
    Stage.FORMING: frozenset({Stage.OPERATING, Stage.BLOCKED}),
    Stage.OPERATING: frozenset({Stage.BLOCKED, Stage.RELAUNCHING}),
    Stage.BLOCKED: frozenset({Stage.FORMING, Stage.OPERATING, Stage.RELAUNCHING}),
    Stage.RELAUNCHING: frozenset({Stage.OPERATING, Stage.BLOCKED}),
}
"""Which stage may follow which; the first one recorded may be any."""
NEEDS_OBSTACLE = frozenset({Stage.BLOCKED, Stage.RELAUNCHING})


@dataclass(frozen=True, slots=True)
class StageDraft:
    """A stage to record. ``document``: the founding assembly's statutes; ``owner``: who answers for the obstacle."""

    stage: Stage
    valid_from: date
    document: str = ""
    reason: str = ""
    obstacle: str = ""
    owner: str = ""
    decide_by: date | None = None


def check_stage(draft: StageDraft, now_in: Stage | None, since: date | None, today: date) -> None:
    """Raise an InputError with every fault of a stage that is to follow ``now_in``, which began on ``since``.

    It must be able to follow that one, begin by today, and name what its kind requires.
    """
    faults: list[str] = []
    if now_in is not None and draft.stage not in NEXT_STAGES[now_in]:
        faults.append(_("The cluster cannot move from its current stage to this one. Choose another stage."))
    if draft.valid_from > today:
        faults.append(_("The start date of the stage cannot be in the future."))
    if since is not None and draft.valid_from < since:
        faults.append(_("Choose a date on or after %(day)s, when the previous stage began.", day=since))
    if now_in is Stage.EXPLORING and not draft.document.strip():
        faults.append(_("Enter the details of the statutes adopted by the founding assembly."))
    if draft.stage in NEEDS_OBSTACLE:
        faults += _obstacle_faults(draft)
    if faults:
        raise InputError(faults)


def _obstacle_faults(draft: StageDraft) -> list[str]:
    faults: list[str] = []
    if not draft.obstacle.strip():
        faults.append(_("Describe the obstacle."))
    if not draft.owner.strip():
        faults.append(_("Enter the person responsible for dealing with the obstacle."))
    if draft.decide_by is None:
        faults.append(_("Choose a deadline for the decision about the obstacle."))
    elif draft.decide_by <= draft.valid_from:
        faults.append(_("The deadline for the decision must be after the stage's start date."))
    return faults


def check_binding(stage: Stage | None, *, binding: bool) -> None:
    """Refuse a binding vote while the cluster is exploring: no statutes bind anybody yet."""
    if stage is Stage.EXPLORING and binding:
        raise RuleBrokenError(
            _(
                "Only advisory votes are possible while the cluster is at the “Exploring” stage. Choose an advisory "
                "rule, or go to Settings > Stage and record the statutes adopted by the founding assembly."
            )
        )
