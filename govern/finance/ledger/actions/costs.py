"""Record a cost or a refund so that it counts once, whether its bill or its payment comes first."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import partial

from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.actions.debts import settling_leg, too_much
from govern.finance.ledger.actions.manual_entries import book_by_hand, correct_by_hand
from govern.finance.ledger.actions.scans import attach_scan
from govern.finance.ledger.models import Account, Deposit, Entry, Leg
from govern.finance.ledger.queries.booked_costs import find_typed_cost
from govern.finance.ledger.queries.chart import list_money_accounts
from govern.finance.ledger.queries.corrections import find_late_reversal
from govern.finance.ledger.queries.costs import COSTS, account_for, legs_with_uses, select_legs_of
from govern.finance.ledger.queries.debts import find_settled, list_payments_in
from govern.finance.ledger.queries.entries import find_voucher, get_entry
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.queries.scans import find_scan_id
from govern.finance.ledger.rules.chart import PAYABLES, AccountKind
from govern.finance.ledger.rules.costs import SOURCE, Booked, TypedCost, list_earlier_deposits, may_be_payment
from govern.finance.ledger.rules.debts import Debt, share_out
from govern.finance.ledger.rules.entries import LegDraft, balance_on
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import today_here
from govern.services.files.actions.storage import put_file
from govern.services.files.rules.uploads import CheckedUpload


def record_cost(actor: Actor, cost: TypedCost, file: CheckedUpload | None = None, not_before: date = date.min) -> Entry:
    """Book a new cost, on the first open day if its own is closed."""
    _check(cost)
    account = cost.account or account_for(cost.line)
    found = db.session.get(Account, account)
    if found is None or found.kind != AccountKind.EXPENSE:
        raise InputError(_("Choose a budget line or an account."))
    minor = cost.booked_minor
    return book_by_hand(
        actor,
        booked_on=first_bookable_day(max(cost.on, not_before)),
        text=cost.supplier,
        document=cost.document,
        legs=[LegDraft(account, minor, use=cost.use), LegDraft(cost.paid_from or PAYABLES, -minor)],
        file=file,
        source=SOURCE,
        dated_on=cost.on,
        deposit_minor=cost.deposit_minor,
    )


def _check(cost: TypedCost) -> None:
    if cost.on > today_here():
        raise InputError(_("Choose today or an earlier date."))
    if cost.deposit_minor and cost.booked_minor * cost.minor <= 0:
        raise InputError(pgettext("tax invoice", "The deposit must be less than the amount of the invoice."))
    if cost.paid_from and cost.paid_from not in {account.code for account in list_money_accounts()}:
        raise InputError(_("There is no open account with the code %(code)s.", code=cost.paid_from))


def correct_cost(
    actor: Actor, entry: Entry, cost: TypedCost, debts: Sequence[Debt], file: CheckedUpload | None
) -> Entry:
    """Replace an entry that was typed as a cost: by another, or by a payment of ``debts``.

    If only its line or scan is new, no amount is booked again.
    """
    if debts:
        return correct_by_hand(actor, entry, partial(pay_debts, actor, cost, debts, file))
    typed = find_typed_cost(entry)
    late_reversal = find_late_reversal(entry.id)
    not_before = late_reversal.booked_on if late_reversal else date.min
    # A late bill moves to its own day once that period is reopened.
    stays = first_bookable_day(max(cost.on, not_before)) >= entry.booked_on
    if stays and typed == cost and file is None:
        raise InputError(_("You have not made any changes."))
    if stays and typed is not None and replace(typed, line=cost.line or typed.line) == cost:
        # A cost that a statement has claimed cannot change its line, and is replaced instead.
        with suppress(RuleBrokenError):
            return _add_bill(actor, entry, cost, file)
    return correct_by_hand(actor, entry, partial(record_cost, actor, cost, file, not_before))


def pay_debts(actor: Actor, payment: TypedCost, debts: Sequence[Debt], file: CheckedUpload | None = None) -> Entry:
    """Book a payment of costs that the books have as unpaid. If it is too small, the newest stay open."""
    _check(payment)
    if not payment.paid_from:
        raise InputError(_("Choose the account that the payment was made from."))
    shares = share_out(debts, payment.booked_minor)
    if sum(share.minor for share in shares) != payment.booked_minor:
        raise too_much(sum(debt.minor for debt in debts))
    legs = [settling_leg(share.debt.leg_id, share.minor) for share in shares]
    return book_by_hand(
        actor,
        booked_on=first_bookable_day(payment.on),
        text=payment.supplier,
        document=payment.document,
        legs=balance_on(payment.paid_from, legs),
        file=file,
    )


def pay_with_booked(
    actor: Actor, payment: TypedCost, debts: Sequence[Debt], booked: Sequence[Booked], file: CheckedUpload | None
) -> Entry:
    """Record the payment of an unpaid cost where its money is in the books already, perhaps as another cost."""
    if all(each.is_settlement for each in booked):
        # It has been recorded as a payment before, so only its scan is new.
        return join_booked(actor, payment, booked, file)
    if len(debts) > 1 or not all(may_be_payment(payment, each) for each in booked):
        raise RuleBrokenError(_("The items you ticked add up to more than this expense. Untick one of them."))
    bill = get_entry(debts[0].entry_id)
    _turn_into_payments(actor, booked, bill, debts[0].leg_id, payment.minor)
    if file is not None:
        payment_id = list_payments_in(bill.id)[-1].entry_id
        attach_scan(actor, payment_id, put_file(actor, file).id)
    return bill


def join_booked(actor: Actor, cost: TypedCost, booked: Sequence[Booked], file: CheckedUpload | None = None) -> Entry:
    """Record the bill of what is in the books already, and return the entry that has its cost."""
    _check(cost)
    first = booked[0]
    is_whole = len(booked) == 1 and first.minor == cost.minor
    if is_whole and (first.on.year == cost.on.year or not first.is_plain):
        return _add_bill(actor, get_entry(first.entry_id), cost, file)
    if len(booked) == 1 and not may_be_payment(cost, first):
        raise RuleBrokenError(
            pgettext(
                "tax invoice",
                "That invoice has already been recorded with a different amount. Correct entry %(number)s.",
                number=str(first.entry_id),
            )
        )
    if not all(may_be_payment(cost, payment) for payment in booked):
        raise RuleBrokenError(_("The items you ticked add up to more than this expense. Untick one of them."))

    # A deposit of an earlier year stays a cost of that year, whose accounts and statements may be out already.
    deposits = list_earlier_deposits(cost, booked)
    cost = replace(cost, deposit_minor=sum(deposit.minor for deposit in deposits))
    payments = [payment for payment in booked if payment not in deposits]
    if cost.booked_minor * cost.minor > 0:
        entry = _replace_by_payments(actor, cost, first, payments, file)
        _note_deposits(actor, entry, deposits)
        return entry
    if payments:
        raise RuleBrokenError(_("The items you ticked add up to more than this expense. Untick one of them."))
    return _name_deposits(actor, cost, deposits, file)


def _name_deposits(actor: Actor, cost: TypedCost, deposits: Sequence[Booked], file: CheckedUpload | None) -> Entry:
    """Give deposits the number and scan of a bill that they add up to. The first one then stands for the bill."""
    for deposit in deposits:
        # The bill's line is of a later budget, so it is only for a deposit that has none.
        has_line = _find_cost_leg(deposit.entry_id).use is not None
        named = replace(cost, line="" if has_line else cost.line, invoice=deposit.invoice or cost.invoice)
        _add_bill(actor, get_entry(deposit.entry_id), named, file)
    bill = get_entry(deposits[0].entry_id)
    _note_deposits(actor, bill, deposits[1:])
    return bill


def _note_deposits(actor: Actor, bill: Entry, deposits: Sequence[Booked]) -> None:
    """Store which deposits a bill has taken off, and let its scan prove those that have none."""
    scan_id = find_scan_id(bill.id)
    for deposit in deposits:
        db.session.merge(Deposit(entry_id=deposit.entry_id, bill_id=bill.id))
        if scan_id is not None and find_scan_id(deposit.entry_id) is None:
            attach_scan(actor, deposit.entry_id, scan_id)


def _replace_by_payments(
    actor: Actor, cost: TypedCost, like: Booked, payments: Sequence[Booked], file: CheckedUpload | None
) -> Entry:
    """Book a cost on its own day, and turn what was booked as a cost into its payments. Any rest stays open."""
    earlier = _find_cost_leg(like.entry_id)
    cost = replace(cost, account=cost.account or earlier.account)
    if not cost.line and earlier.use is not None:
        cost = replace(cost, line=earlier.use.key)
    entry = record_cost(actor, replace(cost, paid_from=""), file)
    debt_id = db.session.scalars(select_legs_of(entry.id).where(Leg.account_code == PAYABLES)).one()
    _turn_into_payments(actor, payments, entry, debt_id, cost.booked_minor)
    return entry


def _turn_into_payments(actor: Actor, payments: Sequence[Booked], cost: Entry, debt_id: int, most_minor: int) -> None:
    left_minor = most_minor
    for payment in payments:
        if not left_minor:
            raise RuleBrokenError(_("The items you ticked add up to more than this expense. Untick one of them."))
        minor = min(payment.minor, left_minor, key=abs)
        _turn_into_payment(actor, get_entry(payment.entry_id), cost, settling_leg(debt_id, minor))
        left_minor -= minor


def _list_cost_ids(entry_id: int) -> Sequence[int]:
    return db.session.scalars(select(COSTS.c.id).where(COSTS.c.entry_id == entry_id)).all()


def _read_legs(entry_id: int) -> dict[int, LegDraft]:
    """Return the legs of an entry by their keys, each with its use and with what it settles."""
    settled = find_settled(entry_id)
    leg_ids = db.session.scalars(select_legs_of(entry_id))
    legs = zip(leg_ids, legs_with_uses(entry_id), strict=True)
    return {leg_id: replace(leg, settles=settled.get(leg_id)) for leg_id, leg in legs}


def _find_cost_leg(entry_id: int) -> LegDraft:
    [cost_id] = _list_cost_ids(entry_id)
    return _read_legs(entry_id)[cost_id]


def _turn_into_payment(actor: Actor, booked: Entry, cost: Entry, settling: LegDraft) -> None:
    """Book an entry again with ``settling`` in the place of so much of its cost. A rest is for another bill."""
    [cost_id] = _list_cost_ids(booked.id)
    legs = _read_legs(booked.id)
    if legs[cost_id].fund != settling.fund:
        raise RuleBrokenError(
            _("That payment is recorded in another fund. Correct entry %(number)s.", number=str(booked.id))
        )
    legs[cost_id] = replace(legs[cost_id], minor=legs[cost_id].minor - settling.minor)
    new_legs = [settling, *(leg for leg in legs.values() if leg.minor)]
    voucher = find_voucher(booked)
    document = voucher.document if voucher else booked.text

    def book_anew() -> Entry:
        day = first_bookable_day(booked.booked_on)
        book_by_hand(actor, booked_on=day, text=booked.text, document=document, legs=new_legs)
        # It is the cost that takes over the proofs.
        return cost

    correct_by_hand(actor, booked, book_anew)


def _add_bill(actor: Actor, entry: Entry, cost: TypedCost, file: CheckedUpload | None) -> Entry:
    """Give an entry the line, supplier, number and scan of its bill. One that is split keeps its lines."""
    cost_ids = _list_cost_ids(entry.id)
    uses = signals.cost_uses.find()
    if uses and len(cost_ids) == 1:
        booked_use = _find_cost_leg(entry.id).use
        use = cost.use
        if use is None and booked_use is not None:
            use = replace(booked_use, supplier=cost.supplier, invoice=cost.invoice)
        if use is not None:
            uses.assign(actor, cost_ids[0], use)
    if file is not None:
        attach_scan(actor, entry.id, put_file(actor, file).id)
    return entry
