"""What members declare and ask for; reliefs, which one person proposes and another approves. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from fractions import Fraction

from govern.finance.invoices.rules import Line
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.currency import Money, round_half_up
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs.rounding import split
from govern.tariffs.years import add_months

# Nobody pays nothing, or in kind, without a reason and somebody who approved it; and every relief ends on a day.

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


# What a member in arrears may ask for, and what a plan makes of its open amounts. Pure; minor units.
#
# A relief for hardship ends on a day and stands in the ledger. It takes two persons: one proposes it, another grants
# it.

MOST_PARTS = 12
LATEST_START = timedelta(days=60)
"""A plan begins within so many days: until then nothing is late any more."""
ASKED_FOR = (ReliefKind.PLAN, ReliefKind.WAIVER)
may_ask_relief = may_declare_units


class RequestState(StrEnum):
    """asked -> proposed by one person -> granted by another; or declined, or withdrawn by the member."""

    ASKED = "asked"
    PROPOSED = "proposed"
    GRANTED = "granted"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"


WAITING = (RequestState.ASKED, RequestState.PROPOSED)


def months_from(first: date, parts: int) -> list[date]:
    """``parts`` days, a month apart."""
    return [add_months(first, number) for number in range(parts)]


def check_plan(parts: int, first: date, today: date) -> None:
    """A plan has 2 to 12 parts and begins soon."""
    if not 2 <= parts <= MOST_PARTS:  # noqa: PLR2004 - one part is no plan
        raise RuleBrokenError(_("A plan has 2 to %(most_parts)s monthly parts.", most_parts=MOST_PARTS))
    if not today <= first <= today + LATEST_START:
        raise RuleBrokenError(_("The first part is due within %(days)s days from today.", days=LATEST_START.days))


def spread(parts: Sequence[tuple[date, int, int]], days: Sequence[date], on: date) -> list[tuple[date, int]]:
    """An invoice's new instalments: what is settled first, what is late in equal parts on ``days``, the rest as it was.

    ``parts``: (due day, settled, open) of each instalment as it is on the day ``on``.
    """
    late = sum(open_minor for day, _settled, open_minor in parts if day < on)
    kept = [(day, settled + (0 if day < on else open_minor)) for day, settled, open_minor in parts]
    monthly = zip(days, split(late, [Fraction(1, len(days))] * len(days)), strict=True)
    return sorted((day, minor) for day, minor in (*kept, *monthly) if minor)
