"""When two movements are one: the same file twice, statements that overlap, camt.053 and camt.054 of one booking. Pure.

A movement has up to three keys, the surest first: the bank's own reference; the payer's end-to-end reference; the
content. Each holds for one day: banks use a reference again. Two movements of different bank references are two,
however alike. Each known movement answers for one new one only, the one that agrees in everything before any other, so
two identical lines of one file stay two payments.

What is left is compared once more by day and amount: banks write the same movement in other words in each format.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from hashlib import sha256

from stdnum import iban

from govern.bankfiles.model import Entry
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

SHORTEST, FEWEST_DIGITS = 5, 3


def plain_number(text: str) -> str:
    """The number without blanks, in capitals. InputError for what looks like an IBAN and has wrong check digits."""
    number = re.sub(r"[\s.]", "", text).upper()
    if not number:
        raise InputError(_("Type the IBAN, or the account number."))
    if "@" not in number and len(re.findall(r"\d", number)) < FEWEST_DIGITS:
        raise InputError(
            _("%(text)s is not an account number. Type the IBAN, or the number on the statements.", text=text.strip())
        )
    if re.match(r"[A-Z]{2}\d{2}", number) and not iban.is_valid(number):
        raise InputError(_("%(text)s is not a valid IBAN. Check it for a typing error.", text=text.strip()))
    return number


def is_same_account(own: str, stated: str) -> bool:
    """Whether a file means our account: the same number, or a national number that its IBAN ends with or contains."""
    said = re.sub(r"[\s.-]", "", stated).upper()
    if not said:
        return False
    own = own.replace("-", "")
    if own == said:
        return True
    parts = [part.lstrip("0") for part in re.split(r"[^0-9A-Z]+", said)]
    last = parts[-1] if parts else ""
    without_currency = re.sub(r"[A-Z]{3}$", "", last)
    return any(len(tail) >= SHORTEST and own.endswith(tail) for tail in (last, without_currency))


LEAST_LETTERS = 3
NEAR = 50
"""So many movements alike in day and amount are compared before and behind a place."""


class Found(StrEnum):
    """Whether a movement of a file is here; ``ALIKE``: it seems to be, in other words."""

    NEW = "new"
    KNOWN = "known"
    ALIKE = "alike"


@dataclass(frozen=True, slots=True)
class Keys:
    """Digests of one movement; "" where the bank gives nothing to make the key of."""

    bank: str
    sender: str
    content: str


@dataclass(frozen=True, slots=True)
class Told:
    """A movement as a file of ``format`` tells it: the ``accounts`` of the other side, the ``words`` beside them."""

    keys: Keys
    day: date
    amount_minor: int
    format: str
    accounts: frozenset[str]
    words: frozenset[str]


def words_of(texts: Iterable[str]) -> frozenset[str]:
    """What names and texts say, to be compared with what another file says."""
    words = re.findall(r"[^\W_]+", " ".join(texts).casefold())
    return frozenset(word for word in words if len(word) >= LEAST_LETTERS)


def told_by(account: str, entry: Entry, format_name: str) -> Told:
    """An entry of a file of ``account``."""
    texts = [text for detail in entry.details for text in (detail.counterparty, detail.reference)]
    accounts = frozenset(detail.account for detail in entry.details if detail.account)
    return Told(keys_of(account, entry), entry.date, entry.amount_minor, format_name, accounts, words_of(texts))


def keys_of(account: str, entry: Entry) -> Keys:
    """The keys of a movement of ``account``."""
    day, minor = entry.date.isoformat(), str(entry.amount_minor)
    references = sorted({d.end_to_end_id for d in entry.details if d.end_to_end_id})
    parties = sorted({_plain(d.account or d.counterparty) for d in entry.details})
    texts = sorted({_plain(d.reference)[:140] for d in entry.details})
    return Keys(
        _digest("bank", account, entry.bank_reference, minor) if _telling(entry.bank_reference) else "",
        _digest("sender", account, day, minor, *references) if references else "",
        _digest("content", account, day, minor, *parties, *texts),
    )


def _telling(reference: str) -> bool:
    return len(set(_plain(reference))) > 1


def _plain(text: str) -> str:
    return "".join(re.findall(r"[^\W_]+", text.casefold()))


def _digest(*parts: str) -> str:
    return sha256("\x1f".join(parts).encode()).hexdigest()


TIERS: tuple[Callable[[Told], Hashable], ...] = (
    lambda one: one.keys,
    lambda one: one.keys.bank and (one.keys.bank, one.day),
    lambda one: one.keys.sender,
    lambda one: one.keys.content,
)
"""What makes two movements one, the surest first; "" where there is nothing to compare."""


def sort_out(new: Sequence[Told], known: Sequence[Told]) -> list[Found]:
    """For each new movement whether it is here already; each known one is used once."""
    left = dict(enumerate(known))
    found = [Found.NEW] * len(new)
    for key_in in TIERS:
        places: dict[Hashable, list[int]] = defaultdict(list)
        for place, one in left.items():
            if key := key_in(one):
                places[key].append(place)
        for index, one in enumerate(new):
            if found[index] is Found.KNOWN:
                continue
            fitting = places.get(key_in(one), ())
            match = next((p for p in fitting if p in left and _agree(one.keys, left[p].keys)), None)
            if match is not None:
                found[index] = Found.KNOWN
                del left[match]
    for index in _in_other_words({i: one for i, one in enumerate(new) if found[i] is Found.NEW}, left):
        found[index] = Found.ALIKE
    return found


def _agree(one: Keys, other: Keys) -> bool:
    """Not told apart by the bank's references, nor, where these are missing, by the senders'."""
    if one.bank and other.bank:
        return one.bank == other.bank
    return not (one.sender and other.sender) or one.sender == other.sender


def _in_other_words(new: dict[int, Told], known: dict[int, Told]) -> set[int]:
    """Which new ones are of the day and amount of a known one, those that share most words with it first.

    Where a hundred members pay the same dues on one day, each is compared with those about as far down the day.
    """
    same: dict[tuple[date, int], list[int]] = defaultdict(list)
    reached: Counter[tuple[date, int]] = Counter()
    for place, one in known.items():
        same[one.day, one.amount_minor].append(place)
    pairs = []
    for index, one in new.items():
        at = reached[one.day, one.amount_minor]
        reached[one.day, one.amount_minor] += 1
        near = same.get((one.day, one.amount_minor), [])[max(0, at - NEAR) : at + NEAR]
        pairs += [(-len(one.words & known[p].words), index, p) for p in near if not _apart(one, known[p])]
    found: set[int] = set()
    used: set[int] = set()
    for _shared, index, place in sorted(pairs):
        if index not in found and place not in used:
            found.add(index)
            used.add(place)
    return found


def _apart(one: Told, other: Told) -> bool:
    """Whether two movements of one day and amount are two: other accounts, or told apart by files of one format."""
    if one.keys.sender and other.keys.sender and one.keys.sender != other.keys.sender:
        return True
    if one.format.partition(".")[0] == other.format.partition(".")[0]:  # every version of camt is one
        if one.keys.bank and other.keys.bank:
            return True
        if one.words and other.words and not one.words & other.words:
            return True
    if not one.accounts or not other.accounts or one.accounts & other.accounts:
        return False
    return not any(is_same_account(a, b) or is_same_account(b, a) for a in one.accounts for b in other.accounts)
