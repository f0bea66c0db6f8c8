"""Plain amounts, as formulas and the formats of banks write them. Pure."""

import re

from govern.kernel.currency import exponent
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

# Plain digits only: what else a number parser takes (1e400000, 1_000, other scripts' digits) is a slip or an attack.
_AMOUNT = re.compile(r"([+-]?)(?=\.?[0-9])([0-9]*)(?:\.([0-9]*))?")
LONGEST_WHOLE = 13
"""Digits before the decimal point: with three decimals still within the database's 64 bits."""


def parse_major(text: str, currency: str) -> int:
    """Minor units of a plain amount such as ``"1234.50"``; InputError when it is no amount or has too many decimals."""
    found = _AMOUNT.fullmatch(text.strip())
    if found is None:
        raise InputError(
            _("'%(text)s' is not an amount. Use digits and a decimal point, such as 1234.50.", text=text[:40])
        )
    sign, whole, decimals = found.groups(default="")
    places = exponent(currency)
    decimals = decimals.rstrip("0")
    if len(decimals) > places:
        raise InputError(
            _("'%(text)s' has more decimal places than %(currency)s allows.", text=text[:40], currency=currency)
        )
    if len(whole) > LONGEST_WHOLE:
        raise InputError(_("'%(text)s' is too large. Check the amount.", text=text[:40]))
    return int(f"{sign}{whole or 0}{decimals.ljust(places, '0')}")
