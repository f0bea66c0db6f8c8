"""How fees become votes, and the guard that no category holds too many. Pure."""

from collections.abc import Iterable

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs import exact
from govern.tariffs.computing import Fee
from govern.tariffs.model import Formula, Tariff
from govern.tariffs.payers import Facts

MOST_VOTES = 10**9


def votes_of(tariff: Tariff, fee: Fee, year: int, paid_minor: int | None = None) -> int:
    """Votes a fee gives. In formulas ``paid`` is ``paid_minor`` (the fee unless told) in major units."""
    facts = Facts(tariff, fee.payer, year)
    paid = (fee.amount_minor if paid_minor is None else paid_minor) * tariff.minor.step
    facts.extra |= {"paid": paid, "fee": paid, "dues": paid, "amount": paid}
    if fee.votes is not None:
        return _whole(fee.votes, facts)
    if tariff.votes is None:
        return 0
    if tariff.votes.formula is not None:
        votes = _whole(tariff.votes.formula, facts)
    else:
        band = next((step for step in tariff.votes.bands if step.holds(paid)), None)
        if band is None:
            raise InputError(
                _("%(who)s: a fee of %(paid)s lies in no band of the votes.", who=fee.payer.who, paid=paid)
            )
        votes = _whole(band.amount, facts)
    return votes if tariff.votes.member_cap is None else min(votes, tariff.votes.member_cap)


def _whole(formula: Formula, facts: Facts) -> int:
    number = formula.number if formula.number is not None else exact.amount(formula.tree, facts, facts.tariff.minor)
    if number.denominator != 1 or not 0 <= number <= MOST_VOTES:
        raise InputError(
            _(
                "%(who)s: %(number)s is no number of votes. Write ceil, floor or round around the formula.",
                who=facts.payer.who,
                number=number,
            )
        )
    return number.numerator


def over_the_cap(tariff: Tariff, votes: Iterable[tuple[str, int]]) -> list[str]:
    """(category, votes) of every member -> a sentence for each category that would have too many."""
    cap = tariff.votes.category_cap if tariff.votes else None
    sums: dict[str, int] = {}
    for category, count in votes:
        sums[category] = sums.get(category, 0) + count
    total = sum(sums.values())
    if cap is None or total == 0:
        return []
    return [
        _(
            "%(category)s would have %(held)s of %(total)s votes; "
            "no category may have more than %(cap)s of them, here %(most)s.",
            category=name,
            held=held,
            total=total,
            cap=cap,
            most=cap * total // 1,
        )
        for name, held in sorted(sums.items())
        if held > cap * total
    ]
