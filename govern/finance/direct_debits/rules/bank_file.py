"""The file that asks a bank to collect: ISO 20022 pain.008.

Sources: EPC217-08 and the German banks' rules for the letters; Regulation (EU) 2015/847 for the debtor's address.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from textwrap import wrap
from xml.etree import ElementTree as ET

lazy from sepaxml import SepaDD
lazy from text_unidecode import unidecode

from govern.finance.direct_debits.rules.countries import is_in_eea
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.invoices.rules.sender import Sender
from govern.kernel.countries import country_code
from govern.people.members.rules.addresses import PostalAddress

VERSIONS = ("pain.008.001.08", "pain.008.001.02")
Address = Mapping[str, str | Sequence[str]]
"""As the file has it: postcode, town, country, lines before them."""


@dataclass(frozen=True, slots=True)
class Collection:
    """One debit as the file for the bank names it. ``sequence``: RCUR or OOFF."""

    name: str
    iban: str
    bic: str
    amount_minor: int
    sequence: str
    mandate: str
    signed_on: date
    end_to_end: str
    text: str
    address: Address


EURO = "EUR"
LONGEST_NAME = 70
LONGEST_TEXT = 140
LONGEST_CODE = 16
LONGEST_TOWN = 35
MOST_LINES = 2
_SUBSTITUTES = str.maketrans(
    {"&": "+", "_": "-", ";": ",", '"': "'", "@": "(at)"} | dict.fromkeys("[{<", "(") | dict.fromkeys("]}>", ")")
)
_REFUSED = re.compile(r"[^a-zA-Z0-9/?:().,'+ -]+")


def bank_letters(text: str) -> str:
    """Return a text in the letters that every bank takes: "Müller & Söhne #2" becomes "Muller + Sohne 2"."""
    return " ".join(_REFUSED.sub(" ", unidecode(text).translate(_SUBSTITUTES)).split())


def postal_address(iban: str, postal: PostalAddress, *, creditor_iban: str) -> Address | None:
    """Return the debtor's address if either account is outside the EEA, and otherwise {}, since none is needed.

    Return None while street, town or country is not in its own field: a wrong town would fit the schema unnoticed.
    """
    # Without an account of the cluster no batch is made at all.
    if is_in_eea(iban) and is_in_eea(creditor_iban or iban):
        return {}
    street = bank_letters(postal.street)
    town = bank_letters(postal.town)
    country = country_code(postal.country)
    if not (street and town and country):
        return None
    return {
        "postcode": bank_letters(postal.postcode)[:LONGEST_CODE],
        "town": town[:LONGEST_TOWN],
        "country": country,
        # Street and number share one field, and banks take that only as a line: StrtNm is the name alone.
        "lines": wrap(street, LONGEST_NAME)[:MOST_LINES],
    }


def _as_lines(address: Address) -> Address:
    """Return an address as banks take it in pain.008.001.02: the country, a line for the street, one for the town."""
    if not address:
        return address
    street = " ".join(address["lines"])[:LONGEST_NAME].rstrip()
    town = f"{address['postcode']} {address['town']}".strip()
    return {"country": address["country"], "lines": [street, town]}


def write_pain(  # noqa: PLR0913 - what the file says
    sender: Sender, collections: Sequence[Collection], *, scheme: Scheme, collect_on: date, message: str, version: str
) -> bytes:
    """Return the file for the bank. ``message`` is its name, by which the bank's statement refers to it later."""
    creditor = {
        "name": bank_letters(sender.seller)[:LONGEST_NAME],
        "IBAN": sender.iban,
        "batch": True,
        "creditor_id": sender.creditor_id,
        "currency": EURO,
        "instrument": scheme.value,
    }
    if sender.bic:
        creditor["BIC"] = sender.bic
    # ``bank_letters`` cleans the texts, so the library must leave them as they are.
    file = SepaDD(creditor, schema=version, clean=False)
    for collection in collections:
        payment = {
            "name": bank_letters(collection.name)[:LONGEST_NAME],
            "IBAN": collection.iban,
            "amount": collection.amount_minor,
            "type": collection.sequence,
            "collection_date": collect_on,
            "mandate_id": collection.mandate,
            "mandate_date": collection.signed_on,
            "description": bank_letters(collection.text)[:LONGEST_TEXT],
            "endtoend_id": collection.end_to_end,
            "address": _as_lines(collection.address) if version == VERSIONS[1] else collection.address,
        }
        if collection.bic:
            payment["BIC"] = collection.bic
        file.add_payment(payment)
    return _under_our_name(file.export(validate=False), message)


def _under_our_name(made: bytes, message: str) -> bytes:
    """Return the file with our own name in place of the random ones that the library gives it and its blocks."""
    root = ET.fromstring(made)  # noqa: S314 - written a line ago
    for name in root.iterfind("*/{*}GrpHdr/{*}MsgId"):
        name.text = message
    for part in root.iterfind("*/{*}PmtInf"):
        for name in part.iterfind("{*}PmtInfId"):
            name.text = f"{message}-{part.findtext('{*}PmtTpInf/{*}SeqTp')}"
    named: bytes = ET.tostring(root, encoding="UTF-8", xml_declaration=True)
    return named
