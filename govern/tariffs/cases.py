"""Which rule and which relief of a tariff hold for a member in a year, and how much of the year it pays. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.components import Worker
from govern.tariffs.model import Component, Formula, Proration, Relief, Rule, Tariff
from govern.tariffs.payers import Facts, Payer, first_day
from govern.tariffs.places import short
from govern.tariffs.years import add_months, factor, first_share, last_day, left_share

ONE = Fraction(1)


@dataclass(frozen=True, slots=True)
class Pot:
    """A total in minor units that members share; ``weights`` by which and ``parts`` of it, by member code."""

    total_minor: int
    weights: Mapping[str, Fraction]
    parts: Mapping[str, int]

    @property
    def weight(self) -> Fraction:
        return sum(self.weights.values(), Fraction(0))


@dataclass(frozen=True, slots=True)
class Case:
    """A member in a year under a rule.

    ``named``: the relief that matches; ``relief``: the same where it changes the fee and not only from when it is paid.
    ``share``: how much of the year is paid, from ``joined`` on. ``pots``: the totals it may share in.
    """

    tariff: Tariff
    rule: Rule
    payer: Payer
    year: int
    named: Relief | None
    relief: Relief | None
    worker: Worker
    share: Fraction
    joined: date | None
    pots: Mapping[str, Pot] = field(default_factory=dict)

    @property
    def proration(self) -> Proration:
        return self.rule.proration or self.tariff.proration

    @property
    def votes(self) -> Formula | None:
        """Votes that its relief or its rule gives, whatever it pays."""
        return self.named.votes if self.named and self.named.votes else self.rule.votes

    @property
    def components(self) -> tuple[Component, ...]:
        """What it pays for; one amount instead where its relief says so."""
        if self.relief is not None and self.relief.amount is not None:
            return (Component("fixed", self.relief.name, "fixed", self.relief.amount),)
        return self.rule.components

    @property
    def early(self) -> Fraction:
        """The share of the year where every part is shared by itself."""
        return self.share if self.proration.before_cap else ONE

    def whole(self) -> "Case":
        """The same for a whole year: what a joining fee counts by."""
        return replace(self, share=ONE)

    def relieved(self, one: Component) -> Fraction:
        """The share of a part that the relief leaves."""
        if self.relief is None or self.relief.amount is not None:
            return ONE
        return self.relief.fixed if one.part == "fixed" else self.relief.variable


def belongs(tariff: Tariff, payer: Payer, year: int) -> bool:
    """Whether the member is one for at least a day of the fiscal year."""
    if payer.left_on is not None and payer.left_on < first_day(tariff, year):
        return False
    return payer.joined_on is None or payer.joined_on <= last_day(tariff, year)


def case_of(tariff: Tariff, payer: Payer, year: int, on: date | None = None) -> Case:
    """The member's case; InputError when no rule is for it. ``on``: the day on which ages are reckoned."""
    facts = Facts(tariff, payer, year, on)
    worker = Worker(tariff, facts, factor(tariff.indexation, year))
    rule = _rule(tariff, facts, worker)
    relief = None if rule.exempt is not None else _relief(tariff, facts, worker, year)
    free = relief is not None and relief.months is not None and _gives_nothing(relief)
    joined = add_months(payer.joined_on, relief.months or 0) if relief and free and payer.joined_on else payer.joined_on
    whole_free = free and joined is not None and joined > last_day(tariff, year)
    kept = relief if relief and (whole_free or not free) else None
    proration = rule.proration or tariff.proration
    since = first_share(tariff, _guest(proration) if free else proration, year, joined)
    share = max(Fraction(0), since + left_share(tariff, proration, year, payer.left_on) - 1)
    return Case(tariff, rule, payer, year, relief, kept, worker, ONE if whole_free else share, joined)


def _guest(proration: Proration) -> Proration:
    return replace(proration, by="month") if proration.by in ("none", "steps") else proration


def _gives_nothing(relief: Relief) -> bool:
    return relief.amount is None and relief.fixed == relief.variable == 0


def _rule(tariff: Tariff, facts: Facts, worker: Worker) -> Rule:
    for rule in tariff.rules:
        if facts.matches(rule.match) and worker.holds(rule.match.when):
            return rule
    what = facts.payer.category[-1] if facts.payer.category else short(facts.payer.kind)
    raise InputError(_("the tariff has no rule for the category %(what)s. Add one, or change the category.", what=what))


def _relief(tariff: Tariff, facts: Facts, worker: Worker, year: int) -> Relief | None:
    for relief in tariff.reliefs:
        lasts = facts.matches(relief.match) and _lasts(relief, facts, year, tariff)
        if lasts and worker.holds(relief.match.when) and not (relief.until and worker.holds(relief.until)):
            return relief
    return None


def _lasts(relief: Relief, facts: Facts, year: int, tariff: Tariff) -> bool:
    joined = facts.payer.joined_on
    if relief.annual_fees is not None:
        nth = facts.calculated("nth") if joined else None
        return isinstance(nth, Fraction) and nth <= relief.annual_fees
    if relief.months is not None:
        return joined is not None and add_months(joined, relief.months) > max(first_day(tariff, year), joined)
    return True
