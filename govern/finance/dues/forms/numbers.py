"""The numbers in the editor of a fee scale. Unlike its other fields, a cell of the table takes no formula."""

import re
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster
from govern.web.amounts import read_number, readers_decimal_sign

PLAIN = re.compile(r"[0-9]{1,18}(\.[0-9]{1,12})?")
POINT_FOR_THOUSANDS = re.compile(r"(?<![\w.])[1-9]\d{0,2}\.\d{3}(?!\d)")


def read_fraction(typed: str) -> Fraction:
    """Return digits and separators as a number; InputError where they are none, or could be two."""
    try:
        return Fraction(read_number(typed, get_cluster().currency))
    except ValueError:
        raise InputError(_("%(text)s is not a number.", text=typed[:40])) from None


def read_plain_amount(typed: str, *, may_be_percentage: bool = False) -> str:
    """Return an amount as documents write it. A word such as "exempt" would be read as a figure of each member."""
    currency = get_cluster().currency
    is_percentage = "%" in typed
    # Turkish writes the sign first. Each side of a fraction such as 1/1.000 is read as the reader writes numbers.
    sides = typed.strip("%").split("/", 1)
    numbers = [read_number(side.strip(), currency, is_small=is_percentage) for side in sides]
    is_number = all(PLAIN.fullmatch(number) for number in numbers) and all(map(Fraction, numbers[1:]))
    if not is_number or (is_percentage and (len(numbers) > 1 or not may_be_percentage)):
        raise InputError(_("%(text)s is not an amount in %(currency)s.", text=typed[:40], currency=currency))
    return "/".join(numbers) + ("%" if is_percentage else "")


def read_formula_field(typed: str, *, is_small: bool) -> str:
    """Return a number or a formula as documents write it. In a formula, 1.000 is one, whatever the reader means."""
    read = read_number(typed, get_cluster().currency, is_small=is_small)
    is_formula = not PLAIN.fullmatch(read.removeprefix("-"))
    if is_formula and readers_decimal_sign() == "," and (unclear := POINT_FOR_THOUSANDS.search(typed)):
        raise InputError(
            _(
                "%(text)s could be read as two different amounts. Enter the amount without a thousands separator.",
                text=unclear[0],
            )
        )
    return read
