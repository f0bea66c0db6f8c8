"""Amounts as people write them in their language."""

import re
from collections.abc import Hashable, Mapping
from contextlib import suppress

from babel.numbers import get_decimal_symbol
from flask_babel import gettext as _

from govern.bankfiles.cells import GROUP, decimal_of, digits_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.kernel.currency import exponent, major_text
from govern.kernel.errors import InputError
from govern.web import formats

DECIMAL = re.compile(r"-?[0-9]+\.[0-9]+%?")


def readers_decimal_sign() -> str:
    return "," if get_decimal_symbol(formats.current().style.locale) == "," else "."


def number_for_form(text: str) -> str:
    """Return a number of a file or a formula with the reader's decimal sign; anything else stays as it is."""
    return text.replace(".", readers_decimal_sign()) if DECIMAL.fullmatch(text) else text


def amount_for_form(minor: int, currency: str) -> str:
    """Return an amount as the reader would type it: "1020,50" in Portuguese."""
    return number_for_form(major_text(minor, currency))


def read_amounts[K: Hashable](
    typed: Mapping[K, str], currency: str, decimal: str = ""
) -> tuple[dict[K, int], dict[K, str]]:
    """Return the minor units of what was typed, and what is wrong with the rest; empty cells are left out.

    The decimal sign is the one that an amount shows, or else the others, or else the one of the reader's language: a
    page writes 1,000.00 beside what somebody types. ``decimal``: the sign of a file that is known.
    """
    figures = {key: figure_of(text, currency) for key, text in typed.items() if text.strip()}
    common_sign = decimal or _common_decimal_sign([figure.body for figure in figures.values() if figure])
    amounts: dict[K, int] = {}
    faults: dict[K, str] = {}
    for key, figure in figures.items():
        quoted = typed[key].strip()[:40]
        if figure is None or figure.sign < 0 or not same_currency(figure.currency, currency):
            faults[key] = _("%(text)s is not an amount in %(currency)s.", text=quoted, currency=currency)
            continue
        sign = decimal or _own_decimal_sign(figure.body, currency) or common_sign
        if doubt := _doubt_about(figure.body, sign, currency, quoted):
            faults[key] = doubt
            continue
        try:
            amounts[key] = minor_of(figure, sign, currency, "")
        except InputError:
            faults[key] = _("%(text)s is not an amount in %(currency)s.", text=quoted, currency=currency)
    return amounts, faults


def _doubt_about(number: str, sign: str, currency: str, quoted: str) -> str:
    """Say so where 1,000 would be read as one euro although a thousand may be meant; "" for any other number."""
    whole, _sign, decimals = number.partition(sign)
    if len(decimals) == GROUP and exponent(currency) < GROUP and whole.strip("0"):
        return str(
            _(
                "%(text)s could be read as two different amounts. Enter the amount without a thousands separator.",
                text=quoted,
            )
        )
    return ""


def read_number(text: str, currency: str, *, is_small: bool = False) -> str:
    """Return a typed number as formulas write it, by the rules of ``read_amounts``; a formula stays as it is.

    Unlike an amount, it can be below 0 or have more decimals, as a price per unit may. ``is_small`` says that it is
    never in the thousands, such as a percentage. InputError where it could be two numbers.
    """
    minus = "-" if text.startswith("-") else ""
    figure = figure_of(text.removeprefix("-"), currency)
    is_name = text.isidentifier() and not text.startswith(currency)
    if figure is None or figure.sign or is_name:
        return text
    no_amount = InputError(_("%(text)s is not an amount in %(currency)s.", text=text[:40], currency=currency))
    if not same_currency(figure.currency, currency):
        raise no_amount
    if is_small or figure.body.startswith("0"):
        sign = "," if "," in figure.body else "."
    else:
        sign = _own_decimal_sign(figure.body, currency) or readers_decimal_sign()
        if doubt := _doubt_about(figure.body, sign, currency, text[:40]):
            raise InputError([doubt, _("If you mean a number with three decimal places, add a 0 at the end.")])
    try:
        whole, decimals = digits_of(figure, sign, "")
    except InputError:
        raise no_amount from None
    return f"{minus}{whole}.{decimals}".removesuffix(".")


def _common_decimal_sign(numbers: list[str]) -> str:
    """Return the decimal sign that the numbers agree on; the reader's where none tells, or they contradict."""
    if any("," in number or "." in number for number in numbers):
        with suppress(InputError):
            return decimal_of(numbers, "")
    return readers_decimal_sign()


def _own_decimal_sign(number: str, currency: str) -> str:
    """Return the decimal sign that one number shows by itself; "" where it could be two amounts."""
    # In a currency without decimals, "1.000" can only be a thousand.
    whole_currency = None if exponent(currency) else currency
    try:
        return decimal_of([number], "", whole_currency)
    except InputError:
        return ""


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
        raise InputError(_("Enter the amount."))
    return found


def balance_typed(text: str, currency: str) -> int:
    """A balance in minor units. That of an overdrawn account begins with a minus."""
    text = text.strip()
    if text.startswith(("-", "\N{MINUS SIGN}")):
        return -minor_typed(text[1:], currency)
    return minor_typed(text, currency)
