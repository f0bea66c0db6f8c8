"""The numbers of invoices, and the payment reference made of one: an ISO 11649 creditor reference. Pure."""

import re
from typing import NamedTuple

from stdnum import iso11649
from stdnum.iso7064 import mod_97_10

BODY = re.compile(r"RF\d{2}((?:19|2[012])\d{2})(\d{4,})")

LONGEST_KEY = 21
"""So many letters and digits fit into a creditor reference."""

_WRITTEN_NUMBER = re.compile(r"[A-Za-z0-9]+(?:[-/. _]{1,3}[A-Za-z0-9]+){0,4}")

_LIKE_OURS = re.compile(r"((?:19|2[012])\d{2})(\d{4}|[1-9]\d{4})")


class Place(NamedTuple):
    """Where a number stands in our own series."""

    year: int
    sequence: int


def key_of_number(number: str) -> str:
    """Return a number as it is compared: "R2026013" for "r-2026/013". Payers and banks change what is between."""
    return re.sub(r"[^A-Z0-9]", "", number.upper())


def is_a_number(reference: str) -> bool:
    """Return whether a reference of earlier books is the number of an invoice, and not words such as "Dues 2025"."""
    if not _WRITTEN_NUMBER.fullmatch(reference) or not re.search(r"\d", reference):
        return False
    if re.search(r"[A-Za-z]{4}", reference) or len(key_of_number(reference)) > LONGEST_KEY:
        return False
    # "2025" and "2025/2026" name the period that the dues are for.
    period = re.fullmatch(r"(20\d\d)(?:\D+(20\d\d))?", reference)
    return period is None or (period[2] is not None and int(period[2]) != int(period[1]) + 1)


def place_in_series(number: str) -> Place | None:
    """Return year and sequence of a number that a payer could not tell from one of ours, such as "2026/0006"."""
    found = _LIKE_OURS.fullmatch(key_of_number(number))
    if found is None:
        return None
    return Place(int(found[1]), int(found[2]))


def reference_of(number: str) -> str:
    """Return the payment reference of an invoice, "RF3120260001" for "2026-0001"; ValueError for what is no number."""
    key = key_of_number(number)
    if not re.search(r"\d", key) or len(key) > LONGEST_KEY:
        raise ValueError(f"{number!r} is not the number of an invoice")
    check_digits = mod_97_10.calc_check_digits(f"{key}RF")  # ISO 11649: the letters count behind the body
    return f"RF{check_digits}{key}"


def key_in_reference(reference: str) -> str | None:
    """Return the ``key_of_number`` that a reference was made of; None for other text, or when a digit is wrong."""
    plain = key_of_number(reference)
    return plain[4:] if iso11649.is_valid(plain) else None


def number_of(reference: str) -> str | None:
    """Return the invoice number behind a reference, or None when it is not one of ours or a digit is wrong.

    Spaces and small letters, as people and banks write them, do not matter.
    """
    plain = re.sub(r"\s", "", reference).upper()
    found = BODY.fullmatch(plain)
    if found is None or not iso11649.is_valid(plain):
        return None
    return f"{found.group(1)}-{found.group(2)}"
