"""Which budget line a cost is for: said when it is booked or later, and followed when it is reversed."""

from collections.abc import Sequence
from itertools import product

from sqlalchemy import select, update

from govern.budgets.mails import tell_overspent, tell_paid_on_hold
from govern.budgets.models import Booking, Notice
from govern.budgets.queries.notices import TREASURER
from govern.budgets.queries.spending import find_use, list_usage, use_of
from govern.budgets.queries.statements import is_in_statement
from govern.budgets.rules.spending import PROOFS, proof_key
from govern.extensions import db
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.chart import get_fund
from govern.finance.ledger.queries.costs import COSTS, select_legs_of
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.actions import carry_papers
from govern.services.audit.actions import record


def follow_entry(actor: Actor, entry: Entry, legs: Sequence[LegDraft]) -> None:
    """Note which lines the costs of a new entry are for. A reversal goes to the lines of what it reverses."""
    leg_ids = db.session.scalars(select_legs_of(entry.id)).all()
    if entry.reverses_id is None:
        for leg_id, leg in zip(leg_ids, legs, strict=True):
            if leg.use is not None:
                assign_cost(actor, leg_id, leg.use)
        return
    # A reversal has the legs of its entry in the same order.
    reversing_leg = dict(zip(db.session.scalars(select_legs_of(entry.reverses_id)), leg_ids, strict=True))
    for booking in db.session.scalars(select(Booking).where(Booking.leg_id.in_(reversing_leg))).all():
        _store_booking(actor, Booking(**_booking_values(booking), leg_id=reversing_leg[booking.leg_id], held=""))
        # Nobody needs to take note of a payment that is reversed.
        waiting = update(Notice).where(Notice.leg_id == booking.leg_id, Notice.noted_by == "")
        db.session.execute(waiting.values(noted_by=actor.signature))


def hand_over_proofs(actor: Actor, entry_id: int, replacement_id: int) -> None:
    """Copy the papers of an entry's costs to those of its replacement. A sent statement keeps the originals."""
    costs = select(COSTS.c.id).order_by(COSTS.c.id)
    old = db.session.scalars(costs.where(COSTS.c.entry_id == entry_id)).all()
    new = db.session.scalars(costs.where(COSTS.c.entry_id == replacement_id)).all()
    # Where costs were split or joined, each new one gets all the papers.
    pairs = zip(old, new, strict=True) if len(old) == len(new) else product(old, new)
    for (old_id, new_id), proof in product(pairs, PROOFS):
        carry_papers(actor, "proof", proof_key(old_id, proof), proof_key(new_id, proof))


def assign_cost(actor: Actor, leg_id: int, use: Use) -> Booking:
    """Say which line or order a cost was for. That can be changed until the cost is in a department's statement."""
    cost = db.session.execute(select(COSTS).where(COSTS.c.id == leg_id)).one_or_none()
    if cost is None:
        raise InputError(_("Only expenses can be assigned to a budget line. Choose an expense account."))
    reversed_by = select(COSTS.c.id).where(COSTS.c.reverses_id == cost.entry_id)
    if cost.reverses_id is not None or db.session.scalar(reversed_by.limit(1)) is not None:
        raise RuleBrokenError(_("This expense has been reversed."))
    booked = db.session.get(Booking, leg_id)
    if booked is not None and use_of(booked).key == use.key:
        return _name_bill(actor, booked, use)
    if is_in_statement(leg_id):
        raise RuleBrokenError(
            _(
                "This expense has already been included in a statement to a government department. "
                "Correct its entry in the accounts instead."
            )
        )
    place, order = find_use(use.key)
    line = place.line
    fund = get_fund(cost.fund_code)
    if fund.department_id is not None and fund.department_id not in line.payers:
        names = {"fund": fund.name, "code": line.code}
        raise RuleBrokenError(
            _(
                "The fund %(fund)s belongs to a funder that does not contribute to %(code)s. Choose another fund "
                "or budget line.",
                **names,
            )
        )
    before = list_usage(place.year, [line])[line.code]
    # The money is paid already, so a line on hold cannot refuse it. The payment is marked and reported instead.
    is_on_hold = cost.minor > 0 and not line.is_free and before.spent + cost.minor > line.usable
    booking = Booking(leg_id=leg_id, year=place.year, line=line.code, invoice=use.invoice.strip())
    booking.held = line.effect.state.value if is_on_hold else ""
    if order is None:
        booking.order_id = None
        booking.supplier = use.supplier.strip()
    else:
        booking.order_id = order.id
        booking.supplier = order.supplier
    _store_booking(actor, booking)
    if is_on_hold and db.session.get(Notice, (leg_id, TREASURER)) is None:
        # A notice stays on its reader's Home until it is noted.
        db.session.add_all(Notice(leg_id=leg_id, department_id=reader) for reader in (TREASURER, *line.payers))
        db.session.flush()
        tell_paid_on_hold(line, leg_id, Money(cost.minor, cost.currency))
    after = list_usage(place.year, [line])[line.code]
    if after.over and not before.over:
        tell_overspent(f"cost-{leg_id}", place.year, line, after, booked_by=actor.user_id)
    return booking


def _name_bill(actor: Actor, booking: Booking, use: Use) -> Booking:
    """Give a cost that stays on its line its supplier and invoice number. No amount changes."""
    booking.invoice = use.invoice.strip()
    if booking.order_id is None:
        booking.supplier = use.supplier.strip()
    _store_booking(actor, booking)
    return booking


def _booking_values(booking: Booking) -> dict[str, object]:
    return {name: getattr(booking, name) for name in ("year", "line", "order_id", "supplier", "invoice")}


def _store_booking(actor: Actor, booking: Booking) -> None:
    db.session.merge(booking)
    db.session.flush()
    record(actor, "cost.assigned", "leg", booking.leg_id, after=_booking_values(booking) | {"held": booking.held})


def note_held(actor: Actor, notice: Notice) -> None:
    """Record that the treasurer or a department has seen the payment on a line that was on hold."""
    if not notice.noted_by:
        notice.noted_by = actor.signature
        db.session.flush()
        record(actor, "held_cost.noted", "leg", notice.leg_id, after={"department": notice.department_id})
