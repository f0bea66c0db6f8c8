"""Keep accounts and books together: every action that moves an account ends with ``settle``."""

from collections import Counter
from collections.abc import Collection
from datetime import date, timedelta
from typing import Any

from sqlalchemy import delete, insert, or_, select, text

from govern.extensions import db
from govern.finance.dues.actions.notices import merger_recorded, merger_taken_back, tell_member
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.models import AccountMovement, Credit, OpenItem, Relief
from govern.finance.dues.queries.accounts import (
    list_mergers,
    list_outdated,
    load_facts,
    reckon_rows,
    standing_of,
    with_relatives,
)
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.queries.statements import list_lines
from govern.finance.dues.rules.account import NEVER, Facts, MovementKind, history, reckon
from govern.finance.dues.rules.declarations import ReliefKind, sum_to_defer
from govern.finance.dues.rules.standing import due_day
from govern.finance.invoices.actions import fix_papers, issue_invoice
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules import CHARGE, InvoiceDraft, Line
from govern.finance.ledger.actions import post_entries, post_entry, seed_chart
from govern.finance.ledger.queries.balances import balances_by_member
from govern.finance.ledger.queries.reports import closed_through
from govern.finance.ledger.rules import CHARGES_PASSED_ON, PREPAYMENTS, RECEIVABLES, EntryDraft, LegDraft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.currency import grouped
from govern.people.members.models import Member, Succession
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, get_cluster, today_here

# Any number will do; it only has to be the same in every worker.
_BOOKS_LOCK = 622_006_963
TITLES = {
    MovementKind.WRITE_OFF: "Write-off",
    MovementKind.REFUND: "Refund",
    MovementKind.WITHHELD: "Tax withheld",
    MovementKind.MOVE: "Merger",
    MovementKind.RECLAIMED: "Refund asked back",
    MovementKind.RECOVERY: "Recovery",
}
"""How the books store a movement; ``invoices.rules.title_of`` says it in the reader's language."""


def book_alone() -> None:
    """From here to the end of the transaction nobody else books dues.

    On PostgreSQL two requests would otherwise read the same balance or the same unbilled year, and both book it; on
    SQLite the write lock is enough.
    """
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _BOOKS_LOCK})


def settle(actor: Actor, members: Collection[int], *, on: date) -> None:
    """Book what follows from a change of these accounts on ``on``, and reckon them anew."""
    book_alone()
    facts = load_facts(members)
    reclaims = []
    for key, own in facts.items():
        if invoice := _reclaim(actor, key, own, on):
            reclaims.append(invoice)
            facts = load_facts(members)
    mergers = [merger for merger in list_mergers() if merger.from_id in facts]
    for merger in mergers:
        _move(actor, merger.from_id, merger.to_id, merger.on)
    _split(actor, facts, on)
    _store(load_facts(members) if mergers else facts)
    if reclaims:  # last, because paper and email read the account
        fix_papers(reclaims)
        send_invoices(actor, reclaims, on=today_here())


def reckon_anew(members: Collection[int]) -> None:
    """Store what these members owe after a change that books nothing: a plan, a hold, a deferral, a direct debit."""
    book_alone()
    _store(load_facts(members))


def _store(facts: dict[int, Facts]) -> None:
    found = reckon_rows(facts)
    tables: dict[type[OpenItem] | type[Credit], set[Any]] = {OpenItem: found.items, Credit: found.credits}
    for table, rows in tables.items():
        db.session.execute(delete(table).where(table.member_id.in_(facts)))
        if rows:
            names = table.__table__.columns.keys()
            db.session.execute(insert(table), [dict(zip(names, row, strict=True)) for row in rows])


def add_movement(
    actor: Actor, movement: AccountMovement, *, against: str = "", booked_on: date | None = None
) -> AccountMovement:
    """Store a movement, and book it against an account of the chart or its successor. The caller settles."""
    minor = movement.amount_minor
    if movement.kind is not MovementKind.DEFERRAL:
        seed_chart(actor)
        legs = (
            LegDraft(RECEIVABLES, minor, movement.member_id),
            LegDraft(against, -minor) if against else LegDraft(RECEIVABLES, -minor, movement.successor_id),
        )
        title = f"{'Taken back: ' if movement.reverses_id else ''}{TITLES[movement.kind]}: {movement.text}"
        day, currency = booked_on or movement.on, get_cluster().currency
        movement.entry_id = post_entry(
            actor, booked_on=day, text=title, source="account", currency=currency, legs=legs
        ).id
    db.session.add(movement)
    db.session.flush()
    after = {"member": movement.member_id, "kind": movement.kind.value, "on": movement.on, "amount_minor": minor}
    action = "movement.reversed" if movement.reverses_id else "movement.recorded"
    record(actor, action, "account_movement", movement.id, after=after | {"reason": movement.text})
    return movement


def open_day(day: date) -> date:
    """Return ``day``, or the first one after it on which the books are open."""
    closed = closed_through()
    return max(day, closed + timedelta(days=1)) if closed else day


def _reclaim(actor: Actor, member_id: int, own: Facts, on: date) -> Invoice | None:
    """Invoice what was paid back although the payment behind it is gone; return the invoice, if there is one."""
    paid_back = [span.first for one in own.family(NEVER) for span in one.money if span.minor < 0]
    if not paid_back:
        return None
    day = open_day(max(on, *paid_back))
    missing = -reckon(own, max(day, today_here())).credit_minor
    if missing <= 0:
        return None
    title, currency = TITLES[MovementKind.RECLAIMED], get_cluster().currency
    draft = InvoiceDraft(member_id, CHARGE, day.year, title, currency, missing, [Line(title, missing)])
    invoice = issue_invoice(actor, draft, [(due_day(day.year, 1, 1, day), missing)], issued_on=day)
    made = AccountMovement(
        member_id=member_id, kind=MovementKind.RECLAIMED, on=day, amount_minor=-missing, text=invoice.number
    )
    add_movement(actor, made, against=CHARGES_PASSED_ON)
    return invoice


def _move(actor: Actor, member_id: int, successor_id: int, merged_on: date) -> None:
    """Book moves so that, from ``merged_on`` until today, the member's balance is its successor's on every day."""
    own, moved = Counter({merged_on: 0}), Counter[date]()
    for line in list_lines([member_id]):
        to = line.movement.successor_id if line.movement else None
        (moved if to == successor_id else own)[line.on] += line.minor
    balance = gone = 0
    for day in sorted(day for day in {*own, *moved} if day <= today_here()):
        balance, gone = balance + own[day], gone + moved[day]
        if minor := (-balance if day >= merged_on else 0) - gone:
            names = " → ".join(db.session.get_one(Member, key).name for key in (member_id, successor_id))
            made = AccountMovement(
                member_id=member_id, successor_id=successor_id, on=day, amount_minor=minor, text=names
            )
            made.kind = MovementKind.MOVE
            add_movement(actor, made, booked_on=open_day(day))
            gone += minor


def _split(actor: Actor, members: Collection[int], on: date) -> None:
    """Keep what a member owes on receivables, and what it paid beyond that on prepayments."""
    owed, held = balances_by_member(RECEIVABLES, members), balances_by_member(PREPAYMENTS, members)
    drafts = []
    for key in sorted(members):
        if move := min(owed.get(key, 0), -held.get(key, 0)):
            title = "Credit set against what is owed" if move > 0 else "Credit kept for the next invoice"
            legs = (LegDraft(PREPAYMENTS, move, key), LegDraft(RECEIVABLES, -move, key))
            drafts.append(EntryDraft(open_day(on), title, "settlement", legs))
    if drafts:
        post_entries(actor, drafts, currency=get_cluster().currency)


def follow_merger(actor: Actor, member_id: int, successor_id: int, on: date) -> None:
    """Move an account to the successor when a merger was recorded, and back when it was taken back."""
    book_alone()
    day = max(on, today_here())
    payer_id = payer_of(successor_id, day)
    # What is stored of the accounts is still that from before.
    before = standing_of(payer_id, day)
    taken_back = db.session.scalar(select(Succession.id).where(Succession.from_id == member_id)) is None
    if taken_back:
        _move(actor, member_id, successor_id, NEVER)
    settle(actor, [member_id, successor_id], on=min(on, today_here()))

    gained = standing_of(payer_id, day).balance_minor - before.balance_minor
    if not gained:
        return
    member = db.session.get_one(Member, member_id)
    if taken_back:
        tell_member(merger_taken_back(member, payer_id, on), had_vote=before.good)
        tell_member(merger_taken_back(member, member_id, on), had_vote=True)
    else:
        tell_member(merger_recorded(member, payer_id, on, gained), had_vote=before.good)


def book_mergers(_arguments: object = None) -> None:
    """Daily job: move the accounts of mergers whose day has come."""
    if mergers := list_mergers():
        settle(SYSTEM, [merger.from_id for merger in mergers], on=today_here())


def defer(actor: Actor, relief: Relief, on: date, minor: int) -> None:
    """Fix the sum of an approved deferral. The caller reckons anew."""
    values: dict[str, Any] = {"member_id": relief.member_id, "relief_id": relief.id, "last_on": relief.valid_to}
    add_movement(actor, AccountMovement(kind=MovementKind.DEFERRAL, on=on, amount_minor=-minor, text="", **values))


def carry_over() -> list[str]:
    """End of every upgrade: make movements of older waivers and mergers, and reckon what is not stored yet.

    Returns a sentence for each member whose account is corrected.
    """
    cluster = find_cluster()
    if cluster is None:
        return []
    book_alone()
    last = db.session.scalar(select(AccountMovement.id).order_by(AccountMovement.id.desc()).limit(1)) or 0
    fixed = select(AccountMovement.relief_id).where(AccountMovement.relief_id.is_not(None))
    waivers = select(Relief).where(Relief.kind == ReliefKind.WAIVER, Relief.id.not_in(fixed))
    for relief in db.session.scalars(waivers.order_by(Relief.approved_at, Relief.id)).all():
        if relief.approved_at is not None:
            _fix_waiver(relief, max(relief.valid_from, clock.local_day(relief.approved_at, cluster.zone)))
    book_mergers()
    if outdated := list_outdated(load_facts(None)):
        reckon_anew(with_relatives(outdated, list_mergers()))
    made = select(AccountMovement, Member).join(
        Member, or_(Member.id == AccountMovement.member_id, Member.id == AccountMovement.successor_id)
    )
    rows = db.session.execute(made.where(AccountMovement.id > last).order_by(Member.code, AccountMovement.id))
    return [_corrected(movement, member, cluster.currency) for movement, member in rows]


def _fix_waiver(relief: Relief, first: date) -> None:
    """Fix a waiver on the first of its days on which something was asked."""
    facts = load_facts([relief.member_id])[relief.member_id]
    later = [(day, account) for day, account in history(facts) if day > first]
    for day, account in [(first, reckon(facts, first)), *later]:
        minor = sum_to_defer(sum(item.asked_minor for item in account.items), relief.percent, relief.amount_minor)
        if minor and day <= relief.valid_to:
            defer(SYSTEM, relief, day, minor)
            return


def _corrected(movement: AccountMovement, member: Member, currency: str) -> str:
    minor = movement.amount_minor if member.id == movement.member_id else -movement.amount_minor
    amount = f"{currency} {grouped(abs(minor), currency)}"
    if movement.last_on is not None:
        return f"{member.code} {member.name}: its waiver defers {amount} from {movement.on} to {movement.last_on}."
    change = "more" if minor > 0 else "less"
    return f"{member.code} {member.name}: owes {amount} {change} from {movement.on}, by a merger ({movement.text})."
