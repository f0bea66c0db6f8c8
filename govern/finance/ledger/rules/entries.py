"""What a balanced entry is, and in which year its income counts. Pure; amounts in minor units."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.chart import (
    BETWEEN_FUNDS,
    DUES_FUND,
    KEPT_BY_DUES,
    LATER_DUES,
    OPENING_BALANCES,
    TAX_ON_DUES,
)
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

FEWEST_LEGS = 2


@dataclass(frozen=True, slots=True)
class Use:
    """What a cost was for. ``key`` is one of the uses on offer; ``invoice`` is the number on the supplier's bill."""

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
    settles: int | None = None
    """The leg of the unpaid cost that this one pays."""


@dataclass(frozen=True, slots=True)
class EntryDraft:
    """An entry to be written. ``source`` names what it books; Govern's own texts come from ``compose_text``."""

    booked_on: date
    text: str
    source: str
    legs: tuple[LegDraft, ...]


def check_balanced(legs: Sequence[LegDraft], currency: str) -> None:
    """Refuse an entry unless it has two legs or more, none of them 0, that add up to 0 in every fund.

    The database checks the same when the entry is posted, but cannot tell a person what is wrong.
    """
    if len(legs) < FEWEST_LEGS:
        raise RuleBrokenError(_("An entry needs a debit and a credit."))
    if any(leg.minor == 0 for leg in legs):
        raise RuleBrokenError(_("Each amount must be more than 0."))
    total = sum(leg.minor for leg in legs)
    if total:
        difference = Money(abs(total), currency)
        raise RuleBrokenError(_("Debits and credits are not equal. They differ by %(amount)s.", amount=difference))
    # Each fund balances for itself, so that a grant cannot pay for something else unnoticed.
    for fund, fund_total in sorted(sums_by_fund(legs).items()):
        if fund_total:
            raise RuleBrokenError(
                _(
                    "Debits and credits must be equal in each fund. In fund %(fund)s they differ by %(amount)s. "
                    "To transfer money between two funds, post to account %(account)s in both funds.",
                    fund=fund,
                    amount=Money(abs(fund_total), currency),
                    account=BETWEEN_FUNDS,
                )
            )


def opposite(legs: Sequence[LegDraft]) -> list[LegDraft]:
    """Return the legs that undo ``legs``."""
    return [LegDraft(leg.account, -leg.minor, member_id=leg.member_id, fund=leg.fund) for leg in legs]


def source_of(entry_id: int | str) -> str:
    """Return the source of an entry that follows from another one, such as its reversal."""
    return compose_text("from_entry", number=entry_id)


def sums_by_fund(legs: Sequence[LegDraft]) -> dict[str, int]:
    """Return the net amount of each fund that the legs touch. In an entry that balances all are 0."""
    sums: Counter[str] = Counter()
    for leg in legs:
        sums[leg.fund] += leg.minor
    return dict(sums)


def with_opening(legs: Sequence[LegDraft]) -> list[LegDraft]:
    """Return ``legs`` and, for each fund that does not balance, a leg on opening balances that makes it balance."""
    return balance_on(OPENING_BALANCES, legs)


def balance_on(account: str, legs: Sequence[LegDraft]) -> list[LegDraft]:
    """Return ``legs`` and, for each fund that does not balance, a leg on ``account`` that makes it balance."""
    balanced = list(legs)
    for fund, total in sums_by_fund(legs).items():
        if total:
            balanced.append(LegDraft(account, -total, fund=fund))
    return balanced


def day_in(year: int, on: date, closed_through: date | None) -> date:
    """Return the day on which dues of ``year`` count as income, if they are billed or taken back on ``on``.

    Dues are income of the year they are for, so the day is moved into that year wherever the books allow it.
    """
    if on.year < year:
        return date(year, 1, 1)
    year_end = date(year, 12, 31)
    year_is_open = closed_through is None or closed_through < year_end
    if on > year_end and year_is_open:
        return year_end
    return on


def wait_for_year(legs: Sequence[LegDraft]) -> tuple[tuple[LegDraft, ...], tuple[LegDraft, ...]]:
    """Split an entry for dues of a later year into the legs to book now and those to book when that year begins.

    The member's debt and the tax count at once. The income waits on the account ``LATER_DUES``.
    """
    member_id = next(leg.member_id for leg in legs if leg.account in KEPT_BY_DUES)
    now: list[LegDraft] = []
    later: list[LegDraft] = []
    for leg in legs:
        if leg.account in KEPT_BY_DUES or leg.account == TAX_ON_DUES:
            now.append(leg)
            continue
        waiting = replace(leg, account=LATER_DUES, member_id=member_id)
        now.append(waiting)
        later.append(replace(waiting, minor=-leg.minor))
        later.append(leg)
    return tuple(now), tuple(later)


def check_by_hand(legs: Sequence[LegDraft]) -> None:
    """Refuse an entry by hand on the accounts of members: their balances must agree with invoices and payments."""
    reserved = {leg.account for leg in legs} & KEPT_BY_DUES
    if reserved:
        raise RuleBrokenError(
            _(
                "Invoices and payments are posted to account %(value)s automatically. "
                "Record an invoice or a payment instead.",
                value=min(reserved),
            )
        )
