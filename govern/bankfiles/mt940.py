"""SWIFT MT940 statements as banks really write them: with and without envelope, several to a file, in pages.

Written from the format (SWIFT user handbook, MT940; German Banking Industry, annex 3) for exactness: amounts stay
integers, and a line that does not follow the form refuses the file.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from govern.bankfiles.model import BankFile, Detail, Draft, Entry
from govern.bankfiles.mt940_details import Information, information_of, split_charges
from govern.bankfiles.text import amount_of, bank_day, decode, find_iban, is_iban, refuse, squeeze
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import full_year

TAGS = {
    *("13", "13D", "20", "21", "25", "25P", "28", "28C", "34F", "60F", "60M", "61"),
    *("62F", "62M", "64", "65", "86", "90C", "90D", "NS", "05", "12", "09"),
}
OPENING, CLOSING = {"60F", "60M"}, {"62F", "62M"}
_TAG = re.compile(r"\s{0,3}:(\d{2}[A-Z]?|NS):")
_END = re.compile(r"-\}?(\{.*)?|-[A-Z]{3}|\}")
_BALANCE = re.compile(r"\s*([CD])(\d{2})(\d{2})(\d{2})([A-Z]{3})?\s*([\d.,]+)\s*")
_LINE = re.compile(
    r"\s*(\d{2})(\d{2})(\d{2})(\d{4}|\s{4})?\s?(RC|RD|EC|ED|C|D|c|d)([A-Z])?\s?([\d.,]+)([A-Z][A-Z0-9]{3}|[A-Z]{3}(?=\W|$))?(.*)"
)
_NO_REFERENCE = {"", "NONREF", "NOREF", "KREF+", "NOTPROVIDED", "EREF"}
SIGNS = {"C": 1, "D": -1, "RC": -1, "RD": 1, "EC": 1, "ED": -1}


@dataclass(slots=True)
class Field:
    """A tagged field with the lines that continue it."""

    tag: str
    line: int
    lines: list[str]

    @property
    def place(self) -> str:
        return _("line %(line)s, field :%(tag)s:", line=self.line, tag=self.tag)

    @property
    def text(self) -> str:
        return self.lines[0]


def read_mt940(content: bytes, currency: str | None = None) -> BankFile:
    """The statements of an MT940 file, in ``currency`` where they name none; InputError with the line at fault."""
    drafts = [
        draft for message in _messages(_fields(decode(content))) if (draft := _read(message, currency)) is not None
    ]
    if not drafts:
        raise InputError(_("There is no MT940 statement in the file: no opening balance (:60F:) and no entry."))
    _compare_pages(drafts)
    return BankFile("mt940", tuple(draft.finish() for draft in drafts))


def _fields(text: str) -> Iterator[Field]:
    current: Field | None = None
    # Some old programs write @@ where a line ends.
    for number, raw in enumerate(re.split(r"\r\n|\n|\r|@@(?=:\d\d)", text), 1):
        # The envelope: {1:...}{2:...}{4: before the first field, -} after the last.
        line = re.sub(r"^\s*(\{[1-35]:[^}]*\}*\s*)*\{4:\s*", "", raw)
        found = _TAG.match(line)
        if found and found[1] in TAGS:
            if current:
                yield current
            current = Field(found[1], number, [line[found.end() :]])
        elif _END.fullmatch(line.strip()) or re.match(r"\s*\{[1-5]:", line):
            if current:
                yield current
            current = None
        elif current:
            current.lines.append(line)
    if current:
        yield current


def _messages(fields: Iterator[Field]) -> Iterator[list[Field]]:
    """Fields by statement: each begins with :20:, or where a second opening balance or account follows."""
    message: list[Field] = []
    seen: set[str] = set()
    for item in fields:
        tag = "60" if item.tag in OPENING else item.tag
        begins = tag == "20" or (tag in {"25", "60"} and (tag in seen or seen & CLOSING))
        if (begins and seen - {"20", "21", "NS"}) or (tag == "20" and "20" in seen):
            yield message
            message, seen = [], set()
        message.append(item)
        seen.add(tag)
    if message:
        yield message


def _read(message: list[Field], currency: str | None) -> Draft | None:
    tags = {item.tag for item in message}
    if not tags & {*OPENING, *CLOSING, "61"}:
        return None
    if not tags & (OPENING | CLOSING) and tags & {"34F", "13D"}:
        raise refuse(message[0].place, _("this is an MT942 report of the running day. Ask the bank for MT940"))
    draft = Draft()
    _read_head(draft, message)
    draft.currency = draft.currency or currency
    if draft.currency is None:
        draft.warn(_("The statement names no currency; its amounts are read with two decimals."))
    for item, information in _lines(message):
        _add(draft, item, information)
    if draft.closing is None:
        draft.warn(_("The statement has no closing balance (:62F:)."))
    if draft.opening is None:
        draft.warn(_("The statement has no opening balance (:60F:)."))
    return draft


def _lines(message: list[Field]) -> Iterator[tuple[Field, Field | None]]:
    """Each statement line with the information that follows it before the next line or the closing balance."""
    entry: Field | None = None
    for item in message:
        if item.tag in {"61", *CLOSING}:
            if entry:
                yield entry, None
            entry = item if item.tag == "61" else None
        elif item.tag == "86" and entry:
            yield entry, item
            entry = None
    if entry:
        yield entry, None


def _read_head(draft: Draft, message: list[Field]) -> None:
    for item in message:
        if item.tag in {"25", "25P"} and not draft.account:
            draft.account = _account(item.text)
        elif item.tag in {"28", "28C"}:
            draft.number = item.text.strip()
        elif item.tag in OPENING and draft.opening is None:
            draft.opening, currency, _day = _balance(draft, item)
            draft.currency = draft.currency or currency
    for item in message:
        if item.tag in CLOSING:
            draft.closing, currency, draft.closed_on = _balance(draft, item)
            if draft.currency not in {None, currency}:
                raise refuse(
                    item.place,
                    _(
                        "the closing balance is in %(currency)s, the opening one in %(currency2)s",
                        currency=currency,
                        currency2=draft.currency,
                    ),
                )
            draft.currency = currency


def _account(text: str) -> str:
    """The account as the bank writes it; an IBAN without what stands around it."""
    plain = text.strip()
    without_currency = re.sub(r"[ /]?[A-Z]{3}$", "", plain)
    for candidate in (plain, without_currency, plain.rpartition("/")[2], without_currency.rpartition("/")[2]):
        squeezed = candidate.replace(" ", "")
        if is_iban(squeezed):
            return squeezed
    return plain


def _balance(draft: Draft, item: Field) -> tuple[int, str, date]:
    found = _BALANCE.fullmatch(item.text)
    if found is None:
        raise refuse(
            item.place, _("'%(value)s' is no balance (C or D, yymmdd, currency, amount)", value=item.text.strip()[:40])
        )
    mark, year, month, day, stated, amount = found.groups()
    currency = stated or draft.currency
    if currency is None:
        raise refuse(item.place, _("the balance names no currency"))
    if not stated:
        draft.warn(
            _("%(place)s: the balance names no currency; %(currency)s is taken.", place=item.place, currency=currency)
        )
    on, clamped = bank_day(full_year(int(year)), int(month), int(day), item.place)
    if clamped:
        draft.warn(
            _(
                "%(place)s: day %(day)s of month %(month)s is read as %(on)s.",
                place=item.place,
                day=int(day),
                month=int(month),
                on=on,
            )
        )
    return SIGNS[mark] * amount_of(amount, currency, item.place), currency, on


def _add(draft: Draft, item: Field, information: Field | None) -> None:
    text, more = item.text, item.lines[1:]
    found = _LINE.fullmatch(text.replace("\t", " "))
    if found is None and more:
        # Some savings banks break the line before the amount.
        found, more = _LINE.fullmatch(f"{text}{more[0]}"), more[1:]
    if found is None:
        raise refuse(
            item.place, _("'%(value)s' is no statement line (yymmdd, C or D, amount, code)", value=text.strip()[:40])
        )
    year, month, day, entered, mark, _funds, amount, code, rest = found.groups()
    mark = mark.upper()
    minor = SIGNS[mark] * amount_of(amount, draft.currency, item.place)
    if mark in {"EC", "ED"}:
        draft.warn(
            _(
                "%(place)s: an expected entry of %(minor)s is not booked yet and left out.",
                place=item.place,
                minor=draft.said(minor),
            )
        )
        return
    valued, clamped = bank_day(full_year(int(year)), int(month), int(day), item.place)
    if clamped:
        draft.warn(
            _(
                "%(place)s: day %(day)s of month %(month)s is read as %(valued)s.",
                place=item.place,
                day=int(day),
                month=int(month),
                valued=valued,
            )
        )
    booked = _booked_on(valued, (entered or "").strip(), item.place) or valued
    told = information_of(information.lines if information else [])
    detail = _detail(minor, draft.currency, told, rest, squeeze(" ".join(more)))
    returned = mark.startswith("R") or (code or "")[1:] in {"RTI", "RET"} or told.returned
    parts = split_charges(detail, told)
    draft.entries.append(Entry(booked, minor, parts, valued, returned, detail.bank_reference, item.place))


def _booked_on(valued: date, entered: str, place: str) -> date | None:
    """The booking day of MMDD: in the year that brings it next to the value day."""
    if not entered:
        return None
    month, day = int(entered[:2]), int(entered[2:])
    candidates = []
    for year in (valued.year - 1, valued.year, valued.year + 1):
        try:
            candidates.append(bank_day(year, month, day, place)[0])
        except InputError:
            continue
    if not candidates:
        raise refuse(place, _("the booking day '%(entered)s' (mmdd) is no day of the calendar", entered=entered))
    return min(candidates, key=lambda found: abs(found - valued))


def _detail(minor: int, currency: str | None, told: Information, references: str, supplementary: str) -> Detail:
    customer, _mark, bank = map(str.strip, references.partition("//"))
    account = told.account or (customer if is_iban(customer) else find_iban(supplementary))
    name = told.name or (supplementary if is_iban(customer) else "")
    reference = told.reference or squeeze(told.text)
    if not reference:
        words = ("" if is_iban(supplementary) else supplementary, "" if customer.upper() in _NO_REFERENCE else customer)
        reference = squeeze(" ".join(words))
    end_to_end = told.end_to_end or ("" if customer.upper() in _NO_REFERENCE or is_iban(customer) else customer)
    return Detail(
        minor,
        currency,
        reference,
        name,
        account,
        end_to_end,
        "" if bank.upper() in _NO_REFERENCE else bank,
        told.mandate,
    )


def _compare_pages(drafts: list[Draft]) -> None:
    """Statements of one account that follow each other in the file should take up the balance of the one before."""
    last: dict[tuple[str, str | None], Draft] = {}
    for draft in drafts:
        before = last.get((draft.account, draft.currency))
        if before and before.closing is not None and draft.opening is not None and before.closing != draft.opening:
            opening, closing = draft.said(draft.opening), draft.said(before.closing)
            draft.warn(
                _(
                    "It opens with %(opening)s, the one before it closed with %(closing)s.",
                    opening=opening,
                    closing=closing,
                )
            )
        last[draft.account, draft.currency] = draft
