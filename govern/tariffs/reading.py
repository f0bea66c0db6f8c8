"""A tariff file (govern-tariff/1) to a Tariff: all that cannot work is refused at once, each with its place. Pure.

`aliases` brings the file into its strict form and says of every key what its value is; `parts` makes objects of them.
"""

import re
from calendar import monthrange
from collections.abc import Mapping
from datetime import date
from fractions import Fraction
from typing import Any

from govern.kernel.currency import exponent
from govern.kernel.messages import gettext as _
from govern.tariffs.aliases import KEYS, LEAP_YEAR, WORDS, kind_of, strict
from govern.tariffs.model import FORMAT, Formula, Joining, Tariff, Unit, YearDay
from govern.tariffs.parts import BUILD, Row, tariff_of
from govern.tariffs.places import Faults, load, read_formula, short, slug
from govern.tariffs.rounding import Rounding, plain

MONEY_WORDS = ("turnover", "revenue", "budget", "income", "sales", "payroll", "fte", "assets", "contribution")
MONEY_MOST = Fraction(10**15)
MANY = ("staff", "personnel")
"""Words that name many already."""
LONGEST_CODE = 3
YEAR_DAY = re.compile(r"(\d{1,2})-(\d{1,2})")


def read_tariff(source: str | Mapping[str, Any], *, adopted: bool = False) -> Tariff:
    """The tariff of a JSON text or of a document already loaded; InputError with every fault and its place.

    ``adopted``: it is in the books, so a fixed part that older versions took as null goes on charging nothing.
    """
    faults = Faults(adopted=adopted)
    document = strict(load(source) if isinstance(source, str) else source, faults=faults)
    if document.get("format") != FORMAT:
        found = repr(document.get("format", ""))
        faults.add("format", _("%(format)s is expected, not %(found)s", format=repr(FORMAT), found=found))
    currency = str(document.get("currency", "EUR")).strip().upper()
    if len(currency) != LONGEST_CODE or not currency.isalpha():
        faults.add("currency", _("three letters such as EUR are expected, not %(value)s", value=short(currency)))
    step = Fraction(1, 10 ** exponent(currency))
    row = _Reader(faults, step).row(document, "tariff", "")
    row["currency"] = currency
    row["units"] = {slug(name): _unit(name, one) for name, one in row.get("units", {}).items()}
    row["attributes"] = {slug(name): one.get("default", "") for name, one in row.get("attributes", {}).items()}
    made = tariff_of(row, Rounding("half_up", step), faults)
    faults.stop()
    return made


class _Reader:
    """Values of the strict form, each by its kind; what cannot be meant is left out, with a fault that says so."""

    def __init__(self, faults: Faults, step: Fraction) -> None:
        """``step``: the minor unit, the least that is rounded to."""
        self.faults, self.step = faults, step

    def row(self, value: Mapping[str, Any], kind: str, place: str) -> Row:
        """The values of an object under the names of its keys."""
        found = {}
        for name, words in KEYS[kind].items():
            if value.get(name) is not None:
                one = self.value(value[name], words.split()[0], f"{place}.{name}" if place else name)
                if one is not None:
                    found[name] = one
        return found

    def value(self, value: Any, kind: str, place: str) -> Any:  # noqa: PLR0911 - one for each kind of kinds
        """A value of ``kind``; None, and a fault, when it is none."""
        if kind[0] == "[":
            return tuple(self.value(row, kind[1:-1], f"{place}[{number}]") for number, row in enumerate(value, 1))
        if kind[0] == "{":
            return {name: self.value(one, kind[1:-1], f"{place}.{name}") for name, one in value.items()}
        kind = f"part.{kind_of(value)}" if kind == "component" else kind
        if kind in KEYS and value is False:
            return Joining() if kind == "joining" else None
        if kind in KEYS and isinstance(value, Mapping):
            row = self.row(value, kind, place)
            if kind == "rounding":
                return self.rounding(row, place)
            return BUILD[kind](row, place, self.faults) if kind in BUILD else row
        if kind == "match":
            return {name: frozenset(one.casefold() for one in listed) for name, listed in value.items()}
        found = self.number(value, kind, place) if kind in NUMBERS else self.single(value, kind)
        if found is None:
            self.faults.add(place, _("%(wanted)s is expected, not %(value)s", wanted=_wanted(kind), value=short(value)))
        return found

    def number(self, value: Any, kind: str, place: str) -> Formula | Fraction | None:
        """A formula, or a plain number (1 for one that cannot be read); a share is one from 0 to 1."""
        faulty = len(self.faults.found)
        formula = read_formula(value, place, self.faults)
        if kind == "formula":
            return formula
        if len(self.faults.found) > faulty:
            return Fraction(1)
        number = formula.number
        return None if number is None or (kind == "share" and not 0 <= number <= 1) else number

    def single(self, value: Any, kind: str) -> Any:
        """A text, a truth, a day, a whole number, or one of a few words; None when it is none."""
        if kind in WORDS:
            known = list(WORDS[kind].values())
            return value if value in known and type(value) is type(known[0]) else None
        if kind == "text":
            return str(value).strip() if isinstance(value, str | int) and not isinstance(value, bool) else None
        if kind == "date":
            year = isinstance(value, int) and not isinstance(value, bool)
            try:
                return date(value, 1, 1) if year else date.fromisoformat(str(value))
            except (ValueError, OverflowError):
                return None
        if kind == "day":
            return _year_day(str(value))
        least, _dash, most = kind.partition("-")
        whole = isinstance(value, int) and not isinstance(value, bool) and int(least) <= value <= int(most)
        return value if whole else None

    def rounding(self, row: Row, place: str) -> Rounding | None:
        """To whole minor units at least."""
        to = row.get("to", self.step)
        if to > 0 and (to / self.step).denominator == 1:
            return Rounding(row.get("mode", "half_up"), to)
        self.faults.add(place, _("a multiple of %(step)s is expected, not %(value)s", step=plain(self.step), value=to))
        return None


NUMBERS = ("formula", "number", "percent", "share")


def _wanted(kind: str) -> str:
    if kind in WORDS and kind not in ("flag", "share"):
        return _("one of %(words)s", words=", ".join(dict.fromkeys(WORDS[kind].values())))
    least, dash, most = kind.partition("-")
    return _("a whole number from %(least)s to %(most)s", least=least, most=most) if dash else WANTED[kind]


WANTED = {
    "text": _("a text"),
    "flag": _("true or false"),
    "share": _('a share from 0 to 1, such as "1/2"'),
    "number": _("a number"),
    "percent": _("a plain number such as 10 or 0.05"),
    "date": _("a date such as 2026-01-31"),
    "day": _('a day such as "07-01" or "1 July"'),
}


def _year_day(text: str) -> YearDay | None:
    found = YEAR_DAY.fullmatch(text)
    month, day = (int(found[1]), int(found[2])) if found else (0, 0)
    return YearDay(month, day) if 1 <= month <= 12 and 1 <= day <= monthrange(LEAP_YEAR, month)[1] else None  # noqa: PLR2004


def unit_called(name: str) -> Unit:
    """A unit nobody described: whole numbers, or any number for money such as turnover."""
    key, money = slug(name), any(word in slug(name) for word in MONEY_WORDS)
    words = key.replace("_", " ")
    label = words if money or not words.endswith("s") or words.endswith("ss") else words[:-1]
    plural = words if money or words.endswith(("s", *MANY)) else f"{words}s"
    return Unit(key, label, plural, money, most=MONEY_MOST if money else Fraction(10**9))


def _unit(name: str, row: Row) -> Unit:
    known = unit_called(name)
    label = row.get("label", known.label)
    plural = known.plural if label == known.label else " or ".join(f"{part}s" for part in label.split(" or "))
    return Unit(
        known.name,
        label,
        row.get("plural", plural),
        row.get("fractions", known.fractions),
        row.get("least", known.least),
        row.get("most", known.most),
        row.get("default"),
    )
