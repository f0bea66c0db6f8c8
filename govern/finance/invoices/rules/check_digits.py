"""Check the digits of an account that is typed as free text, such as "CLABE 032 180 00011835971 9". Pure."""

import re
from collections.abc import Callable
from itertools import cycle
from typing import NamedTuple

from stdnum import iban
from stdnum.ar import cbu
from stdnum.es import ccc
from stdnum.iso7064 import mod_97_10
from stdnum.no import kontonr
from stdnum.us import rtn

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

DIGITS = r"[0-9]+(?:[ .-][0-9]+)*"
LIKE_IBAN = re.compile(r"\b([A-Z]{2})[0-9]{2}(?: ?[A-Z0-9]){11,}")
IBAN_LENGTHS = range(15, 35)


class Scheme(NamedTuple):
    """A national number. It is known by a ``label`` before it, or in its country by one of the ``telling_lengths``."""

    label: str
    length: int
    telling_lengths: tuple[int, ...]
    is_valid: Callable[[str], bool]


def _is_clabe(digits: str) -> bool:
    """Check a Mexican CLABE, which stdnum lacks: its digits, weighted 3, 7, 1, add up to a multiple of ten."""
    return sum(int(digit) * weight for digit, weight in zip(digits, cycle((3, 7, 1)))) % 10 == 0


# A long number is also known with a digit too few or too many. A short one could then be something else.
SCHEMES = {
    "MX": Scheme("CLABE(?: INTERBANCARIA)?", 18, (17, 18, 19), _is_clabe),
    "AR": Scheme("CBU|CVU", 22, (21, 22, 23), cbu.is_valid),
    "ES": Scheme("CCC", 20, (19, 20, 21), ccc.is_valid),
    "PT": Scheme("NIB", 21, (20, 21, 22), mod_97_10.is_valid),
    "NO": Scheme("KONTONUMMER", 11, (11,), kontonr.is_valid),
    "US": Scheme("(?:ABA|ROUTING)(?: NUMBER| NO)?", 9, (), rtn.is_valid),
}


def check_account_digits(text: str, country: str) -> None:
    """Raise InputError if ``text`` holds an IBAN, or a national number of ``country``, with wrong check digits."""
    text = text.upper()
    for found in LIKE_IBAN.finditer(text):
        if not _is_iban(found, country):
            continue
        plain = found[0].replace(" ", "")
        # The pattern also takes the words that follow, so every length is tried.
        if not any(iban.is_valid(plain[:end], check_country=False) for end in IBAN_LENGTHS):
            raise _refusal(found[0])
    if country in SCHEMES:
        _check_national(LIKE_IBAN.sub(",", text), SCHEMES[country])


def _is_iban(found: re.Match[str], country: str) -> bool:
    before = found.string[: found.start()].rstrip(": ")
    return found[1] == country or before.endswith("IBAN")


def _check_national(text: str, scheme: Scheme) -> None:
    labelled = re.findall(rf"\b(?:{scheme.label})\W*({DIGITS})", text)
    for written in re.findall(DIGITS, text):
        digits = re.sub(r"\D", "", written)
        if written not in labelled and len(digits) not in scheme.telling_lengths:
            continue
        # Only a blank may part it from another number.
        candidates = [digits, *(word for word in written.split() if word.isdigit())]
        if not any(len(number) == scheme.length and scheme.is_valid(number) for number in candidates):
            raise _refusal(written)


def _refusal(number: str) -> InputError:
    return InputError(_("Check the account number %(number)s: a digit is wrong or missing.", number=number))
