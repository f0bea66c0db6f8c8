"""The negative rows of a sheet, as they stand in the words of a motion. Pure.

    - Taken off budget line L2: EUR 9,000.00; row Less: discount for the fair
    - Taken off income, Dues: EUR 4,000.00 of EUR 40,000.00; row Less: transfer to reserves

So they are announced, fingerprinted and frozen with it. They are never counted: the line has the lowered amount.
"""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from govern.budgets.rules import marks
from govern.kernel.currency import exponent, grouped
from govern.kernel.money import parse_major

TAKEN_OFF = "- Taken off "


class Deduction(NamedTuple):
    """A negative row in minor units, without its minus. ``minor``: how much of the ``whole`` row one line bears."""

    name: str
    minor: int
    whole: int


class Lowered(NamedTuple):
    """A deduction at its place. ``line``: the code of a cost, or the name of an income, as ``side`` says."""

    side: str
    line: str
    deduction: Deduction


def join_parts(parts: Iterable[Deduction]) -> list[Deduction]:
    """Return one deduction for each row, where several payers' parts of it fall on the same line."""
    borne = Counter[tuple[str, int]]()
    for part in parts:
        borne[part.name, part.whole] += part.minor
    # Two equal rows on one line would add up to more than either.
    return [Deduction(name, minor, max(minor, whole)) for (name, whole), minor in borne.items()]


def deductions_of(lowered: Iterable[Lowered], side: str, line: str) -> list[Deduction]:
    return [each.deduction for each in lowered if (each.side, each.line) == (side, line)]


def write_lowered(words: str, lowered: Sequence[Lowered], currency: str) -> str:
    """Return the words of a motion with these rows below them."""
    if not lowered:
        return words
    return "\n".join([words, "", *(_write_row(each, currency) for each in lowered)])


def _write_row(lowered: Lowered, currency: str) -> str:
    name, minor, whole = lowered.deduction
    place = f"budget line {lowered.line}" if lowered.side == marks.COST else f"income, {lowered.line}"
    amount = f"{currency} {grouped(minor, currency)}"
    if minor != whole:
        amount += f" of {currency} {grouped(whole, currency)}"
    return f"{TAKEN_OFF}{place}: {amount}; row {name}"


def read_lowered(row: str, currency: str) -> Lowered | None:
    """Return the deduction that one row of a motion states, or None for any other row."""
    if not row.startswith(TAKEN_OFF):
        return None
    number = rf"\d{{1,3}}(?:,\d{{3}}){{0,4}}(?:\.\d{{{exponent(currency)}}})?"
    place = r"(?:budget line (?P<code>[^,:]+)|income, (?P<source>.*?))"
    amount = rf"{currency} (?P<minor>{number})(?: of {currency} (?P<whole>{number}))?"
    stated = re.fullmatch(f"{TAKEN_OFF}{place}: {amount}; row (?P<name>.+)", row.strip())
    if stated is None:
        return None
    minor = parse_major(stated["minor"].replace(",", ""), currency)
    whole = parse_major((stated["whole"] or stated["minor"]).replace(",", ""), currency)
    deduction = Deduction(stated["name"], minor, whole)
    if stated["code"]:
        return Lowered(marks.COST, stated["code"], deduction)
    return Lowered(marks.INCOME, stated["source"], deduction)


def split_lowered(words: str, currency: str) -> tuple[str, list[Lowered]]:
    """Take the deductions out of the words of a motion. Words without any stay untouched."""
    other_rows = []
    lowered = []
    for row in words.split("\n"):
        if stated := read_lowered(row, currency):
            lowered.append(stated)
        else:
            other_rows.append(row)
    if not lowered:
        return words, []
    return "\n".join(other_rows).strip(), lowered
