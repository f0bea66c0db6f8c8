"""A member as a tariff reads it: its category, its days, and what it declared, with every impossible figure refused.

A missing figure stops the run and names the member: nobody is billed a guess. Real files write -999 for unknown. Pure.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.exact import Known
from govern.tariffs.model import Match, Tariff, Unit
from govern.tariffs.places import slug
from govern.tariffs.reading import unit_called
from govern.tariffs.rounding import plain

UNKNOWN = frozenset({"", "-", "\u2013", "?", "na", "n/a", "none", "null", "unknown", "-999", "-9999", "nan"})
NUMBER = re.compile(r"-?(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?")
_GROUPED = re.compile(r"\d{1,3}(?:[\s'\u2019]\d{3})+|\d{1,2}(?:,\d\d)+,\d{3}")
"""1 250, 1'250 and the lakh of 1,25,000: whole numbers to every reader."""
POINTS = re.compile(r"[1-9]\d{0,2}(?:\.\d{3})+")
"""12.000 is twelve to some and twelve thousand to others."""
COMMA = re.compile(r"-?\d[\d.]*,\d+")
"""1.234,50 is a number to its writer, and none here."""
LONGEST_NUMBER = 40
TRUTHS = {"yes": True, "true": True, "y": True, "no": False, "false": False, "n": False}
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
        """``message``: what is missing, for whom reads it."""
        super().__init__(message)
        self.key = key


def ungrouped(text: str) -> str:
    """The digits of a whole number that is grouped as only thousands can be; any other text stays."""
    return re.sub(r"\D", "", text) if _GROUPED.fullmatch(text) else text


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

    @property
    def who(self) -> str:
        """How faults name it."""
        return f"{self.code} {self.name}".strip()


class Facts:
    """Names in formulas, for one member and year: what each stands for, or an InputError that says what is missing."""

    def __init__(self, tariff: Tariff, payer: Payer, year: int, on: date | None = None) -> None:
        """``on``: when ages are reckoned, the first day of the year (or the day of joining in it) if not said."""
        start = first_day(tariff, year)
        self.tariff, self.payer, self.year, self.on = tariff, payer, year, on or max(start, payer.joined_on or start)
        self.extra: dict[str, Known] = {}

    def __call__(self, name: str) -> Known:
        """What ``name`` stands for."""
        key = slug(name)
        if key in self.extra:
            return self.extra[key]
        if key in self.payer.facts or key not in CALCULATED:
            return self.declared(key)
        return self.calculated(key)

    def unit(self, key: str) -> Unit:
        return self.tariff.units.get(key) or unit_called(key)

    def declared(self, key: str) -> Known:
        """A declared figure or attribute."""
        text = ungrouped(self.payer.facts.get(key, "").strip())
        unit = self.tariff.units.get(key)
        if text.casefold() in UNKNOWN:
            default = unit.default if unit else self.tariff.attributes.get(key) or ("no" if key in FLAGS else None)
            if default is None:
                raise MissingFigureError(key, self.missing(key, text))
            text = default
        if POINTS.fullmatch(text) and key not in self.tariff.attributes and not self.unit(key).fractions:
            values = {"text": repr(text), "units": self.unit(key).plural, "year": self.year, "remedy": WHERE_WRONG}
            raise InputError(_("%(text)s can be two counts of %(units)s for %(year)s. %(remedy)s", **values))
        if NUMBER.fullmatch(text) and len(text) <= LONGEST_NUMBER:
            return self.possible(key, Fraction(text.replace(",", "")))
        if unit is not None or (COMMA.fullmatch(text) and key not in self.tariff.attributes):
            raise self.no_count(key, text)
        return TRUTHS.get(text.casefold(), text)

    def no_count(self, key: str, text: Known) -> InputError:
        values = {"text": repr(text), "units": self.unit(key).plural, "year": self.year, "remedy": WHERE}
        return InputError(_("%(text)s is no count of %(units)s for %(year)s. %(remedy)s", **values))

    def missing(self, key: str, text: str) -> str:
        if key in self.tariff.attributes:
            said = _("no %(what)s for %(year)s", what=key.replace("_", " "), year=self.year)
        else:
            said = _("no count of %(units)s for %(year)s", units=self.unit(key).plural, year=self.year)
        if text.startswith("-9"):
            said = _("%(fault)s (%(text)s means unknown)", fault=said, text=text)
        return _("%(fault)s. %(remedy)s", fault=said, remedy=WHERE)

    def possible(self, key: str, number: Fraction) -> Fraction:
        """``number``, unless nobody can have so many."""
        if key in self.tariff.attributes:
            return number
        unit = self.unit(key)
        if number.denominator != 1 and not unit.fractions:
            raise InputError(self.whole_only(key, number))
        if not unit.least <= number <= unit.most:
            what = unit.label if number == 1 else unit.plural
            values = {"number": plain(number), "what": what, "year": self.year, "remedy": WHERE_WRONG}
            raise InputError(_("%(number)s %(what)s for %(year)s is not possible. %(remedy)s", **values))
        return number

    def whole_only(self, key: str, number: Fraction) -> str:
        """What to say of a fraction of something that is counted whole, or that the tariff forgot to allow."""
        values = {"count": plain(number), "units": self.unit(key).plural, "year": self.year, "unit": key}
        return _(
            "%(count)s %(units)s for %(year)s is not possible, they are counted whole. Correct it, or allow "
            '"fractions" for the unit %(unit)s in the tariff.',
            **values,
        )

    def counted(self, key: str) -> None:
        """A name used as a unit: it must be a whole number unless it may have fractions."""
        if key in self.extra or (key in CALCULATED and key not in self.payer.facts):
            return
        number = self.declared(key)
        if not isinstance(number, Fraction):
            raise self.no_count(key, number)
        if number.denominator != 1 and not self.unit(key).fractions:
            raise InputError(self.whole_only(key, number))

    def calculated(self, key: str) -> Known:
        """What follows from the member's days and from the run."""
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
        """Full years since the member was founded."""
        if self.payer.founded_on is None:
            fault = _("no day of founding, which its age needs for %(year)s. %(remedy)s", year=self.year, remedy=WHERE)
            raise MissingFigureError(FOUNDED, fault)
        return Fraction(full_years(self.payer.founded_on, self.on))

    def membership(self, key: str) -> Fraction:
        """What follows from the day of joining."""
        payer = self.payer
        if payer.joined_on is None:
            raise InputError(_("no day of joining for %(year)s. %(remedy)s", year=self.year, remedy=WHERE))
        joined = fiscal_year(payer.joined_on, self.tariff)
        if key == "joined_year":
            return Fraction(joined)
        if key == "member_years":
            return Fraction(full_years(payer.joined_on, self.on))
        if key in ("nth", "annual_fee"):
            return Fraction(self.year - joined + 1)
        raise InputError(_("%(key)s is not known here. %(remedy)s", key=key, remedy=WHERE))

    def matches(self, match: Match) -> bool:
        """Whether every attribute of ``match`` has one of its values (its condition is not looked at)."""
        return all(self._one_of(key, wanted) for key, wanted in match.values.items())

    def _one_of(self, key: str, wanted: frozenset[str]) -> bool:
        if key == "category":
            return any(name.casefold() in wanted for name in self.payer.category)
        if key == "class":
            return self.payer.kind.casefold() in wanted
        if key in ("code", "name"):
            return (self.payer.code if key == "code" else self.payer.name).casefold() in wanted
        text = (
            self.payer.facts.get(key, "").strip()
            or self.tariff.attributes.get(key, "")
            or ("no" if key in FLAGS else "")
        )
        truth = TRUTHS.get(text.casefold())
        return text.casefold() in wanted or (truth is not None and ("yes" if truth else "no") in wanted)


def full_years(since: date, on: date) -> int:
    """Birthdays between the two days."""
    return on.year - since.year - ((on.month, on.day) < (since.month, since.day))


def first_day(tariff: Tariff, year: int) -> date:
    return tariff.year_start.in_year(year)


def fiscal_year(day: date, tariff: Tariff) -> int:
    """The fiscal year a day lies in; it has the number of the calendar year it begins in."""
    return day.year if day >= first_day(tariff, day.year) else day.year - 1
