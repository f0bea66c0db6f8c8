"""ISO 20022 camt.053 (statement), camt.054 (debit/credit notification) and camt.052 (report of the running day).

Every version, by local names. Of a report only what is booked counts, which the bank does not change any more.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import date

from govern.bankfiles.camt_details import SIGNS, details_of
from govern.bankfiles.model import BankFile, Draft, Entry, chain_of
from govern.bankfiles.text import amount_of, refuse, squeeze
from govern.bankfiles.tree import Node, parse
from govern.kernel.messages import gettext as _
from govern.tables.days import day_of

STATEMENTS = {
    "BkToCstmrStmt": ("camt.053", "Stmt"),
    "BkToCstmrDbtCdtNtfctn": ("camt.054", "Ntfctn"),
    "BkToCstmrAcctRpt": ("camt.052", "Rpt"),
}
_OTHERS = {
    "CstmrPmtStsRpt": _("this is a pain.002 payment status report, no bank statement"),
    "CstmrCdtTrfInitn": _("this is a pain.001 payment order, no bank statement"),
    "CstmrDrctDbtInitn": _("this is a pain.008 direct debit order, no bank statement"),
}
BOOKED, NOT_BOOKED = {"BOOK"}, {"PDNG", "INFO", "FUTR"}
OPENING, CLOSING, INTERIM = ("OPBD", "PRCD"), ("CLBD",), "ITBD"
KNOWN_BALANCES = {*OPENING, *CLOSING, INTERIM}


def read_camt(content: bytes) -> BankFile:
    """The statements of a camt file; InputError when it is none or cannot be trusted."""
    root = parse(content)
    message, kind, item = _message(root)
    found = message.all(item)
    if not found:
        raise refuse(message.place, _("there is no %(item)s in it, so there is nothing to read", item=item))
    return BankFile(_full_name(message, kind), tuple(_statement(node).finish() for node in found))


def _message(root: Node) -> tuple[Node, str, str]:
    for name, (kind, item) in STATEMENTS.items():
        found = next(root.walk(name), None) or next(root.walk(f"{name}V01"), None)
        if found is not None:
            named = re.search(r"camt\.\d{3}", found.space)
            if named and named[0] != kind:
                raise refuse(
                    found.place,
                    _("the namespace says %(value)s, the element belongs to %(kind)s", value=named[0], kind=kind),
                )
            return found, kind, item
    for name, what in _OTHERS.items():
        found = next(root.walk(name), None) or next(root.walk(f"{name}V01"), None)
        if found is not None:
            raise refuse(found.place, what)
    raise refuse(root.place, _("this is no camt.053, camt.054 or camt.052 file"))


def _full_name(message: Node, kind: str) -> str:
    named = re.search(r"camt\.05[234]\.\d{3}\.\d{2}", message.space)
    return named[0] if named else kind


def _statement(node: Node) -> Draft:
    draft = Draft(account=account_of(node), number=node.words("Id"))
    entries = node.all("Ntry")
    draft.currency = _currency(node, entries)
    _balances(draft, node)
    if node.words("CpyDplctInd") in {"DUPL", "CODU"}:
        draft.warn(_("The bank marks this statement as a copy or duplicate."))
    foreign: dict[int, int] = {}
    for entry in entries:
        _read_entry(draft, entry, foreign)
    _settle(draft, foreign)
    _check_totals(draft, node)
    return draft


def account_of(node: Node) -> str:
    """The IBAN of the account, or its other number."""
    return (node.words("Acct", "Id", "IBAN") or node.words("Acct", "Id", "Othr", "Id")).replace(" ", "")


def _currency(node: Node, entries: list[Node]) -> str | None:
    stated = node.words("Acct", "Ccy")
    if stated:
        return stated
    for holder in [*(b for b in node.all("Bal") if _code(b) in KNOWN_BALANCES), *entries]:
        amount = holder.find("Amt")
        if amount is not None and amount.attributes.get("Ccy"):
            return amount.attributes["Ccy"]
    return None


def signed(node: Node, currency: str | None, unmarked: str = "") -> tuple[int, str | None]:
    """Signed minor units of ``Amt`` with ``CdtDbtInd`` under ``node``, and the currency the amount names.

    ``unmarked``: the mark to read where the bank gives none; without it that is refused.
    """
    amount = node.find("Amt")
    if amount is None:
        raise refuse(node.place, _("it has no amount (Amt)"))
    mark = node.find("CdtDbtInd")
    word = unmarked if mark is None else mark.text.strip()
    if word not in SIGNS:
        said = _("no CdtDbtInd") if mark is None else _("CdtDbtInd '%(value)s'", value=word[:20])
        raise refuse((mark or node).place, _("%(said)s; only CRDT and DBIT are known", said=said))
    own = amount.attributes.get("Ccy") or currency
    if amount.text.strip().startswith(("-", "+")):
        raise refuse(
            amount.place, _("'%(value)s' has a sign; CdtDbtInd says the direction", value=amount.text.strip()[:40])
        )
    return SIGNS[word] * amount_of(amount.text, own, amount.place), own


def _code(balance: Node) -> str:
    return balance.words("Tp", "CdOrPrtry", "Cd") or balance.words("Tp", "CdOrPrtry", "Prtry")


def _balances(draft: Draft, node: Node) -> None:
    found: dict[str, list[tuple[int, date | None]]] = {}
    for balance in node.all("Bal"):
        code = _code(balance)
        minor, own = signed(balance, draft.currency, unmarked="CRDT")
        if code not in KNOWN_BALANCES:
            continue
        if balance.find("CdtDbtInd") is None:
            draft.warn(
                _(
                    "%(place)s: %(code)s is marked neither credit nor debit; it is read as a credit.",
                    place=balance.place,
                    code=code,
                )
            )
        if own != draft.currency:
            draft.warn(
                _(
                    "%(code)s is in %(own)s, the account in %(currency)s: that balance is left out.",
                    code=code,
                    own=own,
                    currency=draft.currency,
                )
            )
            continue
        found.setdefault(code, []).append((minor, day_in(balance, "Dt")))
    interim = found.get(INTERIM, [])
    opening = next((found[code][0] for code in OPENING if code in found), None)
    closing = next((found[code][-1] for code in CLOSING if code in found), None)
    # A statement cut into pages carries the interim balance from one page to the next.
    if closing is None and opening is not None and interim:
        closing = interim[-1]
    elif opening is None and closing is not None and interim:
        opening = interim[0]
    draft.opening = opening[0] if opening else None
    if closing:
        draft.closing, draft.closed_on = closing


def day_in(node: Node, name: str) -> date | None:
    """The day of a date choice (Dt or DtTm) under ``name``, in the zone the bank wrote it in."""
    holder = node.find(name)
    if holder is None:
        return None
    leaf = holder.find("Dt") or holder.find("DtTm") or holder
    text = leaf.text.strip()
    if not text:
        return None
    found = re.match(r"(\d{4})-(\d{2})-(\d{2})(?=$|[TZ+ -])", text)
    if found is None:
        raise refuse(leaf.place, _("'%(value)s' is no date", value=text[:40]))
    return day_of(int(found[1]), int(found[2]), int(found[3]), leaf.place)


def _read_entry(draft: Draft, node: Node, foreign: dict[int, int]) -> None:
    minor, own = signed(node, draft.currency)
    status = node.words("Sts", "Cd") or node.words("Sts") or node.words("Sts", "Prtry")
    booked, valued = day_in(node, "BookgDt"), day_in(node, "ValDt")
    if status in NOT_BOOKED:
        draft.warn(
            _(
                "%(place)s: an entry of %(minor)s is not booked yet (%(status)s) and left out.",
                place=node.place,
                minor=draft.said(minor),
                status=status,
            )
        )
        return
    if status not in BOOKED:
        if status:
            raise refuse(node.place, _("the status '%(value)s' is none of BOOK, PDNG, INFO, FUTR", value=status[:20]))
        draft.warn(_("%(place)s: the entry has no status; it is read as booked.", place=node.place))
    day = booked or valued or _day_of_statement(draft, node)
    if own != draft.currency:
        draft.warn(
            _(
                "%(place)s: the entry is in %(own)s, the account in %(currency)s.",
                place=node.place,
                own=own,
                currency=draft.currency,
            )
        )
        foreign[len(draft.entries)] = _stated_in_the_account(draft, node, minor)
    reversal = node.words("RvslInd") in {"true", "1"}
    entry = Entry(
        date=day,
        amount_minor=minor,
        details=details_of(draft, node, minor, own, reversal=reversal),
        value_date=valued,
        reversal=reversal or _is_return(node),
        bank_reference=squeeze(node.words("AcctSvcrRef")),
        place=node.place,
    )
    draft.entries.append(entry)


def _stated_in_the_account(draft: Draft, node: Node, minor: int) -> int:
    """What the bank states beside an entry in another currency as its amount in the account's; else the entry's."""
    for holder in (node.all("AmtDtls"), list(node.walk("TxDtls"))):
        stated = [
            amount_of(amount.text, draft.currency, amount.place)
            for details in holder
            if (amount := _amount_in(details, draft.currency)) is not None
        ]
        if stated and len(stated) == len(holder):
            return sum(stated) if minor > 0 else -sum(stated)
    return minor


def _settle(draft: Draft, foreign: Mapping[int, int]) -> None:
    """An entry in another currency counts with its own figures, as banks book it, unless the balances follow only with
    what is stated in the account's."""
    other = [
        replace(entry, amount_minor=foreign.get(index, entry.amount_minor)) for index, entry in enumerate(draft.entries)
    ]
    if chain_of(draft.opening, draft.entries, draft.closing) is False and chain_of(draft.opening, other, draft.closing):
        draft.entries = other
    # Where neither fits, nobody can say whether the balances chain.
    draft.chainable = not foreign or chain_of(draft.opening, draft.entries, draft.closing) is True


def _amount_in(node: Node, currency: str | None) -> Node | None:
    return next((amount for amount in node.walk("Amt") if amount.attributes.get("Ccy") == currency), None)


def _day_of_statement(draft: Draft, node: Node) -> date:
    """The bank named no day: the end of the period, or when the file was made, with a warning."""
    statement = node.parent
    while statement is not None:
        for path in (("FrToDt", "ToDtTm"), ("CreDtTm",), ("GrpHdr", "CreDtTm")):
            holder = statement.find(*path[:-1])
            day = day_in(holder, path[-1]) if holder is not None else None
            if day is not None:
                draft.warn(
                    _(
                        "%(place)s: the entry has no date; the day of the statement, %(day)s, is taken.",
                        place=node.place,
                        day=day,
                    )
                )
                return day
        statement = statement.parent
    raise refuse(node.place, _("the entry has no booking date"))


def _is_return(node: Node) -> bool:
    """A returned payment: the bank states a return reason, or its transaction code says so (RRTN, UPDD)."""
    if any(transaction.find("RtrInf") for transaction in node.walk("TxDtls")):
        return True
    families = {leaf.text.strip() for code in node.walk("BkTxCd") for leaf in code.walk("SubFmlyCd")}
    return bool(families & {"RRTN", "RRCT", "RPCR", "PRDD", "UPDD"})


def _check_totals(draft: Draft, node: Node) -> None:
    """What the bank says it booked, beside what was read."""
    summary = node.find("TxsSummry")
    if summary is None:
        return
    booked = {1: [e.amount_minor for e in draft.entries if e.amount_minor > 0]}
    booked[-1] = [-e.amount_minor for e in draft.entries if e.amount_minor < 0]
    for name, sign in (("TtlCdtNtries", 1), ("TtlDbtNtries", -1)):
        total = summary.find(name)
        if total is None:
            continue
        count, text = total.words("NbOfNtries"), total.words("Sum")
        if count and count != str(len(booked[sign])):
            draft.warn(
                _(
                    "%(place)s: the bank counts %(value)s entries, %(value2)s were read.",
                    place=total.place,
                    value=count[:20],
                    value2=len(booked[sign]),
                )
            )
        if text and amount_of(text, draft.currency, total.place) != sum(booked[sign]):
            draft.warn(
                _(
                    "%(place)s: the bank's sum is %(value)s, the entries read sum to %(value2)s.",
                    place=total.place,
                    value=text[:30],
                    value2=draft.said(sum(booked[sign])),
                )
            )
