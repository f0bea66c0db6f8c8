"""What members declare and ask for; reliefs, which one person proposes and another approves. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from fractions import Fraction

from govern.finance.invoices.rules.claims import Line
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.currency import Money, round_half_up
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs.rounding import split
from govern.tariffs.years import add_months

# Nobody pays nothing, or in kind, without a reason and somebody who approved it; and every relief ends on a day.

LONGEST_RELIEF_DAYS = 366 * 3
"""Every relief ends, so that nobody pays less for good without two people approving it again."""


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
    parts instead. write_off: a sum is given up for good, for one of the causes in ``reductions``.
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
class GrantedRelief:
    """An approved relief as the assessment reads it. ``amount_minor`` where it is a sum, else ``percent``."""

    kind: ReliefKind
    percent: int
    amount_minor: int
    reason: str
    approved_by: str


def may_declare_units(actor: Actor, *_objects: object) -> bool:
    """Voting representatives and dues contacts may declare their member's figures, and ask for a concession or for
    instalments.
    """
    return (
        actor.capacity is Capacity.MEMBER
        and actor.member_id is not None
        and actor.has(Role.DUES_CONTACT, Role.DELEGATE)
    )


def may_approve_relief(actor: Actor, *_objects: object) -> bool:
    """The secretariat and the treasurer may grant or refuse a concession that another person proposed."""
    return actor.is_staff or actor.has(Role.TREASURER)


def check_relief(kind: ReliefKind, percent: int, amount_minor: int, first: date, last: date) -> None:
    """Refuse a relief whose size does not fit its kind, or that does not end within three years."""
    has_both_or_neither = (percent > 0) == (amount_minor > 0)
    if kind in SIZED and has_both_or_neither:
        raise RuleBrokenError(_("Enter either a percentage or an amount."))
    may_have_size = kind in (*SIZED, ReliefKind.PLAN, ReliefKind.WRITE_OFF)
    if not may_have_size and (percent or amount_minor):
        raise RuleBrokenError(_("This kind of concession cannot have a percentage or an amount."))
    if not 0 <= percent <= 100:  # noqa: PLR2004 - percent
        raise RuleBrokenError(_("The percentage must be between 1 and 100."))
    if last < first:
        raise RuleBrokenError(_("The concession's end date must be after its start date."))
    if (last - first).days > LONGEST_RELIEF_DAYS:
        raise RuleBrokenError(_("A concession can last up to three years. After that, it can be proposed again."))


def sum_to_defer(asked_minor: int, percent: int, amount_minor: int) -> int:
    """Return the sum that a deferral fixes: its amount or its percentage, and never more than is asked."""
    granted_minor = amount_minor or asked_minor * percent // 100
    return min(asked_minor, granted_minor)


def apply_reliefs(
    amount_minor: int, granted: Sequence[GrantedRelief], currency: str, weights: Sequence[int] = (1,)
) -> tuple[int, list[Line]]:
    """Return what remains of the dues after each relief in turn, and for each a line that the invoice prints.

    ``weights``: how the dues are spread over their periods. A percentage is rounded for each period, so that those
    which cost the same still do.
    """
    lines = []
    for relief in granted:
        why = {"reason": relief.reason, "by": relief.approved_by}
        if relief.kind is ReliefKind.IN_KIND:
            taken_off = amount_minor
            text = _("Contribution in kind instead of dues: %(reason)s, approved by %(by)s", **why)
        elif relief.kind is ReliefKind.ZERO:
            taken_off = amount_minor
            text = _("Nothing to pay: %(reason)s, approved by %(by)s", **why)
        else:
            share = Fraction(amount_minor * relief.percent, 100 * (sum(weights) or 1))
            share_minor = sum(round_half_up(share * weight) for weight in weights)
            taken_off = min(amount_minor, relief.amount_minor or share_minor)
            size: str | Money = Money(relief.amount_minor, currency)
            if relief.percent:
                size = _("%(share)s %%", share=relief.percent)
            text = _("Relief of %(size)s: %(reason)s, approved by %(by)s", size=size, **why)
        amount_minor -= taken_off
        lines.append(Line(text, -taken_off))
    return amount_minor, lines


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
    """Return the due days of so many monthly parts."""
    return [add_months(first, number) for number in range(parts)]


def check_plan(parts: int, first: date, today: date) -> None:
    """Refuse a payment plan unless it has 2 to 12 parts and begins soon: until it begins, nothing counts as late."""
    if not 2 <= parts <= MOST_PARTS:  # noqa: PLR2004 - one part is no plan
        raise RuleBrokenError(
            _("A payment plan must have between 2 and %(most_parts)s monthly instalments.", most_parts=MOST_PARTS)
        )
    if not today <= first <= today + LATEST_START:
        raise RuleBrokenError(
            _("The first instalment must be due within the next %(days)s days.", days=LATEST_START.days)
        )


def spread(parts: Sequence[tuple[date, int, int]], days: Sequence[date], on: date) -> list[tuple[date, int]]:
    """Return an invoice's instalments under a payment plan, which spreads what is late evenly over ``days``.

    ``parts`` holds (due day, settled, open) of each instalment on the day ``on``.
    """
    # The instalments must still add up to the invoice, so what is settled or not yet due keeps its day.
    instalments = []
    late_minor = 0
    for due_on, settled_minor, open_minor in parts:
        if due_on < on:
            late_minor += open_minor
            instalments.append((due_on, settled_minor))
        else:
            instalments.append((due_on, settled_minor + open_minor))
    equal_shares = [Fraction(1, len(days))] * len(days)
    instalments += zip(days, split(late_minor, equal_shares), strict=True)
    return sorted((day, minor) for day, minor in instalments if minor)
