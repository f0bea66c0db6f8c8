"""A member as a tariff reads it: its category, its days, and what it declared, with every impossible figure refused.

A missing figure stops the run and names the member: nobody is billed a guess. Real files write -999 for unknown. Pure.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless, fold
from govern.tariffs.exact import TRUTHS, Known
from govern.tariffs.model import Match, Tariff, Unit
from govern.tariffs.places import slug
from govern.tariffs.reading import unit_of
from govern.tariffs.rounding import figure, plain

UNKNOWN = frozenset({"", "-", "\u2013", "?", "na", "n/a", "none", "null", "unknown", "-999", "-9999", "nan"})
NUMBER = re.compile(r"-?(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?")
_GROUPED = re.compile(r"\d{1,3}(?:[\s'\u2019]\d{3})+|\d{1,2}(?:,\d\d)+,\d{3}")
"""1 250, 1'250 and the lakh of 1,25,000: whole numbers to every reader."""
POINTS = re.compile(r"[1-9]\d{0,2}(?:\.\d{3})+")
"""12.000 is twelve to some and twelve thousand to others."""
COMMA = re.compile(r"-?\d[\d.]*,\d+")
"""1.234,50 is a number to its writer, and here only as an amount of money."""
CONTINENTAL = re.compile(r"[1-9]\d{0,2}(?:\.\d{3}){2,}|(?:\d+|[1-9]\d{0,2}(?:[.\s]\d{3})+),\d\d?")
"""10.000.000 and 1.234,50: as amounts of money they can be read in one way only."""
LONGEST_NUMBER = 40
FLAGS = frozenset({"start_up", "public_body"})
FOUNDED = "founded"
WHERE = _("Record it, then try again.")
WHERE_WRONG = _("Correct it, then try again.")
CALCULATED = frozenset(
    {
        "year",
        "age",
        "nth",
        "annual_fee",
        "member_years",
        "joined_year",
        "category",
        "class",
        "code",
        "name",
        "paid",
        "fee",
    }
)
"""Names that need no column: counted from the days of the member, or known from the run."""


class MissingFigureError(InputError):
    """A figure or fact that a member has not declared; ``key`` names it."""

    def __init__(self, key: str, message: str) -> None:
        """Keep the ``key`` of what is missing beside the message for the reader."""
        super().__init__(message)
        self.key = key


def ungrouped(text: str) -> str:
    """Return the digits of a whole number that is grouped as only thousands can be; any other text as it is."""
    return re.sub(r"\D", "", text) if _GROUPED.fullmatch(text) else text


def with_decimal_point(text: str) -> str:
    """Rewrite a number that has a decimal comma, or points between its thousands: "1234.50" for "1.234,50"."""
    return re.sub(r"[.\s]", "", text).replace(",", ".")


@dataclass(frozen=True, slots=True)
class Earlier:
    """A member's category and class (``kind``) before the day ``until_on``, and the ``facts`` that were different."""

    until_on: date
    category: tuple[str, ...]
    kind: str
    facts: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Payer:
    """What a fee is computed from. ``facts``: declared figures and attributes as text, by column name.

    ``category``: every word that names it (code and name); the first is shown.
    """

    code: str
    name: str
    category: tuple[str, ...] = ()
    kind: str = ""
    joined_on: date | None = None
    left_on: date | None = None
    founded_on: date | None = None
    facts: Mapping[str, str] = field(default_factory=dict)
    member_id: int = 0
    away: tuple[date, date] | None = None
    """The first day outside the cluster and the day of coming back. Only a tariff that is not yearly reads it."""
    earlier: tuple[Earlier, ...] = ()
    """What it was before each change of the year, oldest first. A yearly tariff does not read this either."""

    def as_on(self, day: date) -> Payer:
        """Return the member as it was on a day, as if it had been so all year."""
        for earlier in self.earlier:
            if day < earlier.until_on:
                facts = {**self.facts, **earlier.facts}
                return replace(self, category=earlier.category, kind=earlier.kind, facts=facts, earlier=())
        return replace(self, earlier=()) if self.earlier else self

    @property
    def changed_on(self) -> list[date]:
        """Return the days on which its category or a figure changed while it was a member."""
        return [earlier.until_on for earlier in self.earlier if earlier.until_on > (self.joined_on or date.min)]

    @property
    def who(self) -> str:
        """Return how faults name the member."""
        return f"{self.code} {self.name}".strip()


class Facts:
    """Names in formulas, for one member and year: what each stands for, or an InputError that says what is missing."""

    def __init__(self, tariff: Tariff, payer: Payer, year: int, on: date | None = None) -> None:
        """Reckon ages ``on`` that day; without one, on the first day of the year or the day of joining in it."""
        start = first_day(tariff, year)
        self.tariff = tariff
        self.payer = payer
        self.year = year
        self.on = on or max(start, payer.joined_on or start)
        self.extra: dict[str, Known] = {}

    def __call__(self, name: str) -> Known:
        """Return what a name stands for. A declared column goes before what would be calculated under that name."""
        key = slug(name)
        if key in self.extra:
            return self.extra[key]
        if key in self.payer.facts or key not in CALCULATED:
            return self.declared(key)
        return self.calculated(key)

    def unit(self, key: str) -> Unit:
        return unit_of(self.tariff, key)

    def declared(self, key: str) -> Known:
        """Return a declared figure or attribute, or its default. Refuse one that is missing, unclear or impossible."""
        text = ungrouped(self.payer.facts.get(key, "").strip())
        if text.casefold() in UNKNOWN:
            default = self._default(key)
            if default is None:
                raise MissingFigureError(key, self.missing(key, text))
            text = default
        is_attribute = key in self.tariff.attributes
        is_amount = self.unit(key).is_amount and not is_attribute
        if is_amount and CONTINENTAL.fullmatch(text):
            text = with_decimal_point(text)
        # "12.000" is twelve to some and twelve thousand to others. Of money or whole things, neither is guessed.
        if POINTS.fullmatch(text) and not is_attribute and (is_amount or not self.unit(key).fractions):
            values = {"text": repr(text), "units": self.unit(key).plural, "year": self.year, "remedy": WHERE_WRONG}
            raise InputError(
                _(
                    "The figure for %(units)s in %(year)s is ambiguous: %(text)s could be read in two ways. %(remedy)s",
                    **values,
                )
            )
        if NUMBER.fullmatch(text) and len(text) <= LONGEST_NUMBER:
            return self.possible(key, Fraction(text.replace(",", "")))
        # A number with a decimal comma must not pass as a text, which would silently fail every comparison.
        if key in self.tariff.units or (COMMA.fullmatch(text) and not is_attribute):
            raise self.no_count(key, text)
        return TRUTHS.get(fold(text), text)

    def _default(self, key: str) -> str | None:
        """Return what counts for a member that has not declared a figure or an attribute, or None."""
        if unit := self.tariff.units.get(key):
            return unit.default
        return self._default_attribute(key) or None

    def _default_attribute(self, key: str) -> str:
        if default := self.tariff.attributes.get(key):
            return default
        return "no" if key in FLAGS else ""

    def no_count(self, key: str, text: Known) -> InputError:
        values = {"text": repr(text), "units": self.unit(key).plural, "year": self.year, "remedy": WHERE}
        return InputError(_("%(text)s is not a valid number of %(units)s for %(year)s. %(remedy)s", **values))

    def missing(self, key: str, text: str) -> str:
        """Return the fault for a figure that is not declared. Real lists write -999 for unknown, and it says so."""
        if key in self.tariff.attributes:
            sentence = _("the figure for %(what)s in %(year)s is missing", what=key.replace("_", " "), year=self.year)
        else:
            sentence = _("no number of %(units)s for %(year)s", units=self.unit(key).plural, year=self.year)
        if text.startswith("-9"):
            sentence = _("%(fault)s (%(text)s means unknown)", fault=sentence, text=text)
        return _("%(happened)s. %(todo)s", happened=sentence, todo=WHERE)

    def possible(self, key: str, number: Fraction) -> Fraction:
        """Return a declared number, or refuse it where nobody can have so many."""
        if key in self.tariff.attributes:
            return number
        unit = self.unit(key)
        if number.denominator != 1 and not unit.fractions:
            raise InputError(self.whole_only(key, number))
        if not unit.least <= number <= unit.most:
            what = unit.label if number == 1 else unit.plural
            values = {"number": figure(number), "what": what, "year": self.year, "remedy": WHERE_WRONG}
            raise InputError(
                _(
                    "The figure for %(year)s (%(number)s %(what)s) is outside the permitted range of %(least)s to "
                    "%(most)s. %(remedy)s",
                    least=figure(unit.least),
                    most=figure(unit.most),
                    **values,
                )
            )
        return number

    def whole_only(self, key: str, number: Fraction) -> str:
        """Return the fault for a fraction of something that is counted whole."""
        values = {"count": plain(number), "units": self.unit(key).plural, "year": self.year, "unit": key}
        return _(
            '%(count)s %(units)s for %(year)s is not a whole number. Correct it, or allow "fractions" for the unit '
            "%(unit)s in the fee scale.",
            **values,
        )

    def counted(self, key: str) -> None:
        """Refuse a figure that is used as a count and is no number, or is a fraction of something counted whole."""
        if key in self.extra or (key in CALCULATED and key not in self.payer.facts):
            return
        number = self.declared(key)
        if not isinstance(number, Fraction):
            raise self.no_count(key, number)
        if number.denominator != 1 and not self.unit(key).fractions:
            raise InputError(self.whole_only(key, number))

    def calculated(self, key: str) -> Known:
        """Return what follows from the register and from the year, and needs no declaring."""
        payer = self.payer
        texts = {
            "category": payer.category[0] if payer.category else "",
            "class": payer.kind,
            "code": payer.code,
            "name": payer.name,
        }
        if key in texts:
            return texts[key]
        if key == "year":
            return Fraction(self.year)
        return self.age() if key == "age" else self.membership(key)

    def age(self) -> Fraction:
        """Return the full years since the member was founded."""
        if self.payer.founded_on is None:
            fault = _(
                "the founding date is missing, and is needed to work out the member's age in %(year)s. %(remedy)s",
                year=self.year,
                remedy=WHERE,
            )
            raise MissingFigureError(FOUNDED, fault)
        return Fraction(full_years(self.payer.founded_on, self.on))

    def membership(self, key: str) -> Fraction:
        """Return a figure that follows from the day of joining."""
        payer = self.payer
        if payer.joined_on is None:
            raise InputError(
                _("the joining date is missing, and is needed for %(year)s. %(remedy)s", year=self.year, remedy=WHERE)
            )
        joined = fiscal_year(payer.joined_on, self.tariff)
        if key == "joined_year":
            return Fraction(joined)
        if key == "member_years":
            return Fraction(full_years(payer.joined_on, self.on))
        if key in ("nth", "annual_fee"):
            return Fraction(self.year - joined + 1)
        raise InputError(_("%(key)s is not recognised here. %(remedy)s", key=key, remedy=WHERE))

    def matches(self, match: Match) -> bool:
        """Return whether every attribute of ``match`` has one of its values. Its condition is not looked at."""
        return all(self._one_of(key, wanted) for key, wanted in match.values.items())

    def _one_of(self, key: str, wanted: frozenset[str]) -> bool:
        """Return whether the member's value of an attribute is among the wanted ones."""
        wanted = frozenset(map(caseless, wanted))
        if key == "category":
            return any(caseless(name) in wanted for name in self.payer.category)
        from_register = {"class": self.payer.kind, "code": self.payer.code, "name": self.payer.name}
        if key in from_register:
            return caseless(from_register[key]) in wanted
        text = caseless(self.payer.facts.get(key, "").strip() or self._default_attribute(key))
        if text in wanted:
            return True
        truth = TRUTHS.get(fold(text))
        if truth is None:
            return False
        # A member's "true" or "sí" matches the tariff's "yes".
        return any(TRUTHS.get(fold(word)) is truth for word in wanted)


def full_years(since: date, on: date) -> int:
    """Return the number of birthdays between two days."""
    years = on.year - since.year
    if (on.month, on.day) < (since.month, since.day):
        years -= 1
    return years


def first_day(tariff: Tariff, year: int) -> date:
    return tariff.year_start.in_year(year)


def fiscal_year(day: date, tariff: Tariff) -> int:
    """Return the fiscal year of a day. It has the number of the calendar year in which it begins."""
    if day < first_day(tariff, day.year):
        return day.year - 1
    return day.year
