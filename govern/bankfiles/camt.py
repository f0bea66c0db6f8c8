"""ISO 20022 camt.053 (statement), camt.054 (debit/credit notification) and camt.052 (report of the running day).

Every version, by local names. Of a report only what is booked counts, which the bank does not change any more.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import NamedTuple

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
    "CstmrPmtStsRpt": _("this is a pain.002 payment status report, not a bank statement"),
    "CstmrCdtTrfInitn": _("this is a pain.001 payment order, not a bank statement"),
    "CstmrDrctDbtInitn": _("this is a pain.008 direct debit order, not a bank statement"),
}
BOOKED = {"BOOK"}
NOT_BOOKED = {"PDNG", "INFO", "FUTR"}
OPENING = ("OPBD", "PRCD")
CLOSING = ("CLBD",)
INTERIM = "ITBD"
KNOWN_BALANCES = {*OPENING, *CLOSING, INTERIM}


def read_camt(content: bytes) -> BankFile:
    """Return the statements of a camt file. Raise InputError when it is none or cannot be trusted."""
    root = parse(content)
    message, kind, item = _message(root)
    found = message.all(item)
    if not found:
        raise refuse(message.place, _("there is no %(item)s in it, so there is nothing to read", item=item))
    return BankFile(_full_name(message, kind), tuple(_statement(node).finish() for node in found))


def _message(root: Node) -> tuple[Node, str, str]:
    """Return the message in a file, its kind, and what its statements are called. Refuse any other message."""
    for name, (kind, item) in STATEMENTS.items():
        message = _find_message(root, name)
        if message is None:
            continue
        named = re.search(r"camt\.\d{3}", message.space)
        if named and named[0] != kind:
            raise refuse(
                message.place,
                _("the namespace says %(value)s, but the element belongs to %(kind)s", value=named[0], kind=kind),
            )
        return message, kind, item
    for name, what in _OTHERS.items():
        if message := _find_message(root, name):
            raise refuse(message.place, what)
    raise refuse(root.place, _("this is not a camt.053, camt.054 or camt.052 file"))


def _find_message(root: Node, name: str) -> Node | None:
    # The first version of each message has its number in the name of the element.
    return next(root.walk(name), None) or next(root.walk(f"{name}V01"), None)


def _full_name(message: Node, kind: str) -> str:
    named = re.search(r"camt\.05[234]\.\d{3}\.\d{2}", message.space)
    return named[0] if named else kind


def _statement(node: Node) -> Draft:
    """Read one statement: its account, its balances and its booked entries."""
    draft = Draft(account=account_of(node), number=node.words("Id"))
    entries = node.all("Ntry")
    draft.currency = _currency(node, entries)
    _balances(draft, node)
    if node.words("CpyDplctInd") in {"DUPL", "CODU"}:
        draft.warn(_("The bank marks this statement as a copy or duplicate."))
    foreign: dict[int, int] = {}
    for entry in entries:
        _read_entry(draft, entry, foreign)
    _choose_foreign_amounts(draft, foreign)
    _check_totals(draft, node)
    return draft


def account_of(node: Node) -> str:
    """Return the IBAN of the account, or its other number."""
    return (node.words("Acct", "Id", "IBAN") or node.words("Acct", "Id", "Othr", "Id")).replace(" ", "")


def _currency(node: Node, entries: list[Node]) -> str | None:
    """Return the currency of the account or, where the bank does not state it, that of the first amount."""
    stated = node.words("Acct", "Ccy")
    if stated:
        return stated
    balances = [balance for balance in node.all("Bal") if _code(balance) in KNOWN_BALANCES]
    for holder in [*balances, *entries]:
        amount = holder.find("Amt")
        if amount is not None and amount.attributes.get("Ccy"):
            return amount.attributes["Ccy"]
    return None


def signed(node: Node, currency: str | None, unmarked: str = "") -> tuple[int, str | None]:
    """Return the signed minor units of ``Amt`` with ``CdtDbtInd`` under a node, and the currency of that amount.

    ``unmarked`` is the mark to read where the bank gives none; without it such an amount is refused.
    """
    amount = node.find("Amt")
    if amount is None:
        raise refuse(node.place, _("it has no amount (Amt)"))
    mark = node.find("CdtDbtInd")
    word = unmarked if mark is None else mark.text.strip()
    if word not in SIGNS:
        if mark is None:
            fault = _("no CdtDbtInd")
        else:
            fault = _("CdtDbtInd '%(value)s'", value=word[:20])
        raise refuse((mark or node).place, _("%(said)s; only CRDT and DBIT are recognised", said=fault))
    own_currency = amount.attributes.get("Ccy") or currency
    # A debit with a minus could mean either direction.
    if amount.text.strip().startswith(("-", "+")):
        raise refuse(
            amount.place, _("'%(value)s' has a sign; CdtDbtInd gives the direction", value=amount.text.strip()[:40])
        )
    return SIGNS[word] * amount_of(amount.text, own_currency, amount.place), own_currency


class _Balance(NamedTuple):
    minor: int
    day: date | None


def _code(balance: Node) -> str:
    return balance.words("Tp", "CdOrPrtry", "Cd") or balance.words("Tp", "CdOrPrtry", "Prtry")


def _balances(draft: Draft, node: Node) -> None:
    """Set the opening and the closing balance of a statement."""
    by_code = _read_balances(draft, node)
    opening = next((by_code[code][0] for code in OPENING if code in by_code), None)
    closing = next((by_code[code][-1] for code in CLOSING if code in by_code), None)
    interim = by_code.get(INTERIM, [])
    # A statement cut into pages carries the interim balance from one page to the next.
    if closing is None and opening is not None and interim:
        closing = interim[-1]
    elif opening is None and closing is not None and interim:
        opening = interim[0]
    if opening is not None:
        draft.opening = opening.minor
        draft.opened_on = opening.day
    if closing is not None:
        draft.closing = closing.minor
        draft.closed_on = closing.day


def _read_balances(draft: Draft, node: Node) -> dict[str, list[_Balance]]:
    """Return the booked balances in the currency of the account, by their code."""
    by_code: dict[str, list[_Balance]] = {}
    for balance in node.all("Bal"):
        code = _code(balance)
        minor, currency = signed(balance, draft.currency, unmarked="CRDT")
        if code not in KNOWN_BALANCES:
            continue
        if balance.find("CdtDbtInd") is None:
            draft.warn(
                _(
                    "%(place)s: %(code)s is not marked as a credit or a debit; it is treated as a credit.",
                    place=balance.place,
                    code=code,
                )
            )
        if currency != draft.currency:
            draft.warn(
                _(
                    "%(code)s is in %(own)s, but the account is in %(currency)s, so that balance is left out.",
                    code=code,
                    own=currency,
                    currency=draft.currency,
                )
            )
            continue
        by_code.setdefault(code, []).append(_Balance(minor, day_in(balance, "Dt")))
    return by_code


def day_in(node: Node, name: str) -> date | None:
    """Return the day under ``name``, a date or a time, in the zone in which the bank wrote it."""
    holder = node.find(name)
    if holder is None:
        return None
    leaf = holder.find("Dt") or holder.find("DtTm") or holder
    text = leaf.text.strip()
    if not text:
        return None
    found = re.match(r"(\d{4})-(\d{2})-(\d{2})(?=$|[TZ+ -])", text)
    if found is None:
        raise refuse(leaf.place, _("'%(value)s' is not a date", value=text[:40]))
    return day_of(int(found[1]), int(found[2]), int(found[3]), leaf.place)


def _read_entry(draft: Draft, node: Node, foreign: dict[int, int]) -> None:
    """Add a booked entry to the statement. Of one in another currency, ``foreign`` gets the converted amount."""
    minor, own = signed(node, draft.currency)
    status = node.words("Sts", "Cd") or node.words("Sts") or node.words("Sts", "Prtry")
    booked = day_in(node, "BookgDt")
    valued = day_in(node, "ValDt")
    if status in NOT_BOOKED:
        draft.warn(
            _(
                "%(place)s: an entry of %(minor)s has not been booked yet (%(status)s) and is left out.",
                place=node.place,
                minor=draft.said(minor),
                status=status,
            )
        )
        return
    if status not in BOOKED:
        if status:
            raise refuse(node.place, _("the status '%(value)s' is not BOOK, PDNG, INFO or FUTR", value=status[:20]))
        draft.warn(_("%(place)s: the entry has no status; it is treated as cleared.", place=node.place))
    day = booked or valued or _day_of_statement(draft, node)
    if own != draft.currency:
        draft.warn(
            _(
                "%(place)s: the entry is in %(own)s, but the account is in %(currency)s.",
                place=node.place,
                own=own,
                currency=draft.currency,
            )
        )
        foreign[len(draft.entries)] = _converted_amount(draft, node, minor)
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


def _converted_amount(draft: Draft, node: Node, minor: int) -> int:
    """Return what the bank states as a foreign entry's amount in the account's currency, or else ``minor``."""
    # It is stated for the entry as a whole, or for each of its payments. A sum of only some payments is of no use.
    for holders in (node.all("AmtDtls"), list(node.walk("TxDtls"))):
        stated = []
        for holder in holders:
            amount = _amount_in(holder, draft.currency)
            if amount is not None:
                stated.append(amount_of(amount.text, draft.currency, amount.place))
        if stated and len(stated) == len(holders):
            return sum(stated) if minor > 0 else -sum(stated)
    return minor


def _choose_foreign_amounts(draft: Draft, foreign: Mapping[int, int]) -> None:
    """Decide which amounts the entries in another currency have. ``foreign`` has their converted amounts by index.

    They keep their own figures, as banks book them, unless the balances follow only with the converted ones.
    """
    converted = []
    for index, entry in enumerate(draft.entries):
        converted.append(replace(entry, amount_minor=foreign.get(index, entry.amount_minor)))
    is_broken = chain_of(draft.opening, draft.entries, draft.closing) is False
    if is_broken and chain_of(draft.opening, converted, draft.closing):
        draft.entries = converted
    # Where neither fits, nobody can say whether the balances chain.
    draft.chainable = not foreign or chain_of(draft.opening, draft.entries, draft.closing) is True


def _amount_in(node: Node, currency: str | None) -> Node | None:
    return next((amount for amount in node.walk("Amt") if amount.attributes.get("Ccy") == currency), None)


def _day_of_statement(draft: Draft, node: Node) -> date:
    """Return a day for an entry that has none, with a warning: the end of the period, or that of the file."""
    statement = node.parent
    while statement is not None:
        for path in (("FrToDt", "ToDtTm"), ("CreDtTm",), ("GrpHdr", "CreDtTm")):
            holder = statement.find(*path[:-1])
            if holder is None:
                continue
            day = day_in(holder, path[-1])
            if day is not None:
                draft.warn(
                    _(
                        "%(place)s: the entry has no date; the statement date, %(day)s, is used.",
                        place=node.place,
                        day=day,
                    )
                )
                return day
        statement = statement.parent
    raise refuse(node.place, _("the entry has no booking date"))


def _is_return(node: Node) -> bool:
    """Return whether an entry is a returned payment, by its return reason or its transaction code."""
    if any(transaction.find("RtrInf") for transaction in node.walk("TxDtls")):
        return True
    families = {leaf.text.strip() for code in node.walk("BkTxCd") for leaf in code.walk("SubFmlyCd")}
    return bool(families & {"RRTN", "RRCT", "RPCR", "PRDD", "UPDD"})


def _check_totals(draft: Draft, node: Node) -> None:
    """Warn where the bank's own count or sum of credits or debits is not that of the entries that were read."""
    summary = node.find("TxsSummry")
    if summary is None:
        return
    came_in = [entry.amount_minor for entry in draft.entries if entry.amount_minor > 0]
    went_out = [-entry.amount_minor for entry in draft.entries if entry.amount_minor < 0]
    for name, amounts in (("TtlCdtNtries", came_in), ("TtlDbtNtries", went_out)):
        total = summary.find(name)
        if total is None:
            continue
        stated_count = total.words("NbOfNtries")
        if stated_count and stated_count != str(len(amounts)):
            draft.warn(
                _(
                    "%(place)s: the bank gives the number of entries as %(value)s, but the file has %(value2)s.",
                    place=total.place,
                    value=stated_count[:20],
                    value2=len(amounts),
                )
            )
        stated_sum = total.words("Sum")
        if stated_sum and amount_of(stated_sum, draft.currency, total.place) != sum(amounts):
            draft.warn(
                _(
                    "%(place)s: the bank's total is %(value)s, but the entries read add up to %(value2)s.",
                    place=total.place,
                    value=stated_sum[:30],
                    value2=draft.said(sum(amounts)),
                )
            )
