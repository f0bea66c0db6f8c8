"""Bytes to text, amounts and days: what all readers share."""

import calendar
import re
from datetime import date

lazy from stdnum.iso7064 import mod_97_10

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.money import parse_major
from govern.tables.days import day_of
from govern.tables.decoding import decode

LARGEST = 32 * 1024 * 1024
TOO_MANY = _("The file contains too many transactions. Ask the bank for shorter periods.")
_DECLARED = re.compile(rb"^\s*<\?xml[^>]*encoding=[\"']([A-Za-z0-9._-]+)[\"']")
_CONTROL = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1b]")
_IBAN = re.compile(r"[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}")
MONTHS = 12
LAST_OF_FEBRUARY = 28
LONGEST_MONTH = 31


def refuse(where: str, why: str) -> InputError:
    """Return the error that refuses a whole file, with the line or element and the reason."""
    return InputError(f"{where}: {why}" if where else why)


def read_text(content: bytes, country: str, encoding: str = "") -> str:
    """Return the text of a bank's file. Nobody can save that anew, so a letter that cannot be read is only marked."""
    text = decode(content, encoding=encoding, country=country, errors="replace")
    before, zero, _after = text.partition("\x00")
    if zero:
        line = before.count("\n") + 1
        raise InputError(_("line %(line)s: a byte cannot be read as text. Export the file again.", line=line))
    return text


def declared_encoding(content: bytes) -> str | None:
    """Return the encoding that an XML declaration names, or None."""
    found = _DECLARED.match(content[:200])
    if found is None:
        return None
    named = found[1].decode("ascii")
    if named.lower().startswith("utf-16"):
        # Programs write "utf-16" over what is UTF-8. In real UTF-16 the declaration would not have matched.
        return "utf-8"
    return named


def amount_of(text: str, currency: str | None, where: str) -> int:
    """Return the signed minor units of a plain amount with a dot or a comma before its decimals, or refuse it.

    Without a currency two decimals are read.
    """
    plain = re.sub(r"^([+-]?)0+(?=\d)", r"\1", text.strip().replace(",", "."))
    try:
        return parse_major(plain, currency or "EUR")
    except InputError:
        pass
    if re.fullmatch(r"[+-]?\d*\.\d+", plain):
        raise refuse(where, _("'%(value)s' has too many decimal places", value=text.strip()[:40]))
    raise refuse(where, _("'%(value)s' is not an amount", value=text.strip()[:40]))


def bank_day(year: int, month: int, day: int, where: str) -> tuple[date, bool]:
    """Return a day, and whether it was moved back to the last one of its month."""
    if 1 <= month <= MONTHS and LAST_OF_FEBRUARY < day <= LONGEST_MONTH:
        # Banks that count 30 days to a month write 30 February, and some write 31 November.
        _weekday, last = calendar.monthrange(year, month)
        return date(year, month, min(day, last)), day > last
    return day_of(year, month, day, where), False


def squeeze(text: str) -> str:
    """Return a text as one line, without runs of blanks and without control characters."""
    return " ".join(_CONTROL.sub(" ", text).split())


def is_iban(text: str) -> bool:
    """Return whether a text without blanks has the form and the check digits of an IBAN (ISO 13616)."""
    # stdnum.iban refuses the countries outside SWIFT's register, such as Angola and Cape Verde.
    return _IBAN.fullmatch(text) is not None and mod_97_10.is_valid(text[4:] + text[:4])


def find_iban(text: str) -> str:
    """Return the first IBAN in a text, or ""."""
    for found in re.finditer(r"\b[A-Z]{2}\d{2}(?: ?[A-Z0-9]){11,30}", text.upper()):
        parts = found[0].split(" ")
        # The match may run on into the next words, so these are dropped until the check digits fit.
        for cut in range(len(parts), 0, -1):
            candidate = "".join(parts[:cut])
            if is_iban(candidate):
                return candidate
    return ""
