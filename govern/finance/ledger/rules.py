"""The chart of accounts, funds, periods, and what a balanced entry is. Pure."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import StrEnum
from itertools import accumulate

from govern.kernel.actor import Actor, Role
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _

FEWEST_LEGS = 2


class AccountKind(StrEnum):
    """What an account holds; assets and expenses grow by debits, the others by credits."""

    ASSET = "asset"
    LIABILITY = "liability"
    INCOME = "income"
    EXPENSE = "expense"
    EQUITY = "equity"


class FundKind(StrEnum):
    GENERAL = "general"
    GRANT = "grant"
    JOINT = "joint"


DUES_FUND = "dues"
"""The fund everything belongs to that names no other; every installation has it."""
BANK = "1000"
RECEIVABLES = "1100"
TAX_WITHHELD = "1101"
BETWEEN_FUNDS = "1900"
PREPAYMENTS = "2100"
LATER_DUES = "2101"
TAX_ON_DUES = "2102"
OPENING_BALANCES = "3000"
DUES_INCOME = "4000"
EARLY_DISCOUNTS = "4050"
JOINING_FEES = "4100"
BANK_CHARGES = "6800"
WRITTEN_OFF = "6801"
CHARGES_PASSED_ON = "4800"
CHART = (
    (BANK, _("Bank"), AccountKind.ASSET),
    ("1010", _("Cash in hand"), AccountKind.ASSET),
    (RECEIVABLES, _("Receivables from members"), AccountKind.ASSET),
    (TAX_WITHHELD, _("Tax withheld by members"), AccountKind.ASSET),
    ("1200", _("Other receivables"), AccountKind.ASSET),
    (BETWEEN_FUNDS, _("Between funds"), AccountKind.ASSET),
    ("2000", _("Payables"), AccountKind.LIABILITY),
    (PREPAYMENTS, _("Prepayments by members"), AccountKind.LIABILITY),
    (LATER_DUES, _("Dues of later years"), AccountKind.LIABILITY),
    (TAX_ON_DUES, _("Tax on dues"), AccountKind.LIABILITY),
    ("2200", _("Grants received in advance"), AccountKind.LIABILITY),
    (OPENING_BALANCES, _("Opening balances"), AccountKind.EQUITY),
    (DUES_INCOME, _("Dues"), AccountKind.INCOME),
    (EARLY_DISCOUNTS, _("Discounts for early payment"), AccountKind.INCOME),
    (JOINING_FEES, _("Joining fees"), AccountKind.INCOME),
    ("4200", _("Grants"), AccountKind.INCOME),
    ("4300", _("Contributions to joint campaigns"), AccountKind.INCOME),
    (CHARGES_PASSED_ON, _("Charges passed on to members"), AccountKind.INCOME),
    ("4900", _("Other income"), AccountKind.INCOME),
    ("6000", _("Staff"), AccountKind.EXPENSE),
    ("6100", _("Meetings and travel"), AccountKind.EXPENSE),
    ("6200", _("Services bought"), AccountKind.EXPENSE),
    ("6300", _("Projects and campaigns"), AccountKind.EXPENSE),
    (BANK_CHARGES, _("Bank charges"), AccountKind.EXPENSE),
    (WRITTEN_OFF, _("Debts written off"), AccountKind.EXPENSE),
    ("6900", _("Other expenses"), AccountKind.EXPENSE),
)
"""The accounts a new cluster has; (code, name, kind), named in its language.

Receivables and prepayments are kept per member.
"""
CASH = frozenset({BANK, "1010"})
KEPT_BY_DUES = frozenset({RECEIVABLES, PREPAYMENTS, LATER_DUES})
"""Accounts whose balance is what invoices and payments say; nobody books on them by hand."""
RESULT = (AccountKind.INCOME, AccountKind.EXPENSE)
CODE = re.compile(r"[A-Z0-9][A-Z0-9-]{0,11}")
LONGEST_NAME = 80


@dataclass(frozen=True, slots=True)
class Use:
    """What a cost was for: ``key`` as it was offered to choose from; whose bill it is, and the number on it."""

    key: str
    supplier: str = ""
    invoice: str = ""


@dataclass(frozen=True, slots=True)
class LegDraft:
    """One side of an entry to be written: debit positive, credit negative, in minor units, in a fund."""

    account: str
    minor: int
    member_id: int | None = None
    fund: str = DUES_FUND
    use: Use | None = None


@dataclass(frozen=True, slots=True)
class EntryDraft:
    """An entry to be written; ``source`` names what it books."""

    booked_on: date
    text: str
    source: str
    legs: tuple[LegDraft, ...]


@dataclass(frozen=True, slots=True)
class ClosingPoint:
    """A line of the checklist before a period is closed; a ``blocking`` one that does not hold stops it."""

    text: str
    holds: bool
    blocking: bool = False


def check_balanced(legs: Sequence[LegDraft], currency: str) -> None:
    """At least two legs, none of them 0, their sum 0 in every fund. The database checks it again at posting."""
    if len(legs) < FEWEST_LEGS:
        raise RuleBrokenError(_("An entry needs a debit and a credit."))
    if any(leg.minor == 0 for leg in legs):
        raise RuleBrokenError(_("Each amount must be above 0."))
    if total := sum(leg.minor for leg in legs):
        difference = Money(abs(total), currency)
        raise RuleBrokenError(_("Debits and credits are not equal. They differ by %(amount)s.", amount=difference))
    for fund, off in sorted(sums_by_fund(legs).items()):
        if off:
            raise RuleBrokenError(
                _(
                    "Debits and credits must be equal in each fund. In fund %(fund)s they differ by %(amount)s. "
                    "Book a transfer between funds on account %(account)s in both.",
                    fund=fund,
                    amount=Money(abs(off), currency),
                    account=BETWEEN_FUNDS,
                )
            )


def opposite(legs: Sequence[LegDraft]) -> list[LegDraft]:
    """The legs that undo ``legs``."""
    return [LegDraft(leg.account, -leg.minor, leg.member_id, leg.fund) for leg in legs]


def source_of(entry_id: int | str) -> str:
    return f"entry {entry_id}"


def sums_by_fund(legs: Sequence[LegDraft]) -> dict[str, int]:
    """Net amount of each fund touched; all 0 in an entry that balances."""
    sums: Counter[str] = Counter()
    for leg in legs:
        sums[leg.fund] += leg.minor
    return dict(sums)


def with_opening(legs: Sequence[LegDraft]) -> list[LegDraft]:
    """``legs`` with what they lack to balance booked on opening balances, in each fund."""
    missing = [LegDraft(OPENING_BALANCES, -total, fund=fund) for fund, total in sums_by_fund(legs).items() if total]
    return [*legs, *missing]


def day_in(year: int, on: date, closed_through: date | None) -> date:
    """The day on which dues of ``year`` that are billed or taken back on ``on`` count as income.

    The first day of a year to come; the last day of one that is over, while its books are open; otherwise ``on``.
    """
    last = date(year, 12, 31)
    if on.year < year:
        return date(year, 1, 1)
    return last if on > last and (closed_through is None or closed_through < last) else on


def wait_for_year(legs: Sequence[LegDraft]) -> tuple[tuple[LegDraft, ...], tuple[LegDraft, ...]]:
    """(what is booked now, what is booked when the year begins): until then income waits on ``LATER_DUES``."""
    whose = next(leg.member_id for leg in legs if leg.account in KEPT_BY_DUES)
    now: list[LegDraft] = []
    then: list[LegDraft] = []
    for leg in legs:
        if leg.account in KEPT_BY_DUES or leg.account == TAX_ON_DUES:
            now.append(leg)
        else:
            waits = replace(leg, account=LATER_DUES, member_id=whose)
            now.append(waits)
            then += [replace(waits, minor=-leg.minor), leg]
    return tuple(now), tuple(then)


def check_open(booked_on: date, closed_through: date | None) -> None:
    """Nothing is booked into a closed period."""
    if closed_through is not None and booked_on <= closed_through:
        raise RuleBrokenError(
            _(
                "The books are closed up to %(closed)s, so you cannot book on %(day)s. "
                "Choose a later day, or ask to reopen the period.",
                closed=closed_through,
                day=booked_on,
            )
        )


def check_by_hand(legs: Sequence[LegDraft]) -> None:
    """What members owe and have in credit is booked by invoices and payments only."""
    if kept := sorted({leg.account for leg in legs} & KEPT_BY_DUES):
        raise RuleBrokenError(
            _(
                "Invoices and payments are booked on account %(value)s by themselves. Record one of those instead.",
                value=kept[0],
            )
        )


def check_code(code: str) -> str:
    """A code in capitals, InputError when it is none."""
    plain = code.strip().upper()
    if not CODE.fullmatch(plain):
        raise InputError(_("A code has up to 12 capitals, digits or hyphens, such as 6210 or G-TOURISM."))
    return plain


def check_name(name: str) -> str:
    """A name that is not empty and fits a line, InputError otherwise."""
    plain = " ".join(name.split())
    if not plain or len(plain) > LONGEST_NAME:
        raise InputError(_("Type a name of at most %(longest_name)s characters.", longest_name=LONGEST_NAME))
    return plain


def last_end(today: date, begin: date) -> date | None:
    """The end of the last year, quarter or month that is over and ends after ``begin``, the longest first."""
    quarter = date(today.year, today.month - (today.month - 1) % 3, 1)
    ends = (day - timedelta(days=1) for day in (date(today.year, 1, 1), quarter, today.replace(day=1)))
    return next((end for end in ends if end >= begin), None)


def check_closing(points: Sequence[ClosingPoint], last_on: date, today: date, closed_through: date | None) -> None:
    """A period ends in the past, after the one closed before it, and nothing blocks it."""
    if last_on >= today:
        raise RuleBrokenError(_("You can close a period after its last day."))
    if closed_through is not None and last_on <= closed_through:
        raise RuleBrokenError(
            _("The books are closed up to %(closed_through)s already.", closed_through=closed_through)
        )
    if blocked := [point.text for point in points if point.blocking and not point.holds]:
        raise RuleBrokenError(_("The period cannot be closed: %(blocked)s", blocked=" ".join(map(str, blocked))))


def check_second_person(user_id: int, asked_by_id: int | None) -> None:
    """Reopening is asked for by one person and done by another (four eyes: the accounts were reported as closed)."""
    if asked_by_id is None:
        raise RuleBrokenError(_("Nobody has asked for this period to be reopened."))
    if user_id == asked_by_id:
        raise NotAllowedError(_("You asked for it yourself. Another person has to reopen the period."))


EARLY = timedelta(days=60)
"""Money that came longer before the first instalment of a fund was for something else."""


def days_covered(parts: Sequence[tuple[date, int]], payments: Sequence[tuple[date, int]]) -> list[date | None]:
    """Return since which day each instalment is paid in full, the earliest first; both are (day, minor) by day."""
    found: list[date | None] = []
    for needed in accumulate(minor for _day, minor in parts):
        since, paid = None, 0
        for day, minor in payments:
            paid += minor if parts[0][0] - day <= EARLY else 0
            since = (since or day) if paid >= needed else None
        found.append(since)
    return found


def days_uncovered(promised_on: date, delivered_on: date | None, today: date) -> int:
    """For how many days what a department promised was missing; 0 when it came in time."""
    return max(0, ((delivered_on or today) - promised_on).days)


def may_read_promises(actor: Actor, *_objects: object) -> bool:
    """Holders of seats, liaisons, the secretariat, the treasurer and auditors may read what departments promised and
    paid."""
    return may_read_books(actor) or actor.has(Role.SEAT, Role.CHAIR, Role.LIAISON)


def may_read_only_promises(actor: Actor, *_objects: object) -> bool:
    """Who finds the promises in the menu, having no way to them through the books."""
    return may_read_promises(actor) and not may_read_books(actor)


def may_read_books(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read the books."""
    return actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)


def may_manage_books(actor: Actor, *_objects: object) -> bool:
    """The secretariat and the treasurer may write entries by hand, keep accounts and funds, and close periods."""
    return actor.is_staff or actor.has(Role.TREASURER)
