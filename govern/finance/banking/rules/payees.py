"""Which account a payee had last time. A payee is the other side of a line, also where money comes in. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import NamedTuple

from govern.finance.banking.rules.matching import Received
from govern.kernel.texts import fold
from govern.tables.days import is_month

SEARCHED = 12
"""So many of a payee's bookings are searched for the same amount."""
RECENT = 3
"""So many of a payee's bookings have to agree."""


class Purpose(NamedTuple):
    account: str
    fund: str


@dataclass(frozen=True, slots=True)
class Precedent:
    """A booked line. It has no ``purpose`` where that cannot be repeated: it was split, or was a member's money."""

    line: Received
    purpose: Purpose | None
    leg_id: int = 0
    account_name: str = ""
    fund_name: str = ""
    is_cost: bool = False


class Recalled(NamedTuple):
    """``is_steady``: nothing in the payee's recent bookings speaks for another purpose."""

    precedent: Precedent
    is_steady: bool
    is_refund: bool = False


@lru_cache(maxsize=4096)
def lasting_words(text: str) -> str:
    """Return what stays the same in a bank's text from month to month: no numbers, codes or names of months."""
    words = re.findall(r"[^\W_]+", fold(text))
    return " ".join(word for word in words if not re.search(r"\d", word) and not is_month(word))


def _keys_of(line: Received) -> list[tuple[bool, str]]:
    """Return what a payee is known by, the surest first, each with whether the money came in."""
    # Card payments to many shops go to one account, so a name goes before it. Some banks have only one column of text.
    name = lasting_words(line.name) or fold(line.name)
    keys = [name, line.account] if name else [line.account or lasting_words(line.text)]
    return [(line.amount_minor > 0, key) for key in keys if key]


def _stem_of(line: Received) -> tuple[bool, str]:
    """Return whether money came in, and the name or else the text without its last word, which may be a code."""
    text = (line.name or line.text).replace("*", " ").strip()
    stem, _blank, _last = text.rpartition(" ")
    return line.amount_minor > 0, lasting_words(stem)


class Payees:
    """The booked lines of each payee. They are given with the newest booking first, so a correction leads."""

    def __init__(self, precedents: Iterable[Precedent]) -> None:
        self.by_key: dict[tuple[bool, str], list[Precedent]] = defaultdict(list)
        self.by_stem: dict[tuple[bool, str], list[Precedent]] = defaultdict(list)
        for precedent in precedents:
            self.by_stem[_stem_of(precedent.line)].append(precedent)
            for key in _keys_of(precedent.line):
                self.by_key[key].append(precedent)

    def recall(self, line: Received) -> Recalled | None:
        """Return the booking of this payee that a line is most like."""
        for rank, key in enumerate(_keys_of(line)):
            if earlier := self.by_key.get(key):
                recalled = _choose(line, earlier)
                return recalled._replace(is_steady=recalled.is_steady and rank == 0)
        return self._recall_by_stem(line)

    def recall_refund(self, line: Received, recalled: Recalled | None) -> Recalled | None:
        """Return the cost that money from a supplier may refund, unless it was ``recalled`` as other income."""
        if recalled is not None and not recalled.precedent.is_cost:
            return recalled
        paid = self.recall(replace(line, amount_minor=-line.amount_minor))
        if paid is None or not paid.precedent.is_cost:
            return recalled
        return Recalled(paid.precedent, is_steady=False, is_refund=True)

    def _recall_by_stem(self, line: Received) -> Recalled | None:
        """Recall a payee whose text ends in a changing code. That word may also be a shop, so the amounts must fit."""
        came_in, stem = _stem_of(line)
        earlier = self.by_stem.get((came_in, stem), [])[:RECENT]
        if not stem or not earlier or line.account:
            return None
        last = earlier[0]
        if not all(precedent.purpose == last.purpose and _is_near(line, precedent) for precedent in earlier):
            return None
        has_changed = len({(precedent.line.name or precedent.line.text).split()[-1] for precedent in earlier}) > 1
        return Recalled(last, is_steady=has_changed)


def _choose(line: Received, earlier: list[Precedent]) -> Recalled:
    # A landlord may be paid for rent and for heating. The text tells them apart.
    words = lasting_words(line.text)
    alike = [precedent for precedent in earlier if lasting_words(precedent.line.text) == words]
    earlier = alike or earlier
    for precedent in earlier[:SEARCHED]:
        if precedent.line.amount_minor == line.amount_minor:
            return Recalled(precedent, is_steady=True)
    last, *before = earlier[:RECENT]
    if before:
        return Recalled(last, is_steady=all(precedent.purpose == last.purpose for precedent in before))
    # One purchase in a shop says little about the next, unless the amounts are within a tenth of each other.
    return Recalled(last, is_steady=_is_near(line, last))


def _is_near(line: Received, precedent: Precedent) -> bool:
    difference = abs(precedent.line.amount_minor - line.amount_minor)
    return 10 * difference <= abs(precedent.line.amount_minor)
