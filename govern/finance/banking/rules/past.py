"""Past payments from a table: which column is what, what each row says, what is here already. Pure.

A row names its member by code, by name or by an invoice number, a day, an amount, maybe a currency and a reference.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from hashlib import sha256
from typing import Any, NamedTuple, TypedDict

from govern.bankfiles.cells import decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.finance.banking.rules.matching import opening_day_of
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import order_in, read_day
from govern.tables.headings import columns_by, key_of, understood_by
from govern.tables.sheet import Cell, Sheet
from govern.words import words_of

HEADINGS = words_of("payments")
understood = understood_by(HEADINGS)


class Refusal(TypedDict):
    row: int
    field: str
    why: str


class Values(NamedTuple):
    """What a row says. The amount is below 0 where a payment came back."""

    member_id: int
    day: date
    amount_minor: int
    reference: str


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
        """Return the JSON that ``govern import`` prints."""
        report = {
            "created": len(self.created),
            "changed": 0,
            "unchanged": self.unchanged,
            "refused": list(self.refused),
        }
        if self.left_out:
            report["warnings"] = list(self.left_out)
        return report


@dataclass(frozen=True, slots=True)
class Books:
    """What rows are compared with: members by code and name and by invoice number, the currency, what is recorded."""

    codes: Mapping[int, str]
    by_text: Mapping[str, int]
    by_invoice: Mapping[str, int]
    currency: str
    recorded: Mapping[str, int]
    shared_numbers: Mapping[str, set[int]] = field(default_factory=dict)
    """Numbers that one member's invoice has here and another's had in earlier books, with those members."""
    opening_days: Mapping[int, date] = field(default_factory=dict)
    other_payments: Mapping[tuple[int, date, int], Sequence[bool]] = field(default_factory=dict)
    """By (member, day, amount): for each payment that was typed or booked from the bank, whether it still counts."""


def plan_past(sheet: Sheet, given: Mapping[str, str], books: Books, today: date) -> PastPlan:
    """Return what recording the rows would do. Raise InputError when a column that is needed is missing."""
    columns = _find_columns(sheet.headers, given)
    # "1,234" and "03/04/2026" can be read in two ways. The whole column decides, unless a person has said how.
    decimal = _find_decimal_mark(sheet, columns["amount"], given.get("decimal", ""), books.currency)
    order = given.get("date_order") or order_in(cells[columns["date"]] for _number, cells in sheet.rows)
    rows: dict[int, Values] = {}
    refused: list[Refusal] = []
    named = {}
    for number, cells in sheet.rows:
        row = {name: cells[place] for name, place in columns.items()}
        values, faults = _read_row(row, books, decimal, order, today)
        refused += [{"row": number, "field": field, "why": why} for field, why in faults]
        if values is not None:
            rows[number] = values
            named[number] = f"{row.get('member', '')}; {row.get('invoice', '')}"
    left_out: list[Refusal] = []
    for skipped in sheet.left_out:
        why = _("'%(text)s' is left out: %(why)s", text=skipped.text, why=skipped.why)
        left_out.append({"row": skipped.row, "field": "member", "why": why})
    _cancel_reversals(rows, left_out, refused)
    seen: Counter[str] = Counter()
    others = {money: sorted(counts) for money, counts in books.other_payments.items()}
    created = []
    unchanged = 0
    for number, (member_id, day, minor, reference) in rows.items():
        identity = sha256(f"{member_id}\x1f{day}\x1f{minor}\x1f{reference}".encode()).hexdigest()
        # Identical rows are separate payments. Only as many are skipped as an earlier import has recorded.
        seen[identity] += 1
        if seen[identity] <= books.recorded.get(identity, 0):
            unchanged += 1
            continue
        # The bank words its reference differently, so that is not compared. Each payment answers for one row.
        if alike := others.get((member_id, day, minor)):
            still_counts = alike.pop()
            if still_counts:
                unchanged += 1
            else:
                why = _("this payment was recorded, and then returned or corrected; if it counts, record it by hand")
                left_out.append({"row": number, "field": "amount", "why": why})
            continue
        opened_on = opening_day_of(member_id, books.opening_days)
        if day < opened_on:
            why = _(
                "the opening balance of %(day)s already allows for earlier payments; if not, record this one by hand",
                day=opened_on,
            )
            refused.append({"row": number, "field": "date", "why": why})
            continue
        past = Past(
            row=number,
            member=books.codes[member_id],
            member_id=member_id,
            received_on=day,
            amount_minor=minor,
            reference=reference,
            identity=identity,
            occurrence=seen[identity],
            named=named[number],
        )
        created.append(past)
    return PastPlan(created=tuple(created), unchanged=unchanged, refused=tuple(refused), left_out=tuple(left_out))


def _cancel_reversals(rows: dict[int, Values], left_out: list[Refusal], refused: list[Refusal]) -> None:
    """Take each amount below 0 out of ``rows``, together with the last payment that it can be the reversal of."""
    for number, reversal in list(rows.items()):
        if reversal.amount_minor > 0:
            continue
        del rows[number]
        paid_in = None
        for other_number, payment in rows.items():
            is_same_money = payment.member_id == reversal.member_id and payment.amount_minor == -reversal.amount_minor
            if is_same_money and payment.day <= reversal.day:
                paid_in = other_number
        if paid_in is None:
            why = _("it reverses a payment that is not in any earlier row")
            refused.append({"row": number, "field": "amount", "why": why})
        else:
            del rows[paid_in]
            why = _("it reverses row %(row)s; both are left out", row=paid_in)
            left_out.append({"row": number, "field": "amount", "why": why})


def _find_columns(headers: Sequence[str], given: Mapping[str, str]) -> dict[str, int]:
    """Return the place of each field's column. Refuse a table without payer, day or amount."""
    found = {name: place for place, name in columns_by(headers, HEADINGS, given).items()}
    faults = []
    if "member" not in found and "invoice" not in found:
        faults.append(
            _(
                "No column contains the member's code or an invoice number. Specify one: %(example)s.",
                example='{"member": "heading"}',
            )
        )
    for name in ("date", "amount"):
        if name not in found:
            example = f'{{"{name}": "heading"}}'
            faults.append(_("No column contains the %(name)s. Specify one: %(example)s.", name=name, example=example))
    if faults:
        raise InputError(faults)
    return found


def _find_decimal_mark(sheet: Sheet, place: int, given: str, currency: str) -> str:
    """Return the decimal mark of the column of amounts, unless one is ``given``."""
    figures = [figure_of(str(cells[place])) for _row, cells in sheet.rows]
    return decimal_of((figure.body for figure in figures if figure is not None), given, currency)


def _read_row(
    row: Mapping[str, Cell], books: Books, decimal: str, order: str, today: date
) -> tuple[Values | None, list[tuple[str, str]]]:
    """Return what a row says, or None with (field, reason) for every cell that is wrong."""
    readers: dict[str, Callable[[], object]] = {
        "member": lambda: _read_member(row, books),
        "date": lambda: _read_day(row["date"], order, today),
        "amount": lambda: _read_amount(row, decimal, books.currency),
    }
    faults: list[tuple[str, str]] = []
    cells: dict[str, Any] = {}
    for name, read in readers.items():
        try:
            cells[name] = read()
        except InputError as fault:
            faults.append((name, str(fault)))
    if faults:
        return None, faults
    reference = str(row.get("reference", ""))[:300]
    return Values(member_id=cells["member"], day=cells["date"], amount_minor=cells["amount"], reference=reference), []


def _read_member(row: Mapping[str, Cell], books: Books) -> int:
    """Return the member that a row names by code, name or invoice. Refuse a row whose two columns disagree."""
    text = str(row.get("member", "")).strip()
    invoice = str(row.get("invoice", "")).strip()
    by_text = books.by_text.get(key_of(text))
    sharing = books.shared_numbers.get(invoice or text, set())
    if by_text is not None and by_text in sharing:
        return by_text
    if sharing:
        raise InputError(_("the number '%(value)s' matches invoices for two members", value=(invoice or text)[:40]))
    by_invoice = books.by_invoice.get(invoice)
    if text and by_text is None:
        # The column of the member may hold the number of an invoice instead.
        by_invoice = by_invoice or books.by_invoice.get(text)
        if by_invoice is None:
            raise InputError(_("no member has the code '%(value)s'", value=text[:40]))
    if invoice and by_invoice is None:
        raise InputError(_("there is no invoice '%(value)s'", value=invoice[:40]))
    if by_text is not None and by_invoice is not None and by_text != by_invoice:
        raise InputError(_("invoice %(invoice)s does not belong to member %(text)s", invoice=invoice, text=text))
    if by_text is not None:
        return by_text
    if by_invoice is not None:
        return by_invoice
    raise InputError(_("neither a member nor an invoice is named"))


def _read_day(cell: Cell, order: str, today: date) -> date:
    """Return the day of a payment. Refuse a missing one, and one in the future."""
    if cell == "":
        raise InputError(_("is missing"))
    day = cell if isinstance(cell, date) else read_day(cell, order)
    if day > today:
        raise InputError(_("%(day)s is in the future", day=day))
    return day


def _read_amount(row: Mapping[str, Cell], decimal: str, currency: str) -> int:
    """Return the signed minor units of a row. Refuse 0, and a currency other than that of the books."""
    text = str(row["amount"])
    figure = figure_of(text)
    stated = str(row.get("currency", "")).strip().upper() or None
    if stated is None and figure is not None:
        stated = figure.currency
    if not same_currency(stated, currency):
        raise InputError(
            _("the books are in %(currency)s, but the row is in %(stated)s", currency=currency, stated=stated)
        )
    if figure is None:
        raise InputError(_("'%(value)s' is not an amount", value=text[:40]))
    minor = minor_of(figure, decimal, currency, "") * (figure.sign or 1)
    if not minor:
        raise InputError(_("it is 0"))
    return minor
