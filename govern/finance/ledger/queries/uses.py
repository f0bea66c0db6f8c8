"""What costs were for: an area above knows it and hands in ``Uses``; the books do without."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import FromClause, select

from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Leg, Voucher
from govern.finance.ledger.rules import AccountKind, LegDraft
from govern.kernel.actor import Actor

COSTS: FromClause = (
    select(
        Leg.id,
        Leg.entry_id,
        Leg.minor,
        Leg.currency,
        Leg.account_code,
        Account.name.label("account"),
        Entry.booked_on,
        Entry.text,
        Entry.reverses_id,
        Voucher.document,
        Voucher.file_id,
    )
    .join(Entry, (Entry.id == Leg.entry_id) & Entry.posted.is_(True))
    .join(Account, (Account.code == Leg.account_code) & (Account.kind == AccountKind.EXPENSE))
    .outerjoin(Voucher, Voucher.entry_id == Entry.id)
    .subquery("cost")
)
"""For joins of other areas: posted legs on accounts of expenses, with what their entry says."""


@dataclass(frozen=True, slots=True)
class Uses:
    """``offer``: what a cost can be for, as (key, name); ``follow``: told of an entry with its legs as they were given.

    It is asked about entries that name a use and about reversals. ``links``: (name, path) for the page of an entry.
    """

    offer: Callable[[], Sequence[tuple[str, str]]]
    follow: Callable[[Actor, Entry, Sequence[LegDraft]], None]
    links: Callable[[int], Sequence[tuple[str, str]]]


def offer_uses() -> list[tuple[str, str]]:
    """What a cost can be for, as (key, name); nothing where nobody knows."""
    uses = signals.cost_uses.find()
    return list(uses.offer()) if uses else []


def links_of(entry: Entry) -> list[tuple[str, str]]:
    """(name, path) of what the costs of an entry were for."""
    uses = signals.cost_uses.find()
    return list(uses.links(entry.id)) if uses else []


def select_legs_of(entry_id: Any) -> Any:
    """Keys of an entry's legs, in the order in which they were given."""
    return select(Leg.id).where(Leg.entry_id == entry_id).order_by(Leg.id)
