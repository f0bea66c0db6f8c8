"""Which rule and which relief of a tariff hold for a member in a year, and how much of the year it pays. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs._periods import WHOLE_YEAR, all_periods, own_periods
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
    ``share``: how much of the year is paid, from ``joined`` on. ``pots``: the totals it may share in. In a tariff
    that is not yearly, ``periods`` says which are paid, each in full.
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
    periods: tuple[int, ...] = WHOLE_YEAR

    @property
    def proration(self) -> Proration:
        return self.rule.proration or self.tariff.proration

    @property
    def votes(self) -> Formula | None:
        """Return the votes that its relief or its rule gives whatever it pays, or None."""
        if self.named and self.named.votes:
            return self.named.votes
        return self.rule.votes

    @property
    def components(self) -> tuple[Component, ...]:
        """Return the parts of the fee, or the one amount that a relief puts in their place."""
        if self.relief is not None and self.relief.amount is not None:
            return (Component("fixed", self.relief.name, "fixed", self.relief.amount),)
        return self.rule.components

    @property
    def early(self) -> Fraction:
        """Return the share of the year that applies to each part; 1 where the whole fee is shared after the cap."""
        return self.share if self.proration.before_cap else ONE

    def whole(self) -> Case:
        """Return the same case for a whole year, which is what a joining fee counts by."""
        return replace(self, share=ONE, periods=all_periods(self.tariff))

    def relieved(self, one: Component) -> Fraction:
        """Return the share of a part of the fee that the relief leaves."""
        if self.relief is None or self.relief.amount is not None or self.relief.after_cap:
            return ONE
        if one.part == "fixed":
            return self.relief.fixed
        return self.relief.variable


def belongs(tariff: Tariff, payer: Payer, year: int) -> bool:
    """Return whether a member is one for at least a day of the fiscal year."""
    if payer.left_on is not None and payer.left_on < first_day(tariff, year):
        return False
    return payer.joined_on is None or payer.joined_on <= last_day(tariff, year)


def case_of(tariff: Tariff, payer: Payer, year: int, on: date | None = None) -> Case:
    """Return the rule, the relief and the share of the year that hold for a member. Refuse one without a rule.

    ``on`` is the day on which ages are reckoned.
    """
    facts = Facts(tariff, payer, year, on)
    worker = Worker(tariff, facts, factor(tariff.indexation, year))
    rule = _find_rule(tariff, facts, worker)
    named = None
    if rule.exempt is None:
        named = _find_relief(tariff, facts, worker, year)
    relief = named
    proration = rule.proration or tariff.proration
    proration_on_joining = proration
    pays_from = payer.joined_on
    is_free_all_year = False
    if named is not None and named.months is not None and named.is_free:
        # Free months do not lower the fee. The member pays as if it had joined when they end.
        proration_on_joining = _after_free_months(proration)
        if pays_from is not None:
            pays_from = add_months(pays_from, named.months)
            is_free_all_year = pays_from > last_day(tariff, year)
        if not is_free_all_year:
            relief = None
    periods = all_periods(tariff)
    if is_free_all_year:
        # The relief itself brings the fee to nothing, and says so in the steps.
        share = ONE
    elif not tariff.is_yearly:
        share = ONE
        periods = own_periods(tariff, year, payer, pays_from)
    else:
        missed_before = 1 - first_share(tariff, proration_on_joining, year, pays_from)
        missed_after = 1 - left_share(tariff, proration, year, payer.left_on)
        share = max(Fraction(0), 1 - missed_before - missed_after)
    return Case(
        tariff=tariff,
        rule=rule,
        payer=payer,
        year=year,
        named=named,
        relief=relief,
        worker=worker,
        share=share,
        joined=pays_from,
        periods=periods,
    )


def periods_of(tariff: Tariff, payer: Payer, year: int) -> tuple[int, ...]:
    """Return the periods of ``year`` that a member pays, counted from 0. A yearly tariff has just one."""
    if tariff.is_yearly:
        return WHOLE_YEAR
    return case_of(tariff, payer, year).periods


def _after_free_months(proration: Proration) -> Proration:
    """Return how the year is shared after free months: by the month, where the tariff has no periods of its own."""
    if proration.by in ("none", "steps"):
        return replace(proration, by="month")
    return proration


def _find_rule(tariff: Tariff, facts: Facts, worker: Worker) -> Rule:
    """Return the first rule that is for the member, or refuse the member."""
    for rule in tariff.rules:
        if facts.matches(rule.match) and worker.holds(rule.match.when):
            return rule
    if facts.payer.category:
        what = facts.payer.category[-1]
    else:
        what = short(facts.payer.kind)
    raise InputError(
        _("the fee scale has no rule for the category %(what)s. Add one, or change the category.", what=what)
    )


def _find_relief(tariff: Tariff, facts: Facts, worker: Worker, year: int) -> Relief | None:
    """Return the first relief that is for the member and has not ended, or None."""
    for relief in tariff.reliefs:
        # The conditions come last: they may need figures that a member without this relief never has to declare.
        if not facts.matches(relief.match) or not _lasts(relief, facts, year, tariff):
            continue
        if not worker.holds(relief.match.when):
            continue
        if relief.until is None or not worker.holds(relief.until):
            return relief
    return None


def _lasts(relief: Relief, facts: Facts, year: int, tariff: Tariff) -> bool:
    """Return whether a relief that is limited to some annual fees or months after joining reaches into ``year``."""
    if relief.annual_fees is None and relief.months is None:
        return True
    joined = facts.payer.joined_on
    if joined is None:
        return False
    if relief.annual_fees is not None:
        nth = facts.calculated("nth")
        return isinstance(nth, Fraction) and nth <= relief.annual_fees
    ends = add_months(joined, relief.months or 0)
    return ends > max(first_day(tariff, year), joined)
