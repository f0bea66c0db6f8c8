"""What members owe. ``load_facts`` feeds ``rules.account.reckon``; every page, mail and check reads what that gave."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, timedelta
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, and_, bindparam, exists, func, select, true
from sqlalchemy.orm import aliased, joinedload

from govern.database import fetch
from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.models import (
    NEWEST_TARIFF_FIRST,
    AccountMovement,
    Credit,
    Deduction,
    InvoicePlan,
    NamedInvoice,
    OpenItem,
    Payment,
    Recovery,
    Relief,
    SmallAmount,
    Tariff,
)
from govern.finance.dues.queries.reminded import DEBT_ID, first_reminded_on, needs_reminder_on, select_reminded
from govern.finance.dues.rules.account import NEVER, Facts, Item, LiveInstalment, MovementKind, Named, Span, history
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.standing import MOVED, Due, Policy, Standing, after_deferral, label_of, standing
from govern.finance.invoices.models import Instalment, Invoice, Replacement
from govern.finance.invoices.rules.claims import CREDIT_NOTE, NOTES
from govern.finance.ledger.models import EntryCorrection
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.kernel.periods import period_between
from govern.people.members.models import Member, StatusChange, Succession
from govern.people.members.rules.status import MemberStatus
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
    """Return by member what it owes on a day and whether it may vote; for all members, or for one."""
    dues = _list_dues(_select_dues(on, member_id))
    currency = get_cluster().currency
    standings = {}
    for key, credit_minor, has_merged, days, small_minor, needs_reminder in db.session.execute(
        _select_members(on, member_id)
    ):
        if has_merged:
            # Its debts and its credit have gone over to its successor.
            standings[key] = MOVED
        else:
            policy = Policy(currency, days, small_minor or 0, needs_reminder)
            standings[key] = standing(dues[key], credit_minor or 0, policy, on)
    return standings


def list_suspended(on: date, policy: Policy, members: Collection[int] | None = None) -> dict[int, Standing]:
    """Return the standing of those whose debts cost the vote on a day, among these members or all."""
    # Nobody else can be suspended, and most members are not this late.
    item = aliased(OpenItem)
    is_old = item.due_on < on - timedelta(days=policy.suspend_after_days)
    debtors = select(item.member_id).where(open_on(on, item), item.to_pay_minor > 0, is_old)
    if members is not None:
        debtors = debtors.where(item.member_id.in_(members))
    dues = _list_dues(_select_dues(on, None).where(OpenItem.member_id.in_(debtors)))
    standings = {member_id: standing(own, 0, policy, on) for member_id, own in dues.items()}
    return {member_id: found for member_id, found in standings.items() if not found.good}


@build_once
def _select_members(on: date, member_id: int | None) -> Select[*tuple[Any, ...]]:
    """Select each member's id, its credit, whether it has merged, and the figures of the day's ``Policy``."""
    credit = select(Credit.minor).where(Credit.member_id == Member.id, Credit.first_on <= on, Credit.until_on > on)
    merged = exists().where(Succession.from_id == Member.id, Succession.on <= on)
    policy = (suspension_on(on), small_amount_on(on), needs_reminder_on(on))
    return select(Member.id, credit.scalar_subquery(), merged, *policy).where(_of(Member.id, member_id))


def list_late(on: date) -> dict[int, Standing]:
    """Return the standing of members that are asked to pay something whose day has passed."""
    return {member_id: found for member_id, found in list_standing(on).items() if found.overdue_minor}


def suspension_on(day: date) -> ColumnElement[int]:
    """Select how many days late suspend the vote on ``day``: by the tariff of its year, or by default without one."""
    tariffs = select(Tariff.suspend_after_days).where(Tariff.from_year <= day.year).order_by(*NEWEST_TARIFF_FIRST)
    default_days = Policy(currency="").suspend_after_days
    return func.coalesce(tariffs.limit(1).scalar_subquery(), default_days)


def small_amount_on(day: date) -> ColumnElement[int]:
    """Select the small amount of a day; NULL before the first one."""
    amounts = select(SmallAmount.amount_minor).where(SmallAmount.valid_from <= day)
    return amounts.order_by(SmallAmount.valid_from.desc(), SmallAmount.id.desc()).limit(1).scalar_subquery()


def get_policy(day: date) -> Policy:
    figures = select(suspension_on(day), small_amount_on(day), needs_reminder_on(day))
    days, small_minor, needs_reminder = db.session.execute(figures).one()
    return Policy(get_cluster().currency, days, small_minor or 0, needs_reminder)


def warn_of_deferral(found: Standing, on: date) -> str:
    """Say what follows if the deferred part of these sums is not paid, by the tariff of the day."""
    return after_deferral(found, db.session.scalars(select(suspension_on(on))).one())


def _list_dues(statement: Select[*tuple[Any, ...]]) -> dict[int, list[Due]]:
    """Return by member its open instalments, oldest first, each with the name by which a sentence calls it."""
    dues: dict[int, list[Due]] = defaultdict(list)
    rows: Sequence[Any] = db.session.execute(statement).all()
    for key, kind, year, position, amount_minor, start, end, part_count, number, *rest in rows:
        *item_values, mailed_at, posted_on = rest
        if period := period_between(start, end):
            label: str = _("%(period)s instalment", period=period)
        else:
            label = label_of(kind, year, position, part_count)
        dues[key].append(Due(label, amount_minor, Item(*item_values), number, first_reminded_on(mailed_at, posted_on)))
    return dues


@build_once
def _select_dues(on: date, member_id: int | None) -> Select[*tuple[Any, ...]]:
    """Select the instalments that are open on a day, of one member or (None) all, the oldest due day first.

    Each comes with what a sentence needs to name it, such as "second 2026 instalment".
    """
    sibling = aliased(Instalment)
    parts_in_plan = select(func.count()).where(
        sibling.invoice_id == Instalment.invoice_id, sibling.plan == Instalment.plan
    )
    item_columns = [getattr(OpenItem, name) for name in Item._fields]
    reminded = select_reminded(None if member_id is None else [member_id])
    return (
        select(OpenItem.member_id, Invoice.kind, Invoice.fiscal_year, Instalment.position, Instalment.amount_minor)
        .add_columns(Instalment.period_start, Instalment.period_end)
        .add_columns(parts_in_plan.scalar_subquery(), Invoice.number, *item_columns)
        .add_columns(reminded.c.mailed_at, reminded.c.posted_on)
        .join(OpenItem.instalment)
        .join(OpenItem.invoice)
        .outerjoin(reminded, and_(reminded.c.member_id == OpenItem.member_id, reminded.c.debt_id == DEBT_ID))
        .where(open_on(on), _of(OpenItem.member_id, member_id))
        .order_by(OpenItem.due_on, OpenItem.instalment_id)
    )


def _of(column: Any, member_id: int | None) -> ColumnElement[bool]:
    return true() if member_id is None else column == member_id


def get_movement(movement_id: int) -> AccountMovement:
    return fetch(AccountMovement, movement_id)


def find_fee_of(relief: Relief) -> Deduction | None:
    """Return the bank's fee that a write-off is for, if it is for one."""
    return db.session.scalar(select(Deduction).filter_by(relief_id=relief.id))


def count_unbooked_fees() -> int:
    """Count the banks' fees that were put to a second person, and are not approved."""
    unbooked = select(func.count()).select_from(Deduction).where(Deduction.movement_id.is_(None))
    return db.session.scalars(unbooked).one()


def was_refunded(member_id: int) -> bool:
    """Return whether the member has had a refund that was neither taken back nor invoiced again."""
    total = select(func.sum(AccountMovement.amount_minor)).where(AccountMovement.member_id == member_id)
    return bool(db.session.scalar(total.where(AccountMovement.kind.in_([MovementKind.REFUND, MovementKind.RECLAIMED]))))


def list_granted() -> Sequence[AccountMovement]:
    """Return the deferrals and write-offs that reliefs made."""
    statement = select(AccountMovement).where(AccountMovement.relief_id.is_not(None))
    return db.session.scalars(statement.options(joinedload(AccountMovement.counter))).all()


def list_mergers() -> Sequence[Succession]:
    return db.session.scalars(select(Succession).order_by(Succession.on, Succession.id)).all()


def with_relatives(members: Collection[int], mergers: Sequence[Succession]) -> set[int]:
    """Return ``members`` and all whom a chain of mergers joins to them: their accounts are reckoned together."""
    relatives = set(members)
    for merger in mergers:
        if merger.from_id in relatives or merger.to_id in relatives:
            relatives.update((merger.from_id, merger.to_id))
    if relatives == set(members):
        return relatives
    return with_relatives(relatives, mergers)


def load_facts(members: Collection[int] | None, mergers: Sequence[Succession] | None = None) -> dict[int, Facts]:
    """Return all that ever moved the accounts of these members and of their relatives by merger; None for everybody.

    Pass the result of ``list_mergers`` if it is at hand already.
    """
    if mergers is None:
        mergers = list_mergers()
    if members is None:
        member_ids = set(db.session.scalars(select(Member.id)))
    else:
        member_ids = with_relatives(members, mergers)
    facts = {member_id: Facts() for member_id in member_ids}
    for merger in mergers:
        if merger.from_id not in facts:
            continue
        absorbed = facts[merger.from_id]
        successor = facts[merger.to_id]
        # A circle of mergers would be followed for ever.
        if successor not in absorbed.family(NEVER):
            absorbed.merged_on = merger.on
            successor.absorbed.append(absorbed)
    _add_invoices(facts)
    origins = {part.invoice_id: part.origin_id for own in facts.values() for part in own.parts}
    _add_movements(facts, origins)
    _add_payments(facts, origins)
    _add_holds(facts)
    list_debits = signals.running_debits.find()  # None where the cluster does without direct debits
    if list_debits:
        for member_id, debit in list_debits(member_ids):
            facts[member_id].debits.append(debit)
    return facts


def _add_payments(facts: dict[int, Facts], origins: Mapping[int, int]) -> None:
    """Add each member's payments to the facts of its account. One counts until the day on which it is taken back."""
    payments = select(
        Payment.member_id, Payment.amount_minor, Payment.received_on, Payment.reversed_on, Payment.entry_id
    ).where(Payment.member_id.in_(facts))
    statement = _with_names(payments.select_from(Payment), Payment.entry_id)
    for member_id, minor, received_on, reversed_on, entry_id, *name in db.session.execute(statement):
        named = _read_name(origins, *name)
        facts[member_id].money.append(Span(minor, received_on, reversed_on or NEVER, entry=entry_id, named=named))


def _with_names(statement: Select[*tuple[Any, ...]], entry_id: Any) -> Select[*tuple[Any, ...]]:
    """Add the key and the amount of the invoice that an entry's money names."""
    return (
        statement.add_columns(Invoice.id, Invoice.amount_minor)
        .outerjoin(NamedInvoice, NamedInvoice.entry_id == entry_id)
        .outerjoin(Invoice, Invoice.id == NamedInvoice.invoice_id)
    )


def _read_name(origins: Mapping[int, int], invoice_id: int | None, amount_minor: int) -> Named | None:
    """Return None also for another member's invoice, which was named before a merger was undone."""
    if invoice_id is None or invoice_id not in origins:
        return None
    return Named(origins[invoice_id], amount_minor)


def _add_holds(facts: dict[int, Facts]) -> None:
    """Add the approved periods in which late dues do not cost the vote."""
    holds = select(Relief).where(
        Relief.kind == ReliefKind.HOLD, Relief.approved_at.is_not(None), Relief.member_id.in_(facts)
    )
    for hold in db.session.scalars(holds):
        # A hold is only a period, and has no amount.
        facts[hold.member_id].holds.append(Span(minor=0, first=hold.valid_from, until=_day_after(hold.valid_to)))


def _day_after(last_day: date) -> date:
    """Return the first day on which something no longer holds, without running off the end of the calendar."""
    return min(last_day, NEVER - DAY) + DAY


@build_once
def _select_instalments() -> Select[*tuple[Any, ...]]:
    note = aliased(Invoice)
    return (
        select(Invoice.member_id, Invoice.kind, Invoice.corrects_id, Invoice.issued_on, Replacement.replaced_id)
        .add_columns(note.issued_on.label("cancelled_on"), *Instalment.__table__.columns)
        .join_from(Invoice, Instalment, Instalment.invoice_id == Invoice.id)
        .outerjoin(note, note.cancels_id == Invoice.id)
        .outerjoin(Replacement, Replacement.invoice_id == Invoice.id)
        .where(Invoice.member_id.in_(bindparam("members")))
        .order_by(Instalment.id)
    )


def _add_invoices(facts: dict[int, Facts]) -> None:
    """Add the instalments of invoices, and the credit notes that lower an invoice by a part."""
    parts_of: dict[int, list[LiveInstalment]] = defaultdict(list)
    # A note that cancels something adds no fact of its own. It only ends the span of what it cancels.
    for row in db.session.execute(_select_instalments(), {"members": list(facts)}):
        member_facts = facts[row.member_id]
        until = min(row.cancelled_on or NEVER, row.replaced_on or NEVER)
        if row.kind not in NOTES:
            span = Span(row.amount_minor, first=max(row.issued_on, row.agreed_on), until=until)
            part = LiveInstalment(row.due_on, id=row.id, invoice_id=row.invoice_id, issued_on=row.issued_on, span=span)
            if row.replaced_id in parts_of:
                # It has the age and the rank that it had in the replaced invoice.
                first = parts_of[row.replaced_id][0]
                part = part._replace(replaces_id=first.origin_id, issued_on=first.issued_on, rank=row.original_id or 0)
            parts_of[row.invoice_id].append(part)
            member_facts.parts.append(part)
        elif row.kind == CREDIT_NOTE and row.corrects_id:
            span = Span(-row.amount_minor, first=row.issued_on, until=until)
            member_facts.forgiven.setdefault(row.corrects_id, []).append(span)


@build_once
def _select_movements() -> Select[*tuple[Any, ...]]:
    counter = aliased(AccountMovement)
    statement = (
        select(AccountMovement, counter.on)
        .outerjoin_from(AccountMovement, counter, counter.reverses_id == AccountMovement.id)
        .outerjoin(Recovery, Recovery.movement_id == AccountMovement.id)
        .outerjoin(Payment, Payment.id == Recovery.payment_id)
        .where(AccountMovement.member_id.in_(bindparam("members")), AccountMovement.reverses_id.is_(None))
    )
    # A recovery comes out of its payment, and so off the invoice that the payment names.
    entry_id = func.coalesce(Payment.entry_id, AccountMovement.entry_id)
    return _with_names(statement, entry_id)


def _add_movements(facts: dict[int, Facts], origins: Mapping[int, int]) -> None:
    """Add deferrals, write-offs and the movements that count like money, each until the day it was taken back."""
    for movement, undone_on, *name in db.session.execute(_select_movements(), {"members": list(facts)}):
        member_facts = facts[movement.member_id]
        # A movement says how much more is owed, a span how much less.
        span = Span(-movement.amount_minor, first=movement.on, until=undone_on or NEVER, entry=movement.entry_id or 0)
        if movement.last_on is not None:  # only a deferral has a last day
            until = min(span.until, _day_after(movement.last_on))
            member_facts.deferrals.append(span._replace(until=until, day=movement.last_on))
        elif movement.kind is MovementKind.WRITE_OFF and movement.invoice_id is not None:
            member_facts.forgiven.setdefault(movement.invoice_id, []).append(span)
        elif movement.kind is not MovementKind.MOVE:
            member_facts.money.append(span._replace(named=_read_name(origins, *name)))
        elif movement.on == member_facts.merged_on:
            # A move only shows the merger in statement and books. The first one tells which payments of that day
            # came before the merger.
            member_facts.moved_by = min(member_facts.moved_by or span.entry, span.entry)


class Rows(NamedTuple):
    """Rows of ``OpenItem`` and of ``Credit``, in the order of their columns."""

    items: set[tuple[Any, ...]]
    credits: set[tuple[Any, ...]]


def reckon_rows(facts: dict[int, Facts]) -> Rows:
    """Return the rows to store for these members: each open item and credit, with the days on which it is true."""
    rows = Rows(items=set(), credits=set())
    for member_id, member_facts in facts.items():
        accounts = list(history(member_facts))
        items_by_day = [(day, set(account.items)) for day, account in accounts]
        for first, until, item in _stretches(items_by_day):
            rows.items.add((member_id, first, until, *item))
        credit_by_day = [(day, {account.credit_minor}) for day, account in accounts]
        for first, until, minor in _stretches(credit_by_day):
            if minor > 0:
                rows.credits.add((member_id, first, until, minor))
    return rows


def _stretches(days: list[tuple[date, set[Any]]]) -> Iterator[tuple[date, date, Any]]:
    """Turn the sets of values on each day of change into (first day, day on which it is gone, value) for each value.

    So an open item is stored once for all the days on which it is true.
    """
    since: dict[Any, date] = {}
    # A last, empty day ends whatever is still there.
    for day, values in [*days, (NEVER, set())]:
        for value in since.keys() - values:
            yield since.pop(value), day, value
        since = dict.fromkeys(values, day) | since


def stored_rows(members: Collection[int]) -> Rows:
    items = db.session.execute(select(OpenItem.__table__).where(OpenItem.member_id.in_(members))).all()
    credit_rows = db.session.execute(select(Credit.__table__).where(Credit.member_id.in_(members))).all()
    return Rows(items={tuple(row) for row in items}, credits={tuple(row) for row in credit_rows})


def list_outdated(facts: dict[int, Facts]) -> set[int]:
    """Return the members whose stored open items or credit differ from what their facts give."""
    reckoned = reckon_rows(facts)
    stored = stored_rows(facts)
    differing = (reckoned.items ^ stored.items) | (reckoned.credits ^ stored.credits)
    return {member_id for member_id, *_values in differing}


def has_waiting_plan(invoice: Invoice) -> bool:
    """Return whether other instalments of the invoice wait for a second person's approval."""
    waits = (Relief.approved_at.is_(None), Relief.refused_at.is_(None), InvoicePlan.invoice_id == invoice.id)
    return db.session.scalar(select(Relief.id).join(InvoicePlan).where(*waits).limit(1)) is not None


def list_activations(after_entry_id: int) -> Sequence[StatusChange]:
    """Return how members became active after a payment which a later entry than this has reversed as a mistake."""
    statement = (
        select(StatusChange)
        .join(Payment, Payment.member_id == StatusChange.member_id)
        .where(
            Payment.reversal_entry_id > after_entry_id,
            Payment.entry_id.in_(select(EntryCorrection.entry_id)),
            StatusChange.before == MemberStatus.ADMITTED,
            StatusChange.status == MemberStatus.ACTIVE,
            StatusChange.valid_from >= Payment.received_on,
        )
    )
    return db.session.scalars(statement).unique().all()
