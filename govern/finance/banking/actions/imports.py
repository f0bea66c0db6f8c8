"""Bank accounts and their files: kept to be previewed, imported as a whole, undone while nothing builds on it."""

import json
from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import delete, exists, func, insert, select

from govern.bankfiles.currencies import same_currency
from govern.bankfiles.headings import FIELDS, MANY
from govern.bankfiles.model import Entry, UnclearTableError
from govern.database import start_writing
from govern.extensions import db
from govern.finance.banking.models import (
    BankAccount,
    BankImport,
    BankLine,
    BankMovement,
    BankStatement,
    LineBooking,
    PastImport,
)
from govern.finance.banking.queries.imports import MAPS, PreviewStatement, kept_map, preview_for, read_parts
from govern.finance.banking.rules.identity import Found, Keys, plain_number
from govern.finance.dues.actions.accounts import book_alone
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.actions import seed_chart
from govern.finance.ledger.queries.balances import get_account as get_ledger_account
from govern.finance.ledger.rules import BANK, AccountKind
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import packed
from govern.people.members.actions.importing import keep_mapping
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.tables.headings import check_map


def add_account(actor: Actor, *, name: str, number: str, currency: str, ledger_account: str = BANK) -> BankAccount:
    """Add an account; ``number`` best its IBAN (check digits are checked), ``ledger_account`` an asset of the chart.

    One that was closed is used again, with its transactions. RuleBrokenError when the account is there already.
    """
    seed_chart(actor)
    plain = plain_number(number)
    account = db.session.scalar(select(BankAccount).where(BankAccount.number == plain)) or BankAccount(number=plain)
    if account.id is not None and account.closed_on is None:
        raise RuleBrokenError(_("Account %(plain)s exists already.", plain=plain))
    try:
        kind = get_ledger_account(ledger_account).kind
    except NotFoundError:
        raise InputError(
            _("There is no account %(ledger_account)s in the chart of accounts.", ledger_account=ledger_account)
        ) from None
    if kind != AccountKind.ASSET:
        raise InputError(
            _(
                "Account %(ledger_account)s of the chart of accounts is not a bank account or cash.",
                ledger_account=ledger_account,
            )
        )
    account.name, account.currency, account.ledger_account, account.closed_on = name, currency, ledger_account, None
    db.session.add(account)
    db.session.flush()
    after = {"name": name, "number": plain, "currency": currency, "ledger_account": ledger_account}
    record(actor, "bank_account.added", "bank_account", account.id, after=after)
    return account


def add_billed_account(actor: Actor) -> None:
    """While there is none: the account that invoices name, so that nobody types it twice."""
    sender = sender_on(today_here())
    any_account = select(BankAccount.id).limit(1)
    if not sender.iban or db.session.scalar(any_account) is not None:
        return
    start_writing()
    if db.session.scalar(any_account) is None:
        add_account(
            actor, name=in_cluster_language(_("Main account")), number=sender.iban, currency=get_cluster().currency
        )


def close_account(actor: Actor, account: BankAccount, *, on: date) -> None:
    """The account is used no more from ``on``; what was imported stays."""
    if account.closed_on is not None:
        raise RuleBrokenError(_("This account is closed already."))
    account.closed_on = on
    db.session.flush()
    record(actor, "bank_account.closed", "bank_account", account.id, after={"on": on})


def upload_statement(actor: Actor, *, file_name: str, content: bytes, given: Mapping[str, Any]) -> BankImport:
    """Keep a bank file to be previewed and then imported; InputError when it cannot be trusted as a whole.

    A table that is not understood is kept too: somebody can say what its columns hold. The first file brings the
    account that invoices name.
    """
    given = kept_map(content) | dict(given)
    try:
        parts = read_parts(content, given)
    except UnclearTableError:
        parts = []
    add_billed_account(actor)
    if parts:
        preview_for(parts, given)
    start_writing()
    run = BankImport(
        file_name=file_name,
        file_hash=sha256_hex(content),
        mapping=canonical_text(given),
        content=content,
        at=clock.now(),
        user_id=actor.user_id,
    )
    db.session.add(run)
    db.session.flush()
    record(actor, "bank_file.uploaded", "bank_import", run.id, after={"file": file_name, "sha256": run.file_hash})
    return run


def map_statement(actor: Actor, run: BankImport, given: Mapping[str, Any], *, name: str = "") -> None:
    """Say which column of a table holds which field (heading -> field); ``name`` keeps the map for the next tables."""
    start_writing()
    waiting_file(run)
    columns = {heading: field for heading, field in given.items() if heading != "account_id"}
    check_map(columns, FIELDS, MANY)
    run.mapping = canonical_text(given)
    keep_mapping(MAPS, name, columns)
    record(actor, "bank_file.mapped", "bank_import", run.id, after={"mapping": given, "saved_as": name.strip()})


def waiting_file(run: BankImport | PastImport) -> bytes:
    """The file that is still to be imported, or RuleBrokenError."""
    if run.content is None:
        raise RuleBrokenError(_("This import is finished or cancelled. Upload the file again."))
    return run.content


def confirm_import(actor: Actor, run: BankImport, *, with_alike: bool = False) -> int:
    """Add what is new in the file, and what only seems to be here when told so; returns how many movements.

    What is known stays as it is. RuleBrokenError when the file was imported already.
    """
    given = json.loads(run.mapping)
    parts = read_parts(waiting_file(run), given)
    start_writing()
    book_alone()
    db.session.refresh(run)
    waiting_file(run)
    preview = preview_for(parts, given)
    wanted = {Found.NEW, Found.ALIKE} if with_alike else {Found.NEW}
    for found in preview.statements:
        _add_statement(run, found, wanted)
    run.content = None
    run.imported_at = clock.now()
    run.format = preview.format
    run.new_movements = preview.new + (preview.alike if with_alike else 0)
    run.known_movements = preview.known + (0 if with_alike else preview.alike)
    run.warnings = canonical_text(packed([*preview.refused, *preview.warnings]))
    db.session.flush()
    after = {"file": run.file_name, "sha256": run.file_hash, "new": run.new_movements, "known": run.known_movements}
    record(actor, "bank_file.imported", "bank_import", run.id, after=after)
    return run.new_movements


def _add_statement(run: BankImport, found: PreviewStatement, wanted: set[Found]) -> None:
    statement, account = found.statement, found.account
    db.session.add(
        BankStatement(
            import_id=run.id,
            account_id=account.id,
            number=statement.number,
            opening_minor=statement.opening_minor,
            closing_minor=statement.closing_minor,
            last_day=statement.last_day,
            chain_ok=statement.chain_ok,
        )
    )
    fresh = [(entry, keys) for entry, keys, state in found.entries if state in wanted]
    if not fresh:
        db.session.flush()
        return
    taken = _occurrences(account.id, fresh)
    movements = []
    for entry, keys in fresh:
        taken[keys] = taken.get(keys, -1) + 1
        movements.append(_movement(run.id, found, entry, keys, taken[keys]))
    db.session.add_all(movements)
    db.session.flush()
    lines = [
        line for movement, (entry, _keys) in zip(movements, fresh, strict=True) for line in _lines(movement, entry)
    ]
    db.session.execute(insert(BankLine), lines)


def _occurrences(account_id: int, fresh: list[tuple[Entry, Keys]]) -> dict[Keys, int]:
    """The highest occurrence there is of each of these keys."""
    days = [entry.date for entry, _keys in fresh]
    group = (BankMovement.bank_key, BankMovement.sender_key, BankMovement.content_key)
    statement = (
        select(*group, func.max(BankMovement.occurrence))
        .where(BankMovement.account_id == account_id, BankMovement.booked_on.between(min(days), max(days)))
        .group_by(*group)
    )
    return {Keys(*row[:3]): int(row[3]) for row in db.session.execute(statement)}


def _movement(run_id: int, found: PreviewStatement, entry: Entry, keys: Keys, occurrence: int) -> BankMovement:
    return BankMovement(
        import_id=run_id,
        account_id=found.account.id,
        booked_on=entry.date,
        amount_minor=entry.amount_minor,
        currency=found.account.currency,
        reversal=entry.reversal,
        bank_reference=entry.bank_reference,
        bank_key=keys.bank,
        sender_key=keys.sender,
        content_key=keys.content,
        occurrence=occurrence,
    )


def _lines(movement: BankMovement, entry: Entry) -> list[dict[str, Any]]:
    """A line for each payment of the movement; one for the whole where its payments do not make up the amount."""
    details = [detail for detail in entry.details if detail.amount_minor]
    comparable = all(same_currency(detail.currency, movement.currency) for detail in details)
    if not comparable or sum(detail.amount_minor for detail in details) != entry.amount_minor:
        details = list(entry.details[:1])
    whole = len(details) == 1
    return [
        {
            "movement_id": movement.id,
            "amount_minor": entry.amount_minor if whole else detail.amount_minor,
            "reference": detail.reference,
            "counterparty": detail.counterparty,
            "counter_account": detail.account,
            "end_to_end_id": detail.end_to_end_id,
            "charge": detail.charge,
        }
        for detail in details
    ]


def discard_import(actor: Actor, run: BankImport) -> None:
    if run.imported_at is not None:
        raise RuleBrokenError(_("This file was already imported. Undo the import instead."))
    run.content = None
    db.session.flush()
    record(actor, "bank_file.discarded", "bank_import", run.id)


def undo_import(actor: Actor, run: BankImport) -> None:
    """Take an import back: its movements go. RuleBrokenError when a line is booked or a later import relies on it."""
    book_alone()
    db.session.refresh(run)
    if run.imported_at is None or run.undone_at is not None:
        raise RuleBrokenError(_("This import does not exist, or was already undone."))
    movements = select(BankMovement.id).where(BankMovement.import_id == run.id)
    lines = select(BankLine.id).where(BankLine.movement_id.in_(movements))
    booked = select(func.count()).where(LineBooking.line_id.in_(lines), LineBooking.undone_at.is_(None))
    if count := db.session.scalars(booked).one():
        raise RuleBrokenError(
            _("Transactions of this import that are booked: %(count)s. Undo these bookings first.", count=count)
        )
    later = _relying(run)
    if later is not None:
        raise RuleBrokenError(
            _("Import %(later)s has some of the same transactions. Undo that import first.", later=later)
        )
    db.session.execute(delete(LineBooking).where(LineBooking.line_id.in_(lines)))
    db.session.execute(delete(BankLine).where(BankLine.movement_id.in_(movements)))
    db.session.execute(delete(BankMovement).where(BankMovement.import_id == run.id))
    run.undone_at = clock.now()
    db.session.flush()
    db.session.expire_all()
    record(actor, "bank_file.undone", "bank_import", run.id, after={"file": run.file_name})


def _relying(run: BankImport) -> int | None:
    mine = select(BankStatement.account_id).where(BankStatement.import_id == run.id)
    return db.session.scalar(
        select(BankImport.id)
        .where(
            BankImport.id > run.id,
            BankImport.imported_at.is_not(None),
            BankImport.undone_at.is_(None),
            BankImport.known_movements > 0,
            exists().where(BankStatement.import_id == BankImport.id, BankStatement.account_id.in_(mine)),
            exists().where(BankMovement.import_id == run.id),
        )
        .order_by(BankImport.id.desc())
        .limit(1)
    )
