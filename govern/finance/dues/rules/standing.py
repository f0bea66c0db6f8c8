"""How late a member is, whether it may vote, and how to say so. Pure; minor units, days of the cluster.

A member that is asked for something overdue for longer than the tariff allows cannot take part in the votes that open
meanwhile. Paying later counts from the next vote on.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import StrEnum
from itertools import accumulate
from typing import Protocol

from govern.finance.dues.rules.account import Item
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext

DAYS_TO_PAY = 30
"""An invoice issued too late for the tariff's due day is due this many days after its issue."""
AGES = (0, 30, 60, 90)
"""Days late that end a band: not due, 1 to 30, 31 to 60, 61 to 90; the last band has no end."""
HELD = _("Voting rights continue for as long as the approved relief lasts, despite the arrears.")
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
    WRITTEN_OFF = "written_off"
    MOVED = "moved"
    CREDIT_NOTE = "credit_note"
    DEBIT_NOTE = "debit_note"


@dataclass(frozen=True, slots=True)
class Policy:
    """More than so many days overdue suspend the vote. They count once the overdue sum exceeds ``small_minor``."""

    currency: str
    suspend_after_days: int = 90
    small_minor: int = 0


@dataclass(frozen=True, slots=True)
class Due:
    """An open instalment of ``amount_minor``; ``what`` names it in a sentence ("second 2026 instalment")."""

    what: str
    amount_minor: int
    item: Item
    number: str = ""


@dataclass(frozen=True, slots=True)
class Standing:
    """Where a member stands on a day. ``good``: it may vote as far as dues go.

    ``owed_minor``: everything invoiced and unpaid. Of that, the member is not asked to pay ``deferred_minor`` and
    ``under_way_minor``. Of the rest, ``overdue_minor`` is late and ``suspending_minor`` takes the vote away.
    ``next_minor``: what to pay next, all that is late or else what is due on ``next_on``.
    ``credit_minor``: what was paid too much. ``reason`` and ``way_out`` are sentences to the member, and so is
    ``after_deferral``. ``deferred_due_on``: the due day of the oldest that is deferred.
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
    suspending_minor: int = 0
    deferred_minor: int = 0
    deferred_until: date | None = None
    under_way_minor: int = 0
    collect_on: date | None = None
    deferred_due_on: date | None = None
    after_deferral: str = ""
    counts_from: date | None = None
    """The due day from which more than the small amount is overdue, or will be."""

    @property
    def balance_minor(self) -> int:
        """What is owed; below 0 the credit."""
        return self.owed_minor - self.credit_minor


NOTHING_OWED = Standing(reason=_("Nothing is owed."))
MOVED = Standing(reason=_("Another member has taken over this member and its debts."))


def label_of(kind: str, fiscal_year: int, position: int, count: int) -> str:
    """Return how a sentence names an instalment without a period: "second 2026 instalment", "joining fee"."""
    if kind == "charge":
        return _("charge")
    if kind == "opening":
        return _("opening balance")
    if count == 1 and kind == "joining":
        return _("joining fee")
    if count == 1:
        return _("%(year)s dues bill", year=fiscal_year)
    if position <= len(ORDINALS):
        nth = ORDINALS[position - 1]
    else:
        nth = _("%(number)sth", number=position)
    if kind == "joining":
        return _("%(nth)s instalment of the joining fee", nth=nth)
    return _("%(nth)s %(year)s instalment", nth=nth, year=fiscal_year)


def days_late(due_on: date, to_pay_minor: int, on: date) -> int:
    """Return how many days an instalment is late. What is deferred or being collected is not to pay, so not late."""
    if not to_pay_minor:
        return 0
    return max(0, (on - due_on).days)


def age_of(due_on: date, on: date) -> int:
    """Return the place of the band of ``AGES`` in which an amount lies."""
    return bisect_left(AGES, (on - due_on).days)


class OpenAmounts(Protocol):
    """What is read of an ``Item``, or of the row in which one is kept."""

    @property
    def invoice_id(self) -> int: ...
    @property
    def due_on(self) -> date: ...
    @property
    def open_minor(self) -> int: ...
    @property
    def asked_minor(self) -> int: ...
    @property
    def to_pay_minor(self) -> int: ...
    @property
    def deferred_until(self) -> date | None: ...
    @property
    def collect_on(self) -> date | None: ...


def sum_up(items: Sequence[OpenAmounts], on: date) -> Standing:
    """Add up open items, which come oldest first, and say what to pay next. The result says nothing about the vote."""
    deferred = [item for item in items if item.deferred_until]
    sums = Standing(
        owed_minor=sum(item.open_minor for item in items),
        overdue_minor=sum(item.to_pay_minor for item in items if item.due_on < on),
        deferred_minor=sum(item.open_minor - item.asked_minor for item in items),
        deferred_until=min((item.deferred_until for item in items if item.deferred_until), default=None),
        under_way_minor=sum(item.asked_minor - item.to_pay_minor for item in items),
        collect_on=min((item.collect_on for item in items if item.collect_on), default=None),
        deferred_due_on=min((item.due_on for item in deferred), default=None),
    )
    oldest = next((item for item in items if item.to_pay_minor), None)
    if oldest is None:
        return sums
    # One transfer pays all that is late. If nothing is, it pays all that falls due on the next due day.
    next_minor = sums.overdue_minor
    if not next_minor:
        next_minor = sum(item.to_pay_minor for item in items if item.due_on == oldest.due_on)
    return replace(sums, next_minor=next_minor, next_on=oldest.due_on)


def standing(dues: Sequence[Due], credit_minor: int, policy: Policy, on: date) -> Standing:
    """Return whether a member may vote on a day, what it owes, and the sentences that tell it so.

    ``dues`` are its open instalments, oldest first. The oldest that takes the sum beyond the small amount decides.
    """
    if not dues and credit_minor:
        return _in_credit(credit_minor, policy)
    if not dues:
        return NOTHING_OWED
    items = [due.item for due in dues]
    sums = sum_up(items, on)
    if sums.deferred_minor:
        sums = replace(sums, after_deferral=after_deferral(sums, policy.suspend_after_days))
    oldest = next((due for due in dues if due.item.to_pay_minor), None)
    if oldest is None:
        return replace(sums, reason=_nothing_to_pay(sums, policy))

    due_on = oldest.item.due_on
    days_overdue = max(0, (on - due_on).days)
    small_count = count_small((item.to_pay_minor for item in items), policy.small_minor)
    deciding = dues[small_count] if small_count < len(dues) else None
    if deciding:
        sums = replace(sums, counts_from=deciding.item.due_on)
    if 0 < sums.overdue_minor <= policy.small_minor:
        small = _(
            "%(amount)s is overdue. So small an amount does not affect the vote, unless more becomes overdue.",
            amount=Money(sums.overdue_minor, policy.currency),
        )
        return replace(sums, days_overdue=days_overdue, reason=small)
    to_quote = oldest.number
    if deciding and sums.overdue_minor:
        # Last year's small change must not suspend the vote on the first day that this year's dues are late.
        oldest = deciding
        due_on = deciding.item.due_on
    # The vote is lost after MORE than the days of the tariff, so what fell due on this day is still harmless.
    last_harmless_due_day = on - timedelta(days=policy.suspend_after_days)
    is_too_late = due_on < last_harmless_due_day
    if is_too_late and oldest.item.held:
        return replace(sums, days_overdue=days_overdue, reason=HELD)

    if not sums.overdue_minor and sums.next_minor != oldest.amount_minor:
        # Part of the instalment is paid, or others share its day. Naming its amount would ask for the wrong sum.
        reason: str = _("%(amount)s is due on %(day)s.", amount=Money(sums.next_minor, policy.currency), day=due_on)
    else:
        reason = _reason(oldest, policy, on)
    suspending_minor = 0
    if is_too_late:
        suspending_minor = sum(item.to_pay_minor for item in items if item.due_on < last_harmless_due_day)
    way_out = _way_out(due_on, sums.overdue_minor, suspending_minor, policy, on)
    has_several = len({item.invoice_id for item in items}) > 1
    if way_out and to_quote and (is_too_late or has_several):
        # Money that names a later invoice would leave this one unpaid.
        way_out = _("%(advice)s When you pay, quote bill %(number)s.", advice=way_out, number=to_quote)
    return replace(
        sums,
        good=not is_too_late,
        days_overdue=days_overdue,
        suspending_minor=suspending_minor,
        reason=reason,
        way_out=way_out,
    )


def count_small(amounts: Iterable[int], small_minor: int) -> int:
    """Return how many of these debts, which come oldest first, are together no more than the small amount."""
    return sum(total <= small_minor for total in accumulate(amounts))


def after_deferral(found: Standing, suspend_after_days: int) -> str:
    """Say what follows if a deferred sum is not paid: a deferral does not move the due day. "" without one."""
    if found.deferred_until is None or found.deferred_due_on is None:
        return ""
    last_day = max(found.deferred_until, found.deferred_due_on + timedelta(days=suspend_after_days))
    return _(
        "If the deferred amount is not paid by %(until)s, it will count as overdue from its due "
        "date, %(due)s. The vote can then be suspended after %(day)s.",
        until=found.deferred_until,
        due=found.deferred_due_on,
        day=last_day,
    )


def _nothing_to_pay(found: Standing, policy: Policy) -> str:
    """Say why a member that owes something has nothing to pay now: it is being collected, or deferred."""
    if found.under_way_minor:
        amount = Money(found.under_way_minor, policy.currency)
        return _("%(amount)s will be collected on %(day)s", amount=amount, day=found.collect_on)
    amount = Money(found.deferred_minor, policy.currency)
    return _("%(amount)s has been deferred until %(day)s", amount=amount, day=found.deferred_until)


def _in_credit(credit: int, policy: Policy) -> Standing:
    paid = Money(credit, policy.currency)
    reason = _("Nothing is owed; %(amount)s was paid in advance and will go towards the next bill.", amount=paid)
    return Standing(reason=reason, credit_minor=credit)


def _reason(oldest: Due, policy: Policy, on: date) -> str:
    """Say when the oldest instalment to pay is due or how late it is, and whether that suspends the vote."""
    due_on = oldest.item.due_on
    open_minor = oldest.item.to_pay_minor
    values = {"what": oldest.what, "amount": Money(oldest.amount_minor, policy.currency)}
    days = (on - due_on).days
    if days == 0:
        return _("The %(what)s of %(amount)s is due today.", **values)
    if days < 0:
        return _("The %(what)s of %(amount)s is due on %(day)s.", day=due_on, **values)
    if open_minor == oldest.amount_minor:
        late = ngettext(
            "The %(what)s of %(amount)s is %(num)s day late",
            "The %(what)s of %(amount)s is %(num)s days late",
            days,
            **values,
        )
    else:
        late = ngettext(
            "The %(what)s of %(amount)s, with %(rest)s still outstanding, is %(num)s day late",
            "The %(what)s of %(amount)s, with %(rest)s still outstanding, is %(num)s days late",
            days,
            rest=Money(open_minor, policy.currency),
            **values,
        )
    limit = policy.suspend_after_days
    if days > limit:
        return ngettext(
            "%(late)s, and the vote is suspended after more than %(num)s day.",
            "%(late)s, and the vote is suspended after more than %(num)s days.",
            limit,
            late=late,
        )
    return _("%(late)s.", late=late)


def _way_out(due_on: date, overdue_minor: int, suspending_minor: int, policy: Policy, on: date) -> str:
    """Say how a member that is late keeps its vote or gets it back; "" if it is not late."""
    if due_on >= on:
        return ""
    overdue = Money(overdue_minor, policy.currency)
    last_voting_day = due_on + timedelta(days=policy.suspend_after_days)
    if 0 < suspending_minor < overdue_minor:
        # Only the oldest debts suspend it, so less than all that is late brings the vote back.
        return _(
            "%(amount)s is overdue in total. To have the vote restored today, pay at least %(least)s."
            " You can also ask for instalments or relief. The vote will be restored on the day the "
            "payment is recorded or the request is agreed.",
            amount=overdue,
            least=Money(suspending_minor, policy.currency),
        )
    if on > last_voting_day:
        return _(
            "Pay %(amount)s or ask for instalments or relief; the right to vote will be restored on "
            "the day the payment is recorded or the request is agreed.",
            amount=overdue,
        )
    return _(
        "Pay %(amount)s or ask for instalments or relief by %(day)s; after that date the vote will be suspended.",
        amount=overdue,
        day=last_voting_day,
    )


def state_of(amount_minor: int, paid_minor: int, overdue_minor: int) -> InvoiceState:
    """Return the state of an invoice that is not cancelled, from what of it is paid and what is overdue."""
    if paid_minor >= amount_minor:
        return InvoiceState.PAID
    if overdue_minor > 0:
        return InvoiceState.OVERDUE
    if paid_minor:
        return InvoiceState.PART_PAID
    return InvoiceState.OPEN
