"""A tariff with the amounts that hold in one year, to be put into words. Pure."""

from dataclasses import dataclass, replace
from fractions import Fraction

from govern.tariffs.model import Component, Formula, Indexation, Rule, Tariff
from govern.tariffs.rounding import figure
from govern.tariffs.years import factor, risen


def in_prices_of(tariff: Tariff, year: int) -> Tariff:
    """Return the tariff with the rises up to ``year`` in its amounts. Never compute with it: they would count twice."""
    rise = factor(tariff.indexation, year)
    if rise == 1 or tariff.indexation.fee:
        return tariff
    prices = _Prices(tariff.indexation, rise)
    joining = tariff.joining
    if joining is not None:
        components = tuple(map(prices.component, joining.components))
        joining = replace(joining, amount=prices.optional(joining.amount), components=components)
    reliefs = tuple(replace(relief, amount=prices.optional(relief.amount)) for relief in tariff.reliefs)
    return replace(tariff, rules=tuple(map(prices.rule, tariff.rules)), joining=joining, reliefs=reliefs)


@dataclass(frozen=True, slots=True)
class _Prices:
    indexation: Indexation
    rise: Fraction

    def rule(self, rule: Rule) -> Rule:
        if self.indexation.caps:
            rule = replace(rule, floor=self.optional(rule.floor), cap=self.optional(rule.cap))
        components = tuple(map(self.component, rule.components))
        return replace(rule, components=components, after_cap=tuple(map(self.component, rule.after_cap)))

    def component(self, part: Component) -> Component:
        part = replace(part, floor=self.optional(part.floor), cap=self.optional(part.cap))
        if not part.indexed or part.kind == "percent":
            return part
        steps = [replace(step, amount=self.amount(step.amount), rate=self.optional(step.rate)) for step in part.steps]
        return replace(
            part,
            amount=self.optional(part.amount),
            steps=tuple(steps),
            rows={value: self.amount(amount) for value, amount in part.rows.items()},
            otherwise=self.optional(part.otherwise),
        )

    def optional(self, formula: Formula | None) -> Formula | None:
        return None if formula is None else self.amount(formula)

    def amount(self, formula: Formula) -> Formula:
        if formula.number is None:
            return replace(formula, text=f"({formula.text}) * {figure(self.rise)}")
        number = risen(formula.number, self.indexation, self.rise)
        return replace(formula, text=str(figure(number)), number=number)
