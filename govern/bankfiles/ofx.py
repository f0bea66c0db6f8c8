"""OFX bank and card statements: SGML 1.x with or without closing tags, and XML 2.x. A tolerant reader of its own.

The direction of an amount is its sign. OFX has a closing balance (LEDGERBAL) and no opening one.
"""

import re
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from html import escape, unescape

from govern.bankfiles.headings import CELLS
from govern.bankfiles.model import BankFile, Detail, Draft, Entry
from govern.bankfiles.placeholders import real_reference
from govern.bankfiles.text import amount_of, declared_encoding, read_text, refuse, squeeze
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import day_of
from govern.tables.headings import key_of

_TOKEN = re.compile(r"<(/?)([A-Za-z][A-Za-z0-9._]*)\s*/?>([^<]*)")
_CDATA = re.compile(r"<!\[CDATA\[((?:(?!<!\[).)*?)\]\]>", re.DOTALL)
_DAY = re.compile(r"(\d{4})-?(\d{2})-?(\d{2})([T\d:. ]*)(\[[^\]]*\]?|Z|[+-]\d\d:?\d\d)?")
STATEMENTS = {"STMTRS", "CCSTMTRS"}
OTHERS = {
    "INVSTMTRS": _("an investment statement"),
    "LOANSTMTRS": _("a loan statement"),
    "AMRTSTMTRS": _("a loan statement"),
}
INSIDE = {"PAYEE", "BANKACCTTO", "CCACCTTO", "CURRENCY", "ORIGCURRENCY", "BANKACCTFROM", "CCACCTFROM", "LEDGERBAL"}
INSIDE |= {"AVAILBAL", "STATUS", "BAL"}


@dataclass(frozen=True, slots=True)
class _Correction:
    """The bank takes back the transaction ``wrong``; ``right`` is what it puts in its place, if anything."""

    draft: Draft
    wrong: str
    right: Entry | None
    place: str


@dataclass(slots=True)
class _Progress:
    """What was met so far: statements, the open one, the open transaction, the aggregate inside it."""

    currency: str | None
    drafts: list[Draft] = field(default_factory=list)
    draft: Draft | None = None
    values: dict[str, str] | None = None
    line: int = 0
    inside: str = ""
    pending: bool = False
    corrections: list[_Correction] = field(default_factory=list)
    others: list[str] = field(default_factory=list)
    messages: list[str] = field(default_factory=list)


def read_ofx(content: bytes, currency: str | None = None, country: str = "") -> BankFile:
    """Return the bank and card statements of an OFX file, in ``currency`` where they name none.

    InputError when there is none or it cannot be trusted.
    """
    text = read_text(content, country, _named_encoding(content))
    text = _CDATA.sub(lambda section: escape(section[1]), text)
    start = re.search(r"<OFX\b", text, re.IGNORECASE)
    if start is None:
        raise InputError(_("There is no <OFX> in the file."))
    if re.search(r"<!(DOCTYPE|ENTITY)", text, re.IGNORECASE):
        raise InputError(_("The file was rejected because it declares a document type, which OFX files do not."))
    progress = _Progress(currency)
    line = text.count("\n", 0, start.start()) + 1
    last = start.start()
    for token in _TOKEN.finditer(text, start.end()):
        line += text.count("\n", last, token.start())
        last = token.start()
        closes = token[1]
        name = token[2].upper()
        value = squeeze(unescape(token[3]))
        if closes:
            _close(progress, name)
        else:
            _open(progress, name, value, line)
    _end_transaction(progress)
    return _result(progress)


def _named_encoding(content: bytes) -> str:
    """Return the encoding that the XML declaration of a file names, or "".

    Banks write UTF-8, ASCII and the header of OFX 1 over whatever they save, so these say nothing.
    """
    declared = declared_encoding(content.lstrip(b"\xef\xbb\xbf \r\n")) or ""
    return "" if declared.lower().replace("-", "") in {"utf8", "usascii", "ascii"} else declared


def _open(progress: _Progress, name: str, value: str, line: int) -> None:
    """Follow an opening tag. SGML needs no closing tags, so whatever begins also ends the open transaction."""
    if name in STATEMENTS:
        _end_transaction(progress)
        progress.draft = Draft(currency=progress.currency)
        progress.inside = ""
        progress.pending = False
        progress.drafts.append(progress.draft)
    elif name in OTHERS:
        _end_transaction(progress)
        progress.draft = None
        progress.others.append(OTHERS[name])
    elif name in {"STMTTRN", "STMTTRNP"}:
        _end_transaction(progress)
        progress.values = {}
        progress.line = line
        progress.inside = ""
        progress.pending = name == "STMTTRNP"
    elif name in INSIDE and not value:
        if name in {"LEDGERBAL", "AVAILBAL"}:
            _end_transaction(progress)
        progress.inside = name
    elif value:
        _store_value(progress, name, value, line)


def _close(progress: _Progress, name: str) -> None:
    """Follow a closing tag, which ends the open transaction, statement or aggregate."""
    if name in {"STMTTRN", "STMTTRNP", "BANKTRANLIST", "BANKTRANLISTP"}:
        _end_transaction(progress)
    elif name in STATEMENTS | OTHERS.keys():
        _end_transaction(progress)
        progress.draft = None
    if name == progress.inside:
        progress.inside = ""


def _store_value(progress: _Progress, name: str, value: str, line: int) -> None:
    """Note a value for the open transaction, or else for the open statement."""
    draft = progress.draft
    if name == "MESSAGE":
        progress.messages.append(value)
    elif progress.values is not None:
        # An aggregate inside a transaction may reuse a name, such as NAME, so its values get a prefix.
        inner = progress.inside in {"PAYEE", "BANKACCTTO", "CCACCTTO", "CURRENCY", "ORIGCURRENCY"}
        key = f"{progress.inside}.{name}" if inner else name
        progress.values.setdefault(key, value)
    elif draft is not None:
        _store_in_statement(draft, progress.inside, name, value, line)


def _store_in_statement(draft: Draft, inside: str, name: str, value: str, line: int) -> None:
    """Take the currency, the account or the closing balance of a statement from one of its elements."""
    place = _("line %(line)s, element %(name)s", line=line, name=name)
    if name == "CURDEF":
        if not re.fullmatch(r"[A-Za-z]{3}", value):
            raise refuse(place, _("'%(value)s' is not a currency", value=value[:20]))
        draft.currency = value.upper()
    elif name == "ACCTID" and not draft.account:
        draft.account = value
    elif inside == "LEDGERBAL" and name == "BALAMT":
        draft.closing = _amount(value, draft.currency, place)
    elif inside == "LEDGERBAL" and name == "DTASOF" and not value.startswith("0000"):
        draft.closed_on = _day(value, place)
    elif name == "DTEND":
        # The entries can be trusted without it.
        with suppress(InputError):
            draft.listed_until = _day(value, place)


def _limit_to_period(draft: Draft) -> None:
    """End a statement on the earlier of DTEND and DTASOF: banks put the day of the download in either."""
    if draft.closed_on is None or draft.listed_until is None:
        return
    last_day = max([draft.listed_until, *(entry.date for entry in draft.entries)])
    # A balance dated the next morning is still that of the last day.
    if (draft.closed_on - last_day).days > 1:
        draft.warn(
            _(
                "The transactions end on %(last)s, but the balance is dated %(day)s. "
                "It may include later transactions.",
                last=last_day,
                day=draft.closed_on,
            )
        )
    draft.closed_on = min(draft.closed_on, last_day)


def _amount(value: str, currency: str | None, where: str) -> int:
    """Return signed minor units. A comma marks decimals as a dot does; of both, the last one does."""
    plain = value.replace(" ", "")
    if grouped := re.fullmatch(r"([+-]?\d{1,3}(?:([.,])\d{3})(?:\2\d{3})*)([.,])(\d+)", plain):
        whole, group_mark, decimal_mark, decimals = grouped.groups()
        if group_mark != decimal_mark:
            plain = f"{whole.replace(group_mark, '')}.{decimals}"
    return amount_of(plain, currency, where)


def _day(value: str, where: str) -> date:
    """Return the calendar day as it is written, whatever its time zone."""
    match = _DAY.fullmatch(value.strip())
    if match is None:
        raise refuse(where, _("'%(value)s' is not a date (yyyymmdd)", value=value[:40]))
    return day_of(int(match[1]), int(match[2]), int(match[3]), where)


def _end_transaction(progress: _Progress) -> None:
    """Add the transaction that is open, if any, to its statement."""
    values = progress.values
    progress.values = None
    draft = progress.draft
    if values is None or draft is None:
        return
    # Brazilian banks write each day's balance as a transaction. Beside a name, the memo is the payer's own text.
    label = values.get("NAME") or values.get("PAYEE.NAME") or values.get("MEMO", "")
    if key_of(label) in CELLS["totals"]:
        draft.warn(
            _(
                "line %(line)s: a balance or total given by the bank (%(total)s) is left out.",
                line=progress.line,
                total=label,
            )
        )
        return
    place = _("line %(line)s, element STMTTRN", line=progress.line)
    if "TRNAMT" not in values:
        raise refuse(place, _("the transaction has no amount (TRNAMT)"))
    minor = _amount(values["TRNAMT"], draft.currency, _("%(place)s, TRNAMT", place=place))
    if progress.pending:
        draft.warn(
            _("%(place)s: a transaction of %(minor)s is pending and left out.", place=place, minor=draft.said(minor))
        )
        return
    if "DTPOSTED" not in values:
        raise refuse(place, _("the transaction has no date (DTPOSTED)"))
    booked = _day(values["DTPOSTED"], _("%(place)s, DTPOSTED", place=place))
    valued = None
    # Banks fill a day that they do not know with zeros.
    if values.get("DTAVAIL", "").strip("0"):
        valued = _day(values["DTAVAIL"], _("%(place)s, DTAVAIL", place=place))
    detail = _detail(values, minor, draft.currency)
    words = " ".join(values.get(name, "") for name in ("NAME", "MEMO"))
    entry = Entry(
        date=booked,
        amount_minor=minor,
        details=(detail,),
        value_date=valued,
        reversal=bool(re.search(r"\b(returned|reversal|r(ü|ue)cklast)", words, re.IGNORECASE)),
        bank_reference=detail.bank_reference,
        place=place,
    )
    # Corrections are applied at the end, because the wrong transaction may come later in the file.
    wrong = values.get("CORRECTFITID")
    if wrong is None:
        draft.entries.append(entry)
    elif values.get("CORRECTACTION", "").upper() == "DELETE":
        progress.corrections.append(_Correction(draft=draft, wrong=wrong, right=None, place=place))
    else:
        draft.entries.append(entry)
        progress.corrections.append(_Correction(draft=draft, wrong=wrong, right=entry, place=place))


def _correct(correction: _Correction) -> None:
    """Take the wrong transaction out, wherever in the statement it stands. An earlier file may have brought it too."""
    draft = correction.draft
    wrong = correction.wrong
    draft.entries = [entry for entry in draft.entries if entry.bank_reference != wrong or entry is correction.right]
    draft.warn(
        _(
            "%(place)s: the bank has corrected or deleted its transaction %(number)s. "
            "If you imported that one before, mark it as not ours.",
            place=correction.place,
            number=wrong[:40],
        )
    )


def _detail(values: dict[str, str], minor: int, currency: str | None) -> Detail:
    """Return the payment of a transaction. Banks fill numbers that they do not have with placeholders."""
    name = values.get("NAME") or values.get("PAYEE.NAME", "")
    cheque = values.get("CHECKNUM", "")
    if not cheque.strip("0"):
        cheque = ""
    bank_reference = real_reference(values.get("FITID", ""))
    return Detail(
        amount_minor=minor,
        currency=currency,
        reference=values.get("MEMO") or values.get("REFNUM") or cheque or name,
        counterparty=name,
        account=values.get("BANKACCTTO.ACCTID") or values.get("CCACCTTO.ACCTID", ""),
        bank_reference=bank_reference,
    )


def _result(progress: _Progress) -> BankFile:
    """Return the statements with their corrections and warnings, or refuse a file that has none."""
    if not progress.drafts:
        if progress.others:
            raise InputError(_("The file contains %(value)s, not a bank or card statement.", value=progress.others[0]))
        remark = ""
        if progress.messages:
            remark = _(" The bank says: %(value)s", value=progress.messages[-1][:120])
        raise InputError(
            _("There is no bank or card statement in the file (no STMTRS, no CCSTMTRS).%(said)s", said=remark)
        )
    for correction in progress.corrections:
        _correct(correction)
    for draft in progress.drafts:
        _limit_to_period(draft)
        if draft.currency is None:
            draft.warn(
                _("The statement does not give a currency (CURDEF); its amounts are read with two decimal places.")
            )
        if draft.closing is None:
            draft.warn(_("The statement has no closing balance (LEDGERBAL)."))
        for other in dict.fromkeys(progress.others):
            draft.warn(_("The file also contains %(other)s, which is left out.", other=other))
    return BankFile("ofx", tuple(draft.finish() for draft in progress.drafts))
