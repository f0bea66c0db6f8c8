"""What a member owes on a day: ``reckon`` is the one place that decides it. Pure; minor units, days of the cluster.

Credit notes and write-offs lower their own invoice. Money that names an invoice pays that one. All other money pays the
oldest due day first, in whatever order it was recorded. Of what is open then, the oldest is deferred; of what is asked,
the oldest is under way by direct debit.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum
from typing import NamedTuple

NEVER = date.max


class MovementKind(StrEnum):
    """What moves an account besides invoices, their notes and payments.

    deferral: a fixed sum is not asked for until a day; it books nothing. write_off: a part of an invoice is given up.
    refund: credit is paid back. withheld: the payer paid a part to the tax office. move: the balance goes to a
    successor. reclaimed: a refund whose payment was taken back, and that an invoice asks for instead. recovery: a part
    of a payment that is for a written-off debt; it lowers the loss, so it pays no invoice and is no credit.
    opening: the credit that a member had in earlier books. bank_fee: what a bank kept of a payment; it counts as paid.
    """

    DEFERRAL = "deferral"
    WRITE_OFF = "write_off"
    REFUND = "refund"
    WITHHELD = "withheld"
    MOVE = "move"
    RECLAIMED = "reclaimed"
    RECOVERY = "recovery"
    OPENING = "opening"
    BANK_FEE = "bank_fee"


class Named(NamedTuple):
    """The invoice that money is for: the ``origin_id`` of its instalments, and its amount when it was named."""

    origin_id: int
    most_minor: int


class Span(NamedTuple):
    """An amount that counts from ``first`` on, and no longer on ``until``.

    ``day`` is when a deferral ends or a debit is collected. ``entry`` is the key of its entry in the books, which puts
    the money of one day in order.
    """

    minor: int
    first: date
    until: date = NEVER
    day: date | None = None
    entry: int = 0
    named: Named | None = None


class LiveInstalment(NamedTuple):
    """An instalment, owed while its plan holds and its invoice is not cancelled.

    That of a replacement stands in for the first invoice of its chain, ``replaces_id``. It has that invoice's
    ``issued_on``, and as ``rank`` the key of the instalment whose place it takes.
    """

    due_on: date
    id: int
    invoice_id: int
    issued_on: date
    span: Span
    replaces_id: int = 0
    rank: int = 0

    @property
    def origin_id(self) -> int:
        """The key by which its invoice stays the same through corrections."""
        return self.replaces_id or self.invoice_id


def _oldest_first(parts: Iterable[LiveInstalment]) -> list[LiveInstalment]:
    return sorted(parts, key=lambda part: (part.due_on, part.rank or part.id, part.id))


@dataclass(slots=True, eq=False)
class Facts:
    """All that ever moved one account.

    ``forgiven``: by invoice. ``money``: what came in, below 0 what was paid back or recovered. ``holds``:
    periods in which late dues cost no vote. ``absorbed``: members that merged into this one, by day. ``merged_on``:
    when it merged itself, ``moved_by``: the entry that moved its balance on that day.
    """

    parts: list[LiveInstalment] = field(default_factory=list)
    forgiven: dict[int, list[Span]] = field(default_factory=dict)
    money: list[Span] = field(default_factory=list)
    deferrals: list[Span] = field(default_factory=list)
    debits: list[Span] = field(default_factory=list)
    holds: list[Span] = field(default_factory=list)
    absorbed: list[Facts] = field(default_factory=list)
    merged_on: date = NEVER
    moved_by: int = 0

    def family(self, on: date) -> Iterator[Facts]:
        """Yield these facts, and those of all members that were merged into them by ``on``."""
        yield self
        for other in self.absorbed:
            if other.merged_on <= on:
                yield from other.family(on)


class Item(NamedTuple):
    """An instalment that is open. Asked is what is not deferred; to pay is what of that no direct debit collects."""

    instalment_id: int
    invoice_id: int
    due_on: date
    open_minor: int
    asked_minor: int
    to_pay_minor: int
    deferred_until: date | None
    collect_on: date | None
    held: bool


class Account(NamedTuple):
    """Open items, the oldest first, and what was paid beyond them; below 0 where more was paid back than came in."""

    items: tuple[Item, ...] = ()
    credit_minor: int = 0


def reckon(facts: Facts, on: date) -> Account:
    """Return what is open on a day, what of that is asked for (not deferred), and what the member has to transfer."""
    if facts.merged_on <= on:
        # Its successor owes everything now.
        return Account()
    unpaid, credit_minor = _apply_money(facts, on)

    # Deferrals and running direct debits go to a successor together with the debt.
    deferrals: list[Span] = []
    debits: list[Span] = []
    for relative in facts.family(on):
        deferrals += _in_force(relative.deferrals, on)
        debits += _in_force(relative.debits, on)

    asked = dict(unpaid)
    if deferrals:
        balance_changes, deferrals_begun = _changes_by_day(facts, on)
        _deduct(asked, asked, _still_deferred(balance_changes, deferrals_begun, on))
    # What a direct debit is about to collect must not be transferred as well.
    to_pay = dict(asked)
    _deduct(to_pay, to_pay, _total(debits))

    deferred_until = _earliest_day(deferrals)
    collect_on = _earliest_day(debits)
    keeps_vote = bool(_in_force(facts.holds, on))
    items = []
    for part, open_minor in unpaid.items():
        if not open_minor:
            continue
        is_deferred = asked[part] < open_minor
        is_collected = to_pay[part] < asked[part]
        item = Item(
            instalment_id=part.id,
            invoice_id=part.invoice_id,
            due_on=part.due_on,
            open_minor=open_minor,
            asked_minor=asked[part],
            to_pay_minor=to_pay[part],
            deferred_until=deferred_until if is_deferred else None,
            collect_on=collect_on if is_collected else None,
            held=keeps_vote,
        )
        items.append(item)
    return Account(tuple(items), credit_minor)


def history(facts: Facts) -> Iterator[tuple[date, Account]]:
    """Yield the account on each day on which it can change, in order; it is the same on the days between."""
    days: set[date] = set()
    for relative in facts.family(NEVER):
        days.add(relative.merged_on)
        for span in _all_spans(relative):
            days.add(span.first)
            days.add(span.until)
    for day in sorted(days - {NEVER}):
        yield day, reckon(facts, day)


def _all_spans(facts: Facts) -> Iterator[Span]:
    for part in facts.parts:
        yield part.span
    for spans in (facts.money, facts.deferrals, facts.debits, facts.holds, *facts.forgiven.values()):
        yield from spans


def claims_on(facts: Facts, on: date) -> dict[LiveInstalment, int]:
    """Return what each of the member's own instalments asks for after credit notes and write-offs, oldest first."""
    forgiven = Counter[int]()
    for invoice_id, spans in facts.forgiven.items():
        forgiven[invoice_id] = _total(_in_force(spans, on))
    live_parts = [part for part in facts.parts if part.span.first <= on < part.span.until]
    claims = {}
    for part in _oldest_first(live_parts):
        # Unlike money, a note or write-off lowers only its own invoice, beginning with the earliest instalment.
        taken_off = min(part.span.minor, forgiven[part.invoice_id])
        forgiven[part.invoice_id] -= taken_off
        claims[part] = part.span.minor - taken_off
    return claims


def can_do_without(facts: Facts, reclaimed: Span, on: date) -> bool:
    """Return whether a refund that was asked back is covered after all, because a mistake has been corrected.

    Money that came after the invoice does not count: it pays that invoice.
    """
    money: list[Span] = []
    for relative in facts.family(on):
        money += _in_force(relative.money, on)
    # Both sums include what was reclaimed. The second is lower if more has been paid back since.
    at_the_time = _total(span for span in money if span.first <= reclaimed.first)
    return min(at_the_time, _total(money)) >= reclaimed.minor


def unrefunded_credit(facts: Facts, first: date, last: date, today: date) -> int:
    """Return the highest credit between two days, less what has been paid back or taken back since.

    Invoices that have used the credit do not lower it: they are open again if it is paid back after all.
    """
    days = {first} | {day for day, _account in history(facts) if first < day <= last}
    money = [span for relative in facts.family(today) for span in relative.money]
    highest = 0
    for day in days:
        paid_back = -_total(span for span in money if span.minor < 0 and day < span.first and today < span.until)
        taken_back = _total(span for span in _in_force(money, day) if span.minor > 0 and span.until <= today)
        highest = max(highest, reckon(facts, day).credit_minor - paid_back - taken_back)
    return highest


@dataclass(slots=True)
class _Unsettled:
    """One member's own claims and money, as far as they have not been set against each other."""

    claims: dict[LiveInstalment, int]
    money: list[Span]


def _apply_money(facts: Facts, on: date) -> tuple[dict[LiveInstalment, int], int]:
    """Return what stays unpaid of each instalment, and the money that is left."""
    family = {one: _Unsettled(claims_on(one, on), _in_force(one.money, on)) for one in facts.family(on)}
    unpaid, credit_minor = _pay_oldest_first(facts, family, on)
    named = _sum_named(family)
    if not named:
        return unpaid, credit_minor
    _pay_named(family, named)
    unpaid_by_name, credit_by_name = _pay_oldest_first(facts, family, on)
    if credit_by_name != credit_minor:
        # One party to a merger was paid back what the other had named. A name never changes how much is owed.
        return unpaid, credit_minor
    return unpaid_by_name, credit_minor


def _sum_named(family: dict[Facts, _Unsettled]) -> Counter[int]:
    """Return by ``origin_id`` how much money is for each invoice.

    An excess is not: it has paid other debts or was refunded, so a later increase of the invoice cannot claim it.
    """
    paid = Counter[int]()
    most = Counter[int]()
    for span in _in_order(span for own in family.values() for span in own.money):
        if span.named:
            origin_id = span.named.origin_id
            paid[origin_id] += span.minor
            most[origin_id] = max(most[origin_id], span.named.most_minor)
        elif span.minor < 0 and paid:
            for origin_id, minor in _sum_claims(family, span.first).items():
                most[origin_id] = min(most[origin_id], minor)
    return paid & most


def _sum_claims(family: Iterable[Facts], on: date) -> Counter[int]:
    claims = Counter[int]()
    for facts in family:
        for part, minor in claims_on(facts, on).items():
            claims[part.origin_id] += minor
    return claims


def _pay_named(family: dict[Facts, _Unsettled], named: Counter[int]) -> None:
    """Set money against the invoices that it names, in place. After a merger they may be another member's."""
    for payer in family.values():
        # What was paid back pays nothing, whatever it named.
        available = _total(payer.money)
        rest = []
        for span in _in_order(payer.money):
            used = 0
            if span.named:
                origin_id = span.named.origin_id
                used = _pay_invoice(family.values(), origin_id, min(span.minor, named[origin_id], available))
                named[origin_id] -= used
                available -= used
            rest.append(span._replace(minor=span.minor - used))
        payer.money = rest


def _pay_invoice(family: Iterable[_Unsettled], origin_id: int, minor: int) -> int:
    """Pay up to ``minor`` of one invoice, and return how much it took."""
    left = minor
    for debtor in family:
        parts = [part for part in debtor.claims if part.origin_id == origin_id]
        left = _deduct(debtor.claims, parts, left)
    return minor - left


def _in_order(money: Iterable[Span]) -> list[Span]:
    return sorted(money, key=lambda span: (span.first, span.entry))


def _pay_oldest_first(facts: Facts, family: dict[Facts, _Unsettled], on: date) -> tuple[dict[LiveInstalment, int], int]:
    """Pay the oldest due days first; return what stays unpaid of each instalment, and the money that is left."""
    unpaid = dict(family[facts].claims)
    money = family[facts].money
    money_left = _total(money)
    for absorbed in facts.absorbed:
        if absorbed.merged_on > on:
            continue
        # What was paid before a merger stays paid. So that money goes to the member's own invoices first, although
        # the debts it takes over may be older.
        moment_of_merger = (absorbed.merged_on, absorbed.moved_by)
        paid_later = _total(span for span in money if (span.first, span.entry) >= moment_of_merger)
        paid_earlier = max(0, money_left - max(0, paid_later))
        issued_earlier = [part for part in unpaid if part.issued_on <= absorbed.merged_on]
        unused = _deduct(unpaid, issued_earlier, paid_earlier)
        money_left -= paid_earlier - unused

        # From here on the two accounts are one.
        their_unpaid, their_credit = _pay_oldest_first(absorbed, family, on)
        unpaid |= their_unpaid
        unpaid = {part: unpaid[part] for part in _oldest_first(unpaid)}
        money_left += their_credit
    credit_minor = _deduct(unpaid, unpaid, money_left)
    return unpaid, credit_minor


def _deduct(amounts: dict[LiveInstalment, int], order: Iterable[LiveInstalment], minor: int) -> int:
    """Lower ``amounts`` in place by ``minor`` in all, one after the other in ``order``; return what is left of it.

    ``amounts`` are minor units by instalment, and none goes below 0.
    """
    for part in order:
        if minor <= 0:
            break
        taken_off = min(amounts[part], minor)
        amounts[part] -= taken_off
        minor -= taken_off
    return minor


def _changes_by_day(facts: Facts, on: date) -> tuple[Counter[date], Counter[date]]:
    """Return by day how the balance changed, and which sums were deferred, as far as they still count on ``on``."""
    balance_changes = Counter[date]()
    for part, minor in claims_on(facts, on).items():
        balance_changes[part.issued_on] += minor
    for span in _in_force(facts.money, on):
        balance_changes[span.first] -= span.minor
    deferrals_begun = Counter[date]()
    for span in _in_force(facts.deferrals, on):
        deferrals_begun[span.first] += span.minor

    for absorbed in facts.absorbed:
        merged_on = absorbed.merged_on
        if merged_on > on:
            continue
        # For the successor, all that happened before the merger happens on its day. Of a deferral it gets only the
        # part that was still unpaid then.
        their_changes, their_deferrals = _changes_by_day(absorbed, on)
        deferrals_begun[merged_on] += _still_deferred(their_changes, their_deferrals, merged_on)
        for day, minor in their_deferrals.items():
            if day > merged_on:
                deferrals_begun[day] += minor
        for day, minor in their_changes.items():
            balance_changes[max(day, merged_on)] += minor
    return balance_changes, deferrals_begun


def _still_deferred(balance_changes: Counter[date], deferrals_begun: Counter[date], on: date) -> int:
    """Return how much of the deferred sums is still unpaid on a day."""
    balance = 0
    deferred = 0
    for day in sorted({*balance_changes, *deferrals_begun}):
        if day > on:
            break
        balance += balance_changes[day]
        deferred += deferrals_begun[day]
        # Money pays what is asked first, so the deferred sum shrinks only once the balance falls below it. It does
        # not grow back: the deferral was not granted for later invoices.
        deferred = max(0, min(balance, deferred))
    return deferred


def _in_force(spans: Iterable[Span], day: date) -> list[Span]:
    return [span for span in spans if span.first <= day < span.until]


def _total(spans: Iterable[Span]) -> int:
    return sum(span.minor for span in spans)


def _earliest_day(spans: Iterable[Span]) -> date | None:
    return min((span.day for span in spans if span.day), default=None)
