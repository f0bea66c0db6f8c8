"""Which invoices a payer names in what it writes. Pure."""

import re

from govern.finance.invoices.rules import number_of

BATCH = re.compile(r"DD\s?(\d{4})[- ]?(\d{4})(?:[- ]?(\d{1,5}))?(?!\d)")
"""Year and number of one of our files of direct debits, and the place of a debit in it."""
_OWN_BATCH = re.compile(r"(?<![A-Z])" + BATCH.pattern, re.IGNORECASE)
_RF = re.compile(r"RF\d{2}(?:[ ]?[0-9A-Z]){1,21}", re.IGNORECASE)
_NUMBER = re.compile(r"(?<!\d)((?:19|20|21)\d\d)[-/. _]?(\d{4,6})(?!\d)")


def numbers_in(text: str) -> dict[str, bool]:
    """Return what can be numbers of invoices in ``text``, each with whether check digits prove it."""
    found = {}
    for match in _RF.finditer(text):
        if number := _number_behind(match[0]):
            found[number] = True
    if found:
        text = _RF.sub(" ", text)
    # Batch DD2027-0002 has nothing to do with invoice 2027-0002.
    text = _OWN_BATCH.sub(_without_batch, text)
    for match in _NUMBER.finditer(text):
        found.setdefault(f"{match[1]}-{match[2]}", False)
    return found


def _without_batch(match: re.Match[str]) -> str:
    """Leave what follows the name of the batch: it may be the year of an invoice's number."""
    return " " + match.string[match.end(2) : match.end()]


def _number_behind(reference: str) -> str:
    """Return the invoice number of a creditor reference, whatever follows it without a blank."""
    plain = reference.replace(" ", "")
    for end in range(len(plain), 9, -1):
        if number := number_of(plain[:end]):
            return number
    return ""
