"""Keep accounts and books together: every action that moves an account ends with ``recompute_accounts``."""

from collections import Counter
from collections.abc import Collection
from datetime import date
from typing import Any

from sqlalchemy import delete, insert, select, text

from govern.extensions import db
from govern.finance.dues.actions.notices import (
    has_vote,
    held_notices,
    merger_awaits_correction,
    merger_recorded,
    merger_taken_back,
    tell_member,
)
from govern.finance.dues.actions.sending import send_invoices, send_note
from govern.finance.dues.models import AccountMovement, Credit, NamedInvoice, OpenItem, Relief
from govern.finance.dues.queries.accounts import list_mergers, load_facts, reckon_rows, standing_of
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.queries.invoices import list_reclaims, sum_movements
from govern.finance.dues.queries.statements import list_lines
from govern.finance.dues.rules.account import NEVER, Facts, MovementKind, Span, can_do_without, reckon
from govern.finance.dues.rules.billing import time_to_pay
from govern.finance.invoices.actions.issuing import fix_papers, issue_invoice, issue_note
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules.claims import CHARGE, InvoiceDraft, Line
from govern.finance.ledger.actions.posting import post_entries, post_entry
from govern.finance.ledger.queries.balances import list_daily_changes
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules.booking_texts import compose_text, translate_text
from govern.finance.ledger.rules.chart import CHARGES_PASSED_ON, PREPAYMENTS, RECEIVABLES
from govern.finance.ledger.rules.entries import EntryDraft, LegDraft
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member, Succession
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here

# Any number will do; it only has to be the same in every worker.
_BOOKS_LOCK = 622_006_963


TEXT_KINDS = {
    MovementKind.WRITE_OFF: "write_off",
    MovementKind.REFUND: "refund",
    MovementKind.WITHHELD: "withheld",
    MovementKind.BANK_FEE: "bank_charges_for",
    MovementKind.MOVE: "merger",
    MovementKind.RECLAIMED: "reclaimed",
    MovementKind.RECOVERY: "recovery",
}
"""The kind of booking text under which each movement is entered in the books."""


def lock_accounts() -> None:
    """Keep everybody else from booking dues until the transaction ends.

    On PostgreSQL two requests would otherwise read the same balance or the same unbilled year, and both book it. On
    SQLite the write lock is enough.
    """
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _BOOKS_LOCK})


def recompute_accounts(actor: Actor, members: Collection[int], *, on: date) -> None:
    """Bring these members' accounts up to date after a change on ``on``, such as an invoice or a payment.

    Book what follows from it: an invoice for a refund that no credit covers any more (or its cancellation), the balance
    that goes to a successor after a merger, and the split between debt and credit. Then store what each owes now.
    """
    lock_accounts()
    # Everything that ever moved these accounts. It is read again after each booking that adds to it.
    facts = load_facts(members)
    # Half-way through a correction, the payment behind a refund may be missing only until the next step.
    held = held_notices.get()
    is_final = held is None or held.is_complete
    notes = []
    while is_final and (note := _cancel_needless_reclaim(actor, facts)):
        notes.append((note, has_vote(note.member_id, on)))
        facts = load_facts(members)
    reclaims = []
    for member_id, member_facts in facts.items():
        if is_final and (invoice := _reclaim_refund(actor, member_id, member_facts, on)):
            reclaims.append(invoice)
            facts = load_facts(members)

    # A late payment or note of a member that has merged changes the balance that went to its successor.
    mergers = [merger for merger in list_mergers() if merger.from_id in facts]
    for merger in mergers:
        _move_to_successor(actor, merger.from_id, merger.to_id, merger.on)
    _separate_debt_from_credit(actor, facts)
    if mergers:
        facts = load_facts(members)
    _store_accounts(facts)

    # The new invoices get their final wording and are mailed last, because both read the stored account.
    if reclaims:
        fix_papers(reclaims)
        send_invoices(actor, reclaims, on=today_here())
    for note, had_vote in notes:
        send_note(actor, note, had_vote=had_vote)


def store_open_items(members: Collection[int]) -> None:
    """Store what these members owe after a change that books nothing: a plan, a hold, a deferral, a direct debit."""
    lock_accounts()
    _store_accounts(load_facts(members))


def _store_accounts(facts: dict[int, Facts]) -> None:
    """Replace the stored open items and credits of these members, by which lists sort and add in SQL."""
    if held := held_notices.get():
        held.remember(facts)
    reckoned = reckon_rows(facts)
    tables: dict[type[OpenItem] | type[Credit], set[Any]] = {OpenItem: reckoned.items, Credit: reckoned.credits}
    for table, rows in tables.items():
        db.session.execute(delete(table).where(table.member_id.in_(facts)))
        if rows:
            names = table.__table__.columns.keys()
            db.session.execute(insert(table), [dict(zip(names, row, strict=True)) for row in rows])


def name_invoice(entry_id: int | None, invoice_id: int | None) -> None:
    """Store which invoice the money of a new entry pays first, if any. The caller brings the account up to date."""
    if invoice_id is not None:
        db.session.add(NamedInvoice(entry_id=entry_id, invoice_id=invoice_id))
        db.session.flush()


def add_movement(
    actor: Actor, movement: AccountMovement, *, against: str = "", booked_on: date | None = None
) -> AccountMovement:
    """Store a movement of a member's account, such as a refund or a write-off, and book it.

    It is booked against the chart's account ``against``, or without one against the member's successor. The caller then
    brings the member's account up to date.
    """
    # A deferred sum is still owed, so the books do not change.
    if movement.kind is not MovementKind.DEFERRAL:
        movement.entry_id = _book_movement(actor, movement, against, booked_on or movement.on)
    db.session.add(movement)
    db.session.flush()
    after = {
        "member": movement.member_id,
        "kind": movement.kind.value,
        "on": movement.on,
        "amount_minor": movement.amount_minor,
        "reason": movement.text,
    }
    action = "movement.reversed" if movement.reverses_id else "movement.recorded"
    record(actor, action, "account_movement", movement.id, after=after)
    return movement


def _book_movement(actor: Actor, movement: AccountMovement, against: str, booked_on: date) -> int:
    """Post the entry for a movement of a member's account, and return its key.

    One side is the member's account. The other is the chart's account ``against`` or, for a merger (""), the
    receivables of the successor.
    """
    # A credit from earlier books is a liability from the start, or the year would begin with it set off against debts.
    account = PREPAYMENTS if movement.kind is MovementKind.OPENING else RECEIVABLES
    member_leg = LegDraft(account, movement.amount_minor, movement.member_id)
    if against:
        other_leg = LegDraft(against, -movement.amount_minor)
    else:
        other_leg = LegDraft(RECEIVABLES, -movement.amount_minor, movement.successor_id)
    if movement.kind is MovementKind.OPENING:
        title = compose_text("opening_balance")
    else:
        title = compose_text(TEXT_KINDS[movement.kind], text=movement.text)
    if movement.reverses_id:
        title = compose_text("taken_back", text=title)
    entry = post_entry(
        actor,
        booked_on=booked_on,
        text=title,
        source=compose_text("from_account"),
        currency=get_cluster().currency,
        legs=(member_leg, other_leg),
    )
    return entry.id


def _reclaim_refund(actor: Actor, member_id: int, facts: Facts, on: date) -> Invoice | None:
    """Invoice what was paid back although the payment behind it is gone; return the invoice, if there is one.

    Only an invoice has a due day and can be reminded of. A credit below 0 would never be asked for.
    """
    days_paid_back = _days_paid_back(facts)
    if not days_paid_back:
        return None
    # However old the cause, the member hears of it today and must have the usual time to pay.
    day = first_bookable_day(max(on, today_here(), *days_paid_back))
    missing_minor = -reckon(facts, day).credit_minor
    if missing_minor <= 0:
        return None

    title = compose_text("refund_asked_back")
    draft = InvoiceDraft(
        member_id=member_id,
        kind=CHARGE,
        fiscal_year=day.year,
        text=title,
        currency=get_cluster().currency,
        amount_minor=missing_minor,
        lines=[Line(translate_text(title), missing_minor)],
    )
    due_on = time_to_pay(day)
    invoice = issue_invoice(actor, draft, [(due_on, missing_minor)], issued_on=day)
    # The invoice now asks for the sum. Without this movement the member would owe it twice.
    movement = AccountMovement(
        member_id=member_id,
        kind=MovementKind.RECLAIMED,
        on=day,
        amount_minor=-missing_minor,
        text=invoice.number,
    )
    add_movement(actor, movement, against=CHARGES_PASSED_ON)
    return invoice


def _days_paid_back(facts: Facts) -> list[date]:
    """Return the days on which money went back to the member, or to any that ever merged into it."""
    days: list[date] = []
    for relative in facts.family(NEVER):
        days += [span.first for span in relative.money if span.minor < 0]
    return days


def _cancel_needless_reclaim(actor: Actor, facts: dict[int, Facts]) -> Invoice | None:
    """Cancel one invoice for a refund whose payment is back, or that was reversed; return the credit note, if any."""
    if not any(_days_paid_back(member_facts) for member_facts in facts.values()):
        return None
    today = today_here()
    for movement, invoice in list_reclaims(facts, today):
        reclaimed = Span(invoice.amount_minor, first=movement.on)
        if not can_do_without(facts[movement.member_id], reclaimed, today):
            continue
        # It must not be given up twice. Reversing the write-off leads here again.
        if sum_movements(invoice, MovementKind.WRITE_OFF):
            continue
        reason = in_cluster_language(_("The refund no longer needs to be paid back."))
        note = issue_note(actor, invoice, reason=reason, on=today)
        counter = AccountMovement(
            member_id=movement.member_id,
            kind=MovementKind.RECLAIMED,
            on=today,
            amount_minor=invoice.amount_minor,
            text=invoice.number,
            reverses_id=movement.id,
        )
        # On the note's day in the books, so that the two cancel out in the same year.
        add_movement(actor, counter, against=CHARGES_PASSED_ON, booked_on=get_entry(note.entry_id).booked_on)
        return note
    return None


def _move_to_successor(actor: Actor, member_id: int, successor_id: int, merged_on: date) -> None:
    """Book moves so that, from ``merged_on`` until today, the member's balance is its successor's on every day.

    Only what earlier moves left over is booked, so this can run again. With ``NEVER`` it takes all moves back.
    """
    own_changes = Counter({merged_on: 0})  # the day of the merger is visited even if nothing else happened on it
    moves = Counter[date]()
    for line in list_lines([member_id]):
        if line.movement and line.movement.successor_id == successor_id:
            moves[line.on] += line.minor
        else:
            own_changes[line.on] += line.minor

    today = today_here()
    balance = 0
    moved = 0
    for day in sorted({*own_changes, *moves}):
        if day > today:
            break
        balance += own_changes[day]
        moved += moves[day]
        should_be_moved = -balance if day >= merged_on else 0
        missing_minor = should_be_moved - moved
        if not missing_minor:
            continue
        member = db.session.get_one(Member, member_id)
        successor = db.session.get_one(Member, successor_id)
        movement = AccountMovement(
            member_id=member_id,
            successor_id=successor_id,
            kind=MovementKind.MOVE,
            on=day,
            amount_minor=missing_minor,
            text=f"{member.name} → {successor.name}",
        )
        add_movement(actor, movement, booked_on=first_bookable_day(day))
        moved += missing_minor


def _separate_debt_from_credit(actor: Actor, members: Collection[int]) -> None:
    """Keep what a member owes on receivables (an asset), and what it paid beyond that on prepayments (a liability).

    That must hold on every open day, not only today: a December payment is often booked after January's invoice.
    """
    owed = Counter[int]()
    credit = Counter[int]()
    drafts = []
    for member_id, day, to_receivables, to_prepayments in list_daily_changes(members, first_bookable_day(date.min)):
        owed[member_id] += to_receivables
        credit[member_id] -= to_prepayments
        # Above 0, credit pays a debt. Below 0, receivables were overpaid and the surplus becomes credit.
        used_minor = min(owed[member_id], credit[member_id])
        if not used_minor:
            continue
        owed[member_id] -= used_minor
        credit[member_id] -= used_minor
        text_kind = "credit_used" if used_minor > 0 else "credit_kept"
        draft = EntryDraft(
            booked_on=day,
            text=compose_text(text_kind),
            source=compose_text("from_settlement"),
            legs=(LegDraft(PREPAYMENTS, used_minor, member_id), LegDraft(RECEIVABLES, -used_minor, member_id)),
        )
        drafts.append(draft)
    if drafts:
        post_entries(actor, drafts, currency=get_cluster().currency)


def follow_merger(actor: Actor, member_id: int, successor_id: int, on: date) -> None:
    """Move an account to the successor when a merger was recorded, and back when it was taken back."""
    lock_accounts()
    day = max(on, today_here())
    payer_id = payer_of(successor_id, day)
    # Until ``recompute_accounts`` runs, the stored accounts are still those from before the change.
    before = standing_of(payer_id, day)
    taken_back = db.session.scalar(select(Succession.id).where(Succession.from_id == member_id)) is None
    if taken_back:
        _move_to_successor(actor, member_id, successor_id, NEVER)
    recompute_accounts(actor, [member_id, successor_id], on=min(on, today_here()))

    gained_minor = standing_of(payer_id, day).balance_minor - before.balance_minor
    if not gained_minor:
        return
    member = db.session.get_one(Member, member_id)
    if taken_back:
        tell_member(merger_taken_back(member, payer_id, on), had_vote=before.good)
        # While it counted as merged the member owed nothing, so dues did not suspend its vote.
        tell_member(merger_taken_back(member, member_id, on), had_vote=True)
    elif _is_overcharged(member_id, on.year):
        tell_member(merger_awaits_correction(member, payer_id, on), had_vote=before.good)
    else:
        tell_member(merger_recorded(member, payer_id, on, gained_minor), had_vote=before.good)


def _is_overcharged(member_id: int, year: int) -> bool:
    """Return whether an invoice of this year or the next asks the member for more than the tariff does now."""
    differences = [*list_differences(year), *list_differences(year + 1)]
    own = [difference for difference in differences if difference.invoice.member_id == member_id]
    return any(difference.corrected_minor < difference.billed_minor for difference in own)


def book_mergers(_arguments: object = None) -> None:
    """Daily job: move the accounts of mergers whose day has come."""
    if mergers := list_mergers():
        recompute_accounts(SYSTEM, [merger.from_id for merger in mergers], on=today_here())


def defer(actor: Actor, relief: Relief, on: date, minor: int) -> None:
    """Store the sum ``minor`` of an approved deferral as a movement, so that it is not asked for from ``on``.

    The caller then stores the member's open items anew.
    """
    deferral = AccountMovement(
        member_id=relief.member_id,
        relief_id=relief.id,
        kind=MovementKind.DEFERRAL,
        on=on,
        last_on=relief.valid_to,
        amount_minor=-minor,
        text="",
    )
    add_movement(actor, deferral)
