"""Formulas worked out exactly, as whole numbers and fractions. Pure.

A root that is a fraction is found as one. Any other is worked out to 150 digits and marked, and whatever decides - a
comparison, ``ceil``, ``floor``, ``round``, the rounding of an amount - looks at 120 of them: no rounding error of a
root ever decides about money or a vote.
"""

from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor, isqrt

from govern.kernel.messages import gettext as _
from govern.tariffs.language import COMPARISONS, FormulaError, Node
from govern.tariffs.rounding import Rounding, plain

WORKED, SURE = 1 << 500, 1 << 400
"""Roots are worked out to the one, and decided by the other."""
LARGEST_POWER = 100
LONGEST_NUMBER = 20_000
"""Bits of a numerator or denominator; beyond it a formula is refused rather than worked on for minutes."""


@dataclass(frozen=True, slots=True)
class Number:
    """A fraction; ``rooted``: a root that is none went into it."""

    value: Fraction
    rooted: bool = False

    @property
    def sure(self) -> Fraction:
        """What decisions are made by."""
        return Fraction(round(self.value * SURE), SURE) if self.rooted else self.value


Value = Number | str | bool
Known = Fraction | str | bool
Lookup = Callable[[str], Known]
"""What a name stands for; raises an InputError that names the member when it is not known."""


def condition(tree: Node, lookup: Lookup) -> bool:
    """Whether the condition holds; FormulaError when it is no condition."""
    return _truth(_Evaluation(lookup).value(tree), tree)


def amount(tree: Node, lookup: Lookup, rounding: Rounding) -> Fraction:
    """The number ``tree`` gives. One that is no fraction (a root) is rounded at once by ``rounding``."""
    found = _number(_Evaluation(lookup).value(tree), tree)
    return rounding.apply(found.sure) if found.rooted else found.value


def _truth(value: Value, tree: Node) -> bool:
    if not isinstance(value, bool):
        raise FormulaError(_("A condition is expected, such as beds > 200"), tree.at)
    return value


def _number(value: Value, tree: Node) -> Number:
    if not isinstance(value, Number):
        raise FormulaError(_("A number is expected"), tree.at)
    return value


def _made(value: Fraction, at: int, *of: Number) -> Number:
    """A result of ``of``."""
    rooted = any(one.rooted for one in of)
    value = Fraction(round(value * WORKED), WORKED) if rooted else value
    if max(value.numerator.bit_length(), value.denominator.bit_length()) > LONGEST_NUMBER:
        raise FormulaError(_("The numbers become too long"), at)
    return Number(value, rooted)


class _Evaluation:
    """Works out a tree for one member."""

    def __init__(self, lookup: Lookup) -> None:
        self.lookup = lookup

    def value(self, tree: Node) -> Value:
        if tree.kind == "number" and isinstance(tree.value, Fraction):
            return Number(tree.value)
        if tree.kind in ("text", "truth") and isinstance(tree.value, str | bool):
            return tree.value
        if tree.kind == "name":
            found = self.lookup(str(tree.value))
            return Number(found) if isinstance(found, Fraction) else found
        if tree.kind in ("and", "or", "not", "in"):
            return self.logic(tree)
        if tree.kind in COMPARISONS:
            return self.compare(tree.kind, self.value(tree.parts[0]), self.value(tree.parts[1]), tree)
        return self.call(tree) if tree.kind == "call" else self.arithmetic(tree)

    def logic(self, tree: Node) -> bool:
        first, *rest = tree.parts
        if tree.kind == "in":
            wanted = self.value(first)
            return any(self.compare("==", wanted, self.value(part), part) for part in rest)
        left = _truth(self.value(first), first)
        if tree.kind == "not":
            return not left
        return left if left == (tree.kind == "or") else _truth(self.value(rest[0]), rest[0])

    def compare(self, sign: str, left: Value, right: Value, tree: Node) -> bool:
        left, right = _alike(left, right), _alike(right, left)
        if isinstance(left, Number) and isinstance(right, Number):
            less, same = left.sure < right.sure, left.sure == right.sure
            return {"<": less, "<=": less or same, ">": not (less or same), ">=": not less}.get(
                sign, same == (sign == "==")
            )
        if type(left) is not type(right) or sign not in ("==", "!="):
            raise FormulaError(_("Two things of different kinds cannot be compared so"), tree.at)
        one, two = (value.casefold() if isinstance(value, str) else value for value in (left, right))
        return (one == two) == (sign == "==")

    def call(self, tree: Node) -> Value:
        name = str(tree.value)
        if name == "if":
            return self.choice(tree)
        found = [_number(self.value(part), part) for part in tree.parts]
        if name in ("min", "max"):
            return (min if name == "min" else max)(found, key=lambda one: one.value)
        if name == "abs":
            return Number(abs(found[0].value), found[0].rooted)
        return _power(found[0], Fraction(1, 2), tree.at) if name == "sqrt" else _stepped(name, found, tree.at)

    def choice(self, tree: Node) -> Value:
        """``if(condition, then, condition, then, ..., otherwise)``."""
        *pairs, otherwise = tree.parts
        for test, then in zip(pairs[::2], pairs[1::2], strict=True):
            if _truth(self.value(test), test):
                return self.value(then)
        return self.value(otherwise)

    def arithmetic(self, tree: Node) -> Number:
        left = _number(self.value(tree.parts[0]), tree.parts[0])
        if tree.kind == "minus":
            return Number(-left.value, left.rooted)
        right = _number(self.value(tree.parts[1]), tree.parts[1])
        if tree.kind == "^":
            if right.rooted:
                raise FormulaError(_("An exponent is a whole number or a fraction"), tree.at)
            return _power(left, right.value, tree.at)
        if tree.kind == "/":
            return _made(left.value * _inverse(right, tree.at), tree.at, left, right)
        one, two = left.value, right.value
        return _made({"+": one + two, "-": one - two}.get(tree.kind, one * two), tree.at, left, right)


def _inverse(number: Number, at: int) -> Fraction:
    if number.sure == 0:
        raise FormulaError(_("Nothing is divided by 0"), at)
    return 1 / number.value


def _stepped(name: str, found: list[Number], at: int) -> Number:
    """``ceil`` and ``floor`` go up and down the line; up and down of an amount mean away from and towards zero."""
    step = found[1].value if len(found) > 1 else Fraction(1)
    if step <= 0 or any(one.rooted for one in found[1:]):
        raise FormulaError(_("A step is a number above 0"), at)
    if name == "round":
        return Number(Rounding("half_up", step).apply(found[0].sure))
    parts = found[0].sure / step
    return Number(step * (ceil(parts) if name == "ceil" else floor(parts)))


def _power(base: Number, exponent: Fraction, at: int) -> Number:
    top, degree = abs(exponent.numerator), exponent.denominator
    if max(top, degree) > LARGEST_POWER:
        raise FormulaError(_("An exponent is a fraction of numbers up to %(most)s", most=LARGEST_POWER), at)
    if max(base.value.numerator.bit_length(), base.value.denominator.bit_length()) * top > LONGEST_NUMBER:
        raise FormulaError(_("The numbers become too long"), at)
    if degree > 1 and base.value < 0:
        raise FormulaError(_("A negative number has no such power"), at)
    found = _root(base.value**top, degree)
    found = _made(found.value, at, found, base)
    return _made(_inverse(found, at), at, found) if exponent < 0 else found


def _root(number: Fraction, degree: int) -> Number:
    if degree == 1:
        return Number(number)
    top, bottom = whole_root(number.numerator, degree), whole_root(number.denominator, degree)
    if top**degree == number.numerator and bottom**degree == number.denominator:
        return Number(Fraction(top, bottom))
    return Number(Fraction(whole_root(number.numerator * WORKED**degree // number.denominator, degree), WORKED), True)  # noqa: FBT003 - a root


def whole_root(number: int, degree: int) -> int:
    """The largest integer whose ``degree``-th power is at most ``number`` (not negative)."""
    if degree == 1 or number < 2:  # noqa: PLR2004 - 0 and 1 are their own roots
        return number
    if degree == 2:  # noqa: PLR2004 - the square root has its own exact function
        return isqrt(number)
    guess = 1 << -(-number.bit_length() // degree)
    while True:
        better = ((degree - 1) * guess + number // guess ** (degree - 1)) // degree
        if better >= guess:
            return guess
        guess = better


def _alike(value: Value, other: Value) -> Value:
    """A number or a truth as the text it is written as, when it is compared with a text: ``teaching == 'yes'``."""
    if not isinstance(other, str) or isinstance(value, str):
        return value
    if isinstance(value, bool):
        yes, no = ("true", "false") if other.casefold() in ("true", "false") else ("yes", "no")
        return yes if value else no
    return value if value.rooted else plain(value.value)
