"""Lines of statements: which are open, whose money they are, which payment a returned one takes back."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, Select, case, exists, false, func, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.banking import signals
from govern.finance.banking.models import AccountMemory, BankAccount, BankLine, BankMovement, LineBooking
from govern.finance.banking.rules import BookingKind, may_manage_bank
from govern.finance.banking.rules.matching import (
    CERTAIN,
    Known,
    OpenInvoice,
    ProposedBooking,
    Received,
    Sender,
    propose,
    recognise,
)
from govern.finance.dues.models import AccountMovement, OpenItem, Payment
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.queries.invoices import SAME_MONEY_DAYS, has_open, select_payments_near
from govern.finance.dues.queries.recoveries import list_debtors
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.recoveries import Debtor, recovered_by
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.pending import select_item
from govern.people.members.queries.register import list_names, member_card
from govern.services.cluster.queries import today_here


def _no_accounts() -> Select[str, int]:
    return select(AccountMemory.account, AccountMemory.member_id).where(false())


@dataclass(frozen=True, slots=True)
class Collector:
    """The answers; as they are here, nothing is ever collected.

    ``accounts()``: select of (account, member id) known to be a member's.
    ``propose(lines, others)``: which lines, each with its booking day, are collected money; ``others``: what they are
    otherwise. ``named(text)``: select of the payment whose collection a text names, or None.
    ``waiting(text)``: key and name of the batch that a text names, while it waits for its money, or None.
    ``credit(actor, debits, on=, into=)``: the bank has credited these debits of a proposal; returns their payments.
    ``uncredit(actor, payment, on=, reason=)``: the money was something else after all.
    ``give_back(actor, payment, on=, reason=, charges_minor=)``: the bank took it back. Both return False, and do
    nothing, for a payment that was not collected.
    ``returned()``: select of the payments whose debit came back, each with the charges that were booked for it.
    """

    accounts: Callable[[], Select[str, int]] = _no_accounts
    propose: Callable[[Sequence[tuple[Received, date]], Mapping[int, ProposedBooking]], dict[int, ProposedBooking]] = (
        lambda _lines, _others: {}
    )
    named: Callable[[str], Select[Any] | None] = lambda _text: None
    waiting: Callable[[str], tuple[int, str] | None] = lambda _text: None
    credit: Callable[..., list[Payment]] = lambda *_debits, **_how: []
    uncredit: Callable[..., bool] = lambda *_payment, **_how: False
    give_back: Callable[..., bool] = lambda *_payment, **_how: False
    returned: Callable[[], Select[Any, int]] = lambda: select(Payment.id, Payment.amount_minor).where(false())


def collector() -> Collector:
    return signals.debit_collector.find() or Collector()


PER_PAGE = 50
MOST_RETURNS = 10


class LineRow(NamedTuple):
    line: BankLine
    movement: BankMovement
    account: BankAccount


def is_open() -> ColumnElement[bool]:
    """Condition: nothing is booked of the line."""
    return ~exists().where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None))


def is_set_aside() -> ColumnElement[bool]:
    """Condition: the line was set aside as not ours, so the books know nothing of it."""
    kind = LineBooking.kind == BookingKind.NOT_OURS
    return exists().where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None), kind)


def is_tied(payment_id: Any) -> ColumnElement[bool]:
    """Condition: a line of money in is booked as the payment of this column."""
    came_in = LineBooking.kind != BookingKind.RETURN
    return exists().where(LineBooking.payment_id == payment_id, LineBooking.undone_at.is_(None), came_in)


def list_recorded(first: date, last: date) -> Sequence[Payment]:
    """Return the payments around these days that were recorded by hand, and that no line is booked as."""
    return db.session.scalars(select_payments_near(first, last).where(~is_tied(Payment.id))).all()


def find_recorded(row: LineRow, member_id: int, minor: int) -> Payment | None:
    """Return the payment recorded by hand that this part of a line is; the nearest of several."""
    day = row.movement.booked_on
    same = [one for one in list_recorded(day, day) if (one.member_id, one.amount_minor) == (member_id, minor)]
    return min(same, key=lambda one: abs(one.received_on - day), default=None)


def list_refunds(row: LineRow) -> Sequence[AccountMovement]:
    """Return the refunds recorded by hand that a line of money out can be."""
    day = row.movement.booked_on
    tied = exists().where(LineBooking.entry_id == AccountMovement.entry_id, LineBooking.undone_at.is_(None))
    statement = select(AccountMovement).where(
        AccountMovement.kind == MovementKind.REFUND,
        AccountMovement.amount_minor == -row.line.amount_minor,
        AccountMovement.on.between(day - SAME_MONEY_DAYS, day + SAME_MONEY_DAYS),
        ~tied,
    )
    return [one for one in db.session.scalars(statement.order_by(AccountMovement.id)) if one.can_be_reversed]


def _rows() -> Any:
    return (
        select(BankLine, BankMovement, BankAccount)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .join(BankAccount, BankAccount.id == BankMovement.account_id)
    )


def load_row(line_id: int) -> LineRow:
    """The line with its movement and account, or NotFoundError."""
    found = db.session.execute(_rows().where(BankLine.id == line_id)).first()
    if found is None:
        raise NotFoundError
    return LineRow(*found)


def list_open(after: int = 0, limit: int = PER_PAGE + 1) -> list[LineRow]:
    """Open lines in the order they were imported, from the one behind ``after``; one more than a page by default."""
    statement = _rows().where(is_open(), BankLine.id > after).order_by(BankLine.id).limit(limit)
    return [LineRow(*row) for row in db.session.execute(statement)]


def open_among(line_ids: Collection[int]) -> list[LineRow]:
    """Those of these lines that are open, in the same order."""
    statement = _rows().where(is_open(), BankLine.id.in_(line_ids)).order_by(BankLine.id)
    return [LineRow(*row) for row in db.session.execute(statement)]


def count_open(*where: ColumnElement[bool]) -> int:
    """``where``: conditions on the line and its movement."""
    return db.session.scalars(select(func.count(BankLine.id)).join(BankMovement).where(is_open(), *where)).one()


def count_received() -> int:
    return count_open(BankLine.amount_minor > 0)


def next_open(after: int) -> int | None:
    """The open line behind ``after``, or the first one; None when none is left."""
    ids = select(BankLine.id).where(is_open()).order_by(BankLine.id).limit(1)
    return db.session.scalar(ids.where(BankLine.id > after)) or db.session.scalar(ids)


def list_bookings(line: BankLine) -> Sequence[LineBooking]:
    """What the line is booked as, oldest first, each with its payment and the member of that."""
    statement = select(LineBooking).where(LineBooking.line_id == line.id, LineBooking.undone_at.is_(None))
    loaded = joinedload(LineBooking.payment).joinedload(Payment.member)
    return db.session.scalars(statement.options(loaded).order_by(LineBooking.id)).all()


def received_of(row: LineRow) -> Received:
    line = row.line
    text = f"{line.reference} {line.end_to_end_id}"
    return Received(line.id, line.amount_minor, text, line.counterparty, line.counter_account)


def proposals(rows: Sequence[LineRow]) -> dict[int, ProposedBooking]:
    """Return whose money these lines are, by line."""
    if not any(row.line.amount_minor > 0 for row in rows):
        return {}
    days = [row.movement.booked_on for row in rows]
    recorded = list_recorded(min(days), max(days))
    invoices = _list_invoices({one.member_id for one in recorded})
    debtors = list_debtors()
    invoices += _list_written_off(debtors, {invoice.number for invoice in invoices if invoice.open_minor})
    members = list_names()
    known = select(AccountMemory.account, AccountMemory.member_id).union(collector().accounts())
    memory = db.session.execute(known)
    lines = [(received_of(row), row.movement.booked_on) for row in rows]
    found = propose(
        [line for line, _day in lines],
        invoices,
        [Known(*member) for member in members],
        [Sender(account, member_id) for account, member_id in memory],
    )
    found |= _recognise(lines, found, recorded)
    found |= collector().propose(lines, found)
    for row in rows:
        if row.line.id in found:
            found[row.line.id] = _with_recoveries(found[row.line.id], row, debtors)
    return found


def _list_written_off(debtors: Mapping[int, Debtor], still_open: Collection[str]) -> list[OpenInvoice]:
    """Return the invoices of which nothing is asked any more, but which a line may pay after all."""
    found = {}
    for debtor in debtors.values():
        for loss in debtor.losses:
            if loss.number not in still_open:
                found[loss.number] = OpenInvoice(loss.number, debtor.member_id, 0, loss.on)
    return list(found.values())


def _with_recoveries(proposal: ProposedBooking, row: LineRow, debtors: Mapping[int, Debtor]) -> ProposedBooking:
    """Add to the reasons of a proposal what booking it does to a debt that was written off."""
    if proposal.known or proposal.debits:
        return proposal
    text = received_of(row).text
    for member_id, minor in proposal.parts:
        debtor = debtors.get(member_id)
        if debtor is None:
            continue
        if recovered := sum(recovered_by(debtor, minor, text).values()):
            reason = _("%(amount)s pays a debt that was written off", amount=Money(recovered, row.movement.currency))
            proposal = replace(proposal, reasons=(*proposal.reasons, reason))
        elif not debtor.named_in(text):
            # Only a person can tell whether it is for the open invoices or for the old debt.
            reason = _("it pays open invoices, although a debt of the member is written off")
            proposal = replace(proposal, reasons=(*proposal.reasons, reason), score=min(proposal.score, CERTAIN - 1))
    return proposal


def _list_invoices(paid_by_hand: Collection[int]) -> list[OpenInvoice]:
    """Return the open invoices with what is asked of each, and the paid ones of these members."""
    today, asked = today_here(), func.sum(OpenItem.asked_minor)
    minor = case((asked > 0, asked), else_=func.sum(OpenItem.open_minor))
    unpaid = select(Invoice.number, OpenItem.member_id, minor, func.min(OpenItem.due_on)).join(OpenItem.invoice)
    rows = db.session.execute(unpaid.where(open_on(today)).group_by(Invoice.number, OpenItem.member_id))
    found = [OpenInvoice(number, member_id, int(minor), due_on) for number, member_id, minor, due_on in rows]
    paid = select(Invoice.number, Invoice.member_id).where(Invoice.member_id.in_(paid_by_hand), ~has_open(today))
    return found + [OpenInvoice(number, member_id, 0, today) for number, member_id in db.session.execute(paid)]


def _recognise(
    lines: Sequence[tuple[Received, date]], found: dict[int, ProposedBooking], recorded: Sequence[Payment]
) -> dict[int, ProposedBooking]:
    """Return the lines that are payments recorded by hand; each payment is proposed for one line that names it."""
    by_amount: dict[int, list[tuple[int, date]]] = defaultdict(list)
    for one in recorded:
        by_amount[one.amount_minor].append((one.member_id, one.received_on))
    known = {}
    for line, day in lines:
        waiting = by_amount[line.amount_minor]
        near = [one for one in waiting if abs(one[1] - day) <= SAME_MONEY_DAYS]
        if proposal := recognise(found.get(line.line_id), line, near):
            known[line.line_id] = proposal
            if proposal.likely:
                waiting.remove(next(one for one in near if one[0] == proposal.parts[0][0]))
    return known


def returnable(row: LineRow) -> Sequence[Row[Any]]:
    """Payments that money taken back by the bank can be: of this amount, not booked as returned; likely ones first.

    The payment of a collection that the line names is there although the bank took its charges in the same sum.
    Rows of Payment, member code and name; the same account or the same end-to-end reference comes first.
    """
    of_line = (
        select(LineBooking.payment_id, BankLine.counter_account, BankLine.end_to_end_id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(LineBooking.undone_at.is_(None), LineBooking.payment_id.is_not(None), LineBooking.amount_minor > 0)
        .subquery("of_line")
    )
    account, sender = row.line.counter_account, row.line.end_to_end_id
    same = (of_line.c.counter_account == account) & (of_line.c.counter_account != "")
    same |= (of_line.c.end_to_end_id == sender) & (of_line.c.end_to_end_id != "")
    fits = Payment.amount_minor == -row.line.amount_minor
    if (named := collector().named(f"{sender} {row.line.reference}")) is not None:
        mine = Payment.id.in_(named)
        same |= mine
        fits |= mine & (Payment.amount_minor <= -row.line.amount_minor)
    returned = collector().returned().subquery()
    payment_id, charges = returned.c
    fits |= Payment.id.in_(select(payment_id).where(charges + Payment.amount_minor == -row.line.amount_minor))
    answered = select(LineBooking.payment_id).where(LineBooking.kind == BookingKind.RETURN)
    by_hand = (of_line.c.payment_id.is_not(None) | Payment.id.in_(select(payment_id))) & Payment.id.not_in(answered)
    statement = (
        select(Payment, member_card.c.code, member_card.c.name, func.coalesce(same, False).label("same"))
        .join(member_card, member_card.c.id == Payment.member_id)
        .outerjoin(of_line, of_line.c.payment_id == Payment.id)
        .where(
            fits,
            Payment.reversed_on.is_(None) | by_hand,
            Payment.received_on <= row.movement.booked_on,
        )
        .order_by(func.coalesce(same, False).desc(), Payment.received_on.desc(), Payment.id.desc())
        .limit(MOST_RETURNS)
    )
    return db.session.execute(statement).all()


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "bank", with the number of open lines as its title; no row when none is open."""
    if not may_manage_bank(actor):
        return None
    number = func.count(BankLine.id)
    return select_item("bank", func.min(BankLine.id), number).where(is_open()).having(number > 0)
