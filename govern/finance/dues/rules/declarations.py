"""What members declare, and reliefs one person proposes and another approves. Pure.

Nobody pays nothing, or in kind, without a reason and somebody who approved it; and every relief ends on a day.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from fractions import Fraction

from govern.finance.invoices.rules import Line
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.currency import Money, round_half_up
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _

LONGEST_RELIEF_DAYS = 366 * 3


class DeclarationState(StrEnum):
    """declared -> approved, or queried (asked about; the member declares again); replaced by a later approval."""

    DECLARED = "declared"
    APPROVED = "approved"
    QUERIED = "queried"
    REPLACED = "replaced"


class ReliefKind(StrEnum):
    """What a relief does.

    reduction: less dues at the assessment. zero, in_kind: no dues. waiver: a deferral; a fixed sum is not asked for
    while it lasts. hold: lateness does not suspend the vote while it lasts. plan: what is late falls due in monthly
    parts instead. write_off: a sum is given up for good.
    """

    REDUCTION = "reduction"
    ZERO = "zero"
    IN_KIND = "in_kind"
    WAIVER = "waiver"
    HOLD = "hold"
    PLAN = "plan"
    WRITE_OFF = "write_off"


AT_ASSESSMENT = (ReliefKind.REDUCTION, ReliefKind.ZERO, ReliefKind.IN_KIND)
SIZED = (ReliefKind.REDUCTION, ReliefKind.WAIVER)


@dataclass(frozen=True, slots=True)
class Granted:
    """An approved relief as the assessment reads it. ``amount_minor`` where it is a sum, else ``percent``."""

    kind: ReliefKind
    percent: int
    amount_minor: int
    reason: str
    approved_by: str


def may_declare_units(actor: Actor, *_objects: object) -> bool:
    """Delegates and dues contacts may declare their member's figures, and ask for a relief or for instalments."""
    return (
        actor.capacity is Capacity.MEMBER
        and actor.member_id is not None
        and actor.has(Role.DUES_CONTACT, Role.DELEGATE)
    )


def may_approve_relief(actor: Actor, *_objects: object) -> bool:
    """The secretariat and the treasurer may grant or refuse a relief that another person proposed."""
    return actor.is_staff or actor.has(Role.TREASURER)


def check_relief(kind: ReliefKind, percent: int, amount_minor: int, first: date, last: date) -> None:
    """A relief has a size where its kind has one (a plan is checked as one), and an end within three years."""
    if kind in SIZED and (percent > 0) == (amount_minor > 0):
        raise RuleBrokenError(_("Say how much: either a percentage or an amount."))
    if kind not in (*SIZED, ReliefKind.PLAN, ReliefKind.WRITE_OFF) and (percent or amount_minor):
        raise RuleBrokenError(_("This kind of relief has no percentage and no amount."))
    if not 0 <= percent <= 100:  # noqa: PLR2004 - percent
        raise RuleBrokenError(_("A percentage lies between 1 and 100."))
    if last < first:
        raise RuleBrokenError(_("A relief ends after it begins."))
    if (last - first).days > LONGEST_RELIEF_DAYS:
        raise RuleBrokenError(_("A relief lasts three years at most; it can be proposed again."))


def sum_to_defer(asked_minor: int, percent: int, amount_minor: int) -> int:
    """Return the sum that a deferral fixes: its amount, or its share of what is asked; never more than that."""
    return min(asked_minor, amount_minor or asked_minor * percent // 100)


def check_second_person(actor_id: int, proposer_id: int) -> None:
    """Two persons: who proposed a relief does not approve it."""
    if actor_id == proposer_id:
        raise NotAllowedError(_("You proposed this relief. A second person has to approve it."))


def relieved(amount_minor: int, granted: Sequence[Granted], currency: str) -> tuple[int, list[Line]]:
    """What remains of ``amount_minor`` after the reliefs, with a line for each."""
    lines = []
    for one in granted:
        why = {"reason": one.reason, "by": one.approved_by}
        if one.kind is ReliefKind.IN_KIND:
            off, said = amount_minor, _("Contribution in kind instead of dues: %(reason)s, approved by %(by)s", **why)
        elif one.kind is ReliefKind.ZERO:
            off, said = amount_minor, _("Nothing to pay: %(reason)s, approved by %(by)s", **why)
        else:
            share = round_half_up(Fraction(amount_minor * one.percent, 100))
            off = min(amount_minor, one.amount_minor or share)
            size = _("%(share)s %%", share=one.percent) if one.percent else Money(one.amount_minor, currency)
            said = _("Relief of %(size)s: %(reason)s, approved by %(by)s", size=size, **why)
        amount_minor -= off
        lines.append(Line(said, -off))
    return amount_minor, lines
