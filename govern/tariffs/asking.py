"""What a tariff asks of its members beside their days and category: figures each year, facts that last. Pure."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from govern.tariffs.language import COMPARING, Node, names_of
from govern.tariffs.model import Formula, Match, Rule, Tariff
from govern.tariffs.payers import CALCULATED, FLAGS, FOUNDED
from govern.tariffs.places import slug
from govern.tariffs.sharing import VOTES

KNOWN = CALCULATED | FLAGS | {"country", "units", "dues", "amount", VOTES}
"""What no member declares: it follows from the register or the run."""
AND_OR_NOT = frozenset({"and", "or", "not"})


def facts_read(tariff: Tariff) -> list[str]:
    """Names that say what a member is (its kind, country group, day of founding): they hold until they change."""
    conditions = list(_conditions(tariff))
    said = {name for formula in conditions for name in _facts(formula.tree, holds=True)}
    tables = [one.by for rule in tariff.rules for one in (*rule.components, *rule.after_cap) if one.kind == "table"]
    said |= {formula.tree.value for formula in tables if formula is not None and isinstance(formula.tree.value, str)}
    said |= {key for match in _matches(tariff) for key in match.values}
    if "age" in _names(formulas_of(tariff)):
        said.add(FOUNDED)
    return sorted(({slug(name) for name in said} | set(tariff.attributes)) - KNOWN - set(tariff.units))


def figures_read(tariff: Tariff, category: Iterable[str] = ()) -> list[str]:
    """Names that members count anew each year, such as beds and turnover.

    ``category``: what it is called; only what the dues of its members may read.
    """
    rules = tuple(_rules_for(tariff, {word.casefold() for word in category}))
    asked = replace(tariff, rules=rules, units={}) if category else tariff
    return sorted((_names(formulas_of(asked)) | set(asked.units)) - KNOWN - set(facts_read(tariff)))


def _rules_for(tariff: Tariff, category: set[str]) -> Iterator[Rule]:
    """Up to the first that is for every member of the category."""
    for rule in tariff.rules:
        if category & rule.match.values.get("category", frozenset(category)):
            yield rule
            if set(rule.match.values) <= {"category"} and rule.match.when is None:
                return


def _names(formulas: Iterable[Formula]) -> set[str]:
    return {slug(name) for formula in formulas for name in names_of(formula.tree)}


def _matches(tariff: Tariff) -> list[Match]:
    return [*(rule.match for rule in tariff.rules), *(relief.match for relief in tariff.reliefs)]


def _conditions(tariff: Tariff) -> Iterator[Formula]:
    found = [one.when for rule in tariff.rules for one in (*rule.components, *rule.after_cap)]
    found += [match.when for match in _matches(tariff)]
    found += [relief.until for relief in tariff.reliefs]
    return (formula for formula in found if formula is not None)


def _facts(tree: Node, *, holds: bool = False) -> Iterator[str]:
    """Names that stand for yes or no, or are compared with a text."""
    if tree.kind == "name" and holds:
        yield str(tree.value)
    texts = tree.kind in COMPARING and any(part.kind in ("text", "truth") for part in tree.parts)
    for part in tree.parts:
        yield from _facts(part, holds=texts or tree.kind in AND_OR_NOT)


def formulas_of(tariff: Tariff) -> list[Formula]:
    found: list[Formula | None] = []
    components = [one for rule in tariff.rules for one in (*rule.components, *rule.after_cap)]
    for one in components:
        found += [one.amount, one.by, one.when, one.times, one.free, one.most, one.cap, one.floor, one.otherwise]
        found += one.rows.values()
        found += [formula for step in one.steps for formula in (step.amount, step.rate)]
    for rule in tariff.rules:
        found += [rule.cap, rule.floor, rule.match.when, rule.sites.count if rule.sites else None]
    for relief in tariff.reliefs:
        found += [relief.amount, relief.until, relief.match.when]
    return [formula for formula in found if formula is not None]
