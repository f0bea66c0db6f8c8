"""What the books have around the day of a cost that somebody is typing, and a typed cost read back."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from sqlalchemy import Row, exists, select

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Leg, Settlement, Voucher
from govern.finance.ledger.queries.corrections import is_standing
from govern.finance.ledger.queries.costs import legs_with_uses, select_bills
from govern.finance.ledger.queries.debts import is_payable
from govern.finance.ledger.queries.deposits import select_deducted
from govern.finance.ledger.queries.entries import find_voucher
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.queries.scans import scan_id_of_entry
from govern.finance.ledger.rules.bills import TIME_TO_PAY, Words
from govern.finance.ledger.rules.booking_texts import read_text
from govern.finance.ledger.rules.chart import PAYABLES, WRITTEN_OFF, AccountKind
from govern.finance.ledger.rules.costs import SOURCE, Booked, TypedCost, read_number
from govern.finance.ledger.rules.entries import Use


def list_booked_around(cost: TypedCost) -> list[Booked]:
    """Return the costs and the payments of costs from a year before a cost to half a year after it."""
    # What was dated in a closed period has gone into the books on the first open day.
    first_on = cost.on - timedelta(days=366)
    last_on = first_bookable_day(cost.on) + 2 * TIME_TO_PAY
    is_cost = (Account.kind == AccountKind.EXPENSE) & (Account.code != WRITTEN_OFF)
    settles = exists().where(Settlement.leg_id == Leg.id, Settlement.debt_id != Leg.id)
    owing = select(Leg.entry_id).where(is_payable(), ~settles).correlate(None)
    bills = select_bills()
    statement = (
        select(Entry, Voucher.document, Leg.minor, is_cost.label("is_cost"), scan_id_of_entry().label("scan_id"))
        .add_columns(Entry.id.in_(owing).label("is_owed"), Voucher.dated_on, bills.c.supplier, bills.c.invoice)
        .add_columns(Voucher.deposit_minor)
        .join_from(Leg, Entry, Entry.id == Leg.entry_id)
        .join(Account, Account.code == Leg.account_code)
        .outerjoin(Voucher, Voucher.entry_id == Entry.id)
        .outerjoin(bills, bills.c.entry_id == Entry.id)
        .where(Entry.booked_on.between(first_on, last_on), is_standing(), is_cost | settles)
        .where(Entry.id.not_in(select_deducted()))
        .order_by(Leg.id)
    )
    by_entry = defaultdict(list)
    for row in db.session.execute(statement):
        by_entry[row.Entry.id].append(row)
    find_bank_words = signals.bank_words.find()
    at_bank = find_bank_words(list(by_entry)) if find_bank_words else {}
    return [_read(legs, at_bank.get(entry_id)) for entry_id, legs in by_entry.items()]


def _read(legs: Sequence[Row[Any]], at_bank: Words | None) -> Booked:
    first = legs[0]
    entry = first.Entry
    costs = [leg for leg in legs if leg.is_cost]
    supplier = first.supplier or ""
    invoice = first.invoice or read_number(entry.source, entry.text, first.document)
    text = read_text(entry.text, entry.text_wording)
    written = [str(text), supplier, invoice]
    written.append(at_bank.text if at_bank else first.document or "")
    has_bill = entry.source == SOURCE or bool(invoice) or first.scan_id is not None
    deposit_minor = first.deposit_minor or 0
    return Booked(
        entry_id=entry.id,
        on=first.dated_on or entry.booked_on,
        text=text,
        minor=sum(leg.minor for leg in costs or legs) + deposit_minor,
        words=Words(at_bank.payee if at_bank else supplier or entry.text, " ; ".join(written)),
        invoice=invoice,
        is_settlement=not costs,
        is_plain=len(costs) == 1 and not first.is_owed and first.document is not None and not deposit_minor,
        lacks_bill=at_bank is not None and not has_bill,
    )


def find_typed_cost(entry: Entry) -> TypedCost | None:
    """Return an entry as it would be typed today, or None if it was not typed as a cost."""
    voucher = find_voucher(entry)
    if entry.source != SOURCE or voucher is None:
        return None
    cost, money = legs_with_uses(entry.id)
    use = cost.use or Use("")
    deposit_minor = voucher.deposit_minor or 0
    return TypedCost(
        on=voucher.dated_on or entry.booked_on,
        supplier=use.supplier or entry.text,
        minor=cost.minor + deposit_minor,
        paid_from="" if money.account == PAYABLES else money.account,
        invoice=use.invoice or read_number(entry.source, entry.text, voucher.document),
        line=use.key,
        account=cost.account,
        deposit_minor=deposit_minor,
    )
