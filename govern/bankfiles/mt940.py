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
from govern.bankfiles.placeholders import real_reference
from govern.bankfiles.text import amount_of, bank_day, find_iban, is_iban, read_text, refuse, squeeze
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import full_year

TAGS = {
    *("13", "13D", "20", "21", "25", "25P", "28", "28C", "34F", "60F", "60M", "61"),
    *("62F", "62M", "64", "65", "86", "90C", "90D", "NS", "05", "12", "09"),
}
OPENING = {"60F", "60M"}
CLOSING = {"62F", "62M"}
_FRAME = re.compile(rb"\x01(?=\{1:|:20:|\r\n)|(?<=[}\n-])\x03")
"""The control bytes that SWIFT puts around a message. They are no text."""
_TAG = re.compile(r"\s{0,3}:(\d{2}[A-Z]?|NS):")
_END = re.compile(r"-\}?(\{.*)?|-[A-Z]{3}|\}")
_BALANCE = re.compile(r"\s*([CD])(\d{2})(\d{2})(\d{2})([A-Z]{3})?\s*([\d.,]+)\s*")
_LINE = re.compile(
    r"\s*(\d{2})(\d{2})(\d{2})(\d{4}|\s{4})?\s?(RC|RD|EC|ED|C|D|c|d)([A-Z])?\s?([\d.,]++)([A-Z][A-Z0-9]{3}|[A-Z]{3}(?=\W|$))?(.*)"
)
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


def read_mt940(content: bytes, currency: str | None = None, country: str = "") -> BankFile:
    """Return the statements of an MT940 file, in ``currency`` where they name none. Refuse it at a faulty line."""
    text = read_text(_FRAME.sub(b"", content), country)
    drafts = []
    for message in _messages(_fields(text)):
        draft = _read(message, currency)
        if draft is not None:
            drafts.append(draft)
    if not drafts:
        raise InputError(_("There is no MT940 statement in the file: no opening balance (:60F:) and no entry."))
    _compare_pages(drafts)
    return BankFile("mt940", tuple(draft.finish() for draft in drafts))


def _fields(text: str) -> Iterator[Field]:
    """Yield each tagged field with the lines that continue it."""
    current: Field | None = None
    # Some old programs write @@ where a line ends.
    for number, raw in enumerate(re.split(r"\r\n|\n|\r|@@(?=:\d\d)", text), 1):
        # The envelope: {1:...}{2:...}{4: before the first field, -} after the last.
        line = re.sub(r"^\s*(?:\{[1-35]:.*?)?\{4:\s*", "", raw)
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
    """Yield the fields of each statement."""
    message: list[Field] = []
    seen: set[str] = set()
    for item in fields:
        tag = "60" if item.tag in OPENING else item.tag
        if _begins_statement(tag, seen):
            yield message
            message = []
            seen = set()
        message.append(item)
        seen.add(tag)
    if message:
        yield message


def _begins_statement(tag: str, seen: set[str]) -> bool:
    """Return whether a field begins the next statement, after the tags ``seen`` in the present one."""
    if tag == "20":
        # A related reference (:21:) or a bank's note (:NS:) alone is no statement yet.
        return bool(seen - {"21", "NS"})
    if tag in {"25", "60"}:
        # Some banks leave out :20:. A second account or opening balance, or one after the closing, then shows it.
        return tag in seen or bool(seen & CLOSING)
    return False


def _read(message: list[Field], currency: str | None) -> Draft | None:
    """Return the statement in a message, or None for one without balances and entries."""
    tags = {item.tag for item in message}
    if not tags & {*OPENING, *CLOSING, "61"}:
        return None
    # An MT942 has a floor limit (:34F:) or a time (:13D:), and no balances.
    if not tags & (OPENING | CLOSING) and tags & {"34F", "13D"}:
        raise refuse(message[0].place, _("this is an MT942 intraday report. Ask the bank for MT940"))
    draft = Draft()
    _read_head(draft, message)
    draft.currency = draft.currency or currency
    if draft.currency is None:
        draft.warn(_("The statement does not give a currency; its amounts are read with two decimal places."))
    for item, information in _lines(message):
        _add(draft, item, information)
    if draft.closing is None:
        draft.warn(_("The statement has no closing balance (:62F:)."))
    if draft.opening is None:
        draft.warn(_("The statement has no opening balance (:60F:)."))
    return draft


def _lines(message: list[Field]) -> Iterator[tuple[Field, Field | None]]:
    """Yield each statement line (:61:) with the information (:86:) that follows it, if any."""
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
    """Set the account, the number, the currency and the balances of a statement."""
    for item in message:
        if item.tag in {"25", "25P"} and not draft.account:
            draft.account = _account(item.text)
        elif item.tag in {"28", "28C"}:
            draft.number = item.text.strip()
        elif item.tag in OPENING and draft.opening is None:
            draft.opening, currency, draft.opened_on = _balance(draft, item)
            draft.currency = draft.currency or currency
    for item in message:
        if item.tag in CLOSING:
            draft.closing, currency, draft.closed_on = _balance(draft, item)
            if draft.currency not in {None, currency}:
                raise refuse(
                    item.place,
                    _(
                        "the closing balance is in %(currency)s, but the opening balance is in %(currency2)s",
                        currency=currency,
                        currency2=draft.currency,
                    ),
                )
            draft.currency = currency


def _account(text: str) -> str:
    """Return the account as the bank writes it; an IBAN without the bank code before it or the currency behind it."""
    plain = text.strip()
    without_currency = re.sub(r"[ /]?[A-Z]{3}$", "", plain)
    candidates = [plain, without_currency]
    candidates += [candidate.split("/")[-1] for candidate in candidates]
    for candidate in candidates:
        squeezed = candidate.replace(" ", "")
        if is_iban(squeezed):
            return squeezed
    return plain


def _balance(draft: Draft, item: Field) -> tuple[int, str, date]:
    """Return the signed amount, the currency and the day of a balance."""
    found = _BALANCE.fullmatch(item.text)
    if found is None:
        raise refuse(
            item.place,
            _("'%(value)s' is not a balance (C or D, yymmdd, currency, amount)", value=item.text.strip()[:40]),
        )
    mark, year, month, day, stated, amount = found.groups()
    currency = stated or draft.currency
    if currency is None:
        raise refuse(item.place, _("the balance does not state a currency"))
    if not stated:
        draft.warn(
            _(
                "%(place)s: the balance does not state a currency; %(currency)s is assumed.",
                place=item.place,
                currency=currency,
            )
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


def _add(draft: Draft, item: Field, field_86: Field | None) -> None:
    """Add the entry of a statement line (:61:), with the information (:86:) that follows it."""
    text, *more = item.lines
    match = _LINE.fullmatch(text.replace("\t", " "))
    if match is None and more:
        # Some savings banks break the line before the amount.
        match = _LINE.fullmatch(text + more.pop(0))
    if match is None:
        raise refuse(
            item.place, _("'%(value)s' is not a statement line (yymmdd, C or D, amount, code)", value=text.strip()[:40])
        )
    year, month, day, entered, mark, _funds, amount, code, references = match.groups(default="")
    mark = mark.upper()
    minor = SIGNS[mark] * amount_of(amount, draft.currency, item.place)
    if mark in {"EC", "ED"}:
        draft.warn(
            _(
                "%(place)s: an expected entry of %(minor)s has not been booked yet and is left out.",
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
    booked = _booked_on(valued, entered.strip(), item.place) or valued
    information = information_of(field_86.lines if field_86 else [])
    detail = _detail(minor, draft.currency, information, references, squeeze(" ".join(more)))
    # RC and RD reverse a credit or a debit. RTI and RET, behind the code's first letter, are returned items.
    returned = mark.startswith("R") or code[1:] in {"RTI", "RET"} or information.returned
    entry = Entry(
        date=booked,
        amount_minor=minor,
        details=split_charges(detail, information),
        value_date=valued,
        reversal=returned,
        bank_reference=detail.bank_reference,
        place=item.place,
    )
    draft.entries.append(entry)


def _booked_on(valued: date, entered: str, place: str) -> date | None:
    """Return the booking day, which is written as MMDD without a year; or None where the line has none."""
    if not entered:
        return None
    month = int(entered[:2])
    day = int(entered[2:])
    # Around New Year it lies in another year than the value day, so the nearest of three is taken.
    candidates = []
    for year in (valued.year - 1, valued.year, valued.year + 1):
        try:
            candidate, _clamped = bank_day(year, month, day, place)
        except InputError:
            continue
        candidates.append(candidate)
    if not candidates:
        raise refuse(place, _("the booking date '%(entered)s' (mmdd) is not a valid date", entered=entered))
    return min(candidates, key=lambda candidate: abs(candidate - valued))


def _detail(minor: int, currency: str | None, information: Information, references: str, supplementary: str) -> Detail:
    """Return the payment of a statement line. What field :86: does not say is taken from the line itself.

    ``references`` is "the customer's//the bank's", and ``supplementary`` the text on the line below.
    """
    customer_reference, _mark, bank_reference = map(str.strip, references.partition("//"))
    customer_reference = real_reference(customer_reference)
    bank_reference = real_reference(bank_reference)
    if is_iban(customer_reference):
        # Some banks put the other side's account in the place of the reference, and its name on the line below.
        account = information.account or customer_reference
        name = information.name or supplementary
        end_to_end = information.end_to_end
    else:
        account = information.account or find_iban(supplementary)
        name = information.name
        end_to_end = information.end_to_end or customer_reference
    reference = information.reference or squeeze(information.text)
    if not reference:
        words = "" if is_iban(supplementary) else supplementary
        reference = squeeze(f"{words} {customer_reference}")
    return Detail(
        amount_minor=minor,
        currency=currency,
        reference=reference,
        counterparty=name,
        account=account,
        end_to_end_id=end_to_end,
        bank_reference=bank_reference,
        mandate=information.mandate,
    )


def _compare_pages(drafts: list[Draft]) -> None:
    """Warn of a statement that does not open with the closing balance of the one before it in the file."""
    last: dict[tuple[str, str | None], Draft] = {}
    for draft in drafts:
        before = last.get((draft.account, draft.currency))
        if before and before.closing is not None and draft.opening is not None and before.closing != draft.opening:
            opening = draft.said(draft.opening)
            closing = draft.said(before.closing)
            draft.warn(
                _(
                    "Its opening balance is %(opening)s, but the previous closing balance was %(closing)s.",
                    opening=opening,
                    closing=closing,
                )
            )
        last[draft.account, draft.currency] = draft
