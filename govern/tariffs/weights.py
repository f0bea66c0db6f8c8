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
    """Return the votes that a fee gives. They go by ``paid_minor`` where that is given, or else by the fee."""
    facts = Facts(tariff, fee.payer, year)
    if paid_minor is None:
        paid_minor = fee.amount_minor
    paid = paid_minor * tariff.minor.step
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
                _("%(who)s: a fee of %(paid)s does not fall in any voting band.", who=fee.payer.who, paid=paid)
            )
        votes = _whole(band.amount, facts)
    if tariff.votes.member_cap is not None:
        votes = min(votes, tariff.votes.member_cap)
    return votes


def _whole(formula: Formula, facts: Facts) -> int:
    number = formula.number
    if number is None:
        number = exact.amount(formula.tree, facts, facts.tariff.minor)
    # How a fraction of a vote is rounded is for the by-laws to say, so it is refused and not guessed.
    if number.denominator != 1 or not 0 <= number <= MOST_VOTES:
        raise InputError(
            _(
                "%(who)s: %(number)s is not a valid number of votes. Wrap the formula in ceil, floor or round.",
                who=facts.payer.who,
                number=number,
            )
        )
    return number.numerator


def over_the_cap(tariff: Tariff, votes: Iterable[tuple[str, int]]) -> list[str]:
    """Return a sentence for each category that would have too many votes, given (category, votes) of every member."""
    cap = tariff.votes.category_cap if tariff.votes else None
    if cap is None:
        return []
    by_category: dict[str, int] = {}
    for category, count in votes:
        by_category[category] = by_category.get(category, 0) + count
    total = sum(by_category.values())
    sentences: list[str] = []
    for category, count in sorted(by_category.items()):
        if count > cap * total:
            sentence = _(
                "%(category)s would have %(held)s of %(total)s votes; "
                "no category may have more than %(cap)s of them, here %(most)s.",
                category=category,
                held=count,
                total=total,
                cap=cap,
                most=int(cap * total),
            )
            sentences.append(sentence)
    return sentences
