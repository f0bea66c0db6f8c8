"""What field :86: says: subfields (?20 ...), SWIFT words (/REMI/ ...), SEPA tags (SVWZ+ ...), or plain text."""

import re
from dataclasses import dataclass, replace

from govern.bankfiles.model import Detail
from govern.bankfiles.text import find_iban, is_iban, squeeze
from govern.kernel.errors import InputError
from govern.kernel.money import parse_major

PURPOSE = (*range(20, 30), *range(60, 66))
FULL_LINE, IBAN_FIELD = 27, 38
_SEPARATOR = re.compile(r"\s*(\d{3})\s*([^0-9A-Za-z\s/:])(?=\d{2})")
_SEPA = re.compile(
    r"((?:EREF|KREF|MREF|CRED|DEBT|COAM|OAMT|SVWZ|ABWA|ABWE|RREF|RTRN|PURP|PREF|SQTP|CDTR|DBTR|ANAM)(?=[+:])"
    r"|(?:IBAN|BIC)(?=\+)|(?:(?<=\n)|^)(?:IBAN|BIC)(?=:))[+:]\s?"
)
"""Payers write "IBAN:" themselves, so that it is the bank's word only where a subfield or a line begins with it."""
_WORDS = re.compile(
    r"/(EREF|REMI|NAME|IBAN|BIC|TRTP|CSID|MARF|RTRN|ORDP|BENM|CNTP|KREF|PREF|PURP|ULTD|ULTC|ULTB|ID|ADDR|ISDT|INIT|EXCH|OCMT|CHGS|TRCD|BUSP)/"
)
_RETURNS = {"109", "108", "115", "159", "181", "183", "184", "199"}
"""Business codes of the German Banking Industry for returned direct debits and transfers (returns, recalls)."""
_FOREIGN = re.compile(r"(?:Fremdentgelte?|Fremde\s*Geb\.?|Fremdgeb\w*)\s*:?\s*([\d.]*\d,\d\d)", re.IGNORECASE)
_OWN = re.compile(r"(?:Eigene\s*Geb\w*\.?|Eigene[sn]?\s*Entgelte?)\s*:?\s*([\d.]*\d,\d\d)", re.IGNORECASE)
_ORIGINAL = re.compile(r"Originalbetr\w*\.?\s*:?\s*([\d.]*\d,\d\d)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Information:
    """The parts of field :86: we use; ``charges`` and ``original`` are amounts as written, "" where not told."""

    text: str = ""
    reference: str = ""
    name: str = ""
    account: str = ""
    end_to_end: str = ""
    mandate: str = ""
    returned: bool = False
    charges: str = ""
    original: str = ""

    @property
    def empty(self) -> bool:
        return not self.text.strip()


def information_of(lines: list[str]) -> Information:
    """The parts of the lines of one field :86:."""
    joined = "".join(lines)
    found = _SEPARATOR.match(joined)
    if found:
        return _structured(joined, found[1], found[2])
    text = squeeze(" ".join(lines))
    if len(_WORDS.findall(joined)) > 1 or re.match(r"\s*/(TRTP|EREF|REMI|BENM|ORDP|RTRN|CNTP|PREF)/", joined):
        return _swift(joined, text)
    tags = _sepa("".join(_begun(line) for line in lines))
    if tags:
        return _from_tags(tags, Information(text))
    return Information(text, account=find_iban(text))


def _structured(joined: str, code: str, mark: str) -> Information:
    parts = re.split(re.escape(mark) + r"(\d{2})", joined)
    fields = [(int(key), value) for key, value in zip(parts[1::2], parts[2::2], strict=True)]
    purpose = _join([value for key, value in fields if key in PURPOSE])
    name = squeeze("".join(value for key, value in fields if key in {32, 33}))
    account = next(
        (squeeze(value).replace(" ", "") for key, value in fields if key in {IBAN_FIELD, 31} and value.strip()), ""
    )
    iban = next(
        (value.replace(" ", "") for key, value in fields if key == IBAN_FIELD and is_iban(value.replace(" ", ""))), ""
    )
    title = squeeze(" ".join(value for key, value in fields if key == 0))
    told = Information(
        squeeze(f"{title} {purpose}"),
        squeeze(purpose) or title,
        name,
        iban or account,
        returned=code in _RETURNS or bool(re.search(r"r(ü|ue?)ck(last|be|ü)|retoure|storno", title, re.IGNORECASE)),
    )
    tags = _sepa(purpose)
    return _from_tags(tags, told) if tags else told


def _begun(value: str) -> str:
    """A subfield or line, behind a line break where it begins with a keyword."""
    return f"\n{value}" if _SEPA.match(value) else value


def _join(values: list[str]) -> str:
    """Subfields are cut at 27 characters, in the middle of a word too; shorter ones end with their word."""
    text = ""
    for value in values:
        text += _begun(value)
        text += " " if len(value) < FULL_LINE and not value.endswith("+") else ""
    return text


def _sepa(text: str) -> dict[str, str]:
    parts = _SEPA.split(text)
    found: dict[str, str] = {}
    for key, value in zip(parts[1::2], parts[2::2], strict=True):
        found[key] = squeeze(f"{found.get(key, '')} {value}")
    if found and squeeze(parts[0]) and "SVWZ" not in found:
        found[""] = squeeze(parts[0])
    return found


def _from_tags(tags: dict[str, str], told: Information) -> Information:
    end_to_end = tags.get("EREF", "")
    iban = tags.get("IBAN", "").replace(" ", "")
    return replace(
        told,
        reference=tags.get("SVWZ") or tags.get("") or tags.get("RREF") or end_to_end or told.reference,
        end_to_end="" if end_to_end.upper() in {"NOTPROVIDED", "NOT PROVIDED", "NONREF"} else end_to_end,
        mandate=tags.get("MREF", ""),
        name=told.name or tags.get("ANAM", "") or tags.get("ABWA", "") or tags.get("ABWE", ""),
        account=told.account or iban.split("/")[0] or find_iban(told.text),
        charges=tags.get("COAM", ""),
        original=tags.get("OAMT", ""),
    )


def _swift(joined: str, text: str) -> Information:
    parts = _WORDS.split(joined)
    words: dict[str, str] = {}
    for key, value in zip(parts[1::2], parts[2::2], strict=True):
        words.setdefault(key, squeeze(value.strip("/")))
    remittance = re.sub(r"^(USTD//|STRD/(CUR|ISO)?/?)", "", words.get("REMI", ""))
    party = words.get("CNTP", "").split("/")
    iban = (words.get("IBAN") or party[0]).replace(" ", "")
    name = words.get("NAME") or (party[2] if len(party) > 2 else "")  # noqa: PLR2004 - account, bank, name
    for role in ("BENM", "ORDP"):
        name = name or squeeze(re.sub(r"^/?NAME/", "", words.get(role, "")))
    end_to_end = words.get("EREF", "")
    return Information(
        text,
        remittance.strip("/") or text,
        name,
        iban if is_iban(iban) else find_iban(iban) or iban,
        "" if end_to_end.upper() in {"NOTPROVIDED", "NONREF"} else end_to_end,
        words.get("MARF", ""),
        returned="RTRN" in words,
    )


def split_charges(detail: Detail, told: Information) -> tuple[Detail, ...]:
    """A returned debit with charges as its parts: the original amount, then each charge.

    Only when the bank's words give parts that sum exactly to the amount; else the detail as it is.
    """
    try:
        original, charges = _stated(detail, told)
    except InputError:
        return (detail,)
    if not charges or original + sum(charges) != abs(detail.amount_minor):
        return (detail,)
    sign = 1 if detail.amount_minor > 0 else -1
    return replace(detail, amount_minor=sign * original), *(detail.charge_of(sign * charge) for charge in charges)


def _stated(detail: Detail, told: Information) -> tuple[int, list[int]]:
    currency = detail.currency or "EUR"
    if told.original and told.charges:
        texts = [told.original, told.charges]
    else:
        original = _ORIGINAL.search(told.text)
        charges = [found for pattern in (_FOREIGN, _OWN) if (found := pattern.search(told.text))]
        texts = [original[1], *(found[1] for found in charges)] if original else []
    minors = [
        parse_major(text.replace("EUR", "").replace(".", "").replace(",", ".").strip(), currency) for text in texts
    ]
    return (minors[0], [minor for minor in minors[1:] if minor]) if minors else (0, [])
