"""Whether what a bank or a person wrote points to a supplier's bill. Pure."""

import re
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property, lru_cache

from govern.kernel.texts import fold, plain_words

A_FEW_DAYS = timedelta(days=7)
"""How far a typed date may be off without anybody having been late."""
TIME_TO_PAY = timedelta(days=90)
"""How far apart a bill and its payment may be, where no number links them."""
LEAST_LETTERS = 3
"""Shorter words, such as "de" or "SA", tell no supplier from another."""
LEGAL_FORMS = frozenset(["gmbh", "inc", "lda", "limited", "llc", "ltd", "ltda", "plc", "san", "srl", "sti", "tic"])
MOST_PIECES = 5
"""In so many words a bank may write one number, such as "FT 2027/A-12"."""


@dataclass(frozen=True)
class Words:
    """Who was paid, as far as that stands apart, and all else that was written about the payment."""

    payee: str
    text: str = ""

    def names_supplier(self, supplier: str) -> bool:
        """Return whether the supplier is named. Banks cut names short, and people leave out their endings."""
        wanted = _telling_words(supplier)
        if not wanted:
            return False
        written = set(_telling_words(f"{self.payee} {self.text}"))
        first_two = [word for word in wanted if len(word) > LEAST_LETTERS][:2]
        if set(wanted) <= written or (len(first_two) > 1 and set(first_two) <= written):
            return True
        payee = _telling_words(self.payee)
        return bool(payee) and (set(payee) <= set(wanted) or "".join(wanted).startswith("".join(payee)))

    def names_number(self, number: str) -> bool:
        return bool(_plain_number(number)) and _plain_number(number) in self._numbers

    def names_other_number(self, number: str) -> bool:
        """Return whether the text has a number of the same series instead, such as PA-113 for PA-112."""
        if not _plain_number(number) or self.names_number(number):
            return False
        return _series_of(_plain_number(number)) in map(_series_of, self._numbers)

    @cached_property
    def _numbers(self) -> set[str]:
        """Each run of neighbouring words, joined."""
        words = plain_words(self.text)
        runs = set()
        for start in range(len(words)):
            for length in range(1, MOST_PIECES + 1):
                runs.add("".join(words[start : start + length]))
        return runs


def name_bill(text: str, *details: str) -> str:
    """Return the text of an entry, with the supplier and number that it does not have itself."""
    return ", ".join([str(text), *(detail for detail in details if fold(detail) not in fold(text))])


def are_other_numbers(one: str, other: str) -> bool:
    """Return whether two invoice numbers are known, and differ. People leave out letters, years and leading zeros."""
    short, long = sorted((re.sub(r"\D", "", number).lstrip("0") for number in (one, other)), key=len)
    return not long.endswith(short)


def _plain_number(number: str) -> str:
    return "".join(plain_words(number))


def _series_of(number: str) -> str:
    return re.sub(r"\d", "#", number)


@lru_cache(maxsize=4096)
def _telling_words(name: str) -> tuple[str, ...]:
    words = plain_words(name)
    telling = [word for word in words if len(word) >= LEAST_LETTERS and word not in LEGAL_FORMS]
    return tuple(telling or words)
