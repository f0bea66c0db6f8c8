"""Translate the booking texts of OLD rows alone: those that were stored as English sentences, without a wording. Pure.

Entries and invoices never change, so these patterns stay as they are. Add none: a new kind of text belongs in
``booking_texts.PHRASES``. A pattern cannot tell whether Govern or a person wrote a sentence.
"""

import re
from collections.abc import Callable
from contextlib import suppress
from datetime import date

from govern.kernel.messages import gettext as _

OLD_PATTERNS: tuple[tuple[str, Callable[..., str]], ...] = (
    (r"Dues (\d{4})", lambda year: _("Dues %(year)s", year=year)),
    (r"Joining fee (\d{4})", lambda year: _("Joining fee %(year)s", year=year)),
    (r"Opening balance", lambda: _("Opening balance")),
    (r"Opening balance, (.+)", lambda reference: _("Opening balance, %(reference)s", reference=reference)),
    (r"Fee for reminder (\d+)", lambda level: _("Fee for reminder %(level)s", level=level)),
    (
        r"Charges for the returned debit of (?:invoice )?(.+)",
        lambda number: _("Charges for the returned debit of bill %(number)s", number=number),
    ),
    (r"Refund asked back", lambda: _("Refund reclaimed")),
    # What only the books say.
    (r"Write-off: (.+)", lambda text: _("Write-off: %(text)s", text=text)),
    (r"Recovery: (.+)", lambda text: _("Recovery: %(text)s", text=text)),
    (r"Refund: (.+)", lambda text: _("Refund: %(text)s", text=text)),
    (r"Tax withheld: (.+)", lambda text: _("Tax withheld: %(text)s", text=text)),
    (r"Merger: (.+)", lambda text: _("Merger: %(text)s", text=text)),
    (r"Refund asked back: (.+)", lambda text: _("Refund reclaimed: %(text)s", text=text)),
    (
        r"Debit note (\S+) for (\S+): (.+)",
        lambda number, of, why: _("Correction %(number)s for %(of)s: %(why)s", number=number, of=of, why=why),
    ),
    (
        r"(.+), invoice (\S+)",
        lambda text, number: _("%(text)s, invoice %(number)s", text=translate_old_text(text), number=number),
    ),
    (
        r"Credit note (\S+) for (\S+): (.+)",
        lambda number, of, why: _("Correction %(number)s for %(of)s: %(why)s", number=number, of=of, why=why),
    ),
    (
        r"(.+): income of (\d{4})",
        lambda text, year: _("%(text)s: income for %(year)s", text=translate_old_text(text), year=year),
    ),
    (r"Payment by (.+)", lambda member: _("Payment by %(member)s", member=member)),
    (r"Opening balances", lambda: _("Opening balances")),
    (
        r"Reversal of entry (\d+): (.+)",
        lambda number, why: _("Reversal of entry %(number)s: %(why)s", number=number, why=why),
    ),
    (r"Taken back: (.+)", lambda text: _("Reversed: %(text)s", text=translate_old_text(text))),
    (r"Payment taken back: (.+)", lambda why: _("Payment reversed: %(why)s", why=translate_old_text(why))),
    (r"The discount is not earned any more", lambda: _("The discount no longer applies")),
    (
        r"Discount for early payment by (.+)",
        lambda member: _("Discount for early payment by %(member)s", member=member),
    ),
    (r"Credit set against what is owed", lambda: _("Credit offset against the amount owed")),
    (r"Credit kept for the next invoice", lambda: _("Credit kept for the next invoice")),
    (r"Bank charges", lambda: _("Bank charges")),
    (r"Bank charges: (.+)", lambda text: _("Bank charges: %(text)s", text=text)),
    # Where an entry comes from.
    (
        r"(\S+), paid by (\d{4}-\d\d-\d\d)",
        lambda number, day: _("%(number)s, paid by %(day)s", number=number, day=date.fromisoformat(day)),
    ),
    (r"by hand", lambda: _("manual entry")),
    (r"opening balances", lambda: _("opening balances")),
    (r"account", lambda: _("member's account")),
    (r"settlement", lambda: _("settlement")),
    (r"payment", lambda: _("payment")),
    (r"payment (\d+)", lambda number: _("payment %(number)s", number=number)),
    (r"entry (\d+)", lambda number: _("entry %(number)s", number=number)),
    (r"bank line (\d+)", lambda number: _("bank transaction %(number)s", number=number)),
    (r"debit (\d+)", lambda number: _("direct debit %(number)s", number=number)),
)
"""How Govern writes the text, and what it says."""


def translate_old_text(text: str) -> str:
    """Return an old text as a message if it reads like one that Govern wrote, and otherwise unchanged."""
    for pattern, make_message in OLD_PATTERNS:
        if found := re.fullmatch(pattern, text):
            with suppress(ValueError):  # a person may write of 30 February
                return make_message(*found.groups())
    return text
