"""Compute what each member owes for a year from a tariff and the reliefs it was granted. Pure; minor units."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from fractions import Fraction

from govern.finance.dues.rules.declarations import GrantedRelief, ReliefKind, apply_reliefs
from govern.finance.invoices.rules.claims import Line
from govern.kernel.errors import InputError
from govern.tariffs import Fee, Payer, Step, Tariff, compute_all, joining_fee, spared_fee, votes_of
from govern.tariffs.model import Joining
from govern.tariffs.rounding import apportion


@dataclass(frozen=True, slots=True)
class Computation:
    """The lines that explain ``amount_minor``; ``relieved_minor``: what reliefs took off."""

    lines: tuple[Line, ...]
    amount_minor: int
    relieved_minor: int = 0
    prices: Mapping[int, int] = field(default_factory=dict)
    """Of dues by the month, quarter or half-year: what each period costs, by its number from 0."""


@dataclass(frozen=True, slots=True)
class Assessed:
    """What a member owes and why, and the votes it gives.

    ``earlier_votes``: for each change of its figures or category during the year, the day and the votes before it.
    """

    payer: Payer
    computation: Computation
    votes: int
    earlier_votes: Sequence[tuple[date, int]] = ()


def assess_all(
    tariff: Tariff,
    payers: Sequence[Payer],
    year: int,
    granted: Mapping[int, Sequence[GrantedRelief]],
    among: Sequence[Payer] | None = None,
) -> tuple[list[Assessed], list[str]]:
    """Return the dues of every member whose data allow computing them, by code, and a fault for each of the others.

    ``granted`` holds the reliefs in force by member. Where the tariff shares out a total, ``among`` says who shares
    it; by default all ``payers``.
    """
    spared_ids = {member_id for member_id, reliefs in granted.items() if is_spared(reliefs)}
    spared = [payer for payer in payers if payer.member_id in spared_ids]
    paying = [payer for payer in payers if payer.member_id not in spared_ids]
    # A member that pays nothing takes no share of a total, or the total would not come in.
    sharing = [payer for payer in among or payers if payer.member_id not in spared_ids]
    fees, faults = compute_all(tariff, paying, year, among=sharing)
    for payer in spared:
        # A member that owes nothing is not asked for figures. They are shown where they are known.
        known_fees, missing_figures = compute_all(tariff, [payer], year, among=sharing)
        if known_fees:
            fees += known_fees
        elif missing_figures:
            fees.append(spared_fee(tariff, payer, year))

    assessed = []
    for fee in sorted(fees, key=lambda fee: fee.payer.code):
        try:
            dues = _assess_with_reliefs(tariff, fee, year, granted.get(fee.payer.member_id, ()))
            if fee.payer.earlier and not tariff.is_yearly:
                dues = _with_votes_by_day(tariff, dues, year, granted, sharing)
            assessed.append(dues)
        except InputError as error:  # the tariff's formula for votes can need figures too
            fault = error.faults[0]
            if fee.payer.who not in fault:
                fault = f"{fee.payer.who}: {fault}"
            faults.append(fault)
    return assessed, faults


def _with_votes_by_day(
    tariff: Tariff, dues: Assessed, year: int, granted: Mapping[int, Sequence[GrantedRelief]], sharing: Sequence[Payer]
) -> Assessed:
    """Give a member on each day the votes of a whole year with the figures and the category of that day."""
    payer = dues.payer

    def votes_on(day: date) -> int:
        assessed, faults = assess_all(tariff, [payer.as_on(day)], year, granted, sharing)
        if not assessed:
            raise InputError(faults or [payer.who])
        return assessed[0].votes

    earlier_votes = [(day, votes_on(day - timedelta(days=1))) for day in payer.changed_on]
    return replace(dues, votes=votes_on(date.max), earlier_votes=earlier_votes)


def is_spared(granted: Sequence[GrantedRelief]) -> bool:
    """Return whether a relief takes all dues off, whatever the member's figures are."""
    return any(relief.kind in (ReliefKind.ZERO, ReliefKind.IN_KIND) for relief in granted)


def _assess_with_reliefs(tariff: Tariff, fee: Fee, year: int, granted: Sequence[GrantedRelief]) -> Assessed:
    """Take a member's granted reliefs off its fee by the tariff, and return its dues with their lines and its votes."""
    prices = dict(zip(fee.periods, fee.prices or [1] * len(fee.periods), strict=True))
    amount_minor, relief_lines = apply_reliefs(fee.amount_minor, granted, tariff.currency, list(prices.values()))
    computation = Computation(
        lines=(*lines_of_steps(fee.steps), *relief_lines),
        amount_minor=amount_minor,
        relieved_minor=fee.amount_minor - amount_minor,
        prices={} if tariff.is_yearly else spread(amount_minor, prices),
    )
    # Votes follow from what the member really pays, after its reliefs.
    votes = votes_of(tariff, fee, year, amount_minor)
    return Assessed(fee.payer, computation, votes)


def spread(amount_minor: int, weights: Mapping[int, int]) -> dict[int, int]:
    """Return by period its part of an amount."""
    if not amount_minor:
        return dict.fromkeys(weights, 0)
    shares = apportion(amount_minor, [Fraction(weight) for weight in weights.values()])
    return dict(zip(weights, shares, strict=True))


def has_joining_fee(tariff: Tariff) -> bool:
    """Return whether the tariff, or any of its rules or reliefs, says something about a joining fee."""
    own = [*(rule.joining for rule in tariff.rules), *(relief.joining for relief in tariff.reliefs)]
    return any(joining not in (None, Joining()) for joining in [tariff.joining, *own])


def compute_joining_fee(tariff: Tariff, payer: Payer, year: int, among: Sequence[Payer]) -> Computation:
    """Return a member's joining fee, whenever it joined. ``among`` is as in ``assess_all``."""
    fee_minor, steps = joining_fee(tariff, payer, year, among)
    return Computation(lines_of_steps(steps), fee_minor)


def lines_of_steps(steps: Iterable[Step]) -> tuple[Line, ...]:
    return tuple(Line(step.text, step.minor) for step in steps)


def with_least_units(tariff: Tariff) -> Tariff:
    """Return the tariff with the least count as the default of each unit, to try it before everybody has declared."""
    units = {}
    for key, unit in tariff.units.items():
        units[key] = replace(unit, default=unit.default or str(unit.least))
    return replace(tariff, units=units)
