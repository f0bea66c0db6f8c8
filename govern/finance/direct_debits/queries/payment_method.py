"""Whether an invoice is collected by direct debit, or its member is asked for a transfer."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, and_, exists, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.direct_debits.models import Debit, DebitBatch, Mandate
from govern.finance.direct_debits.queries.mandates import IS_USED, LAST_USED, is_in_force
from govern.finance.direct_debits.rules.batches import WITHDRAWN
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import open_on
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules.einvoice import DirectDebit
from govern.finance.ledger.models import Entry


def _has_failed() -> ColumnElement[bool]:
    """Return the condition that the bank refused or returned a debit, even if its batch was withdrawn then."""
    return and_(Debit.ended_on.is_not(None), or_(DebitBatch.withdrawn_on.is_(None), Debit.end_reason != WITHDRAWN))


def _is_latest() -> ColumnElement[bool]:
    """Return the condition that no later debit of the same mandate is under way or has worked."""
    later = aliased(Debit)
    since = exists().where(later.mandate_id == Debit.mandate_id, later.batch_id > Debit.batch_id)
    return ~since.where(later.ended_on.is_(None)).correlate_except(later)


def _must_transfer(day: Any, *known: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition on a mandate that its member is asked for transfers, on paper, pages and emails alike.

    That is so while the member is late, its latest debit has failed, or what a debit failed to collect is to pay.
    ``known`` limits which of the failed debits count.
    """
    to_pay = exists().where(OpenItem.member_id == Mandate.member_id, open_on(day), OpenItem.to_pay_minor > 0)
    is_late = to_pay.where(OpenItem.due_on < day).correlate_except(OpenItem)
    is_unpaid = to_pay.where(OpenItem.instalment_id == Debit.instalment_id).correlate_except(OpenItem)
    failed = exists().where(Debit.mandate_id == Mandate.id, DebitBatch.id == Debit.batch_id, _has_failed(), *known)
    failure_still_counts = failed.where(or_(_is_latest(), is_unpaid)).correlate_except(Debit, DebitBatch)
    return or_(is_late, failure_still_counts)


def find_failures() -> dict[int, Debit]:
    """Return by mandate its latest debit, where that has failed."""
    statement = select(Debit).join(DebitBatch).where(_has_failed(), _is_latest()).order_by(Debit.id)
    return {debit.mandate_id: debit for debit in db.session.scalars(statement)}


def find_collecting(members: Collection[int], on: date) -> dict[int, DirectDebit]:
    """Return by open invoice of these members the mandate with which the next batch would collect it.

    Nothing for a member that is asked for transfers.
    """
    statement = (
        select(OpenItem.invoice_id, Mandate, LAST_USED, IS_USED)
        .join(Mandate, and_(Mandate.member_id == OpenItem.member_id, is_in_force(on)))
        .where(OpenItem.member_id.in_(members), open_on(on), ~_must_transfer(on))
    )
    found = {}
    for invoice_id, mandate, last_used, used in db.session.execute(statement):
        if not (mandate.is_outside_sepa or mandate.has_lapsed(on, last_used, used=used)):
            found[invoice_id] = DirectDebit(mandate.reference, mandate.iban)
    return found


class _Use(NamedTuple):
    """A debit of a mandate: of which invoice, for which day, and when it was prepared."""

    invoice_id: int
    collect_on: date
    prepared_at: datetime


def find_orders(invoices: Sequence[Invoice]) -> dict[int, DirectDebit]:
    """Return by invoice the mandate that its paper names.

    An invoice never changes, so this goes by what was known when it was written, not by what is so today.
    """
    mandates_by_member = _load_uses({invoice.member_id for invoice in invoices})
    if not mandates_by_member:
        return {}
    # An invoice can be dated back or ahead. Its entry in the books says when it was really written.
    must_transfer = _must_transfer(
        Invoice.issued_on, DebitBatch.prepared_at <= Entry.recorded_at, Debit.invoice_id != Invoice.id
    )
    collectable = (
        select(Invoice.id, Mandate.id, Entry.recorded_at)
        .join_from(Invoice, Entry, Entry.id == Invoice.entry_id)
        .join(Mandate, Mandate.member_id == Invoice.member_id)
        .where(Invoice.id.in_([invoice.id for invoice in invoices]), ~must_transfer)
    )
    written = {(invoice_id, mandate_id): at for invoice_id, mandate_id, at in db.session.execute(collectable)}
    orders: dict[int, DirectDebit] = {}
    for invoice in invoices:
        for mandate, uses in mandates_by_member[invoice.member_id].items():
            written_at = written.get((invoice.id, mandate.id))
            if written_at is not None and _serves(mandate, uses, invoice, written_at):
                orders[invoice.id] = DirectDebit(mandate.reference, mandate.iban)
                break
    return orders


def _load_uses(member_ids: Collection[int]) -> dict[int, dict[Mandate, list[_Use]]]:
    """Return by member its mandates, each with its debits that were not withdrawn and did not fail."""
    statement = (
        select(Mandate, Debit.invoice_id, DebitBatch.collect_on, DebitBatch.prepared_at)
        .outerjoin(Debit, and_(Debit.mandate_id == Mandate.id, Debit.ended_on.is_(None)))
        .outerjoin(DebitBatch, DebitBatch.id == Debit.batch_id)
        .where(Mandate.member_id.in_(member_ids))
        .order_by(Mandate.id)
    )
    mandates_by_member: dict[int, dict[Mandate, list[_Use]]] = defaultdict(dict)
    for mandate, invoice_id, day, prepared_at in db.session.execute(statement):
        uses = mandates_by_member[mandate.member_id].setdefault(mandate, [])
        if invoice_id is not None:
            uses.append(_Use(invoice_id, day, prepared_at))
    return mandates_by_member


def _serves(mandate: Mandate, uses: Sequence[_Use], invoice: Invoice, written_at: datetime) -> bool:
    """Return whether a mandate was usable, recorded, in force and not lapsed when an invoice was written."""
    on = invoice.issued_on
    if mandate.is_outside_sepa or mandate.recorded_at > written_at or mandate.signed_on > on:
        return False
    if mandate.ended_on is not None and mandate.ended_on <= on:
        return False
    earlier = [use for use in uses if use.prepared_at <= written_at]
    last_used = max((use.collect_on for use in earlier if use.collect_on <= on), default=None)
    # The debit for this very invoice does not use up a one-off mandate for it.
    used_elsewhere = any(use.invoice_id != invoice.id for use in earlier)
    return not mandate.has_lapsed(on, last_used, used=used_elsewhere, known_at=written_at)
