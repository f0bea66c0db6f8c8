"""Reductions of a debt: what one is, which wait for a second person, and which one person made alone."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, exists, extract, func, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.extensions import db
from govern.finance.dues.models import (
    AccountMovement,
    Deduction,
    ForgivenAlone,
    NamedInvoice,
    OpenItem,
    Payment,
    ReductionRequest,
    Relief,
)
from govern.finance.dues.queries.accounts import find_fee_of, list_open_items, open_on
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.queries.naming import list_named
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.reductions import Cause
from govern.finance.invoices.models import Invoice, Replacement
from govern.finance.invoices.queries.invoices import get_invoice, never_cancelled
from govern.finance.ledger.models import Entry
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs
from govern.services.cluster.queries import today_here

IS_WAITING = (Relief.kind == ReliefKind.WRITE_OFF) & Relief.approved_at.is_(None) & Relief.refused_at.is_(None)
"""Condition: the relief is a reduction that waits for a second person."""


@dataclass(frozen=True, slots=True)
class Reduction:
    """So much less for ``member`` to pay.

    A credit has an ``invoice``, and a bank's fee the ``payment`` that came short. Without an invoice a write-off takes
    the oldest debt first, and a fee follows its payment.
    """

    cause: Cause
    member: Member
    minor: int
    reason: str
    invoice: Invoice | None = None
    payment: Payment | None = None


def reduction_of(relief: Relief) -> Reduction:
    """Return what a relief of kind write-off asks for."""
    request = db.session.get(ReductionRequest, relief.id)
    fee = find_fee_of(relief)
    cause = _cause_of(request.cause if request else None, is_fee=fee is not None)
    payment = db.session.get_one(Payment, fee.payment_id) if fee else None
    invoice = get_invoice(request.invoice_id) if request and request.invoice_id else None
    return Reduction(cause, relief.member, relief.amount_minor, relief.reason, invoice, payment)


def _cause_of(stored: Cause | None, *, is_fee: bool) -> Cause:
    if stored is not None:
        return stored
    # Releases up to 0.5.0 stored no cause.
    return Cause.BANK_FEE if is_fee else Cause.WRITE_OFF


def list_reducible(reduction: Reduction) -> list[OpenItem]:
    """Return the open instalments that a reduction can lower today, the oldest first."""
    today = today_here()
    items = list_open_items(today, payer_of(reduction.member.id, today))
    invoice = reduction.invoice
    if invoice is None and reduction.payment is not None:
        named = list_named([reduction.payment.entry_id]).get(reduction.payment.entry_id)
        # A payment for more than its bill has gone on to the next one, and was short of that.
        if named is not None and reduction.payment.amount_minor < named.amount_minor:
            invoice = named
    return [item for item in items if invoice is None or item.invoice_id == invoice.id]


def is_due(reduction: Reduction) -> bool:
    """Return whether all of the amount has fallen due, and is unpaid."""
    today = today_here()
    return reduction.minor <= sum(item.open_minor for item in list_reducible(reduction) if item.due_on <= today)


def find_short_payment(family: Collection[int], invoice: Invoice | None) -> Payment | None:
    """Return these members' last payment that a bank can have kept a fee of: one without a fee or tax so far.

    With a bill, it must have named that bill or one that it replaces, or else have come since it was issued.
    """
    statement = (
        select(Payment)
        .where(Payment.member_id.in_(family), Payment.reversed_on.is_(None), ~Payment.discount.has())
        .where(~exists().where(Deduction.payment_id == Payment.id, _deduction_stands()))
        .order_by(Payment.received_on.desc(), Payment.id.desc())
    )
    if invoice is not None:
        is_replaced = exists().where(Replacement.replaced_id == Invoice.id)
        is_earlier = is_replaced & (Invoice.kind == invoice.kind) & (Invoice.fiscal_year == invoice.fiscal_year)
        is_since = Payment.received_on >= invoice.issued_on
        statement = (
            statement.outerjoin(NamedInvoice, NamedInvoice.entry_id == Payment.entry_id)
            .outerjoin(Invoice, Invoice.id == NamedInvoice.invoice_id)
            .where((Invoice.id == invoice.id) | is_earlier | (Invoice.id.is_(None) & is_since))
        )
    return db.session.scalar(statement.limit(1))


def _deduction_stands() -> ColumnElement[bool]:
    """Condition: the fee or tax waits for a second person, or is booked and not reversed."""
    waits = exists().where(Relief.id == Deduction.relief_id, IS_WAITING)
    is_reversed = exists().where(AccountMovement.reverses_id == Deduction.movement_id)
    return waits | (Deduction.movement_id.is_not(None) & ~is_reversed)


def list_waiting() -> Sequence[Relief]:
    statement = select(Relief).where(IS_WAITING).options(joinedload(Relief.member)).order_by(Relief.id)
    return db.session.scalars(statement).all()


def sum_waiting() -> dict[int, int]:
    """Return by the member that owes it today how much waits for a second person."""
    rows = db.session.execute(select(Relief.member_id, Relief.amount_minor).where(IS_WAITING)).all()
    heirs = list_heirs(today_here()) if rows else {}
    sums: dict[int, int] = {}
    for member_id, minor in rows:
        payer_id = heirs.get(member_id, member_id)
        sums[payer_id] = sums.get(payer_id, 0) + minor
    return sums


class Requested(NamedTuple):
    """A request as the list of reliefs shows it, with how its bill stands today, if it names one."""

    cause: Cause
    invoice: Invoice | None
    is_live: bool
    open_minor: int
    forgiven_by: str | None
    """Who did it alone after all, because nobody was left to agree."""


def list_requested(relief_ids: Collection[int]) -> dict[int, Requested]:
    """Return by relief what those of kind write-off ask for."""
    is_fee = exists().where(Deduction.relief_id == Relief.id)
    unpaid = select(func.sum(OpenItem.open_minor)).where(OpenItem.invoice_id == Invoice.id, open_on(today_here()))
    forgiven_by = select(func.max(ForgivenAlone.forgiven_by)).where(ForgivenAlone.relief_id == Relief.id)
    statement = (
        select(Relief.id, ReductionRequest.cause, is_fee, Invoice, never_cancelled())
        .add_columns(unpaid.scalar_subquery(), forgiven_by.scalar_subquery())
        .outerjoin_from(Relief, ReductionRequest, ReductionRequest.relief_id == Relief.id)
        .outerjoin(Invoice, Invoice.id == ReductionRequest.invoice_id)
        .where(Relief.id.in_(relief_ids), Relief.kind == ReliefKind.WRITE_OFF)
    )
    requested = {}
    rows: Sequence[Any] = db.session.execute(statement).all()
    for relief_id, cause, has_payment, invoice, is_live, open_minor, name in rows:
        requested[relief_id] = Requested(_cause_of(cause, is_fee=has_payment), invoice, is_live, open_minor or 0, name)
    return requested


def is_taken_back() -> ColumnElement[bool]:
    """Condition: what was forgiven alone has been reversed, or its cancelled bill was issued again."""
    entry_id = ForgivenAlone.entry_id
    counter = aliased(AccountMovement)
    note = aliased(Invoice)
    debit_note = aliased(Invoice)
    reversal = aliased(Entry)
    return or_(
        exists().where(AccountMovement.entry_id == entry_id, counter.reverses_id == AccountMovement.id),
        exists().where(note.entry_id == entry_id, debit_note.cancels_id == note.id),
        exists().where(note.entry_id == entry_id, Replacement.replaced_id == note.cancels_id),
        exists().where(reversal.reverses_id == entry_id),
    )


def list_forgiven_alone(year: int) -> Sequence[Row[ForgivenAlone, str, bool]]:
    """Return (what, the member's name, whether it was taken back) for all that one person forgave in or for a year.

    What was taken back stays, because the member may have voted in between.
    """
    statement = (
        select(ForgivenAlone, Member.name, is_taken_back())
        .join_from(ForgivenAlone, Member, Member.id == ForgivenAlone.member_id)
        .join(Entry, Entry.id == ForgivenAlone.entry_id)
        .where(is_forgiven_in(year) | (extract("year", Entry.booked_on) == year))
        .order_by(ForgivenAlone.on, ForgivenAlone.entry_id)
    )
    return db.session.execute(statement).all()


def is_forgiven_in(year: int) -> ColumnElement[bool]:
    return ForgivenAlone.on.between(date(year, 1, 1), date(year, 12, 31))
