"""What a member owes on a day: ``reckon``, the one place that decides it. Pure; minor units, days of the cluster.

Credit notes and write-offs lower their own invoice. Money pays the oldest due day first, in whatever order it was
recorded. Of what is open then, the oldest is deferred; of what is asked, the oldest is under way by direct debit.

A discount is earned when everything invoiced up to its invoice is paid by its last day, the discount counted. That
follows from the facts alone, so it does not matter in which order payments are recorded.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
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
    """

    DEFERRAL = "deferral"
    WRITE_OFF = "write_off"
    REFUND = "refund"
    WITHHELD = "withheld"
    MOVE = "move"
    RECLAIMED = "reclaimed"
    RECOVERY = "recovery"


class Span(NamedTuple):
    """An amount that counts from ``first`` on, and no longer on ``until``.

    ``day``: when a deferral ends, or a debit is collected. ``entry``: of the books; it orders the money of one day.
    """

    minor: int
    first: date
    until: date = NEVER
    day: date | None = None
    entry: int = 0


class LiveInstalment(NamedTuple):
    """An instalment, while its plan holds and its invoice is not cancelled; they sort as they are paid."""

    due_on: date
    id: int
    invoice_id: int
    issued_on: date
    span: Span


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
    absorbed: list["Facts"] = field(default_factory=list)
    merged_on: date = NEVER
    moved_by: int = 0

    def family(self, on: date) -> Iterator["Facts"]:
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
    """Return what is open, asked and under way on a day. A member that has merged owes nothing: its successor does."""
    if facts.merged_on <= on:
        return Account()
    unpaid, credit = _pay(facts, on)
    family = list(facts.family(on))
    deferrals = _on((span for one in family for span in one.deferrals), on)
    debits = _on((span for one in family for span in one.debits), on)
    asked = dict(unpaid)
    _take(asked, asked, _deferred(*_changes(facts, on), on) if deferrals else 0)
    to_pay = dict(asked)
    _take(to_pay, to_pay, _sum(debits))
    until, collect_on, held = _first_day(deferrals), _first_day(debits), bool(_on(facts.holds, on))
    items = (
        Item(
            part.id,
            part.invoice_id,
            part.due_on,
            minor,
            asked[part],
            to_pay[part],
            until if asked[part] < minor else None,
            collect_on if to_pay[part] < asked[part] else None,
            held,
        )
        for part, minor in unpaid.items()
        if minor
    )
    return Account(tuple(items), credit)


def history(facts: Facts) -> Iterator[tuple[date, Account]]:
    """Yield the account on each day on which it can change, in order; it is the same on the days between."""
    days: set[date] = set()
    for one in facts.family(NEVER):
        spans = [*(part.span for part in one.parts), *one.money, *one.deferrals, *one.debits, *one.holds]
        spans += [span for forgiven in one.forgiven.values() for span in forgiven]
        days.update((one.merged_on,), *((span.first, span.until) for span in spans))
    for day in sorted(days - {NEVER}):
        yield day, reckon(facts, day)


def claims_on(facts: Facts, on: date) -> dict[LiveInstalment, int]:
    """Return what each instalment of the member itself asks for, after credit notes and write-offs."""
    forgiven = Counter({key: _sum(_on(spans, on)) for key, spans in facts.forgiven.items()})
    claims = {}
    for part in sorted(part for part in facts.parts if part.span.first <= on < part.span.until):
        less = min(part.span.minor, forgiven[part.invoice_id])
        forgiven[part.invoice_id] -= less
        claims[part] = part.span.minor - less
    return claims


def _pay(facts: Facts, on: date) -> tuple[dict[LiveInstalment, int], int]:
    """Return what is unpaid of each instalment, and the money that is left."""
    unpaid, money = claims_on(facts, on), _on(facts.money, on)
    left = _sum(money)
    for other in facts.absorbed:
        if other.merged_on <= on:
            # What was paid before the merger stays paid: only what is open moves.
            later = _sum(span for span in money if (span.first, span.entry) >= (other.merged_on, other.moved_by))
            earlier = max(0, left - max(0, later))
            left += _take(unpaid, [part for part in unpaid if part.issued_on <= other.merged_on], earlier) - earlier
            theirs, credit = _pay(other, on)
            unpaid, left = dict(sorted((unpaid | theirs).items())), left + credit
    return unpaid, _take(unpaid, unpaid, left)


def _take(amounts: dict[LiveInstalment, int], order: Iterable[LiveInstalment], minor: int) -> int:
    """Take ``minor`` off these ``amounts`` in ``order``; return what is left of it."""
    for part in order:
        if minor <= 0:
            break
        less = min(amounts[part], minor)
        amounts[part] -= less
        minor -= less
    return minor


def _changes(facts: Facts, on: date) -> tuple[Counter[date], Counter[date]]:
    """Return by day how the balance changed, and which sums were deferred; of what still counts on ``on``."""
    changes, starts = Counter[date](), Counter[date]()
    for part, minor in claims_on(facts, on).items():
        changes[part.issued_on] += minor
    for span in _on(facts.money, on):
        changes[span.first] -= span.minor
    for span in _on(facts.deferrals, on):
        starts[span.first] += span.minor
    for other in (one for one in facts.absorbed if one.merged_on <= on):
        theirs, begun = _changes(other, on)
        starts[other.merged_on] += _deferred(theirs, begun, other.merged_on)
        starts.update({day: minor for day, minor in begun.items() if day > other.merged_on})
        for day, minor in theirs.items():
            changes[max(day, other.merged_on)] += minor
    return changes, starts


def _deferred(changes: Counter[date], starts: Counter[date], until: date) -> int:
    """Return the deferred sum. It shrinks only by what the member paid of it, and no later invoice fills it again."""
    balance = deferred = 0
    for day in sorted(day for day in {*changes, *starts} if day <= until):
        balance += changes[day]
        deferred = max(0, min(balance, deferred + starts[day]))
    return deferred


def _on(spans: Iterable[Span], day: date) -> list[Span]:
    return [span for span in spans if span.first <= day < span.until]


def _sum(spans: Iterable[Span]) -> int:
    return sum(span.minor for span in spans)


def _first_day(spans: Iterable[Span]) -> date | None:
    return min((span.day for span in spans if span.day), default=None)


@dataclass(frozen=True, slots=True)
class Offer:
    """So much less when all is paid by a day."""

    key: int
    until_on: date
    minor: int


@dataclass(frozen=True, slots=True)
class Claim:
    """A live invoice and what it offers."""

    issued_on: date
    minor: int
    offers: Sequence[Offer] = ()


def earned(claims: Sequence[Claim], received: Sequence[tuple[date, int]]) -> Mapping[int, date]:
    """Offer -> the day it was earned; at most one of each claim. ``claims`` in the order of their issue."""
    found: dict[int, date] = {}
    asked = 0
    for claim in claims:
        asked += claim.minor
        for offer in sorted(claim.offers, key=lambda one: one.until_on):
            day = _paid_on(asked - offer.minor, received)
            if day is not None and day <= offer.until_on and offer.minor < claim.minor:
                found[offer.key] = max(day, claim.issued_on)
                asked -= offer.minor
                break
    return found


def _paid_on(minor: int, received: Sequence[tuple[date, int]]) -> date | None:
    """Return the day since which so much has come in, refunds taken off; None while it has not."""
    # A recovery and its payment have one day, and count together.
    by_day = Counter[date]()
    for day, amount in received:
        by_day[day] += amount
    since = None
    for day in sorted(by_day):
        minor -= by_day[day]
        if minor > 0:
            since = None
        elif since is None:
            since = day
    return since
