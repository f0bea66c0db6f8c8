"""The small amount: arrears up to it cost no reminder, no vote and no membership, and one person may write it off."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import exists, func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.models import ForgivenAlone, SmallAmount, Tariff, TariffDraft
from govern.finance.dues.queries.accounts import list_mergers, small_amount_on, with_relatives
from govern.finance.dues.queries.reductions import is_forgiven_in, is_taken_back
from govern.services.cluster.queries import today_here

IS_REQUESTED = SmallAmount.valid_from.is_(None) & SmallAmount.draft_id.is_(None) & SmallAmount.refused_on.is_(None)
"""Condition: the amount waits for a second person."""


def find_small_amount(day: date) -> int | None:
    return db.session.scalar(select(small_amount_on(day)))


def get_small_amount(small_id: int) -> SmallAmount:
    return fetch(SmallAmount, small_id)


def find_requested_amount() -> SmallAmount | None:
    return db.session.scalar(select(SmallAmount).where(IS_REQUESTED))


def comes_with_tariff() -> bool:
    """Return whether a drafted tariff can still bring the small amount with it: neither has been set before."""
    is_set = exists().select_from(Tariff) | exists().where(SmallAmount.valid_from.is_not(None))
    return not db.session.scalar(select(is_set))


def find_drafted_amount(draft: TariffDraft) -> SmallAmount | None:
    """Return the small amount that would come into force with this draft."""
    drafted = db.session.scalar(select(SmallAmount).filter_by(draft_id=draft.id))
    return drafted if drafted and comes_with_tariff() else None


def list_family(member_id: int) -> set[int]:
    """Return the member and all that mergers join to it. They share one small amount."""
    return with_relatives([member_id], list_mergers())


def small_amount_left(family: Collection[int], year: int) -> int:
    """Return how much of the small amount one person can still forgive these members in a year."""
    forgiven = select(func.coalesce(func.sum(ForgivenAlone.amount_minor), 0)).where(
        ForgivenAlone.member_id.in_(family), is_forgiven_in(year), ~is_taken_back()
    )
    small_minor = func.coalesce(small_amount_on(today_here()), 0)
    return max(0, int(db.session.scalars(select(small_minor - forgiven.scalar_subquery())).one()))
