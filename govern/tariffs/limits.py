"""How large a tariff expects its members' figures to be, by the limits that it sets for them. Pure."""

from collections.abc import Iterator
from fractions import Fraction

from govern.tariffs.language import COMPARISONS, Node
from govern.tariffs.model import Tariff, components_of, formulas_of
from govern.tariffs.places import slug


def highest_limits(tariff: Tariff) -> dict[str, Fraction]:
    """Return by figure the highest number that a band or a condition compares it with."""
    limits = [limit for formula in formulas_of(tariff) for limit in _compared(formula.tree)]
    for part in components_of(tariff):
        if part.by and part.by.tree.kind == "name":
            name = slug(str(part.by.tree.value))
            limits += [(name, step.high or step.low or Fraction(0)) for step in part.steps]
    # Of each name, the last one stays.
    return dict(sorted(limits))


def _compared(tree: Node) -> Iterator[tuple[str, Fraction]]:
    if tree.kind in COMPARISONS:
        names = [slug(str(part.value)) for part in tree.parts if part.kind == "name"]
        numbers = [Fraction(part.value) for part in tree.parts if part.kind == "number"]
        yield from zip(names, numbers, strict=False)
    for part in tree.parts:
        yield from _compared(part)
