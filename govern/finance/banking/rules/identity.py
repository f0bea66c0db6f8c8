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
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from hashlib import sha256

from govern.bankfiles.model import Entry
from govern.finance.banking.rules.account_numbers import is_same_account
from govern.kernel.texts import fold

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
class Stretch:
    """The days and balances between which a file takes one account."""

    first_day: date
    opening_minor: int
    last_day: date
    closing_minor: int

    def leads_to(self, later: Stretch) -> bool:
        """Return whether ``later`` begins on the day and with the balance at which this one ends."""
        if self.opening_minor == later.opening_minor or self.closing_minor == later.closing_minor:
            return False
        return self.last_day == later.first_day and self.closing_minor == later.opening_minor


@dataclass(frozen=True, slots=True)
class Fingerprint:
    """What a movement is recognised by: ``accounts`` of the other side, ``words`` of its names and texts."""

    keys: Keys
    day: date
    amount_minor: int
    format: str
    accounts: frozenset[str]
    words: frozenset[str]
    came_with: Stretch | None = None


def words_of(texts: Iterable[str]) -> frozenset[str]:
    """Return the words of names and texts, by which two files' wordings are compared."""
    words = re.findall(r"[^\W_]+", fold(" ".join(texts)))
    return frozenset(word for word in words if len(word) >= LEAST_LETTERS)


def fingerprint_of(account: str, entry: Entry, format_name: str) -> Fingerprint:
    """Return the fingerprint of an entry in a file of our ``account``."""
    texts = []
    for detail in entry.details:
        texts += [detail.counterparty, detail.reference]
    return Fingerprint(
        keys=keys_of(account, entry),
        day=entry.date,
        amount_minor=entry.amount_minor,
        format=format_name,
        accounts=frozenset(detail.account for detail in entry.details if detail.account),
        words=words_of(texts),
    )


def keys_of(account: str, entry: Entry) -> Keys:
    """Return the keys of a movement of our ``account``. They are stored, so how they are made must not change."""
    day = entry.date.isoformat()
    minor = str(entry.amount_minor)
    bank_key = ""
    if _is_real_reference(entry.bank_reference):
        bank_key = _digest("bank", account, entry.bank_reference, minor)
    sender_key = ""
    references = sorted({detail.end_to_end_id for detail in entry.details if detail.end_to_end_id})
    if references:
        sender_key = _digest("sender", account, day, minor, *references)
    parties = sorted({_plain(detail.account or detail.counterparty) for detail in entry.details})
    texts = sorted({_plain(detail.reference)[:140] for detail in entry.details})
    return Keys(bank_key, sender_key, _digest("content", account, day, minor, *parties, *texts))


def _is_real_reference(reference: str) -> bool:
    """Return False for a filler such as "0000", which tells no movement from another."""
    return len(set(_plain(reference))) > 1


def _plain(text: str) -> str:
    return "".join(re.findall(r"[^\W_]+", text.casefold()))


def _digest(*parts: str) -> str:
    return sha256("\x1f".join(parts).encode()).hexdigest()


TIERS: tuple[Callable[[Fingerprint], Hashable], ...] = (
    lambda movement: movement.keys,
    lambda movement: movement.keys.bank and (movement.keys.bank, movement.day),
    lambda movement: movement.keys.sender,
    lambda movement: movement.keys.content,
)
"""What makes two movements one, the surest first; "" where there is nothing to compare."""


def sort_out(new: Sequence[Fingerprint], known: Sequence[Fingerprint]) -> list[Found]:
    """Return for each new movement whether it was imported before.

    Each known movement answers for one new one only, so that two identical payments stay two.
    """
    return _compare(new, dict(enumerate(known)))


def without_neighbours(
    stretch: Stretch | None, new: Sequence[Fingerprint], known: Sequence[Fingerprint]
) -> list[Fingerprint]:
    """Return the known movements, less those that the balances place just before or just after a new file.

    Two files can meet in the middle of a day, with the same taxi fare on either side.
    """
    if stretch is None:
        return list(known)
    beside: dict[Stretch, list[Fingerprint]] = defaultdict(list)
    remaining = []
    for movement in known:
        other = movement.came_with
        # The bank's own reference is surer than any balance.
        if other and not movement.keys.bank and movement.day == _meeting_day(stretch, other):
            beside[other].append(movement)
        else:
            remaining.append(movement)
    for movements in beside.values():
        compared = zip(new, sort_out(new, movements), strict=True)
        shared_minor = sum(movement.amount_minor for movement, state in compared if state is not Found.NEW)
        # Movements that cancel out leave the balance as it was, so they can be in both files after all.
        if not shared_minor or not sum(movement.amount_minor for movement in movements):
            remaining += movements
    return remaining


def _meeting_day(one: Stretch, other: Stretch) -> date | None:
    if one.leads_to(other):
        return one.last_day
    if other.leads_to(one):
        return other.last_day
    return None


def find_turned(
    account: str, entries: Sequence[Entry], new: Sequence[Fingerprint], known: Sequence[Fingerprint]
) -> dict[int, Found]:
    """Return the places of the entries that were imported before from a table, with the opposite sign.

    ``new`` are the fingerprints of the ``entries``. Only a known movement that answers for no entry as it stands can
    be such a one, so a payment and its return on the same day stay two.
    """
    unused = dict(enumerate(known))
    states = _compare(new, unused)
    # Only a table can be read the wrong way round. The format of the oldest imports was not kept.
    suspects = {place: old for place, old in unused.items() if "csv" in old.format or not old.format}
    turned_money = {(old.day, -old.amount_minor) for old in suspects.values()}
    turned = {}
    for place, entry in enumerate(entries):
        # An entry that the bank calls a return has the opposite sign of its payment by nature.
        if states[place] is Found.NEW and not entry.reversal and (entry.date, entry.amount_minor) in turned_money:
            opposite = replace(entry, amount_minor=-entry.amount_minor)
            turned[place] = fingerprint_of(account, opposite, new[place].format)
    turned_states = _compare(list(turned.values()), suspects)
    return {place: state for place, state in zip(turned, turned_states, strict=True) if state is not Found.NEW}


def _compare(new: Sequence[Fingerprint], unused: dict[int, Fingerprint]) -> list[Found]:
    """Return the state of each new movement, and take the known one that answers for it out of ``unused``."""
    states = [Found.NEW] * len(new)
    for key_of in TIERS:
        places_by_key: dict[Hashable, list[int]] = defaultdict(list)
        for place, movement in unused.items():
            if key := key_of(movement):
                places_by_key[key].append(place)
        for index, movement in enumerate(new):
            if states[index] is Found.KNOWN:
                continue
            for place in places_by_key.get(key_of(movement), ()):
                if place in unused and _keys_agree(movement.keys, unused[place].keys):
                    states[index] = Found.KNOWN
                    del unused[place]
                    break
    # No key finds a movement that came before in another format, in which the bank words it differently.
    unmatched = {index: movement for index, movement in enumerate(new) if states[index] is Found.NEW}
    for index, place in _find_reworded(unmatched, unused).items():
        states[index] = Found.ALIKE
        del unused[place]
    return states


def _keys_agree(one: Keys, other: Keys) -> bool:
    """Return False where the bank's references differ or, if one is missing, the senders' references do."""
    if one.bank and other.bank:
        return one.bank == other.bank
    if one.sender and other.sender:
        return one.sender == other.sender
    return True


def _find_reworded(new: dict[int, Fingerprint], known: dict[int, Fingerprint]) -> dict[int, int]:
    """Return for new movements a known one with the same day and amount, which may be the same in other words."""
    places_by_money: dict[tuple[date, int], list[int]] = defaultdict(list)
    for place, movement in known.items():
        places_by_money[movement.day, movement.amount_minor].append(place)
    seen: Counter[tuple[date, int]] = Counter()
    pairs = []
    for index, movement in new.items():
        money = (movement.day, movement.amount_minor)
        position = seen[money]
        seen[money] += 1
        # Hundreds of members may pay the same dues on one day. Only those about as far down the day are compared.
        near = places_by_money.get(money, [])[max(0, position - NEAR) : position + NEAR]
        for place in near:
            if not _are_distinct(movement, known[place]):
                shared_words = len(movement.words & known[place].words)
                pairs.append((-shared_words, index, place))
    reworded: dict[int, int] = {}
    used: set[int] = set()
    # The pairs that share most words come first, and each movement is in one pair only.
    for _rank, index, place in sorted(pairs):
        if index not in reworded and place not in used:
            reworded[index] = place
            used.add(place)
    return reworded


def _are_distinct(one: Fingerprint, other: Fingerprint) -> bool:
    """Return whether two movements of the same day and amount, whose keys did not match, are surely two."""
    if one.keys.sender and other.keys.sender and one.keys.sender != other.keys.sender:
        return True
    if _family_of(one.format) == _family_of(other.format):
        # Within one format a bank repeats its reference and its words, so a difference means something.
        if one.keys.bank and other.keys.bank:
            return True
        if one.words and other.words and one.words.isdisjoint(other.words):
            return True
    if not one.accounts or not other.accounts or one.accounts & other.accounts:
        return False
    # One format may give the IBAN where another gives the national number.
    for account in one.accounts:
        for other_account in other.accounts:
            if is_same_account(account, other_account) or is_same_account(other_account, account):
                return False
    return True


def _family_of(format_name: str) -> str:
    """Return "camt" for every version of it, such as "camt.053"."""
    family, _dot, _version = format_name.partition(".")
    return family
