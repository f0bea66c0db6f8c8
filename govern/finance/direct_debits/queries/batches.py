"""Batches, their debits, and what the next batch would collect."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache

from sqlalchemy import ColumnElement, and_, exists, func, select
from sqlalchemy.orm import contains_eager, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.finance.direct_debits.models import Debit, DebitBatch, Mandate
from govern.finance.direct_debits.queries.mandates import IS_USED, LAST_USED, is_in_force
from govern.finance.direct_debits.rules.batches import WITHDRAWN, BatchState
from govern.finance.direct_debits.rules.countries import NEEDS_BIC, OUTSIDE_SEPA
from govern.finance.direct_debits.rules.mandates import MANDATE, Scheme, sequence_of
from govern.finance.direct_debits.rules.matching import CREDIT_DAYS
from govern.finance.dues.models import OpenItem, Payment
from govern.finance.dues.queries.accounts import list_open_items, open_on
from govern.finance.dues.queries.tariffs import is_by_periods
from govern.finance.dues.rules.account import NEVER, Span
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.claims import DUES
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class Collectable:
    """What is open of an instalment whose member lets it be collected."""

    instalment_id: int
    invoice_id: int
    number: str
    due_on: date
    amount_minor: int
    mandate: Mandate
    sequence: str
    lacks_address: bool

    @property
    def member(self) -> Member:
        return self.mandate.member

    @property
    def refused(self) -> str:
        """Return why banks would refuse the whole file because of this item, or "" if they take it."""
        if self.mandate.is_outside_sepa:
            return OUTSIDE_SEPA
        if self.mandate.lacks_bic:
            return NEEDS_BIC
        if not MANDATE.fullmatch(self.mandate.reference):
            return _("Banks do not accept the mandate reference %(text)s.", text=self.mandate.reference)
        if self.lacks_address:
            return _(
                "The member's or the cluster's account is outside the European Economic Area, so banks require the "
                "member's street, town and country, each in its own field."
            )
        return ""


def batch_topic(batch_id: int) -> str:
    """Name the notice that members get before their accounts are debited."""
    return f"debit-batch:{batch_id}"


def get_batch(batch_id: int) -> DebitBatch:
    return fetch(DebitBatch, batch_id)


def get_debit(debit_id: int) -> Debit:
    return fetch(Debit, debit_id)


def list_batches() -> list[tuple[DebitBatch, int, int, int]]:
    """Return each batch with the number of its debits, their total and how many ended, newest first."""
    statement = select(DebitBatch, func.count(), func.sum(Debit.amount_minor), func.count(Debit.ended_on)).join(Debit)
    rows = db.session.execute(statement.group_by(DebitBatch.id).order_by(DebitBatch.id.desc()))
    return [(batch, count, int(total), ended) for batch, count, total, ended in rows]


def list_debits(batch: DebitBatch) -> Sequence[Debit]:
    """Return the debits of a batch in order, each with its invoice, its mandate and the member of that."""
    loaded = (joinedload(Debit.invoice), joinedload(Debit.mandate).joinedload(Mandate.member))
    return db.session.scalars(
        select(Debit).filter_by(batch_id=batch.id).options(*loaded).order_by(Debit.position)
    ).all()


def list_collectable(scheme: Scheme, collect_on: date, today: date) -> list[Collectable]:
    """Return what is to pay today and due by ``collect_on``, of members with a mandate of this scheme."""
    item = select(OpenItem).where(open_on(today), OpenItem.to_pay_minor > 0).subquery()
    has_running_debit = exists().where(Debit.instalment_id == item.c.instalment_id, Debit.ended_on.is_(None))
    # An earlier debit whose credit is overdue may have been collected all the same. Its member is left out until
    # somebody has booked it or marked it as refused.
    with_overdue_debit = (
        select(Mandate.member_id)
        .join(Debit)
        .join(DebitBatch)
        .where(is_waiting(), DebitBatch.collect_on < today - timedelta(days=CREDIT_DAYS))
        .correlate(None)
    )
    statement = (
        select(item, Invoice.number, Mandate, LAST_USED.label("last_used"), IS_USED.label("used"))
        .join(Invoice, Invoice.id == item.c.invoice_id)
        .join(Mandate, and_(Mandate.member_id == item.c.member_id, is_in_force(collect_on), Mandate.scheme == scheme))
        .join(Mandate.member)
        .options(contains_eager(Mandate.member))
        .where(item.c.due_on <= collect_on, ~has_running_debit, item.c.member_id.not_in(with_overdue_debit))
        .order_by(Member.code, item.c.due_on, item.c.instalment_id)
    )
    collectable: list[Collectable] = []
    mandates_in_list: set[int] = set()
    after_leaving = _list_after_leaving(today)
    creditor_iban = sender_on(today).iban
    for row in db.session.execute(statement):
        if row.instalment_id in after_leaving:
            continue
        mandate = row.Mandate
        # A one-off mandate covers one debit, so the oldest instalment in this list uses it up.
        used = row.used or mandate.id in mandates_in_list
        if mandate.has_lapsed(collect_on, row.last_used, used=used):
            continue
        mandates_in_list.add(mandate.id)
        collectable.append(
            Collectable(
                instalment_id=row.instalment_id,
                invoice_id=row.invoice_id,
                number=row.number,
                due_on=row.due_on,
                amount_minor=row.to_pay_minor,
                mandate=mandate,
                sequence=sequence_of(one_off=mandate.one_off),
                lacks_address=mandate.lacks_address(creditor_iban),
            )
        )
    return collectable


def _list_after_leaving(today: date) -> set[int]:
    """Return the open instalments of dues for a time after their member has left. Their invoice awaits correction."""
    statement = (
        select(Instalment, Invoice.fiscal_year, Member.left_on)
        .join_from(OpenItem, Instalment)
        .join(Invoice, Invoice.id == Instalment.invoice_id)
        .join(Member, Member.id == Invoice.member_id)
        .where(open_on(today), Invoice.kind == DUES, Member.left_on.is_not(None))
    )
    has_periods = cache(is_by_periods)
    found = set()
    for instalment, year, left_on in db.session.execute(statement).all():
        first_day = instalment.period_start or date(year, 1, 1)
        if instalment.period_start is None and instalment.plan == 1 and has_periods(year):
            # It is older than stored periods, and falls due in its own.
            first_day = instalment.due_on
        if left_on is not None and first_day >= left_on:
            found.add(instalment.id)
    return found


def list_due_days(scheme: Scheme, today: date) -> set[date]:
    """Return the due days of what members with a mandate of this scheme have to pay."""
    with_mandate = select(Mandate.member_id).where(is_in_force(today), Mandate.scheme == scheme)
    statement = select(OpenItem.due_on).where(
        open_on(today), OpenItem.to_pay_minor > 0, OpenItem.member_id.in_(with_mandate)
    )
    return set(db.session.scalars(statement.distinct()))


def for_one_file(due: Sequence[Collectable]) -> list[Collectable]:
    """Return what banks take of ``due`` in one block; some refuse a file with two.

    Mandates for one collection only are a block of their own, so they wait for the next batch.
    """
    acceptable = [item for item in due if not item.refused]
    recurring = [item for item in acceptable if not item.mandate.one_off]
    return recurring or acceptable


def list_announced_before(batch: DebitBatch) -> set[int]:
    """Return the members that were in an earlier batch for the same day, which is withdrawn."""
    statement = (
        select(Mandate.member_id)
        .join(Debit)
        .join(DebitBatch)
        .where(DebitBatch.id < batch.id, DebitBatch.collect_on == batch.collect_on, Debit.end_reason == WITHDRAWN)
    )
    return set(db.session.scalars(statement))


def is_waiting() -> ColumnElement[bool]:
    """Return the condition that a debit is neither credited nor ended."""
    return and_(Debit.ended_on.is_(None), Debit.payment_id.is_(None))


def list_running(members: Collection[int]) -> Iterator[tuple[int, Span]]:
    """Yield each debit of these members: under way from its notice until it is paid, has ended, or is overdue."""
    statement = (
        select(Mandate.member_id, Debit, DebitBatch, Payment.received_on)
        .join_from(Debit, Mandate)
        .join(DebitBatch)
        .outerjoin(Payment, Payment.id == Debit.payment_id)
        .where(Mandate.member_id.in_(members))
    )
    for member_id, debit, batch, paid_on in db.session.execute(statement):
        until = min(batch.collect_on + timedelta(days=CREDIT_DAYS + 1), debit.ended_on or NEVER, paid_on or NEVER)
        first = clock.local_day(batch.prepared_at, get_cluster().zone)
        yield member_id, Span(debit.amount_minor, first, until, batch.collect_on)


def list_changed(batch: DebitBatch, today: date) -> list[str]:
    """Return the names of the members from whom a batch that is not sent yet would take what it no longer may."""
    if batch.state is not BatchState.PREPARED:
        return []
    asked_of_instalment = {}
    asked_of_member = Counter[int]()
    for item in list_open_items(today):
        asked_of_instalment[item.member_id, item.instalment_id] = item.asked_minor
        asked_of_member[item.member_id] += item.asked_minor
    # Debits of other batches count too: together they must not take more than the member is asked for.
    under_way = Counter[int]()
    waiting_debits = select(Mandate.member_id, Debit.amount_minor).join(Debit).where(is_waiting())
    for member_id, minor in db.session.execute(waiting_debits):
        under_way[member_id] += minor
    after_leaving = _list_after_leaving(today)
    names = []
    for debit in list_debits(batch):
        member_id = debit.mandate.member_id
        exceeds_instalment = debit.amount_minor > asked_of_instalment.get((member_id, debit.instalment_id), 0)
        exceeds_debt = under_way[member_id] > asked_of_member[member_id]
        mandate_ends = (debit.mandate.ended_on or NEVER) <= batch.collect_on
        if exceeds_instalment or exceeds_debt or mandate_ends or debit.instalment_id in after_leaving:
            names.append(debit.mandate.member.name)
    return list(dict.fromkeys(names))
