"""What members owe. ``load_facts`` feeds ``rules.account.reckon``; every page, mail and check reads what that gave."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, and_, exists, func, or_, select, true
from sqlalchemy.orm import aliased, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.models import (
    AccountMovement,
    Credit,
    EarlyDiscount,
    InvoicePlan,
    OpenItem,
    Payment,
    Relief,
    Tariff,
)
from govern.finance.dues.rules.account import (
    NEVER,
    Claim,
    Facts,
    Item,
    LiveInstalment,
    MovementKind,
    Offer,
    Span,
    claims_on,
    earned,
    history,
)
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.standing import MOVED, Due, Policy, Standing, after_deferral, label_of, standing
from govern.finance.invoices.models import EarlyOffer, Instalment, Invoice
from govern.finance.invoices.rules import CREDIT_NOTE, NOTES
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Member, Succession
from govern.services.cluster.queries import get_cluster

DAY = timedelta(days=1)


def open_on(day: Any, item: Any = OpenItem) -> ColumnElement[bool]:
    """Condition: the item is what was open on ``day``."""
    return and_(item.first_on <= day, item.until_on > day)


def list_open_items(on: date, member_id: int | None = None) -> Sequence[OpenItem]:
    """Return what one member or all owe on a day, by member and due day, each with instalment, invoice and member."""
    statement = select(OpenItem).join(OpenItem.member).where(open_on(on), _of(OpenItem.member_id, member_id))
    return db.session.scalars(statement.order_by(Member.code, OpenItem.due_on, OpenItem.instalment_id)).all()


def standing_of(member_id: int, on: date) -> Standing:
    """Return what the member owes on a day, and whether it may vote; NotFoundError without such a member."""
    if found := list_standing(on, member_id):
        return found[member_id]
    raise NotFoundError


def list_standing(on: date, member_id: int | None = None) -> dict[int, Standing]:
    """Return the standing of every member on a day, or of one."""
    dues = _list_dues(on, member_id)
    credit = select(Credit.minor).where(Credit.member_id == Member.id, Credit.first_on <= on, Credit.until_on > on)
    merged = exists().where(Succession.from_id == Member.id, Succession.on <= on)
    members = select(Member.id, credit.scalar_subquery(), merged, suspension_on(on)).where(_of(Member.id, member_id))
    currency = get_cluster().currency
    return {
        key: MOVED if moved else standing(dues[key], credit_minor or 0, Policy(currency, days), on)
        for key, credit_minor, moved, days in db.session.execute(members)
    }


def list_late(on: date) -> dict[int, Standing]:
    """Return the standing of members that are asked to pay something whose day has passed."""
    return {key: one for key, one in list_standing(on).items() if one.overdue_minor}


def suspension_on(day: date) -> ColumnElement[int]:
    """How many days late suspends the vote on ``day``, by the tariff of its year."""
    terms = select(Tariff.suspend_after_days).where(Tariff.from_year <= day.year).order_by(Tariff.from_year.desc())
    return func.coalesce(terms.limit(1).scalar_subquery(), Policy("").suspend_after_days)


def last_voting_day(found: Standing, on: date) -> date | None:
    """Return the day after which what is to pay suspends the vote of whoever owes it; None when nothing is to pay."""
    if found.next_on is None:
        return None
    return found.next_on + timedelta(days=db.session.scalars(select(suspension_on(on))).one())


def warn_of_deferral(found: Standing, on: date) -> str:
    """Say what follows if the deferred part of these sums is not paid, by the tariff of the day."""
    return after_deferral(found, db.session.scalars(select(suspension_on(on))).one())


def _list_dues(on: date, member_id: int | None) -> dict[int, list[Due]]:
    other = aliased(Instalment)
    parts = select(func.count()).where(other.invoice_id == Instalment.invoice_id, other.plan == Instalment.plan)
    statement = (
        select(OpenItem.member_id, Invoice.kind, Invoice.fiscal_year, Instalment.position, Instalment.amount_minor)
        .add_columns(parts.scalar_subquery(), *(getattr(OpenItem, name) for name in Item._fields))
        .join(OpenItem.instalment)
        .join(OpenItem.invoice)
        .where(open_on(on), _of(OpenItem.member_id, member_id))
        .order_by(OpenItem.due_on, OpenItem.instalment_id)
    )
    found: dict[int, list[Due]] = defaultdict(list)
    rows: Sequence[Any] = db.session.execute(statement).all()
    for key, kind, year, position, minor, count, *item in rows:
        found[key].append(Due(label_of(kind, year, position, count), minor, Item(*item)))
    return found


def _of(column: Any, member_id: int | None) -> ColumnElement[bool]:
    return true() if member_id is None else column == member_id


def get_movement(movement_id: int) -> AccountMovement:
    return fetch(AccountMovement, movement_id)


def was_refunded(member_id: int) -> bool:
    """Whether more was ever paid back to the member than was taken back or invoiced again."""
    total = select(func.sum(AccountMovement.amount_minor)).where(AccountMovement.member_id == member_id)
    return bool(db.session.scalar(total.where(AccountMovement.kind.in_([MovementKind.REFUND, MovementKind.RECLAIMED]))))


def list_granted() -> Sequence[AccountMovement]:
    """Return the deferrals and write-offs that reliefs made."""
    statement = select(AccountMovement).where(AccountMovement.relief_id.is_not(None))
    return db.session.scalars(statement.options(joinedload(AccountMovement.counter))).all()


def list_mergers() -> Sequence[Succession]:
    return db.session.scalars(select(Succession).order_by(Succession.on, Succession.id)).all()


def with_relatives(members: Collection[int], mergers: Sequence[Succession]) -> set[int]:
    """Return ``members`` and all whom a merger joins to them: their accounts are reckoned together."""
    found = set(members)
    joined = {key for one in mergers if found & {one.from_id, one.to_id} for key in (one.from_id, one.to_id)}
    return found if joined <= found else with_relatives(found | joined, mergers)


def load_facts(members: Collection[int] | None) -> dict[int, Facts]:
    """Return all that moved the accounts of these members and their relatives; None: of everybody."""
    mergers = list_mergers()
    keys = set(db.session.scalars(select(Member.id))) if members is None else with_relatives(members, mergers)
    facts = {key: Facts() for key in keys}
    for merger in mergers:
        if merger.from_id in facts and facts[merger.to_id] not in facts[merger.from_id].family(NEVER):
            facts[merger.from_id].merged_on = merger.on
            facts[merger.to_id].absorbed.append(facts[merger.from_id])
    _add_invoices(facts)
    _add_movements(facts)
    payments = select(
        Payment.member_id, Payment.amount_minor, Payment.received_on, Payment.reversed_on, Payment.entry_id
    )
    for key, minor, first, until, entry_id in db.session.execute(payments.where(Payment.member_id.in_(keys))):
        facts[key].money.append(Span(minor, first, until or NEVER, entry=entry_id))
    holds = select(Relief).where(Relief.kind == ReliefKind.HOLD, Relief.approved_at.is_not(None))
    for hold in db.session.scalars(holds.where(Relief.member_id.in_(keys))):
        facts[hold.member_id].holds.append(Span(0, hold.valid_from, min(hold.valid_to, NEVER - DAY) + DAY))
    if list_debits := signals.running_debits.find():
        for key, debit in list_debits(keys):
            facts[key].debits.append(debit)
    return facts


def _add_invoices(facts: dict[int, Facts]) -> None:
    note = aliased(Invoice)
    statement = (
        select(Invoice.member_id, Invoice.kind, Invoice.corrects_id, Invoice.issued_on)
        .add_columns(note.issued_on.label("cancelled_on"), *Instalment.__table__.columns)
        .join(Instalment, Instalment.invoice_id == Invoice.id)
        .outerjoin(note, note.cancels_id == Invoice.id)
        .where(Invoice.member_id.in_(facts))
    )
    for row in db.session.execute(statement):
        until, own = min(row.cancelled_on or NEVER, row.replaced_on or NEVER), facts[row.member_id]
        if row.kind not in NOTES:
            span = Span(row.amount_minor, max(row.issued_on, row.agreed_on), until)
            own.parts.append(LiveInstalment(row.due_on, row.id, row.invoice_id, row.issued_on, span))
        elif row.kind == CREDIT_NOTE and row.corrects_id:
            own.forgiven.setdefault(row.corrects_id, []).append(Span(-row.amount_minor, row.issued_on, until))


def _add_movements(facts: dict[int, Facts]) -> None:
    counter = aliased(AccountMovement)
    statement = select(AccountMovement, counter.on).outerjoin(counter, counter.reverses_id == AccountMovement.id)
    statement = statement.where(AccountMovement.member_id.in_(facts), AccountMovement.reverses_id.is_(None))
    for one, undone_on in db.session.execute(statement):
        span, own = Span(-one.amount_minor, one.on, undone_on or NEVER, entry=one.entry_id or 0), facts[one.member_id]
        if one.last_on is not None:
            own.deferrals.append(
                span._replace(until=min(span.until, min(one.last_on, NEVER - DAY) + DAY), day=one.last_on)
            )
        elif one.kind is MovementKind.WRITE_OFF and one.invoice_id is not None:
            own.forgiven.setdefault(one.invoice_id, []).append(span)
        elif one.kind is not MovementKind.MOVE:  # moves follow the merger into statement and books
            own.money.append(span)
        elif one.on == own.merged_on:
            own.moved_by = min(own.moved_by or span.entry, span.entry)


class Rows(NamedTuple):
    """Rows of ``OpenItem`` and of ``Credit``, in the order of their columns."""

    items: set[tuple[Any, ...]]
    credits: set[tuple[Any, ...]]


def reckon_rows(facts: dict[int, Facts]) -> Rows:
    """Return what has to be stored for these members."""
    rows = Rows(set(), set())
    for key, own in facts.items():
        days = list(history(own))
        items = _stretches([(day, set(account.items)) for day, account in days])
        rows.items.update((key, first, until, *item) for first, until, item in items)
        credit = _stretches([(day, {account.credit_minor}) for day, account in days])
        rows.credits.update((key, first, until, minor) for first, until, minor in credit if minor > 0)
    return rows


def _stretches(days: list[tuple[date, set[Any]]]) -> Iterator[tuple[date, date, Any]]:
    """Yield each value with the day from which it is there, and the day on which it is there no longer."""
    since: dict[Any, date] = {}
    for day, values in [*days, (NEVER, set())]:
        for value in since.keys() - values:
            yield since.pop(value), day, value
        since = dict.fromkeys(values, day) | since


def stored_rows(members: Collection[int]) -> Rows:
    statements = (select(table.__table__).where(table.member_id.in_(members)) for table in (OpenItem, Credit))
    return Rows(*({tuple(row) for row in db.session.execute(statement)} for statement in statements))


def list_outdated(facts: dict[int, Facts]) -> set[int]:
    """Return the members of whom something else is stored than their facts give."""
    return {row[0] for new, old in zip(reckon_rows(facts), stored_rows(facts), strict=True) for row in new ^ old}


@dataclass(frozen=True, slots=True)
class Earned:
    """A discount that was earned on ``day`` and is not credited yet."""

    member_id: int
    offer: EarlyOffer
    number: str
    day: date


def has_waiting_plan(invoice: Invoice) -> bool:
    """Whether other instalments of the invoice wait for a second person."""
    waits = (Relief.approved_at.is_(None), Relief.refused_at.is_(None), InvoicePlan.invoice_id == invoice.id)
    return db.session.scalar(select(Relief.id).join(InvoicePlan).where(*waits).limit(1)) is not None


def discounts_to_change(member_id: int | None) -> tuple[list[Payment], list[Earned]]:
    """Credits that are not earned any more, and discounts to credit; of one member, or of all."""
    statement = select(EarlyOffer, Invoice.member_id, Invoice.number).join(Invoice, Invoice.id == EarlyOffer.invoice_id)
    offers = db.session.execute(statement.where(_of(Invoice.member_id, member_id))).all()
    if not offers:
        return [], []
    credited = _credited(member_id)
    wanted = _earned({row.member_id for row in offers}, [row.EarlyOffer for row in offers], credited)
    gone = [payment for payment, offer_id in credited if offer_id not in wanted]
    there = {offer_id for _payment, offer_id in credited}
    new = [
        Earned(row.member_id, row.EarlyOffer, row.number, wanted[row.EarlyOffer.id])
        for row in offers
        if row.EarlyOffer.id in wanted and row.EarlyOffer.id not in there
    ]
    return gone, sorted(new, key=lambda one: (one.day, one.offer.id))


def _credited(member_id: int | None) -> Sequence[Any]:
    """(payment, offer) of every credit that stands."""
    statement = select(Payment, EarlyDiscount.offer_id).join(EarlyDiscount, EarlyDiscount.payment_id == Payment.id)
    return db.session.execute(statement.where(Payment.reversed_on.is_(None), _of(Payment.member_id, member_id))).all()


def _earned(members: set[int], offers: Sequence[EarlyOffer], credited: Sequence[Any]) -> dict[int, date]:
    offered: dict[int, list[Offer]] = defaultdict(list)
    for one in offers:
        offered[one.invoice_id].append(Offer(one.id, one.until_on, one.minor))
    found: dict[int, date] = {}
    for member_id, facts in load_facts(members).items():
        asked = Counter[tuple[date, int]]()
        for part, minor in claims_on(facts, NEVER - timedelta(days=1)).items():
            asked[part.issued_on, part.invoice_id] += minor
        claims = [Claim(day, minor, offered[key]) for (day, key), minor in sorted(asked.items())]
        money = Counter((span.first, span.minor) for span in facts.money if span.until == NEVER)
        money -= Counter((one.received_on, one.amount_minor) for one, _offer in credited if one.member_id == member_id)
        found |= earned(claims, list(money.elements()))
    return found


def is_discount(payment_id: int) -> bool:
    """Whether the payment is the credit of a discount, which follows the others by itself."""
    return db.session.get(EarlyDiscount, payment_id) is not None


def discounted_on(on: date) -> Select[*tuple[Any, ...]]:
    """What was credited for paying early by ``on``: invoice_id, minor."""
    return (
        select(EarlyOffer.invoice_id, func.sum(Payment.amount_minor).label("minor"))
        .join(EarlyDiscount, EarlyDiscount.offer_id == EarlyOffer.id)
        .join(Payment, Payment.id == EarlyDiscount.payment_id)
        .where(Payment.received_on <= on, or_(Payment.reversed_on.is_(None), Payment.reversed_on > on))
        .group_by(EarlyOffer.invoice_id)
    )
