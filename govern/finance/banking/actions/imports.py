"""Bank files: kept to be previewed, imported as a whole, and undone while nothing builds on them."""

import json
from collections.abc import Mapping
from typing import Any

from sqlalchemy import delete, exists, func, insert, select

from govern.bankfiles.currencies import same_currency
from govern.bankfiles.directions import ANSWERS
from govern.bankfiles.headings import FIELDS, MANY
from govern.bankfiles.model import Entry, UnclearTableError
from govern.database import start_writing
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_billed_account
from govern.finance.banking.models import (
    BankImport,
    BankLine,
    BankMovement,
    BankStatement,
    Clearing,
    LineBooking,
    PastImport,
    QuietAccount,
)
from govern.finance.banking.queries.directions import answers_in
from govern.finance.banking.queries.imports import MAPS, find_saved_map, read_parts
from govern.finance.banking.queries.previews import PreviewStatement, preview_for
from govern.finance.banking.rules.access import has_treasurers_limits
from govern.finance.banking.rules.identity import Found, Keys
from govern.finance.dues.actions.accounts import lock_accounts
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import packed
from govern.people.members.actions.importing import keep_mapping
from govern.services.audit.actions import record
from govern.tables.headings import check_map


def upload_statement(actor: Actor, *, file_name: str, content: bytes, given: Mapping[str, Any]) -> BankImport:
    """Keep a bank file to be previewed and then imported; InputError when it cannot be trusted as a whole.

    A table that is not understood is kept too: somebody can say what its columns hold. The secretariat's first file
    brings the account that invoices name.
    """
    given = find_saved_map(content) | dict(given)
    try:
        parts = read_parts(content, given)
    except UnclearTableError:
        parts = []
    if not has_treasurers_limits(actor):
        add_billed_account(actor)
    if parts:
        # This refuses a file of somebody else's account, or in another currency, before it is stored.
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


def answer_directions(actor: Actor, run: BankImport, answers: Mapping[str, int]) -> None:
    """Keep what a person says of money in (1) and out (-1), by the keys of the questions about a waiting table."""
    start_writing()
    db.session.refresh(run)
    waiting_file(run)
    given = json.loads(run.mapping)
    given[ANSWERS] = answers_in(given) | dict(answers)
    run.mapping = canonical_text(given)
    record(actor, "bank_file.mapped", "bank_import", run.id, after={"mapping": given, "saved_as": ""})


def waiting_file(run: BankImport | PastImport) -> bytes:
    """Return the file that is still to be imported. Refuse an import that is finished or cancelled."""
    if run.content is None:
        raise RuleBrokenError(_("This import has finished or been cancelled. Upload the file again."))
    return run.content


def confirm_import(actor: Actor, run: BankImport, *, with_alike: bool = False) -> int:
    """Add the new movements of a file, and return how many. Refuse a file that was imported already.

    ``with_alike`` also adds those that only seem to have been imported before.
    """
    given = json.loads(run.mapping)
    parts = read_parts(waiting_file(run), given)
    start_writing()
    lock_accounts()
    # The file was read without the lock, so somebody may have confirmed or cancelled it meanwhile.
    db.session.refresh(run)
    waiting_file(run)
    preview = preview_for(parts, given)
    if preview.open_questions:
        raise RuleBrokenError(_("First say which transactions are money in and which are money out."))
    habits = {question.habit_key: question.answer for question in preview.questions if question.habit_key}
    if habits:
        run.mapping = canonical_text(given | {ANSWERS: answers_in(given) | habits})
    wanted = {Found.NEW}
    if with_alike:
        wanted.add(Found.ALIKE)
    for previewed in preview.statements:
        _add_statement(run, previewed, wanted)
    run.content = None
    run.imported_at = clock.now()
    run.format = preview.format
    run.new_movements = preview.new
    run.known_movements = preview.known
    if with_alike:
        run.new_movements += preview.alike
    else:
        run.known_movements += preview.alike
    run.warnings = canonical_text(packed([*preview.refused, *preview.warnings]))
    db.session.flush()
    after = {"file": run.file_name, "sha256": run.file_hash, "new": run.new_movements, "known": run.known_movements}
    record(actor, "bank_file.imported", "bank_import", run.id, after=after)
    return run.new_movements


def _add_statement(run: BankImport, previewed: PreviewStatement, wanted: set[Found]) -> None:
    """Store a statement with those of its entries that are in a ``wanted`` state."""
    statement = previewed.statement
    # A statement without new entries is stored too: it says up to which day the account is known.
    db.session.add(
        BankStatement(
            import_id=run.id,
            account_id=previewed.account.id,
            number=statement.number,
            opening_minor=statement.opening_minor,
            closing_minor=statement.closing_minor,
            first_day=statement.first_day,
            last_day=statement.last_day,
            chain_ok=statement.chain_ok,
        )
    )
    fresh = [(entry, keys) for entry, keys, state in previewed.entries if state in wanted]
    if not fresh:
        db.session.flush()
        return
    occurrences = _highest_occurrences(previewed.account.id, fresh)
    movements = []
    for entry, keys in fresh:
        # Two identical payments of one day have the same keys. They are numbered from 0 to stay two.
        occurrences[keys] = occurrences.get(keys, -1) + 1
        movements.append(_build_movement(run.id, previewed, entry, keys, occurrences[keys]))
    db.session.add_all(movements)
    db.session.flush()
    lines = []
    for movement, (entry, _keys) in zip(movements, fresh, strict=True):
        lines += _build_lines(movement, entry)
    db.session.execute(insert(BankLine), lines)


def _highest_occurrences(account_id: int, fresh: list[tuple[Entry, Keys]]) -> dict[Keys, int]:
    """Return the highest stored occurrence of each set of keys, within the days of these entries."""
    days = [entry.date for entry, _keys in fresh]
    key_columns = (BankMovement.bank_key, BankMovement.sender_key, BankMovement.content_key)
    statement = (
        select(*key_columns, func.max(BankMovement.occurrence))
        .where(BankMovement.account_id == account_id, BankMovement.booked_on.between(min(days), max(days)))
        .group_by(*key_columns)
    )
    rows = db.session.execute(statement)
    return {Keys(bank, sender, content): int(highest) for bank, sender, content, highest in rows}


def _build_movement(run_id: int, found: PreviewStatement, entry: Entry, keys: Keys, occurrence: int) -> BankMovement:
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


def _build_lines(movement: BankMovement, entry: Entry) -> list[dict[str, Any]]:
    """Return a line for each payment of a movement, or a single one where its payments do not add up to it."""
    details = [detail for detail in entry.details if detail.amount_minor]
    comparable = all(same_currency(detail.currency, movement.currency) for detail in details)
    if not comparable or sum(detail.amount_minor for detail in details) != entry.amount_minor:
        details = list(entry.details[:1])
    lines = []
    for detail in details:
        amount_minor = detail.amount_minor
        if len(details) == 1:
            # The lines must add up to what the bank booked, whatever amount or currency the detail names.
            amount_minor = entry.amount_minor
        lines.append(
            {
                "movement_id": movement.id,
                "amount_minor": amount_minor,
                "reference": detail.reference,
                "counterparty": detail.counterparty,
                "counter_account": detail.account,
                "end_to_end_id": detail.end_to_end_id,
                "charge": detail.charge,
            }
        )
    return lines


def discard_import(actor: Actor, run: BankImport) -> None:
    """Cancel an import that is not confirmed yet, and drop its file."""
    if run.imported_at is not None:
        raise RuleBrokenError(
            _("This file has already been imported, so it is too late to cancel. Undo the import instead.")
        )
    run.content = None
    db.session.flush()
    record(actor, "bank_file.discarded", "bank_import", run.id)


def undo_import(actor: Actor, run: BankImport) -> None:
    """Delete the movements of an import. Refuse while a line is booked or a later import relies on them."""
    lock_accounts()
    db.session.refresh(run)
    if run.imported_at is None or run.undone_at is not None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    movements = select(BankMovement.id).where(BankMovement.import_id == run.id)
    lines = select(BankLine.id).where(BankLine.movement_id.in_(movements))
    booked = select(func.count()).where(LineBooking.line_id.in_(lines), LineBooking.undone_at.is_(None))
    if count := db.session.scalars(booked).one():
        raise RuleBrokenError(
            _("Booked transactions in this import: %(count)s. Reverse their entries first.", count=count)
        )
    later = find_relying_import(run)
    if later is not None:
        raise RuleBrokenError(
            _("A later import (%(later)s) contains some of the same transactions. Undo that import first.", later=later)
        )
    bookings = select(LineBooking.id).where(LineBooking.line_id.in_(lines))
    db.session.execute(delete(Clearing).where(Clearing.booking_id.in_(bookings)))
    db.session.execute(delete(LineBooking).where(LineBooking.line_id.in_(lines)))
    db.session.execute(delete(BankLine).where(BankLine.movement_id.in_(movements)))
    db.session.execute(delete(BankMovement).where(BankMovement.import_id == run.id))
    # "Nothing since" spoke of the days after these statements.
    accounts = select(BankStatement.account_id).where(BankStatement.import_id == run.id)
    db.session.execute(delete(QuietAccount).where(QuietAccount.account_id.in_(accounts)))
    run.undone_at = clock.now()
    db.session.flush()
    # The rows were deleted past the session, which may still hold them.
    db.session.expire_all()
    record(actor, "bank_file.undone", "bank_import", run.id, after={"file": run.file_name})


def find_relying_import(run: BankImport) -> int | None:
    """Return the newest later import of the same account that skipped movements as known, or None.

    They may be movements of ``run``, and would be missing altogether once that is undone.
    """
    accounts = select(BankStatement.account_id).where(BankStatement.import_id == run.id)
    shares_an_account = exists().where(BankStatement.import_id == BankImport.id, BankStatement.account_id.in_(accounts))
    run_added_movements = exists().where(BankMovement.import_id == run.id)
    return db.session.scalar(
        select(BankImport.id)
        .where(
            BankImport.id > run.id,
            BankImport.imported_at.is_not(None),
            BankImport.undone_at.is_(None),
            BankImport.known_movements > 0,
            shares_an_account,
            run_added_movements,
        )
        .order_by(BankImport.id.desc())
        .limit(1)
    )
