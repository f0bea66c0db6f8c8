"""The texts that Govern itself writes on entries and invoices, each as a kind with values. Pure.

The record holds a text twice. ``text`` is its English sentence, which the log certifies and exports show. The
*wording* beside it holds the kind and the values, from which a page makes the sentence in the reader's language.

Write a text with ``compose_text``. A plain string counts as typed by a person, and is never translated.
"""

import json
from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

from govern.finance.ledger.rules.old_texts import translate_old_text
from govern.kernel.canonical import canonical_text
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _


class Phrase(NamedTuple):
    """A kind of text: how it is ``stored`` in English, and the ``message`` that readers see."""

    stored: str
    message: Message


# Wordings refer to the keys and to the names of the values, and are checked against ``stored``. So these three never
# change; a message can be reworded freely.
PHRASES = {
    # What an invoice is for.
    "dues": Phrase("Dues {year}", _("Dues %(year)s")),
    "joining_fee": Phrase("Joining fee {year}", _("Joining fee %(year)s")),
    "opening_balance": Phrase("Opening balance", _("Opening balance")),
    "opening_item": Phrase("Opening balance, {reference}", _("Opening balance, %(reference)s")),
    "reminder_fee": Phrase("Fee for reminder {level}", _("Fee for reminder %(level)s")),
    "debit_charges": Phrase(
        "Charges for the returned debit of invoice {number}",
        _("Charges for the returned debit of bill %(number)s"),
    ),
    "refund_asked_back": Phrase("Refund asked back", _("Refund reclaimed")),
    # What an entry books.
    "invoice": Phrase("{text}, invoice {number}", _("%(text)s, invoice %(number)s")),
    "credit_note": Phrase("Credit note {number} for {of}: {why}", _("Correction %(number)s for %(of)s: %(why)s")),
    "debit_note": Phrase("Debit note {number} for {of}: {why}", _("Correction %(number)s for %(of)s: %(why)s")),
    "income_of_year": Phrase("{text}: income of {year}", _("%(text)s: income for %(year)s")),
    "payment": Phrase("Payment by {member}", _("Payment by %(member)s")),
    "payment_taken_back": Phrase("Payment taken back: {why}", _("Payment reversed: %(why)s")),
    "payment_returned": Phrase("Payment by {member} returned: {why}", _("Payment by %(member)s returned: %(why)s")),
    "discount": Phrase("Discount for early payment by {member}", _("Discount for early payment by %(member)s")),
    "discount_lost": Phrase("The discount is not earned any more", _("The discount no longer applies")),
    "write_off": Phrase("Write-off: {text}", _("Write-off: %(text)s")),
    "recovery": Phrase("Recovery: {text}", _("Recovery: %(text)s")),
    "refund": Phrase("Refund: {text}", _("Refund: %(text)s")),
    "withheld": Phrase("Tax withheld: {text}", _("Tax withheld: %(text)s")),
    "merger": Phrase("Merger: {text}", _("Merger: %(text)s")),
    "reclaimed": Phrase("Refund asked back: {text}", _("Refund reclaimed: %(text)s")),
    "credit_used": Phrase("Credit set against what is owed", _("Credit offset against the amount owed")),
    "credit_kept": Phrase("Credit kept for the next invoice", _("Credit kept for the next invoice")),
    "bank_charges": Phrase("Bank charges", _("Bank charges")),
    "bank_charges_for": Phrase("Bank charges: {text}", _("Bank charges: %(text)s")),
    "opening_balances": Phrase("Opening balances", _("Opening balances")),
    "split": Phrase("Balance of {text} moved to its own account", _("Balance of %(text)s moved to its own account")),
    "unspent_grant": Phrase(
        "{payer}: change in the unspent grant in {year}", _("%(payer)s: change in the unspent grant in %(year)s")
    ),
    "reversal": Phrase("Reversal of entry {number}: {why}", _("Reversal of entry %(number)s: %(why)s")),
    "taken_back": Phrase("Taken back: {text}", _("Reversed: %(text)s")),
    # Where an entry comes from.
    "from_hand": Phrase("by hand", _("manual entry")),
    "from_cost": Phrase("cost typed by hand", _("manual entry")),
    "from_opening": Phrase("opening balances", _("opening balances")),
    "from_closing": Phrase("closing of the year", _("year-end closing")),
    "from_account": Phrase("account", _("member's account")),
    "from_settlement": Phrase("settlement", _("settlement")),
    "from_new_payment": Phrase("payment", _("payment")),
    "from_payment": Phrase("payment {number}", _("payment %(number)s")),
    "from_offer": Phrase("{number}, paid by {day}", _("%(number)s, paid by %(day)s")),
    "from_entry": Phrase("entry {number}", _("entry %(number)s")),
    "from_bank_line": Phrase("bank line {number}", _("bank transaction %(number)s")),
    "from_debit": Phrase("debit {number}", _("direct debit %(number)s")),
}

TYPED = "typed"
"""The kind of a text that a person or a bank wrote."""
OLD = "old"
"""The kind of a text that was stored without a wording, and that a new text quotes."""


class BookingText(str):
    """An English sentence of the books that knows its kind and its values. String methods return plain text."""

    __slots__ = ("kind", "values")

    kind: str
    values: Mapping[str, str | date]

    def __new__(cls, kind: str, values: Mapping[str, str | date]) -> BookingText:
        """Make the English sentence of this ``kind`` from its values. The kind ``OLD`` only wraps a stored text."""
        template = "{text}" if kind == OLD else PHRASES[kind].stored
        text = super().__new__(cls, template.format_map(values))
        text.kind = kind
        text.values = values
        return text

    def __reduce__(self) -> tuple[type[BookingText], tuple[str, Mapping[str, str | date]]]:
        return BookingText, (self.kind, self.values)


def compose_text(kind: str, /, **values: str | int | date) -> BookingText:
    """Return the text of a kind in ``PHRASES``, such as ``compose_text("dues", year=2027)``."""
    plain: dict[str, str | date] = {}
    for name, value in values.items():
        if isinstance(value, BookingText | date):
            plain[name] = value
        else:
            # Numbers here are years and keys, which must not get a separator of thousands.
            plain[name] = str(value)
    return BookingText(kind, plain)


def wording_of(text: str) -> str:
    """Return the JSON that is stored beside ``text``: its kind and values, or the mark that it was typed."""
    if isinstance(text, BookingText):
        return canonical_text(_pack(text))
    return canonical_text({"kind": TYPED})


def restore_text(text: str, wording: str | None) -> str:
    """Return a stored text as it was composed. ``wording`` is None in rows that an earlier version wrote."""
    if wording is None:
        return compose_text(OLD, text=text)
    try:
        data = json.loads(wording)
        if data["kind"] == TYPED:
            return text
        composed = _unpack(data)
    except ValueError, LookupError, TypeError, AttributeError:  # damaged, or of a kind that this version lacks
        return text
    # The log vouches for the text alone. A wording that says something else must not reach a page.
    if not isinstance(composed, BookingText) or composed != text:
        return text
    return composed


def translate_text(text: str) -> str:
    """Return a composed text as a message, which each reader sees in their language. Typed text stays as it is."""
    if not isinstance(text, BookingText):
        return text
    if text.kind == OLD:
        return translate_old_text(str(text))
    values: dict[str, str | date] = {}
    for name, value in text.values.items():
        if isinstance(value, BookingText):
            values[name] = translate_text(value)
        else:
            values[name] = value
    return Message(PHRASES[text.kind].message.one, "", values)


def read_text(text: str, wording: str | None) -> str:
    """Return a stored text for the reader, given the wording that is stored beside it."""
    return translate_text(restore_text(text, wording))


def _pack(value: str | date) -> Any:
    """Turn a booking text, or one of its values, into JSON data. A value can be a day or a booking text itself."""
    if isinstance(value, BookingText):
        values = {name: _pack(inner) for name, inner in value.values.items()}
        return {"kind": value.kind, "values": values}
    if isinstance(value, date):
        return {"day": value.isoformat()}
    return value


def _unpack(data: Any) -> str | date:
    """Rebuild a booking text, or one of its values (a text, a day, a nested booking text), from its stored JSON."""
    if isinstance(data, str):
        return data
    if "day" in data:
        return date.fromisoformat(data["day"])
    values = {name: _unpack(inner) for name, inner in data["values"].items()}
    return BookingText(data["kind"], values)
