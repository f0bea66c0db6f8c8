"""Formulas worked out exactly, as whole numbers and fractions. Pure.

A root that is a fraction is found as one. Any other is worked out to 150 digits and marked, and whatever decides - a
comparison, ``ceil``, ``floor``, ``round``, the rounding of an amount - looks at 120 of them: no rounding error of a
root ever decides about money or a vote.
"""

from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor, isqrt
from operator import eq, ge, gt, le, lt, ne
from typing import Any

from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless, fold
from govern.tariffs.language import COMPARISONS, FormulaError, Node
from govern.tariffs.rounding import Rounding, plain
from govern.words import read_languages, words_in

WORKED = 1 << 500
SURE = 1 << 400
"""Roots are worked out in fractions of WORKED (150 digits), and decided by in fractions of SURE (120 digits)."""
_LANGUAGES = sorted(read_languages().keys() - {"other"})
"""A fact may be a number or a code, so "1", "x" and "NE" say neither yes nor no here."""
YES = tuple(word for language in _LANGUAGES for word in words_in(language, "yes_or_no", "yes"))
NO = tuple(word for language in _LANGUAGES for word in words_in(language, "yes_or_no", "no"))
TRUTHS = dict.fromkeys(YES, True) | dict.fromkeys(NO, False)
_COMPARE: dict[str, Callable[[Any, Any], object]] = {"<": lt, "<=": le, ">": gt, ">=": ge, "==": eq, "!=": ne}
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
        """Return the value by which decisions are made: that of a root without its last, uncertain digits."""
        if not self.rooted:
            return self.value
        return Fraction(round(self.value * SURE), SURE)


Value = Number | str | bool
Known = Fraction | str | bool
Lookup = Callable[[str], Known]
"""What a name stands for; raises an InputError that names the member when it is not known."""


def condition(tree: Node, lookup: Lookup) -> bool:
    """Return whether a condition holds. Raise FormulaError when the formula is no condition."""
    return _truth(_Evaluation(lookup).value(tree), tree)


def amount(tree: Node, lookup: Lookup, rounding: Rounding) -> Fraction:
    """Return the number that a formula gives. One with an inexact root in it is rounded at once by ``rounding``."""
    found = _number(_Evaluation(lookup).value(tree), tree)
    return rounding.apply(found.sure) if found.rooted else found.value


def _truth(value: Value, tree: Node) -> bool:
    if not isinstance(value, bool):
        raise FormulaError(_("This must be a condition, such as beds > 200"), tree.at)
    return value


def _number(value: Value, tree: Node) -> Number:
    if not isinstance(value, Number):
        raise FormulaError(_("This must be a number"), tree.at)
    return value


def _result(value: Fraction, at: int, *of: Number) -> Number:
    """Return the result of an operation on the numbers ``of``. It is inexact if any of them is."""
    rooted = any(operand.rooted for operand in of)
    if rooted:
        # Further digits mean nothing, and would grow with every operation.
        value = Fraction(round(value * WORKED), WORKED)
    if max(value.numerator.bit_length(), value.denominator.bit_length()) > LONGEST_NUMBER:
        raise FormulaError(_("The calculation produces numbers with too many digits"), at)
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
            known = self.lookup(str(tree.value))
            return Number(known) if isinstance(known, Fraction) else known
        if tree.kind in ("and", "or", "not", "in"):
            return self.logic(tree)
        if tree.kind in COMPARISONS:
            left, right = tree.parts
            return self.compare(tree.kind, self.value(left), self.value(right), tree)
        if tree.kind == "call":
            return self.call(tree)
        return self.arithmetic(tree)

    def logic(self, tree: Node) -> bool:
        first, *rest = tree.parts
        if tree.kind == "in":
            wanted = self.value(first)
            return any(self.compare("==", wanted, self.value(part), part) for part in rest)
        left = _truth(self.value(first), first)
        if tree.kind == "not":
            return not left
        # The right side is not read once the left decides, so it may name a figure that this member never declared.
        [second] = rest
        if tree.kind == "or":
            return left or _truth(self.value(second), second)
        return left and _truth(self.value(second), second)

    def compare(self, sign: str, left: Value, right: Value, tree: Node) -> bool:
        """Compare two numbers in any way, or two texts or truths for equality. Texts are compared without case."""
        left = _as_text_beside(left, right)
        right = _as_text_beside(right, left)
        if isinstance(left, Number) and isinstance(right, Number):
            return bool(_COMPARE[sign](left.sure, right.sure))
        if type(left) is not type(right) or sign not in ("==", "!="):
            raise FormulaError(_("Values of different kinds cannot be compared in this way"), tree.at)
        if isinstance(left, str) and isinstance(right, str):
            return bool(_COMPARE[sign](caseless(left), caseless(right)))
        return bool(_COMPARE[sign](left, right))

    def call(self, tree: Node) -> Value:
        name = str(tree.value)
        if name == "if":
            return self.choice(tree)
        arguments = [_number(self.value(part), part) for part in tree.parts]
        if name == "min":
            return min(arguments, key=lambda number: number.value)
        if name == "max":
            return max(arguments, key=lambda number: number.value)
        first = arguments[0]
        if name == "abs":
            return Number(abs(first.value), first.rooted)
        if name == "sqrt":
            return _power(first, Fraction(1, 2), tree.at)
        return _stepped(name, arguments, tree.at)

    def choice(self, tree: Node) -> Value:
        """Work out ``if(condition, then, condition, then, ..., otherwise)``."""
        *pairs, otherwise = tree.parts
        for test, then in zip(pairs[::2], pairs[1::2], strict=True):
            if _truth(self.value(test), test):
                return self.value(then)
        return self.value(otherwise)

    def arithmetic(self, tree: Node) -> Number:
        operands = [_number(self.value(part), part) for part in tree.parts]
        if tree.kind == "minus":
            [number] = operands
            return Number(-number.value, number.rooted)
        left, right = operands
        if tree.kind == "^":
            if right.rooted:
                raise FormulaError(_("An exponent must be a whole number or a fraction"), tree.at)
            return _power(left, right.value, tree.at)
        if tree.kind == "+":
            value = left.value + right.value
        elif tree.kind == "-":
            value = left.value - right.value
        elif tree.kind == "/":
            value = left.value * _inverse(right, tree.at)
        else:
            value = left.value * right.value
        return _result(value, tree.at, left, right)


def _inverse(number: Number, at: int) -> Fraction:
    if number.sure == 0:
        raise FormulaError(_("You cannot divide by 0"), at)
    return 1 / number.value


def _stepped(name: str, arguments: list[Number], at: int) -> Number:
    """Return ``round``, ``ceil`` or ``floor`` of a number, to a multiple of the step that follows it, or of 1."""
    number, *rest = arguments
    step = rest[0] if rest else Number(Fraction(1))
    if step.value <= 0 or step.rooted:
        raise FormulaError(_("The rounding step must be a number above 0"), at)
    if name == "round":
        return Number(Rounding("half_up", step.value).apply(number.sure))
    # Rounding is not used for these two: its up and down are away from and towards zero, also for negative numbers.
    steps = number.sure / step.value
    whole_steps = ceil(steps) if name == "ceil" else floor(steps)
    return Number(step.value * whole_steps)


def _power(base: Number, exponent: Fraction, at: int) -> Number:
    """Return a number to the power of a fraction, whose denominator is the degree of a root."""
    power = abs(exponent.numerator)
    degree = exponent.denominator
    if max(power, degree) > LARGEST_POWER:
        raise FormulaError(
            _("The numerator and denominator of an exponent must each be %(most)s or less", most=LARGEST_POWER), at
        )
    # The length is estimated first, because working out a number that is too long is what takes minutes.
    if max(base.value.numerator.bit_length(), base.value.denominator.bit_length()) * power > LONGEST_NUMBER:
        raise FormulaError(_("The calculation produces numbers with too many digits"), at)
    if degree > 1 and base.value < 0:
        raise FormulaError(_("A negative number cannot be raised to that power"), at)
    root = _root(base.value**power, degree)
    result = _result(root.value, at, root, base)
    if exponent < 0:
        return _result(_inverse(result, at), at, result)
    return result


def _root(number: Fraction, degree: int) -> Number:
    """Return a root exactly where it is a fraction, and otherwise to 150 digits, marked as inexact."""
    if degree == 1:
        return Number(number)
    top = whole_root(number.numerator, degree)
    bottom = whole_root(number.denominator, degree)
    if top**degree == number.numerator and bottom**degree == number.denominator:
        return Number(Fraction(top, bottom))
    scaled = number.numerator * WORKED**degree // number.denominator
    return Number(Fraction(whole_root(scaled, degree), WORKED), rooted=True)


def whole_root(number: int, degree: int) -> int:
    """Return the largest integer whose ``degree``-th power is at most ``number``, which is not negative."""
    if degree == 1 or number < 2:  # noqa: PLR2004 - 0 and 1 are their own roots
        return number
    if degree == 2:  # noqa: PLR2004 - the square root has its own exact function
        return isqrt(number)
    # Newton's method, from a power of two that is too large: the guesses fall until they reach the root.
    guess = 1 << -(-number.bit_length() // degree)
    while True:
        better = ((degree - 1) * guess + number // guess ** (degree - 1)) // degree
        if better >= guess:
            return guess
        guess = better


def _as_text_beside(value: Value, other: Value) -> Value:
    """Return a number or a truth as its text where it is compared with a text, as in ``teaching == 'yes'``."""
    if not isinstance(other, str) or isinstance(value, str):
        return value
    if isinstance(value, bool):
        if TRUTHS.get(fold(other)) is value:
            return other
        return "yes" if value else "no"
    return value if value.rooted else plain(value.value)
