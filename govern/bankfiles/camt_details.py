"""The payments inside a camt entry (TxDtls)."""

from govern.bankfiles.camt_charges import with_charges
from govern.bankfiles.model import Detail, Draft
from govern.bankfiles.text import amount_of, refuse, squeeze
from govern.bankfiles.tree import Node
from govern.kernel.currency import major_text
from govern.kernel.messages import gettext as _

AMOUNTS = (("Amt",), ("AmtDtls", "TxAmt", "Amt"))
AMOUNTS_IN_BATCH = (*AMOUNTS, ("AmtDtls", "CntrValAmt", "Amt"), ("AmtDtls", "InstdAmt", "Amt"))
SIGNS = {"CRDT": 1, "DBIT": -1}
PLACEHOLDERS = {"NOTPROVIDED", "NOT PROVIDED", "NONREF", "NOREF"}


def details_of(draft: Draft, entry: Node, minor: int, currency: str | None, *, reversal: bool) -> tuple[Detail, ...]:
    """The payments of an entry; one made of the entry itself when the bank gives none."""
    payments = [payment for holder in entry.all("NtryDtls") for payment in holder.all("TxDtls")]
    if not payments:
        reference = squeeze(entry.words("AddtlNtryInf")) or squeeze(entry.words("NtryRef"))
        reference = _with_file(reference, entry.find("NtryDtls", "Btch"))
        return (Detail(minor, currency, reference, bank_reference=squeeze(entry.words("AcctSvcrRef"))),)
    alone = len(payments) == 1
    found = tuple(
        _detail(draft, entry, payment, minor, currency, alone=alone, reversal=reversal) for payment in payments
    )
    foreign = sorted({detail.currency or "" for detail in found if detail.currency != currency})
    if foreign:
        draft.warn(
            _(
                "%(place)s: the payments are in %(foreign)s, the entry is in %(currency)s, so the sum is not checked.",
                place=entry.place,
                foreign=", ".join(foreign),
                currency=currency,
            )
        )
        return found
    parts = with_charges(entry, payments, found, minor, currency)
    if (total := sum(part.amount_minor for part in parts)) != minor:
        parts_sum, whole = (f"{major_text(one, currency or 'EUR')} {currency or ''}".strip() for one in (total, minor))
        draft.warn(
            _(
                "%(place)s: its payments sum to %(sum)s and the entry is %(amount)s; it is read as one payment.",
                place=entry.place,
                sum=parts_sum,
                amount=whole,
            )
        )
    return parts


def _detail(  # noqa: PLR0913 - what a payment takes from its entry
    draft: Draft, entry: Node, node: Node, minor: int, currency: str | None, *, alone: bool, reversal: bool
) -> Detail:
    sign = 1 if minor >= 0 else -1
    mark = node.find("CdtDbtInd")
    if mark is not None:
        if mark.text.strip() not in SIGNS:
            raise refuse(
                mark.place, _("CdtDbtInd '%(value)s'; only CRDT and DBIT are known", value=mark.text.strip()[:20])
            )
        sign = SIGNS[mark.text.strip()]
    amount, own = _amount(node, currency, AMOUNTS if alone else AMOUNTS_IN_BATCH)
    if amount is None:
        if not alone:
            draft.warn(_("%(place)s: a payment in a collective entry has no amount of its own.", place=node.place))
        amount, own = (abs(minor) if alone else 0), currency
        sign = 1 if minor >= 0 else -1
    credit = (sign > 0) != reversal
    name, account = _party(node, credit=credit, own_account=draft.account)
    reference = _remittance(node) or squeeze(entry.words("AddtlNtryInf"))
    end_to_end = squeeze(node.words("Refs", "EndToEndId"))
    if not end_to_end or end_to_end.upper() in PLACEHOLDERS:
        end_to_end = ""
        reference = _with_file(reference, node.find("Refs"), entry.find("NtryDtls", "Btch"))
    return Detail(
        sign * amount,
        own,
        reference,
        name,
        account,
        end_to_end,
        squeeze(node.words("Refs", "AcctSvcrRef") or node.words("Refs", "TxId")),
        squeeze(node.words("Refs", "MndtId")),
    )


def _with_file(reference: str, *holders: Node | None) -> str:
    """The text and the name of the file that the payment was ordered with, as our own collections are booked."""
    names = [squeeze(holder.words(tag)) for holder in holders if holder for tag in ("PmtInfId", "MsgId")]
    name = next((name for name in names if name and name.upper() not in PLACEHOLDERS), "")
    return reference if name in reference else f"{reference} {name}".strip()


def _amount(node: Node, currency: str | None, paths: tuple[tuple[str, ...], ...]) -> tuple[int | None, str | None]:
    """The amount in the entry's currency if there is one, else the first in another; (None, None) without any."""
    other: tuple[int | None, str | None] = (None, None)
    for path in paths:
        found = node.find(*path)
        if found is None:
            continue
        own = found.attributes.get("Ccy") or currency
        minor = amount_of(found.text, own, found.place)
        if own == currency:
            return minor, own
        other = (minor, own) if other[0] is None else other
    return other


def _party(node: Node, *, credit: bool, own_account: str) -> tuple[str, str]:
    """Name and account of the other side: the debtor of money that came in, the creditor of what went out."""
    for role in ("Dbtr", "Cdtr") if credit else ("Cdtr", "Dbtr"):
        account = _account(node, role)
        if account and account == own_account:
            continue
        name = _name(node, role) or _name(node, f"Ultmt{role}")
        if name or account:
            return name, account
    return "", ""


def _account(node: Node, role: str) -> str:
    parties = ("RltdPties", f"{role}Acct", "Id")
    return (node.words(*parties, "IBAN") or node.words(*parties, "Othr", "Id")).replace(" ", "")


def _name(node: Node, role: str) -> str:
    party = ("RltdPties", role)
    return squeeze(
        node.words(*party, "Nm") or node.words(*party, "Pty", "Nm") or node.words(*party, "Agt", "FinInstnId", "Nm")
    )


def _remittance(node: Node) -> str:
    """Free text, then the creditor's references that are not in it already."""
    information = node.find("RmtInf")
    if information is None:
        return squeeze(node.words("AddtlTxInf"))
    text = squeeze(" ".join(leaf.text for leaf in information.all("Ustrd")))
    parts = [text] if text else []
    for structured in information.all("Strd"):
        for word in (structured.words("CdtrRefInf", "Ref"), structured.words("RfrdDocInf", "Nb")):
            if word and squeeze(word) not in " ".join(parts):
                parts.append(squeeze(word))
    if not parts:
        extra = [leaf.text for structured in information.all("Strd") for leaf in structured.all("AddtlRmtInf")]
        parts = [squeeze(" ".join(extra))]
    return " ".join(part for part in parts if part) or squeeze(node.words("AddtlTxInf"))
