"""Which money in the books a line of a statement may confirm. Pure."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from govern.finance.banking.rules.parts import EntryPart, is_within
from govern.finance.ledger.rules.bills import A_FEW_DAYS
from govern.kernel.texts import fold


@dataclass(frozen=True, slots=True)
class Unconfirmed:
    """What no line has confirmed of an entry on the ledger ``account``: money in, or below 0 money out.

    ``is_awaited``: the account has statements, and they begin no later than the entry.
    ``is_transfer``: the entry moves money between two accounts of the cluster.
    """

    entry_id: int
    on: date
    text: str
    account: str
    minor: int
    member_id: int | None = None
    is_awaited: bool = True
    is_transfer: bool = False
    is_by_hand: bool = False


LATE_AT_BANK = timedelta(days=90)
"""For how long cash, or money from before the first statement, is still offered. Awaited money always is."""


def is_expected(entry: Unconfirmed, account: str, day: date) -> bool:
    """Return whether a line should come for an entry: it is awaited, or from just before the first statement."""
    return entry.is_awaited or (entry.account == account and abs(day - entry.on) <= A_FEW_DAYS)


def can_confirm(entry: Unconfirmed, account: str, day: date) -> bool:
    """Return whether a line of this day, on this ledger account, can be the money of an entry at all."""
    if entry.is_transfer and entry.account != account:
        return False
    return entry.is_awaited or abs(day - entry.on) <= LATE_AT_BANK


class Matcher:
    """Finds the unconfirmed entries that have the member, the payee or the amount of a line."""

    def __init__(self, entries: Iterable[Unconfirmed]) -> None:
        self.by_member: dict[int | None, list[Unconfirmed]] = defaultdict(list)
        self.by_amount: dict[int, list[Unconfirmed]] = defaultdict(list)
        for entry in entries:
            self.by_member[entry.member_id].append(entry)
            self.by_amount[entry.minor].append(entry)

    def find(self, minor: int, account: str, day: date, members: Collection[int], payee: str = "") -> list[Unconfirmed]:
        """Return what a line may be: the same amount first, then by date. ``members``: those that it points to."""
        # Many members pay the same dues, so another member's equal payment is no candidate.
        found = [entry for entry in self.by_amount[minor] if not members or entry.member_id in {None, *members}]
        own = [entry for member_id in members for entry in self.by_member[member_id]]
        if payee:
            own += [entry for entry in self.by_member[None] if fold(payee) in fold(entry.text)]
        for entry in own:
            if entry.minor != minor and entry.minor * minor > 0 and is_expected(entry, account, day):
                found.append(entry)
        found = [entry for entry in found if can_confirm(entry, account, day)]
        return sorted(found, key=lambda entry: (entry.minor != minor, not entry.is_awaited, abs(day - entry.on)))

    def use_up(self, entry: Unconfirmed) -> None:
        """Stop offering an entry that one line is going to confirm."""
        self.by_member[entry.member_id].remove(entry)
        self.by_amount[entry.minor].remove(entry)


def is_sure(entry: Unconfirmed, account: str, day: date) -> bool:
    """Return whether a line of the entry's amount is that money, where neither is a member's. See ``ticks``."""
    # Money that is dated well after a line is more likely the next payment.
    if entry.member_id is not None or entry.on - day > A_FEW_DAYS:
        return False
    return entry.account == account and (is_expected(entry, account, day) or entry.is_transfer)


def fit_replacements(minor: int, entries: Sequence[Unconfirmed]) -> list[EntryPart]:
    """Return how the entries that replace a mistake take over ``minor`` of a line; nothing if they do not fit."""
    if sum(entry.minor for entry in entries) == minor:
        return [EntryPart(entry.entry_id, entry.minor) for entry in entries]
    for entry in sorted(entries, key=lambda entry: abs(entry.minor)):
        if is_within(minor, entry.minor):
            return [EntryPart(entry.entry_id, minor)]
    return []
