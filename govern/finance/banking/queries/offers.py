"""What the form of a line offers to tick: money in the books, unpaid costs, returns and direct debits."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from flask_babel import ngettext
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.queries.debts import fit_line
from govern.finance.banking.queries.lines import LineRow
from govern.finance.banking.queries.returns import list_returnable, parts_of_return
from govern.finance.banking.queries.unconfirmed import select_member_of
from govern.finance.banking.rules.confirming import Matcher, Unconfirmed, can_confirm
from govern.finance.banking.rules.parts import DebitPart, EntryPart, MemberPart, Part, ReturnPart, SettlingPart
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.debts import find_debts
from govern.finance.ledger.rules.booking_texts import read_text
from govern.finance.ledger.rules.debts import Debt, describe_debt
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, today_here

MOST_ENTRIES = 200
"""How many entries are offered with a line, the likely and the nearest first."""


@dataclass(frozen=True, slots=True)
class Offer:
    """A box and the parts that it stands for. ``is_return``: whatever else the line has is the bank's charges."""

    key: str
    label: str
    notes: tuple[str, ...]
    parts: tuple[Part, ...]
    member_id: int | None = None
    is_likely: bool = True
    is_ticked: bool = False
    is_return: bool = False


def list_offers(
    row: LineRow, parts: Sequence[Part], unconfirmed: Sequence[Unconfirmed], debts: Sequence[Debt], *, is_booked: bool
) -> list[Offer]:
    """Return the boxes for a line. Those for ``parts``, which it is booked or proposed as, are ticked."""
    day = row.movement.booked_on
    # A correction in a closed period can have dated an entry long after its line.
    unconfirmed = [entry for entry in unconfirmed if can_confirm(entry, row.ledger_account, max(day, entry.on))]
    offers = _offer_parts(parts, unconfirmed if is_booked else ())
    offers += _offer_debts(row, parts, debts, is_booked=is_booked)
    if row.line.amount_minor < 0:
        offers += _offer_returns(row, unconfirmed, may_tick=not parts)

    members = [part.member_id for part in parts if isinstance(part, MemberPart)]
    likely = set(
        Matcher(unconfirmed).find(row.line.amount_minor, row.ledger_account, day, members, row.line.counterparty)
    )
    offered = {offer.parts[0].entry_id for offer in offers if isinstance(offer.parts[0], EntryPart)}
    others = [entry for entry in unconfirmed if entry.entry_id not in offered]
    others.sort(key=lambda entry: (entry not in likely, abs(entry.on - day)))
    currency = get_cluster().currency
    # Oldest first, so that it is the newest that a line confirms only in part.
    for entry in sorted(others[:MOST_ENTRIES], key=lambda entry: (entry.on, entry.entry_id)):
        offer = _offer_entry(EntryPart(entry.entry_id, entry.minor), entry.text, entry.on, currency)
        offers.append(replace(offer, member_id=entry.member_id, is_likely=entry in likely))
    return offers


def offer_new_payments(shares: Sequence[tuple[int, int]]) -> list[Offer]:
    """Return a box for each (member, amount) of a line that may be recorded already. A single one takes the rest."""
    offers = []
    for member_id, minor in shares:
        label = _("A new payment from %(name)s", name=get_member(member_id).name)
        part = MemberPart(member_id, minor if len(shares) > 1 else 0)
        offers.append(Offer(f"new-{member_id}", label, (), (part,)))
    return offers


def _offer_parts(parts: Sequence[Part], unconfirmed: Sequence[Unconfirmed]) -> list[Offer]:
    """Return a ticked box for each part that is not typed. One for an entry includes what is ``unconfirmed`` of it."""
    entry_ids = [part.entry_id for part in parts if isinstance(part, EntryPart)]
    entries = {}
    if entry_ids:
        with_members = select(Entry, select_member_of(Entry.id)).where(Entry.id.in_(entry_ids))
        entries = {found.Entry.id: found for found in db.session.execute(with_members)}
    currency = get_cluster().currency
    left = {entry.entry_id: entry.minor for entry in unconfirmed}
    offers = []
    for part in parts:
        if isinstance(part, EntryPart):
            entry, member_id = entries[part.entry_id]
            whole = EntryPart(entry.id, part.minor + left.get(entry.id, 0))
            offer = _offer_entry(whole, read_text(entry.text, entry.text_wording), entry.booked_on, currency)
            offers.append(replace(offer, member_id=member_id))
        elif isinstance(part, ReturnPart):
            payment = get_payment(part.payment_id)
            offers.append(_offer_return(payment, payment.member.name, [replace(part, minor=-payment.amount_minor)]))
        elif isinstance(part, DebitPart):
            label = ngettext("%(num)s direct debit", "%(num)s direct debits", len(part.debit_ids))
            offers.append(Offer("debits", label, (), (part,)))
    return [replace(offer, is_ticked=True) for offer in offers]


def _offer_debts(row: LineRow, parts: Sequence[Part], debts: Sequence[Debt], *, is_booked: bool) -> list[Offer]:
    """Return a box for each unpaid cost, oldest first. What the line settled is open again in its correction."""
    settled = {part.debt_id: part.minor for part in parts if isinstance(part, SettlingPart)}
    by_leg = {debt.leg_id: debt for debt in debts}
    if is_booked:
        for debt in find_debts(settled).values():
            by_leg[debt.leg_id] = replace(debt, minor=debt.minor - settled[debt.leg_id])
    likely = {debt.leg_id for debt in fit_line(row, debts).debts} | set(settled)
    day = row.movement.booked_on
    nearest = sorted(by_leg.values(), key=lambda debt: (debt.leg_id not in likely, abs(debt.on - day)))
    offers = []
    for debt in sorted(nearest[:MOST_ENTRIES], key=lambda debt: (debt.on, debt.leg_id)):
        is_likely = debt.leg_id in likely
        if debt.minor and (is_likely or debt.minor * row.line.amount_minor < 0):
            note = describe_debt(debt, get_cluster().currency)
            part = SettlingPart(debt.leg_id, debt.entry_id, -debt.minor)
            offer = Offer(f"debt-{debt.leg_id}", debt.name, (note,), (part,))
            offers.append(replace(offer, is_likely=is_likely, is_ticked=debt.leg_id in settled))
    return offers


def _offer_entry(part: EntryPart, text: str, day: date, currency: str) -> Offer:
    note = _("%(amount)s, already recorded on %(day)s.", amount=Money(part.minor, currency), day=day)
    return Offer(f"entry-{part.entry_id}", text, (note,), (part,))


def _offer_return(payment: Payment, name: str, parts: Sequence[Part], notes: Sequence[str] = ()) -> Offer:
    label = _("Returned payment from %(name)s", name=name)
    amount = Money(payment.amount_minor, get_cluster().currency)
    received = _("%(amount)s, received on %(day)s.", amount=amount, day=payment.received_on)
    return Offer(f"return-{payment.id}", label, (received, *notes), tuple(parts), payment.member_id, is_return=True)


def _offer_returns(row: LineRow, unconfirmed: Sequence[Unconfirmed], *, may_tick: bool) -> list[Offer]:
    returnable = list_returnable(row, unconfirmed)
    if not returnable:
        return []
    forecast = Forecast({found.Payment.member_id for found in returnable}, today_here())
    pointed_to = {found.Payment.id for found in returnable if found.same and found.fits}
    offers: dict[int, Offer] = {}
    for found in returnable:
        payment = found.Payment
        notes: list[str] = []
        if charges := -row.line.amount_minor - payment.amount_minor:
            amount = Money(charges, get_cluster().currency)
            notes.append(_("The remaining %(amount)s is for bank charges.", amount=amount))
        if payment.reversed_on:
            notes.append(_("The return was already recorded on %(day)s.", day=payment.reversed_on))
        else:
            notes += forecast.of_return(payment, payment.amount_minor).sentences
        offer = _offer_return(payment, found.name, parts_of_return(row, payment, unconfirmed), notes)
        offer = replace(offer, is_likely=not pointed_to or payment.id in pointed_to)
        # Without any of these signs, money that goes back to its sender may as well be a refund.
        is_return = bool(row.movement.reversal or charges or payment.reversed_on)
        # A payment that came in several lines is found once for each.
        offers[payment.id] = replace(offer, is_ticked=may_tick and is_return and pointed_to == {payment.id})
    return list(offers.values())
