"""OFX bank and card statements: SGML 1.x with or without closing tags, and XML 2.x. A tolerant reader of its own.

The direction of an amount is its sign. OFX has a closing balance (LEDGERBAL) and no opening one.
"""

import re
from dataclasses import dataclass, field
from datetime import date
from html import escape, unescape

from govern.bankfiles.model import BankFile, Detail, Draft, Entry
from govern.bankfiles.text import amount_of, declared_encoding, decode, refuse, squeeze
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import day_of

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
PLACEHOLDER_IDS = {"", "0", "N/A", "NONE"}


@dataclass(frozen=True, slots=True)
class _Correction:
    """The bank takes back the transaction ``wrong``; ``right`` is what it puts in its place, if anything."""

    draft: Draft
    wrong: str
    right: Entry | None
    place: str


@dataclass(slots=True)
class _Found:
    """What was met so far: statements, the open one, the open transaction, the aggregate inside it."""

    currency: str | None
    drafts: list[Draft] = field(default_factory=list)
    draft: Draft | None = None
    values: dict[str, str] | None = None
    line: int = 0
    inside: str = ""
    pending: bool = False
    corrections: list["_Correction"] = field(default_factory=list)
    others: list[str] = field(default_factory=list)
    messages: list[str] = field(default_factory=list)


def read_ofx(content: bytes, currency: str | None = None) -> BankFile:
    """The bank and card statements of an OFX file, in ``currency`` where they name none.

    InputError when there is none or it cannot be trusted.
    """
    text = _CDATA.sub(lambda found: escape(found[1]), _decode(content))
    start = re.search(r"<OFX\b[^>]*>", text, re.IGNORECASE)
    if start is None:
        raise InputError(_("There is no <OFX> in the file."))
    if re.search(r"<!(DOCTYPE|ENTITY)", text, re.IGNORECASE):
        raise InputError(_("The file declares a document type; an OFX file has none, so it is refused."))
    found = _Found(currency)
    line, last = text.count("\n", 0, start.start()) + 1, start.start()
    for token in _TOKEN.finditer(text, start.end()):
        line += text.count("\n", last, token.start())
        last = token.start()
        closes, name, value = token[1], token[2].upper(), squeeze(unescape(token[3]))
        if closes:
            _close(found, name)
        else:
            _open(found, name, value, line)
    _end_transaction(found)
    return _result(found)


def _decode(content: bytes) -> str:
    declared = declared_encoding(content.lstrip(b"\xef\xbb\xbf \r\n"))
    head = content[:600].decode("latin-1").upper()
    charset = re.search(r"CHARSET:\s*([A-Z0-9-]+)", head)
    named = re.search(r"ENCODING:\s*([A-Z0-9-]+)", head)
    if (declared or "").lower() in {"utf-8", "utf8"} or (named and named[1] in {"UTF-8", "UTF8"}):
        return decode(content)
    fallback = "latin-1" if charset and charset[1] in {"8859-1", "ISO-8859-1"} else "cp1252"
    if declared and declared.lower() not in {"us-ascii", "usascii", "ascii"}:
        try:
            return content.decode(declared)
        except (LookupError, UnicodeDecodeError):
            raise InputError(
                _("line 1: the file says its encoding is %(declared)s; its bytes do not follow it.", declared=declared)
            ) from None
    return decode(content, fallback)


def _open(found: _Found, name: str, value: str, line: int) -> None:
    if name in STATEMENTS:
        _end_transaction(found)
        found.draft, found.inside, found.pending = Draft(currency=found.currency), "", False
        found.drafts.append(found.draft)
    elif name in OTHERS:
        _end_transaction(found)
        found.draft = None
        found.others.append(OTHERS[name])
    elif name in {"STMTTRN", "STMTTRNP"}:
        _end_transaction(found)
        found.values, found.line, found.inside = {}, line, ""
        found.pending = name == "STMTTRNP"
    elif name in INSIDE and not value:
        if name in {"LEDGERBAL", "AVAILBAL"}:
            _end_transaction(found)
        found.inside = name
    elif value:
        _keep(found, name, value, line)


def _close(found: _Found, name: str) -> None:
    if name in {"STMTTRN", "STMTTRNP", "BANKTRANLIST", "BANKTRANLISTP"}:
        _end_transaction(found)
    elif name in STATEMENTS | OTHERS.keys():
        _end_transaction(found)
        found.draft = None
    if name == found.inside:
        found.inside = ""


def _keep(found: _Found, name: str, value: str, line: int) -> None:
    draft = found.draft
    if name == "MESSAGE":
        found.messages.append(value)
    elif found.values is not None:
        inner = found.inside in {"PAYEE", "BANKACCTTO", "CCACCTTO", "CURRENCY", "ORIGCURRENCY"}
        found.values.setdefault(f"{found.inside}.{name}" if inner else name, value)
    elif draft is not None:
        _keep_in_statement(draft, found.inside, name, value, line)


def _keep_in_statement(draft: Draft, inside: str, name: str, value: str, line: int) -> None:
    place = _("line %(line)s, element %(name)s", line=line, name=name)
    if name == "CURDEF":
        if not re.fullmatch(r"[A-Za-z]{3}", value):
            raise refuse(place, _("'%(value)s' is no currency", value=value[:20]))
        draft.currency = value.upper()
    elif name == "ACCTID" and not draft.account:
        draft.account = value
    elif inside == "LEDGERBAL" and name == "BALAMT":
        draft.closing = _amount(value, draft.currency, place)
    elif inside == "LEDGERBAL" and name == "DTASOF" and not value.startswith("0000"):
        draft.closed_on = _day(value, place)


def _amount(value: str, currency: str | None, where: str) -> int:
    """A comma is a decimal point, as a dot is; with both, the last one is."""
    plain = value.replace(" ", "")
    both = re.fullmatch(r"([+-]?\d{1,3}(?:([.,])\d{3})(?:\2\d{3})*)([.,])(\d+)", plain)
    if both and both[2] != both[3]:
        plain = f"{both[1].replace(both[2], '')}.{both[4]}"
    return amount_of(plain, currency, where)


def _day(value: str, where: str) -> date:
    """The calendar day as written, in the zone written with it."""
    found = _DAY.fullmatch(value.strip())
    if found is None:
        raise refuse(where, _("'%(value)s' is no date (yyyymmdd)", value=value[:40]))
    return day_of(int(found[1]), int(found[2]), int(found[3]), where)


def _end_transaction(found: _Found) -> None:
    values, draft, found.values = found.values, found.draft, None
    if values is None or draft is None:
        return
    place = _("line %(line)s, element STMTTRN", line=found.line)
    if "TRNAMT" not in values:
        raise refuse(place, _("the transaction has no amount (TRNAMT)"))
    minor = _amount(values["TRNAMT"], draft.currency, _("%(place)s, TRNAMT", place=place))
    if found.pending:
        draft.warn(
            _("%(place)s: a transaction of %(minor)s is pending and left out.", place=place, minor=draft.said(minor))
        )
        return
    if "DTPOSTED" not in values:
        raise refuse(place, _("the transaction has no date (DTPOSTED)"))
    available = values.get("DTAVAIL", "")
    detail = _detail(values, minor, draft.currency)
    words = " ".join(values.get(name, "") for name in ("NAME", "MEMO"))
    entry = Entry(
        _day(values["DTPOSTED"], _("%(place)s, DTPOSTED", place=place)),
        minor,
        (detail,),
        _day(available, _("%(place)s, DTAVAIL", place=place)) if available.strip("0") else None,
        reversal=bool(re.search(r"\b(returned|reversal|r(ü|ue)cklast)", words, re.IGNORECASE)),
        bank_reference=detail.bank_reference,
        place=place,
    )
    deletes = "CORRECTFITID" in values and values.get("CORRECTACTION", "").upper() == "DELETE"
    if not deletes:
        draft.entries.append(entry)
    if "CORRECTFITID" in values:
        found.corrections.append(_Correction(draft, values["CORRECTFITID"], None if deletes else entry, place))


def _correct(correction: _Correction) -> None:
    """Take the wrong transaction out, wherever in the statement it stands. An earlier file may have brought it too."""
    draft, wrong = correction.draft, correction.wrong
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
    name = values.get("NAME") or values.get("PAYEE.NAME", "")
    number = values.get("CHECKNUM", "")
    reference = values.get("MEMO") or values.get("REFNUM") or (number if number.strip("0") else "") or name
    return Detail(
        minor,
        currency,
        reference,
        name,
        values.get("BANKACCTTO.ACCTID") or values.get("CCACCTTO.ACCTID", ""),
        bank_reference="" if values.get("FITID", "").upper() in PLACEHOLDER_IDS else values["FITID"],
    )


def _result(found: _Found) -> BankFile:
    if not found.drafts:
        if found.others:
            raise InputError(_("The file holds %(value)s, no bank or card statement.", value=found.others[0]))
        said = _(" The bank says: %(value)s", value=found.messages[-1][:120]) if found.messages else ""
        raise InputError(
            _("There is no bank or card statement in the file (no STMTRS, no CCSTMTRS).%(said)s", said=said)
        )
    for correction in found.corrections:
        _correct(correction)
    for draft in found.drafts:
        if draft.currency is None:
            draft.warn(_("The statement names no currency (CURDEF); its amounts are read with two decimals."))
        if draft.closing is None:
            draft.warn(_("The statement has no closing balance (LEDGERBAL)."))
        for other in dict.fromkeys(found.others):
            draft.warn(_("The file also holds %(other)s, which is left out.", other=other))
    return BankFile("ofx", tuple(draft.finish() for draft in found.drafts))
