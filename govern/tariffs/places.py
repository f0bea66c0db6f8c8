"""A JSON document, its numbers and formulas, and what is wrong with them at which place. Pure.

Names are forgiving: ``perUnit``, ``per-unit`` and ``Per unit`` are ``per_unit``.
"""

import json
import re
from fractions import Fraction
from operator import add, mul, sub
from typing import Any

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.language import FormulaError, Node, parse
from govern.tariffs.model import Formula
from govern.tariffs.rounding import plain

LONGEST_FILE = 1_000_000
LONGEST_DECIMAL = 40
GROUPED = re.compile(
    r"(?:[A-Z]{3}|[€£$])?\s*(\d{1,3}(?:[,_ \u00a0]\d{3})+(?:\.\d+)?|\d+(?:\.\d+)?)\s*(?:[A-Z]{3}|[€£$])?"
)


def names_of_count(unit: str) -> set[str]:
    """Return the names by which a tariff may read what a category counts: "bed" is both ``bed`` and ``beds``."""
    own = slug(unit)
    if not own:
        return {"units"}
    return {"units", own, f"{own}s", own.removesuffix("s")}


def slug(text: str) -> str:
    """Return a name as keys, columns and units are compared: ``per_unit`` for ``perUnit`` and ``Per unit``."""
    spaced = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", text.strip())
    return re.sub(r"\W+", "_", spaced).strip("_").lower()


def load(text: str) -> Any:
    """Return a JSON document with its decimals as exact fractions. Refuse repeated names, and name a faulty line."""
    if len(text) > LONGEST_FILE:
        raise InputError(
            _("A fee scale file must be no longer than %(longest_file)s characters.", longest_file=LONGEST_FILE)
        )
    try:
        return json.loads(text, parse_float=_decimal, parse_constant=_no_number, object_pairs_hook=_once)
    except json.JSONDecodeError as fault:
        raise InputError(
            _(
                "Line %(lineno)s, column %(colno)s: the JSON is not valid (%(msg)s).",
                lineno=fault.lineno,
                colno=fault.colno,
                msg=fault.msg,
            )
        ) from None
    except (RecursionError, ValueError) as fault:
        raise InputError(_("This cannot be read as JSON: %(fault)s", fault=fault)) from None


def _decimal(text: str) -> Fraction:
    if len(text) > LONGEST_DECIMAL or "e" in text.lower():
        raise InputError(
            _("%(text)s is too long or contains an exponent. Write it as a plain number.", text=text[:LONGEST_DECIMAL])
        )
    return Fraction(text)


def _no_number(text: str) -> Any:
    raise InputError(_("%(text)s is not a number.", text=text))


def _once(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for key, value in pairs:
        if key in found:
            raise InputError(_("The name %(key)s appears twice in one object.", key=repr(key)))
        found[key] = value
    return found


class Faults:
    """Everything found wrong, each with its place."""

    def __init__(self, *, adopted: bool = False) -> None:
        """Begin without any. ``adopted`` says that the tariff is in the books already."""
        self.found: list[str] = []
        self.adopted = adopted

    def add(self, place: str, message: str) -> None:
        self.found.append(f"{place or 'tariff'}: {message}")

    def stop(self) -> None:
        """Raise InputError if there are any."""
        if self.found:
            raise InputError(self.found)


def read_formula(value: Any, place: str, faults: Faults) -> Formula:
    """Return a number or a formula. For anything else note a fault, and return 0 so that reading can go on."""
    if isinstance(value, int | Fraction) and not isinstance(value, bool):
        number = Fraction(value)
        return Formula(plain(number), Node("number", 0, number), number)
    if not isinstance(value, str):
        faults.add(place, _("a number or a formula is expected, not %(value)s", value=short(value)))
        return ZERO
    text = value
    if grouped := GROUPED.fullmatch(value.strip()):
        # An amount may be copied from the by-laws as it is printed there, such as "EUR 1,200".
        text = re.sub(r"[,_ \u00a0]", "", grouped.group(1))
    try:
        tree = parse(text)
    except FormulaError as fault:
        faults.add(place, f"{value!r}: {fault}")
        return ZERO
    return Formula(value.strip(), tree, _constant(tree))


def _constant(tree: Node) -> Fraction | None:
    """Return the value of numbers that are combined by + - * / only, or None for any other formula."""
    if tree.kind == "number" and isinstance(tree.value, Fraction):
        return tree.value
    if tree.kind not in ("minus", "+", "-", "*", "/"):
        return None
    operands = []
    for part in tree.parts:
        operand = _constant(part)
        if operand is None:
            return None
        operands.append(operand)
    if tree.kind == "minus":
        return -operands[0]
    left, right = operands
    if tree.kind == "/":
        # A division by 0 is reported when the formula is worked out.
        return left / right if right else None
    value: Fraction = {"+": add, "-": sub, "*": mul}[tree.kind](left, right)
    return value


ZERO = Formula("0", Node("number", 0, Fraction(0)), Fraction(0))


def short(value: Any) -> str:
    """Return a value as a fault quotes it."""
    if isinstance(value, Fraction):
        text = plain(value)
    else:
        text = json.dumps(value, default=str, ensure_ascii=False)
    if len(text) >= LONGEST_DECIMAL:
        return f"{text[:LONGEST_DECIMAL]}..."
    return text
