"""Past payments from a table: which column is what, what each row says, what is here already. Pure.

A row names its member by code, by name or by an invoice number, a day, an amount, maybe a currency and a reference.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from hashlib import sha256
from typing import Any

from govern.bankfiles.cells import decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import order_in, read_day
from govern.tables.headings import columns_by, key_of, understood_by, words_of
from govern.tables.sheet import Cell, Sheet

HEADINGS = words_of("payments")
understood = understood_by(HEADINGS)
Refusal = dict[str, object]
"""{"row", "field", "why"}"""
Values = tuple[int, date, int, str]
"""Member, day, minor units (below 0 where it came back), reference."""


@dataclass(frozen=True, slots=True)
class Past:
    """One payment to be recorded; ``member``: the code. ``named``: the cells that may name its invoice."""

    row: int
    member: str
    member_id: int
    received_on: date
    amount_minor: int
    reference: str
    identity: str
    occurrence: int
    named: str = ""


@dataclass(frozen=True, slots=True)
class PastPlan:
    """What a table would do; ``left_out``: rows that are no payments, or came back."""

    created: tuple[Past, ...]
    unchanged: int
    refused: tuple[Refusal, ...]
    left_out: tuple[Refusal, ...] = ()

    def report(self) -> dict[str, object]:
        """The JSON of ``govern import``."""
        found = {"created": len(self.created), "changed": 0, "unchanged": self.unchanged, "refused": list(self.refused)}
        return found | ({"warnings": list(self.left_out)} if self.left_out else {})


@dataclass(frozen=True, slots=True)
class Books:
    """What rows are compared with: members by code and name and by invoice number, the currency, what is recorded."""

    codes: Mapping[int, str]
    by_text: Mapping[str, int]
    by_invoice: Mapping[str, int]
    currency: str
    recorded: Mapping[str, int]


def plan_past(sheet: Sheet, given: Mapping[str, str], books: Books, today: date) -> PastPlan:
    """What recording the rows would do; InputError when a column that is needed is missing."""
    columns = _columns(sheet.headers, given)
    decimal = _decimal(sheet, columns["amount"], given.get("decimal", ""), books.currency)
    order = given.get("date_order") or order_in(cells[columns["date"]] for _number, cells in sheet.rows)
    rows: dict[int, Values] = {}
    refused: list[Refusal] = []
    named = {}
    for number, cells in sheet.rows:
        row = {name: cells[place] for name, place in columns.items()}
        values, faults = _understand(row, books, (decimal, order), today)
        refused += [{"row": number, "field": field, "why": why} for field, why in faults]
        if values is not None:
            rows[number] = values
            named[number] = f"{row.get('member', '')}; {row.get('invoice', '')}"
    left_out: list[Refusal] = [
        {"row": each.row, "field": "member", "why": _("'%(text)s' is left out: %(why)s", text=each.text, why=each.why)}
        for each in sheet.left_out
    ]
    _take_back(rows, left_out, refused)
    seen: Counter[str] = Counter()
    created, unchanged = [], 0
    for number, (member_id, day, minor, reference) in rows.items():
        identity = sha256(f"{member_id}\x1f{day}\x1f{minor}\x1f{reference}".encode()).hexdigest()
        seen[identity] += 1
        if seen[identity] <= books.recorded.get(identity, 0):
            unchanged += 1
        else:
            created.append(
                Past(
                    number,
                    books.codes[member_id],
                    member_id,
                    day,
                    minor,
                    reference,
                    identity,
                    seen[identity],
                    named[number],
                )
            )
    return PastPlan(tuple(created), unchanged, tuple(refused), tuple(left_out))


def _take_back(rows: dict[int, Values], left_out: list[Refusal], refused: list[Refusal]) -> None:
    """Take every amount below 0 out of ``rows``, with the payment that came back by it."""
    for number, (member_id, day, minor, _reference) in list(rows.items()):
        if minor > 0:
            continue
        del rows[number]
        paid = [
            row for row, (who, on, amount, _text) in rows.items() if (who, amount) == (member_id, -minor) and on <= day
        ]
        if paid:
            del rows[paid[-1]]
            why = _("it reverses row %(row)s; both are left out", row=paid[-1])
            left_out.append({"row": number, "field": "amount", "why": why})
        else:
            why = _("it reverses a payment that is in no earlier row")
            refused.append({"row": number, "field": "amount", "why": why})


def _columns(headers: Sequence[str], given: Mapping[str, str]) -> dict[str, int]:
    found = {name: place for place, name in columns_by(headers, HEADINGS, given).items()}
    faults = []
    if "member" not in found and "invoice" not in found:
        faults.append(
            _(
                "No column has the member's code or an invoice number. Name it: %(example)s.",
                example='{"member": "heading"}',
            )
        )
    faults += [
        _("No column has the %(name)s. Name it: %(example)s.", name=name, example=f'{{"{name}": "heading"}}')
        for name in ("date", "amount")
        if name not in found
    ]
    if faults:
        raise InputError(faults)
    return found


def _decimal(sheet: Sheet, place: int, given: str, currency: str) -> str:
    figures = [figure_of(str(cells[place])) for _row, cells in sheet.rows]
    return decimal_of((figure.body for figure in figures if figure is not None), given, currency)


def _understand(
    row: Mapping[str, Cell], books: Books, written: tuple[str, str], today: date
) -> tuple[Values | None, list[tuple[str, str]]]:
    decimal, order = written
    faults: list[tuple[str, str]] = []
    values: dict[str, Any] = {}
    for name, read in (
        ("member", lambda: _member(row, books)),
        ("date", lambda: _day(row["date"], order, today)),
        ("amount", lambda: _amount(row, decimal, books.currency)),
    ):
        try:
            values[name] = read()
        except InputError as fault:
            faults.append((name, str(fault)))
    if faults:
        return None, faults
    return (values["member"], values["date"], values["amount"], str(row.get("reference", ""))[:300]), []


def _member(row: Mapping[str, Cell], books: Books) -> int:
    text, invoice = str(row.get("member", "")).strip(), str(row.get("invoice", "")).strip()
    by_text, by_invoice = books.by_text.get(key_of(text)), books.by_invoice.get(invoice)
    if text and by_text is None:
        by_invoice = by_invoice or books.by_invoice.get(text)
        if by_invoice is None:
            raise InputError(_("no member has the code '%(value)s'", value=text[:40]))
    if invoice and by_invoice is None:
        raise InputError(_("there is no invoice '%(value)s'", value=invoice[:40]))
    if by_text is not None and by_invoice is not None and by_text != by_invoice:
        raise InputError(_("invoice %(invoice)s is not of member %(text)s", invoice=invoice, text=text))
    found = by_text if by_text is not None else by_invoice
    if found is None:
        raise InputError(_("neither a member nor an invoice is named"))
    return found


def _day(cell: Cell, order: str, today: date) -> date:
    if cell == "":
        raise InputError(_("is missing"))
    day = cell if isinstance(cell, date) else read_day(cell, order)
    if day > today:
        raise InputError(_("%(day)s has not come yet", day=day))
    return day


def _amount(row: Mapping[str, Cell], decimal: str, currency: str) -> int:
    text = str(row["amount"])
    figure = figure_of(text)
    stated = str(row.get("currency", "")).strip().upper() or (figure.currency if figure else None)
    if not same_currency(stated, currency):
        raise InputError(_("the books are in %(currency)s, the row is in %(stated)s", currency=currency, stated=stated))
    if figure is None:
        raise InputError(_("'%(value)s' is no amount", value=text[:40]))
    minor = minor_of(figure, decimal, currency, "") * (figure.sign or 1)
    if not minor:
        raise InputError(_("it is 0"))
    return minor
