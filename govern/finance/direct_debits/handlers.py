"""What the bank sets off in direct debits."""

from collections.abc import Mapping, Sequence
from datetime import date

from govern.finance.banking.rules.matching import ProposedBooking, Received
from govern.finance.banking.signals import Collector
from govern.finance.direct_debits.actions.outcomes import credit_debits, return_debit, uncredit_debit, undo_return
from govern.finance.direct_debits.queries.credits import (
    find_debit_of,
    find_waiting_batch,
    list_collected,
    payment_named,
    select_charge_entries,
    select_payments,
)
from govern.finance.direct_debits.queries.mandates import mandate_accounts
from govern.finance.direct_debits.rules.matching import propose_collections
from govern.finance.dues.models import Payment
from govern.kernel.actor import Actor


def _propose(
    lines: Sequence[tuple[Received, date]], others: Mapping[int, ProposedBooking]
) -> dict[int, ProposedBooking]:
    return propose_collections(lines, list_collected(), others)


def _uncredit(actor: Actor, payment: Payment, *, on: date, reason: str) -> None:
    """Let the debit of a payment, if it has one, wait for the bank again."""
    if debit := find_debit_of(payment.id):
        uncredit_debit(actor, debit, on=on, reason=reason)


def _give_back(actor: Actor, payment: Payment, *, on: date, reason: str, charges_minor: int) -> bool:
    """Mark the debit of a payment as returned. Return False if it has none, or that has ended already."""
    debit = find_debit_of(payment.id)
    if debit is None or debit.ended_on is not None:
        return False
    return_debit(actor, debit, on=on, reason=reason, charges_minor=charges_minor)
    return True


COLLECTOR = Collector(
    accounts=mandate_accounts,
    propose=_propose,
    named=payment_named,
    waiting=find_waiting_batch,
    credit=credit_debits,
    uncredit=_uncredit,
    give_back=_give_back,
    undo_return=undo_return,
    payments=select_payments,
    charge_entries=select_charge_entries,
)
