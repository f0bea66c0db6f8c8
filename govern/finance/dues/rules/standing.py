"""What is open, how late it is, and whether the member may vote. Pure functions of the facts and the day.

Who is overdue for longer than the tariff allows has no vote in what opens meanwhile; paying later counts for the next.
Payments settle the oldest due first, whatever order they were recorded in. Amounts in minor units of ``currency``; days
are the cluster's.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext

DAYS_TO_PAY = 30
"""An invoice issued too late for the tariff's due day is due this many days after its issue."""
HELD = _("What is late was deferred by an approved relief, so the vote is not suspended while the relief lasts.")
ORDINALS = (
    _("first"),
    _("second"),
    _("third"),
    _("fourth"),
    _("fifth"),
    _("sixth"),
    _("seventh"),
    _("eighth"),
    _("ninth"),
    _("tenth"),
)


class InvoiceState(StrEnum):
    """State of an invoice on a day, derived."""

    OPEN = "open"
    PART_PAID = "part_paid"
    OVERDUE = "overdue"
    PAID = "paid"
    CANCELLED = "cancelled"
    CREDIT_NOTE = "credit_note"


@dataclass(frozen=True, slots=True)
class Policy:
    """After more than so many days overdue the vote is suspended, and later exclusion is proposed."""

    currency: str
    suspend_after_days: int = 90
    exclude_after_days: int = 180


@dataclass(frozen=True, slots=True)
class Due:
    """An instalment of a live invoice; ``what`` names it in a sentence ("second 2026 instalment")."""

    what: str
    due_on: date
    amount_minor: int


@dataclass(frozen=True, slots=True)
class Standing:
    """Where a member stands on a day. ``good``: it may vote as far as dues go.

    ``owed_minor``: everything invoiced and unpaid; ``overdue_minor``: the part whose day has passed; ``credit_minor``:
    what was paid too much. ``next_minor``: what to pay next, all that is late or else what is due on ``next_on``.
    ``reason`` and ``way_out`` are sentences to the member.
    """

    good: bool = True
    days_overdue: int = 0
    owed_minor: int = 0
    overdue_minor: int = 0
    reason: str = ""
    way_out: str = ""
    credit_minor: int = 0
    next_minor: int = 0
    next_on: date | None = None


@dataclass(frozen=True, slots=True)
class Leave:
    """What was granted to a member on the day: a hold keeps its vote; a waived sum or share is not pursued."""

    hold: bool = False
    waived_minor: int = 0
    waived_percent: int = 0


NO_LEAVE = Leave()
NOTHING_OWED = Standing(reason=_("Nothing is owed."))
MOVED = Standing(reason=_("Another member took this one over, with what it owed."))


def label_of(kind: str, fiscal_year: int, position: int, count: int) -> str:
    """How a sentence names an instalment: ``second 2026 instalment``, ``2026 dues``, ``joining fee``."""
    if kind == "charge":
        return _("charge")
    if count == 1:
        return _("joining fee") if kind == "joining" else _("%(year)s dues", year=fiscal_year)
    nth = ORDINALS[position - 1] if position <= len(ORDINALS) else _("%(number)sth", number=position)
    if kind == "joining":
        return _("%(nth)s instalment of the joining fee", nth=nth)
    return _("%(nth)s %(year)s instalment", nth=nth, year=fiscal_year)


def allocate(amounts: Sequence[int], paid_minor: int) -> list[int]:
    """What of ``paid_minor`` falls on each of ``amounts``, which stand in the order of their due days."""
    parts = []
    for amount in amounts:
        part = min(amount, paid_minor)
        parts.append(part)
        paid_minor -= part
    return parts


def standing(dues: Sequence[Due], paid_minor: int, policy: Policy, on: date, leave: Leave = NO_LEAVE) -> Standing:
    """Standing on ``on`` from everything invoiced and everything paid until then, and what was granted.

    Payments settle the oldest due day first; days overdue count from the due day of the oldest unpaid instalment. What
    is waived counts as settled while the waiver lasts.
    """
    owed = max(0, sum(due.amount_minor for due in dues) - paid_minor)
    waived = min(owed, leave.waived_minor + owed * leave.waived_percent // 100)
    paid_minor += waived
    ordered = sorted(dues, key=lambda due: due.due_on)
    parts = allocate([due.amount_minor for due in ordered], paid_minor)
    unpaid = [
        (due, due.amount_minor - part) for due, part in zip(ordered, parts, strict=True) if due.amount_minor > part
    ]
    credit = paid_minor - sum(parts)
    if not unpaid:
        return NOTHING_OWED if credit == 0 else _in_credit(credit, policy)
    oldest, open_minor = unpaid[0]
    days = max(0, (on - oldest.due_on).days)
    overdue = sum(open_minor for due, open_minor in unpaid if due.due_on < on)
    held = leave.hold and days > policy.suspend_after_days
    return Standing(
        good=held or days <= policy.suspend_after_days,
        days_overdue=days,
        owed_minor=sum(open_minor for _due, open_minor in unpaid),
        overdue_minor=overdue,
        reason=HELD if held else _reason(oldest, open_minor, policy, on),
        way_out="" if held else _way_out(oldest, overdue, policy, on),
        next_minor=overdue or sum(open_minor for due, open_minor in unpaid if due.due_on == oldest.due_on),
        next_on=oldest.due_on,
    )


def _in_credit(credit: int, policy: Policy) -> Standing:
    paid = Money(credit, policy.currency)
    reason = _("Nothing is owed; %(amount)s was paid in advance and goes to the next invoice.", amount=paid)
    return Standing(reason=reason, credit_minor=credit)


def _reason(oldest: Due, open_minor: int, policy: Policy, on: date) -> str:
    values = {"what": oldest.what, "amount": Money(oldest.amount_minor, policy.currency)}
    days, limit = (on - oldest.due_on).days, policy.suspend_after_days
    if days == 0:
        return _("The %(what)s of %(amount)s is due today.", **values)
    if days < 0:
        return _("The %(what)s of %(amount)s is due on %(day)s.", day=oldest.due_on, **values)
    if open_minor == oldest.amount_minor:
        late = ngettext(
            "The %(what)s of %(amount)s is %(num)s day late",
            "The %(what)s of %(amount)s is %(num)s days late",
            days,
            **values,
        )
    else:
        late = ngettext(
            "The %(what)s of %(amount)s, %(rest)s of it still open, is %(num)s day late",
            "The %(what)s of %(amount)s, %(rest)s of it still open, is %(num)s days late",
            days,
            rest=Money(open_minor, policy.currency),
            **values,
        )
    if days > limit:
        return _("%(late)s, and the vote is suspended after more than %(limit)s days.", late=late, limit=limit)
    return _("%(late)s.", late=late)


def _way_out(oldest: Due, overdue_minor: int, policy: Policy, on: date) -> str:
    if oldest.due_on >= on:
        return ""
    pay, last = Money(overdue_minor, policy.currency), oldest.due_on + timedelta(days=policy.suspend_after_days)
    if on > last:
        return _(
            "Pay %(amount)s or ask for instalments or relief; "
            "the right to vote returns the day that is recorded or agreed.",
            amount=pay,
        )
    return _(
        "Pay %(amount)s or ask for instalments or relief by %(day)s; after that day the vote is suspended.",
        amount=pay,
        day=last,
    )


def due_day(year: int, month: int, day: int, issued_on: date) -> date:
    """The tariff's due day in ``year``, or 30 days after an issue that comes too late for it."""
    return max(date(year, month, day), issued_on + timedelta(days=DAYS_TO_PAY))


def state_of(amount_minor: int, paid_minor: int, overdue_minor: int) -> InvoiceState:
    """State of a live invoice from what of it is paid and what is past its day."""
    if paid_minor >= amount_minor:
        return InvoiceState.PAID
    if overdue_minor > 0:
        return InvoiceState.OVERDUE
    return InvoiceState.PART_PAID if paid_minor else InvoiceState.OPEN
