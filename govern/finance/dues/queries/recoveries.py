"""What is written off and may still come in, and what came in of it."""

from collections import Counter
from collections.abc import Collection, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import aliased

from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.dues.models import AccountMovement, EarlyDiscount, OpenItem, Payment, Recovery
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.recoveries import Debtor, Loss
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import NOT_UNDONE, list_other_numbers
from govern.people.members.queries.mergers import list_heirs
from govern.services.cluster.queries import today_here


def _stands(movement: Any) -> ColumnElement[bool]:
    """Condition: the movement was not taken back."""
    counter = aliased(AccountMovement)
    return ~exists().where(counter.reverses_id == movement.id)


def _select_recovered(*where: ColumnElement[bool]) -> Select[int]:
    """Select the sum of the recoveries that stand."""
    movement = aliased(AccountMovement)
    total = select(func.coalesce(func.sum(movement.amount_minor), 0))
    return total.join(Recovery, Recovery.movement_id == movement.id).where(_stands(movement), *where)


@build_once
def _select_losses() -> Select[*tuple[Any, ...]]:
    """Select the member and the fields of a ``Loss`` for each write-off that is not recovered in full."""
    recovered = _select_recovered(Recovery.write_off_id == AccountMovement.id).scalar_subquery()
    lost = -AccountMovement.amount_minor - recovered
    return (
        select(AccountMovement.member_id, AccountMovement.id, Invoice.id, Invoice.number, AccountMovement.on, lost)
        .join(Invoice, Invoice.id == AccountMovement.invoice_id)
        .where(AccountMovement.kind == MovementKind.WRITE_OFF, AccountMovement.reverses_id.is_(None))
        .where(_stands(AccountMovement), lost > 0)
        .order_by(AccountMovement.id)
    )


def list_debtors(members: Collection[int] | None = None) -> dict[int, Debtor]:
    """Return those of these members, or of all, that can pay a written-off debt today.

    A successor and the members that merged into it are one debtor, which is there under the key of each.
    """
    rows = db.session.execute(_select_losses()).all()
    if not rows:
        return {}
    heirs = list_heirs(today_here())
    wanted = None if members is None else {heirs.get(key, key) for key in members}
    debtors: dict[int, Debtor] = {}
    for member_id, write_off_id, invoice_id, number, on, minor in rows:
        owner = heirs.get(member_id, member_id)
        if wanted is None or owner in wanted:
            debtor = debtors.setdefault(owner, Debtor(owner))
            debtor.losses.append(Loss(write_off_id, invoice_id, number, on, int(minor)))
    for absorbed, heir in heirs.items():
        if heir in debtors:
            debtors[absorbed] = debtors[heir]
    if debtors:
        _add_invoices(debtors)
    return debtors


def _add_invoices(debtors: dict[int, Debtor]) -> None:
    """Add to each debtor its invoices by number, with their amounts and what is unpaid today.

    They show whether a payment that names an invoice is for a written-off debt.
    """
    items = select(func.coalesce(func.sum(OpenItem.open_minor), 0))
    unpaid = items.where(OpenItem.invoice_id == Invoice.id, open_on(today_here())).scalar_subquery()
    statement = select(Invoice.member_id, Invoice.number, Invoice.amount_minor, unpaid)
    statement = statement.where(Invoice.member_id.in_(debtors), Invoice.amount_minor > 0, NOT_UNDONE)
    old_numbers = list_other_numbers()
    for member_id, number, amount_minor, unpaid_minor in db.session.execute(statement):
        if number in old_numbers:
            debtors[member_id].old_numbers[number] = old_numbers[number]
        debtors[member_id].invoiced[number] = amount_minor
        debtors[member_id].unpaid[number] = int(unpaid_minor)


def find_debtor(member_id: int) -> Debtor | None:
    return list_debtors([member_id]).get(member_id)


def list_recoveries(*where: ColumnElement[bool]) -> Sequence[AccountMovement]:
    """Return the recoveries that stand, the oldest first; ``where``: conditions on ``Recovery``."""
    statement = select(AccountMovement).join(Recovery, Recovery.movement_id == AccountMovement.id)
    statement = statement.where(_stands(AccountMovement), *where)
    return db.session.scalars(statement.order_by(AccountMovement.id)).all()


def list_recoveries_of(payment: Payment) -> Sequence[AccountMovement]:
    return list_recoveries(Recovery.payment_id == payment.id)


def list_recoverable(member_id: int, debtor: Debtor | None) -> Counter[int]:
    """Return by payment of the member how much of it the secretariat can still count as a recovery.

    Money that came before the write-off was no payment of a written-off debt.
    """
    found = Counter[int]()
    if debtor is None:
        return found
    recovered = _select_recovered(Recovery.payment_id == Payment.id).scalar_subquery()
    statement = select(Payment.id, Payment.received_on, Payment.amount_minor - recovered).where(
        Payment.member_id == member_id,
        Payment.reversed_on.is_(None),
        Payment.id.not_in(select(EarlyDiscount.payment_id)),
    )
    for payment_id, received_on, left in db.session.execute(statement):
        lost = sum(loss.minor for loss in debtor.losses if loss.on <= received_on)
        found[payment_id] = min(int(left), lost)
    return found
