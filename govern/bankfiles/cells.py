"""Amounts of cells, decided over the whole file: what could mean two things is refused, never guessed."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import lru_cache

from govern.bankfiles.currencies import CURRENCIES, SIGNS
from govern.bankfiles.headings import CELLS
from govern.bankfiles.text import amount_of, refuse
from govern.kernel.currency import exponent
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.headings import UndecidedError, key_of

GROUP = 3
_BODY = re.compile(r"\d+([.,]\d+)*[.,]?|[.,]\d+")
_TWO_NUMBERS = re.compile(r"\d\s+(?!\d{3}(?!\d))\d")
"""A blank between digits groups thousands, or it is a slip: 12 5 is not 125."""
_BLANKS = str.maketrans("", "", " \u00a0\u202f\u2009'\u2019`")


@dataclass(frozen=True, slots=True)
class Figure:
    """An amount as written: sign (+1, -1, 0 when none is written), digits with separators, the currency beside it."""

    sign: int
    body: str
    currency: str | None


@lru_cache(maxsize=4096)
def figure_of(text: str) -> Figure | None:
    """Sign, digits and currency of an amount cell; None when it is no amount."""
    if _TWO_NUMBERS.search(text):
        return None
    plain, currency = text.strip(), None
    for sign_written, code in SIGNS.items():
        if sign_written in plain:
            plain, currency = plain.replace(sign_written, " "), code
    named = re.match(r"([A-Z]{3})\b|.*[\d\s)-]([A-Z]{3})$", plain)
    if named and (named[1] or named[2]) in CURRENCIES:
        currency = str(named[1] or named[2])
        plain = plain.replace(currency, " ")
    plain = plain.translate(_BLANKS).replace("\u2212", "-").replace("\u2013", "-")
    sign = 0
    if plain.startswith("(") and plain.endswith(")"):
        sign, plain = -1, plain[1:-1]
    tail = re.fullmatch(r"(.*\d)([-+]|CR|Cr|cr|DR|Dr|dr|[CDSH])", plain)
    if tail:
        sign, plain = (-1 if tail[2].upper() in {"-", "DR", "D", "S"} else 1), tail[1]
    if plain[:1] in {"+", "-"}:
        sign, plain = (sign or 1) * (-1 if plain[0] == "-" else 1), plain[1:]
    return Figure(sign, plain, currency) if _BODY.fullmatch(plain) else None


def decimal_of(bodies: Iterable[str], given: str, currency: str | None = None) -> str:
    """The decimal mark of the file; InputError when its amounts contradict each other or leave it open.

    Where they leave it open ``currency`` may tell: won have no decimals, and dinars have three behind a dot.
    """
    if given:
        if given not in {".", ","}:
            raise InputError(_("The map says decimal '%(given)s'; it is a dot or a comma.", given=given))
        return given
    marks, example = set(), ""
    for body in bodies:
        mark = _decimal_in(body)
        if mark == "?":
            example = body
        elif mark:
            marks.add(mark)
    if len(marks) > 1:
        raise InputError(_("The amounts of the file use both dot and comma as decimal mark."))
    if marks or not example:
        return marks.pop() if marks else "."
    return _decimal_by_currency(example, currency)


def _decimal_by_currency(body: str, currency: str | None) -> str:
    places = exponent(currency or "")
    if not places:
        return "." if "," in body else ","
    if places == GROUP and "." in body:
        return "."
    raise UndecidedError(
        _(
            "'%(example)s' can be two amounts, and no other one of the file tells which. Name its decimals.",
            example=body,
        )
    )


def _decimal_in(body: str) -> str:
    """The decimal mark this amount shows: "." or ",", "?" when open, "" when it has none."""
    comma, dot = body.rfind(","), body.rfind(".")
    if comma >= 0 and dot >= 0:
        return "," if comma > dot else "."
    mark = "," if comma >= 0 else "." if dot >= 0 else ""
    if not mark:
        return ""
    if body.count(mark) > 1:
        return "." if mark == "," else ","
    whole, _mark, rest = body.partition(mark)
    if len(rest) != GROUP or len(whole) > GROUP or whole in {"", "0"}:
        return mark
    return "?"


def minor_of(figure: Figure, decimal: str, currency: str | None, where: str) -> int:
    """Minor units without the sign; InputError when the digits are not grouped as amounts are."""
    group = "," if decimal == "." else "."
    whole, _mark, rest = figure.body.partition(decimal)
    grouped = re.fullmatch(rf"\d*|\d{{1,3}}(\{group}\d{{3}})*|\d{{1,2}}(\{group}\d\d)*\{group}\d{{3}}", whole)
    if grouped is None or not re.fullmatch(r"\d*", rest):
        raise refuse(where, _("'%(value)s' is no amount", value=figure.body[:40]))
    return amount_of(f"{whole.replace(group, '') or '0'}.{rest or '0'}", currency, where)


def sign_of(word: str, where: str) -> int:
    """+1 or -1 of a credit/debit column."""
    key = word.strip() if word.strip() in {"+", "-"} else key_of(word)
    if key in CELLS["credit"]:
        return 1
    if key in CELLS["debit"]:
        return -1
    raise refuse(where, _("'%(value)s' says neither credit nor debit", value=word.strip()[:30]))
