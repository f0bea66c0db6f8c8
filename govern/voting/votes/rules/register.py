"""What becomes of a decision later: superseded, rescinded, stayed by an appeal. Pure.

Acts are added and never changed; an act is ended by another one. Which state follows is derived on the day asked for.
"""

from collections.abc import Iterable
from datetime import date
from enum import StrEnum
from typing import Protocol, TypeVar

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

TAKES_EFFECT = frozenset({"adopted", "elected", "chosen", "selected"})
"""Outcomes after which something is to be carried out."""


class ActKind(StrEnum):
    """``ended`` ends an earlier act: a stay that is lifted, or an entry that was a mistake."""

    SUPERSEDED = "superseded"
    RESCINDED = "rescinded"
    STAYED = "stayed"
    ENDED = "ended"


BY_DECISION = frozenset({ActKind.SUPERSEDED, ActKind.RESCINDED})
"""Acts that only another decision can do."""
PRECEDENCE = (ActKind.RESCINDED, ActKind.SUPERSEDED, ActKind.STAYED)


class Act(Protocol):
    """One dated act of the register; ``ends_id``: the act it ends."""

    id: int
    kind: ActKind
    effective_on: date
    ends_on: date | None
    ends_id: int | None


A = TypeVar("A", bound=Act)


def standing_act(acts: Iterable[A], day: date) -> A | None:
    """The act that decides the state on ``day``: rescinded before superseded before stayed, the newest of a kind."""
    known = list(acts)
    ended = {act.ends_id for act in known if act.kind is ActKind.ENDED and act.effective_on <= day}
    standing = [
        act
        for act in known
        if act.kind is not ActKind.ENDED
        and act.id not in ended
        and act.effective_on <= day
        and (act.ends_on is None or day <= act.ends_on)
    ]
    return min(standing, key=lambda act: (PRECEDENCE.index(act.kind), -act.id), default=None)


def may_manage_register(actor: Actor, *_: object) -> bool:
    """The secretariat may enter what became of a decision, and confirm or correct it after a recount."""
    return actor.is_staff


def check_act(  # noqa: PLR0913 - all that an act rests on
    kind: ActKind,
    *,
    outcome: str,
    annulled: bool,
    reason: str,
    effective_on: date,
    ends_on: date | None,
    decided_on: date,
) -> None:
    """RuleBrokenError or InputError unless the act may be entered for a decision of ``decided_on``."""
    if kind is ActKind.ENDED:
        raise InputError(_("Choose what happened to the decision."))
    if outcome not in TAKES_EFFECT:
        raise RuleBrokenError(_("This decision was never in force."))
    if annulled:
        raise RuleBrokenError(_("This decision is annulled. It can no longer change."))
    if not reason.strip():
        raise InputError(_("Give the reason."))
    if effective_on < decided_on:
        raise InputError(_("Choose the day of the decision or a later one."))
    if ends_on is not None and ends_on < effective_on:
        raise InputError(_("The last day is before the first. Choose a later one."))


def check_other(*, own: bool, outcome: str, annulled: bool, earlier: bool) -> None:
    """RuleBrokenError unless the other decision can supersede or rescind this one; ``earlier``: it was taken before."""
    if own:
        raise RuleBrokenError(_("Enter the number of the later decision, not of this one."))
    if outcome not in TAKES_EFFECT or annulled:
        raise RuleBrokenError(_("The later decision was never in force. Enter another one."))
    if earlier:
        raise RuleBrokenError(_("This decision is the older one. Enter the number of the later decision."))
