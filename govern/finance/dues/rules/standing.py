"""How late a member is, whether it may vote, and how to say so. Pure; minor units, days of the cluster.

A member that is asked for something overdue for longer than the tariff allows cannot take part in the votes that open
meanwhile, provided that it was reminded of that debt and has had time to answer. Paying later counts from the next
vote on.
"""

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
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
DAYS_TO_ANSWER = 14
"""A debt costs nothing until so many days have passed since its reminder: the member may have paid it."""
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
    """More than so many days overdue suspend the vote. They count once the overdue sum exceeds ``small_minor``.

    ``needs_reminder`` is false for the days before an upgrade brought that rule.
    """

    currency: str
    suspend_after_days: int = 90
    small_minor: int = 0
    needs_reminder: bool = True


@dataclass(frozen=True, slots=True)
class Due:
    """An open instalment of ``amount_minor``; ``what`` names it in a sentence ("second 2026 instalment")."""

    what: str
    amount_minor: int
    item: Item
    number: str = ""
    reminded_on: date | None = None
    """When the first reminder of it to this member left by email or was posted."""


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
    earliest_last_day: date | None = None
    """The day after which the vote is suspended if the member is reminded today, or has been."""
    is_untold: bool = False
    """It is late, and its vote will last longer for want of a reminder."""
    suspending_ids: frozenset[int] = frozenset()
    """The instalments that cost the vote."""
    deciding: Item | None = None
    """The one of them that took their sum beyond the small amount."""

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

    ``dues`` are its open instalments, oldest first. Of those that it was reminded of in time, the one that takes
    the sum beyond the small amount decides.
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

    sums = replace(sums, days_overdue=max(0, (on - oldest.item.due_on).days))
    small_count = count_small((item.to_pay_minor for item in items), policy.small_minor)
    first_large = dues[small_count] if small_count < len(dues) else None
    if first_large:
        sums = replace(sums, counts_from=first_large.item.due_on)
    if 0 < sums.overdue_minor <= policy.small_minor:
        small = _(
            "%(amount)s is overdue. So small an amount does not affect the vote, unless more becomes overdue.",
            amount=Money(sums.overdue_minor, policy.currency),
        )
        return replace(sums, reason=small)
    if first_large is None or not sums.overdue_minor:
        return replace(sums, reason=_next_due(oldest, sums, policy, on))

    found = _judge_arrears(dues, sums, first_large, policy, on)
    has_several = len({item.invoice_id for item in items}) > 1
    if found.way_out and oldest.number and (has_several or not found.good):
        # Money that names a later invoice would leave this one unpaid.
        way_out = _("%(advice)s When you pay, quote bill %(number)s.", advice=found.way_out, number=oldest.number)
        return replace(found, way_out=way_out)
    return found


def _judge_arrears(dues: Sequence[Due], sums: Standing, first_large: Due, policy: Policy, on: date) -> Standing:
    """Decide the vote of a member that is late with more than the small amount."""
    late = [due for due in dues if due.item.to_pay_minor and due.item.due_on < on]
    last_days = {}
    if_reminded_today = {}
    for due in late:
        is_reminded = due.reminded_on is not None and due.reminded_on <= on
        if_reminded_today[due] = last_voting_day(due.item.due_on, min(due.reminded_on or on, on), policy)
        if is_reminded or not policy.needs_reminder:
            last_days[due] = if_reminded_today[due]
    earliest = if_reminded_today[_find_deciding(if_reminded_today, policy) or first_large]
    deciding = _find_deciding(last_days, policy)
    last_day = last_days[deciding] if deciding else None
    is_held = first_large.item.held
    sums = replace(sums, earliest_last_day=earliest)

    if is_held and (on - first_large.item.due_on).days > policy.suspend_after_days:
        return replace(sums, reason=HELD)
    if deciding is None or last_day is None or on <= last_day:
        return replace(
            sums,
            is_untold=last_day != earliest and not is_held,
            reason=_reason(first_large, policy, on, suspends=False),
            way_out=_way_to_keep(Money(sums.overdue_minor, policy.currency), last_day, earliest),
        )
    suspending = [due for due, day in last_days.items() if day < on]
    # Money pays the oldest first, so an older debt stands in the way even if nobody was reminded of it.
    suspending_minor = sum(due.item.to_pay_minor for due in late[: late.index(suspending[-1]) + 1])
    return replace(
        sums,
        good=False,
        suspending_minor=suspending_minor,
        suspending_ids=frozenset(due.item.instalment_id for due in suspending),
        deciding=deciding.item,
        reason=_reason(deciding, policy, on, suspends=True),
        way_out=_way_back(sums.overdue_minor, suspending_minor, policy),
    )


def last_voting_day(due_on: date, reminded_on: date, policy: Policy) -> date:
    """Return the last day on which a debt is harmless: the vote is lost after MORE than the days of the tariff."""
    last_day = due_on + timedelta(days=policy.suspend_after_days)
    if not policy.needs_reminder:
        return last_day
    return max(last_day, reminded_on + timedelta(days=DAYS_TO_ANSWER - 1))


def _find_deciding(last_days: Mapping[Due, date], policy: Policy) -> Due | None:
    """Return the debt with whose last day more than the small amount has run out of time."""
    # Last year's small change must not suspend the vote on the first day that this year's dues are late.
    in_order = sorted(last_days, key=last_days.__getitem__)
    small_count = count_small((due.item.to_pay_minor for due in in_order), policy.small_minor)
    return in_order[small_count] if small_count < len(in_order) else None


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
        "date, %(due)s. Voting rights can then be suspended after %(day)s, but only %(days)s days or more after a "
        "reminder.",
        days=DAYS_TO_ANSWER,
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


def _next_due(oldest: Due, sums: Standing, policy: Policy, on: date) -> str:
    """Say what is due next, where nothing is late."""
    due_on = oldest.item.due_on
    amount = Money(sums.next_minor, policy.currency)
    if sums.next_minor != oldest.amount_minor:
        # Part of the instalment is paid, or others share its day. Naming its amount would ask for the wrong sum.
        return _("%(amount)s is due on %(day)s.", amount=amount, day=due_on)
    if due_on == on:
        return _("The %(what)s of %(amount)s is due today.", what=oldest.what, amount=amount)
    return _("The %(what)s of %(amount)s is due on %(day)s.", what=oldest.what, amount=amount, day=due_on)


def _reason(oldest: Due, policy: Policy, on: date, *, suspends: bool) -> str:
    """Say how late an instalment is, and whether that suspends the vote. Frozen rolls hold these words."""
    open_minor = oldest.item.to_pay_minor
    values = {"what": oldest.what, "amount": Money(oldest.amount_minor, policy.currency)}
    days = (on - oldest.item.due_on).days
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
    if suspends:
        return ngettext(
            "%(late)s, and the vote is suspended after more than %(num)s day.",
            "%(late)s, and the vote is suspended after more than %(num)s days.",
            policy.suspend_after_days,
            late=late,
        )
    return _("%(late)s.", late=late)


def _way_to_keep(overdue: Money, last_day: date | None, earliest: date) -> str:
    """Say how a member that is late keeps its vote. It has no ``last_day`` until it is reminded."""
    if last_day is None:
        return _(
            "Pay %(amount)s, or ask for instalments or a concession. Voting rights can be suspended after %(day)s, "
            "but only %(days)s days or more after a reminder.",
            amount=overdue,
            day=earliest,
            days=DAYS_TO_ANSWER,
        )
    return _(
        "Pay %(amount)s or ask for instalments or relief by %(day)s; after that date the vote will be suspended.",
        amount=overdue,
        day=last_day,
    )


def _way_back(overdue_minor: int, suspending_minor: int, policy: Policy) -> str:
    """Say how a member gets its vote back."""
    overdue = Money(overdue_minor, policy.currency)
    if suspending_minor < overdue_minor:
        # Only the oldest debts suspend it, so less than all that is late brings the vote back.
        return _(
            "%(amount)s is overdue in total. To have the vote restored today, pay at least %(least)s."
            " You can also ask for instalments or relief. The vote will be restored on the day the "
            "payment is recorded or the request is agreed.",
            amount=overdue,
            least=Money(suspending_minor, policy.currency),
        )
    return _(
        "Pay %(amount)s or ask for instalments or relief; the right to vote will be restored on "
        "the day the payment is recorded or the request is agreed.",
        amount=overdue,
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
