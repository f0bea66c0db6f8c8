"""Which costs are still unpaid, and which of them a payment settles. Pure; amounts in minor units."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple

from govern.finance.ledger.rules.bills import TIME_TO_PAY, Words, name_bill
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold


@dataclass(frozen=True, slots=True)
class Debt:
    """What is open of a leg on an account of payables: above 0 the cluster owes it, below 0 it is owed a refund.

    ``is_cost``: the leg books a cost or a refund. Any other is a payment that does not say what it settles.
    ``is_sure``: every payment of it is known. An earlier version stored none, and nor do debits and credits.
    """

    leg_id: int
    entry_id: int
    on: date
    text: str
    account: str
    fund: str
    minor: int
    supplier: str = ""
    invoice: str = ""
    is_cost: bool = True
    is_sure: bool = True
    is_partly_paid: bool = False

    @property
    def name(self) -> str:
        return name_bill(self.text, self.supplier, self.invoice)


def describe_debt(debt: Debt, currency: str) -> str:
    values = {"amount": Money(abs(debt.minor), currency), "day": debt.on}
    if not debt.is_sure:
        return _("Check that the %(amount)s from %(day)s is still outstanding.", **values)
    return _("%(amount)s from %(day)s is still outstanding.", **values)


def keep_unpaid(legs: Iterable[Debt]) -> list[Debt]:
    """Return the costs that may still be unpaid, oldest first. ``legs`` add up to the balances of their accounts."""
    by_account = defaultdict(list)
    for leg in sorted(legs, key=_age):
        by_account[leg.account].append(leg)
    unpaid = []
    for of_account in by_account.values():
        unpaid += _keep_unpaid_of_account(of_account)
    return sorted(unpaid, key=_age)


def _age(debt: Debt) -> tuple[date, int]:
    return debt.on, debt.leg_id


def _keep_unpaid_of_account(legs: Sequence[Debt]) -> list[Debt]:
    payments = [leg for leg in legs if not leg.is_cost]
    last_paid_on = max((payment.on for payment in payments), default=date.min)
    costs = _without_paid([leg for leg in legs if leg.is_cost], payments)
    costs = _without_credited(costs)
    sure = [cost for cost in costs if cost.is_sure and cost.on > last_paid_on]
    # The others may have been paid, so none is offered for more than their account still holds for them.
    left_minor = sum(leg.minor for leg in legs) - sum(cost.minor for cost in sure)
    sure_ids = {cost.leg_id for cost in sure}
    doubtful = []
    for cost in costs:
        if cost.leg_id not in sure_ids and cost.minor * left_minor > 0:
            doubtful.append(replace(cost, minor=min(cost.minor, left_minor, key=abs), is_sure=False))
    return sure + doubtful


def _without_paid(costs: Sequence[Debt], payments: Sequence[Debt]) -> list[Debt]:
    """Leave out the oldest cost for each payment of the same amount that was not made before it."""
    by_amount = defaultdict(list)
    for cost in reversed(costs):
        by_amount[cost.minor].append(cost)
    paid = set()
    for payment in payments:
        waiting = by_amount[-payment.minor]
        if waiting and waiting[-1].on <= payment.on:
            paid.add(waiting.pop().leg_id)
    return [cost for cost in costs if cost.leg_id not in paid]


def _without_credited(costs: Sequence[Debt]) -> list[Debt]:
    """Leave out each bill that its supplier has credited in full, and the credit. No money moves for either."""
    waiting: dict[tuple[str, int], list[Debt]] = defaultdict(list)
    cancelled = set()
    for cost in costs:
        supplier = fold(cost.supplier or cost.text)
        if opposites := waiting[supplier, -cost.minor]:
            cancelled |= {cost.leg_id, opposites.pop().leg_id}
        else:
            waiting[supplier, cost.minor].append(cost)
    return [cost for cost in costs if cost.leg_id not in cancelled]


class Share(NamedTuple):
    """So much of a payment goes to a debt."""

    debt: Debt
    minor: int


class Fit(NamedTuple):
    """The debts that a payment may settle, and the ``shares`` of those that it very likely does.

    The shares leave a rest where the payment is for something else too.
    """

    debts: list[Debt]
    shares: list[Share]


def fit_payment(debts: Sequence[Debt], minor: int, day: date, words: Words) -> Fit:
    """Return which debts fit a payment. ``minor`` is above 0 for money that goes out."""
    numbered = [debt for debt in debts if words.names_number(debt.invoice)]
    of_supplier = [debt for debt in debts if words.names_supplier(debt.supplier or debt.text)]
    fitting_ids = {debt.leg_id for debt in [*numbered, *of_supplier]}
    fitting_ids |= {debt.leg_id for debt in debts if debt.minor == minor and debt.on - day <= TIME_TO_PAY}
    fitting_ids |= {debt.leg_id for debt in _find_rests(debts, minor)}
    fitting = [debt for debt in debts if debt.leg_id in fitting_ids]
    if not any(debt.minor * minor > 0 for debt in fitting):
        return Fit([], [])

    # A number alone may be another supplier's, or a day of the month.
    named = [debt for debt in numbered if debt.minor == minor or debt in of_supplier]
    due = [debt for debt in of_supplier if debt.on <= day and not words.names_other_number(debt.invoice)]
    credits = [debt for debt in of_supplier if debt.minor * minor < 0 and debt not in named]
    wholes = [*([debt] for debt in named), named, named + credits]
    if not named:
        wholes = [*([debt] for debt in due), due]
    chosen = next((group for group in wholes if sum(debt.minor for debt in group) == minor), [])
    is_instalment = len(named) == 1 and _is_part_of(minor, named[0].minor)
    pays_more = _is_part_of(sum(debt.minor for debt in named), minor)
    if not chosen and (is_instalment or pays_more):
        chosen = named
    if not all(debt.is_sure for debt in chosen):
        chosen = []
    return Fit(fitting, share_out(chosen, minor))


def _find_rests(debts: Sequence[Debt], minor: int) -> Sequence[Debt]:
    """Return a run of partly paid bills whose rests add up to a payment, as with the tax withheld from several."""
    rests = [debt for debt in debts if debt.is_partly_paid]
    positions = {0: 0}
    total = 0
    for end, debt in enumerate(rests, start=1):
        total += debt.minor
        if total - minor in positions:
            return rests[positions[total - minor] : end]
        positions[total] = end
    return []


def share_out(debts: Sequence[Debt], minor: int) -> list[Share]:
    """Spread a payment over debts, the oldest first. What is owed the other way is set off against them in full."""
    shares = [Share(debt, debt.minor) for debt in debts if debt.minor * minor < 0]
    left_minor = minor - sum(share.minor for share in shares)
    for debt in debts:
        if debt.minor * left_minor > 0:
            share = Share(debt, min(debt.minor, left_minor, key=abs))
            shares.append(share)
            left_minor -= share.minor
    return shares


def _is_part_of(minor: int, whole_minor: int) -> bool:
    return 0 < minor < whole_minor or whole_minor < minor < 0
