"""What field :86: says: subfields (?20 ...), SWIFT words (/REMI/ ...), SEPA tags (SVWZ+ ...), or plain text."""

import re
from dataclasses import dataclass, replace

from govern.bankfiles.model import Detail
from govern.bankfiles.placeholders import real_reference
from govern.bankfiles.text import find_iban, is_iban, squeeze
from govern.kernel.errors import InputError
from govern.kernel.money import parse_major

PURPOSE = (*range(20, 30), *range(60, 66))
FULL_LINE = 27
IBAN_FIELD = 38
_TITLE_FIELD = 0
_ACCOUNT_FIELD = 31
_NAME_FIELDS = {32, 33}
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
_FOREIGN = re.compile(
    r"(?:Fremdentgelte?|Fremde\s*Geb\.?|Fremdgeb[^\W\d]{0,20})\s*+:?\s*+([\d.]{0,20}\d,\d\d)", re.IGNORECASE
)
_OWN = re.compile(
    r"(?:Eigene\s*Geb[^\W\d]{0,20}\.?|Eigene[sn]?\s*Entgelte?)\s*+:?\s*+([\d.]{0,20}\d,\d\d)", re.IGNORECASE
)
_ORIGINAL = re.compile(r"Originalbetr[^\W\d]{0,20}\.?\s*+:?\s*+([\d.]{0,20}\d,\d\d)", re.IGNORECASE)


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


def information_of(lines: list[str]) -> Information:
    """Return the parts of one field :86:, in whichever of the four forms the bank writes it."""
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
    """Read the German form: a business ``code``, then subfields that each begin with ``mark`` and two digits."""
    _code, pairs = _split_at_keys(re.compile(re.escape(mark) + r"(\d{2})"), joined)
    fields = [(int(key), value) for key, value in pairs]
    title = squeeze(" ".join(value for key, value in fields if key == _TITLE_FIELD))
    purpose = _join([value for key, value in fields if key in PURPOSE])
    name = squeeze("".join(value for key, value in fields if key in _NAME_FIELDS))
    title_says_return = re.search(r"r(ü|ue?)ck(last|be|ü)|retoure|storno", title, re.IGNORECASE)
    information = Information(
        text=squeeze(f"{title} {purpose}"),
        reference=squeeze(purpose) or title,
        name=name,
        account=_account_in(fields),
        returned=code in _RETURNS or bool(title_says_return),
    )
    if tags := _sepa(purpose):
        return _from_tags(tags, information)
    return information


def _account_in(fields: list[tuple[int, str]]) -> str:
    """Return the other side's IBAN, or else whatever its first subfield for an account holds."""
    for key, value in fields:
        if key == IBAN_FIELD and is_iban(value.replace(" ", "")):
            return value.replace(" ", "")
    for key, value in fields:
        if key in {IBAN_FIELD, _ACCOUNT_FIELD} and value.strip():
            return squeeze(value).replace(" ", "")
    return ""


def _split_at_keys(pattern: re.Pattern[str], text: str) -> tuple[str, list[tuple[str, str]]]:
    """Return what comes before the first key that ``pattern`` captures, and each key with the text behind it."""
    before, *parts = pattern.split(text)
    return before, list(zip(parts[::2], parts[1::2], strict=True))


def _begun(value: str) -> str:
    """Return a subfield or a line, behind a line break if it begins with a tag: "IBAN:" is a tag only there."""
    return f"\n{value}" if _SEPA.match(value) else value


def _join(values: list[str]) -> str:
    """Join the subfields of the purpose into one text."""
    text = ""
    for value in values:
        text += _begun(value)
        # A full subfield is cut at 27 characters, even in the middle of a word. A shorter one ends with its word.
        if len(value) < FULL_LINE and not value.endswith("+"):
            text += " "
    return text


def _sepa(text: str) -> dict[str, str]:
    """Return the text behind each SEPA tag. Where SVWZ, the purpose, is missing, "" has the text before the tags."""
    before, pairs = _split_at_keys(_SEPA, text)
    tags: dict[str, str] = {}
    for key, value in pairs:
        tags[key] = squeeze(f"{tags.get(key, '')} {value}")
    if tags and squeeze(before) and "SVWZ" not in tags:
        tags[""] = squeeze(before)
    return tags


def _from_tags(tags: dict[str, str], information: Information) -> Information:
    """Return the information with what the SEPA tags add to it."""
    end_to_end = tags.get("EREF", "")
    reference = tags.get("SVWZ") or tags.get("") or tags.get("RREF") or end_to_end or information.reference
    end_to_end = real_reference(end_to_end)
    iban, _slash, _rest = tags.get("IBAN", "").replace(" ", "").partition("/")
    return replace(
        information,
        reference=reference,
        end_to_end=end_to_end,
        mandate=tags.get("MREF", ""),
        name=information.name or tags.get("ANAM", "") or tags.get("ABWA", "") or tags.get("ABWE", ""),
        account=information.account or iban or find_iban(information.text),
        charges=tags.get("COAM", ""),
        original=tags.get("OAMT", ""),
    )


def _swift(joined: str, text: str) -> Information:
    """Read the form with SWIFT words, such as /REMI/ for the remittance information."""
    _before, pairs = _split_at_keys(_WORDS, joined)
    words: dict[str, str] = {}
    for key, value in pairs:
        words.setdefault(key, squeeze(value.strip("/")))
    remittance = re.sub(r"^(USTD//|STRD/(CUR|ISO)?/?)", "", words.get("REMI", ""))
    # The counterparty is written as account/bank/name/town, and may end early.
    party_account, _bank, party_name, *_rest = [*words.get("CNTP", "").split("/"), "", ""]
    account = (words.get("IBAN") or party_account).replace(" ", "")
    if not is_iban(account):
        account = find_iban(account) or account
    name = words.get("NAME") or party_name
    for role in ("BENM", "ORDP"):
        name = name or squeeze(re.sub(r"^/?NAME/", "", words.get(role, "")))
    end_to_end = real_reference(words.get("EREF", ""))
    return Information(
        text=text,
        reference=remittance.strip("/") or text,
        name=name,
        account=account,
        end_to_end=end_to_end,
        mandate=words.get("MARF", ""),
        returned="RTRN" in words,
    )


def split_charges(detail: Detail, told: Information) -> tuple[Detail, ...]:
    """Return a returned debit as its parts: the original amount, then each charge.

    Only when the bank's words give parts that sum exactly to the amount; else the detail as it is.
    """
    try:
        original, charges = _stated_parts(detail, told)
    except InputError:
        return (detail,)
    if not charges or original + sum(charges) != abs(detail.amount_minor):
        return (detail,)
    sign = 1 if detail.amount_minor > 0 else -1
    return replace(detail, amount_minor=sign * original), *(detail.charge_of(sign * charge) for charge in charges)


def _stated_parts(detail: Detail, information: Information) -> tuple[int, list[int]]:
    """Return the original amount of a returned debit and its charges, by their SEPA tags or by German words."""
    if information.original and information.charges:
        texts = [information.original, information.charges]
    elif original := _ORIGINAL.search(information.text):
        texts = [original[1]]
        for pattern in (_FOREIGN, _OWN):
            if charge := pattern.search(information.text):
                texts.append(charge[1])
    else:
        return 0, []
    minors = []
    for text in texts:
        # These amounts are written the German way, as in "EUR 1.234,50".
        plain = text.replace("EUR", "").replace(".", "").replace(",", ".").strip()
        minors.append(parse_major(plain, detail.currency or "EUR"))
    original_minor, *charges = minors
    return original_minor, [minor for minor in charges if minor]
