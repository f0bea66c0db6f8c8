"""A price in the table of fees: for one unit, a percentage, or for a block as in "250 for each million"."""

import re
from fractions import Fraction
from typing import NamedTuple

from babel.numbers import format_decimal
from flask_babel import gettext as _

from govern.finance.dues.forms.numbers import read_fraction, read_plain_amount
from govern.finance.dues.rules.bands import TIMES_WORD, directions_in, number_pattern, times_of, value_of
from govern.kernel.errors import InputError
from govern.tariffs.rounding import plain
from govern.web import formats
from govern.web.amounts import number_for_form
from govern.words import pattern_of

PER_MILLE = "\N{PER MILLE SIGN}"
LONGEST = 100
BLOCK_IN_WORDS = re.compile(rf"\b(?=\w{{3}}){TIMES_WORD}\b")
"""A letter or two, as in "250 per m", may be a unit."""


class Price(NamedTuple):
    """As documents write them. ``per``: the units that ``amount`` is for, or "" for one."""

    amount: str = ""
    per: str = ""


def price_text(price: Price) -> str:
    """Return a price as its cell shows it."""
    amount = number_for_form(price.amount)
    if not (price.amount and price.per):
        return amount
    block = format_decimal(int(price.per), locale=formats.current().style.locale)
    return _("%(amount)s per %(unit)s", amount=amount, unit=block)


def read_price(typed: str, stored: Price) -> Price:
    """Return what was typed into a cell that showed ``stored``; InputError where it is no price."""
    if typed == price_text(stored):
        return stored
    if not typed:
        return Price()
    if PER_MILLE in typed:
        per_mille = read_plain_amount(typed.replace(PER_MILLE, "%"), may_be_percentage=True)
        return Price(f"{plain(Fraction(per_mille.removesuffix('%')) / 10)}%")
    text = typed[:LONGEST]
    if before := pattern_of("bands", "per").search(text):
        amount, block = typed[: before.start()], typed[before.end() :]
    elif after := pattern_of("bands", "per_after").search(text):
        block, amount = typed[: after.start()], typed[after.end() :]
    else:
        return Price(read_plain_amount(typed, may_be_percentage=True))
    size = _read_block(block)
    if size is None or size < 1 or not size.is_integer() or not amount.strip():
        raise InputError(_("Enter only the price, or a price and a number of units, such as “250 per 1,000,000”."))
    return Price(read_plain_amount(amount.strip()), "" if size == 1 else plain(size))


def _read_block(text: str) -> Fraction | None:
    """Return the size of a block such as "1,000 beds" or "million of turnover"; None if the words say more."""
    numbers = list(number_pattern(with_blanks=True).finditer(text))
    if len(text) > LONGEST or len(numbers) > 1 or directions_in(text):
        return None
    if numbers:
        # In "million above 2", the number is not the block.
        return None if BLOCK_IN_WORDS.search(text[: numbers[0].start()]) else value_of(numbers[0], read_fraction)
    word = BLOCK_IN_WORDS.search(text)
    return Fraction(times_of(word[0])) if word else None
