"""A tariff file (govern-tariff/1) to a Tariff: all that cannot work is refused at once, each with its place. Pure.

`aliases` brings the file into its strict form and says of every key what its value is; `parts` makes objects of them.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from fractions import Fraction
from typing import Any

from govern.kernel.currency import exponent
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.tariffs.aliases import KEYS, LEAP_YEAR, WORDS, kind_of, strict
from govern.tariffs.limits import highest_limits
from govern.tariffs.model import FORMAT, Formula, Joining, Tariff, Unit, YearDay
from govern.tariffs.parts import BUILD, PERCENT, Row, tariff_of
from govern.tariffs.places import Faults, load, read_formula, short, slug
from govern.tariffs.rounding import Rounding, plain
from govern.words import any_of, words_of

MONEY_WORDS = re.compile(any_of(words_of("member_lists")["turnover"] | words_of("member_lists")["money"]))
MONEY_MOST = Fraction(10**15)
MILLION = 1_000_000
"""A figure with limits from here on is read like an amount, whatever it is called."""
MANY = ("staff", "personnel")
"""Words that name many already."""
LONGEST_CODE = 3
YEAR_DAY = re.compile(r"(\d{1,2})-(\d{1,2})")
PERCENTAGE = re.compile(r"[-+\d.\s]+%\s*")
SUMS = {
    "rule": ("floor", "cap"),
    "part.fixed": ("fixed",),
    **dict.fromkeys(("step", "relief", "start_up", "joining", "early"), ("amount",)),
}
"""By object, the keys that hold a sum of money. A price per unit is none: it may well be 0.1% of a turnover."""


def read_tariff(source: str | Mapping[str, Any], *, adopted: bool = False) -> Tariff:
    """Return the tariff of a JSON text or of a loaded document. Raise InputError with every fault and its place.

    ``adopted``: it is in the books, so it goes on charging what older versions made of it: nothing for a fixed part
    of null, and 0.05 percent for a "percent" of "5%".
    """
    faults = Faults(adopted=adopted)
    document = strict(load(source) if isinstance(source, str) else source, faults=faults)
    if document.get("format") != FORMAT:
        found = repr(document.get("format", ""))
        faults.add("format", _("%(wanted)s is expected, not %(value)s", wanted=repr(FORMAT), value=found))
    currency = str(document.get("currency", "EUR")).strip().upper()
    if len(currency) != LONGEST_CODE or not currency.isalpha():
        faults.add("currency", _("use a three-letter code such as EUR, not %(value)s", value=short(currency)))
    step = Fraction(1, 10 ** exponent(currency))
    row = _Reader(faults, step).row(document, "tariff", "")
    row["currency"] = currency
    described = {slug(name): unit for name, unit in row.get("units", {}).items()}
    row["units"] = {}
    row["attributes"] = {slug(name): terms.get("default", "") for name, terms in row.get("attributes", {}).items()}
    made = tariff_of(row, Rounding("half_up", step), faults)
    faults.stop()
    limits = highest_limits(made)
    units = {name: _unit(name, unit, limits.get(name, 0)) for name, unit in described.items()}
    return replace(made, units=units, limits=limits)


class _Reader:
    """Values of the strict form, each by its kind; what cannot be meant is left out, with a fault that says so."""

    def __init__(self, faults: Faults, step: Fraction) -> None:
        """Take ``step`` as the minor unit, the least that can be rounded to."""
        self.faults = faults
        self.step = step

    def row(self, value: Mapping[str, Any], kind: str, place: str) -> Row:
        """Return the values of an object under the names of its keys, without those that are missing or faulty."""
        row = {}
        for name, words in KEYS[kind].items():
            if value.get(name) is None:
                continue
            inner_kind, *_other_names = words.split()
            inner_place = f"{place}.{name}" if place else name
            self.check_percent_sign(value[name], kind, name, inner_place)
            inner = self.value(value[name], inner_kind, inner_place)
            if inner is not None:
                row[name] = inner
        return row

    def check_percent_sign(self, value: Any, kind: str, name: str, place: str) -> None:
        """Refuse a "5%" that would be taken for 0.05 percent, or for 5 cents.

        It cannot be given another meaning: the same text must charge the same before and after its adoption.
        """
        if self.faults.adopted or not isinstance(value, str):
            return
        if name in PERCENT and "%" in value:
            self.faults.add(place, _("write %(value)s without the percent sign", value=short(value)))
        elif name in SUMS.get(kind, ()) and PERCENTAGE.fullmatch(value):
            self.faults.add(place, _("an amount is expected, not the percentage %(value)s", value=short(value)))

    def value(self, value: Any, kind: str, place: str) -> Any:
        """Return a value of a kind as KEYS names it; or None, with a fault, when it is not of that kind."""
        if kind.startswith("["):
            return tuple(self.value(row, kind[1:-1], f"{place}[{number}]") for number, row in enumerate(value, 1))
        if kind.startswith("{"):
            return {name: self.value(inner, kind[1:-1], f"{place}.{name}") for name, inner in value.items()}
        if kind == "component":
            kind = f"part.{kind_of(value)}"
        if kind in KEYS and value is False:
            # An empty joining fee overrides that of the tariff, which None would not.
            return Joining() if kind == "joining" else None
        if kind in KEYS and isinstance(value, Mapping):
            row = self.row(value, kind, place)
            if kind == "rounding":
                return self.rounding(row, place)
            if kind in BUILD:
                return BUILD[kind](row, place, self.faults)
            return row
        if kind == "match":
            return {name: frozenset(map(str.casefold, words)) for name, words in value.items()}
        if kind in NUMBERS:
            read = self.number(value, kind, place)
        else:
            read = self.single(value, kind)
        if read is None:
            self.faults.add(place, _("%(wanted)s is expected, not %(value)s", wanted=_wanted(kind), value=short(value)))
        return read

    def number(self, value: Any, kind: str, place: str) -> Formula | Fraction | None:
        """Return a formula where one may stand, or else a plain number, or None. A share lies from 0 to 1."""
        faults_before = len(self.faults.found)
        formula = read_formula(value, place, self.faults)
        if kind == "formula":
            return formula
        if len(self.faults.found) > faults_before:
            # The fault is noted already. A harmless 1 keeps it from causing further ones.
            return Fraction(1)
        if formula.number is None:
            return None
        if kind == "share" and not 0 <= formula.number <= 1:
            return None
        return formula.number

    def single(self, value: Any, kind: str) -> Any:
        """Return a text, a truth, a day, a whole number or one of a few words; or None when it is not of that kind."""
        # Python counts True as the integer 1, so types are checked as well as values.
        is_integer = isinstance(value, int) and not isinstance(value, bool)
        if kind in WORDS:
            known = list(WORDS[kind].values())
            is_known = value in known and type(value) is type(known[0])
            return value if is_known else None
        if kind == "text":
            is_text = is_integer or isinstance(value, str)
            return str(value).strip() if is_text else None
        if kind == "date":
            try:
                if is_integer:
                    return date(value, 1, 1)
                return date.fromisoformat(str(value))
            except ValueError, OverflowError:
                return None
        if kind == "day":
            return year_day(str(value))
        # Every other kind is a range of whole numbers, such as "1-100".
        least, _dash, most = kind.partition("-")
        if is_integer and int(least) <= value <= int(most):
            return value
        return None

    def rounding(self, row: Row, place: str) -> Rounding | None:
        """Return a rounding, whose step must be a whole number of minor units."""
        to = row.get("to", self.step)
        if to > 0 and (to / self.step).denominator == 1:
            return Rounding(row.get("mode", "half_up"), to)
        self.faults.add(place, _("a multiple of %(step)s is expected, not %(value)s", step=plain(self.step), value=to))
        return None


NUMBERS = ("formula", "number", "percent", "share")


def _wanted(kind: str) -> str:
    """Return what a value of this kind has to be, in the words of a fault."""
    if kind in WANTED:
        return WANTED[kind]
    if kind in WORDS:
        return _("one of %(words)s", words=", ".join(dict.fromkeys(WORDS[kind].values())))
    least, _dash, most = kind.partition("-")
    return _("a whole number from %(least)s to %(most)s", least=least, most=most)


WANTED = {
    "text": _("some text"),
    "flag": _("true or false"),
    "share": _('a share from 0 to 1, such as "1/2"'),
    "number": _("a number"),
    "percent": _("a plain number such as 10 or 0.05"),
    "date": _("a date such as 2026-01-31"),
    "day": _('a day such as "07-01" or "1 July"'),
}


def year_day(text: str) -> YearDay | None:
    """Return the day of every year that "MM-DD" names, or None. 29 February is one."""
    match = YEAR_DAY.fullmatch(text)
    if match is None:
        return None
    month, day = map(int, match.groups())
    try:
        date(LEAP_YEAR, month, day)
    except ValueError:
        return None
    return YearDay(month, day)


def is_money(name: str) -> bool:
    """Return whether a unit is, by its name, an amount such as a turnover, and no count."""
    return MONEY_WORDS.search(slug(fold(name)).replace("_", " ")) is not None


def unit_of(tariff: Tariff, key: str) -> Unit:
    """Return a unit of the tariff, whether it describes it or only uses it."""
    return tariff.units.get(key) or unit_called(key, tariff.limits.get(key, 0))


def unit_called(name: str, limit: Fraction | int = 0) -> Unit:
    """Return a unit that the tariff does not describe, by its English name and the highest ``limit`` set for it."""
    key = slug(name)
    words = key.replace("_", " ")
    is_amount = is_money(key) or limit >= MILLION
    if is_amount or "fte" in key:
        return Unit(name=key, label=words, plural=words, fractions=True, most=MONEY_MOST, is_amount=is_amount)
    singular = words
    if words.endswith("s") and not words.endswith("ss"):
        singular = words.removesuffix("s")
    plural = words
    if not words.endswith(("s", *MANY)):
        plural = f"{words}s"
    return Unit(name=key, label=singular, plural=plural, fractions=False, most=Fraction(10**9))


def _unit(name: str, row: Row, limit: Fraction | int) -> Unit:
    """Return a unit as the tariff describes it, with what its name suggests for the rest."""
    usual = unit_called(name, limit)
    most = row.get("most", usual.most)
    if most == MILLION <= limit:
        # Plain scales give every unit this maximum, and their copies keep it when they get higher bands.
        most = usual.most
    label = row.get("label", usual.label)
    plural = usual.plural
    if label != usual.label:
        # "bed or place" becomes "beds or places".
        plural = " or ".join(f"{word}s" for word in label.split(" or "))
    return Unit(
        name=usual.name,
        label=label,
        plural=row.get("plural", plural),
        fractions=row.get("fractions", usual.fractions),
        least=row.get("least", usual.least),
        most=most,
        is_amount=usual.is_amount,
        default=row.get("default"),
    )
