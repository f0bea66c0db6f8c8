"""Amounts of cells, decided over the whole file: what could mean two things is refused, never guessed."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import lru_cache

from govern.bankfiles.currencies import CURRENCIES, SIGNS
from govern.bankfiles.headings import direction_of
from govern.bankfiles.text import amount_of, refuse
from govern.kernel.currency import exponent
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.headings import UndecidedError

GROUP = 3
_BODY = re.compile(r"\d+([.,]\d+)*[.,]?|[.,]\d+")
_TWO_NUMBERS = re.compile(r"\d\s+(?!\d{3}(?!\d))\d")
"""A blank between digits groups thousands, or it is a slip: 12 5 is not 125."""
_EURO = re.compile(r"(?<![^\W\d])euros?\b", re.IGNORECASE)
NO_CENTS = re.compile(r"(?<=\d[.,])--?$")
"""The dash of a whole amount, as in the Dutch 10,- and the Swiss 3'000.-. It is no minus."""
MILLIONS = re.compile(r"(?<=\d)['\u2019\u00b4`](?=\d{3}([.,])\d{3}(?!\d))")
"""The apostrophe of 10'000.000, which is ten million in Colombia and ten thousand in Switzerland."""
_WITH_MILLIONS = ("COP", "MXN", "PEN")
_BLANKS = str.maketrans("", "", " \u00a0\u202f\u2009'\u2019`")


@dataclass(frozen=True, slots=True)
class Figure:
    """An amount as written: sign (+1, -1, 0 when none is written), digits with separators, the currency beside it.

    ``mark`` is how the sign was written: "+", "-", or letters behind the digits such as "DR".
    """

    sign: int
    body: str
    currency: str | None
    mark: str = field(default="", compare=False)


@lru_cache(maxsize=4096)
def figure_of(text: str, home_currency: str = "") -> Figure | None:
    """Return the sign, the digits and the currency in a cell, or None when it is no amount."""
    if home_currency in _WITH_MILLIONS:
        text = MILLIONS.sub(r"\1", text)
    if _TWO_NUMBERS.search(text):
        return None
    plain, currency = _take_currency(_EURO.sub("EUR", text.strip()))
    plain = plain.translate(_BLANKS).replace("\u2212", "-").replace("\u2013", "-")
    plain = NO_CENTS.sub("00", plain)
    sign = 0
    letters = ""
    # Accountants write a negative amount in brackets.
    if plain.startswith("(") and plain.endswith(")"):
        sign = -1
        plain = plain[1:-1]
    # Banks write the direction behind the amount: credit and debit, or the German Haben and Soll.
    if marked := re.fullmatch(r"(.*\d)([-+]|CR|Cr|cr|DR|Dr|dr|[CDSH])", plain):
        plain, mark = marked.groups()
        sign = -1 if mark.upper() in {"-", "DR", "D", "S"} else 1
        if mark.isalpha():
            letters = mark.upper()
    if plain.startswith(("+", "-")):
        sign = sign or 1
        if plain.startswith("-"):
            sign = -sign
        plain = plain[1:]
    if not _BODY.fullmatch(plain):
        return None
    return Figure(sign, plain, currency, letters or {1: "+", -1: "-", 0: ""}[sign])


def _take_currency(text: str) -> tuple[str, str | None]:
    """Return a text without the sign or the code of a currency, and that currency."""
    currency = None
    for sign, code in SIGNS.items():
        if sign in text:
            text = text.replace(sign, " ")
            currency = code
    if named := re.match(r"([A-Z]{3})\b|.*[\d\s)-]([A-Z]{3})$", text):
        before, behind = named.groups()
        code = before or behind
        if code in CURRENCIES:
            text = text.replace(code, " ")
            currency = code
    return text, currency


def decimal_of(bodies: Iterable[str], given: str, currency: str | None = None) -> str:
    """Return the decimal mark of a file's amounts, unless one is ``given``.

    Raise InputError when they contradict each other, or leave it open and ``currency`` does not tell either.
    """
    if given:
        if given not in {".", ","}:
            raise InputError(
                _("The mapping gives '%(given)s' as the decimal separator; it must be a dot or a comma.", given=given)
            )
        return given
    marks = set()
    undecided = ""
    for body in bodies:
        mark = _decimal_in(body)
        if mark == "?":
            undecided = body
        elif mark:
            marks.add(mark)
    if len(marks) > 1:
        raise InputError(_("The amounts in the file use both a dot and a comma as the decimal separator."))
    if marks:
        return marks.pop()
    if undecided:
        return _decimal_by_currency(undecided, currency)
    # All amounts are whole numbers, so either mark reads them.
    return "."


def _decimal_by_currency(body: str, currency: str | None) -> str:
    """Return the decimal mark for an amount such as "1.200" where its currency tells, or raise UndecidedError."""
    places = exponent(currency or "")
    if not places:
        # Won and yen have no decimals, so the sign in the amount separates thousands.
        return "." if "," in body else ","
    if places == GROUP and "." in body:
        # Dinars have three decimals, written behind a dot.
        return "."
    raise UndecidedError(
        _(
            "'%(example)s' can be read in two ways, and no other amount in the file shows which is "
            "right. Specify the decimal separator.",
            example=body,
        )
    )


def _decimal_in(body: str) -> str:
    """Return the decimal mark that an amount shows: "." or ",", "?" where it is open, "" where it has none."""
    if "," in body and "." in body:
        return max(",.", key=body.rfind)
    if "," not in body and "." not in body:
        return ""
    mark = "," if "," in body else "."
    if body.count(mark) > 1:
        # A sign that is repeated separates thousands, so the other one is for decimals.
        return "." if mark == "," else ","
    whole, _mark, rest = body.partition(mark)
    may_be_thousands = len(rest) == GROUP and len(whole) <= GROUP and whole not in {"", "0"}
    return "?" if may_be_thousands else mark


def minor_of(figure: Figure, decimal: str, currency: str | None, where: str) -> int:
    """Return the minor units of a figure without its sign. Refuse digits that are not grouped as amounts are."""
    whole, rest = digits_of(figure, decimal, where)
    return amount_of(f"{whole}.{rest or '0'}", currency, where)


def digits_of(figure: Figure, decimal: str, where: str) -> tuple[str, str]:
    """Return the digits before and after the decimal mark, or refuse as ``minor_of`` does."""
    group = "," if decimal == "." else "."
    whole, _mark, rest = figure.body.partition(decimal)
    in_threes = rf"\d{{1,3}}(\{group}\d{{3}})*"
    # India groups by twos before the last three digits: 12,34,567.
    in_lakhs = rf"\d{{1,2}}(\{group}\d\d)*\{group}\d{{3}}"
    if not re.fullmatch(rf"\d*|{in_threes}|{in_lakhs}", whole) or not re.fullmatch(r"\d*", rest):
        raise refuse(where, _("'%(value)s' is not an amount", value=figure.body[:40]))
    return whole.replace(group, "") or "0", rest


def sign_of(word: str, where: str) -> int:
    """Return 1 or -1 for the cell of a column that says credit or debit. Refuse a word that says neither."""
    direction = direction_of(word, "")
    if not direction:
        raise refuse(where, _("'%(value)s' indicates neither credit nor debit", value=word.strip()[:30]))
    return direction
