"""The payments inside a camt entry (TxDtls)."""

from govern.bankfiles.camt_charges import with_charges
from govern.bankfiles.model import Detail, Draft
from govern.bankfiles.placeholders import real_reference
from govern.bankfiles.text import amount_of, refuse, squeeze
from govern.bankfiles.tree import Node
from govern.kernel.currency import major_text
from govern.kernel.messages import gettext as _

AMOUNTS = (("Amt",), ("AmtDtls", "TxAmt", "Amt"))
AMOUNTS_IN_BATCH = (*AMOUNTS, ("AmtDtls", "CntrValAmt", "Amt"), ("AmtDtls", "InstdAmt", "Amt"))
SIGNS = {"CRDT": 1, "DBIT": -1}


def details_of(draft: Draft, entry: Node, minor: int, currency: str | None, *, reversal: bool) -> tuple[Detail, ...]:
    """Return the payments of an entry, or one made of the entry itself where the bank lists none."""
    payments = []
    for holder in entry.all("NtryDtls"):
        payments += holder.all("TxDtls")
    if not payments:
        reference = squeeze(entry.words("AddtlNtryInf")) or squeeze(entry.words("NtryRef"))
        reference = _with_file(reference, entry.find("NtryDtls", "Btch"))
        return (Detail(minor, currency, reference, bank_reference=squeeze(entry.words("AcctSvcrRef"))),)
    alone = len(payments) == 1
    details = tuple(
        _detail(draft, entry, payment, minor, currency, alone=alone, reversal=reversal) for payment in payments
    )
    foreign = sorted({detail.currency or "" for detail in details if detail.currency != currency})
    if foreign:
        draft.warn(
            _(
                "%(place)s: the payments are in %(foreign)s and the entry is in %(currency)s, so the "
                "total is not checked.",
                place=entry.place,
                foreign=", ".join(foreign),
                currency=currency,
            )
        )
        return details
    parts = with_charges(entry, payments, details, minor, currency)
    total = sum(part.amount_minor for part in parts)
    if total != minor:
        draft.warn(
            _(
                "%(place)s: its payments add up to %(sum)s but the entry is %(amount)s; it is treated as one payment.",
                place=entry.place,
                sum=_write_amount(total, currency),
                amount=_write_amount(minor, currency),
            )
        )
    return parts


def _write_amount(minor: int, currency: str | None) -> str:
    return f"{major_text(minor, currency or 'EUR')} {currency or ''}".strip()


def _detail(  # noqa: PLR0913 - what a payment takes from its entry
    draft: Draft, entry: Node, node: Node, minor: int, currency: str | None, *, alone: bool, reversal: bool
) -> Detail:
    """Read one payment of an entry of ``minor`` units. ``alone`` says that the entry has no other payment."""
    sign_of_entry = 1 if minor >= 0 else -1
    sign = sign_of_entry
    mark = node.find("CdtDbtInd")
    if mark is not None:
        word = mark.text.strip()
        if word not in SIGNS:
            raise refuse(mark.place, _("CdtDbtInd '%(value)s'; only CRDT and DBIT are recognised", value=word[:20]))
        sign = SIGNS[word]
    # A single payment can fall back on its entry's amount, which is surer than an ordered or a converted one.
    paths = AMOUNTS if alone else AMOUNTS_IN_BATCH
    amount, own_currency = _amount(node, currency, paths)
    if amount is None:
        sign = sign_of_entry
        own_currency = currency
        if alone:
            amount = abs(minor)
        else:
            amount = 0
            draft.warn(_("%(place)s: a payment in a batch entry has no amount of its own.", place=node.place))
    # A reversal keeps the roles of the payment that it undoes.
    was_credit = (sign > 0) != reversal
    name, account = _party(node, credit=was_credit, own_account=draft.account)
    reference = _remittance(node) or squeeze(entry.words("AddtlNtryInf"))
    end_to_end = real_reference(squeeze(node.words("Refs", "EndToEndId")))
    if not end_to_end:
        reference = _with_file(reference, node.find("Refs"), entry.find("NtryDtls", "Btch"))
    return Detail(
        amount_minor=sign * amount,
        currency=own_currency,
        reference=reference,
        counterparty=name,
        account=account,
        end_to_end_id=end_to_end,
        bank_reference=squeeze(node.words("Refs", "AcctSvcrRef") or node.words("Refs", "TxId")),
        mandate=squeeze(node.words("Refs", "MndtId")),
    )


def _with_file(reference: str, *holders: Node | None) -> str:
    """Add to a text the name of the file that ordered the payment. Our own collections are recognised by it."""
    for holder in filter(None, holders):
        for tag in ("PmtInfId", "MsgId"):
            name = squeeze(holder.words(tag))
            if not real_reference(name):
                continue
            if name in reference:
                return reference
            return f"{reference} {name}".strip()
    return reference


def _amount(node: Node, currency: str | None, paths: tuple[tuple[str, ...], ...]) -> tuple[int | None, str | None]:
    """Return a payment's amount in ``currency``, or else the first in another, with its currency; or (None, None)."""
    foreign = []
    for path in paths:
        amount = node.find(*path)
        if amount is None:
            continue
        own_currency = amount.attributes.get("Ccy") or currency
        minor = amount_of(amount.text, own_currency, amount.place)
        if own_currency == currency:
            return minor, own_currency
        foreign.append((minor, own_currency))
    return foreign[0] if foreign else (None, None)


def _party(node: Node, *, credit: bool, own_account: str) -> tuple[str, str]:
    """Return the name and the account of the other side: the debtor of a credit, the creditor of a debit."""
    roles = ("Dbtr", "Cdtr") if credit else ("Cdtr", "Dbtr")
    # Banks do not agree on the roles, so the second one is tried where the first is empty or is our own account.
    for role in roles:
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
    """Return the free text of a payment, followed by the structured references that are not in it already."""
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
