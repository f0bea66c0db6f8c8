"""The small amount: arrears up to it cost no reminder, no vote and no membership, and one person may write it off."""

from datetime import date

from sqlalchemy import exists, func, select
from sqlalchemy.orm import aliased

from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.models import AccountMovement, SmallAmount, Tariff, TariffDraft
from govern.finance.dues.queries.accounts import list_mergers, small_amount_on, with_relatives
from govern.finance.dues.rules.account import MovementKind
from govern.kernel.actor import Actor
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


def most_to_write_off_alone(actor: Actor, member_id: int, year: int) -> int:
    """Return how much of a member's debt this person can still give up in a year without a second one."""
    family = with_relatives([member_id], list_mergers())
    if not actor.members.isdisjoint(family):
        return 0
    counter = aliased(AccountMovement)
    given_up = select(func.coalesce(func.sum(-AccountMovement.amount_minor), 0)).where(
        AccountMovement.member_id.in_(family),
        AccountMovement.kind.in_([MovementKind.WRITE_OFF, MovementKind.BANK_FEE]),
        AccountMovement.on.between(date(year, 1, 1), date(year, 12, 31)),
        AccountMovement.relief_id.is_(None),
        AccountMovement.reverses_id.is_(None),
        ~exists().where(counter.reverses_id == AccountMovement.id),
    )
    small_minor = find_small_amount(today_here()) or 0
    return max(0, small_minor - int(db.session.scalars(given_up).one()))
