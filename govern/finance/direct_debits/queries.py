"""Mandates, what can be collected with them, and the batches."""

import itertools
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, and_, exists, func, or_, select
from sqlalchemy.orm import aliased, contains_eager, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.queries.lines import is_tied
from govern.finance.direct_debits.models import Debit, DebitBatch, Mandate
from govern.finance.direct_debits.rules import (
    DAYS,
    EURO,
    MANDATE,
    WITHDRAWN,
    BatchState,
    Collected,
    Scheme,
    debit_named,
    is_spent,
    postal_address,
    sequence_of,
)
from govern.finance.dues.models import OpenItem, Payment
from govern.finance.dues.queries.accounts import list_open_items, open_on
from govern.finance.dues.rules.account import NEVER, Span
from govern.finance.dues.rules.references import BATCH
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules import DirectDebit
from govern.finance.ledger.models import Entry
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster

LONGEST_CODE = 30
"""So much of a member's code fits into the reference of a mandate."""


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

    @property
    def member(self) -> Member:
        return self.mandate.member

    @property
    def refused(self) -> str:
        """Why banks would refuse the whole file for it, "" when they take it."""
        if not MANDATE.fullmatch(self.mandate.reference):
            return _("Banks refuse the reference of its mandate, %(text)s.", text=self.mandate.reference)
        if postal_address(self.mandate.iban, self.member.address, self.member.country) is None:
            return _(
                "Its account lies outside the European Economic Area, so banks ask for its address. Fill in address "
                "(the town last) and country at the member."
            )
        return ""


def get_mandate(mandate_id: int) -> Mandate:
    """The mandate, or NotFoundError."""
    return fetch(Mandate, mandate_id)


def get_batch(batch_id: int) -> DebitBatch:
    """The batch, or NotFoundError."""
    return fetch(DebitBatch, batch_id)


def get_debit(debit_id: int) -> Debit:
    """The debit, or NotFoundError."""
    return fetch(Debit, debit_id)


def live_mandate(on: date) -> Any:
    """Condition: the mandate stands on ``on``."""
    return and_(Mandate.signed_on <= on, or_(Mandate.ended_on.is_(None), Mandate.ended_on > on))


def find_mandate(member_id: int, on: date) -> Mandate | None:
    """The member's mandate that stands on ``on``, or None."""
    return db.session.scalar(select(Mandate).where(Mandate.member_id == member_id, live_mandate(on)))


def free_reference(member: Member) -> str:
    """The next reference for a mandate of this member: the letters of its code that banks take, and a number."""
    code = "".join(letter for letter in member.code if MANDATE.fullmatch(letter)) or f"M{member.id}"
    taken = {one.lower() for one in db.session.scalars(select(Mandate.reference))}
    return next(text for nth in itertools.count(1) if (text := f"{code[:LONGEST_CODE]}-{nth}").lower() not in taken)


_LAST_USED = (
    select(func.max(DebitBatch.collect_on))
    .join(Debit, Debit.batch_id == DebitBatch.id)
    .where(Debit.mandate_id == Mandate.id, Debit.payment_id.is_not(None))
    .scalar_subquery()
)
_USED = exists().where(Debit.mandate_id == Mandate.id, Debit.ended_on.is_(None))


def list_mandates(on: date) -> list[tuple[Mandate, bool]]:
    """Each mandate and whether it is spent by ``on``; those that stand first, by the code of the member."""
    statement = select(Mandate, _LAST_USED, _USED).join(Mandate.member).options(contains_eager(Mandate.member))
    order = (Mandate.ended_on.is_not(None), Member.code, Mandate.id)
    return [
        (mandate, is_spent(mandate.signed_on, last_used, on, one_off=mandate.one_off, used=used))
        for mandate, last_used, used in db.session.execute(statement.order_by(*order))
    ]


def list_batches() -> list[tuple[DebitBatch, int, int, int]]:
    """(batch, number of debits, total in minor units, how many came back), newest first."""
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
    """Return what is to pay today and due by ``collect_on``, of members with a mandate of this scheme.

    Nothing of a member whose earlier debit is overdue at the bank: it may have been collected.
    """
    part = select(OpenItem).where(open_on(today), OpenItem.to_pay_minor > 0).subquery()
    running = exists().where(Debit.instalment_id == part.c.instalment_id, Debit.ended_on.is_(None))
    missing = (
        select(Mandate.member_id)
        .join(Debit)
        .join(DebitBatch)
        .where(_waits(), DebitBatch.collect_on < today - timedelta(days=DAYS))
    )
    statement = (
        select(part, Invoice.number, Mandate, _LAST_USED.label("last_used"), _USED.label("used"))
        .join(Invoice, Invoice.id == part.c.invoice_id)
        .join(Mandate, and_(Mandate.member_id == part.c.member_id, live_mandate(collect_on), Mandate.scheme == scheme))
        .join(Mandate.member)
        .options(contains_eager(Mandate.member))
        .where(part.c.due_on <= collect_on, ~running, part.c.member_id.not_in(missing.correlate(None)))
        .order_by(Member.code, part.c.due_on, part.c.instalment_id)
    )
    found: list[Collectable] = []
    seen: set[int] = set()
    for row in db.session.execute(statement):
        mandate = row.Mandate
        began = row.used or mandate.id in seen
        if is_spent(mandate.signed_on, row.last_used, collect_on, one_off=mandate.one_off, used=began):
            continue
        seen.add(mandate.id)
        found.append(
            Collectable(
                instalment_id=row.instalment_id,
                invoice_id=row.invoice_id,
                number=row.number,
                due_on=row.due_on,
                amount_minor=row.to_pay_minor,
                mandate=mandate,
                sequence=sequence_of(one_off=mandate.one_off),
            )
        )
    return found


def for_one_file(due: Sequence[Collectable]) -> list[Collectable]:
    """Return what banks take of ``due`` in one block; some refuse a file with two.

    Mandates for one collection only are a block of their own, so they wait for the next batch.
    """
    taken = [one for one in due if not one.refused]
    recurring = [one for one in taken if not one.mandate.one_off]
    return recurring or taken


def list_told_before(batch: DebitBatch) -> set[int]:
    """Return the members that were in an earlier batch for the same day, which is withdrawn."""
    statement = (
        select(Mandate.member_id)
        .join(Debit)
        .join(DebitBatch)
        .where(DebitBatch.id < batch.id, DebitBatch.collect_on == batch.collect_on, Debit.end_reason == WITHDRAWN)
    )
    return set(db.session.scalars(statement))


def find_waiting_batch(text: str) -> tuple[int, str] | None:
    """Return key and name of the batch that a text of the bank names, while it waits for its money."""
    said = BATCH.search(text.upper())
    if said is None:
        return None
    batch = db.session.scalar(select(DebitBatch).filter_by(message=f"DD{said[1]}-{said[2]}"))
    if batch is None or batch.state is not BatchState.SENT:
        return None
    return batch.id, batch.message


def find_debit_of(payment_id: int) -> Debit | None:
    return db.session.scalar(select(Debit).where(Debit.payment_id == payment_id))


def select_returned() -> Select[int | None, int]:
    """Select the payment of each debit that came back, and the charges that were booked for it."""
    return select(Debit.payment_id, Debit.charges_minor).where(
        Debit.ended_on.is_not(None), Debit.payment_id.is_not(None)
    )


def mandate_accounts() -> Select[str, int]:
    """Select of (IBAN, member id) of every mandate ever given: accounts that are known to be a member's."""
    return select(Mandate.iban, Mandate.member_id)


def _has_failed() -> ColumnElement[bool]:
    """Condition on a debit and its batch: the bank refused it or took it back, even if the batch was withdrawn then."""
    return and_(Debit.ended_on.is_not(None), or_(DebitBatch.withdrawn_on.is_(None), Debit.end_reason != WITHDRAWN))


def _is_latest() -> ColumnElement[bool]:
    """Condition on a debit: no later one of its mandate is under way or has worked."""
    later = aliased(Debit)
    since = exists().where(later.mandate_id == Debit.mandate_id, later.batch_id > Debit.batch_id)
    return ~since.where(later.ended_on.is_(None)).correlate_except(later)


def _must_transfer(day: Any, *known: ColumnElement[bool]) -> ColumnElement[bool]:
    """Condition on a mandate: its member is asked for transfers, on paper, on pages and in emails alike.

    That is so while the member is late, its latest debit has failed, or what a debit failed to collect is to pay.
    ``known``: which of the failed debits count.
    """
    to_pay = exists().where(OpenItem.member_id == Mandate.member_id, open_on(day), OpenItem.to_pay_minor > 0)
    is_late = to_pay.where(OpenItem.due_on < day).correlate_except(OpenItem)
    is_unpaid = to_pay.where(OpenItem.instalment_id == Debit.instalment_id).correlate_except(OpenItem)
    failed = exists().where(Debit.mandate_id == Mandate.id, DebitBatch.id == Debit.batch_id, _has_failed(), *known)
    return or_(is_late, failed.where(or_(_is_latest(), is_unpaid)).correlate_except(Debit, DebitBatch))


def find_failures() -> dict[int, Debit]:
    """Return by mandate its latest debit, where that has failed."""
    statement = select(Debit).join(DebitBatch).where(_has_failed(), _is_latest()).order_by(Debit.id)
    return {debit.mandate_id: debit for debit in db.session.scalars(statement)}


def find_collecting(members: Collection[int], on: date) -> dict[int, DirectDebit]:
    """Return by open invoice of these members the mandate with which the next batch would collect it.

    Nothing for a member that is asked for transfers.
    """
    statement = (
        select(OpenItem.invoice_id, Mandate, _LAST_USED, _USED)
        .join(Mandate, and_(Mandate.member_id == OpenItem.member_id, live_mandate(on)))
        .where(OpenItem.member_id.in_(members), open_on(on), ~_must_transfer(on))
    )
    found = {}
    for invoice_id, mandate, last_used, used in db.session.execute(statement):
        if not is_spent(mandate.signed_on, last_used, on, one_off=mandate.one_off, used=used):
            found[invoice_id] = DirectDebit(mandate.reference, mandate.iban)
    return found


class _Use(NamedTuple):
    """A debit of a mandate: of which invoice, for which day, and when it was prepared."""

    invoice_id: int
    collect_on: date
    prepared_at: datetime


def find_orders(invoices: Sequence[Invoice]) -> dict[int, DirectDebit]:
    """By invoice, the mandate that its paper names: the one that was known, stood and served when it was issued."""
    given: dict[int, dict[Mandate, list[_Use]]] = defaultdict(dict)
    statement = (
        select(Mandate, Debit.invoice_id, DebitBatch.collect_on, DebitBatch.prepared_at)
        .outerjoin(Debit, and_(Debit.mandate_id == Mandate.id, Debit.ended_on.is_(None)))
        .outerjoin(DebitBatch, DebitBatch.id == Debit.batch_id)
        .where(Mandate.member_id.in_({invoice.member_id for invoice in invoices}))
        .order_by(Mandate.id)
    )
    for mandate, invoice_id, day, prepared_at in db.session.execute(statement):
        uses = given[mandate.member_id].setdefault(mandate, [])
        if invoice_id is not None:
            uses.append(_Use(invoice_id, day, prepared_at))
    if not given:
        return {}
    # An invoice can be dated back or ahead. Its entry in the books says when it was really written.
    earlier = (DebitBatch.prepared_at <= Entry.recorded_at, Debit.invoice_id != Invoice.id)
    promising = (
        select(Invoice.id, Mandate.id, Entry.recorded_at)
        .join_from(Invoice, Entry, Entry.id == Invoice.entry_id)
        .join(Mandate, Mandate.member_id == Invoice.member_id)
        .where(Invoice.id.in_([invoice.id for invoice in invoices]), ~_must_transfer(Invoice.issued_on, *earlier))
    )
    written = {(invoice_id, mandate_id): at for invoice_id, mandate_id, at in db.session.execute(promising)}
    found: dict[int, DirectDebit] = {}
    for invoice in invoices:
        for mandate, uses in given[invoice.member_id].items():
            written_at = written.get((invoice.id, mandate.id))
            if written_at is not None and _serves(mandate, uses, invoice, written_at):
                found[invoice.id] = DirectDebit(mandate.reference, mandate.iban)
                break
    return found


def _serves(mandate: Mandate, uses: Sequence[_Use], invoice: Invoice, written_at: datetime) -> bool:
    on = invoice.issued_on
    if mandate.recorded_at > written_at or mandate.signed_on > on:
        return False
    if mandate.ended_on is not None and mandate.ended_on <= on:
        return False
    earlier = [use for use in uses if use.prepared_at <= written_at]
    last_used = max((use.collect_on for use in earlier if use.collect_on <= on), default=None)
    elsewhere = any(use.invoice_id != invoice.id for use in earlier)
    return not is_spent(mandate.signed_on, last_used, on, one_off=mandate.one_off, used=elsewhere)


def _at_bank() -> ColumnElement[bool]:
    """Condition: the debit went to the bank, which collected it or still may. It may have come back since."""
    return and_(DebitBatch.sent_on.is_not(None), or_(Debit.ended_on.is_(None), Debit.payment_id.is_not(None)))


def list_collected() -> list[Collected]:
    """Debits at the bank whose money no line of a statement is booked as."""
    statement = (
        select(
            Debit.id,
            DebitBatch.message,
            Debit.position,
            Debit.sequence,
            DebitBatch.collect_on,
            Mandate.member_id,
            Invoice.number,
            Debit.amount_minor,
        )
        .join_from(Debit, Mandate)
        .join(DebitBatch, DebitBatch.id == Debit.batch_id)
        .join(Invoice, Invoice.id == Debit.invoice_id)
        .where(_at_bank(), ~is_tied(Debit.payment_id))
    )
    return [Collected(*row) for row in db.session.execute(statement.order_by(Debit.id))]


def _waits() -> ColumnElement[bool]:
    """Condition: the debit is neither credited nor ended."""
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
        until = min(batch.collect_on + timedelta(days=DAYS + 1), debit.ended_on or NEVER, paid_on or NEVER)
        first = clock.local_day(batch.prepared_at, get_cluster().zone)
        yield member_id, Span(debit.amount_minor, first, until, batch.collect_on)


def list_changed(batch: DebitBatch, today: date) -> list[str]:
    """Return the members of whom a batch that is not sent yet would take what they are no longer asked for."""
    if batch.state is not BatchState.PREPARED:
        return []
    items = list_open_items(today)
    asked = {(item.member_id, item.instalment_id): item.asked_minor for item in items}
    spare = Counter[int]()
    for item in items:
        spare[item.member_id] += item.asked_minor
    for member_id, minor in db.session.execute(
        select(Mandate.member_id, Debit.amount_minor).join(Debit).where(_waits())
    ):
        spare[member_id] -= minor
    changed = (
        debit.mandate.member.name
        for debit in list_debits(batch)
        if asked.get((debit.mandate.member_id, debit.instalment_id), 0) < debit.amount_minor
        or spare[debit.mandate.member_id] < 0
        or (debit.mandate.ended_on or NEVER) <= batch.collect_on
    )
    return list(dict.fromkeys(changed))


def is_possible() -> bool:
    return get_cluster().currency == EURO


def payment_named(text: str) -> Select[int | None] | None:
    """Select of the payment of the one debit that a text of the bank names, or None when it names none."""
    if (named := debit_named(text)) is None:
        return None
    message, position = named
    statement = select(Debit.payment_id).join(DebitBatch, DebitBatch.id == Debit.batch_id)
    return statement.where(_at_bank(), DebitBatch.message == message, Debit.position == position)
