"""Amounts as people write them in their language."""

import re
from collections.abc import Hashable, Mapping
from contextlib import suppress
from typing import TypeVar

from babel.numbers import get_decimal_symbol
from flask_babel import get_locale
from flask_babel import gettext as _

from govern.bankfiles.cells import GROUP, decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.kernel.currency import exponent
from govern.kernel.errors import InputError

K = TypeVar("K", bound=Hashable)
WITH_COMMA = re.compile(r"-?(?:[1-9]\d{0,2}(?:[. ]\d{3})+(?:,\d+)?|\d+,\d+)")
"""2.100, 2 100,50 and 12,5, where the comma begins the decimals."""
GROUPED = re.compile(r"-?[1-9](?:\d{0,2}(?:[, ]\d{3})+|\d?(?:,\d\d)+,\d{3})(?:\.\d+)?")
"""2,100, 2 100.50 and 1,25,000: in thousands or in lakhs."""


def plain_number(text: str) -> str:
    """A number as formulas have it: 125000 for "1,25,000", and 2100.50 for "2.100,50" where the reader's language
    writes it so; all else stays."""
    if get_decimal_symbol(get_locale()) == "," and WITH_COMMA.fullmatch(text):
        return re.sub(r"[. ]", "", text).replace(",", ".")
    return re.sub(r"[, ]", "", text) if GROUPED.fullmatch(text) else text


def read_amounts(typed: Mapping[K, str], currency: str, decimal: str = "") -> tuple[dict[K, int], dict[K, str]]:
    """Minor units of what was typed, and what is wrong with the rest; empty cells are left out.

    The decimal sign is the one that an amount shows, or else the others, or else the one of the reader's language: a
    page writes 1,000.00 beside what somebody types. ``decimal``: the sign of a file that is known.
    """
    figures = {key: (text, figure_of(text)) for key, text in typed.items() if text.strip()}
    mark = decimal or ("," if get_decimal_symbol(get_locale()) == "," else ".")
    if not decimal:
        with suppress(InputError):  # nothing tells, or they contradict each other
            bodies = [figure.body for _text, figure in figures.values() if figure]
            mark = decimal_of(bodies, "") if any({",", "."} & set(body) for body in bodies) else mark
    found, faults = dict[K, int](), dict[K, str]()
    for key, (text, figure) in figures.items():
        if figure is None or figure.sign < 0 or not same_currency(figure.currency, currency):
            faults[key] = _("%(text)s is not an amount in %(currency)s.", text=text.strip()[:40], currency=currency)
            continue
        own = mark
        with suppress(InputError):  # it can be two amounts, unless the currency has no decimals
            own = decimal or decimal_of([figure.body], "", None if exponent(currency) else currency)
        if len(figure.body.partition(own)[2]) == GROUP > exponent(currency):
            faults[key] = _(
                "%(text)s can mean two amounts. Write thousands without a separator.", text=text.strip()[:40]
            )
        else:
            try:
                found[key] = minor_of(figure, own, currency, "")
            except InputError:
                faults[key] = _("%(text)s is not an amount in %(currency)s.", text=text.strip()[:40], currency=currency)
    return found, faults


def read_amount(text: str, currency: str) -> int | None:
    """One amount in minor units, None without any; InputError for what is none."""
    found, faults = read_amounts({"": text}, currency)
    if faults:
        raise InputError(list(faults.values()))
    return found.get("")


def minor_typed(text: str, currency: str) -> int:
    """One amount that has to be there, in minor units: "1 234,50" where the reader's language writes it so."""
    found = read_amount(text, currency)
    if found is None:
        raise InputError(_("Type the amount."))
    return found
