"""Statements that banks offer as CSV or Excel tables: headings in many languages, recognised or named by a map.

A map (``--map FILE.json``) says what is not recognised: {"date": "Heading", "amount": 4, "currency": "EUR",
"date_order": "dmy", "decimal": ",", "delimiter": ";", "encoding": "cp1250"}; numbers count columns from 1.
"money_in" and "money_out" name the marks whose direction the table does not prove (see ``directions``).
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from govern.bankfiles.balances import running_balances
from govern.bankfiles.cells import figure_of, minor_of, sign_of
from govern.bankfiles.directions import ANSWERS, NO_MARK, decide_directions
from govern.bankfiles.headings import enough
from govern.bankfiles.model import BankFile, Detail, Draft, Entry, FaultyTableError, Question, UnclearTableError
from govern.bankfiles.mt940_details import information_of, split_charges
from govern.bankfiles.placeholders import real_reference
from govern.bankfiles.rows import Row, Ways
from govern.bankfiles.sheet import Sheet
from govern.bankfiles.table import Table, read_table
from govern.bankfiles.text import find_iban, refuse
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.headings import UndecidedError, key_of
from govern.words import any_of, words_of

_RETURNED = re.compile(any_of(words_of("payment_texts")["returned"]))
_LABELS = words_of("payment_texts")["account"]
"""What stands before the account above a table."""
_NUMBER = re.compile(r"[A-Z]{0,4}\d[\d./-]{4,}[A-Z]{0,3}")
LEAST_COLUMNS = 2
HINT = _("No table with a date and an amount was found. Specify the columns.")


def read_csv(content: bytes, given: Mapping[str, Any]) -> BankFile:
    """Return a statement for each account and currency in a table. Refuse one that cannot be trusted."""
    table = read_table(content, given)
    if len(table.headings) < LEAST_COLUMNS:
        raise InputError(HINT)
    try:
        return _statements(table, given)
    except UndecidedError as fault:
        raise UnclearTableError(fault.faults) from None
    except InputError as fault:
        raise FaultyTableError(fault.faults) from None


def _statements(table: Table, given: Mapping[str, Any]) -> BankFile:
    # The pages ask the questions and import nothing before. The command can only warn, or refuse.
    can_ask = ANSWERS in given
    if not enough(table.columns):
        raise UndecidedError(HINT)
    sheet = Sheet(table, given)
    drafts: dict[tuple[str, str | None], Draft] = {}
    rows = _read_rows(sheet, drafts)
    directions = decide_directions(sheet, rows, given)
    beside: dict[tuple[str, str | None], list[tuple[int | None, int]]] = {}
    for row in rows:
        direction = directions.of_way.get(row.way, 0)
        if row.minor and not direction and not can_ask:
            _refuse_direction(sheet, row)
        entry, fee = _entry_with_fee(sheet, row, row.minor * (direction or 1))
        key = (row.account, row.currency)
        drafts[key].entries.append(entry)
        balance = None if row.balance is None else row.balance * directions.balance_sign
        beside.setdefault(key, []).append((balance, fee))
    if not drafts:
        # A period without transactions is a statement too.
        account = _account(table, [])
        drafts[account, sheet.default_currency] = Draft(account, sheet.default_currency)
    guesses = []
    if not can_ask:
        guesses = [_warning_of(question) for question in directions.questions if not question.answer]
    for key, draft in drafts.items():
        draft.warnings[:0] = [*guesses, *sheet.warnings]
        if draft.currency is None:
            draft.warn(_("The file does not state a currency; its amounts are read with two decimal places."))
        running_balances(draft, beside.get(key, []))
    statements = tuple(draft.finish() for draft in drafts.values())
    return BankFile("csv", statements, directions.questions, directions.proved, _list_left_out(sheet))


def _list_left_out(sheet: Sheet) -> tuple[str, ...]:
    """Return the headings of the columns that are not read although they are not empty."""
    read = {sheet.mark, sheet.find_words_column()}
    for places in sheet.table.columns.values():
        read.update(places)
    headings = []
    for place, heading in enumerate(sheet.table.headings):
        if place not in read and any(cells[place] for _line, cells in sheet.rows):
            headings.append(heading)
    return tuple(headings)


def _read_rows(sheet: Sheet, drafts: dict[tuple[str, str | None], Draft]) -> list[Row]:
    """Return the rows that have an amount, and begin a statement in ``drafts`` for each account and currency."""
    ways = Ways(sheet)
    rows = []
    for line, cells in sheet.rows:
        currency = sheet.currency(line, cells)
        account = _account(sheet.table, cells)
        draft = drafts.setdefault((account, currency), Draft(account, currency))
        amount = ways.read(line, cells, currency)
        if amount is None:
            _refuse_half_a_pair(sheet, cells)
            draft.warn(_("line %(line)s: a row without an amount is left out.", line=line))
            continue
        minor, way = amount
        day = sheet.day(line, cells, "date")
        if day is None:
            raise refuse(_("line %(line)s", line=line), _("no date"))
        rows.append(
            Row(
                line=line,
                cells=cells,
                account=account,
                currency=currency,
                day=day,
                minor=minor,
                way=way,
                balance=_read_column(sheet, line, cells, "balance", currency),
            )
        )
    return rows


def _refuse_half_a_pair(sheet: Sheet, cells: list[str]) -> None:
    """Ask for the columns where only one of debit and credit is known, and a row has its amount somewhere else."""
    columns = sheet.table.columns
    if "amount" in columns or ("debit" in columns and "credit" in columns):
        return
    known = {place for places in columns.values() for place in places}
    for place, cell in enumerate(cells):
        if place not in known and figure_of(cell):
            raise UndecidedError(
                _("Only one of the columns for money in and money out was recognised. Specify the columns.")
            )


def _refuse_direction(sheet: Sheet, row: Row) -> None:
    """Refuse a row whose direction cannot even be guessed: its mark is an unknown word, or is missing."""
    column = sheet.titled(sheet.mark)
    if mark := row.cells[sheet.mark]:
        sign_of(mark, _("line %(line)s, %(column)s", line=row.line, column=column))
    raise refuse(_("line %(line)s", line=row.line), _("%(mark)s indicates neither credit nor debit", mark=column))


def _warning_of(question: Question) -> str:
    """Return what the command says of rows whose direction it had to guess."""
    values = {"line": question.examples[0].line, "label": question.label or NO_MARK}
    if question.guess > 0:
        return _(
            "line %(line)s and similar lines are treated as money in, but the file does not confirm "
            'this. Specify it in the mapping: "money_in" or "money_out": "%(label)s".',
            **values,
        )
    return _(
        "line %(line)s and similar lines are treated as money out, but the file does not confirm "
        'this. Specify it in the mapping: "money_in" or "money_out": "%(label)s".',
        **values,
    )


def _read_column(sheet: Sheet, line: int, cells: list[str], name: str, currency: str | None) -> int | None:
    """Return the signed amount in a column that only helps, such as the balance, or None."""
    figure = sheet.figure(line, cells, name)
    if figure is None:
        return None
    return minor_of(figure, sheet.decimal, currency, _("line %(line)s", line=line)) * (figure.sign or 1)


def _entry_with_fee(sheet: Sheet, row: Row, minor: int) -> tuple[Entry, int]:
    """Return the entry of a row, and the fee that the balance beside it may have lost as well."""
    entry = _entry(sheet, row, minor)
    fee = abs(_read_column(sheet, row.line, row.cells, "fee", row.currency) or 0)
    gross = _read_column(sheet, row.line, row.cells, "gross", row.currency)
    if gross is None:
        return entry, fee
    # The amount is net of the fee here, so the balances must not take it off again.
    return _less_fee(entry, gross, fee), 0


def _account(table: Table, cells: list[str]) -> str:
    """Return our account that a row is of: as the map says, as its column says, or as stated above the table."""
    if constant := table.constants.get("account"):
        return constant
    places = table.columns.get("account")
    if places and places[0] < len(cells):
        return cells[places[0]].replace(" ", "").strip("\"'")
    for _line, row in table.before:
        if iban := find_iban(" ".join(row)):
            return iban
    return _labelled(table)


def _labelled(table: Table) -> str:
    """Return what is labelled as the account above the table, or ""."""
    values = []
    for _line, row in table.before:
        for cell, following in zip(row, [*row[1:], ""], strict=False):
            label, _mark, value = cell.partition(":")
            if key_of(label) in _LABELS:
                values.append((value.strip() or following).replace(" ", ""))
    # Banks also write the holder's name behind "Account", so a number goes first.
    for value in values:
        if _NUMBER.fullmatch(value):
            return value
    return values[0] if values else ""


def _less_fee(entry: Entry, gross: int, fee: int) -> Entry:
    """Return the entry split into the gross payment and the fee, where these two add up to it."""
    if not fee or gross - fee != entry.amount_minor:
        return entry
    payment = replace(entry.details[0], amount_minor=gross)
    return replace(entry, details=(payment, payment.charge_of(-fee)))


def _entry(sheet: Sheet, row: Row, minor: int) -> Entry:
    cells = row.cells
    text = sheet.cell(cells, "reference")
    kind = sheet.cell(cells, "kind")
    # Many banks copy the SEPA tags of their MT940 statements into the text. These fill in what no column says.
    information = information_of([text])
    name = sheet.cell(cells, "name") or information.name
    detail = Detail(
        amount_minor=minor,
        currency=row.currency,
        reference=information.reference or text or kind or name,
        counterparty=name,
        account=sheet.cell(cells, "counter_account").replace(" ", "") or information.account,
        end_to_end_id=real_reference(sheet.cell(cells, "end_to_end")) or information.end_to_end,
        bank_reference=real_reference(sheet.cell(cells, "bank_reference")),
        mandate=real_reference(sheet.cell(cells, "mandate") or information.mandate),
    )
    parts = split_charges(detail, information)
    returned = bool(_RETURNED.search(kind)) or information.returned
    # A payer can write "returned" too, so the text counts only together with the charges of a return.
    if len(parts) > 1 and _RETURNED.search(text):
        returned = True
    return Entry(
        date=row.day,
        amount_minor=minor,
        details=parts,
        value_date=sheet.day(row.line, cells, "value_date"),
        reversal=returned,
        bank_reference=detail.bank_reference,
        place=_("line %(line)s", line=row.line),
    )
