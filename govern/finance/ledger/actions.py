"""What is written into the books; the database refuses what does not balance or falls into a closed period."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime

from sqlalchemy import insert, select, text, update

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Closing, Entry, Fund, Leg, Promise, Voucher
from govern.finance.ledger.queries.balances import (
    balance_of,
    find_moved,
    find_reversal,
    find_voucher,
    get_fund,
    is_by_hand,
    legs_of,
    list_promises,
)
from govern.finance.ledger.queries.reports import (
    begin_of_open,
    cash_by_fund,
    closed_through,
    digest_of,
    newest_closing,
)
from govern.finance.ledger.rules import (
    CASH,
    CHART,
    DUES_FUND,
    RESULT,
    AccountKind,
    ClosingPoint,
    EntryDraft,
    FundKind,
    LegDraft,
    check_balanced,
    check_by_hand,
    check_closing,
    check_code,
    check_name,
    check_open,
    check_second_person,
    day_in,
    opposite,
    source_of,
    wait_for_year,
    with_opening,
)
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language
from govern.services.files.actions import put_file
from govern.services.files.rules import Checked
from govern.services.jobs.actions import find_made, note_made

# --- Own accounts and funds. What was booked on stays; it is closed for new entries instead.


def add_account(actor: Actor, *, code: str, name: str, kind: AccountKind, cash: bool = False) -> Account:
    """An account of the cluster's own. ``cash``: it holds money, so it counts in the money of its funds."""
    plain, named = check_code(code), check_name(name)
    if db.session.get(Account, plain) is not None:
        raise RuleBrokenError(_("Account %(plain)s exists already.", plain=plain))
    if cash and kind is not AccountKind.ASSET:
        raise RuleBrokenError(_("Only an asset can be a bank account or cash."))
    account = Account(code=plain, name=named, kind=kind.value, cash=cash)
    db.session.add(account)
    db.session.flush()
    after = {"name": named, "kind": kind.value, "cash": cash}
    record(actor, "account.added", "account", plain, after=after)
    return account


def rename_account(actor: Actor, account: Account, *, name: str) -> None:
    """Another name, while the account stands in no closed period (the database refuses it then)."""
    before, account.name = account.name, check_name(name)
    db.session.flush()
    record(actor, "account.renamed", "account", account.code, before={"name": before}, after={"name": account.name})


def close_account(actor: Actor, account: Account, *, on: date) -> None:
    """Take no more entries by hand on it from ``on``; it is never removed."""
    if account.closed_on is not None:
        raise RuleBrokenError(_("This account is closed already."))
    if account.code in {code for code, _name, _kind in CHART}:
        raise RuleBrokenError(_("This account is always needed. It cannot be closed."))
    if account.kind not in RESULT and (left := balance_of(account.code)):
        raise _not_empty(left)
    account.closed_on = on
    db.session.flush()
    record(actor, "account.closed", "account", account.code, after={"on": on})


def _not_empty(minor: int) -> RuleBrokenError:
    """Nobody could book it away afterwards."""
    left = Money(minor, get_cluster().currency)
    return RuleBrokenError(_("There is still a balance of %(amount)s. Book it elsewhere first.", amount=left))


def add_fund(actor: Actor, *, code: str, name: str, kind: FundKind, department_id: int | None = None) -> Fund:
    plain, named = check_code(code).lower(), check_name(name)
    if db.session.get(Fund, plain) is not None:
        raise RuleBrokenError(_("Fund %(plain)s exists already.", plain=plain))
    fund = Fund(code=plain, name=named, kind=kind.value, department_id=department_id)
    db.session.add(fund)
    db.session.flush()
    record(actor, "fund.added", "fund", plain, after={"name": named, "kind": kind.value, "department": department_id})
    return fund


def close_fund(actor: Actor, fund: Fund, *, on: date) -> None:
    """Take no more entries by hand in it from ``on``."""
    if fund.code == DUES_FUND:
        raise RuleBrokenError(_("Dues are booked in this fund. It cannot be closed."))
    if fund.closed_on is not None:
        raise RuleBrokenError(_("This fund is closed already."))
    if left := sum(int(row.minor) for row in cash_by_fund(date.max) if row.fund_code == fund.code):
        raise _not_empty(left)
    if any(one.promise.fund_code == fund.code and not one.came_on for one in list_promises(actor, on)):
        raise RuleBrokenError(_("Money is still promised for this fund. Close it once that has arrived."))
    fund.closed_on = on
    db.session.flush()
    record(actor, "fund.closed", "fund", fund.code, after={"on": on})


# --- Closing periods and, by two persons, reopening them.

# The number the triggers of migration 0008 lock on.
_PERIOD_LOCK = 622_006_964


def _close_alone() -> None:
    """Wait for everybody who is booking, and let nobody book until the transaction ends (PostgreSQL; SQLite has one
    writer anyhow)."""
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _PERIOD_LOCK})


def close_period(  # noqa: PLR0913 - a period, its checklist and what is remarked
    actor: Actor, *, name: str, last_on: date, today: date, points: Sequence[ClosingPoint] = (), remarks: str = ""
) -> Closing:
    """Close every day up to ``last_on``: nothing is booked, changed or renamed there any more.

    ``points``: the checklist as it stands; RuleBrokenError when one of them blocks, the period is not over, or it is
    closed already. What does not hold and does not block is kept with ``remarks``.
    """
    _close_alone()
    named = check_name(name)
    check_closing(points, last_on, today, closed_through())
    first_on = begin_of_open()
    if first_on is None or first_on > last_on:  # nothing was booked in the period
        first_on = date(last_on.year, 1, 1)
    open_points = [point.text for point in points if not point.holds]
    count, digest = digest_of(last_on)
    closing = Closing(
        name=named,
        first_on=first_on,
        last_on=last_on,
        entries=count,
        digest=digest,
        closed_at=clock.now(),
        closed_by_id=actor.user_id or 0,
        closed_by=actor.name,
        remarks=" ".join([remarks.strip(), *map(in_cluster_language, open_points)]).strip(),
    )
    db.session.add(closing)
    db.session.flush()
    after = {"name": named, "from": first_on, "to": last_on, "entries": count, "digest": digest}
    record(actor, "period.closed", "closing", closing.id, after=after | {"remarks": closing.remarks})
    return closing


def ask_reopening(actor: Actor, closing: Closing, *, reason: str) -> None:
    """Ask for the newest closed period to be reopened; it stays closed until another person does it."""
    _check_newest(closing)
    if not reason.strip():
        raise InputError(_("Say why the period must be reopened. The auditors read it."))
    closing.asked_at, closing.asked_by_id, closing.asked_by = clock.now(), actor.user_id or 0, actor.name
    closing.reason = reason.strip()
    db.session.flush()
    record(actor, "period.reopening_asked", "closing", closing.id, after={"reason": closing.reason})


def reopen_period(actor: Actor, closing: Closing) -> None:
    """Reopen the newest closed period that somebody else asked for. NotAllowedError for the person who asked."""
    _check_newest(closing)
    check_second_person(actor.user_id or 0, closing.asked_by_id)
    closing.reopened_at, closing.reopened_by_id, closing.reopened_by = clock.now(), actor.user_id or 0, actor.name
    db.session.flush()
    after = {"asked_by": closing.asked_by, "reason": closing.reason}
    record(actor, "period.reopened", "closing", closing.id, after=after)


def _check_newest(closing: Closing) -> None:
    db.session.refresh(closing)
    newest = newest_closing()
    if newest is None or newest.id != closing.id:
        raise RuleBrokenError(_("Only the last closed period can be reopened."))


# --- Bookings. Only here are entries written; the database refuses whatever does not balance.

AT_ONCE = 500
"""Entries written by one statement."""


def seed_chart(actor: Actor) -> None:
    there = set(db.session.scalars(select(Account.code)))
    missing: list[dict[str, str | bool]] = [
        {"code": code, "name": in_cluster_language(name), "kind": kind, "cash": code in CASH}
        for code, name, kind in CHART
        if code not in there
    ]
    if missing:
        db.session.execute(insert(Account), missing)
        record(actor, "accounts.added", "chart", "accounts", after={str(row["code"]): row["name"] for row in missing})


def post_entry(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    *,
    booked_on: date,
    text: str,
    source: str,
    currency: str,
    legs: Sequence[LegDraft],
    reverses: Entry | None = None,
) -> Entry:
    """Write and post a balanced entry; ``source`` names what it books ("invoice 2026-0001").

    RuleBrokenError when the legs do not balance, or the day lies in a closed period.
    """
    check_balanced(legs, currency)
    check_open(booked_on, closed_through())
    entry = Entry(
        booked_on=booked_on,
        text=text,
        source=source,
        reverses_id=reverses.id if reverses else None,
        recorded_at=clock.now(),
        posted=False,
    )
    db.session.add(entry)
    db.session.flush()
    db.session.execute(insert(Leg), _rows(entry.id, legs, currency))
    entry.posted = True
    db.session.flush()
    record(actor, "entry.posted", "entry", entry.id, after=_audit_values(booked_on, text, currency, legs))
    uses = signals.cost_uses.find()
    if uses and (reverses is not None or any(leg.use for leg in legs)):
        uses.follow(actor, entry, legs)
    return entry


def _rows(entry_id: int, legs: Sequence[LegDraft], currency: str) -> list[dict[str, object]]:
    return [
        {
            "entry_id": entry_id,
            "account_code": leg.account,
            "member_id": leg.member_id,
            "minor": leg.minor,
            "currency": currency,
            "fund_code": leg.fund,
        }
        for leg in legs
    ]


def _audit_values(booked_on: date, text: str, currency: str, legs: Sequence[LegDraft]) -> dict[str, object]:
    booked = [(leg.account, leg.minor, leg.fund) for leg in legs]
    return {"on": booked_on, "text": text, "currency": currency, "legs": booked}


def post_entries(actor: Actor, drafts: Sequence[EntryDraft], *, currency: str) -> list[int]:
    """Write and post many entries as ``post_entry`` does each, in a few statements; returns their keys in order."""
    through, at = closed_through(), clock.now()
    for draft in drafts:
        check_balanced(draft.legs, currency)
        check_open(draft.booked_on, through)
    keys: list[int] = []
    for start in range(0, len(drafts), AT_ONCE):
        keys += _post_some(actor, drafts[start : start + AT_ONCE], currency, at)
    return keys


def _post_some(actor: Actor, drafts: Sequence[EntryDraft], currency: str, at: datetime) -> Sequence[int]:
    keys = db.session.scalars(
        insert(Entry).returning(Entry.id, sort_by_parameter_order=True),
        [
            {"booked_on": d.booked_on, "text": d.text, "source": d.source, "recorded_at": at, "posted": False}
            for d in drafts
        ],
    ).all()
    rows = [row for key, draft in zip(keys, drafts, strict=True) for row in _rows(key, draft.legs, currency)]
    db.session.execute(insert(Leg), rows)
    db.session.execute(
        update(Entry).where(Entry.id.in_(keys)).values(posted=True), execution_options={"synchronize_session": False}
    )
    for key, draft in zip(keys, drafts, strict=True):
        after = _audit_values(draft.booked_on, draft.text, currency, draft.legs)
        record(actor, "entry.posted", "entry", key, after=after)
    return keys


def post_dues(actor: Actor, draft: EntryDraft, *, year: int, currency: str) -> Entry:
    """Post what dues of ``year`` change, so that it counts as income of that year whenever they are billed.

    Before the year begins income waits on ``LATER_DUES``; an entry on its first day, posted here too, moves it on.
    Once the year is over everything is booked on its last day, or as ``draft`` says when that is closed.
    """
    counted = day_in(year, draft.booked_on, closed_through())
    if counted <= draft.booked_on:
        return _post_draft(actor, replace(draft, booked_on=counted), currency)
    seed_chart(actor)  # books begun with an earlier version lack the account
    now, then = wait_for_year(draft.legs)
    entry = _post_draft(actor, replace(draft, legs=now), currency)
    moved = EntryDraft(counted, f"{draft.text}: income of {year}", source_of(entry.id), then)
    _post_draft(actor, moved, currency)
    return entry


def _post_draft(actor: Actor, draft: EntryDraft, currency: str) -> Entry:
    return post_entry(
        actor, booked_on=draft.booked_on, text=draft.text, source=draft.source, currency=currency, legs=draft.legs
    )


def take_from_year(actor: Actor, entry: Entry, *, on: date, currency: str) -> date:
    """Reverse what moved the income of ``entry`` into its year; returns the day to answer ``entry`` itself on.

    What is taken back follows what it takes back: it lowers the income of the same year while that is open.
    """
    moved = find_moved(entry)
    day = day_in((moved or entry).booked_on.year, on, closed_through())
    if moved is not None:
        reverse_entry(actor, moved, booked_on=day, text=f"Taken back: {moved.text}", currency=currency)
    return min(on, day)


def reverse_entry(actor: Actor, entry: Entry, *, booked_on: date, text: str, currency: str) -> Entry:
    """Undo ``entry`` by its opposite; IntegrityError when it was reversed already."""
    return post_entry(
        actor,
        booked_on=booked_on,
        text=text,
        source=source_of(entry.id),
        currency=currency,
        legs=opposite(legs_of(entry)),
        reverses=entry,
    )


# --- Entries written by hand, with the document they book, and their reversal.

BY_HAND, OPENING = "by hand", "opening balances"


def book_by_hand(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    *,
    booked_on: date,
    text: str,
    document: str,
    legs: Sequence[LegDraft],
    file: Checked | None = None,
    source: str = BY_HAND,
    key: str = "",
) -> Entry:
    """Post an entry with the document it books, in the cluster's currency.

    RuleBrokenError when it does not balance in every fund, touches an account that dues keep, or its day is closed;
    InputError for an account or fund that is not there or closed. ``key``: of the form that asks for it; sent again, it
    returns the entry it made first.
    """
    if (made := find_made(key)) is not None:
        return db.session.get_one(Entry, made)
    if not text.strip():
        raise InputError(_("Say what is booked."))
    if not document.strip():
        raise InputError(_("Name the document."))
    seed_chart(actor)
    check_by_hand(legs)
    _check_there(legs)
    entry = post_entry(
        actor, booked_on=booked_on, text=text.strip(), source=source, currency=get_cluster().currency, legs=legs
    )
    kept = put_file(actor, file) if file is not None else None
    _vouch(actor, entry, document.strip(), kept.id if kept else None)
    note_made(key, entry.id)
    return entry


def _vouch(actor: Actor, entry: Entry, document: str, file_id: int | None) -> None:
    values = {"entry_id": entry.id, "document": document, "file_id": file_id}
    db.session.add(Voucher(**values, written_by_id=actor.user_id or 0, written_by=actor.name))
    db.session.flush()
    record(actor, "voucher.written", "entry", entry.id, after={"document": document, "file": file_id})


def _check_there(legs: Sequence[LegDraft]) -> None:
    if missing := _missing(Account, {leg.account for leg in legs}):
        raise InputError(_("There is no open account %(code)s.", code=missing))
    if missing := _missing(Fund, {leg.fund for leg in legs}):
        raise InputError(_("There is no open fund %(code)s.", code=missing))


def _missing(table: type[Account] | type[Fund], wanted: set[str]) -> str:
    """The first code that nothing open has, or ""."""
    usable = db.session.scalars(select(table.code).where(table.code.in_(wanted), table.closed_on.is_(None)))
    return min(wanted.difference(usable), default="")


def book_opening(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    *,
    booked_on: date,
    document: str,
    legs: Sequence[LegDraft],
    file: Checked | None = None,
    key: str = "",
) -> Entry:
    """What the accounts held when the books began here; what the legs lack to balance is opening balances (equity)."""
    whole = with_opening([leg for leg in legs if leg.minor])
    return book_by_hand(
        actor,
        booked_on=booked_on,
        text="Opening balances",
        document=document,
        legs=whole,
        file=file,
        source=OPENING,
        key=key,
    )


def reverse_by_hand(actor: Actor, entry: Entry, *, booked_on: date, reason: str, key: str = "") -> Entry:
    """Answer an entry written by hand with its opposite on ``booked_on``, a day that is not closed.

    RuleBrokenError for an entry that another part of Govern made (its invoice or payment is taken back there), one that
    is reversed already, or without a reason.
    """
    if (made := find_made(key)) is not None:
        return db.session.get_one(Entry, made)
    if find_voucher(entry) is None:
        raise RuleBrokenError(
            _("This entry was not made by hand. Undo the invoice, payment or bank transaction that made it.")
        )
    if find_reversal(entry) is not None:
        raise RuleBrokenError(_("This entry was already reversed."))
    if not reason.strip():
        raise InputError(_("Say why the entry is reversed."))
    if booked_on < entry.booked_on:
        raise RuleBrokenError(_("Choose the day of the entry or a later one."))
    text = f"Reversal of entry {entry.id}: {reason.strip()}"
    again = reverse_entry(actor, entry, booked_on=booked_on, text=text, currency=get_cluster().currency)
    _vouch(actor, again, reason.strip(), None)
    note_made(key, again.id)
    return again


# --- Promises of departments: recorded by instalment, and marked when they came.


def record_promise(  # noqa: PLR0913 - the fields of a promise
    actor: Actor, *, department_id: int, fund: str, what: str, document: str, parts: Sequence[tuple[date, int]]
) -> list[Promise]:
    """What a department promised, by instalment: ``parts`` are (day, minor units; 0 for help in kind)."""
    if not what.strip() or not document.strip():
        raise InputError(_("Say what is promised, and where."))
    if not parts or any(minor < 0 for _day, minor in parts):
        raise InputError(_("Name the day of each instalment, and its amount."))
    if get_fund(fund).department_id != department_id and any(minor for _day, minor in parts):
        raise InputError(
            _("Choose a fund that belongs to this payer, so that the books show what it paid. Add one under Funds.")
        )
    common = {"department_id": department_id, "fund_code": fund, "what": what.strip(), "document": document.strip()}
    currency = get_cluster().currency
    made = [Promise(**common, amount_minor=minor, currency=currency, promised_on=day) for day, minor in sorted(parts)]
    db.session.add_all(made)
    db.session.flush()
    for one in made:
        after = common | {"amount_minor": one.amount_minor, "promised_on": one.promised_on}
        record(actor, "promise.recorded", "promise", one.id, after=after)
    return made


def note_delivery(actor: Actor, promise: Promise, *, on: date, proof: str, today: date) -> None:
    """Help in kind came on ``on``; ``proof`` says what shows it. Money is not marked: it is booked."""
    if not is_by_hand(promise, get_fund(promise.fund_code)):
        raise RuleBrokenError(_("Book this money as income of its fund. Then it counts as received."))
    if promise.delivered_on is not None:
        raise RuleBrokenError(_("This was already received."))
    if on > today:
        raise InputError(_("Choose today or an earlier day."))
    promise.delivered_on, promise.proof = on, proof.strip()
    db.session.flush()
    record(actor, "promise.delivered", "promise", promise.id, after={"on": on, "proof": promise.proof})


def undo_delivery(actor: Actor, promise: Promise) -> None:
    if promise.delivered_on is None:
        raise RuleBrokenError(_("This is not marked as received."))
    if get_fund(promise.fund_code).closed_on is not None:
        raise RuleBrokenError(_("This fund is closed already."))
    before = {"on": promise.delivered_on, "proof": promise.proof}
    promise.delivered_on, promise.proof = None, ""
    db.session.flush()
    record(actor, "promise.reopened", "promise", promise.id, before=before)
