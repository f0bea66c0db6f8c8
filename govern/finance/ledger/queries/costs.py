"""The costs in the books, and what a higher package can say they were for."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from sqlalchemy import FromClause, Subquery, false, literal, select

from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Leg, Voucher
from govern.finance.ledger.queries.balances import posted
from govern.finance.ledger.queries.entries import get_entry, legs_of
from govern.finance.ledger.queries.scans import scan_id_of_entry
from govern.finance.ledger.rules.chart import AccountKind
from govern.finance.ledger.rules.entries import LegDraft

COSTS: FromClause = (
    select(
        Leg.id,
        Leg.entry_id,
        Leg.minor,
        Leg.currency,
        Leg.account_code,
        Leg.fund_code,
        Account.name.label("account"),
        Entry.booked_on,
        Entry.text,
        Entry.text_wording,
        Entry.reverses_id,
        Voucher.document,
        Voucher.dated_on,
        Voucher.deposit_minor,
        scan_id_of_entry().label("file_id"),
    )
    .join(Entry, posted())
    .join(Account, (Account.code == Leg.account_code) & (Account.kind == AccountKind.EXPENSE))
    .outerjoin(Voucher, Voucher.entry_id == Entry.id)
    .subquery("cost")
)
"""For joins of other areas: posted legs on accounts of expenses, with what their entry says."""


def offer_uses(years: Collection[int] | None = None) -> list[tuple[str, str]]:
    """Return (key, name) of what a cost can be for, in these years or the current ones; nothing without budgets."""
    uses = signals.cost_uses.find()
    return list(uses.offer(years)) if uses else []


def account_for(use_key: str) -> str:
    """Return the account on which costs for a use are usually booked, or "" without one."""
    uses = signals.cost_uses.find()
    return uses.account(use_key) if uses and use_key else ""


def select_bills() -> Subquery:
    """Return (entry_id, supplier, invoice) for joins. Only a cost that has a use names its bill."""
    uses = signals.cost_uses.find()
    if uses is not None:
        return uses.bills().subquery()
    nothing = select(Leg.entry_id, literal("").label("supplier"), literal("").label("invoice")).where(false())
    return nothing.subquery()


def select_legs_of(entry_id: Any) -> Any:
    """Keys of an entry's legs, in the order in which they were given."""
    return select(Leg.id).where(Leg.entry_id == entry_id).order_by(Leg.id)


def legs_with_uses(entry_id: int) -> list[LegDraft]:
    """Return the legs of an entry, each with what it is for today."""
    legs = legs_of(get_entry(entry_id))
    uses = signals.cost_uses.find()
    if uses is None:
        return legs
    return [replace(leg, use=use) for leg, use in zip(legs, uses.of_legs(entry_id), strict=True)]


def repeat_uses(costs: Mapping[int, tuple[int, int | None]]) -> dict[int, signals.NamedUse | None]:
    """Return what new costs are for if they repeat earlier ones. Each is given as (earlier leg, its own year).

    A refund has no year of its own, and goes back to the line of its cost.
    A cost whose earlier leg had no use is left out. It gets None where a person has to choose again.
    """
    uses = signals.cost_uses.find()
    return uses.repeat(costs) if uses and costs else {}
