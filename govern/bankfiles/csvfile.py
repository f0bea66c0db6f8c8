"""Statements that banks offer as CSV or Excel tables: headings in many languages, recognised or named by a map.

A map (``--map FILE.json``) says what is not recognised: {"date": "Heading", "amount": 4, "currency": "EUR",
"date_order": "dmy", "decimal": ",", "delimiter": ";", "encoding": "cp1250"}; numbers count columns from 1.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from govern.bankfiles.balances import running_balances
from govern.bankfiles.cells import Figure, minor_of
from govern.bankfiles.headings import enough
from govern.bankfiles.model import BankFile, Detail, Draft, Entry, FaultyTableError, UnclearTableError
from govern.bankfiles.mt940_details import information_of, split_charges
from govern.bankfiles.sheet import Sheet
from govern.bankfiles.table import Table, read_table
from govern.bankfiles.text import find_iban, refuse
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import day_in, resolve
from govern.tables.headings import UndecidedError, key_of

_RETURNED = re.compile(
    r"r(ü|ue)ck(lastschrift|buchung|belastung|überweisung|scheck)|retoure|returned|reversal|terugboeking|storno|rejet|impay",
    re.IGNORECASE,
)
_LABELS = re.compile(
    r"konto(nummer)?|account( number| no)?|iban|compte|rekening|(numero de )?cuenta|hesap no|계좌번호|เลขที่บัญชี"
)
"""What stands before the account above a table."""
_NUMBER = re.compile(r"[A-Z]{0,4}\d[\d./-]{4,}[A-Z]{0,3}")
LEAST_COLUMNS = 2
HINT = _("No table with a date and an amount was found. Name the columns.")


def read_csv(content: bytes, given: Mapping[str, Any]) -> BankFile:
    """The statements of a table, one for each account and currency; InputError when it cannot be trusted."""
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
    if not enough(table.columns):
        raise UndecidedError(HINT)
    sheet = Sheet(table, given)
    drafts: dict[tuple[str, str | None], Draft] = {}
    beside: dict[tuple[str, str | None], list[tuple[int | None, int]]] = {}
    for line, cells in sheet.rows:
        _add(sheet, drafts, beside, line, cells)
    if not drafts:
        account = _account(table, [])
        drafts[account, sheet.default_currency] = Draft(account, sheet.default_currency)
    for key, draft in drafts.items():
        draft.warnings[:0] = sheet.warnings
        if draft.currency is None:
            draft.warn(_("The file names no currency; its amounts are read with two decimals."))
        running_balances(draft, beside.get(key, []))
    return BankFile("csv", tuple(draft.finish() for draft in drafts.values()))


def _account(table: Table, cells: list[str]) -> str:
    constant = table.constants.get("account")
    if constant:
        return constant
    place = table.columns.get("account", (-1,))[0]
    if 0 <= place < len(cells):
        return cells[place].replace(" ", "").strip('"')
    for _line, row in table.before:
        iban = find_iban(" ".join(row))
        if iban:
            return iban
    return _labelled(table)


def _labelled(table: Table) -> str:
    """What is called the account above the table; a number goes before the name of its holder."""
    said = []
    for _line, row in table.before:
        for cell, following in zip(row, [*row[1:], ""], strict=False):
            label, _mark, value = cell.partition(":")
            if _LABELS.fullmatch(key_of(label)):
                said.append((value.strip() or following).replace(" ", ""))
    return next(filter(_NUMBER.fullmatch, said), said[0] if said else "")


def _add(
    sheet: Sheet,
    drafts: dict[tuple[str, str | None], Draft],
    beside: dict[tuple[str, str | None], list[tuple[int | None, int]]],
    line: int,
    cells: list[str],
) -> None:
    currency = sheet.currency(line, cells)
    key = (_account(sheet.table, cells), currency)
    draft = drafts.setdefault(key, Draft(*key))
    minor = _minor(sheet, line, cells, currency)
    if minor is None:
        draft.warn(_("line %(line)s: a row without an amount is left out.", line=line))
        return
    entry = _entry(sheet, line, cells, minor, currency)
    balance, fee, gross = (
        minor_of(figure, sheet.decimal, currency, _("line %(line)s", line=line)) * (figure.sign or 1)
        if figure
        else None
        for figure in (sheet.figure(line, cells, name) for name in ("balance", "fee", "gross"))
    )
    fee = abs(fee or 0)
    draft.entries.append(entry if gross is None else _less_fee(entry, gross, fee))
    beside.setdefault(key, []).append((balance, fee if gross is None else 0))


def _less_fee(entry: Entry, gross: int, fee: int) -> Entry:
    """The payment and the fee that was kept of it, where the two are the entry."""
    if not fee or gross - fee != entry.amount_minor:
        return entry
    payment = replace(entry.details[0], amount_minor=gross)
    return replace(entry, details=(payment, payment.charge_of(-fee)))


def _minor(sheet: Sheet, line: int, cells: list[str], currency: str | None) -> int | None:
    where = _("line %(line)s", line=line)
    figure = sheet.figure(line, cells, "amount")
    if figure is not None:
        minor = minor_of(figure, sheet.decimal, currency, f"{where}, {sheet.heading('amount')}")
        sign = sheet.sign(line, cells) or sheet.unsigned
        if minor and not sign:
            raise refuse(where, _("%(mark)s says neither credit nor debit", mark=sheet.titled(sheet.mark)))
        return minor * sign
    debit, credit = (sheet.figure(line, cells, name) for name in ("debit", "credit"))
    if debit is None and credit is None:
        return None
    return _two_columns(sheet, where, debit, credit, currency)


def _two_columns(sheet: Sheet, where: str, debit: Figure | None, credit: Figure | None, currency: str | None) -> int:
    out = minor_of(debit, sheet.decimal, currency, where) if debit else 0
    came = minor_of(credit, sheet.decimal, currency, where) * (credit.sign or 1) if credit else 0
    if out and came:
        raise refuse(where, _("the row has both a debit and a credit"))
    if {-1, 1} <= sheet.debit_signs or {-1, 0} <= sheet.debit_signs:
        raise refuse(where, _("the debit column has amounts with and without a minus, so their direction is unclear"))
    return came - out


def _entry(sheet: Sheet, line: int, cells: list[str], minor: int, currency: str | None) -> Entry:
    where = _("line %(line)s, %(column)s", line=line, column=sheet.heading("date"))
    days = (day_in(sheet.cell(cells, name)) for name in ("date", "value_date"))
    booked, valued = (resolve(day, sheet.order, where) if day else None for day in days)
    if booked is None:
        raise refuse(where, _("no date"))
    text, kind = sheet.cell(cells, "reference"), sheet.cell(cells, "kind")
    told = information_of([text])
    name = sheet.cell(cells, "name") or told.name
    detail = Detail(
        minor,
        currency,
        told.reference or text or kind or name,
        name,
        sheet.cell(cells, "counter_account").replace(" ", "") or told.account,
        sheet.cell(cells, "end_to_end") or told.end_to_end,
        sheet.cell(cells, "bank_reference"),
        sheet.cell(cells, "mandate") or told.mandate,
    )
    parts = split_charges(detail, told)
    returned = bool(_RETURNED.search(kind)) or told.returned or (len(parts) > 1 and bool(_RETURNED.search(text)))
    return Entry(booked, minor, parts, valued, returned, detail.bank_reference, _("line %(line)s", line=line))
