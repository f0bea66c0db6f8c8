"""Store which unpaid cost a payment settles, and keep that true when either is corrected."""

from collections.abc import Sequence

from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger.models import Deposit, Entry, Leg, Settlement
from govern.finance.ledger.queries.costs import select_legs_of
from govern.finance.ledger.queries.debts import books_cost, find_debts, find_settled, is_payable, list_payments_in
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster


def settling_leg(debt_id: int, minor: int) -> LegDraft:
    """Return the leg that pays so much of a debt. Refuse more than is open of it."""
    # The lock lets one payment in at a time, so that two cannot both settle the same money.
    db.session.execute(select(Leg.id).where(Leg.id == debt_id).with_for_update())
    debt = find_debts([debt_id]).get(debt_id)
    if debt is None or minor * debt.minor <= 0:
        raise RuleBrokenError(_("This expense has been paid or corrected since you opened this page. Choose again."))
    if abs(minor) > abs(debt.minor):
        raise too_much(debt.minor)
    return LegDraft(debt.account, minor, fund=debt.fund, settles=debt_id)


def too_much(open_minor: int) -> RuleBrokenError:
    amount = Money(abs(open_minor), get_cluster().currency)
    return RuleBrokenError(
        _("Only %(amount)s is outstanding on the items you ticked. Record the rest separately.", amount=amount)
    )


def note_debts(actor: Actor, entry: Entry, legs: Sequence[LegDraft]) -> None:
    """Store what the legs of a new entry settle, and which of them are unpaid costs themselves."""
    statement = select_legs_of(entry.id).add_columns(is_payable() & books_cost())
    for (leg_id, is_debt), leg in zip(db.session.execute(statement).all(), legs, strict=True):
        if leg.settles is not None:
            _store(actor, leg_id, leg.settles)
        elif is_debt:
            db.session.add(Settlement(leg_id=leg_id, debt_id=leg_id))
    db.session.flush()


def check_unpaid(entry: Entry) -> None:
    """Refuse to take away a cost that a payment has settled. That money would belong to nothing."""
    for payment in list_payments_in(entry.id):
        if payment.cost_id == entry.id:
            raise _already_paid(payment.entry_id)


def hand_over_payments(actor: Actor, mistake: Entry, replacement: Entry) -> None:
    """Let a corrected cost keep its payments and deposits, and a corrected payment its costs."""
    for deposit in db.session.scalars(select(Deposit).where(Deposit.bill_id == mistake.id)):
        deposit.bill_id = replacement.id
    for payment in list_payments_in(mistake.id):
        heirs = _list_heirs(payment.debt_id, replacement)
        if not heirs:
            raise _already_paid(payment.entry_id)
        _store(actor, payment.leg_id, heirs[0])
    for leg_id, debt_id in find_settled(mistake.id).items():
        settling = find_settled(replacement.id)
        heirs = [heir for heir in _list_heirs(leg_id, replacement) if heir not in settling]
        if heirs:
            _store(actor, heirs[0], debt_id)


def _list_heirs(leg_id: int, replacement: Entry) -> Sequence[int]:
    """Return the legs of an entry that are on the same account, fund and side as a leg of the one it replaces."""
    leg = db.session.get_one(Leg, leg_id)
    same_side = Leg.minor > 0 if leg.minor > 0 else Leg.minor < 0
    same_place = (Leg.account_code == leg.account_code) & (Leg.fund_code == leg.fund_code)
    return db.session.scalars(select_legs_of(replacement.id).where(same_place, same_side)).all()


def _already_paid(payment_id: int) -> RuleBrokenError:
    return RuleBrokenError(
        _(
            "The payment of this expense is recorded in entry %(number)s. Correct that payment first.",
            number=str(payment_id),
        )
    )


def _store(actor: Actor, leg_id: int, debt_id: int) -> None:
    db.session.merge(Settlement(leg_id=leg_id, debt_id=debt_id))
    db.session.flush()
    record(actor, "cost.settled", "leg", debt_id, after={"payment": leg_id})
