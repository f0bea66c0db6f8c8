"""What becomes of a decision later: it is superseded, rescinded, or stayed by an appeal.

Acts of the register are added and never changed; an act is ended by another act. The state of a decision is derived
from them for the day that is asked about.
"""

import re
from collections.abc import Iterable
from datetime import date
from enum import StrEnum
from typing import Protocol

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

NOT_COUNTED = _("Recorded (votes counted outside Govern)")
"""The mark of a decision that was taken outside Govern, wherever it is shown."""
ONLY_ADVICE = _("The result is advisory and not binding.")
SERIES = "decision"
"""The series from which decisions draw their numbers."""
TAKES_EFFECT = frozenset({"adopted", "elected", "chosen", "selected"})
"""Outcomes after which something is to be carried out."""


class ActKind(StrEnum):
    """``ended`` ends an earlier act: a stay that is lifted, or an entry that was a mistake."""

    SUPERSEDED = "superseded"
    RESCINDED = "rescinded"
    STAYED = "stayed"
    ENDED = "ended"


CERTIFICATE_DOCUMENT = "certificate"
"""The kind of issued document that a certificate is stored as."""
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


def standing_act[A: Act](acts: Iterable[A], day: date) -> A | None:
    """Return the act that decides a decision's state on ``day``, or None where none applies.

    Rescinded goes before superseded, and that before stayed. Among acts of one kind the newest counts.
    """
    begun = [act for act in acts if act.effective_on <= day]
    ended_ids = {act.ends_id for act in begun if act.kind is ActKind.ENDED}
    applying = []
    for act in begun:
        has_run_out = act.ends_on is not None and act.ends_on < day
        if act.kind is not ActKind.ENDED and act.id not in ended_ids and not has_run_out:
            applying.append(act)
    return min(applying, key=lambda act: (PRECEDENCE.index(act.kind), -act.id), default=None)


def may_manage_register(actor: Actor, *_: object) -> bool:
    """The secretariat may enter what became of a decision, and confirm or correct it after a recount."""
    return actor.is_staff


def check_act(  # noqa: PLR0913 - all that an act rests on
    kind: ActKind,
    *,
    takes_effect: bool,
    annulled: bool,
    reason: str,
    effective_on: date,
    ends_on: date | None,
    decided_on: date,
) -> None:
    """Refuse an entry in the register unless it has a reason, fitting days, and a decision that was in force."""
    if kind is ActKind.ENDED:
        raise InputError(_("Choose what happened."))
    if not takes_effect:
        raise RuleBrokenError(_("This decision was never in force."))
    if annulled:
        raise RuleBrokenError(_("This decision has been annulled. It can no longer be changed."))
    if not reason.strip():
        raise InputError(_("Give a reason."))
    if effective_on < decided_on:
        raise InputError(_("Choose a date on or after the date of the decision."))
    if ends_on is not None and ends_on < effective_on:
        raise InputError(_("The end date is before the start date. Change one of them."))


def check_other(*, own: bool, takes_effect: bool, annulled: bool, earlier: bool) -> None:
    """Refuse another decision as the one that replaces this one unless it is later and was in force."""
    if own:
        raise RuleBrokenError(_("Enter the number of the later decision, not of this one."))
    if not takes_effect or annulled:
        raise RuleBrokenError(_("The decision you entered was never in force. Enter a different one."))
    if earlier:
        raise RuleBrokenError(
            _("The decision you entered is older than this one. Enter the number of the later decision.")
        )


def place_in_series(number: str) -> tuple[int, int] | None:
    """Return year and sequence of a number that Govern could give too, such as ``2026-014``; None for any other."""
    found = re.fullmatch(r"([0-9]{4})-([0-9]{3,5})", number)
    if found is None:
        return None
    return int(found[1]), int(found[2])
