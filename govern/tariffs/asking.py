"""What a tariff asks of its members beside their days and category: figures each year, facts that last. Pure."""

from collections.abc import Iterable, Iterator

from govern.tariffs.language import COMPARING, Node, names_of
from govern.tariffs.model import Formula, Match, Tariff, components_of, formulas_of
from govern.tariffs.payers import CALCULATED, FLAGS, FOUNDED
from govern.tariffs.places import slug
from govern.tariffs.sharing import VOTES

KNOWN = CALCULATED | FLAGS | {"country", "units", "dues", "amount", VOTES}
"""What no member declares: it follows from the register or the run."""
AND_OR_NOT = frozenset({"and", "or", "not"})


def facts_read(tariff: Tariff) -> list[str]:
    """Return the names that say what a member is, such as its country group. They hold until they change."""
    names: set[str] = set()
    for condition in _conditions(tariff):
        names.update(_facts(condition.tree, holds=True))
    for component in components_of(tariff):
        if component.kind == "table" and component.by is not None and isinstance(component.by.tree.value, str):
            names.add(component.by.tree.value)
    for match in _matches(tariff):
        names.update(match.values)
    # An age is not declared. It is counted from the day of founding.
    if "age" in _names(formulas_of(tariff)):
        names.add(FOUNDED)
    facts = {slug(name) for name in names} | set(tariff.attributes)
    return sorted(facts - KNOWN - set(tariff.units))


def figures_read(tariff: Tariff) -> list[str]:
    """Return the names that members count anew each year, such as beds and turnover."""
    names = _names(formulas_of(tariff)) | set(tariff.units)
    return sorted(names - KNOWN - set(facts_read(tariff)))


def _names(formulas: Iterable[Formula]) -> set[str]:
    return {slug(name) for formula in formulas for name in names_of(formula.tree)}


def _matches(tariff: Tariff) -> list[Match]:
    return [*(rule.match for rule in tariff.rules), *(relief.match for relief in tariff.reliefs)]


def _conditions(tariff: Tariff) -> list[Formula]:
    conditions = [component.when for component in components_of(tariff)]
    conditions += [match.when for match in _matches(tariff)]
    conditions += [relief.until for relief in tariff.reliefs]
    return [formula for formula in conditions if formula is not None]


def _facts(tree: Node, *, holds: bool = False) -> Iterator[str]:
    """Yield the names that stand for yes or no, or are compared with a text. ``holds``: the tree is in such a place."""
    if tree.kind == "name" and holds:
        yield str(tree.value)
    texts = tree.kind in COMPARING and any(part.kind in ("text", "truth") for part in tree.parts)
    for part in tree.parts:
        yield from _facts(part, holds=texts or tree.kind in AND_OR_NOT)
