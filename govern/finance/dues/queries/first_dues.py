"""What an admitted member has to pay before it is active: its first bills, but of dues by the month only the first."""

from collections.abc import Iterable
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import get_policy, list_open_items, load_facts
from govern.finance.dues.queries.tariffs import engine_of, find_tariff
from govern.finance.dues.rules.account import Item, reckon
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.rules.claims import DUES
from govern.people.members.models import StatusChange
from govern.services.cluster.queries import today_here


def has_paid_first_dues(member_id: int, on: date) -> bool:
    """Return whether nothing of that is asked of a member on a day. What is deferred is not asked."""
    return not _sum_first_dues(list_open_items(on, member_id), member_id, on)


def owes_first_dues(activation: StatusChange) -> bool:
    """Return whether more than the small amount is still asked of what a member had to pay to become active."""
    today = today_here()
    member_id = activation.member_id
    facts = load_facts([member_id])[member_id]
    first = {part.id for part in facts.parts if part.issued_on <= activation.valid_from}
    items = [item for item in reckon(facts, today).items if item.instalment_id in first]
    return _sum_first_dues(items, member_id, activation.valid_from) > get_policy(today).small_minor


def _sum_first_dues(items: Iterable[Item | OpenItem], member_id: int, on: date) -> int:
    later = _list_later_periods(member_id, on)
    return sum(item.asked_minor for item in items if item.instalment_id not in later)


def _list_later_periods(member_id: int, on: date) -> set[int]:
    """Return the ids of the member's instalments that are for a further period, and are not due by ``on``."""
    statement = (
        select(Instalment.id, Invoice.fiscal_year)
        .join_from(Instalment, Invoice)
        .where(Invoice.member_id == member_id, Invoice.kind == DUES, Instalment.position > 1, Instalment.due_on > on)
    )
    rows = db.session.execute(statement).all()
    by_periods = {year for year in {row.fiscal_year for row in rows} if _is_by_periods(year)}
    return {row.id for row in rows if row.fiscal_year in by_periods}


def _is_by_periods(year: int) -> bool:
    tariff = find_tariff(year)
    return tariff is not None and not engine_of(tariff).is_yearly
